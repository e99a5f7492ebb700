package io.bourse.gateway.testing;

import io.bourse.client.ClusterOperator;
import io.bourse.client.rest.RestClient;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.gateway.Gateway;
import io.bourse.gateway.GatewayOptions;
import io.bourse.gateway.business.users.Operators;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.marketdata.MarketData;
import io.bourse.marketdata.MarketDataOptions;
import io.bourse.node.ClusterNode;
import io.bourse.persistence.Persistence;
import io.bourse.persistence.PersistenceOptions;
import io.bourse.persistence.admin.Rebuild;
import io.bourse.testing.FreePorts;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import redis.embedded.RedisServer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A whole exchange in this JVM: one member, a database, Redis, market-data, persistence and a gateway. */
public final class TestExchange implements AutoCloseable {
    /** The request that lists a market whose orders may have any price. */
    public static final String UNPROTECTED_MARKETS =
        "/api/v1/admin/markets?price_range_bps=0&price_band_bps=0&unsafe_without_price_protection=true";

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<String> gatewayOptions = new ArrayList<>();
    private final List<String> assets = new ArrayList<>();
    private final Path folder;
    private final ClusterKey clusterKey;
    private final String[] memberArguments;
    private final String[] persistenceArguments;
    private final String[] marketDataArguments;
    private final Deque<AutoCloseable> consumers = new ArrayDeque<>();
    private final RedisServer redis;
    private final Gateway gateway;
    private final RestClient operator;
    private ClusterNode member;

    private TestExchange(final Path folder, final String identity, final String... memberOptions) throws Exception {
        this.folder = folder;
        final String postgresUrl = SharedPostgres.instance().newDatabase();
        final int redisPort = FreePorts.tcp();
        redis = RedisServer.newRedisServer().port(redisPort).setting("save \"\"")
            .setting("bind 127.0.0.1").build();
        redis.start();
        opened.push(redis::stop);
        final String redisUrl = "redis://127.0.0.1:" + redisPort;
        final String portBase = Integer.toString(FreePorts.clusterBlock(1));
        final List<String> cluster =
            List.of("--cluster-hosts", "localhost", "--cluster-port-base", portBase);

        clusterKey = ClusterKey.readOrCreate(folder.resolve("cluster-key"));
        memberArguments = with(List.of(with(cluster, memberOptions)), "--member-id", "0",
            "--cluster-key-file", folder.resolve("cluster-key").toString(), "--durability", "process",
            "--data-dir", folder.resolve("member").toString(), "--aeron-dir", folder.resolve("aeron").toString());
        startMember();
        opened.push(this::stopMember);
        persistenceArguments = with(cluster, "--postgres-url", postgresUrl, "--principal-key-file", keyFile("persist-1"));
        marketDataArguments = with(cluster, "--redis-url", redisUrl, "--postgres-url", postgresUrl,
            "--principal-key-file", keyFile("md-1"));
        opened.push(this::stopConsumers);
        startConsumers();

        final Path masterKey = folder.resolve("master-key");
        Users.createMasterKey(masterKey);
        gatewayOptions.addAll(cluster);
        gatewayOptions.addAll(List.of("--redis-url", redisUrl, "--postgres-url", postgresUrl, "--master-key-file",
            masterKey.toString(), "--principal-key-file", keyFile("gw-1"),
            "--http-port", "0", "--identity", identity, "--connections-per-address", "200"));
        gateway = open(Gateway.launch(GatewayOptions.parse(gatewayOptions.toArray(String[]::new))));
        awaitHealth(gateway);
        operator = newOperator(gateway.port());
    }

    /** A client of a new operator. */
    public RestClient newViewer() {
        final String name = "viewer" + System.nanoTime();
        final Users.NewKey key = withUsers(users -> {
            users.operators().add(name, Users.Role.VIEWER, "a password that is never used");
            return users.apiKeys().createKey(Operators.userId(name), new Users.KeyTerms(name, Users.Role.VIEWER.scopes(), null),
                null);
        });
        return client(port()).signedBy(key.apiKey(), key.apiSecret());
    }

