package io.bourse.system;

import com.fasterxml.jackson.databind.JsonNode;
import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import io.bourse.system.Attempt.Outcome;
import io.bourse.system.Observed.StoredTrade;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Verifies that an acknowledged order is stored exactly once, whichever process is killed. Every role runs in its own
 * process. Each is killed with SIGKILL while users trade, and finally all of them at once.
 */
@Timeout(value = 480, unit = TimeUnit.SECONDS)
@Tag("slow")
final class LeaderKillSystemTest {
    private static final String MARKET = "SOL_USDC";
    private static final int TRADERS = 6;
    private static final int REQUESTS_PER_SECOND = 15;
    private static final int MIN_ACKNOWLEDGEMENTS_BETWEEN_FAULTS = 200;
    private static final int MIN_TRADES = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<Trader> traders = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Progress progress = new Progress();
    private final DepthBook book = new DepthBook();
    private final ConcurrentLinkedQueue<JsonNode> publicTrades = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<JsonNode> closedBars = new ConcurrentLinkedQueue<>();
    private final List<Long> leaderGapsMs = new ArrayList<>();

    @Test
    void shouldKeepEveryPromiseWhenLeadersAndEverybodyElseAreKilled() throws InterruptedException {
        try (ExchangeProcess exchange = ExchangeProcess.cluster("leader-kill", "--no-demo", "--no-restart")) {
            Figures.note("separate processes: first start " + exchange.up() + " ms");
            startTrading(exchange);
            final Observed before;
            try (StreamClient stream = StreamClient.listen(
                exchange.url(), this::onFrame, "depth." + MARKET, "trade." + MARKET, "kline_1s." + MARKET)) {
                joinBook(exchange);
                tradeThroughFaults(exchange);
                Await.until("enough trades", PATIENCE, () -> publicTrades.size() >= MIN_TRADES);
                stopTrading();
                assertEquals(List.of(), stream.faults());
                before = check(exchange, "after the faults");
                checkMarketData(exchange, before);
                checkBars(exchange);
            }
            assertEnoughHappened(before);

            final JsonNode stateBefore = exchange.observer().state();
            Figures.note("separate processes: orderly stop " + exchange.down() + " ms");
            Figures.note("separate processes: warm start " + exchange.up() + " ms");
            assertSame(before, check(exchange, "after an orderly stop"), stateBefore, exchange.observer().state());
            checkDepthIsThatOfTheOrders(exchange);

            exchange.killAll();
            Figures.note("separate processes: start after SIGKILL of all " + exchange.up() + " ms");
            assertSame(before, check(exchange, "after SIGKILL of all"), stateBefore, exchange.observer().state());
            checkDepthIsThatOfTheOrders(exchange);
            exchange.down();
        } finally {
            traders.forEach(Trader::stop);
        }
    }

    private void startTrading(final ExchangeProcess exchange) {
        final List<RestClient> users = new ArrayList<>();
        for (int i = 0; i < TRADERS; i++) {
            users.add(RestClient.anonymous(exchange.url()).newUser());
        }
        final Map<String, Long> accounts = new HashMap<>();
        Await.until("the accounts of all traders in PostgreSQL", PATIENCE, () -> {
            accounts.putAll(exchange.database().accountsByUser());
            return users.stream().allMatch(user -> accounts.containsKey(user.userId()));
        });
        for (final RestClient user : users) {
            fund(exchange, user);
            final Trader trader = new Trader(List.of(user), "t" + traders.size(), accounts.get(user.userId()),
                Seeds.seed() + traders.size(), REQUESTS_PER_SECOND, progress);
            traders.add(trader);
            threads.add(Thread.ofPlatform().daemon().name("trader-" + traders.size()).start(trader));
        }
    }

    /** Deposits the amounts that the test needs, independently of the play money settings of the instance. */
    private static void fund(final ExchangeProcess exchange, final RestClient user) {
        user.post("/api/v1/user/deposit",
            Map.of("asset", "SOL", "quantity", "5000", "idempotency_key", "sol-" + user.userId())).ok();
        user.post("/api/v1/user/deposit",
            Map.of("asset", "USDC", "quantity", "500000", "idempotency_key", "usdc-" + user.userId())).ok();
    }

    private void onFrame(final StreamClient.Frame frame) {
        if (frame.stream().startsWith("depth.")) {
            book.onIncrement(frame.data());
        } else if (frame.stream().startsWith("trade.")) {
            publicTrades.add(frame.data());
        } else if (frame.data().at("/k/x").asBoolean()) {
            closedBars.add(frame.data().path("k"));
        }
    }

    private void joinBook(final ExchangeProcess exchange) {
        final RestClient reader = RestClient.anonymous(exchange.url());
        Await.until("a depth snapshot that fits the increments", PATIENCE,
            () -> book.join(reader.get("/api/v1/depth?symbol=" + MARKET + "&limit=1000").ok().json()));
    }

