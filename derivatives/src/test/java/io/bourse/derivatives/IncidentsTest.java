package io.bourse.derivatives;

import io.bourse.derivatives.Terms.Bracket;
import io.bourse.engine.CloseReason;
import io.bourse.engine.Engine;
import io.bourse.engine.Limit;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.RecordKind;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import io.bourse.engine.StateVisitor;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import static io.bourse.derivatives.Desk.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Attacks, accidents of other exchanges and bad input, against a market at 1,000 whose fund has 10,000. */
class IncidentsTest {
    private static final long RICH = 8;
    private static final Bracket[] BRACKETS = {new Bracket(0, 20, 20_000), new Bracket(100_000, 5, 100_000)};
    private static final Terms TERMS = Desk.terms(Map.of(Term.MARK_CLAMP_BASIS_POINTS, 10L, Term.OPEN_INTEREST_MAX_LOTS, 500L,
        Term.FUND_MAX_LOTS, 100L, Term.FUND_SALE_BASIS_POINTS, 29L, Term.RESUME_MS, 2_000L), BRACKETS);

    private Desk desk = new Desk();

    @BeforeEach
    void list() {
        ok(desk.list(desk.definition(), TERMS));
        ok(desk.payFund(1, 10_000));
        ok(desk.transfer(RICH, 100_000_000));
        ok(desk.leverage(RICH, 1, 1));
        ok(desk.transfer(1, 5_000));
        for (int second = 0; second < 3; second++) {
            desk.index(1_000);
        }
    }

    @Test
    void shouldBoundOneHugeLongByBracketsAndOpenInterestUnlikeOkex() {
        ok(desk.transfer(1, 1_000_000));
        assertEquals(RejectReason.POSITION_ABOVE_BRACKET, desk.order(1, 1, 101, 1_000));
        ok(desk.leverage(1, 1, 5));
        desk.trade(1, RICH, 1, 500, 1_000);
        ok(desk.order(RICH, 1, -1, 1_000));
        ok(desk.order(1, 1, 1, 1_000));

        assertEquals(List.of(CloseReason.POSITION_LIMIT), desk.closed);
    }

    @Test
    void shouldNotSellIntoAnOverrunBookUnlikeBitmex() {
        desk.trade(1, RICH, 1, 100, 1_000);
        ok(desk.order(RICH, 1, 100, 500));
        desk.hold(10, 955);

        assertEquals(100, desk.market(1).fund().lots());
        assertEquals(100, desk.orders(RICH).getFirst().remainingLots());
    }

    @Test
    void shouldFreeNoCollateralForUnrealisedProfitUnlikeHyperliquid() {
        desk.trade(1, RICH, 1, 100, 1_000);
        desk.allowGaps();
        desk.index(1_500);

        assertTrue(desk.wallet(1).available() > 40_000);
        assertEquals(RejectReason.INSUFFICIENT_MARGIN, desk.transfer(1, -1));
    }

    @Test
    void shouldDeleverageASqueezedFundAndSpareTheOthersUnlikeJelly() {
        ok(desk.list(desk.definition(), TERMS));
        ok(desk.payFund(2, 1_000_000));
        desk.trade(RICH, 1, 1, 90, 1_000);
        desk.hold(6, 1_045);
        assertEquals(-90, desk.market(1).fund().lots());
        desk.allowGaps();
        desk.index(5_000);

        assertEquals(0, desk.market(1).openInterestLots());
        assertFalse(desk.market(1).isInDeficit());
        assertEquals(1_000_000, desk.market(2).fund().equity());
    }

    @Test
    void shouldIgnoreOneBrokenSourceAndTakeNoOtherCollateralUnlikeBinance() {
        desk.trade(1, RICH, 1, 100, 1_000);
        ok(desk.observe(1, 2, 1_000));
        ok(desk.observe(1, 3, 650));
        desk.index(1_000);

        assertEquals(List.of(1_000L, 100L), List.of(desk.market(1).markTicks(), desk.lots(1, 1)));
        assertEquals(RejectReason.UNKNOWN_ASSET, desk.run(1, it -> desk.perpetuals.transfer(it, 1, 1, new UUID(3, 3))));
    }

    @Test
    void shouldHoldTheMarkWithinItsClampAgainstWashTrades() {
        desk.trade(1, RICH, 1, 1, 2_000);
        ok(desk.order(1, 1, 1, 1_999));
        ok(desk.order(RICH, 1, -1, 2_001));
        for (int second = 0; second < 60; second++) {
            desk.index(1_000);
        }

        assertEquals(1_001, desk.market(1).markTicks());
    }

    @Test
    void shouldNotLetTwoAccountsTakeMoneyFromTheFundWhileTheIndexStands() {
        final RandomFlow flow = new RandomFlow(Seeds.seed(), 1, 1);
        flow.prices[1] = 1_000;
        for (int i = 0; i < 5_000; i++) {
            final int user = 1 + flow.random.nextInt(2);
            switch (flow.random.nextInt(10)) {
                case 0 -> desk.index(1_000);
                case 1 -> desk.transfer(user, flow.pick(3_000, -desk.wallet(user).withdrawable()));
                case 2 -> desk.isolate(user, 1, flow.oneIn(2));
                case 3 -> desk.run(user, it -> desk.engine.cancelAll(it, 1, Engine.ANY_SIDE, 0));
                default -> desk.order(user, flow.order(1));
            }
            assertTrue(desk.market(1).fund().equity() >= 10_000, () -> "the fund has " + desk.market(1).fund());
        }
    }

