package io.bourse.system;

import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.servers.RunFile;
import io.bourse.system.ExchangeProcess.CommandResult;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests {@code ./bourse up} from the perspective of a new user, including its error messages. */
@Timeout(value = 400, unit = TimeUnit.SECONDS)
@Tag("operations")
final class UpSystemTest {
    private static final String MARKET = "SOL_USDC";
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final int WEEKS_OF_THE_PAST = 25;

    @Test
    @Tag("gate")
    void shouldRunTheDemoAndLoseNothingWhenKilled() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("up-demo")) {
            final CommandResult up = exchange.launch().ok();
            exchange.awaitReady();
            Figures.note("./bourse up: first start " + up.elapsedMs() + " ms");

            assertTrue(Files.size(exchange.data().resolve("log/bourse.log")) > 0);
            assertCredentialsAreForTheOwnerOnly(exchange);
            assertPrintedCommandsWork(exchange, up.output());
            assertMarketDataMoves(exchange);
            assertTrue(RestClient.anonymous(exchange.url()).get("/api/v1/klines?symbol=" + MARKET + "&interval=1w").ok()
                .json().size() > WEEKS_OF_THE_PAST, "a new market of the demonstration has a past");
            assertTrue(exchange.command("status").ok().output().toLowerCase().contains("leader"));
            assertPlayWalletSettles(exchange);
            assertEquals(List.of("m=19456,t=2,p=1"), exchange.database().texts(
                "select split_part(password_hash, '$', 4) from users where username = 'payee'"), "the cost of a password hash");

            final RestClient user = holdSomething(exchange);
            final String balances = user.get("/api/v1/user/balances").ok().json().toString();
            final long tradesBefore = exchange.database().number("select count(*) from trades");
            exchange.killAll();

            final long warmMs = exchange.up();
            Figures.note("./bourse up: warm start after SIGKILL " + warmMs + " ms");
            assertEquals(balances, user.get("/api/v1/user/balances").ok().json().toString());
            Await.until("all trades of before in PostgreSQL", PATIENCE,
                () -> exchange.database().number("select count(*) from trades") >= tradesBefore);
            assertMarketDataMoves(exchange);
            assertEveryStoreSaysTheSame(exchange);
            exchange.down();
            assertEquals(List.of(), exchange.processes().descriptions());
        }
    }

    @Test
    void shouldServeItsToolsAndExamples() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("up-tools")) {
            exchange.up();
            if (isInstalled("script")) {
                assertTopEndsByKey(exchange);
            }
            assertExamplesTrade(exchange);
            assertLoadRunsOverEveryProtocol(exchange);
            assertTrue(exchange.command("check", "history").ok().output().contains("verdict: EQUAL"));
            assertTrue(exchange.command("check", "stores").ok().output().contains("verdict: EQUAL"));
        }
    }

    /** The drop copy must show the orders of the Java maker, and the book builder the trades of the demonstration. */
    private static void assertExamplesTrade(final ExchangeProcess exchange) {
        final JsonNode alice = exchange.credentials().path("alice");
        exchange.run(List.of("env", "JAVA=" + Path.of(System.getProperty("java.home"), "bin", "java"),
            "OUT=" + exchange.data().getParent(), "bash", "-c", """
            trap 'kill $(jobs -p)' EXIT
            start() { "$JAVA" @jvm.options -cp 'deploy/target/lib/*' "io.bourse.client.examples.$1" "${@:2}" > "$OUT/$1" 2>&1 & }
            await() { timeout 60 sh -c "until grep -s '$2' '$OUT/$1'; do sleep 0.1; done" || { cat "$OUT/$1"; exit 1; }; }
            echo 1 > "$OUT/next-report"
            start DropCopy "$@" "$OUT/next-report"
            "$JAVA" @jvm.options -cp 'deploy/target/lib/*' examples/java/Maker.java "$@" SOL_USDC 150 0.517 > "$OUT/Maker" 2>&1 &
            start BookBuilder "$@" SOL_USDC
            await DropCopy 'order .*, SELL 517 '
            await BookBuilder '^trade '
            """, "examples", RunFile.require(DataFolder.at(exchange.data())).path("binaryAddress").asString(),
            alice.path("api_key").asString(), alice.path("api_secret").asString())).ok();
    }

    private static void assertLoadRunsOverEveryProtocol(final ExchangeProcess exchange) {
        for (final String door : List.of("cluster", "rest", "binance", "websocket", "binary", "fix")) {
            final String output = exchange.command("load", "run", "--protocol", door, "--rate", "50", "--duration", "1",
                "--warm-up", "0", "--accounts", "2", "--json").ok().output();
            assertTrue(output.contains("\"sent\":50,\"answered\":50"), output);
        }
    }

    private static void assertPlayWalletSettles(final ExchangeProcess exchange) {
        final RestClient anybody = RestClient.anonymous(exchange.url());
        final Map<String, String> logIn = Map.of("username", "payee", "password", "correct horse");
        anybody.post("/api/v1/users", logIn).ok();
        final RestClient user = anybody.withToken(anybody.post("/api/v1/session", logIn).ok().text("token"));
        final String id = user.post("/api/v1/user/addresses", Map.of("asset", "SOL", "address", "mine")).ok().text("address_id");

        assertEquals("1", user.post("/api/v1/user/withdraw",
            Map.of("asset", "SOL", "quantity", "1", "idempotency_key", "w", "address_id", id)).ok().text("locked"));

        Await.until("the settlement by the play wallet", PATIENCE,
            () -> "SETTLED".equals(user.get("/api/v1/user/transfers").json().at("/0/transfer_status").asString()));
    }

    /**
     * Compares PostgreSQL and Redis with the engine, and every row with the events, while the demo trades. Then repeats this
     * with corrupted data.
     */
    private static void assertEveryStoreSaysTheSame(final ExchangeProcess exchange) {
        final CommandResult reconciled = exchange.command("check", "stores").ok();
        assertTrue(reconciled.output().contains("verdict: EQUAL"), reconciled::output);
        final CommandResult rebuilt = exchange.command("check", "history").ok();
        assertTrue(rebuilt.output().contains("verdict: EQUAL"), rebuilt::output);

        exchange.database().change("delete from trades where trade_id = 2");
        exchange.database().change("update balances set available = available + 1 where account_id = 1 and asset_id = 1");
        final CommandResult spoiled = exchange.command("check", "stores");
        assertEquals(4, spoiled.exitCode(), spoiled::output);
        assertTrue(spoiled.output().contains("account 1 asset 1: engine"), spoiled::output);
        assertTrue(exchange.command("rebuild", "postgres").ok().output().contains("verdict: REPLACED"));
        exchange.command("rebuild", "redis").ok();
        assertTrue(exchange.command("check", "stores").ok().output().contains("verdict: EQUAL"));

        final List<String> lines = exchange.command("export", "trades", "--market", MARKET).ok().output().lines().toList();
        assertTrue(lines.stream().anyMatch(line -> line.startsWith("symbol,trade_id,price,quantity")), lines::toString);
        assertTrue(lines.stream().anyMatch(line -> line.startsWith(MARKET + ",2,")), lines::toString);
    }

    /** Runs the command in a terminal provided by {@code script}, and presses the key when members are shown. */
    private static void assertTopEndsByKey(final ExchangeProcess exchange) throws IOException {
        final Path screen = exchange.data().resolveSibling("top.txt");
        final String top = exchange.run(List.of("env", "DATA=" + exchange.data(), "SCREEN=" + screen, "sh", "-c",
            "(timeout 60 sh -c 'until grep -qs LEADER \"$SCREEN\"; do sleep 0.1; done'; printf q) | "
                + "script -qefc './bourse top --interval 1 --data \"$DATA\"' \"$SCREEN\"")).ok().output();
        assertTrue(top.contains("LEADER") && top.contains(" serves ") && top.contains("persistence behind"), top);
    }

    @Test
    void shouldKeepItsStateExactly() {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("up-idle", "--no-demo")) {
            exchange.up();
            final RestClient user = tradeOnce(exchange);
            assertPersistenceIsStartedAgain(exchange);
            final JsonNode stateBefore = exchange.observer().state();
            final String balances = user.get("/api/v1/user/balances").ok().json().toString();

            exchange.command("snapshot").ok();
            exchange.down();
            final long warmMs = exchange.up();
            Figures.note("./bourse up --no-demo: warm start " + warmMs + " ms");
            ExchangeObserver.assertNothingWasLost(stateBefore, exchange.observer().state());
            assertEquals(balances, user.get("/api/v1/user/balances").ok().json().toString());

            // Nothing trades here, so every cancel must find its order.
            final String load = exchange.command("load", "run", "--protocol", "fix", "--mix", "rest=60", "--rate", "50",
                "--duration", "2", "--warm-up", "0", "--accounts", "2", "--json").ok().output();
            assertTrue(load.contains("\"accepted\":100"), load);
            final String makers = exchange.command("load", "run", "--protocol", "binary", "--makers", "--rate", "200",
                "--duration", "1", "--warm-up", "0", "--accounts", "3", "--json").ok().output();
            assertTrue(makers.contains("\"accepted\":200"), makers);
        }
    }

    @Test
    void shouldSayWhatStandsInItsWay() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("up-refused", "--no-demo", "--members", "1")) {
            try (ServerSocket occupied = new ServerSocket(exchange.httpPort(), 1, InetAddress.getLoopbackAddress())) {
                assertRefused(exchange.launch(), "port " + occupied.getLocalPort(), "--http-port");
                assertEquals(List.of(), exchange.processes().descriptions());
            }
            exchange.up();
            assertRefused(exchange.bourse("up", "--detach", "--no-demo", "--data", exchange.data().toString(),
                "--http-port", Integer.toString(FreePorts.tcp())), exchange.data().toString(), "--data");
            assertRefused(exchange.bourse("cluster", "up", "--data", exchange.data().toString()), "started by ./bourse up");
            assertEquals(200, RestClient.anonymous(exchange.url()).get("/api/v1/health").status());
            exchange.down();

            final Path version = exchange.data().resolve("VERSION");
            final String mark = Files.readString(version);
            Files.writeString(version, mark.replaceFirst("\\d+", "99"));
            assertRefused(exchange.launch(), "99", "--data");
            assertEquals(List.of(), exchange.processes().descriptions());
            Files.writeString(version, mark);

            assertRefused(exchange.launch("--no-such-option"), "--no-such-option");
            assertRefused(exchange.bourse("no-such-command"), "no-such-command");
            assertFalse(exchange.command("status").output().isEmpty(), "status says that nothing runs");
        }
    }

    @Test
    void shouldSayWhichJdkToInstall() {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("up-no-jdk")) {
            final CommandResult result = exchange.run(List.of("env", "-u", "JAVA_HOME", "PATH=/nowhere:/usr/bin:/bin",
                "BOURSE_JDK_FOLDERS=/nowhere", "BOURSE_JAVA_HOME=/nowhere", "bash", "./bourse", "status"));
            assertRefused(result, "JDK 25");
        }
    }

    private static boolean isInstalled(final String program) {
        final boolean isThere = Shell.attempt("sh", "-c", "command -v " + program).exitCode() == 0;
        if (!isThere) {
            Figures.note("SKIPPED: the part of the test of ./bourse up that needs " + program);
        }
        return isThere;
    }

    private static void assertRefused(final CommandResult result, final String... words) {
        assertNotEquals(0, result.exitCode(), result.output());
        for (final String word : words) {
            assertTrue(result.output().contains(word), () -> "no \"" + word + "\" in: " + result.output());
        }
        assertFalse(result.output().contains("\tat "), () -> "a stack trace is no message: " + result.output());
    }

    private static void assertCredentialsAreForTheOwnerOnly(final ExchangeProcess exchange) throws IOException {
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(exchange.credentialsFile())));
        final JsonNode credentials = exchange.credentials();
        exchange.client(credentials.path("operator")).get("/api/v1/admin/state").ok();
        for (final String user : List.of("alice", "bob")) {
            assertFalse(exchange.client(credentials.path(user)).get("/api/v1/user/balances").ok().json().isEmpty(), user);
            exchange.client(credentials.path(user)).get("/api/v1/admin/state").refused(403);
        }
    }

    private static void assertPrintedCommandsWork(final ExchangeProcess exchange, final String output) {
        final List<String> commands = output.lines().map(String::trim).filter(line -> line.startsWith("curl ")).toList();
        assertEquals(3, commands.size(), output);
        for (final String command : isInstalled("curl") ? commands : List.<String>of()) {
            final CommandResult result =
                exchange.run(List.of("bash", "-c", command.replaceFirst("^curl ", "curl --fail-with-body --max-time 10 ")));
            assertEquals(0, result.exitCode(), () -> command + " said " + result.output());
        }
        assertTrue(output.contains("http://127.0.0.1:" + exchange.httpPort()) ||
            output.contains("http://localhost:" + exchange.httpPort()), output);
    }

    private static void assertMarketDataMoves(final ExchangeProcess exchange) {
        final RestClient reader = RestClient.anonymous(exchange.url());
        final long depthId = reader.get("/api/v1/depth?symbol=" + MARKET).ok().json().path("lastUpdateId").asLong();
        Await.until("the depth to move", PATIENCE,
            () -> reader.get("/api/v1/depth?symbol=" + MARKET).ok().json().path("lastUpdateId").asLong() > depthId);
        final long[] tradeId = {newestTradeId(reader)};
        Await.until("a new trade", PATIENCE, () -> newestTradeId(reader) > tradeId[0]);
        Await.until("a bar", PATIENCE,
            () -> !reader.get("/api/v1/klines?symbol=" + MARKET + "&interval=1min").ok().json().isEmpty());
    }

    private static long newestTradeId(final RestClient reader) {
        return reader.get("/api/v1/trades?symbol=" + MARKET + "&limit=1").ok().json().path(0).path("id").asLong(0);
    }

    /** Creates a user with money and an open order too far from the market to trade. */
    private static RestClient holdSomething(final ExchangeProcess exchange) {
        final RestClient user = RestClient.anonymous(exchange.url()).newUser();
        user.post("/api/v1/user/deposit", Map.of("asset", "USDT", "quantity", "100000", "idempotency_key", "usdt")).ok();
        user.post("/api/v1/order", Map.of("market", "ETH_USDT", "side", "BUY", "price", "1900", "quantity", "5")).ok();
        return user;
    }

    /** Creates a user with an open order and one that traded. */
    private static RestClient tradeOnce(final ExchangeProcess exchange) {
        final RestClient user = holdSomething(exchange);
        final RestClient other = RestClient.anonymous(exchange.url()).newUser();
        other.post("/api/v1/user/deposit", Map.of("asset", "ETH", "quantity", "3", "idempotency_key", "eth")).ok();
        other.post("/api/v1/order", Map.of("market", "ETH_USDT", "side", "SELL", "price", "2000", "quantity", "3")).ok();
        final Response taken =
            user.post("/api/v1/order", Map.of("market", "ETH_USDT", "side", "BUY", "price", "2000", "quantity", "3")).ok();
        assertEquals("3", taken.text("executed_quantity"), taken::toString);
        return user;
    }

    /** Persistence ends when PostgreSQL rejects a trade. After the cause is removed, all trades must be stored. */
    private static void assertPersistenceIsStartedAgain(final ExchangeProcess exchange) {
        final Database database = exchange.database();
        Await.until("the first trade in PostgreSQL", PATIENCE, () -> database.number("select count(*) from trades") == 1);
        database.change("alter table trades add constraint none check (false) not valid");
        tradeOnce(exchange);
        final Path log = exchange.data().resolve("log/bourse.log");
        Await.until("persistence to end", PATIENCE, () -> Files.readString(log).contains("persistence has ended"));
        database.change("alter table trades drop constraint none");
        Await.until("the second trade in PostgreSQL", PATIENCE, () -> database.number("select count(*) from trades") == 2);
    }
}