    private void tradeThroughFaults(final ExchangeProcess exchange) {
        awaitAcknowledgements(MIN_ACKNOWLEDGEMENTS_BETWEEN_FAULTS);
        final String firstLeader = killLeader(exchange);
        exchange.command("start", memberId(firstLeader)).ok();
        awaitAcknowledgements(MIN_ACKNOWLEDGEMENTS_BETWEEN_FAULTS);

        restart(exchange, "persistence");
        restart(exchange, "market-data");

        awaitAllMembers(exchange);
        assertNotEquals(firstLeader, ClusterStatus.leader(exchange), "somebody else must have taken over");
        final String secondLeader = killLeader(exchange);
        exchange.command("start", memberId(secondLeader)).ok();
        awaitAcknowledgements(MIN_ACKNOWLEDGEMENTS_BETWEEN_FAULTS);
        awaitAllMembers(exchange);
    }

    private String killLeader(final ExchangeProcess exchange) {
        final String leader = ClusterStatus.leader(exchange);
        final long killedNs = System.nanoTime();
        exchange.kill(leader);
        // The killed process may not have answered requests that were sent before its end.
        final long goneNs = System.nanoTime();
        checkAnswersDuringTheElection(exchange);
        Await.until("an acknowledgement after the death of " + leader, PATIENCE,
            () -> progress.firstAnswerToOneSentAfter(goneNs) != goneNs);
        final long gapMs = TimeUnit.NANOSECONDS.toMillis(progress.firstAnswerToOneSentAfter(goneNs) - killedNs);
        leaderGapsMs.add(gapMs);
        Figures.note("kill -9 of the leader (" + leader + ") to the next acknowledged order: " + gapMs + " ms");
        return leader;
    }

    /** Public data stays readable. A command ends within the client's timeout, with its outcome or with 503 and Retry-After. */
    private void checkAnswersDuringTheElection(final ExchangeProcess exchange) {
        for (final String path : List.of("depth", "trades", "tickers", "klines")) {
            RestClient.anonymous(exchange.url()).get("/api/v1/" + path + "?symbol=" + MARKET).ok();
        }
        final RestClient.Answer answer = traders.getFirst().client().delete("/api/v1/order?client_order_id=never-entered");
        assertTrue(answer.status() == 404 || answer.status() == 503 && !answer.header("Retry-After").isEmpty(), answer::toString);
    }

    private static String memberId(final String role) {
        return role.substring("member-".length());
    }

    private void restart(final ExchangeProcess exchange, final String role) {
        exchange.kill(role);
        awaitAcknowledgements(MIN_ACKNOWLEDGEMENTS_BETWEEN_FAULTS / 2);
        exchange.up();
    }

    private static void awaitAllMembers(final ExchangeProcess exchange) {
        Await.until("three members that follow", PATIENCE, () -> ClusterStatus.liveMembers(exchange) == 3);
    }

    private void awaitAcknowledgements(final int more) {
        final long goal = progress.acknowledgements() + more;
        Await.until(goal + " acknowledged orders", PATIENCE, () -> progress.acknowledgements() >= goal);
    }

    private void stopTrading() throws InterruptedException {
        traders.forEach(Trader::stop);
        for (final Thread thread : threads) {
            thread.join(30_000);
        }
    }

    private Observed check(final ExchangeProcess exchange, final String when) {
        final Observed observed =
            exchange.observer().observe(traders.stream().map(trader -> trader.client().at(exchange.url())).toList());
        final List<Attempt> orders = traders.stream().flatMap(trader -> trader.orders().stream()).toList();
        final List<Attempt> cancels = traders.stream().flatMap(trader -> trader.cancels().stream()).toList();
        final List<String> violations = ExchangeChecker.violations(observed, orders, cancels);
        assertTrue(violations.isEmpty(), () -> violations.size() + " violations " + when + ":\n" +
            String.join("\n", violations.subList(0, Math.min(20, violations.size()))));
        return observed;
    }

    private void assertEnoughHappened(final Observed observed) {
        final Map<Outcome, Long> counts = new HashMap<>();
        for (final Trader trader : traders) {
            trader.orders().forEach(attempt -> counts.merge(attempt.outcome(), 1L, Long::sum));
        }
        final long open = observed.orders().stream().filter(Observed.StoredOrder::isOpen).count();
        Figures.note("orders sent under faults: " + counts + ", trades " + observed.trades().size() + ", still open " + open);
        assertTrue(counts.getOrDefault(Outcome.ACKNOWLEDGED, 0L) >= 3 * MIN_ACKNOWLEDGEMENTS_BETWEEN_FAULTS, counts::toString);
        assertTrue(observed.trades().size() >= MIN_TRADES, () -> "only " + observed.trades().size() + " trades");
        assertTrue(open > 0, "no order is open: the restart would have nothing to keep");
        assertEquals(2, leaderGapsMs.size());
    }