    @Test
    void shouldCostTheFundNothingIfTheMarkIsSwungAgainstAPositionWithoutSurplus() {
        ok(desk.transfer(2, 100_000));
        pushMark(1_100);
        desk.trade(1, RICH, 1, 96, 1_001);
        ok(desk.order(1, 1, -6, 469));
        ok(desk.order(RICH, 1, 6, 469));
        assertEquals(6, desk.wallet(1).equity() - desk.position(1, 1).needs().maintenance());
        pushMark(100);
        ok(desk.order(RICH, 1, 90, 997));
        for (int second = 0; second < 8; second++) {
            desk.index(1_000);
        }

        assertEquals(List.of(0L, 0L), List.of(desk.lots(1, 1), desk.market(1).fund().lots()));
        assertTrue(desk.market(1).fund().balance() >= 10_000);
        assertEquals(RejectReason.MARK_CLAMP_TOO_WIDE,
            desk.list(desk.definition(), Desk.terms(Map.of(Term.MARK_CLAMP_BASIS_POINTS, 25L), BRACKETS)));
    }

    /** The pair holds the premium high until a funding round, and then swings the mark against the position that has paid. */
    @Test
    void shouldCostTheFundNothingIfFundingIsManipulatedToo() {
        ok(desk.transfer(2, 1_000_000));
        ok(desk.order(2, 1, 1, 1_999));
        desk.holdUntilBeforeFunding(27, 1_000);
        pushMark(2_000);
        long markTicks = desk.market(1).markTicks();
        desk.trade(1, RICH, 1, 96, markTicks);
        final long lossPerLot = (5_000 - Math.ceilDiv(90 * markTicks, 50)) / 6;
        ok(desk.order(1, 1, -6, markTicks - lossPerLot));
        ok(desk.order(RICH, 1, 6, markTicks - lossPerLot));
        pushMark(2_000);
        for (int second = 0; second < 8; second++) {
            desk.index(1_000);
        }
        assertEquals(1_500_000, desk.market(1).rates().lastRate());
        desk.hold(5, 1_000);
        assertEquals(90, desk.market(1).fund().lots());

        for (int round = 0; round < 4; round++) {
            pushMark(100);
        }
        markTicks = desk.market(1).markTicks();
        ok(desk.order(RICH, 1, 90, markTicks - markTicks * TERMS.get(Term.FUND_SALE_BASIS_POINTS) / 10_000));
        for (int second = 0; second < 8; second++) {
            desk.index(1_000);
        }

        assertEquals(0, desk.market(1).fund().lots());
        assertTrue(desk.market(1).fund().balance() >= 10_000, () -> "the fund has " + desk.market(1).fund());
    }

    private void pushMark(final long priceTicks) {
        desk.trade(2, RICH, 1, 1, priceTicks);
        ok(desk.order(2, 1, 1, priceTicks - 1));
        ok(desk.order(2, 1, -1, priceTicks + 1));
        for (int second = 0; second < 10; second++) {
            desk.index(1_000);
        }
        ok(desk.run(2, it -> desk.engine.cancelAll(it, 1, Engine.ANY_SIDE, 0)));
    }

    @Test
    void shouldPauseWhilePricesAreStale() {
        desk.trade(1, RICH, 1, 90, 1_000);
        desk.pass(10 * Desk.SECOND);
        final OrderRequest close = Desk.request(1, -1, 2_000);
        assertEquals(RejectReason.STALE_INDEX, desk.order(1, close));
        assertEquals(RejectReason.STALE_INDEX, desk.transfer(1, -1));
        close.flags = OrderFlags.REDUCE_ONLY;
        ok(desk.order(1, close));
        desk.index(950);
        desk.index(950);
        assertEquals(List.of(1_000L, 90L), List.of(desk.market(1).markTicks(), desk.lots(1, 1)));
        desk.hold(15, 950);
        assertEquals(List.of(950L, 90L), List.of(desk.market(1).markTicks(), desk.lots(1, 1)));
        desk.index(950);

        assertEquals(0, desk.lots(1, 1));
    }

    @Test
    void shouldTransferOnceForOneId() {
        for (int i = 0; i < 2; i++) {
            ok(desk.run(1, it -> desk.perpetuals.transfer(it, Desk.QUOTE, -3_000, new UUID(3, 3))));
        }

        assertEquals(RejectReason.IDEMPOTENCY_MISMATCH, desk.run(1, it -> desk.perpetuals.transfer(it, Desk.QUOTE, 3_000,
            new UUID(3, 3))));
        assertEquals(List.of(2_000L, Desk.SPOT - 2_000), List.of(desk.wallet(1).balance(), desk.engine.available(1, Desk.QUOTE)));
    }

