package io.bourse.gateway.trading.books;

import io.bourse.client.MarketCursor;
import io.bourse.client.PieceRequester;
import io.bourse.engine.ClientOrderId;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.RuleLevel;
import io.bourse.gateway.trading.reports.Frame;
import io.bourse.service.PieceBench;
import io.bourse.service.PieceBench.OpenOrder;
import io.bourse.testing.Seeds;
import io.bourse.trading.BookDepth;
import io.bourse.trading.BookLevelDecoder;
import io.bourse.trading.BookOrderDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A gateway that loads its books in pieces gets exactly those of the engine, whatever happens between the pieces. */
@Tag("gate")
class BookPiecesTest {
    private static final int SEEDS = Integer.getInteger("seeds", 30);
    private static final int STEPS_MAX = 50_000;
    private static final int FULL_PIECE_ORDERS = 192;

    enum Shape { ONE_LEVEL, MANY_LEVELS, STOPS }

    @Test
    void shouldLoadTheBooksBetweenAllKindsOfCommands() {
        for (long seed = Seeds.seed(); seed < Seeds.seed() + SEEDS; seed++) {
            final PieceBench bench = PieceBench.fuzzed(seed);
            for (int round = 0; round < 10; round++) {
                loadDuring(bench, bench::fuzz, 3, "seed " + seed);
            }
        }
    }

