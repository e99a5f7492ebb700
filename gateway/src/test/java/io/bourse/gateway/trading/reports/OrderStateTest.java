package io.bourse.gateway.trading.reports;

import io.bourse.client.cluster.Outcome;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class OrderStateTest {
    private static final long ORDER_ID = 7;

    @Test
    void shouldShowTheAmendOfAnOrderThatWasCutEarlierInTheSameCommand() {
        final List<Outcome.Change> changes = List.of(change(ORDER_ID, 100, 6), change(ORDER_ID, 101, 5), change(8, 99, 1));
        final Outcome outcome = new Outcome(
            ResultCode.OK, ORDER_ID, OrderStatus.NEW, 0, 0, 5, 0, 0, 0, 1, 1, List.of(), 0, List.of(), changes, null);

        final OrderState order = OrderState.amended(1, Side.SELL, outcome);

        assertEquals(List.of(ORDER_ID, 101L, 5L, 5L),
            List.of(order.orderId(), order.priceTicks(), order.quantityLots(), order.remainingLots()));
    }

    private static Outcome.Change change(final long orderId, final long priceTicks, final long lots) {
        return new Outcome.Change(orderId, 1, 1, priceTicks, lots, 0, false, "");
    }
}