    public RestClient newOperator(final int port) {
        return withUsers(users -> {
            final UUID userId = UUID.randomUUID();
            users.create(userId, null, null, Users.Role.OPERATOR);
            final Users.NewKey key = users.apiKeys().createKey(userId, Users.KeyTerms.ALL, null);
            return client(port).signedBy(key.apiKey(), key.apiSecret());
        });
    }

    /** Works on the users as an operator's tool does. */
    public <T> T withUsers(final Function<Users, T> work) {
        try (ClusterOperator members = members()) {
            return work.apply(new Users(Registry.of(members), Path.of(option("--master-key-file")), Duration.ZERO));
        }
    }

    /** Returns when the member has taken a snapshot. */
    public void snapshot() {
        try (ClusterOperator members = members()) {
            members.snapshot();
            Registry.of(members).eventSequence();
        }
    }

    private ClusterOperator members() {
        return ClusterOperator.connect(
            new ClusterEndpoints(List.of("localhost"), Integer.parseInt(option("--cluster-port-base"))),
            clusterKey.principal("admin-1"));
    }

    /** The value of an option of the gateways. */
    public String option(final String name) {
        return gatewayOptions.get(gatewayOptions.indexOf(name) + 1);
    }

    /** Starts it and waits until it is healthy. */
    public static TestExchange start(final String... memberOptions) throws Exception {
        return startAs("demo", memberOptions);
    }

    /** The same with the identity of its first gateway, which decides the kind of the exchange. */
    public static TestExchange startAs(final String identity, final String... memberOptions) throws Exception {
        return new TestExchange(Files.createTempDirectory("bourse-gateway-test"), identity, memberOptions);
    }

    public void startMember() throws Exception {
        member = ClusterNode.launch(ClusterNode.parse(memberArguments));
    }

    public void stopMember() {
        CloseHelper.close(member);
        member = null;
    }

    /** Starts persistence and market-data. */
    public void startConsumers() throws Exception {
        consumers.push(Persistence.launch(PersistenceOptions.parse(persistenceArguments)));
        consumers.push(MarketData.launch(MarketDataOptions.parse(marketDataArguments),
            exitCode -> System.err.println("market data has ended with exit code " + exitCode)));
    }

    public void stopConsumers() {
        CloseHelper.quietCloseAll(consumers);
        consumers.clear();
    }

    /** The folder of the member's media driver. */
    public String aeronFolder() {
        return member.aeronDirectoryName();
    }

    public int port() {
        return gateway.port();
    }

    /** A client without identity. It checks every response against {@code /openapi.json}. */
    public static RestClient client(final int port) {
        return RestClient.anonymous("http://localhost:" + port).observedBy(ResponseCheck::check);
    }

    public RestClient operator() {
        return operator;
    }

    /** Checks that a request was carried out. */
    public static RestClient.Response ok(final RestClient.Response response) {
        assertEquals(200, response.status(), response.body());
        return response;
    }

    /** Defines assets with six decimals, unless this method has defined them before. */
    public void defineAssets(final String... symbols) throws Exception {
        for (final String symbol : symbols) {
            if (!assets.contains(symbol)) {
                ok(operator.post("/api/v1/admin/assets", Map.of("symbol", symbol, "decimals", 6)));
                assets.add(symbol);
            }
        }
    }

    /** Lets two operators raise both thresholds of assets, so that payments of up to a billion need no approval. */
    public void waiveApprovals(final String... symbols) {
        final RestClient second = newOperator(port());
        final Map<String, String> thresholds = Map.of("approval_above", "1000000000", "deposit_approval_above", "1000000000");
        for (final String symbol : symbols) {
            operator.post("/api/v1/admin/assets/" + symbol + "/withdrawal-limit", thresholds).refused(409);
            ok(second.post("/api/v1/admin/assets/" + symbol + "/withdrawal-limit", thresholds));
        }
    }