    @Test
    void shouldLoadLongQueuesWhoseOrdersKeepMoving() {
        for (long seed = Seeds.seed(); seed < Seeds.seed() + SEEDS; seed++) {
            final PieceBench bench = PieceBench.withMarkets(seed, RuleLevel.newest(), 1);
            final Random random = bench.random;
            final int spread = 1 + random.nextInt(8);
            final int step = random.nextBoolean() ? 1 : 700;
            for (int i = 0; i < 300; i++) {
                final long distance = step * (1L + random.nextInt(spread));
                final long stopTicks = i % 5 != 0 ? 0 : 10_000 + (i % 2 == 0 ? -distance : distance);
                bench.order(1, i % 2 == 0 ? 10_000 + distance : distance - 10_000, 9, random.nextInt(3), stopTicks);
            }
            assertEquals(300, bench.engine.openOrderCount());
            loadDuring(bench, () -> move(bench, step * (1L + random.nextInt(spread))), 10, "seed " + seed);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldDoTheSameWorkPerPieceAtTenTimesTheSize(final Shape shape) {
        for (final int pieceCount : List.of(5, 50)) {
            final PieceBench bench = filled(RuleLevel.newest(), shape, pieceCount * FULL_PIECE_ORDERS);
            final long stateHash = bench.engine.stateHash();
            final int eventCount = bench.eventCount();
            final Follower gateway = new Follower(bench, PieceRequester.FULL_PIECES, 1);
            gateway.finish();
            assertEquals(Collections.nCopies(pieceCount, FULL_PIECE_ORDERS),
                gateway.reader.pieces.stream().map(piece -> piece.orders().size()).toList());
            assertEquals(eventCount, bench.eventCount(), "pieces are not recorded");
            assertEquals(stateHash, bench.engine.stateHash());
            gateway.assertBook(1, shape.name());
        }
    }

    @Test
    void shouldServeASmallMarketWhileALargeOneIsLoading() {
        final Follower gateway = new Follower(filled(RuleLevel.newest(), Shape.ONE_LEVEL, 100), 5, 1, 2);
        gateway.reader.roundTrip();
        gateway.reader.roundTrip();
        gateway.assertBook(2, "after two pieces");
        assertEquals(1, gateway.feed.nextQuery().instrumentId());
    }

    @Test
    void shouldContinueNearAStopThatHasLeft() {
        final PieceBench bench = filled(RuleLevel.newest(), Shape.STOPS, 100);
        final Follower gateway = new Follower(bench, 10, 1);
        for (int i = 0; i < 9; i++) {
            gateway.reader.roundTrip();
        }
        bench.execute(header -> bench.engine.cancelOrder(header, 90, new ClientOrderId()));
        gateway.finish();
        assertEquals(List.of(90L, 80L, 91L),
            gateway.reader.pieces.stream().skip(9).map(piece -> piece.cursor().afterOrderId()).toList());
        gateway.assertBook(1, "stops");
    }

    @Test
    void shouldEndWithAnEmptyBookIfTheMarketIsDelisted() {
        final PieceBench bench = filled(RuleLevel.newest(), Shape.ONE_LEVEL, 100);
        final Follower gateway = new Follower(bench, 10, 1);
        gateway.reader.roundTrip();
        gateway.reader.ask();
        bench.operate(header -> bench.engine.markets().setInstrumentState(header, 1, InstrumentState.DELISTED.code()));
        gateway.finish();
        assertEquals(List.of(), bench.openOrders(1));
        gateway.assertBook(1, "delisted");
    }

    @Test
    void shouldBeginAgainAfterALossOfEvents() {
        final Follower gateway = new Follower(filled(RuleLevel.newest(), Shape.ONE_LEVEL, 100), 10, 1);
        gateway.reader.roundTrip();
        gateway.reader.ask();
        gateway.feed.onEventsLost();
        assertEquals(MarketCursor.orders(1), gateway.feed.nextQuery());
        gateway.finish();
        gateway.assertBook(1, "after the loss");
    }

    @Test
    void shouldKeepASnapshotAsItWasWhileTheBookChanges() {
        final PieceBench bench = filled(RuleLevel.newest(), Shape.MANY_LEVELS, 3_000);
        final Follower gateway = new Follower(bench, PieceRequester.FULL_PIECES, 1);
        gateway.finish();
        final List<OpenOrder> before = bench.openOrders(1);
        final BookSnapshot orders = gateway.snapshot(1, BookDepth.ORDERS);
        final BookSnapshot levels = gateway.snapshot(1, BookDepth.LEVELS);
        for (final OpenOrder order : before) {
            bench.execute(header -> bench.engine.cancelOrder(header, order.orderId(), new ClientOrderId()));
            bench.order(1, order.key() + 1, 2, 0, 0);
        }
        gateway.reader.roundTrip();
        assertEquals(before, byPrice(orders));
        assertEquals(before.stream().map(it -> new OpenOrder(0, it.key(), it.shownLots())).toList(), entries(levels));
        gateway.assertBook(1, "after the changes");
    }

    /** Two gateways load at once. Later commands must not make either load a book again. */
    private static void loadDuring(final PieceBench bench, final Runnable command, final int entriesMax, final String name) {
        final List<Follower> gateways = List.of(
            new Follower(bench, 1 + bench.random.nextInt(entriesMax), 1, 2, 3), new Follower(bench, entriesMax, 3, 2, 1));
        final int commandOdds = 3 + bench.random.nextInt(20);
        for (int step = 0; gateways.stream().anyMatch(gateway -> gateway.waitingCount > 0); step++) {
            assertTrue(step < STEPS_MAX, name);
            if (bench.random.nextInt(commandOdds) == 0) {
                command.run();
            }
            for (final Follower gateway : gateways) {
                gateway.reader.stumble();
                gateway.feed.doWork(0);
            }
        }
        for (int check = 0; check < 2; check++) {
            for (final Follower gateway : gateways) {
                gateway.reader.close();
                gateway.reader.takeEvents(Integer.MAX_VALUE);
                List.of(1, 2, 3).forEach(instrumentId -> gateway.assertBook(instrumentId, name));
            }
            for (int i = 0; i < 50; i++) {
                command.run();
            }
        }
    }

    /** Odd ids are asks. */
    private static void move(final PieceBench bench, final long distance) {
        final long orderId = 1 + bench.random.nextInt(300);
        final long priceTicks = orderId % 2 == 1 ? 10_000 + distance : 10_000 - distance;
        final long lots = 5 + bench.random.nextInt(9);
        switch (bench.random.nextInt(8)) {
            case 0 -> bench.execute(header -> bench.engine.cancelOrder(header, orderId, new ClientOrderId()));
            case 1 -> bench.order(1, orderId % 2 == 1 ? -priceTicks : priceTicks, lots, 0, 0);
            default -> bench.execute(header -> bench.engine.amendOrder(header, orderId, new ClientOrderId(), priceTicks, lots));
        }
    }

    private static PieceBench filled(final RuleLevel level, final Shape shape, final int orderCount) {
        final PieceBench bench = PieceBench.withMarkets(Seeds.seed(), level, 2);
        for (int i = 0; i < orderCount; i++) {
            bench.order(1, shape == Shape.MANY_LEVELS ? 100 + 7L * i : 100, 1, 0, shape == Shape.STOPS ? 50 : 0);
        }
        bench.order(2, -100, 1, 0, 0);
        assertEquals(orderCount + 1, bench.engine.openOrderCount());
        return bench;
    }

    /** A snapshot promises the order only within a price, which this sort keeps. */
    private static List<OpenOrder> byPrice(final BookSnapshot orders) {
        return entries(orders).stream().sorted(Comparator.comparingLong(OpenOrder::key)).toList();
    }

    /** The orders of a snapshot's frames, or its levels with the id 0. */
    private static List<OpenOrder> entries(final BookSnapshot snapshot) {
        final List<OpenOrder> entries = new ArrayList<>();
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final Frame frame = new Frame();
        final BookSnapshot.Reader reader = snapshot.reader();
        while (reader.read(frame.bytes()) > 0) {
            if (header.wrap(frame.buffer(), Frame.BODY).templateId() == BookOrderDecoder.TEMPLATE_ID) {
                final BookOrderDecoder order = new BookOrderDecoder().wrapAndApplyHeader(frame.buffer(), Frame.BODY, header);
                entries.add(new OpenOrder(order.orderId(), BookLevels.key(order.side(), order.price()), order.quantity()));
            } else if (header.templateId() == BookLevelDecoder.TEMPLATE_ID) {
                final BookLevelDecoder level = new BookLevelDecoder().wrapAndApplyHeader(frame.buffer(), Frame.BODY, header);
                entries.add(new OpenOrder(0, BookLevels.key(level.side(), level.price()), level.quantity()));
            }
        }
        return entries;
    }

    /** The feed of a gateway with a subscriber of some markets. */
    private static final class Follower {
        private final MarketFeed feed = new MarketFeed(() -> { }, 1 << 16);
        private final List<BookSnapshot> checked = new ArrayList<>();
        private final PieceBench bench;
        private final PieceBench.Reader reader;
        private int waitingCount;
        private long nowNs;

        Follower(final PieceBench bench, final int entriesMax, final int... instrumentIds) {
            this.bench = bench;
            reader = bench.connect(feed, frame -> feed.onEvent(frame, 0), entriesMax);
            waitingCount = instrumentIds.length;
            for (final int instrumentId : instrumentIds) {
                feed.request(instrumentId, BookDepth.BEST, 0, _ -> waitingCount--);
                feed.doWork(nowNs);
            }
        }

        void finish() {
            for (int step = 0; waitingCount > 0; step++) {
                assertTrue(step < STEPS_MAX);
                reader.roundTrip();
                feed.doWork(nowNs);
            }
        }

        BookSnapshot snapshot(final int instrumentId, final BookDepth depth) {
            final List<MarketFeed.Start> starts = new ArrayList<>();
            nowNs += TimeUnit.MINUTES.toNanos(1);
            feed.request(instrumentId, depth, 0, starts::add);
            for (int i = waitingCount; i >= 0; i--) {
                feed.doWork(nowNs);
            }
            assertEquals(1, starts.size(), "the book is complete");
            return starts.getFirst().snapshot();
        }

        void assertBook(final int instrumentId, final String name) {
            final BookSnapshot orders = snapshot(instrumentId, BookDepth.ORDERS);
            final List<OpenOrder> open = bench.openOrders(instrumentId);
            assertEquals(open.stream().filter(it -> it.shownLots() > 0).toList(), byPrice(orders), name);
            if (!checked.contains(orders)) {
                // A snapshot is shared until a level changes, so only a new one counts the waiting orders of this moment.
                assertEquals(open.size(), orders.entryCount, name);
                checked.add(orders);
            }
            final List<OpenOrder> levels = new ArrayList<>();
            bench.levels(instrumentId).forEach((key, lots) -> levels.add(new OpenOrder(0, key, lots)));
            assertEquals(levels, entries(snapshot(instrumentId, BookDepth.LEVELS)), name);
            if (bench.engine.instrument(instrumentId) != null) {
                assertEquals(bench.engine.instrument(instrumentId).lastUpdateId(), orders.updateId, name);
            }
        }
    }
}
