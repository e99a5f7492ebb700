package io.bourse.client;

import io.bourse.schema.OrderType;

/** Follows the type of an order through its events, of which only OrderAccepted names it. */
public final class OrderTypes {
    private OrderTypes() {
    }

    /** The type of an order that now has this limit (0: none). A stop that gets a limit has become a stop-limit order. */
    public static OrderType withLimit(final OrderType type, final long priceTicks) {
        return priceTicks == 0 ? type : switch (type) {
            case STOP_LOSS -> OrderType.STOP_LOSS_LIMIT;
            case TAKE_PROFIT -> OrderType.TAKE_PROFIT_LIMIT;
            default -> type;
        };
    }
}
