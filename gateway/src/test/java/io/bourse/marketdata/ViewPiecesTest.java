package io.bourse.marketdata;

import io.bourse.client.EventCheckpoint;
import io.bourse.client.PieceRequester;
import io.bourse.engine.RuleLevel;
import io.bourse.schema.InstrumentState;
import io.bourse.service.PieceBench;
import io.bourse.testing.Seeds;
import io.bourse.wire.EventFrame;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The view of market-data loads the engine's markets in pieces. The test is in this module because it needs both. */
class ViewPiecesTest {
    private static final int SEEDS = Integer.getInteger("seeds", 30);
    private static final int STEPS_MAX = 50_000;
    private static final int FULL_PIECE_LEVELS = 464;

    @Test
    void shouldEqualAViewThatHasSeenAllEvents() {
        for (long seed = Seeds.seed(); seed < Seeds.seed() + SEEDS; seed++) {
            final PieceBench bench = PieceBench.fuzzed(seed);
            final PublicView whole = new PublicView();
            final PieceBench.Reader wholeReader = connect(bench, whole, 1);
            for (int round = 0; round < 20; round++) {
                final PublicView view = PublicView.fromNextSnapshot();
                final PieceBench.Reader reader = connect(bench, view, 1 + bench.random.nextInt(3));
                for (int step = 0; view.isAwaitingSnapshot(); step++) {
                    assertTrue(step < STEPS_MAX, "seed " + seed);
                    if (bench.random.nextInt(4) == 0) {
                        bench.fuzz();
                    }
                    reader.stumble();
                }
                reader.close();
                while (whole.eventSequence() < view.eventSequence()) {
                    wholeReader.takeEvents(1);
                }
                assertEquals(contents(whole), contents(view), "seed " + seed);
            }
        }
    }

    @Test
    void shouldDoTheSameWorkPerPieceAtTenTimesTheSize() {
        for (final int pieceCount : List.of(2, 20)) {
            final PieceBench bench = PieceBench.withMarkets(Seeds.seed(), RuleLevel.newest(), 25);
            for (int i = 1; i <= pieceCount * FULL_PIECE_LEVELS; i++) {
                bench.order(1, 3L * i, 1, 0, 0);
            }
            final PublicView view = PublicView.fromNextSnapshot();
            final PieceBench.Reader reader = connect(bench, view, PieceRequester.FULL_PIECES);
            // One piece of assets, two of instruments, and one for each of the empty books.
            for (int i = 0; i < 1 + 2 + 24 + pieceCount; i++) {
                assertTrue(view.isAwaitingSnapshot());
                reader.roundTrip();
            }
            assertFalse(view.isAwaitingSnapshot());
            assertEquals(Collections.nCopies(pieceCount, FULL_PIECE_LEVELS),
                reader.pieces.stream().map(piece -> piece.levels().size()).filter(count -> count > 0).toList());
            assertEquals(bench.levels(1), levels(view.markets().iterator().next()));
        }
    }

    private static PieceBench.Reader connect(final PieceBench bench, final PublicView view, final int entriesMax) {
        final EventCheckpoint checkpoint = new EventCheckpoint();
        return bench.connect(view, frame -> {
            checkpoint.set(EventFrame.epoch(frame, 0), EventFrame.eventSequence(frame, 0), 0, 0, 1);
            view.onEvent(frame, 0, frame.capacity(), checkpoint);
        }, entriesMax);
    }

    /** The indication of an auction is left out: only events have it. */
    private static List<Object> contents(final PublicView view) {
        final List<Object> contents = new ArrayList<>(view.assets());
        for (final PublicMarket market : view.markets()) {
            contents.add(List.of(market.instrument().withState(InstrumentState.TRADING), market.instrument().state(),
                market.lastUpdateId(), levels(market)));
        }
        return contents;
    }

    private static Map<Long, Long> levels(final PublicMarket market) {
        final Map<Long, Long> levels = new TreeMap<>();
        market.bids().forEachLevel((priceTicks, lots) -> levels.put(-priceTicks, lots));
        market.asks().forEachLevel(levels::put);
        return levels;
    }
}
