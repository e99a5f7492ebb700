package io.bourse.system;

import io.bourse.client.rest.RestClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Backup, restore, exports and change data of an exchange whose demo trades all the time. */
@Tag("restores")
class HistorySystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String PAUSE = "/api/v1/admin/withdrawal-pause";
    private static final String BALANCES = "/api/v1/user/balances";
    private static final String TRANSFERS = "/api/v1/user/transfers";
    private static final String NEWEST_TRADE = "/api/v1/trades?symbol=SOL_USDC&limit=1";
    /** Fewer microseconds than have passed since 1970. */
    private static final long RESTORE_SKIPS_MIN = 1L << 50;

    @Test
    void shouldComeBackToAPointInTimeAfterItsFolderIsLost() throws Exception {
        try (ExchangeProcess exchange = ExchangeProcess.allInOne("history", "--members", "1")) {
            exchange.up();
            final String data = exchange.data().toString();
            final String backup = data + "-backup";
            final String store = data + "-store";
            final String[] backUp = {"cluster", "backup", "--to", backup, "--store", store, "--keep-days", "7",
                "--unsafe-unencrypted"};
            exchange.command(backUp).ok();
            final RestClient user = RestClient.anonymous(exchange.url()).newUser();
            assertTrue(exchange.command(backUp).ok().output().contains("incremental"));
            user.post("/api/v1/user/deposit", Map.of("asset", "ETH", "quantity", "3", "idempotency_key", "eth")).ok();
            Await.until("a trade", PATIENCE, () -> !trades(user, NEWEST_TRADE).isEmpty());
            final RestClient desk = RestClient.anonymous(exchange.url()).newUser();
            execIds(exchange, desk);
            final String until = Instant.now().toString();
            final JsonNode balances = user.get(BALANCES).ok().json();
            final long eventSequence = exchange.database().appliedEventSequence();
            user.post("/api/v1/user/deposit", Map.of("asset", "ETH", "quantity", "900", "idempotency_key", "mistake")).ok();
            final String lostWithdrawal = withdraw(user);
            final long lostTransfer = awaitWithdrawal(user);
            final long lostExecId = execIds(exchange, desk).getMax();
            exchange.command("load", "fill", "--accounts", "10").ok();
            exchange.command("snapshot").ok();
            exchange.command(backUp).ok();
            assertEquals(1, exchange.command("cluster", "restore", "--from", backup).exitCode(), "it runs");
            final long lostTrade = trades(user, NEWEST_TRADE).getFirst();
            exchange.down();
            Files.move(exchange.data(), Path.of(data + "-lost"));

            assertTrue(exchange.command("cluster", "restore", "--from", backup, "--until", until).output().contains("is newer"));
            assertFalse(Files.exists(exchange.data()));
            exchange.command("cluster", "restore", "--from", store, "--until", until).ok();
            exchange.up();

            assertTrue(exchange.database().appliedEventSequence() >= eventSequence, "ready before history has caught up");
            assertTrue(exchange.command(backUp).output().contains("from before a restore: choose a new folder"));
            assertEquals(balances, user.get(BALANCES).ok().json());
            assertTrue(Long.parseLong(withdraw(user)) > Long.parseLong(lostWithdrawal));
            assertIdsGoOn(user, lostTransfer, lostTrade);
            assertTrue(execIds(exchange, desk).getMin() > lostExecId + RESTORE_SKIPS_MIN / 2);
            assertNewAccountTrades(exchange);
            assertEquals("Withdrawals Are Paused", exchange.operator().get(PAUSE).ok().text("status"));
            assertEquals("Withdrawals Run", exchange.operator().delete(PAUSE).ok().text("status"));
            assertEquals(List.of("bourse_gateway"), exchange.database().texts(
                "select distinct usename from pg_stat_activity where application_name = 'bourse-history'"));
            exchange.command("check", "stores", "--metrics-file", data + ".prom").ok();
            assertEquals("bourse_reconcile_differences 0", Files.readAllLines(Path.of(data + ".prom")).getFirst());
            exchange.command("check", "history", "--from", backup + "/postgres.zip").ok();
            exchange.command("export", "ledger", "--out", data + ".parquet").ok();
            assertTrue(Files.readString(Path.of(data + ".parquet"), StandardCharsets.ISO_8859_1).endsWith("PAR1"));
            assertTrue(exchange.command("archive", "--keep-months", "1", "--keep-unfilled-days", "1", "--to", backup).ok()
                .output().matches("(?s).*0 months.*0 days.*"));
            exchange.operator().get("/api/v1/admin/audit").ok();
            assertEquals(List.of("bourse cluster restore OK", "bourse rebuild OK", "bourse export OK", "bourse archive OK"),
                exchange.database().texts(
                "select action || ' ' || outcome from audit_log join audit_outcomes using (entry_id)" +
                    " where address like 'shell of %' and action not like '%backup' order by entry_id"));
            assertExampleFeedsASecondDatabase(exchange);
            assertOrdersLeadToTheBook(exchange);
            assertHistoryBeginsAgainFromTheState(exchange, user);
        }
    }

    private static LongSummaryStatistics execIds(final ExchangeProcess exchange, final RestClient user) throws Exception {
        final String address =
            RestClient.JSON.readTree(exchange.data().resolve("run.json").toFile()).path("fixAddress").asString();
        try (FixTrader trader = new FixTrader(user, Integer.parseInt(address.split(":")[1]))) {
            return trader.awaitExecIds(PATIENCE);
        }
    }

    private static void assertNewAccountTrades(final ExchangeProcess exchange) throws Exception {
        final RestClient user = RestClient.anonymous(exchange.url()).newUser();
        assertTrue(execIds(exchange, user).getMax() < RESTORE_SKIPS_MIN);
        Await.until("the account in PostgreSQL", PATIENCE, () -> exchange.database().accountsByUser().containsKey(user.userId()));
        assertTrue(exchange.database().accountsByUser().get(user.userId()) > RESTORE_SKIPS_MIN);
    }

    /** New ids are above those that the restore has undone, and pages lead across the gap. */
    private static void assertIdsGoOn(final RestClient user, final long lostTransfer, final long lostTrade) {
        final long transfer = awaitWithdrawal(user);
        assertTrue(transfer > lostTransfer + RESTORE_SKIPS_MIN, () -> "transfer " + transfer);
        final List<String> transfers = user.get(TRANSFERS).ok().json().findValuesAsString("transfer_id");
        assertEquals(transfers.subList(1, transfers.size()),
            user.get(TRANSFERS + "?before=" + transfer).ok().json().findValuesAsString("transfer_id"));

        final String from = "/api/v3/historicalTrades?symbol=SOLUSDC&limit=2&fromId=";
        Await.until("a new trade", PATIENCE, () -> !trades(user, from + (lostTrade + 1)).isEmpty());
        final long first = trades(user, from + (lostTrade + 1)).getFirst();
        assertTrue(first > RESTORE_SKIPS_MIN, () -> "trade " + first);
        final long last = trades(user, NEWEST_TRADE + "&before=" + first).getFirst();
        assertTrue(last <= lostTrade, () -> "trade " + last);
        assertEquals(List.of(last, first), trades(user, from + last));

        assertTrue(user.get("/api/v1/health").json().path("event_sequence").asLong() > RESTORE_SKIPS_MIN);
        Await.until("a new update id", PATIENCE,
            () -> user.get("/api/v1/depth?symbol=SOL_USDC").json().path("lastUpdateId").asLong() > RESTORE_SKIPS_MIN);
    }

    private static long awaitWithdrawal(final RestClient user) {
        Await.until("the withdrawal", PATIENCE,
            () -> "WITHDRAWAL".equals(user.get(TRANSFERS).json().at("/0/transfer_type").asString()));
        return user.get(TRANSFERS).ok().json().at("/0/transfer_id").asLong();
    }

    private static List<Long> trades(final RestClient user, final String path) {
        return user.get(path).ok().json().findValues("id").stream().map(JsonNode::asLong).toList();
    }

    /** The lock keeps persistence from the first events, as their removal would. */
    private static void assertHistoryBeginsAgainFromTheState(final ExchangeProcess exchange, final RestClient user)
        throws Exception {
        final Database database = exchange.database();
        final String order = user.post("/api/v1/order", Map.of("market", "SOL_USDC", "side", "BUY", "type", "STOP_LOSS",
            "stop_price", "200", "quantity", "1", "client_order_id", "kept")).ok().text("order_id");
        assertTrue(exchange.command("rebuild", "postgres", "--from-state").output().contains("provide an empty one"));
        LostDatabase.rebuild(exchange);

        Await.until("new trades", PATIENCE, () -> !database.trades().isEmpty());
        exchange.command("check", "stores").ok();
        user.delete("/api/v1/orders").ok();
        Await.until("the order in the history", PATIENCE,
            () -> user.get("/api/v1/order?order_id=" + order).body().contains("CANCELLED"));
        assertEquals(1, database.number("select count(*) from users where user_id = '" + user.userId() + "'"));
    }

    private static void assertOrdersLeadToTheBook(final ExchangeProcess exchange) throws Exception {
        final Database database = exchange.database();
        final String trades = " from trades join instruments using (instrument_id) where symbol = 'SOL_USDC'";
        Await.until("trades", PATIENCE, () -> database.number("select count(distinct timestamp_ns)" + trades) > 1);
        final Path file = exchange.data().resolveSibling("orders.csv");
        final JsonNode book = RestClient.JSON.readTree(exchange.command("book", "SOL_USDC", "--json", "--levels", "1000",
            "--event", database.texts("select min(event_sequence)" + trades).getFirst(),
            "--until", Long.toString(database.appliedEventSequence()), "--orders", file.toString()).ok().output());

        final List<String[]> rows = Files.readAllLines(file).stream().map(line -> line.split(",")).toList();
        final Map<String, Long> replayed = new TreeMap<>();
        rows.forEach(row ->
            replayed.merge(row[5] + " " + row[4], ("1".equals(row[1]) ? 1 : -1) * Long.parseLong(row[3]), Long::sum));
        replayed.values().removeIf(lots -> lots == 0);
        final Map<String, Long> expected = new TreeMap<>();
        Map.of("bids", "1 ", "asks", "-1 ").forEach((side, direction) -> book.get(side).forEach(level -> expected.put(
            direction + units(level.get(0), book.get("tickSize")), units(level.get(1), book.get("stepSize")))));
        assertEquals(expected, replayed);
        assertTrue(rows.stream().anyMatch(row -> "4".equals(row[1])), "executions");

        final String picture =
            exchange.command("book", "SOL_USDC", "--levels", "1", "--event", book.get("eventSequence").asString()).ok().output();
        assertEquals(
            Stream.of("ask", "bid").map(side -> side + " " + book.at("/" + side + "s/0/0").asString()).toList(),
            picture.lines().filter(line -> line.matches("(ask|bid) .*")).map(line -> line.split(" +"))
                .map(words -> words[0] + " " + words[1]).toList());
        assertTrue(picture.contains("#".repeat(40)), picture);
    }

    private static String withdraw(final RestClient user) {
        return user.post("/api/v1/user/withdraw", Map.of("asset", "USDC", "quantity", "7", "idempotency_key", "out")).ok()
            .text("withdrawal_id");
    }

    private static long units(final JsonNode number, final JsonNode unit) {
        return new BigDecimal(number.asString()).divide(new BigDecimal(unit.asString())).longValueExact();
    }

    private static void assertExampleFeedsASecondDatabase(final ExchangeProcess exchange) throws Exception {
        final JsonNode run = RestClient.JSON.readTree(exchange.data().resolve("run.json").toFile());
        final Path password = Path.of(run.path("postgresPasswordFile").asString());
        final String url = run.path("postgresUrl").asString() + "_copy";
        final Database second = new Database(url, password);
        final String rows = "select concat_ws(' ', instrument_id, trade_id, price_ticks, quantity_lots, timestamp_ns) from ";
        try (Connection superuser = DriverManager.getConnection(run.path("postgresUrl").asString(), "postgres",
            Files.readString(password.resolveSibling("postgres-superuser-password")).strip())) {
            superuser.createStatement().execute("create database bourse_copy owner bourse");
        }
        for (int start = 0; start < 2; start++) {
            final int before = exchange.database().trades().size();
            Await.until("another trade", PATIENCE, () -> exchange.database().trades().size() > before);
            final List<String> trades = exchange.database().texts(rows + "trades");
            final Process copy = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "@../../jvm.options",
                QuickStarts.FIRST_COMPILER_ONLY, "-cp", "../../deploy/target/lib/*", "io.bourse.persistence.examples.TradeCopy",
                "--cluster-hosts", "127.0.0.1", "--cluster-port-base", run.path("clusterPortBase").asString(),
                "--principal-key-file", run.path("adminKeyFile").asString(),
                "--to", url + "?user=bourse&password=" + Files.readString(password).strip())
                .redirectErrorStream(true).redirectOutput(exchange.data().resolveSibling("copy.log").toFile()).start();
            try {
                Await.until("all trades in the second database", PATIENCE, () ->
                    second.number("select count(to_regclass('copied_trades'))") == 1
                        && second.texts(rows + "copied_trades").containsAll(trades));
            } finally {
                copy.destroyForcibly().waitFor();
            }
        }
    }
}
