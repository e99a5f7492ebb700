package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.TradingClient;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.BinaryClient.Message;
import io.bourse.gateway.testing.LeakWatch;
import io.bourse.gateway.testing.PolledClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.testing.Seeds;
import io.bourse.trading.AuctionIndicationDecoder;
import io.bourse.trading.BestPricesDecoder;
import io.bourse.trading.BookAction;
import io.bourse.trading.BookBeginDecoder;
import io.bourse.trading.BookChangeDecoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.BookLevelDecoder;
import io.bourse.trading.BookOrderDecoder;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.PublicTradeDecoder;
import io.bourse.trading.SelfTradePrevention;
import io.bourse.trading.SessionCode;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import static io.bourse.gateway.testing.BinaryClient.assertFields;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests market data and report retransmission on an exchange that purges events as early as possible. */
@Timeout(180)
@ExtendWith(LeakWatch.class)
@Tag("protocols")
class BinaryMarketDataTest {
    private static final long AUCTION_PRICE = 1_005;

    private static TestExchange exchange;
    private static Gateway gateway;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start("--segment-length", "4", "--event-history", "0", "--housekeeping-interval", "1");
        exchange.defineAssets("BIN", "QUO");
        exchange.defineMarket("BIN", "QUO");
        gateway = exchange.gateway(2, "--binary-port", "0", "--report-memory", "1", "--binary-requests-per-second", "1000000");
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    /** One snapshot for each reader also shows that the gateways' books never contradicted the totals of the engine. */
    @Test
    void shouldKeepAllDepthsEqualToTheEngineAcrossGateways() throws Exception {
        final long seed = Seeds.seed();
        final Random random = new Random(seed);
        final Gateway leaving = exchange.gateway(3, "--binary-port", "0");
        final List<PolledClient> traders = List.of(new PolledClient(exchange.trader(), gateway.binaryPort()),
            new PolledClient(exchange.trader(), gateway.binaryPort()));
        final List<Reader> readers = new ArrayList<>();
        try {
            trade(traders, random);
            for (final BookDepth depth : List.of(BookDepth.ORDERS, BookDepth.LEVELS, BookDepth.BEST)) {
                readers.add(new Reader(depth, leaving.binaryPort(), gateway.binaryPort()));
            }
            trade(traders, random);
            assertBooks(readers);
            holdAuction(traders, readers, random);
            leaving.close();
            trade(traders, random);
            assertBooks(readers);

            // A new gateway has the queues from a snapshot of the engine.
            readers.add(new Reader(BookDepth.ORDERS, exchange.gateway(4, "--binary-port", "0").binaryPort()));
            assertBooks(readers);
            assertEquals(readers.getLast().queues.toString(), readers.getFirst().queues.toString());
            assertEquals(EnumSet.range(BookAction.ADD, BookAction.DELETE), readers.getFirst().actions);
        } catch (final AssertionError failure) {
            throw new AssertionError("repeat with -Dseed=" + seed, failure);
        } finally {
            traders.forEach(PolledClient::close);
            readers.forEach(PolledClient::close);
        }
    }

    @Test
    void shouldNameTheOldestReportWhenEarlierOnesWereRemoved() throws Exception {
        final RestClient user = exchange.trader();
        try (PolledClient trader = new PolledClient(user, gateway.binaryPort())) {
            while (!exchange.hasFilledFirstSegments()) {
                trader.exchangeOrders(1, 500);
            }
        }
        final long oldest;
        // A replay in progress keeps the member from removing events, so the test watches its files.
        TestExchange.await(exchange::hasRemovedEvents);
        try (BinaryClient client = new BinaryClient(gateway.binaryPort()).logOn(user, 1, 1)) {
            final Message reject = client.await("LogonReject");
            assertFields("code=" + SessionCode.REPORTS_GONE.value(), reject);
            oldest = reject.number("oldestReport");
        }
        try (BinaryClient client = new BinaryClient(gateway.binaryPort()).logOn(user, 1, oldest)) {
            final long retainedSinceNs = client.await("LogonAck").number("retainedSinceNs");
            final Message report = client.read().orElseThrow();
            assertFields("report=" + oldest, report);
            assertTrue(report.number("timeNs") <= retainedSinceNs, "removed reports are not promised");
        }
    }