    private void checkMarketData(final ExchangeProcess exchange, final Observed observed) {
        final RestClient reader = RestClient.anonymous(exchange.url());
        final JsonNode[] snapshot = new JsonNode[1];
        Await.until("the book of the increments to reach the snapshot", PATIENCE, () -> {
            snapshot[0] = reader.get("/api/v1/depth?symbol=" + MARKET + "&limit=1000").ok().json();
            return book.updateId() == snapshot[0].path("lastUpdateId").asLong();
        });
        assertEquals(List.of(), book.faults());
        assertEquals(List.of(), book.differences(snapshot[0]));
        assertTrue(book.incrementCount() > MIN_TRADES && book.levelCount() > 0, () -> book.incrementCount() + " increments");
        long previous = 0;
        for (final JsonNode trade : publicTrades) {
            final long tradeId = trade.path("t").asLong();
            assertTrue(previous == 0 || tradeId == previous + 1, "trade " + tradeId + " follows " + previous);
            previous = tradeId;
        }
        final Map<Long, StoredTrade> stored = new HashMap<>();
        observed.trades().forEach(trade -> stored.put(trade.tradeId(), trade));
        for (final JsonNode trade : publicTrades) {
            final StoredTrade row = stored.get(trade.path("t").asLong());
            assertEquals(row.priceTicks(), Scaled.units(trade.path("p").asText(), 2), trade::toString);
            assertEquals(row.quantityLots(), Scaled.units(trade.path("q").asText(), 3), trade::toString);
        }
        Figures.note("WebSocket through all faults: " + book.incrementCount() + " depth increments and " + publicTrades.size() +
            " trades without a gap");
    }

    /** Each second was closed once, and no trade was added to it afterwards. */
    private void checkBars(final ExchangeProcess exchange) {
        final long nowMs = System.currentTimeMillis();
        Await.until("the bars until now", PATIENCE, () -> closedBars.stream().anyMatch(bar -> bar.path("t").asLong() > nowMs));
        final List<JsonNode> closed = List.copyOf(closedBars);
        final JsonNode stored = RestClient.anonymous(exchange.url()).get("/api/v1/klines?interval=1s&symbol=" + MARKET +
            "&limit=" + closed.size() + "&startTime=" + closed.getFirst().path("t")).ok().json();
        assertEquals(stored.findValues("start"), closed.stream().map(bar -> bar.path("t")).toList());
        assertEquals(stored.findValues("volume"), closed.stream().map(bar -> bar.path("v")).toList());
        assertEquals(stored.findValues("close"), closed.stream().map(bar -> bar.path("c")).toList());
        assertTrue(closed.stream().mapToInt(bar -> bar.path("n").asInt()).sum() >= publicTrades.size() / 2, closed::toString);
    }

    /** Checks that the public depth equals the sum of the open orders. There is no stream to compare with here. */
    private static void checkDepthIsThatOfTheOrders(final ExchangeProcess exchange) {
        final Map<String, Long> expected = new HashMap<>();
        exchange.database().orders().stream().filter(Observed.StoredOrder::isOpen).forEach(order -> expected.merge(
            (order.isBuy() ? "bid " : "ask ") + order.priceTicks(), order.quantityLots() - order.executedLots(), Long::sum));
        final RestClient reader = RestClient.anonymous(exchange.url());
        final Map<String, Long> shown = new HashMap<>();
        Await.until("the depth to be the sum of the open orders: " + expected, PATIENCE, () -> {
            final JsonNode depth = reader.get("/api/v1/depth?symbol=" + MARKET + "&limit=1000").ok().json();
            shown.clear();
            depth.path("bids").forEach(level -> shown.put(
                "bid " + Scaled.units(level.get(0).asText(), 2), Scaled.units(level.get(1).asText(), 3)));
            depth.path("asks").forEach(level -> shown.put(
                "ask " + Scaled.units(level.get(0).asText(), 2), Scaled.units(level.get(1).asText(), 3)));
            return shown.equals(expected);
        });
    }

    private static void assertSame(
        final Observed before, final Observed after, final JsonNode stateBefore, final JsonNode stateAfter) {
        assertEquals(before.orders(), after.orders());
        assertEquals(before.trades(), after.trades());
        assertEquals(before.balances(), after.balances());
        assertEquals(before.engineOpenOrders(), after.engineOpenOrders());
        assertEquals(before.engineBalances(), after.engineBalances());
        ExchangeObserver.assertNothingWasLost(stateBefore, stateAfter);
    }
}