    /** Defines a market, named after its assets, with ticks of 0.01, lots of 0.001 and no price limits, and returns its id. */
    public int defineMarket(final String base, final String quote) throws Exception {
        return ok(operator.post(UNPROTECTED_MARKETS, Map.of("symbol", base + "_" + quote, "base", base, "quote", quote,
            "tick_size", "0.01", "step_size", "0.001"))).json().path("market_id").asInt();
    }

    /** A new user with a session. Unlike a signed request, its request adds no nonce to the state of the engine. */
    public RestClient session() {
        final RestClient anybody = client(port());
        final Map<String, String> logIn = Map.of("username", UUID.randomUUID().toString(), "password", "correct horse");
        ok(anybody.post("/api/v1/users", logIn));
        return anybody.withToken(ok(anybody.post("/api/v1/session", logIn)).text("token"));
    }

    /** A new API key of the user of a session. */
    public RestClient key(final RestClient session, final String scopes) {
        final RestClient.Response key = ok(session.post("/api/v1/keys", Map.of("scopes", scopes)));
        return RestClient.signed("http://localhost:" + port(), null, key.text("api_key"), key.text("api_secret"));
    }

    /** A new user with money of each asset. */
    public RestClient trader(final String... assets) throws Exception {
        final RestClient user = client(port()).newUser();
        for (final String asset : assets) {
            ok(user.post("/api/v1/user/deposit", Map.of("asset", asset, "quantity", "100000", "idempotency_key", asset)));
        }
        return user;
    }

    /** Lets two new users trade one unit. */
    public void trade(final String base, final String quote, final String price) throws Exception {
        for (final String side : List.of("SELL", "BUY")) {
            ok(trader(base, quote).post("/api/v1/order",
                Map.of("market", base + "_" + quote, "side", side, "price", price, "quantity", "1")));
        }
    }

    /** Starts another gateway, with options of name and value, and waits until it is healthy. It ends with the exchange. */
    public Gateway gateway(final int id, final String... options) throws Exception {
        final Gateway other = open(launchGateway(id, options));
        awaitHealth(other);
        return other;
    }

    /** Closes all gateways but the first, so that the next class of tests can use their ids. */
    public void closeOtherGateways() {
        while (opened.peek() != gateway) {
            CloseHelper.close(opened.pop());
        }
    }

    /** Starts another gateway, which the caller must close. */
    public Gateway launchGateway(final int id, final String... options) throws IOException {
        return Gateway.launch(GatewayOptions.parse(gatewayOptions(
            with(List.of(options), "--gateway-id", Integer.toString(id), "--principal-key-file", keyFile("gw-" + id)))));
    }

