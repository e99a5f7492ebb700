package io.bourse.embedded;

import io.bourse.engine.OrderListType;
import io.bourse.engine.OrderType;

import java.util.List;

import static io.bourse.embedded.NewOrder.require;

/** Orders of one account and market that depend on each other. All of them are accepted, or none. */
public record OrderList(OrderListType type, List<NewOrder> orders) {
    /** Explains what the engine would only reject. */
    public OrderList {
        orders = List.copyOf(orders);
        require(orders.size() == type.orderCount(), "give a list of the type " + type + " " + type.orderCount() + " orders");
        final NewOrder first = orders.getFirst();
        for (int i = 0; i < orders.size(); i++) {
            final NewOrder order = orders.get(i);
            require(order.account().equals(first.account()) && order.market().equals(first.market()),
                "give all orders of a list the same account and market");
            require(order.terms().minimumQuantity() == null, "leave out minimumQuantity in a list");
            require(order.quantity() != null || i == 0 && type != OrderListType.OCO,
                "only the working order of a list can be by amount: give the others a quantity");
        }
        if (type != OrderListType.OTO) {
            final NewOrder one = orders.get(orders.size() - 2);
            final NewOrder other = orders.getLast();
            require(one.side() == other.side() && one.quantity().compareTo(other.quantity()) == 0,
                "give both orders of a pair the same side and quantity");
            require((one.type() == OrderType.LIMIT_MAKER || one.isStop()) && other.isStop(),
                "give the first order of a pair postOnly or a trigger, and the second a trigger such as stopLoss");
        }
    }

    /** One cancels the other: a pair of a post-only order or a stop, and a stop. */
    public static OrderList oco(final NewOrder one, final NewOrder stop) {
        return new OrderList(OrderListType.OCO, List.of(one, stop));
    }

    /** One triggers the other: the pending order enters when the working order has traded and ended. */
    public static OrderList oto(final NewOrder working, final NewOrder pending) {
        return new OrderList(OrderListType.OTO, List.of(working, pending));
    }

    /** One triggers a pair, which is also called a bracket order. */
    public static OrderList otoco(final NewOrder working, final NewOrder one, final NewOrder stop) {
        return new OrderList(OrderListType.OTOCO, List.of(working, one, stop));
    }
}
