package io.bourse.derivatives;

import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

import static io.bourse.derivatives.Desk.ok;
import static io.bourse.derivatives.ProposedMarkets.MAKER;
import static io.bourse.derivatives.ProposedMarkets.SHORT;
import static io.bourse.derivatives.ProposedMarkets.openLong;
import static io.bourse.derivatives.ProposedMarkets.reducing;
import static io.bourse.derivatives.ProposedMarkets.stop;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The orders and timers with which a program protects a position while it is away. */
class UnattendedOrdersTest {
    private final Desk desk = ProposedMarkets.open(RuleLevel.newest());

    @Test
    void shouldTrailTheMarkPriceAndNotTheTrades() {
        openLong(desk, 1_000_00, 20, 10);
        ok(desk.order(1, trailingOnMark()));
        desk.trade(MAKER, SHORT, 1, 1, 98_50);
        desk.index(102_00);
        assertEquals(100_98, desk.orders(1).getFirst().stopPriceTicks(), 20);
        desk.restart();
        ok(desk.order(MAKER, 1, 10, 100_00));
        desk.index(100_50);
        assertEquals(0, desk.lots(1, 1));
    }

    @Test
    void shouldHoldAProtectedStopUntilTheMarkConfirmsATrade() {
        openLong(desk, 1_000_00, 20, 10);
        ok(desk.order(1, closing(OrderFlags.PRICE_PROTECT)));
        desk.trade(MAKER, SHORT, 1, 1, 97_99);
        desk.restart();
        desk.index(100_00);
        assertTrue(desk.orders(1).getFirst().isWaitingStop(), "the range of this market is 2 %");
        ok(desk.order(MAKER, 1, 10, 98_00));
        desk.index(99_50);
        assertEquals(0, desk.lots(1, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHoldAProtectedStopUntilATradeConfirmsTheMark(final boolean isTrailing) {
        openLong(desk, 1_000_00, 20, 10);
        final OrderRequest stop = isTrailing ? trailingOnMark() : closing(OrderFlags.TRIGGER_ON_MARK);
        stop.flags |= OrderFlags.PRICE_PROTECT;
        ok(desk.order(1, stop));
        desk.index(97_00);
        desk.restart();
        assertTrue(desk.orders(1).getFirst().isWaitingStop());
        desk.trade(MAKER, SHORT, 1, 1, 97_10);
        ok(desk.order(MAKER, 1, 10, 97_00));
        desk.index(97_00);
        assertEquals(0, desk.lots(1, 1));
    }

    @Test
    void shouldTriggerAProtectedStopAtOnceWithinTheRange() {
        openLong(desk, 1_000_00, 20, 10);
        ok(desk.order(1, closing(OrderFlags.PRICE_PROTECT)));
        ok(desk.order(MAKER, 1, 11, 98_00));
        ok(desk.order(SHORT, 1, -1, 98_00));
        assertEquals(0, desk.lots(1, 1));
    }

    @Test
    void shouldKeepPlacesForStopsBesideSixteenTargets() {
        openLong(desk, 1_000_00, 20, 20);
        IntStream.range(0, 16).forEach(i -> ok(desk.order(1, reducing(1, -1, 105_00 + i))));
        assertEquals(RejectReason.REDUCE_ONLY_REJECTED, desk.order(1, reducing(1, -1, 106_00)));
        IntStream.range(0, 8).forEach(i -> ok(desk.order(1, stop(1, -20, 95_00 + i, 0))));
        assertEquals(RejectReason.REDUCE_ONLY_REJECTED, desk.order(1, stop(1, -20, 94_00, 0)));
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 15})
    void shouldEndAStopWhenItsPositionIsClosedOrReversed(final int soldLots) {
        assertEquals(RejectReason.REDUCE_ONLY_REJECTED, desk.order(1, closing(OrderFlags.ENDS_WITH_POSITION)));
        openLong(desk, 1_000_00, 20, 10);
        ok(desk.order(1, closing(OrderFlags.ENDS_WITH_POSITION)));
        ok(desk.order(1, closing(0)));
        desk.restart();
        desk.trade(MAKER, 1, 1, soldLots, 100_00);
        assertEquals(List.of(OrderFlags.CLOSE_POSITION), desk.orders(1).stream().map(Order::flags).toList());
    }

    @Test
    void shouldKeepTheExitOfARestingEntryUntilItsPositionHasClosed() {
        openLong(desk, 1_000_00, 20, 10);
        desk.trade(MAKER, 1, 1, 10, 100_00);
        ok(desk.order(1, 1, 10, 99_50));
        ok(desk.order(1, closing(OrderFlags.ENDS_WITH_POSITION)));
        desk.restart();
        ok(desk.order(MAKER, 1, -4, 99_50));
        assertEquals(List.of(4L, 2), List.of(desk.lots(1, 1), desk.orders(1).size()));

        desk.trade(MAKER, 1, 1, 4, 100_00);
        assertEquals(List.of(0), desk.orders(1).stream().map(Order::flags).toList());
    }

    @Test
    void shouldLetSuchAStopRestAndCloseTheWholePosition() {
        openLong(desk, 1_000_00, 20, 10);
        ok(desk.order(1, closing(OrderFlags.ENDS_WITH_POSITION)));
        desk.trade(MAKER, SHORT, 1, 1, 99_00);
        ok(desk.order(MAKER, 1, 20, 99_00));
        desk.hold(10, 100_00);
        assertEquals(List.of(0L, List.of()), List.of(desk.lots(1, 1), desk.orders(1)));
    }

    @Test
    void shouldCancelTheOrdersOfOneMarketWhenItsCountdownEnds() {
        openLong(desk, 1_000_00, 20, 10);
        ok(desk.order(1, 1, 1, 99_00));
        ok(desk.order(1, 2, 1, 98_00));
        ok(desk.order(1, stop(1, -10, 97_50, 97_00)));
        ok(countDown(desk, 1, 100));
        ok(countDown(desk, 1, 200));
        ok(countDown(desk, 2, 100));
        ok(countDown(desk, 2, 0));
        desk.restart();
        desk.pass(199);
        assertEquals(3, desk.orders(1).size());
        assertEquals(desk.header.timestampNs + 1, desk.engine.nextDeadlineNs());
        desk.pass(1);
        assertEquals(List.of(98_00L, 97_00L), desk.orders(1).stream().map(Order::priceTicks).toList());
    }

    @Test
    void shouldHaveNoneOfThemUnderEarlierRules() {
        final Desk earlier = ProposedMarkets.open(RuleLevel.V0_10);
        openLong(earlier, 1_000_00, 20, 10);
        assertEquals(RejectReason.INVALID_ORDER_FLAGS, earlier.order(1, trailingOnMark()));
        assertEquals(RejectReason.INVALID_ORDER_FLAGS, earlier.order(1, closing(OrderFlags.ENDS_WITH_POSITION)));
        assertEquals(RejectReason.INVALID_ORDER_FLAGS, earlier.order(1, closing(OrderFlags.PRICE_PROTECT)));
    }

    private static RejectReason countDown(final Desk at, final int market, final long durationNs) {
        return at.run(1, it -> at.perpetuals.setCountdown(it, market, durationNs));
    }

    private static OrderRequest closing(final int flags) {
        final OrderRequest stop = stop(1, 0, 99_00, 0);
        stop.flags |= flags;
        return stop;
    }

    private static OrderRequest trailingOnMark() {
        final OrderRequest stop = stop(1, -10, 0, 0);
        stop.trailingDeltaBasisPoints = 100;
        stop.flags |= OrderFlags.TRIGGER_ON_MARK;
        return stop;
    }
}
