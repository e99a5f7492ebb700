package io.bourse.gateway.api.rest;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Access;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.persistence.query.EarlierAccounts;
import io.bourse.schema.ExchangeKind;
import io.bourse.schema.ResultCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Learns from the cluster whether the exchange is a demo or real, and declares that if nobody has. A demo gateway skips the rules
 * of custody, so it serves no user until it knows that the money is play money.
 */
public final class KindOfExchange implements AutoCloseable {
    /** Why a demo gateway does not serve. */
    public static final String REFUSAL = "This exchange holds real money and cannot run as a demo: use --identity signed.";

    private static final Logger LOG = LoggerFactory.getLogger(KindOfExchange.class);
    private static final long POLL_MS = 200;

    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
        Thread.ofPlatform().daemon().name("kind-of-exchange").factory());
    private final ClusterRequests cluster;
    private final boolean isDemo;
    private final EarlierAccounts earlier;
    private final Runnable onRefused;
    private volatile ExchangeKind known = ExchangeKind.UNDECIDED;
    private boolean hasFailed;

    /** Begins to ask. {@code onRefused} runs if this is a demo gateway and the exchange is real. */
    public KindOfExchange(
        final ClusterRequests cluster, final boolean isDemo, final EarlierAccounts earlier, final Runnable onRefused) {
        this.earlier = earlier;
        this.cluster = cluster;
        this.isDemo = isDemo;
        this.onRefused = onRefused;
        executor.scheduleWithFixedDelay(this::poll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
    }

    /** The routes, of which a demo gateway serves only public data unless the exchange is a demo. */
    public List<Route> guarded(final List<Route> routes) {
        return isDemo ? routes.stream().map(this::guarded).toList() : routes;
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    private Route guarded(final Route route) {
        if (StatusResource.HEALTH.equals(route.path()) || StatusResource.READY.equals(route.path())) {
            return route.with(call -> {
                final HttpResponse health = route.handler().handle(call);
                if (health.status() == 200) {
                    requireDemo();
                }
                return health;
            });
        }
        return route.access() == Access.PUBLIC && "GET".equals(route.method()) ? route : route.with(call -> {
            requireDemo();
            return route.handler().handle(call);
        });
    }

    private void requireDemo() {
        if (kind() != ExchangeKind.DEMO) {
            throw ServerCode.WRONG_EXCHANGE_KIND.error(REFUSAL);
        }
    }

    /** Blocks until the kind is known. Fails without a leader. */
    public ExchangeKind kind() {
        if (known == ExchangeKind.UNDECIDED) {
            final ExchangeKind declared = cluster.exchangeKind().join();
            known = declared == ExchangeKind.UNDECIDED ? declare() : declared;
        }
        return known;
    }

    private ExchangeKind declare() {
        final boolean isDemo = earlier.signUps().isDemo(this.isDemo);
        final Outcome outcome =
            cluster.operator().declareExchangeKind(isDemo ? ExchangeKind.DEMO : ExchangeKind.REAL).join();
        // Another gateway may have been first.
        if (outcome.code() != ResultCode.WRONG_EXCHANGE_KIND) {
            RequestErrors.requireOk(outcome.code());
        }
        return outcome.exchangeKind();
    }

    private void poll() {
        try {
            if (cluster.isConnected()) {
                onKnown(kind());
                executor.shutdown();
            }
        } catch (final RuntimeException failure) {
            if (!hasFailed && !executor.isShutdown()) {
                LOG.warn("the kind of the exchange is not known yet; this needs PostgreSQL and a leader: {}", failure.toString());
            }
            hasFailed = true;
        }
    }

    private void onKnown(final ExchangeKind kind) {
        if (kind == ExchangeKind.REAL && isDemo) {
            onRefused.run();
        } else if (kind == ExchangeKind.DEMO && !isDemo) {
            LOG.warn("this exchange is a demo: its balances are play money, also at a gateway with --identity signed");
        } else {
            LOG.info("the kind of the exchange is {}", kind);
        }
    }
}
