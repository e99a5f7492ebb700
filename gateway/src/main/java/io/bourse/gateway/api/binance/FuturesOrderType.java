package io.bourse.gateway.api.binance;

import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.OrderType;

import java.util.stream.Stream;

/** The order types of {@code /fapi}. */
enum FuturesOrderType {
    LIMIT(OrderType.LIMIT), MARKET(OrderType.MARKET), STOP(OrderType.STOP_LOSS_LIMIT), STOP_MARKET(OrderType.STOP_LOSS),
    TAKE_PROFIT(OrderType.TAKE_PROFIT_LIMIT), TAKE_PROFIT_MARKET(OrderType.TAKE_PROFIT),
    /** Its activation price is reached like the price of a take-profit. */
    TRAILING_STOP_MARKET(OrderType.TAKE_PROFIT);

    final OrderType type;

    FuturesOrderType(final OrderType type) {
        this.type = type;
    }

    static FuturesOrderType parse(final String name) {
        return Stream.of(values()).filter(it -> it.name().equals(name)).findFirst().orElseThrow(() ->
            TradingCode.INVALID_ORDER_TYPE.error("Invalid orderType."));
    }

    static FuturesOrderType of(final OrderState order) {
        if (order.terms().trailingDeltaBasisPoints() != 0) {
            return TRAILING_STOP_MARKET;
        }
        return Stream.of(values()).filter(it -> it.type == order.terms().type()).findFirst().orElse(LIMIT);
    }

    /** Whether Binance calls it an algo order. */
    boolean isConditional() {
        return this != LIMIT && this != MARKET;
    }
}
