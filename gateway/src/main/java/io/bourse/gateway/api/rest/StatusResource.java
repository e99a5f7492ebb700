package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.config.Version;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.catalogue.Freshness;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.Responder;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.http.Router;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.StoredOrders;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;

/** Health, readiness and server time. */
public final class StatusResource {
    static final String HEALTH = Router.HEALTH;
    static final String READY = Router.READY;
    private static final String DRAINING = "This gateway is about to stop: use another one.";

    private static final Logger LOG = LoggerFactory.getLogger(StatusResource.class);

    /** Account for the query to the members; any would do. */
    private static final long OPERATOR = 0;
    private static final long RESPONSE_TIMEOUT_MS = 2_000;
    private static final String UNDEFINED_TABLE = "42P01";

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Registry registry;
    private final Users users;
    private final MarketDataView marketData;
    private final StoredOrders storedOrders;
    private final Freshness freshness;
    private final Set<String> unreadable = ConcurrentHashMap.newKeySet();
    private volatile boolean isDraining;

    public StatusResource(
        final ClusterRequests cluster, final Catalogue catalogue, final Registry registry, final Users users,
        final MarketDataView marketData, final StoredOrders storedOrders, final Freshness freshness) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.registry = registry;
        this.users = users;
        this.marketData = marketData;
        this.storedOrders = storedOrders;
        this.freshness = freshness;
    }

    public List<Route> routes() {
        return List.of(
            Route.get(HEALTH, PUBLIC, new Responder(Health.class, Responder.Form.OBJECT, this::health)),
            Route.get(READY, PUBLIC, one(Ready.class, this::ready)),
            Route.get("/api/v1/time", PUBLIC, one(Time.class, this::time)));
    }

    /** From now on both checks fail, so that load balancers choose other gateways. */
    public void onDrain() {
        isDraining = true;
    }

    public HttpResponse health(final HttpCall call) {
        final boolean isConnected = cluster.isConnected();
        final boolean isOpen = registry.isKnownToBeOpen();
        // The exchange is healthy only if clients can also read its markets and receive updates.
        final Projection marketData = this.marketData.isSubscribed()
            ? projection("Redis", this.marketData::appliedEventSequence) : Projection.UNREACHABLE;
        final Projection history = projection("PostgreSQL", storedOrders::appliedEventSequence);
        final Optional<String> ownProblem =
            isDraining ? Optional.of(DRAINING) : users.masterKeyProblem().filter(problem -> isConnected && isOpen);
        final boolean isWell =
            isConnected && isOpen && ownProblem.isEmpty() && marketData.isFresh() && history.isFresh() && areMarketsRead();
        final String reason = isConnected && !isOpen && history.isFresh()
            ? "The users are not in the log yet; the log of the gateway says what that waits for."
            : ownProblem.orElse("A part of the exchange does not work or is behind; the other fields say which.");
        return HttpResponse.json(isWell ? 200 : 503, new Health(isWell ? "ok" : "unavailable", Version.TEXT,
            isConnected ? "connected" : "no leader", freshness.eventSequence(), marketData, history,
            isWell ? null : ServerCode.UNHEALTHY.name(), isWell ? null : reason));
    }

    /** Orders need only the cluster, the master key and the definitions of the markets. Reads nothing, so it never waits. */
    public Optional<String> whyNotReady() {
        if (isDraining) {
            return Optional.of(DRAINING);
        }
        if (!cluster.isConnected()) {
            return Optional.of("This gateway has no connection to a leader of the cluster.");
        }
        if (!registry.isKnownToBeOpen() || !catalogue.isRead()) {
            return Optional.of("This gateway has not read the users and the markets yet.");
        }
        return users.masterKeyProblem();
    }

    private Ready ready(final HttpCall call) {
        whyNotReady().ifPresent(reason -> {
            throw ServerCode.NOT_READY.error(reason);
        });
        return new Ready("ok");
    }

    private Time time(final HttpCall call) {
        final long nowMs = System.currentTimeMillis();
        return new Time(nowMs, nowMs);
    }

    private Projection projection(final String store, final LongSupplier appliedEventSequence) {
        try {
            final long applied = appliedEventSequence.getAsLong();
            unreadable.remove(store);
            final boolean isFresh = freshness.isFresh(applied);
            final boolean isUnseen = applied > freshness.eventSequence();
            final boolean isAhead = isUnseen && applied > membersEventSequence() ||
                (isUnseen || !isFresh) && cluster.isConnected() && registry.wasUndone(applied);
            return new Projection(isAhead ? "ahead" : isFresh ? "fresh" : "stale", applied);
        } catch (final RuntimeException ex) {
            // At a first start, persistence has not created the tables yet.
            final boolean isNew = ex.getCause() instanceof final SQLException sql && UNDEFINED_TABLE.equals(sql.getSQLState());
            if (!isNew && unreadable.add(store)) {
                LOG.warn("health: {} cannot be read: {}", store, ex.toString());
            }
            return Projection.UNREACHABLE;
        }
    }

    /**
     * Newest event of the members. This gateway may not have received it yet. A projection with later events has another
     * history: the members have lost the end of theirs.
     */
    private long membersEventSequence() {
        try {
            return cluster.balances(OPERATOR).get(RESPONSE_TIMEOUT_MS, TimeUnit.MILLISECONDS).eventSequence();
        } catch (final ExecutionException | TimeoutException noResponse) {
            return Long.MAX_VALUE;
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Long.MAX_VALUE;
        }
    }

    private boolean areMarketsRead() {
        if (!catalogue.isRead()) {
            catalogue.refresh();
        }
        return catalogue.isRead();
    }

    /** With a code and a reason it is an error. */
    record Health(
        String status, String version, String cluster, long eventSequence, Projection marketData, Projection persistence,
        @OrMissing String code, @OrMissing String reason) {
    }

    record Ready(String status) {
    }

    record Time(@JsonProperty("server_time") long now, @JsonProperty("serverTime") long sameNow) {
    }

    record Projection(String status, @OrMissing Long eventSequence) {
        static final Projection UNREACHABLE = new Projection("unreachable", null);

        private boolean isFresh() {
            return "fresh".equals(status);
        }
    }
}