    /** Prepares the process of another gateway, with options of name and value. */
    public ProcessBuilder gatewayProcess(final String... options) {
        return new ProcessBuilder(with(List.of(ProcessHandle.current().info().command().orElseThrow(), "@../jvm.options",
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), Gateway.class.getName()),
            gatewayOptions(options))).redirectErrorStream(true);
    }

    /** Starts another gateway with TLS at its binary port, and waits until it is healthy. */
    public Gateway tlsGateway(final int id, final Path certificate, final Path key) throws Exception {
        final String[] options =
            gatewayOptions("--gateway-id", "" + id, "--principal-key-file", keyFile("gw-" + id), "--binary-port", "0");
        final Gateway other = open(Gateway.launch(
            GatewayOptions.parse(with(List.of(options), "--binary-tls", certificate.toString(), key.toString()))));
        awaitHealth(other);
        return other;
    }

    private static void awaitHealth(final Gateway gateway) throws Exception {
        final RestClient client = client(gateway.port());
        await(() -> client.get("/api/v1/health").status() == 200);
    }

    /** Suspends PostgreSQL with SIGSTOP. Its connections stay open. */
    public void pausePostgres() throws Exception {
        SharedPostgres.instance().signal("STOP");
    }

    public void resumePostgres() throws Exception {
        SharedPostgres.instance().signal("CONT");
    }

    public void stopRedis() throws IOException {
        redis.stop();
    }

    public void startRedis() throws IOException {
        redis.start();
    }

    /** Copies the database, as a backup or a standby does, and returns the name of the copy. */
    public String copyDatabase() throws Exception {
        return SharedPostgres.instance().copy(databaseName());
    }

    /** Puts a copy of another database in the place of the exchange's. */
    public void replaceDatabase(final String source) throws Exception {
        SharedPostgres.instance().replace(databaseName(), source);
    }

    private String databaseName() {
        return option("--postgres-url").replaceAll(".*/(\\w+).*", "$1");
    }

    /** The rows of all tables as text. */
    public String allRows() throws SQLException {
        try (Connection connection = DriverManager.getConnection(option("--postgres-url"));
            ResultSet rows = connection.createStatement().executeQuery("select schema_to_xml('public', true, true, '')")) {
            rows.next();
            return rows.getString(1);
        }
    }

    /** Writes to PostgreSQL in the place of persistence. Returns the number of rows. */
    public int changeRows(final String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(option("--postgres-url"))) {
            connection.createStatement().execute("set bourse.projection = on");
            return connection.createStatement().executeUpdate(sql);
        }
    }

    /** The tables that differ from what the events lead to. */
    public List<String> tablesThatARebuildChanges() throws Exception {
        final List<Rebuild.Result> results =
            Rebuild.run(PersistenceOptions.parse(persistenceArguments), null, false, step -> { });
        assertTrue(results.stream().anyMatch(result -> result.table().equals("api_keys") && result.rowCount() > 0));
        return results.stream().filter(result -> result.differentCount() > 0).map(Rebuild.Result::table).toList();
    }

    /** Whether the member has a recording without its first segment. */
    public boolean hasRemovedEvents() {
        final List<String> files = List.of(folder.resolve("member/archive").toFile().list());
        return files.stream().anyMatch(name -> !files.contains(name.replaceFirst("-\\d+\\.rec$", "-0.rec")));
    }

    /** Whether both the log and the events have grown beyond a first segment of 4 MB. */
    public boolean hasFilledFirstSegments() {
        return folder.resolve("member/archive").toFile().list((_, name) -> name.endsWith("-4194304.rec")).length >= 2;
    }

    /** The file of a principal's key. */
    public String keyFile(final String principal) throws IOException {
        final Path file = folder.resolve(principal);
        clusterKey.principal(principal).write(file);
        return file.toString();
    }

    /** Returns the gateway's arguments, overridden by the given name and value pairs. */
    public String[] gatewayOptions(final String... others) {
        final Map<String, String> all = new LinkedHashMap<>();
        for (int i = 0; i < gatewayOptions.size(); i += 2) {
            all.put(gatewayOptions.get(i), gatewayOptions.get(i + 1));
        }
        for (int i = 0; i < others.length; i += 2) {
            all.put(others[i], others[i + 1]);
        }
        return all.entrySet().stream().flatMap(e -> Stream.of(e.getKey(), e.getValue())).toArray(String[]::new);
    }

    @Override
    public void close() {
        while (!opened.isEmpty()) {
            CloseHelper.quietClose(opened.pop());
        }
        IoUtil.delete(folder.toFile(), true);
    }

    /** Waits for a condition, 60 s at most. */
    public static void await(final Callable<Boolean> condition) throws Exception {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.call()) {
            if (System.nanoTime() > deadlineNs) {
                throw new AssertionError("what was waited for did not happen");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    private <T extends AutoCloseable> T open(final T closeable) {
        opened.push(closeable);
        return closeable;
    }

    private static String[] with(final List<String> options, final String... more) {
        final List<String> all = new ArrayList<>(options);
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }
}
