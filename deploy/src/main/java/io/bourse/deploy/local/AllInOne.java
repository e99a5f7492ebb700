package io.bourse.deploy.local;

import io.bourse.client.AeronConnection;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.process.Readiness;
import io.bourse.deploy.process.RestartedPart;
import io.bourse.deploy.process.StartWait;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.roles.RoleConfiguration;
import io.bourse.deploy.roles.Roles;
import io.bourse.deploy.servers.RunFile;
import io.bourse.deploy.servers.ServerAddresses;
import io.bourse.deploy.servers.Servers;
import io.bourse.gateway.api.rest.KindOfExchange;
import io.bourse.gateway.transport.identity.Identity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The whole exchange in this process: members, gateway, market-data and persistence. PostgreSQL and Redis run as child
 * processes. Independent parts start in parallel. All parts stop in reverse order, within a bounded time.
 */
public final class AllInOne implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(AllInOne.class);
    private static final long SERVING_TIMEOUT_MS = 90_000;
    private static final long CLOSE_TIMEOUT_MS = 10_000;

    private final Settings settings;
    private final Progress progress;
    private final Servers servers;
    private final ExecutorService starters = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<Integer, RestartedPart> members = new ConcurrentHashMap<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile AeronConnection connection;
    private volatile AutoCloseable marketData;
    private volatile AutoCloseable persistence;
    private volatile AutoCloseable gateway;
    private volatile Demo demo;
    private volatile AutoCloseable cache;

    public AllInOne(final Settings settings, final Progress progress) {
        this.settings = settings;
        this.progress = progress;
        this.servers = new Servers(settings.folder());
    }

    /**
     * Starts everything and returns when the gateway serves requests.
     *
     * @throws StartupException if any part does not start
     */
    public void start() {
        try {
            launchAll();
            awaitServing();
            demo = Demo.start(settings, addresses(), progress);
            RunFile.write(settings, addresses(), "all-in-one");
        } catch (final CompletionException e) {
            LOGGER.error("start", e.getCause());
            throw e.getCause() instanceof StartupException known ? known
                : new StartupException("the exchange did not start: " + e.getCause(), e.getCause());
        }
    }

    /** Starts building the {@link StartCache}. Call it once the exchange is ready. */
    public void makeStartCache() {
        cache = StartCache.begin();
    }

    private void launchAll() {
        final var redis = begin(servers::startRedis);
        final var postgres = begin(servers::startPostgres);
        final var cluster = IntStream.range(0, settings.members()).mapToObj(this::beginMember).toList();
        final var driver = begin(() -> connection = AeronConnection.connect(null, settings.endpoints()));
        redis.thenRun(() -> progress.step("Redis runs"));
        postgres.thenRun(() -> progress.step("PostgreSQL runs"));

        final var writer = both(postgres, driver).thenRunAsync(() -> persistence = launch("persistence",
            onEnd -> Roles.persistence(
                RoleConfiguration.persistence(settings, 1, addresses(), connection.aeronDirectoryName()), onEnd)), starters);
        final var publisher = both(redis, driver).thenRunAsync(() -> marketData = launch("market-data",
            onEnd -> Roles.marketData(
                RoleConfiguration.marketData(settings, 1, addresses(), connection.aeronDirectoryName()), onEnd)), starters);

        final var all = new ArrayList<CompletableFuture<?>>(cluster);
        // The gateway reads tables that persistence creates.
        all.add(both(writer, publisher).thenRunAsync(() -> gateway = Roles.gateway(
            RoleConfiguration.gateway(settings, 1, addresses(), connection.aeronDirectoryName())), starters));
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).join();
        servers.rememberPorts();
        servers.keepRunning();
        progress.step("gateway runs on " + settings.httpUrl());
    }

    private CompletableFuture<Void> beginMember(final int memberId) {
        return CompletableFuture.runAsync(() -> members.put(memberId, launch("member " + memberId,
            onEnd -> Roles.member(RoleConfiguration.member(settings, memberId), onEnd))), starters);
    }

    private RestartedPart launch(final String name, final RestartedPart.Starter starter) {
        return RestartedPart.start(name, starter, starters, progress);
    }

    private <T> CompletableFuture<T> begin(final Supplier<T> part) {
        return CompletableFuture.supplyAsync(part, starters);
    }

    private static CompletableFuture<Void> both(final CompletableFuture<?> one, final CompletableFuture<?> other) {
        return CompletableFuture.allOf(one, other);
    }

    private void awaitServing() {
        final Supplier<HealthCheck.Health> health = () -> HealthCheck.of(settings.httpUrl());
        final Readiness readiness = new Readiness();
        final StartWait wait = new StartWait(SERVING_TIMEOUT_MS, progress::step).watchingConsumers(health);
        if (!wait.until(() -> isReady(health.get(), readiness))) {
            throw new StartupException("the gateway is not ready after " + progress.elapsedMs() / 1000 + " s; status: "
                + health.get().text() + "; see " + settings.folder().log());
        }
        progress.step("the cluster has a leader, every part follows");
    }

    private boolean isReady(final HealthCheck.Health health, final Readiness readiness) {
        if (health.text().contains(KindOfExchange.REFUSAL)) {
            // The members know better than the mark.
            settings.folder().markIdentity(Optional.of(Identity.SIGNED));
            throw new StartupException(KindOfExchange.REFUSAL);
        }
        return readiness.isReachedBy(List.of(health));
    }

    /** Addresses of PostgreSQL and Redis; a port is 0 until its server has started. */
    public ServerAddresses addresses() {
        return servers.addresses();
    }

    /** Stops all running parts. May be called during startup. */
    @Override
    public void close() {
        if (isClosed.getAndSet(true)) {
            return;
        }
        RunFile.delete(settings.folder());
        closePart("cache for faster starts", cache);
        closePart("liquidity bot", demo);
        closePart("gateway", gateway);
        CompletableFuture.allOf(
            CompletableFuture.runAsync(() -> closePart("market-data", marketData), starters),
            CompletableFuture.runAsync(() -> closePart("persistence", persistence), starters)).join();
        closePart("media driver", connection);
        final List<RestartedPart> started = List.copyOf(members.values());
        CompletableFuture.allOf(IntStream.range(0, started.size())
            .mapToObj(i -> CompletableFuture.runAsync(() -> closePart("member", started.get(i)), starters))
            .toArray(CompletableFuture[]::new)).join();
        closePart("PostgreSQL and Redis", servers);
        Servers.endOrphans(settings.folder());
        starters.shutdownNow();
        progress.step("everything stopped");
    }

    /** Closes a part, but does not wait longer than the timeout: acknowledged data is already safe. */
    private void closePart(final String name, final AutoCloseable part) {
        if (part == null) {
            return;
        }
        final CompletableFuture<Void> closing = CompletableFuture.runAsync(() -> {
            try {
                part.close();
            } catch (final Exception e) {
                throw new CompletionException(e);
            }
        }, starters);
        try {
            closing.get(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (final TimeoutException e) {
            progress.step(name + " did not stop within " + CLOSE_TIMEOUT_MS / 1000 + " s");
            LOGGER.error("{} did not stop in time", name);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (final ExecutionException e) {
            LOGGER.error("{} did not stop cleanly", name, e.getCause());
        }
    }
}
