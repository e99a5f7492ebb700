package io.bourse.gateway.api.binance;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.OrderResult;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.request.Json;
import io.bourse.persistence.query.History;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.Pricing;
import io.bourse.schema.Side;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Formats orders and trades for published client libraries. */
final class OrderTexts {
    private OrderTexts() {
    }

    /** A new order in the requested kind of response: ACK, RESULT, or FULL for null. */
    static Map<String, Object> created(final String kind, final OrderForm form, final OrderResult result) {
        final Instrument instrument = form.instrument();
        final OrderState order = OrderState.entered(form, result);
        final long timeMs = TimeUnit.NANOSECONDS.toMillis(result.timestampNs());
        final Map<String, Object> response = Json.object(
            "symbol", MarketEndpoints.symbol(instrument), "orderId", result.orderId(), "orderListId", -1,
            "clientOrderId", order.clientOrderId(), "transactTime", timeMs);
        if ("ACK".equals(kind)) {
            return response;
        }
        response.putAll(state(instrument, order));
        response.put("workingTime", order.isWorking() ? timeMs : -1);
        final Pricing pricing = order.terms().entry().pricing();
        if (pricing != Pricing.FIXED && result.priceTicks() != 0) {
            response.putAll(Json.object("pegPriceType", pricing.name(), "peggedPrice", response.get("price")));
        }
        if (!"RESULT".equals(kind)) {
            response.put("fills", result.fills().stream().map(fill -> {
                final Asset feeAsset = instrument.feeAsset(fill.feeAssetId(), form.side() == Side.BUY);
                return Json.object(
                    "price", Spelling.price(instrument, fill.priceTicks()), "qty",
                        Spelling.quantity(instrument, fill.quantityLots()),
                    "commission", Spelling.amount(feeAsset, fill.fee()), "commissionAsset", feeAsset.symbol(),
                    "tradeId", fill.tradeId());
            }).toList());
        }
        return response;
    }

    /** An order whose quantity was lowered. */
    static Map<String, Object> amended(
        final Instrument instrument, final OrderState order, final boolean isRenamed, final long executionId) {
        final NewOrder terms = order.terms();
        final String clientOrderId = Spelling.clientOrderId(order.clientOrderId(), order.orderId());
        return Json.object("transactTime", TimeUnit.NANOSECONDS.toMillis(order.updatedNs()), "executionId", executionId,
            "amendedOrder", Json.object(
                "symbol", MarketEndpoints.symbol(instrument), "orderId", order.orderId(),
                "orderListId", listId(order.entry().orderListId()), "origClientOrderId",
                isRenamed ? Spelling.clientOrderId(terms.clientOrderId(), order.orderId()) : clientOrderId,
                "clientOrderId", clientOrderId, "price", Spelling.price(instrument, order.priceTicks()),
                "qty", Spelling.quantity(instrument, order.quantityLots()),
                "executedQty", Spelling.quantity(instrument, order.executedLots()),
                "preventedQty", Spelling.quantity(instrument, order.preventedLots()), "quoteOrderQty", Spelling.ZERO,
                "cumulativeQuoteQty", Spelling.quote(instrument, order.executedQuote()),
                "status", status(order.status()),
                "timeInForce", Spelling.timeInForce(terms.timeInForce().name()), "type", terms.type().name(),
                "side", order.side().name(), "workingTime", TimeUnit.NANOSECONDS.toMillis(order.entry().timestampNs()),
                "selfTradePreventionMode", terms.selfTradePrevention().name()));
    }

    static Map<String, Object> cancelled(final Instrument instrument, final OrderState order) {
        final String clientOrderId = Spelling.clientOrderId(order.clientOrderId(), order.orderId());
        final Map<String, Object> response = Json.object("symbol", MarketEndpoints.symbol(instrument),
            "origClientOrderId", clientOrderId, "orderId", order.orderId(), "orderListId", listId(order.entry().orderListId()),
            "clientOrderId", clientOrderId, "transactTime", System.currentTimeMillis());
        response.putAll(state(instrument, order));
        return response;
    }

