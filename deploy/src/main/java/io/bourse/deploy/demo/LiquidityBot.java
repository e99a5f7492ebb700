package io.bourse.deploy.demo;

import io.bourse.client.Decimals;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Provides liquidity in the demonstration markets: one user quotes several levels on both sides of a random walk, another
 * occasionally trades against them. The bot is an ordinary client of the public interface with its own thread. Every
 * {@link #STEP_INTERVAL_MS} it updates one market. If the outcome of a request is unknown, it cancels all its quotes in that
 * market.
 */
public final class LiquidityBot implements AutoCloseable {
    /** Initial balances of the bot's users. Low balances are topped up by these amounts. */
    static final Map<String, String> FULL_BALANCES =
        Map.of("SOL", "100000", "BTC", "1000", "ETH", "10000", "USDC", "20000000", "USDT", "100000000");

    /** The same for their futures wallets. */
    static final String FULL_MARGIN = "10000000";
    /** Time between two steps; the markets take turns. */
    static final long STEP_INTERVAL_MS = 750;

    private static final Logger LOGGER = LoggerFactory.getLogger(LiquidityBot.class);
    private static final long RETRY_INTERVAL_MS = 2_000;
    private static final long STOP_TIMEOUT_MS = 5_000;
    /** The exchange must start even if the index stays stale. The bot then fills that book in a later step. */
    private static final long INDEX_TIMEOUT_MS = 5_000;
    private static final int STEPS_BETWEEN_TOP_UPS = 160;
    /** Levels on each side: enough to fill the book of the web page. */
    private static final int LEVELS = 16;
    /** Levels on each side that the start of the exchange waits for. */
    private static final int FIRST_LEVELS = 5;
    /** The distance between two levels is the price divided by this number. */
    private static final int LEVEL_GAP_DIVISOR = 7_000;
    /** Leverage multiplies the cost of a spread, so a perpetual also gets quotes this near to the middle. */
    private static final int HALF_SPREAD_TICKS_MAX = 10;
    private static final int REACH_DIVISOR = 20;
    private static final int TRADES_OUT_OF = 2;

    private final DemoSetup setup;
    private final RestClient maker;
    private final RestClient taker;
    private final RandomGenerator random;
    private final List<Market> markets = new ArrayList<>();
    private final List<Market> perpetuals;
    private final Thread thread = new Thread(this::run, "liquidity-bot");
    private volatile boolean isRunning = true;
    private int stepCount;

    /** Creates a bot that uses the users of the setup. It also feeds the index of the perpetuals. */
    public LiquidityBot(final DemoSetup setup, final DemoMarket... perpetuals) {
        this.setup = setup;
        this.maker = setup.client(DemoSetup.BOT_MAKER);
        this.taker = setup.client(DemoSetup.BOT_TAKER);
        this.random = new Random();
        DemoMarket.all().forEach(each -> markets.add(new Market(each, random)));
        this.perpetuals = Stream.of(perpetuals).map(each -> new Market(each, random)).toList();
        markets.addAll(this.perpetuals);
    }

    /** Fills the order books, so that the first user can trade at once, and starts the thread. */
    public LiquidityBot start() {
        try {
            perpetuals.forEach(each -> setup.awaitFreshIndex(each.definition, each.walk.priceTicks(), INDEX_TIMEOUT_MS));
            for (final Market market : markets) {
                refill(market);
            }
        } catch (final IOException | UncheckedIOException e) {
            LOGGER.info("liquidity bot has not filled the books yet: {}", e.toString());
        }
        thread.setDaemon(true);
        thread.start();
        return this;
    }

    @Override
    public void close() {
        isRunning = false;
        thread.interrupt();
        try {
            thread.join(STOP_TIMEOUT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (isRunning) {
            try {
                step();
                Thread.sleep(STEP_INTERVAL_MS);
            } catch (final InterruptedException e) {
                return;
            } catch (final IOException | RuntimeException e) {
                LOGGER.info("liquidity bot waits: {}", e.toString());
                markets.forEach(each -> each.isUncertain = true);
                if (!pause()) {
                    return;
                }
            }
        }
    }

    private boolean pause() {
        try {
            Thread.sleep(RETRY_INTERVAL_MS);
            return true;
        } catch (final InterruptedException e) {
            return false;
        }
    }

    private void step() throws IOException, InterruptedException {
        if (stepCount % STEPS_BETWEEN_TOP_UPS == STEPS_BETWEEN_TOP_UPS - 1) {
            topUp(maker, DemoSetup.BOT_MAKER);
            topUp(taker, DemoSetup.BOT_TAKER);
        }
        perpetuals.forEach(each -> setup.reportIndex(each.definition, each.walk.priceTicks()));
        final Market market = markets.get(stepCount++ % markets.size());
        if (market.isUncertain) {
            refill(market);
        }
        final long middleTicks = market.walk.next();
        for (final QuoteBoard.Quote quote : market.quotes.takeStale(middleTicks)) {
            // A 404 means that the quote has been filled in the meantime.
            certain(market, maker.delete("/api/v1/order?order_id=" + quote.orderId()));
        }
        tightenSpread(market, middleTicks);
        quote(market, middleTicks, market.isBidNext);
        market.isBidNext ^= true;
        fillUp(market, middleTicks);
        // The first step gives each market a last price.
        if (stepCount <= markets.size() || random.nextInt(TRADES_OUT_OF) == 0) {
            trade(market, middleTicks);
        }
    }

    /** Adds quotes to a side of which users have bought or sold several levels. */
    private void fillUp(final Market market, final long middleTicks) throws IOException {
        final Response depth = maker.get("/api/v1/depth?symbol=" + market.definition.symbol() + "&limit=" + LEVELS);
        if (depth.isOk()) {
            for (int i = depth.json().path("bids").size(); i < LEVELS; i++) {
                quote(market, middleTicks, true);
            }
            for (int i = depth.json().path("asks").size(); i < LEVELS; i++) {
                quote(market, middleTicks, false);
            }
        }
    }

    private void refill(final Market market) throws IOException {
        cancelAll(market);
        final long middleTicks = market.walk.next();
        for (int i = 0; i < FIRST_LEVELS; i++) {
            quote(market, middleTicks, true);
            quote(market, middleTicks, false);
        }
        tightenSpread(market, middleTicks);
    }

    /** The best quotes of a perpetual are larger than any trade of the bot, which would otherwise open the spread again. */
    private void tightenSpread(final Market market, final long middleTicks) throws IOException {
        if (perpetuals.contains(market)) {
            final int lotsMin = market.tradeLotsMax() + 1;
            quoteAt(market, middleTicks - random.nextLong(1, HALF_SPREAD_TICKS_MAX), true, lotsMin);
            quoteAt(market, middleTicks + random.nextLong(1, HALF_SPREAD_TICKS_MAX), false, lotsMin);
        }
    }

    private void cancelAll(final Market market) throws IOException {
        market.quotes.clear();
        final String target = "/api/v1/orders?market=" + market.definition.symbol();
        final boolean isDone = maker.delete(target).isOk() & taker.delete(target).isOk();
        market.isUncertain = !isDone;
        if (!isDone) {
            throw new IOException("cannot cancel the bot's orders in " + market.definition.symbol());
        }
    }

    private void quote(final Market market, final long middleTicks, final boolean isBid) throws IOException {
        final long gapTicks = Math.max(1, market.definition.startTicks() / LEVEL_GAP_DIVISOR);
        final long distanceTicks = gapTicks * (1 + random.nextInt(LEVELS)) + random.nextLong(gapTicks);
        quoteAt(market, isBid ? middleTicks - distanceTicks : middleTicks + distanceTicks, isBid, 1);
    }

    private void quoteAt(final Market market, final long priceTicks, final boolean isBid, final int lotsMin) throws IOException {
        final Response response = certain(market, order(maker, market.definition, isBid, priceTicks,
            random.nextInt(lotsMin, market.definition.quantityLotsMax() + 1), "GTC"));
        final JsonNode orderId = response.json().path("order_id");
        if (response.isOk() && !orderId.isMissingNode()) {
            market.quotes.add(new QuoteBoard.Quote(orderId.asString(), isBid, priceTicks));
        }
    }

    private void trade(final Market market, final long middleTicks) throws IOException {
        final boolean isBuy = random.nextBoolean();
        final long reachTicks = market.definition.startTicks() / LEVEL_GAP_DIVISOR * LEVELS;
        final int quantityLots = 1 + random.nextInt(market.tradeLotsMax());
        certain(market, order(taker, market.definition, isBuy, isBuy ? middleTicks + reachTicks : middleTicks - reachTicks,
            quantityLots, "IOC"));
    }

    /** Sends a limit order. */
    public static Response order(
        final RestClient user, final DemoMarket market, final boolean isBuy, final long priceTicks, final long quantityLots,
        final String timeInForce) {
        return user.post("/api/v1/order", Map.of(
            "market", market.symbol(),
            "side", isBuy ? "BUY" : "SELL",
            "price", Decimals.format(priceTicks, market.priceDecimals()),
            "quantity", Decimals.format(quantityLots, market.quantityDecimals()),
            "time_in_force", timeInForce));
    }

    /** Throws if the status of the response leaves the outcome of the request unknown. */
    private static Response certain(final Market market, final Response response) throws IOException {
        if (response.status() >= 500 || response.isBusy()) {
            market.isUncertain = true;
            throw new IOException("the exchange responded with " + response.status() + " in " + market.definition.symbol());
        }
        return response;
    }

    private void topUp(final RestClient user, final String name) throws IOException, InterruptedException {
        final Response response = user.get("/api/v1/user/balances");
        if (!response.isOk()) {
            return;
        }
        if (isLow(user.get("/api/v1/futures/account").json().path("wallets"), DemoMarket.PERPETUAL.quote(), FULL_MARGIN)) {
            setup.addMargin(name, FULL_MARGIN, UUID.randomUUID().toString());
        }
        for (final Map.Entry<String, String> full : FULL_BALANCES.entrySet()) {
            if (isLow(response.json(), full.getKey(), full.getValue())) {
                setup.deposit(name, full.getKey(), full.getValue(), "demo-top-up/" + UUID.randomUUID());
            }
        }
    }

    /** Whether a balance is below a quarter of its initial amount. Balances are an object by asset or an array of objects. */
    static boolean isLow(final JsonNode balances, final String asset, final String full) {
        JsonNode available = balances.path(asset).path("available");
        for (final JsonNode each : balances.isArray() ? balances : balances.path("balances")) {
            if (asset.equals(each.path("asset").asString())) {
                available = each.path("available");
            }
        }
        return !available.isMissingNode()
            && new BigDecimal(available.asString()).multiply(BigDecimal.valueOf(4))
                .compareTo(new BigDecimal(full)) < 0;
    }

    private static final class Market {
        private final DemoMarket definition;
        private final RandomWalk walk;
        private final QuoteBoard quotes = new QuoteBoard();
        /** Initially true: orders of a previous run may still be open. */
        private boolean isUncertain = true;
        private boolean isBidNext = true;

        private Market(final DemoMarket definition, final RandomGenerator random) {
            this.definition = definition;
            this.walk = new RandomWalk(random, definition.startTicks(), definition.startTicks() / REACH_DIVISOR,
                Math.max(1, definition.startTicks() / LEVEL_GAP_DIVISOR));
        }

        private int tradeLotsMax() {
            return Math.max(1, definition.quantityLotsMax() / 2);
        }
    }
}
