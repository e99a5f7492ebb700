package io.bourse.derivatives;

import io.bourse.engine.ClientOrderId;
import io.bourse.engine.Engine;
import io.bourse.engine.Order;
import io.bourse.engine.OrderFlags;
import io.bourse.engine.OrderListType;
import io.bourse.engine.OrderRequest;
import io.bourse.engine.OrderType;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static io.bourse.derivatives.Desk.ok;
import static io.bourse.derivatives.Desk.request;
import static io.bourse.derivatives.ProposedMarkets.MAKER;
import static io.bourse.derivatives.ProposedMarkets.SHORT;
import static io.bourse.derivatives.ProposedMarkets.reducing;
import static io.bourse.derivatives.ProposedMarkets.stop;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** An entry and its exits in one request. The entry is a bid for 10 at 99, unless a test says otherwise. */
class ExitsTest {
    private final Desk desk = ProposedMarkets.open(RuleLevel.newest());

    @BeforeEach
    void fund() {
        ok(desk.transfer(1, 10_000_00));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldWaitForAnEntryThatFillsAfterTheTriggerPrice(final boolean isList) {
        if (isList) {
            bracket();
        } else {
            final OrderRequest stop = stop(1, 0, 97_00, 0);
            stop.flags |= OrderFlags.ENDS_WITH_POSITION | OrderFlags.TRIGGER_ON_MARK;
            ok(desk.order(1, 1, 10, 99_00));
            ok(desk.order(1, stop));
        }
        desk.hold(3, 96_50);
        desk.restart();
        ok(desk.order(SHORT, 1, -10, 99_00));
        ok(desk.order(MAKER, 1, 10, 96_40));
        desk.index(96_50);
        assertState(0);
    }

    @Test
    void shouldCloseWhatHasFilledAndEndTheRestOfTheEntry() {
        bracket();
        ok(desk.order(SHORT, 1, -4, 99_00));
        desk.restart();
        ok(desk.order(MAKER, 1, 10, 96_40));
        desk.index(96_50);
        assertState(0);
        assertEquals(4, desk.lots(MAKER, 1));
    }

    @Test
    void shouldKeepTheExitsOfACancelledEntryForWhatItHasFilled() {
        final long entryId = bracket();
        ok(desk.order(SHORT, 1, -4, 99_00));
        cancel(entryId);
        assertState(4, 4, 4);
        ok(desk.order(MAKER, 1, 3, 110_00));
        assertState(1, 4, 1);
        ok(desk.order(MAKER, 1, 3, 110_00));
        assertState(0);
    }

    @Test
    void shouldEndTheExitsOfAnEntryWithoutFills() {
        cancel(bracket());
        assertState(0);
    }

    @Test
    void shouldKeepTheStopWhenItsTargetIsCancelled() {
        cancel(bracket() - 1);
        ok(desk.order(SHORT, 1, -10, 99_00));
        assertState(10, 10);
    }

    @Test
    void shouldGiveEachEntryItsOwnExits() {
        bracket();
        ok(desk.order(SHORT, 1, -10, 99_00));
        ok(desk.orderList(1, OrderListType.OTO, request(1, 3, 0), markStop(-3, 98_00)));
        assertState(10, 10, 10);
        ok(desk.order(SHORT, 1, -3, 100_00));
        ok(desk.orderList(1, OrderListType.OTO, request(1, 3, 0), markStop(-3, 98_00)));
        ok(desk.order(MAKER, 1, 20, 97_60));
        desk.index(97_70);
        assertState(10, 10, 10);
    }

    @Test
    void shouldOutlastAnEarlierPosition() {
        desk.trade(1, SHORT, 1, 1, 100_00);
        bracket();
        desk.trade(SHORT, 1, 1, 1, 100_00);
        assertState(0, 10, 10, 10);
    }

    @Test
    void shouldKeepTheStopLossUntilATriggeredTakeProfitHasFilled() {
        final OrderRequest profit = markStop(-10, 103_00);
        profit.orderType = OrderType.TAKE_PROFIT_LIMIT.code();
        profit.priceTicks = 104_00;
        desk.trade(1, SHORT, 1, 20, 100_00);
        ok(desk.orderList(1, OrderListType.OCO, profit, markStop(-10, 97_00)));
        desk.index(103_00);
        ok(desk.order(MAKER, 1, 4, 104_00));
        ok(desk.order(MAKER, 1, 20, 96_40));
        desk.index(96_50);
        assertState(10);
    }

    @Test
    void shouldRejectBadExitsAndChangeNothing() {
        final OrderRequest opening = markStop(-10, 97_00);
        opening.flags = 0;
        assertEquals(RejectReason.INVALID_ORDER_LIST, withExit(opening));
        assertEquals(RejectReason.INVALID_ORDER_LIST, withExit(markStop(10, 103_00)));
        assertEquals(RejectReason.INVALID_ORDER_LIST, withExit(reducing(1, -10, 0)));
        assertEquals(RejectReason.WOULD_TRIGGER_IMMEDIATELY, withExit(markStop(-10, 99_50)));
        assertEquals(RejectReason.WOULD_TRIGGER_IMMEDIATELY, withExit(reducing(1, -10, 98_00)));
        assertState(0);
        for (int i = 0; i < 12; i++) {
            bracket();
        }
        assertEquals(RejectReason.REDUCE_ONLY_REJECTED, withExit(markStop(-10, 97_00)));
    }

    @Test
    void shouldReplaceTheStopOfAPartByOneForTheWholePosition() {
        bracket();
        ok(desk.order(SHORT, 1, -10, 99_00));
        desk.trade(1, SHORT, 1, 10, 100_00);
        ok(setExits(20, Engine.UNCHANGED, 97_00));
        final long stopId = desk.orders(1).getLast().orderId();
        ok(setExits(20, Engine.UNCHANGED, 97_00));
        assertEquals(stopId, desk.orders(1).getLast().orderId(), "a repeat changes nothing");
        desk.restart();
        ok(desk.order(MAKER, 1, 20, 96_40));
        desk.index(96_50);
        assertState(0);
    }

    /** A stop above the entry's price would fire with its next fill, so the entry keeps the one that it has. */
    @ParameterizedTest
    @CsvSource({"9500, 9500", "9800, 9800", "9950, 9700"})
    void shouldKeepTheRestOfAnEntryProtectedWhenItsStopIsMoved(final long stopTicks, final long ofEntryTicks) {
        bracket();
        ok(desk.order(SHORT, 1, -4, 99_00));
        ok(setExits(4, Engine.UNCHANGED, stopTicks));
        assertEquals(List.of(ofEntryTicks, stopTicks), stopPrices());
        desk.restart();
        desk.trade(SHORT, 1, 1, 4, 100_00);
        ok(desk.order(SHORT, 1, -6, 99_00));
        assertEquals(List.of(ofEntryTicks), stopPrices());
        ok(desk.order(MAKER, 1, 6, ofEntryTicks - 40));
        desk.index(ofEntryTicks + 30);
        assertEquals(6, desk.lots(1, 1));
        desk.index(ofEntryTicks - 30);
        assertState(0);
    }

    @Test
    void shouldSetBothExitsOrNeither() {
        assertEquals(RejectReason.REDUCE_ONLY_REJECTED, setExits(Engine.UNCHANGED, 0, 95_00));
        desk.trade(SHORT, 1, 1, 10, 100_00);
        ok(setExits(-10, 90_00, 105_00));
        assertEquals(RejectReason.WOULD_TRIGGER_IMMEDIATELY, setExits(-10, 80_00, 99_00));
        assertEquals(RejectReason.WOULD_TRIGGER_IMMEDIATELY, setExits(-10, 101_00, 110_00));
        assertEquals(RejectReason.INVALID_STOP_PRICE, setExits(-10, -1, 0));
        assertEquals(RejectReason.INVALID_STATE, setExits(10, 80_00, 110_00));
        assertEquals(List.of(105_00L, 90_00L), stopPrices());
        desk.restart();
        ok(setExits(Engine.UNCHANGED, 0, Engine.UNCHANGED));
        assertEquals(List.of(105_00L), stopPrices());
    }

    @Test
    void shouldLeaveTheExitsOfAnEntryWithoutFills() {
        desk.trade(1, SHORT, 1, 1, 100_00);
        bracket();
        ok(setExits(1, 0, 0));
        assertState(1, 10, 10, 10);
    }

    @Test
    void shouldSetTheSameExitsAsAMemberThatHasLoadedASnapshot() {
        assertEquals(hashAfterSettingExits(true), hashAfterSettingExits(false));
    }

    /** Without a restart, the stop reuses the object of an order that had a client order id. */
    private static long hashAfterSettingExits(final boolean restarts) {
        final Desk member = ProposedMarkets.open(RuleLevel.newest());
        ok(member.transfer(1, 10_000_00));
        member.trade(1, SHORT, 1, 10, 100_00);
        final OrderRequest named = request(1, 1, 99_00);
        named.clientOrderId.set('A', 0, 0, 0);
        ok(member.order(1, named));
        ok(member.run(1, it -> member.engine.cancelOrder(it, 0, named.clientOrderId)));
        if (restarts) {
            member.restart();
        }
        ok(member.run(1, it -> member.perpetuals.setExits(it, 1, 10, 110_00, 97_00)));
        return member.engine.stateHash();
    }

    private RejectReason setExits(final long seenLots, final long takeProfitTicks, final long stopLossTicks) {
        return desk.run(1, it -> desk.perpetuals.setExits(it, 1, seenLots, takeProfitTicks, stopLossTicks));
    }

    private List<Long> stopPrices() {
        return desk.orders(1).stream().map(Order::stopPriceTicks).filter(ticks -> ticks != 0).toList();
    }

    private RejectReason withExit(final OrderRequest exit) {
        return desk.orderList(1, OrderListType.OTO, request(1, 10, 99_00), exit);
    }

    /** It has a target at 110 and a stop at 97. Returns the id of the entry. */
    private long bracket() {
        final OrderRequest target = reducing(1, -10, 110_00);
        target.orderType = OrderType.LIMIT_MAKER.code();
        ok(desk.orderList(1, OrderListType.OTOCO, request(1, 10, 99_00), target, markStop(-10, 97_00)));
        return desk.subjectId;
    }

    private void cancel(final long orderId) {
        ok(desk.run(1, it -> desk.engine.cancelOrder(it, orderId, ClientOrderId.NONE)));
    }

    private static OrderRequest markStop(final long lots, final long stopTicks) {
        final OrderRequest it = stop(1, lots, stopTicks, 0);
        it.flags |= OrderFlags.TRIGGER_ON_MARK;
        return it;
    }

    private void assertState(final long lots, final long... openLots) {
        assertEquals(lots, desk.lots(1, 1));
        assertArrayEquals(openLots, desk.orders(1).stream().mapToLong(Order::remainingLots).toArray());
    }
}
