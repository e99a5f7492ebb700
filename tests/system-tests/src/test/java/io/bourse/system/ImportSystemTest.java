package io.bourse.system;

import io.bourse.client.ClusterOperator;
import io.bourse.client.rest.RestClient;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.demo.scenes.Customer;
import io.bourse.deploy.servers.RunFile;
import io.bourse.gateway.business.users.Registry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An exchange moves here with its users, balances and bars, and its books add up afterwards. */
@Tag("restores")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ImportSystemTest {
    /** A test vector of bcrypt. */
    private static final String HASH = "$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW";
    private static final String PASSWORD = "U*U";
    private static final Duration LIMIT = Duration.ofSeconds(90);
    /** Longer than the leader keeps a silent session. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(22);
    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final String BALANCES = "User;Currency;Available;Locked\nanna;tin;1.000,5;0,5\nben@example.org;EUR;500;\n";

    private static ExchangeProcess exchange;
    private static RestClient anybody;
    private static ClusterOperator silent;
    private static long silentSinceNs;

    @BeforeAll
    static void start() {
        exchange = ExchangeProcess.allInOne("import", "--identity", "signed", "--members", "1");
        exchange.up();
        anybody = RestClient.anonymous(exchange.url());
        Stream.of("TIN", "GOLD", "EUR").forEach(asset ->
            exchange.operator().post("/api/v1/admin/assets", Map.of("symbol", asset, "decimals", 4)).ok());
        Stream.of("TIN", "GOLD").forEach(base -> exchange.operator().post("/api/v1/admin/markets", Map.of("symbol", base + "_EUR",
            "base", base, "quote", "EUR", "tick_size", "0.01", "step_size", "0.1", "maker_fee_ppm", 1000,
            "taker_fee_ppm", 2000)).ok());
        exchange.operator().get("/api/v1/admin/audit").ok();
        silent = RunFile.connect(CommandLine.populateCommand(new TargetOption(), "--data=" + exchange.data()));
        assertTrue(Registry.of(silent).isOpen());
        silentSinceNs = System.nanoTime();
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @Test
    @Order(1)
    void shouldImportUsersAndBalancesOnceAndAccountForTheirTrades() throws IOException {
        final String users = "\uFEFFOur customers\r\n\r\nPassword Hash;Login;E-Mail\r\n" + HASH + ";Anna;anna@example.org\r\n" +
            HASH + ";ben@example.org;\r\n";
        Customer.signUp(exchange.url(), "local");
        assertRefused("users", users + ";anna;\r\n", "line 6, column Login");
        assertRefused("users", users + "secret;carl;\r\n", "line 6, column Password Hash: it is no hash");
        assertRefused("users", users + ";local;\r\n", "somebody has registered here as local");
        assertImports("users", users, "2 users can be imported, 0 were imported before", "--dry-run");
        assertRefused("balances", BALANCES, "there is no user anna: import the users first");
        assertImports("users", users, "2 users imported, 0 were imported before");
        assertImports("users", users, "2 users removed", "--undo");
        assertImports("users", users, "2 users imported, 0 were imported before");
        assertImports("users", users, "0 users imported, 2 were imported before");

        assertRefused("balances", BALANCES + "anna;EUR;0,00001;\n", "line 4, column Available: 0.00001 is no multiple of 0.0001");
        assertRefused("balances", BALANCES + "anna;ZINC;1;\n", "line 4, column Currency: there is no asset ZINC");
        assertRefused("balances", BALANCES + "local;EUR;1;\n", "local has registered here, and was not imported");
        assertImports("balances", BALANCES, "TIN          1001", "--dry-run");
        assertImports("balances", BALANCES, "2 balances imported, 0 were imported before");
        final RestClient anna = logIn(anybody, "anna", PASSWORD);
        final RestClient ben = logIn(anybody, "ben@example.org", PASSWORD);
        assertEquals("anna@example.org", anna.get("/api/v1/user/mail").ok().text("mail_address"));
        assertEquals(1, anna.get("/api/v1/user/transfers").ok().json().size());
        assertImports("balances", BALANCES, "0 balances imported, 2 were imported before");
        assertRefused("balances", BALANCES.replace("500", "600"), "500 was imported before: a correction changes that");

        anna.post("/api/v1/order", Map.of("market", "TIN_EUR", "side", "SELL", "price", "2", "quantity", "100",
            "client_order_id", "-A1-B1")).ok();
        buy(ben);
        final long cutMs = anna.get("/api/v1/user/trades?market=TIN_EUR").ok().json().get(0).get("timestamp").asLong() + 1;
        buy(ben);
        buy(ben);
        assertEquals(List.of("EUR 0 0 20 -0.02 19.98", "TIN 0 1001 -10 0 991"), statement(anna, cutMs - DAY_MS, cutMs));
        assertEquals(List.of("EUR 19.98 0 40 -0.04 59.94", "TIN 991 0 -20 0 971"), statement(anna, cutMs, cutMs + DAY_MS));
        assertEquals(List.of("EUR 480 0 -40 0 440", "TIN 9.98 0 20 -0.04 29.94"), statement(ben, cutMs, cutMs + DAY_MS));
        assertTrue(run("balances", BALANCES, "--undo").output().contains("only 440 of 500 is available"));
        assertTrue(run("users", users, "--undo").output().contains("the user has money"));
        assertReported(cutMs / DAY_MS * DAY_MS);
        assertTrue(exchange.command("export", "orders").ok().output().contains(",'-A1-B1,"));
        exchange.command("check", "stores").ok();
    }

    /** As after the first pass through a large file. The silence began before the previous test. */
    @Test
    @Order(2)
    void shouldAskTheMembersAgainAfterALongSilence() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(silentSinceNs + SILENCE_NS - System.nanoTime());
        assertTrue(Registry.of(silent).isOpen());
        silent.close();
    }

    /** As during a snapshot of a large state. */
    @Test
    void shouldImportOnWhenTheLeaderAnswersAgain() throws Exception {
        final String users = IntStream.range(0, 20_000).mapToObj(i -> "many" + i).collect(Collectors.joining("\n", "user\n", ""));
        final String imported = "select count(*) from users where username like 'many%'";
        final String pid = Long.toString(exchange.process("bourse").orElseThrow().pid());
        final FutureTask<ExchangeProcess.CommandResult> command = new FutureTask<>(() -> run("users", users));
        Thread.ofPlatform().start(command);
        Await.until("the first user", LIMIT, () -> exchange.database().number(imported) > 0);
        Shell.run("sh", "-c", "kill -STOP $0; sleep 12; kill -CONT $0", pid);
        final String said = command.get().ok().output();
        assertTrue(said.contains("asking again") && said.contains("20,000 users imported"), said);
        Await.until("all users", LIMIT, () -> exchange.database().number(imported) == 20_000);
        exchange.awaitReady();
    }

    @Test
    void shouldImportBarsOnceAndUndoThat() throws IOException {
        final String bars = "Date,Open,High,Low,Close,Volume\n2024-05-06,20,22,19,21,40\n2024-05-07,21,23,20,22,60\n";
        final String weeks = "/api/v1/klines?symbol=GOLD_EUR&interval=1w&startTime=1714953600000&endTime=1715040000000";
        assertEquals(2, run("bars", bars).exitCode(), "without --market");
        assertImports("bars", bars, "2 bars can be imported", "--market", "GOLD_EUR", "--dry-run");
        assertEquals(0, anybody.get(weeks).ok().json().size());
        assertImports("bars", bars, "volume 100 GOLD", "--market", "GOLD_EUR");
        assertEquals(List.of("20 23 19 22 100"), lines(anybody.get(weeks).ok().json(), "open", "high", "low", "close", "volume"));
        assertRefused("bars", bars, "GOLD_EUR has bars from 2024-05-06T00:00:00Z on", "--market", "GOLD_EUR");
        assertTrue(exchange.command("import", "bars", "--market", "GOLD_EUR", "--undo").ok().output().contains("2 imported"));
        assertEquals(0, anybody.get(weeks).ok().json().size());
        assertImports("bars", bars, "2 bars imported", "--market", "GOLD_EUR");
    }

    private static void assertReported(final long dayMs) throws IOException {
        final RestClient office = logIn(RestClient.anonymous(OperatorPage.address(exchange, "operatorUrl")), "admin",
            OperatorPage.password(exchange));
        final JsonNode report =
            office.get("/overview/report?from_time=" + dayMs + "&before_time=" + (dayMs + 2 * DAY_MS)).ok().json();
        assertEquals(List.of("TIN_EUR 3 30 60 0.06 0.06"),
            lines(report.get("markets"), "market", "trades", "quantity", "value", "base_fees", "quote_fees"));
        assertEquals(List.of("3 60"),
            lines(office.get("/overview/pairs?market=TIN_EUR").ok().json().get("pairs"), "trades", "value"));
        assertEquals(404, exchange.operator().get("/overview/pairs?market=TIN_EUR").status());
    }

    private static void buy(final RestClient user) {
        user.post("/api/v1/order", Map.of("market", "TIN_EUR", "side", "BUY", "price", "2", "quantity", "10")).ok();
    }

    private static List<String> statement(final RestClient user, final long fromMs, final long beforeMs) {
        return lines(user.get("/api/v1/user/statement?from_time=" + fromMs + "&before_time=" + beforeMs).ok().json(),
            "asset", "opening", "deposited", "traded", "fees_paid", "closing").stream().sorted().toList();
    }

    private static List<String> lines(final JsonNode rows, final String... fields) {
        return rows.valueStream().map(row -> String.join(" ", Stream.of(fields).map(it -> row.get(it).asString()).toList()))
            .toList();
    }

    private static RestClient logIn(final RestClient door, final String name, final String password) {
        return door.withToken(door.post("/api/v1/session", Map.of("username", name, "password", password)).ok().text("token"));
    }

    private static void assertImports(final String kind, final String text, final String said, final String... options)
        throws IOException {
        final String output = run(kind, text, options).ok().output();
        assertTrue(output.contains(said), output);
    }

    private static void assertRefused(final String kind, final String text, final String said, final String... options)
        throws IOException {
        final ExchangeProcess.CommandResult result = run(kind, text, options);
        assertNotEquals(0, result.exitCode());
        assertTrue(result.output().contains(said) && result.output().contains("nothing was imported"), result.output());
    }

    private static ExchangeProcess.CommandResult run(final String kind, final String text, final String... options)
        throws IOException {
        final String file = Files.writeString(exchange.data().resolveSibling(kind + ".csv"), text).toString();
        return exchange.command(Stream.concat(Stream.of("import", kind, file), Stream.of(options)).toArray(String[]::new));
    }
}
