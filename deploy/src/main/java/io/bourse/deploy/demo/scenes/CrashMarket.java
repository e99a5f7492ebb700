package io.bourse.deploy.demo.scenes;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.demo.LiquidityBot;
import io.bourse.deploy.process.StartupException;
import io.bourse.schema.PositionCause;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A perpetual without trading fees, with many leveraged longs, one short and a thin book. It uses only the public routes. */
final class CrashMarket {
    static final int LONGS = 48;

    private static final DemoMarket MARKET = DemoMarket.PERPETUAL;
    private static final int LEVERAGE = 20;
    private static final long LONG_LOTS = 200;
    private static final long BID_LOTS = 150;
    private static final long BID_DISTANCE_TICKS = 500;
    /** The margins give each long a leverage between 19 and 3. */
    private static final long FIRST_MARGIN = 1_000;
    private static final long MARGIN_STEP = 110;
    private static final long LARGE_MARGIN = 2_000_000;
    private static final long FUND = 1_000;
    private static final long FRESH_TIMEOUT_MS = 30_000;

    private final List<RestClient> traders = new ArrayList<>();
    private final DemoSetup setup;
    private RestClient maker;
    private long paidIn = FUND;

    record Sample(long timeMs, double mark, double fund, int holders) {
    }

    record Closing(long timeMs, PositionCause cause, double quantity) {
    }

    CrashMarket(final DemoSetup setup) {
        this.setup = setup;
    }

    void open() throws IOException, InterruptedException {
        setup.listPerpetual(Map.of("maker_fee_ppm", "0", "taker_fee_ppm", "0", "mark_clamp_bps", "0", "index_jump_bps", "0"));
        setup.fillFund(Long.toString(FUND));
        maker = trader("maker", LARGE_MARGIN, 1);
        final RestClient seller = trader("short", LARGE_MARGIN, 1);
        final boolean isFresh = setup.awaitFreshIndex(MARKET, MARKET.startTicks(), FRESH_TIMEOUT_MS);
        if (!isFresh) {
            throw new StartupException("the perpetual has no mark price");
        }
        require(LiquidityBot.order(seller, MARKET, false, MARKET.startTicks(), LONGS * LONG_LOTS, "GTC"));
        for (int i = 0; i < LONGS; i++) {
            setup.reportIndex(MARKET, MARKET.startTicks());
            final RestClient buyer = trader("long-" + i, FIRST_MARGIN + i * MARGIN_STEP, LEVERAGE);
            require(LiquidityBot.order(buyer, MARKET, true, MARKET.startTicks(), LONG_LOTS, "IOC"));
        }
    }

    /** Requests fail while there is no leader. The next move replaces them. */
    void moveTo(final long priceTicks) {
        maker.delete("/api/v1/orders?market=" + MARKET.symbol());
        LiquidityBot.order(maker, MARKET, true, priceTicks - BID_DISTANCE_TICKS, BID_LOTS, "GTC");
        setup.reportIndex(MARKET, priceTicks);
    }

    Optional<Sample> sample() {
        return Optional.of(overview()).filter(Response::isOk).map(response -> response.json().at("/perpetuals/0"))
            .map(it -> new Sample(System.currentTimeMillis(), it.path("mark_price").asDouble(), it.path("fund_equity").asDouble(),
            it.path("holder_count").asInt()));
    }

    BigDecimal paidIn() {
        return BigDecimal.valueOf(paidIn);
    }

    /** Halts the market, so that all equities are read at the same state, and adds them up. */
    BigDecimal countMoney() throws InterruptedException {
        require(setup.client(DemoSetup.OPERATOR).post("/api/v1/admin/markets/" + MARKET.symbol() + "/state",
            Map.of("state", "HALT")));
        // The equity of the fund is published with the next mark price.
        TimeUnit.SECONDS.sleep(2);
        return traders.stream()
            .map(trader -> require(trader.get("/api/v1/futures/account")).at("/wallets/0/equity").asString("0"))
            .map(BigDecimal::new).reduce(new BigDecimal(require(overview()).at("/perpetuals/0/fund_equity").asString()),
            BigDecimal::add);
    }

    /** The parts of positions that the exchange has closed. */
    List<Closing> closings() {
        return traders.stream().flatMap(trader -> require(trader.get("/api/v1/futures/ledger?limit=1000")).valueStream())
            .filter(entry -> entry.has("quantity_change")).map(entry -> new Closing(entry.path("timestamp").asLong(),
            PositionCause.valueOf(entry.path("cause").asString()), Math.abs(entry.path("quantity_change").asDouble())))
            .filter(closing -> closing.cause() != PositionCause.TRADE).toList();
    }

    private Response overview() {
        return setup.client(DemoSetup.OPERATOR).get("/api/v1/admin/perpetuals");
    }

    private RestClient trader(final String name, final long margin, final int leverage) throws IOException, InterruptedException {
        traders.add(setup.addTrader(name, Long.toString(margin), leverage));
        paidIn += margin;
        return traders.getLast();
    }

    private static JsonNode require(final Response response) {
        if (!response.isOk()) {
            throw new StartupException("the exchange rejected a request of the demonstration: " + response);
        }
        return response.json();
    }
}
