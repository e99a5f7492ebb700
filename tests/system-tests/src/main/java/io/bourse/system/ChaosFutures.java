package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.demo.LiquidityBot;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Leveraged traders of a perpetual whose index jumps. At the end it is delisted, and their money is counted (I21). */
final class ChaosFutures {
    private static final DemoMarket MARKET = DemoMarket.PERPETUAL;
    private static final Duration PATIENCE = Duration.ofSeconds(180);
    private static final int TRADERS = 8;
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(150);
    private static final long MARGIN = 200;

    private final List<RestClient> traders = new ArrayList<>();
    /** The lots that each acknowledged order had executed, by its id. */
    private final Map<String, Long> acknowledged = new HashMap<>();
    private final DemoSetup setup;
    private final RestClient operator;
    private final RestClient secondOperator;
    private final Random random;
    private final CompletableFuture<Void> trading;
    private volatile boolean isRunning = true;
    private long priceTicks = MARKET.startTicks();
    private long paidIn = TRADERS * MARGIN;

    ChaosFutures(final DemoSetup setup, final RestClient secondOperator, final long seed)
        throws IOException, InterruptedException {
        this.setup = setup;
        this.secondOperator = secondOperator;
        operator = setup.client(DemoSetup.OPERATOR);
        random = new Random(seed);
        final Map<String, String> listing = new HashMap<>(MARKET.definition());
        listing.put("funding_hours", "1");
        listing.put("unsafe_single_feeder", "true");
        postWithConsent("/api/v1/admin/perpetuals", listing);
        for (int i = 0; i < TRADERS; i++) {
            final RestClient trader = setup.addTrader("futures-" + i, Long.toString(MARGIN), 20);
            setup.deposit("futures-" + i, MARKET.quote(), "1000000", "reserve-" + i);
            trader.post("/api/v1/futures/margin-mode", Map.of("market", MARKET.symbol(), "margin_mode", i % 2 == 0 ? "CROSS" :
                "ISOLATED")).ok();
            traders.add(trader);
        }
        trading = CompletableFuture.runAsync(this::trade, Thread::startVirtualThread);
    }

    void stop() {
        isRunning = false;
    }

    List<String> atRest(final Database database, final List<String> notes) {
        trading.join();
        postWithConsent("/api/v1/admin/markets/" + MARKET.symbol() + "/state", Map.of("state", "DELISTED"));
        final long newest = operator.get("/api/v1/admin/state").ok().json().path("event_sequence").asLong();
        Await.until("the settlement of the perpetual", PATIENCE, () -> database.appliedEventSequence() >= newest &&
            database.number("select count(*) from positions where lots <> 0") == 0);
        notes.add("perpetual: " + acknowledged.size() + " acknowledged orders, and the ledger entries " +
            database.texts("select cause || ' ' || count(*) from futures_entries group by cause order by 1"));
        final List<String> violations = new ArrayList<>();
        final int decimals = DemoMarket.ASSETS.get(MARKET.quote());
        final long wallets = traders.stream().mapToLong(trader -> Scaled.units(trader.get("/api/v1/futures/account").ok().json()
            .at("/wallets/0/wallet_balance").asString("0"), decimals)).sum();
        final long fund = database.number("select sum(isolated_balance) from positions");
        final long fees = database.number("select sum(maker_fee + taker_fee) from trades where instrument_id in" +
            " (select instrument_id from positions)");
        if (wallets + fund + fees != Scaled.units(Long.toString(paidIn), decimals)) {
            violations.add("I21 " + paidIn + " were paid in, but wallets, fund and fees hold " + List.of(wallets, fund, fees));
        }
        if (database.number("select sum(amount - fee) from futures_entries") != wallets + fund) {
            violations.add("I21 the futures ledger does not add up to the wallets and the fund");
        }
        database.orders().forEach(order -> acknowledged.computeIfPresent(Long.toString(order.orderId()), (id, lots) ->
            order.executedLots() >= lots ? null : lots));
        acknowledged.forEach((id, lots) -> violations.add("I21 order " + id + " with " + lots + " executed lots is lost"));
        return violations;
    }

    private void postWithConsent(final String path, final Map<String, String> fields) {
        final Response proposal = operator.post(path, fields);
        if (!"APPROVAL_NEEDED".equals(proposal.text("code"))) {
            throw new IllegalStateException("POST " + path + " did not wait for a second operator: " + proposal);
        }
        secondOperator.post(path, fields).ok();
    }

    private void trade() {
        while (isRunning) {
            try {
                step(traders.get(random.nextInt(TRADERS)));
            } catch (final UncheckedIOException gatewayIsDown) {
                Await.pause(STEP_NS);
            }
            Await.pause(STEP_NS);
        }
    }

    private void step(final RestClient trader) {
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> feed();
            case 4, 5 -> trader.delete("/api/v1/orders?market=" + MARKET.symbol());
            default -> order(trader);
        }
    }

    /** It uses the time of the log, which a fault may have set forward. */
    private void feed() {
        priceTicks = random.nextInt(10) == 0 ? Math.round(MARKET.startTicks() * random.nextDouble(0.96, 1.04)) : priceTicks;
        final long timeMs = operator.get("/api/v1/perpetuals").json().at("/0/timestamp").asLong();
        setup.client(DemoSetup.FEEDER).post("/api/v1/admin/index", Map.of("market", MARKET.symbol(), "source", 1, "price",
            Scaled.text(priceTicks, MARKET.priceDecimals()), "timestamp", Math.max(timeMs, System.currentTimeMillis())));
    }

    private void order(final RestClient trader) {
        final Response response = LiquidityBot.order(trader, MARKET, random.nextBoolean(), priceTicks + random.nextInt(-500, 500),
            random.nextInt(1, 30), "GTC");
        if (response.isOk()) {
            acknowledged.put(response.text("order_id"),
                Scaled.units(response.text("executed_quantity"), MARKET.quantityDecimals()));
        } else if ("INSUFFICIENT_MARGIN".equals(response.text("code")) && random.nextInt(5) == 0) {
            paidIn += MARGIN;
            Await.until("a transfer to futures", PATIENCE, () -> trader.post("/api/v1/futures/transfer",
                Map.of("asset", MARKET.quote(), "amount", Long.toString(MARGIN), "idempotency_key", "top-up-" + paidIn)).isOk());
        }
    }
}
