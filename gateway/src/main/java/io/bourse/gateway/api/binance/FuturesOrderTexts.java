package io.bourse.gateway.api.binance;

import io.bourse.client.Decimals;
import io.bourse.client.Instrument;
import io.bourse.client.perpetual.Holding;
import io.bourse.engine.OrderRules;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.request.Json;
import io.bourse.schema.OrderType;
import io.bourse.wire.ForcedOrder;
import io.bourse.wire.OrderFlag;

import java.util.Map;
import java.util.Set;

/** Orders as {@code /fapi} shows them. A stop has one id, which is both its algoId and its orderId. */
final class FuturesOrderTexts {
    private static final Set<OrderFlag> NAMED_FLAGS = OrderFlag.where(flag -> flag.binanceName() != null);

    private FuturesOrderTexts() {
    }

    static Map<String, Object> order(final Instrument it, final OrderState order) {
        final FuturesOrderType type = FuturesOrderType.of(order);
        final Map<String, Object> fields = shared(it, order);
        fields.putAll(Json.object("orderId", order.orderId(), "clientOrderId", clientId(order), "type", type, "origType", type,
            "status", OrderTexts.status(order.status()), "origQty", quantity(it, order), "avgPrice", averagePrice(it, order),
            "executedQty", it.quantityText(order.executedLots()), "cumQty", it.quantityText(order.executedLots()),
            "cumQuote", it.quoteText(order.executedQuote()), "stopPrice", it.priceText(order.terms().stopPriceTicks()),
            "pair", MarketEndpoints.symbol(it), "cumBase", it.quantityText(order.executedLots()),
            "time", Spelling.ms(order.entry().timestampNs())));
        if (type == FuturesOrderType.TRAILING_STOP_MARKET) {
            fields.put("activatePrice", fields.get("stopPrice"));
            fields.put("priceRate", Decimals.format(order.terms().trailingDeltaBasisPoints(), 2));
        }
        return fields;
    }

    static Map<String, Object> algo(final Instrument it, final OrderState order) {
        final boolean isTriggered = order.isTriggered();
        final String triggeredStatus = order.hasEnded() ? "FINISHED" : "TRIGGERED";
        // The engine does not keep the time of a trigger, so the order's last change before the lookup stands for it.
        final long triggeredNs = isTriggered && order.triggeredNs() == 0 ? order.entry().updatedNs() : order.triggeredNs();
        final Map<String, Object> algo = shared(it, order);
        algo.putAll(Json.object("algoId", order.orderId(), "clientAlgoId", clientId(order), "algoType", "CONDITIONAL",
            "orderType", FuturesOrderType.of(order),
            "algoStatus", isTriggered ? triggeredStatus : OrderTexts.status(order.status()),
            "quantity", quantity(it, order), "triggerPrice", it.priceText(order.terms().stopPriceTicks()),
            "actualOrderId", isTriggered ? Long.toString(order.orderId()) : "", "actualPrice", averagePrice(it, order),
            "actualQty", it.quantityText(order.executedLots()), "createTime", Spelling.ms(order.entry().timestampNs()),
            "triggerTime", Spelling.ms(triggeredNs), "activatePrice", "", "callbackRate", "",
            "icebergQuantity", null, "tpTriggerPrice", "0", "tpPrice", "0", "slTriggerPrice", "0", "slPrice", "0",
            "tpOrderType", ""));
        if (isTriggered) {
            algo.put("actualType", OrderRules.hasLimit(FuturesOrderType.of(order).type.value()) ? "LIMIT" : "MARKET");
        }
        if (order.terms().trailingDeltaBasisPoints() != 0) {
            algo.put("activatePrice", algo.get("triggerPrice"));
            algo.put("callbackRate", Decimals.format(order.terms().trailingDeltaBasisPoints(), 2));
        }
        return algo;
    }

    private static Map<String, Object> shared(final Instrument it, final OrderState order) {
        final Set<OrderFlag> flags = order.terms().flags();
        final Map<String, Object> fields = Json.object("symbol", MarketEndpoints.symbol(it), "side", order.side(),
            "positionSide", "BOTH", "price", it.priceText(order.priceTicks()), "timeInForce", timeInForce(order),
            "reduceOnly", order.onlyReduces(),
            "workingType", flags.contains(OrderFlag.TRIGGER_ON_MARK) ? "MARK_PRICE" : "CONTRACT_PRICE",
            "priceMatch", "NONE", "selfTradePreventionMode", order.terms().selfTradePrevention(),
            "goodTillDate", Spelling.ms(order.terms().expireTimeNs()), "updateTime", Spelling.ms(order.updatedNs()));
        NAMED_FLAGS.forEach(flag -> fields.putIfAbsent(flag.binanceName(), flags.contains(flag)));
        return fields;
    }

    private static String timeInForce(final OrderState order) {
        if (order.terms().type() == OrderType.LIMIT_MAKER) {
            return "GTX";
        }
        final String name = order.terms().timeInForce().name().replace("DAY", "GTC");
        final boolean endsWithPosition = "GTC".equals(name) && order.terms().flags().contains(OrderFlag.ENDS_WITH_POSITION);
        return endsWithPosition ? FuturesOrderParameters.WITH_POSITION : name;
    }

    private static String clientId(final OrderState order) {
        return ForcedOrder.of(order.terms().flags(), order.terms().labels()).map(kind -> switch (kind) {
            case LIQUIDATION, TAKEOVER -> "autoclose-" + order.orderId();
            case DELEVERAGING -> "adl_autoclose";
            case SETTLEMENT -> "settlement_autoclose-" + order.orderId();
            case BACKSTOP -> "backstop-" + order.orderId();
        }).orElseGet(() -> Spelling.clientOrderId(order.clientOrderId(), order.orderId()));
    }

    private static String quantity(final Instrument it, final OrderState order) {
        final boolean isUnknown = order.terms().flags().contains(OrderFlag.CLOSE_POSITION) && !order.isTriggered();
        return it.quantityText(isUnknown ? 0 : order.quantityLots());
    }

    private static String averagePrice(final Instrument it, final OrderState order) {
        return Holding.meanPriceText(it, order.executedQuote(), order.executedLots());
    }
}