    /** The books stay right while they are crossed, and when both orders of a trade rest. */
    private static void holdAuction(final List<PolledClient> traders, final List<Reader> readers, final Random random)
        throws Exception {
        ok(exchange.operator().post("/api/v1/admin/markets/BIN_QUO/state", Map.of("state", "AUCTION")));
        trade(traders, random);
        // No other order has this price, and the two have more quantity than all others together.
        final PolledClient trader = traders.getFirst();
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            trader.client.newOrder().instrumentId(1).clientOrderId(100 + side.value()).side(side).price(AUCTION_PRICE)
                .quantity(10_000).displayQuantity(3_000);
            assertTrue(trader.client.send() > 0);
        }
        trader.awaitResponses();
        assertBooks(readers);
        for (final Reader reader : readers) {
            reader.await(() -> reader.indicatedLots == 10_000);
        }
        ok(exchange.operator().post("/api/v1/admin/markets/BIN_QUO/state", Map.of("state", "TRADING")));
        for (final Reader reader : readers) {
            reader.await(() -> reader.auctionLots >= reader.indicatedLots);
        }
        assertBooks(readers);
    }

    /** Limit, market, stop and iceberg orders with all kinds of self-trade prevention, and their changes. */
    private static void trade(final List<PolledClient> traders, final Random random) {
        for (int batch = 0; batch < 20; batch++) {
            final PolledClient trader = traders.get(batch % 2);
            trader.awaitResponses();
            for (int i = 0; i < 40; i++) {
                prepare(trader.client, random);
                assertTrue(trader.client.send() > 0);
            }
            trader.awaitResponses();
        }
    }

    private static void prepare(final TradingClient client, final Random random) {
        final long id = random.nextInt(1, 60);
        final Side side = id % 2 == 0 ? Side.BUY : Side.SELL;
        final long price = 1_000 + (side == Side.BUY ? 1 : -1) * random.nextInt(-4, 3);
        final long quantity = random.nextInt(10, 40);
        final NewOrderEncoder order = client.newOrder().instrumentId(1).clientOrderId(id).side(side).price(price)
            .quantity(quantity).selfTradePrevention(SelfTradePrevention.get((short) random.nextInt(5)));
        switch (random.nextInt(12)) {
            case 0 -> client.cancelOrder().clientOrderId(id);
            case 1, 2 -> client.amendOrder().clientOrderId(id).price(price).quantity(quantity);
            case 3 -> client.replaceOrder().originalClientOrderId(id).clientOrderId(id).price(price).quantity(quantity);
            case 4, 5 -> order.displayQuantity(random.nextInt(4, 10));
            case 6, 7 -> order.orderType(OrderType.STOP_LOSS_LIMIT).stopPrice(random.nextInt(997, 1_004));
            case 8 -> order.orderType(OrderType.MARKET).price(0).timeInForce(TimeInForce.IOC);
            default -> order.timeInForce(random.nextInt(4) == 0 ? TimeInForce.IOC : TimeInForce.GTC);
        }
    }

    /** Compares with the depth of REST, which market-data builds from the totals of the engine. */
    private static void assertBooks(final List<Reader> readers) throws Exception {
        // A new user comes after all orders in the stream, so this read includes them.
        final RestClient user = exchange.trader();
        TestExchange.await(() -> {
            final JsonNode health = user.get("/api/v1/health").json();
            return health.path("market_data").path("event_sequence").asLong() >= health.path("event_sequence").asLong();
        });
        final JsonNode depth = ok(user.get("/api/v1/depth?symbol=BIN_QUO")).json();
        final TreeMap<Long, Long> levels = new TreeMap<>();
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            depth.path(side == Side.BUY ? "bids" : "asks").forEach(level -> levels.put(
                key(side, Math.round(100 * level.get(0).asDouble())), Math.round(1_000 * level.get(1).asDouble())));
        }
        for (final Reader reader : readers) {
            if (reader.depth == BookDepth.BEST) {
                reader.await(() -> reader.best.equals(best(levels)));
            } else {
                reader.await(() -> reader.updateId == depth.path("lastUpdateId").asLong());
                assertEquals(levels, reader.levels);
            }
        }
    }

    /** Bids are negative, so that each side is sorted best first. */
    private static long key(final Side side, final long price) {
        return side == Side.BUY ? -price : price;
    }

    private static List<Map.Entry<Long, Long>> best(final TreeMap<Long, Long> levels) {
        return Stream.of(levels.headMap(0L, false).firstEntry(), levels.higherEntry(0L))
            .map(level -> level == null ? Map.entry(0L, 0L) : level).toList();
    }

    /** Builds a book as docs/clients/binary-protocol.md describes, and checks each message against it. */
    private static final class Reader extends PolledClient {
        private final TreeMap<Long, LinkedHashMap<Long, Long>> queues = new TreeMap<>();
        private final TreeMap<Long, Long> levels = new TreeMap<>();
        private final Set<BookAction> actions = EnumSet.noneOf(BookAction.class);
        private final BookDepth depth;
        private List<Map.Entry<Long, Long>> best;
        private long indicatedLots;
        private long auctionLots;
        private int snapshotCount;
        private long updateId;

        Reader(final BookDepth depth, final int... ports) throws Exception {
            super(exchange.trader(), ports);
            this.depth = depth;
            client.subscribe(1, depth);
            await(() -> best != null);
        }

        @Override
        public void onBookBegin(final BookBeginDecoder book) {
            assertEquals(0, book.code());
            assertEquals(1, ++snapshotCount, "snapshots for " + depth);
            updateId = book.updateId();
        }

        @Override
        public void onAuctionIndication(final AuctionIndicationDecoder indication) {
            indicatedLots = indication.price() == AUCTION_PRICE ? indication.quantity() : 0;
        }

        @Override
        public void onPublicTrade(final PublicTradeDecoder trade) {
            auctionLots += trade.price() == AUCTION_PRICE ? trade.quantity() : 0;
        }

        @Override
        public void onBookLevel(final BookLevelDecoder level) {
            set(key(level.side(), level.price()), level.quantity());
        }

        @Override
        public void onBookChange(final BookChangeDecoder change) {
            assertEquals(BookDepth.LEVELS, depth);
            set(key(change.side(), change.price()), change.quantity());
        }

        @Override
        public void onBookOrder(final BookOrderDecoder order) {
            assertEquals(BookDepth.ORDERS, depth);
            final long key = key(order.side(), order.price());
            final LinkedHashMap<Long, Long> queue = queues.computeIfAbsent(key, price -> new LinkedHashMap<>());
            if (order.action() == BookAction.EXECUTE) {
                assertEquals(queue.firstEntry().getKey(), order.orderId(), "the first of its queue trades");
            }
            assertEquals(order.action() == BookAction.ADD, queue.put(order.orderId(), order.quantity()) == null);
            queue.remove(order.orderId(), 0L);
            queues.remove(key, Map.of());
            set(key, queue.values().stream().mapToLong(Long::longValue).sum());
            actions.add(order.action());
        }

        @Override
        public void onBestPrices(final BestPricesDecoder prices) {
            final List<Map.Entry<Long, Long>> now =
                List.of(Map.entry(-prices.bidPrice(), prices.bidQuantity()), Map.entry(prices.askPrice(), prices.askQuantity()));
            assertEquals(!now.equals(best), prices.isChanged() == 1);
            if (depth == BookDepth.BEST) {
                assertNotEquals(best, now);
            } else {
                assertEquals(updateId, prices.previousUpdateId());
                assertEquals(best(levels), now);
            }
            best = now;
            updateId = prices.updateId();
        }

        private void set(final long key, final long quantity) {
            levels.put(key, quantity);
            levels.remove(key, 0L);
        }
    }
}
