package io.bourse.gateway.v3;

import io.bourse.client.Decimals;
import io.bourse.client.Instrument;
import io.bourse.gateway.core.OrderForm;
import io.bourse.gateway.request.OrderError;
import io.bourse.gateway.request.OrderField;
import io.bourse.gateway.request.RequestCode;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.request.RequestedOrder;
import io.bourse.gateway.request.TradingCode;
import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderFlag;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The parameters of a new order of {@code /fapi}. Algo orders have other names for three of them. */
record FuturesOrderParameters(String clientId, String trigger, String activation) {
    static final FuturesOrderParameters ORDER = new FuturesOrderParameters("newClientOrderId", "stopPrice", "activationPrice");
    static final FuturesOrderParameters ALGO = new FuturesOrderParameters("clientAlgoId", "triggerPrice", "activatePrice");

    Set<String> allowed() {
        return Set.of(clientId, trigger, activation, "symbol", "side", "positionSide", "type", "timeInForce", "quantity", "price",
            "reduceOnly", "closePosition", "callbackRate", "workingType", "priceProtect", "priceMatch", "goodTillDate",
            "selfTradePreventionMode", "newOrderRespType", "algoType");
    }

    OrderForm read(final Form form, final Instrument instrument) {
        final FuturesOrderType type = FuturesOrderType.parse(form.required("type"));
        if ((equals(ALGO) || form.choice("algoType", "CONDITIONAL") != null) && !type.isConditional()) {
            throw TradingCode.INVALID_ORDER_TYPE.error("An algo order must be a stop.");
        }
        form.choice("positionSide", "BOTH");
        if (form.flag("priceProtect", false)) {
            throw notRequired("priceProtect");
        }
        final boolean isTrailing = type == FuturesOrderType.TRAILING_STOP_MARKET;
        for (final String other : isTrailing ? List.of(trigger) : List.of(activation, "callbackRate")) {
            if (form.text(other) != null) {
                throw notRequired(other);
            }
        }
        final Map<OrderField, String> names = Map.of(OrderField.PRICE, "price", OrderField.QUANTITY, "quantity",
            OrderField.STOP_PRICE, isTrailing ? activation : trigger, OrderField.STP_MODE, "selfTradePreventionMode",
            OrderField.EXPIRE_TIME, "goodTillDate");
        try {
            final RequestedOrder order = RequestedOrder.read(RequestedOrder.side(form.required("side")),
                Objects.requireNonNullElseGet(form.text(clientId), OrderParameters::generatedId),
                term -> form.text(names.get(term)) == null ? null : term.named(names.get(term))
                    .checked(form.text(names.get(term))));
            order.type = type.type;
            order.trailingDeltaBasisPoints = isTrailing ? form.units("callbackRate", text -> Decimals.parse(text, 2)) : null;
            order.flags = flags(form, type);
            readTimeInForce(form, order);
            readPriceMatch(form, order);
            return OrderForm.of(order, instrument);
        } catch (final OrderError error) {
            throw error.named(term -> term == OrderField.TRAILING_DELTA ? "callbackRate" :
                names.getOrDefault(term, term.toString()));
        }
    }

    private static Set<OrderFlag> flags(final Form form, final FuturesOrderType type) {
        final boolean isOnMark = "MARK_PRICE".equals(form.choice("workingType", "MARK_PRICE", "CONTRACT_PRICE"));
        return OrderFlag.where(flag -> switch (flag) {
            case REDUCE_ONLY -> form.flag("reduceOnly", false);
            case CLOSE_POSITION -> form.flag("closePosition", false);
            case TRIGGER_ON_MARK -> isOnMark && type.isConditional();
            case LIQUIDATION -> false;
        });
    }

    private static void readTimeInForce(final Form form, final RequestedOrder order) {
        final String name = form.choice("timeInForce", "GTC", "IOC", "FOK", "GTX", "GTD");
        if (!"GTX".equals(name)) {
            order.timeInForce = name == null ? null : TimeInForce.valueOf(name);
        } else if (order.type == OrderType.LIMIT) {
            order.type = OrderType.LIMIT_MAKER;
        } else {
            throw TradingCode.INVALID_TIME_IN_FORCE.error("Only a limit order can be GTX.");
        }
    }

    private static void readPriceMatch(final Form form, final RequestedOrder order) {
        final String name = form.choice("priceMatch", "NONE", "OPPONENT", "OPPONENT_5", "OPPONENT_10", "OPPONENT_20", "QUEUE",
            "QUEUE_5", "QUEUE_10", "QUEUE_20");
        if (name != null && !"NONE".equals(name)) {
            order.pricing = name.startsWith("QUEUE") ? Pricing.PRIMARY_PEG : Pricing.MARKET_PEG;
            order.pegOffsetLevels = name.contains("_") ? Long.parseLong(name.split("_")[1]) - 1 : 0;
        }
    }

    private static RequestError notRequired(final String name) {
        return RequestCode.UNEXPECTED_FIELD.error("Parameter '" + name + "' sent when not required.");
    }
}
