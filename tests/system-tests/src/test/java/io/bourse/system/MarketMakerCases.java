package io.bourse.system;

import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Ten market makers quote through the binary protocol, and a FIX client sends orders, while market-data, the leader, each
 * gateway and the whole cluster are killed in turn. The gate runs one round; {@code -Dmakers.seconds=120} repeats rounds for that
 * time.
 */
abstract class MarketMakerCases {
    private static final String MARKET = "SOL_USDC";
    private static final int MAKERS = 10;
    private static final int REQUESTS_PER_SECOND = 20;
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    private final ExchangeProcess exchange = FailoverSystemTest.exchange();
    private final long seed = Seeds.seed();
    private final List<BinaryTrader> makers = new ArrayList<>();
    private final List<Progress> progress = new ArrayList<>();

    @Test
    void shouldKeepTheLedgerOfEachMakerEqualToTheEngine() throws Exception {
        createMakers();
        final int tradesBefore = exchange.database().trades().size();
        final long startNs = System.nanoTime();
        int rounds = 0;
        try (ExecutorService threads = Executors.newCachedThreadPool();
            FixTrader desk = new FixTrader(RestClient.anonymous(exchange.url()).newUser(), port("fixAddress"))) {
            makers.forEach(threads::execute);
            try {
                awaitQuotes("the start");
                do {
                    killBehindTheGateways();
                    kill("gateway");
                    kill("gateway-2");
                    kill("member-0", "member-1", "member-2");
                    rounds++;
                } while (System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(Long.getLong("makers.seconds", 0)));
            } finally {
                makers.forEach(BinaryTrader::stop);
            }
            final int fixOrders = desk.verify(exchange.database(), PATIENCE);
            assertTrue(fixOrders > 0);
            Figures.note(fixOrders + " FIX orders through the kills, each executed once");
        }
        final long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
        exchange.awaitReady();
        final Observed observed = exchange.observer().observe(makers.stream().map(trader -> trader.user).toList());
        final List<String> violations = new ArrayList<>(ExchangeChecker.violations(observed,
            makers.stream().flatMap(maker -> maker.orders().stream()).toList(),
            makers.stream().flatMap(maker -> maker.cancels.stream()).toList()));
        for (final BinaryTrader maker : makers) {
            violations.addAll(maker.differences(observed.trades()));
            violations.addAll(maker.complaints);
        }
        assertEquals(List.of(), violations, "repeat with -Dseed=" + seed);
        assertTrue(observed.trades().size() > tradesBefore);
        Figures.note(MAKERS + " makers for " + seconds + " s, " + rounds + " rounds of kills: " + observed.orders().size() +
            " orders, " + observed.trades().size() + " trades");
    }

    private void createMakers() throws IOException {
        final String first = "127.0.0.1:" + port("binaryAddress");
        final String second = "127.0.0.1:" + (port("binaryAddress") + 1);
        final Database database = exchange.database();
        for (int i = 0; i < MAKERS; i++) {
            final RestClient user = RestClient.anonymous(exchange.url()).newUser();
            user.post("/api/v1/user/deposit", Map.of("asset", "USDC", "quantity", "1000000", "idempotency_key", "quotes")).ok();
            Await.until("the account in PostgreSQL", PATIENCE, () -> database.accountsByUser().containsKey(user.userId()));
            progress.add(new Progress());
            makers.add(new BinaryTrader(user, i % 2 == 0 ? List.of(first, second) : List.of(second, first),
                database.accountsByUser().get(user.userId()), 1, seed + i, REQUESTS_PER_SECOND, progress.getLast()));
        }
    }

    private int port(final String address) throws IOException {
        return Integer.parseInt(
            RestClient.JSON.readTree(exchange.data().resolve("run.json").toFile()).path(address).asString().split(":")[1]);
    }

    /** Public data stays readable and right. A command ends with its outcome, or with 503 and Retry-After. */
    private void killBehindTheGateways() {
        exchange.awaitReady();
        try (ClosedBars bars = new ClosedBars(exchange.url(), MARKET)) {
            end(ClusterStatus.leader(exchange));
            for (final String path : List.of("depth", "trades", "tickers", "klines")) {
                RestClient.anonymous(exchange.url()).get("/api/v1/" + path + "?symbol=" + MARKET).ok();
            }
            final RestClient.Response response = makers.getFirst().user.delete("/api/v1/order?client_order_id=never-entered");
            assertTrue(
                response.status() == 404 || response.status() == 503 && !response.header("Retry-After").isEmpty(),
                    response::toString);
            awaitQuotes("the kill of the leader");
            kill("market-data");
            exchange.awaitReady();
            bars.assertAsStored(exchange.database());
        }
    }

    private void kill(final String... roles) {
        end(roles);
        awaitQuotes("the kill of " + List.of(roles));
    }

    /** Kills the roles together. The supervisor of the exchange starts them again. */
    private void end(final String... roles) {
        Await.until("the processes of " + List.of(roles), PATIENCE,
            () -> Stream.of(roles).allMatch(role -> exchange.process(role).isPresent()));
        final List<ProcessHandle> victims = Stream.of(roles).map(role -> exchange.process(role).orElseThrow()).toList();
        victims.forEach(ProcessHandle::destroyForcibly);
        Await.until("the end of " + List.of(roles), PATIENCE, () -> victims.stream().noneMatch(ProcessHandle::isAlive));
    }

    private void awaitQuotes(final String after) {
        final long nowNs = System.nanoTime();
        Await.until("a new order of each maker after " + after, PATIENCE,
            () -> progress.stream().allMatch(each -> each.firstResponseToOneSentAfter(nowNs) != nowNs));
    }
}
