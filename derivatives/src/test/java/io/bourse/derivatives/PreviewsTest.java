package io.bourse.derivatives;

import io.bourse.derivatives.OrderPreview.Draft;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.book.Side;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;

import java.util.SplittableRandom;

import static io.bourse.derivatives.Desk.ok;
import static io.bourse.derivatives.ProposedMarkets.MAKER;
import static io.bourse.derivatives.ProposedMarkets.SHORT;
import static io.bourse.derivatives.ProposedMarkets.openLong;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A preview says what the order then does. The mark price is 100. */
class PreviewsTest {
    private static final int RUNS = 60;

    private Desk desk = ProposedMarkets.open(RuleLevel.newest());

    @Test
    void shouldForetellTheExampleOfTheManual() {
        ok(desk.transfer(1, 25_000_00));
        ok(desk.leverage(1, 1, 10));
        final OrderPreview it = preview(2_000, 100_00, 0);
        assertEquals(20_000_00, it.cost());
        assertEquals(90_78, it.liquidationMicroTicks() / 1_000_000);
        assertEquals(25_000_00 / (10_00 + 30), it.lotsMax());
        assertEquals(RejectReason.INSUFFICIENT_MARGIN, preview(2_501, 100_00, 0).refusal());
        assertEquals(RejectReason.POSITION_ABOVE_BRACKET, preview(3_001, 100_00, 0).refusal());
    }

    @Test
    void shouldValueAStopAtItsTriggerAndAReduceOnlyOrderByThePosition() {
        openLong(desk, 1_000_00, 10, 10);
        assertEquals(10 * 11_00, preview(10, 0, 110_00).cost());
        assertEquals(10, desk.perpetuals.preview(1, new Draft(1, Side.SELL, 0, 0, 0, true)).lotsMax());
        assertEquals(new OrderPreview(RejectReason.REDUCE_ONLY_REJECTED, 0, 0, 0),
            desk.perpetuals.preview(1, new Draft(1, Side.BUY, 0, 0, 1, true)));
    }

    @Test
    void shouldSurviveExtremeDrafts() {
        openLong(desk, 1_000_00, 10, 10);
        final long[] extremes = {Long.MIN_VALUE, -1, 0, 1, 10_000_000, 10_000_001, Long.MAX_VALUE};
        final long hash = desk.engine.stateHash();
        for (final long price : extremes) {
            for (final long stop : extremes) {
                for (final long lots : extremes) {
                    for (final Side side : new Side[] {Side.BUY, Side.SELL, null}) {
                        assertTrue(desk.perpetuals.preview(1, new Draft(1, side, price, stop, lots, false)).lotsMax() >= 0);
                    }
                }
            }
        }
        assertEquals(hash, desk.engine.stateHash());
    }

    @Test
    void shouldNameAQuantityThatAWideBookFillsWholly() {
        final long base = Seeds.seed();
        for (long seed = base; seed < base + RUNS; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final int sign = random.nextBoolean() ? 1 : -1;
            prepare(random, sign);
            final long priceTicks = random.nextBoolean() ? 0 : 100_00 + sign * 2_00;
            final long hash = desk.engine.stateHash();
            final long lots = sign * preview(sign, priceTicks, 0).lotsMax();
            final OrderPreview it = preview(lots, priceTicks, 0);
            final String run = "seed=" + seed + " " + it;
            assertEquals(hash, desk.engine.stateHash(), run);
            assertEquals(null, it.refusal(), run);
            assertTrue(preview(lots + lots / 5 + sign, priceTicks, 0).refusal() != null, run);

            ok(desk.order(1, 1, lots, priceTicks));
            assertEquals(Math.abs(lots), desk.executedLots, run);
            assertEquals(desk.position(1, 1).liquidationMicroTicks(), it.liquidationMicroTicks(), 3e6, run);
        }
    }

    /** A wallet with positions in both markets, and a book that begins up to 1 % from the mark price. */
    private void prepare(final SplittableRandom random, final int sign) {
        desk = ProposedMarkets.open(RuleLevel.newest());
        ok(desk.transfer(1, random.nextLong(1_000_00, 4_000_00)));
        ok(desk.isolate(1, 1, random.nextBoolean()));
        ok(desk.leverage(1, 1, random.nextInt(5, 21)));
        desk.trade(1, SHORT, 1, random.nextInt(1, 9), 100_00);
        desk.trade(SHORT, 1, 2, random.nextInt(1, 9), 100_00);
        final long distance = random.nextInt(1_00);
        ok(desk.order(MAKER, 1, -sign * 20L, 100_00 + sign * distance));
        ok(desk.order(MAKER, 1, -sign * 5_000L, 100_00 + sign * (distance + 90)));
    }

    private OrderPreview preview(final long lots, final long priceTicks, final long stopTicks) {
        final Side side = lots > 0 ? Side.BUY : Side.SELL;
        return desk.perpetuals.preview(1, new Draft(1, side, priceTicks, stopTicks, Math.abs(lots), false));
    }
}