    @Test
    void shouldLimitThePositionsOfAnAccount() {
        for (int market = 2; market <= 65; market++) {
            ok(desk.list(desk.definition(), Desk.terms(Map.of(), BRACKETS)));
        }
        desk.index(LongStream.generate(() -> 1_000).limit(65).toArray());
        for (int market = 1; market <= 65; market++) {
            assertEquals(market <= 32 ? null : RejectReason.TOO_MANY_POSITIONS, desk.order(1, market, 1, 900));
            assertEquals(market <= 64 ? null : RejectReason.TOO_MANY_POSITIONS, desk.leverage(1, market, 19));
        }
    }

    @Test
    void shouldRejectBadInputAndChangeNothing() {
        rejects(RejectReason.INVALID_LEVERAGE, () -> desk.leverage(2, 1, 21));
        rejects(RejectReason.INSUFFICIENT_MARGIN, () -> desk.order(2, 1, 1, 1_000));
        rejects(RejectReason.INSUFFICIENT_BALANCE, () -> desk.transfer(2, Desk.SPOT + 1));
        rejects(RejectReason.INVALID_AMOUNT, () -> desk.transfer(1, Long.MIN_VALUE));
        rejects(RejectReason.NO_ISOLATED_POSITION, () -> desk.adjust(1, 1, 1));
        rejects(RejectReason.INVALID_PRICE, () -> desk.observe(1, 0, 0));
        rejects(RejectReason.INVALID_SETTING, () -> desk.observe(1, 7, 1_000));
        rejects(RejectReason.INVALID_PRICE_TIME, () ->
            desk.run(0, it -> desk.perpetuals.observe(it, 1, 0, 5, it.timestampNs + 1)));
        rejects(RejectReason.NOT_AUTHORISED, () -> desk.run(1, it -> desk.perpetuals.observe(it, 1, 0, 5, it.timestampNs)));
        for (final Bracket second : List.of(new Bracket(0, 5, 100_000), new Bracket(1_000, 5, 20_000),
            new Bracket(1_000, 21, 30_000),
            new Bracket(1_001, 5, 100_000), new Bracket(1_000, 10, 100_000), new Bracket(Long.MAX_VALUE, 5, 100_000))) {
            rejects(RejectReason.INVALID_BRACKETS, () -> desk.list(desk.definition(), Desk.terms(Map.of(), BRACKETS[0], second)));
        }
        rejects(RejectReason.OVERFLOW, () ->
            desk.list(desk.definition(), Desk.terms(Map.of(Term.OPEN_INTEREST_MAX_LOTS, Terms.LOTS_MAX), BRACKETS)));
        for (final int flags : new int[] {OrderFlags.LIQUIDATION, OrderFlags.TRIGGER_ON_MARK, OrderFlags.CLOSE_POSITION, -1}) {
            final OrderRequest order = Desk.request(1, 1, 1_000);
            order.flags = flags;
            rejects(RejectReason.INVALID_ORDER_FLAGS, () -> desk.order(1, order));
        }
    }

    private void rejects(final RejectReason reason, final Supplier<RejectReason> command) {
        final List<Long> before = state();
        assertEquals(reason, command.get());
        assertEquals(before, state());
    }

    private List<Long> state() {
        final List<Long> fields = new ArrayList<>();
        desk.engine.accept(new StateVisitor() {
            @Override
            public void record(final RecordKind kind) {
                fields.add((long) kind.code());
            }

            @Override
            public void field(final String name, final long value) {
                fields.add("lastInSequence".equals(name) ? 0 : value);
            }
        });
        return fields;
    }

    @Test
    void shouldRejectAnIcebergAndTheOrdersOfAnAccountThatWaitsForItsLiquidation() {
        final OrderRequest iceberg = Desk.request(1, 10, 990);
        iceberg.displayLots = 5;
        assertEquals(RejectReason.NOT_ALLOWED_ON_PERPETUAL, desk.order(1, iceberg));
        desk.trade(1, RICH, 1, 100, 1_000);
        ok(desk.run(0, it -> desk.engine.markets().setLimit(it, Limit.EXPIRIES_PER_COMMAND.code(), 1)));
        desk.drains = false;
        // The fund cannot afford this loss, and the ranking for deleveraging takes several commands.
        desk.index(700);
        assertEquals(RejectReason.IN_LIQUIDATION, desk.order(1, 1, -1, 700));
    }

    /** The hash covers every field of the records. If it changes, the snapshots of this release need a migration. */
    @Test
    void shouldKeepTheFormatOfItsSnapshots() {
        desk = new Desk(RuleLevel.V0_10);
        desk.sourceCount = 1;
        list();
        ok(desk.isolate(1, 1, true));
        desk.trade(1, RICH, 1, 100, 1_000);
        desk.index(972);
        desk.restart();
        assertEquals(8470968316873445332L, desk.engine.stateHash());
        desk.engine.raiseRuleLevel(RuleLevel.V0_11);
        desk.restart();
        assertEquals(8880758809012591917L, desk.engine.stateHash());
    }
}