    /** A cancelled order with the client order id of its cancel, unless that is null. */
    static Map<String, Object> named(final Map<String, Object> cancelled, final String cancelId) {
        if (cancelId != null) {
            cancelled.put("clientOrderId", cancelId);
        }
        return cancelled;
    }

    static Map<String, Object> trade(final Instrument instrument, final History.OwnTradeRow trade) {
        final Asset feeAsset = instrument.feeAsset(trade.feeAssetId(), trade.isBuyer());
        return Json.object(
            "symbol", MarketEndpoints.symbol(instrument), "id", trade.tradeId(), "orderId", trade.orderId(),
            "orderListId", listId(trade.orderListId()), "price", Spelling.price(instrument, trade.priceTicks()),
            "qty", Spelling.quantity(instrument, trade.quantityLots()), "quoteQty",
                Spelling.quote(instrument, trade.quoteAmount()),
            "commission", Spelling.amount(feeAsset, trade.fee()), "commissionAsset", feeAsset.symbol(),
            "time", TimeUnit.NANOSECONDS.toMillis(trade.timestampNs()), "isBuyer", trade.isBuyer(),
            "isMaker", trade.isMaker(), "isBestMatch", true);
    }

    static Map<String, Object> order(final Instrument instrument, final OrderState order) {
        final boolean isWorking = order.isWorking();
        final long timeMs = TimeUnit.NANOSECONDS.toMillis(order.entry().timestampNs());
        final Map<String, Object> response = Json.object("symbol", MarketEndpoints.symbol(instrument),
            "orderId", order.orderId(), "orderListId", listId(order.entry().orderListId()),
            "clientOrderId", Spelling.clientOrderId(order.clientOrderId(), order.orderId()));
        response.putAll(state(instrument, order));
        response.putAll(Json.object("stopPrice", Spelling.price(instrument, order.terms().stopPriceTicks()),
            "icebergQty", Spelling.quantity(instrument, order.terms().displayLots()), "time", timeMs,
            "updateTime", TimeUnit.NANOSECONDS.toMillis(order.updatedNs()), "isWorking", isWorking,
            "workingTime", isWorking ? Math.max(timeMs, TimeUnit.NANOSECONDS.toMillis(order.triggeredNs())) : -1));
        return response;
    }

    static String status(final OrderStatus status) {
        return status == OrderStatus.CANCELLED ? "CANCELED" : status.name();
    }

    private static long listId(final long orderListId) {
        return orderListId == 0 ? -1 : orderListId;
    }

    static Map<String, Object> state(final Instrument instrument, final OrderState order) {
        final Map<String, Object> state = Json.object(
            "price", Spelling.price(instrument, order.priceTicks()),
            // An order by amount has no quantity except the executed one.
            "origQty", Spelling.quantity(instrument, order.quantityLots() == 0 ? order.executedLots() : order.quantityLots()),
            "executedQty", Spelling.quantity(instrument, order.executedLots()),
            "origQuoteOrderQty", Spelling.quote(instrument, order.terms().quoteAmount()),
            "cummulativeQuoteQty", Spelling.quote(instrument, order.executedQuote()),
            "status", status(order.status()),
            "timeInForce", Spelling.timeInForce(order.terms().timeInForce().name()), "type", order.terms().type(),
            "side", order.side(), "selfTradePreventionMode", order.terms().selfTradePrevention());
        if (order.terms().stopPriceTicks() != 0) {
            state.put("stopPrice", Spelling.price(instrument, order.terms().stopPriceTicks()));
        }
        if (order.terms().trailingDeltaBasisPoints() != 0) {
            state.put("trailingDelta", order.terms().trailingDeltaBasisPoints());
        }
        if (order.terms().displayLots() != 0) {
            state.put("icebergQty", Spelling.quantity(instrument, order.terms().displayLots()));
        }
        order.terms().labels().forEach((label, value) -> state.put(label.binanceName(), value));
        return state;
    }
}
