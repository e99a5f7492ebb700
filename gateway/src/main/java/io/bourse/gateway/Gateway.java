package io.bourse.gateway;

import io.bourse.client.AeronConnection;
import io.bourse.client.AeronTransport;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.gateway.api.binance.AccountEvents;
import io.bourse.gateway.api.binance.ApiCommands;
import io.bourse.gateway.api.binance.CompatibleApi;
import io.bourse.gateway.api.binance.CompatibleStreams;
import io.bourse.gateway.api.binary.BinaryServer;
import io.bourse.gateway.api.fix.Dictionary;
import io.bourse.gateway.api.rest.KindOfExchange;
import io.bourse.gateway.api.rest.NativeStreams;
import io.bourse.gateway.api.rest.PrivateStreams;
import io.bourse.gateway.business.mail.MailAgent;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.UserImport;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.catalogue.Freshness;
import io.bourse.gateway.trading.feed.EventFeed;
import io.bourse.gateway.trading.reports.AccountFeeds;
import io.bourse.gateway.transport.http.ApiViewer;
import io.bourse.gateway.transport.http.HttpServer;
import io.bourse.gateway.transport.http.Origins;
import io.bourse.gateway.transport.http.Router;
import io.bourse.gateway.transport.http.WebFile;
import io.bourse.gateway.transport.http.WebPages;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.Identity;
import io.bourse.gateway.transport.identity.UserChanges;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.tcp.ClusterLoop;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.gateway.transport.tcp.ListeningPort;
import io.bourse.gateway.transport.tcp.ReloadingTls;
import io.bourse.gateway.transport.websocket.PolledStreams;
import io.bourse.gateway.transport.websocket.StreamHub;
import io.bourse.gateway.transport.websocket.WebSocketServer;
import io.bourse.marketdata.MarketDataReader;
import io.bourse.marketdata.MarketDataView;
import io.bourse.media.Core;
import io.bourse.media.DedicatedCores;
import io.bourse.media.EmbeddedDriver.Waiting;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.query.ClientIdLocks;
import io.bourse.persistence.query.EarlierAccounts;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.StoredOrders;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import org.agrona.CloseHelper;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** A gateway: serves REST, WebSocket, FIX, the binary protocol and the web page from the cluster, Redis and PostgreSQL. */
public final class Gateway implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);
    /** A host for so few event loops has no cores to spare, and passing requests between threads would only cost time. */
    private static final int SMALL_HOST_LOOPS_MAX = 2;
    private static final long STOP_MS = 1_000;
    /** What a JVM exits with after SIGTERM. */
    private static final int EXIT_TERMINATED = 143;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private ClientSessions clients;
    /** Null if the gateway was stopped before it listened. */
    private Drain drain;
    private DedicatedCores cores;
    /** Null if the cluster agent and the media driver have threads of their own. */
    private ClusterLoop clusterLoop;
    private int port;
    private int binaryPort = -1;
    private int fixPort = -1;

    private Gateway() {
    }

    /**
     * Starts a gateway and returns when it listens. Beside another gateway, that is when it is ready. Otherwise the cluster
     * may start later, and until then commands get 503.
     *
     * @throws IllegalArgumentException          if options contradict each other; the message says which
     * @throws PortInUseException                if it cannot listen
     * @throws java.io.UncheckedIOException      if a key or password file is missing or open to others
     */
    public static Gateway launch(final GatewayOptions options) {
        return launch(options, () -> LOG.error("the gateway is cut off from the cluster permanently: restart it"));
    }

    /** Starts the gateway of an exchange, which in production refuses the cheap password hash of the tests. */
    public static Gateway launchRole(final GatewayOptions options) {
        checkHash(options);
        return launch(options);
    }

    private static void checkHash(final GatewayOptions options) {
        if (options.identity() != Identity.DEMO) {
            Users.requireRealHash();
        }
    }

    /** Starts a gateway with an action for the permanent loss of its connection, see {@link AeronConnection#onLost}. */
    static Gateway launch(final GatewayOptions options, final Runnable onLost) {
        return launch(options, gateway -> gateway.openBackends(options, onLost));
    }

    /** Starts a gateway on stand-ins for the cluster, the sockets and the stores, as the simulator does. */
    public static Gateway launch(final GatewayOptions options, final Backends backends) {
        return launch(options, gateway -> backends);
    }

    /** Starts a gateway with real sockets and a real cluster, but without Redis, PostgreSQL and web pages, as a warm-up does. */
    public static Gateway launch(final GatewayOptions options, final MarketDataView marketData, final StoredOrders orders) {
        return launch(options, gateway -> new Backends(gateway.openTransport(options, () -> { }),
            () -> EventLoops.create(options.eventLoops(), "gateway-http"), () -> false, new Freshness(), marketData, orders, null,
            null, null, Map.of()));
    }

    private static Gateway launch(final GatewayOptions options, final Function<Gateway, Backends> backends) {
        return launch(options, backends, () -> LOG.error(KindOfExchange.REFUSAL), Thread.currentThread()::isInterrupted);
    }

    private static Gateway launch(
        final GatewayOptions options, final Function<Gateway, Backends> backends, final Runnable onRefused,
        final BooleanSupplier isStopped) {
        final InetSocketAddress address = address(options);
        final Gateway gateway = new Gateway();
        try {
            gateway.cores = gateway.open(DedicatedCores.of(options.cores()));
            gateway.open(options, address, backends.apply(gateway), onRefused, isStopped);
        } catch (final RuntimeException ex) {
            gateway.close();
            throw ex;
        }
        return gateway;
    }

    /**
     * Runs a gateway. SIGTERM lets it {@link #drain} before it stops, and SIGINT or a second SIGTERM stops it at once.
     * Exit codes: 0 after a shutdown signal, 1 if it cannot start, 2 if its options are invalid or ask for a
     * demo of a real exchange, and 3 if it has permanently lost the connection to the cluster. In the last case there is nothing
     * to clean up, so the process halts at once.
     */
    public static void main(final String[] arguments) {
        try {
            final GatewayOptions options = GatewayOptions.parse(arguments);
            if (!options.isHelp()) {
                run(options);
            }
        } catch (final IllegalArgumentException wrong) {
            System.err.println("gateway: " + wrong.getMessage());
            System.exit(2);
        } catch (final RuntimeException ex) {
            LOG.error("the gateway cannot run: {}", ex.getMessage(), ex);
            System.exit(1);
        }
    }

    private static void run(final GatewayOptions options) {
        checkHash(options);
        final AtomicBoolean isRefused = new AtomicBoolean();
        final Runnable onLost = () -> Runtime.getRuntime().halt(AeronConnection.EXIT_LOST);
        final AtomicBoolean isStopped = new AtomicBoolean();
        try (ShutdownSignalBarrier barrier = new ShutdownSignalBarrier(() -> isStopped.set(true));
            Gateway gateway = launch(options, opening -> opening.openBackends(options, onLost), () -> {
                isRefused.set(true);
                isStopped.set(true);
                barrier.signal();
            }, isStopped::get)) {
            TermSignal.handle(gateway::drain, () -> System.exit(EXIT_TERMINATED));
            barrier.await();
            LOG.info("gateway {} stops", options.gatewayId());
        }
        if (isRefused.get()) {
            throw new IllegalArgumentException(KindOfExchange.REFUSAL);
        }
    }

    /** TCP port of HTTP and WebSocket. */
    public int port() {
        return port;
    }

    /** TCP port of the binary protocol; -1 when it is not served. */
    public int binaryPort() {
        return binaryPort;
    }

    /** TCP port of FIX; -1 when it is not served. */
    public int fixPort() {
        return fixPort;
    }

    /** Moves the clients to other gateways, and returns when that is complete. Afterwards the gateway can only be closed. */
    public void drain() {
        if (drain != null) {
            drain.run();
        }
    }

    /** Stops at once, without a {@link #drain}. */
    @Override
    public void close() {
        while (!opened.isEmpty()) {
            CloseHelper.close(ex -> LOG.warn("error while closing the gateway", ex), opened.pop());
        }
    }

    private Backends openBackends(final GatewayOptions options, final Runnable onLost) {
        // A gateway that is started twice by mistake must end before it takes the session of the running one.
        ListeningPort.requireFree(address(options), "--http-port");
        final Postgres postgres = postgres(options);
        final History history = open(new History(postgres, InstantSource.system()));
        final Freshness freshness = new Freshness();
        final MarketDataReader reader = open(MarketDataReader.connect(options.redisUrl(), freshness::isFresh));
        return new Backends(openTransport(options, onLost),
            () -> EventLoops.create(options.eventLoops(), "gateway-http"), () -> OtherGateways.isAnyListening(options),
            freshness, reader, history.orders(), history, open(new Overview(postgres)),
            new EarlierAccounts(postgres), files(options));
    }

    private AeronTransport openTransport(final GatewayOptions options, final Runnable onLost) {
        final PrincipalKey key = PrincipalKey.read(options.principalKeyFile(), Principal.GATEWAY.named(options.gatewayId()));
        final AeronConnection aeron =
            open(AeronConnection.connect(options.aeronDir(), options.endpoints(), new Waiting(cores.at(0), 0)));
        aeron.onLost(onLost);
        final AeronTransport transport = new AeronTransport(aeron, options.endpoints(), key);
        final boolean wantsOneThread = cores.count() == 0 && options.eventLoops() <= SMALL_HOST_LOOPS_MAX;
        if (wantsOneThread && aeron.ownDriver().isPresent()) {
            shareThread(transport);
        }
        return transport;
    }

    private void shareThread(final AeronTransport transport) {
        if (!ClusterLoop.isAvailable()) {
            LOG.info("FIX and the binary protocol use another thread, which is slower on a small host: "
                + "sharing that of the cluster client needs epoll and the options in jvm.options");
            return;
        }
        clusterLoop = open(new ClusterLoop());
        transport.shareThread(clusterLoop);
    }

    private void open(
        final GatewayOptions options, final InetSocketAddress address, final Backends backends, final Runnable onRefused,
        final BooleanSupplier isStopped) {
        final boolean isDemo = options.identity() == Identity.DEMO;
        final LongSupplier clockMs = System::currentTimeMillis;
        final History history = backends.history();
        final Freshness freshness = backends.freshness();
        final MarketDataView reader = backends.marketData();
        final ClusterAgent cluster = open(new ClusterAgent(
            options.gatewayId(), backends.cluster(), ClusterAgentConfiguration.DEFAULT_REQUEST_DEADLINE_NS, cores.at(1)));
        final Registry registry = Registry.of(cluster.requests());
        final Users users = new Users(registry, options.masterKeyFile(), options.addressDelay());
        open(users.watchMasterKey());
        final Workers workers = open(new Workers());
        final Catalogue catalogue = new Catalogue(reader, workers);
        open(new GatewayMetrics(cluster.requests(), registry, freshness, reader, backends.orders()));

        final Authenticator authenticator = new Authenticator(users, cluster.requests(), workers, options.identity(), clockMs);
        final Origins origins = new Origins(options.corsOrigins(), isDemo);
        final ClientIdLocks clientIdLocks =
            options.compatibility().isClientOrderIdUsedOnce() ? open(history.clientIdLocks()) : null;
        List.of(new UserChanges(authenticator), catalogue).forEach(cluster::addEventListener);
        cluster.addMarketLoader(catalogue);
        final EventLoops loops = openLoops(backends.loops().get());
        // It closes before the loops and the agent, which pass on the cancels of its connections.
        opened.push(() -> CloseHelper.close(clusterLoop));
        clients = open(new ClientSessions(cluster, backends.cluster(), loops, options.reportMemory()));
        final EventFeed feed = open(new EventFeed(backends.cluster(), cluster::leader, catalogue));
        final Wiring wiring = new Wiring(options, backends, cluster.requests(), catalogue, registry, users, workers,
            authenticator, clientIdLocks, clients, feed);
        final AccountFeeds feeds = new AccountFeeds(cluster.requests());
        final AccountEvents accountEvents = wiring.accountEvents(feeds);
        final PrivateStreams privateStreams = new PrivateStreams(catalogue, cluster.requests(), clients.recordings(), feeds);
        List.of(privateStreams, feeds, freshness, feed).forEach(cluster::addEventListener);
        final KindOfExchange kind = open(new KindOfExchange(cluster.requests(), isDemo, backends.earlier(), onRefused));
        open(new UserImport(registry, backends.earlier(), backends.orders()::appliedEventSequence, kind::kind))
            .start(cluster.requests()::isConnected);
        final CompatibleApi compatibleApi = wiring.compatibleApi(accountEvents);
        final Router router = wiring.publicRouter(kind, backends.pages(), origins, compatibleApi);

        final StreamHub hub = new StreamHub(loops);
        final PolledStreams polled = open(new PolledStreams(hub, history));
        final CompatibleStreams streams = wiring.compatibleStreams(hub, polled, accountEvents);
        final CompatibleStreams futures = wiring.futuresStreams(cluster, hub, polled, accountEvents);
        final WebSocketServer webSockets = open(new WebSocketServer(
            hub, catalogue, authenticator, List.of(new NativeStreams(catalogue, reader, polled, privateStreams), streams,
            futures),
            (session, client) -> new ApiCommands(session, client, compatibleApi, accountEvents, authenticator, clients),
            origins));
        webSockets.watchCluster(loops, cluster.requests()::isConnected);
        final SslContext httpTls = tls("--http-tls", options.httpTls(), "TLSv1.3", "TLSv1.2");
        final SslContext binaryTls = tls("--binary-tls", options.binaryTls(), "TLSv1.3");
        openNotices(options, cluster, registry, users, wiring);
        cluster.start();
        polled.start();
        reader.subscribe((stream, data) -> {
            hub.onUpdate(stream, data);
            streams.onUpdate(stream, data);
            futures.onUpdate(stream, data);
        });
        if (ReadyWait.await(wiring::whyNotReady, backends.isCovered(), isStopped)) {
            drain = open(new Drain(options.drainMs(), clients, wiring::onDrain));
            port = drain.addHttpPort(open(HttpServer.start(loops, address, router, origins, webSockets,
                options.connectionsPerAddress(), options.proxies(), httpTls)).listeningPort());
            openClientPorts(options, address, wiring, loops, cluster.requests(), authenticator, catalogue, binaryTls);
            openOperatorPort(options, cluster, wiring, kind, loops, httpTls);
            logPorts(options);
        }
    }

    private void logPorts(final GatewayOptions options) {
        LOG.info("gateway {} listens at {}:{}, identity {}{}{}", options.gatewayId(), options.httpHost(), port,
            options.identity(), binaryPort < 0 ? "" : ", binary protocol at port " + binaryPort,
            fixPort < 0 ? "" : ", FIX at port " + fixPort);
    }

    private void openOperatorPort(
        final GatewayOptions options, final ClusterAgent cluster, final Wiring wiring, final KindOfExchange kind,
        final EventLoops loops, final SslContext tls) {
        if (options.operatorAddress() == null) {
            return;
        }
        final Origins origins = new Origins(Set.of(), false);
        final Router router = wiring.operatorRouter(kind, new ClusterSurvey(cluster, options), origins);
        final HttpServer server = open(HttpServer.startForOperators(loops, options.operatorAddress(), router, origins,
            options.connectionsPerAddress(), options.proxies(), tls));
        drain.addHttpPort(server.listeningPort());
        LOG.info("the operator's page is at {}:{}", options.operatorAddress().getHostString(), server.port());
    }

    /** Opens what sends mail to users, and withdrawals to a custodian. */
    private void openNotices(
        final GatewayOptions options, final ClusterAgent cluster, final Registry registry, final Users users,
        final Wiring wiring) {
        if (options.mail().isOn()) {
            cluster.addEventListener(
                open(new MailAgent(registry, users.mailboxes(), options.mail(), options.caFile(), options.brand())));
        }
        if (options.custodyWebhook() == null) {
            return;
        }
        try {
            open(wiring.custodyWebhook());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex.getMessage(), ex);
        }
    }

    private void openClientPorts(
        final GatewayOptions options, final InetSocketAddress address, final Wiring wiring, final EventLoops loops,
        final ClusterRequests cluster, final Authenticator authenticator, final Catalogue catalogue, final SslContext tls) {
        // The handshakes of TLS would delay the cluster agent.
        final EventLoopGroup shared = clusterLoop == null || tls != null ? loops : clusterLoop.group();
        if (options.binaryPort() >= 0) {
            final List<Core> own = IntStream.range(2, cores.count()).mapToObj(cores::at).toList();
            final EventLoopGroup binaryLoops = own.isEmpty() ? shared : openLoops(EventLoops.spinning(own, "gateway-binary"));
            binaryPort = drain.addSessionPort(
                open(new BinaryServer(clients, binaryLoops, cluster, authenticator, catalogue, wiring.futuresTransfers(),
                options.binaryRequestsPerSecond(), new InetSocketAddress(address.getAddress(), options.binaryPort()),
                options.connectionsPerAddress(), tls, options.plainText())).port());
        }
        if (options.fixPort() >= 0) {
            fixPort = drain.addSessionPort(open(wiring.fixServer().listen(shared,
                new InetSocketAddress(address.getAddress(), options.fixPort()), options.connectionsPerAddress(), tls)).port());
        }
    }

    private static Map<String, WebFile> files(final GatewayOptions options) {
        final Map<String, WebFile> files = new HashMap<>(WebPages.load(options.identity(), options.brand()));
        files.putAll(ApiViewer.load());
        if (options.fixPort() >= 0) {
            files.put(Dictionary.PATH, WebPages.file(Dictionary.PATH, Dictionary.xml()));
        }
        if (options.binaryPort() >= 0) {
            files.put(BinaryServer.SCHEMA_PATH, WebPages.file(BinaryServer.SCHEMA_PATH, BinaryServer.schema()));
        }
        return files;
    }

    private SslContext tls(final String option, final Path[] files, final String... protocols) {
        if (files == null) {
            return null;
        }
        try {
            return open(new ReloadingTls(files[0], files[1], builder -> builder.protocols(protocols)));
        } catch (final IOException | GeneralSecurityException | IllegalArgumentException wrong) {
            throw new IllegalArgumentException(option + " " + files[0] + " " + files[1] + ": " + wrong.getMessage(), wrong);
        }
    }

    private EventLoops openLoops(final EventLoops loops) {
        opened.push(() -> loops.shutdownGracefully(0, STOP_MS, TimeUnit.MILLISECONDS).awaitUninterruptibly());
        return loops;
    }

    private <T extends AutoCloseable> T open(final T closeable) {
        opened.push(closeable);
        return closeable;
    }

    private static Postgres postgres(final GatewayOptions options) {
        try {
            return Postgres.of(options.postgresUrl(), options.postgresUser(), options.postgresPasswordFile());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex.getMessage(), ex);
        }
    }

    private static InetSocketAddress address(final GatewayOptions options) {
        final InetSocketAddress address = new InetSocketAddress(options.httpHost(), options.httpPort());
        if (address.isUnresolved()) {
            throw new IllegalArgumentException("--http-host " + options.httpHost() + " cannot be resolved");
        }
        if (options.identity() == Identity.DEMO && !address.getAddress().isLoopbackAddress()) {
            throw new IllegalArgumentException("--identity demo lets everybody who reaches the gateway act as any demo " +
                "user, so it needs a loopback address, not --http-host " + options.httpHost() + ": use 127.0.0.1, or " +
                "--identity signed");
        }
        return address;
    }
}
