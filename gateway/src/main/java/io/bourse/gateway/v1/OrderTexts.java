package io.bourse.gateway.v1;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.NewOrder;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.identity.Principal;
import io.bourse.gateway.request.Json;
import io.bourse.persistence.query.History;

import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Formats orders for clients, with the same fields for orders from the engine and from PostgreSQL. */
final class OrderTexts {
    static final AnswerSchema ORDER = AnswerSchema.of("order_id", "user_id", "market", "timestamp", "side", "order_type",
        "time_in_force", "order_status", "price", "quantity", "executed_quantity", "executed_quote_quantity",
        "remaining_quantity", "filled_quantity", "filled_quote_quantity").optional("client_order_id", "quote_quantity",
        "stop_price", "trailing_delta", "triggered", "display_quantity", "expire_time", "stp_mode", "prevented_quantity",
        "order_list_id", "is_pending", "close_reason", "updated");
    static final AnswerSchema TRADE = AnswerSchema.of("trade_id", "order_id", "market", "side", "is_maker", "price",
        "quantity", "quote_quantity", "fee", "fee_asset", "timestamp");

    private OrderTexts() {
    }

    static Map<String, Object> open(
        final Principal principal, final Instrument instrument, final ClusterRequests.OpenOrder order) {
        final NewOrder terms = order.terms();
        final Map<String, Object> texts = order(principal, instrument, order.orderId(), terms.clientOrderId(),
            order.timestampNs());
        texts.put("side", order.side().name());
        texts.put("order_type", terms.type().name());
        texts.put("time_in_force", terms.timeInForce().name());
        texts.put("order_status", order.executedLots() == 0 ? "NEW" : "PARTIALLY_FILLED");
        amounts(texts, instrument, terms.priceTicks(), terms.quantityLots(), order.executedLots(), order.executedQuote(),
            order.remainingLots());
        terms(texts, instrument, new History.OrderTerms(terms.stopPriceTicks(), terms.trailingDeltaBasisPoints(), 0,
            terms.displayLots(), terms.expireTimeNs(), terms.selfTradePrevention().name(), order.preventedLots(),
            order.orderListId()));
        if (order.orderListId() != 0) {
            texts.put("is_pending", order.isPending());
        }
        return texts;
    }

    static Map<String, Object> past(
        final Principal principal, final Instrument instrument, final History.OrderRow order) {
        final Map<String, Object> texts = order(principal, instrument, order.orderId(), order.clientOrderId(),
            order.timestampNs());
        texts.put("side", order.side());
        texts.put("order_type", order.orderType());
        texts.put("time_in_force", order.timeInForce());
        texts.put("order_status", order.status());
        if (order.closeReason() != null && !order.closeReason().isEmpty()) {
            texts.put("close_reason", order.closeReason());
        }
        // A past order has no remaining quantity.
        amounts(texts, instrument, order.priceTicks(), order.quantityLots(), order.executedLots(), order.executedQuote(),
            order.isOpen() ? order.quantityLots() - order.executedLots() - order.terms().preventedLots() : 0);
        if (order.quoteAmount() != 0) {
            texts.put("quote_quantity", instrument.quoteText(order.quoteAmount()));
        }
        terms(texts, instrument, order.terms());
        texts.put("updated", TimeUnit.NANOSECONDS.toMillis(order.updatedNs()));
        return texts;
    }

    private static Map<String, Object> order(
        final Principal principal, final Instrument instrument, final long orderId, final String clientOrderId,
        final long timestampNs) {
        return Json.object(
            "order_id", Long.toString(orderId),
            "client_order_id", clientOrderId == null || clientOrderId.isEmpty() ? null : clientOrderId,
            "user_id", principal.userId(),
            "market", instrument.symbol(),
            "timestamp", TimeUnit.NANOSECONDS.toMillis(timestampNs));
    }

    private static void amounts(
        final Map<String, Object> texts, final Instrument instrument, final long priceTicks, final long quantityLots,
        final long executedLots, final long executedQuote, final long remainingLots) {
        texts.put("price", instrument.priceText(priceTicks));
        texts.put("quantity", instrument.quantityText(quantityLots));
        texts.put("executed_quantity", instrument.quantityText(executedLots));
        texts.put("executed_quote_quantity", instrument.quoteText(executedQuote));
        texts.put("remaining_quantity", instrument.quantityText(remainingLots));
        // Field names of the original API.
        texts.put("filled_quantity", instrument.quantityText(executedLots));
        texts.put("filled_quote_quantity", instrument.quoteText(executedQuote));
    }

    static Map<String, Object> trade(final Instrument instrument, final History.OwnTradeRow trade) {
        final Asset feeAsset = instrument.feeAsset(trade.feeAssetId(), trade.isBuyer());
        return Json.object(
            "trade_id", trade.tradeId(),
            "order_id", Long.toString(trade.orderId()),
            "market", instrument.symbol(),
            "side", trade.isBuyer() ? "BUY" : "SELL",
            "is_maker", trade.isMaker(),
            "price", instrument.priceText(trade.priceTicks()),
            "quantity", instrument.quantityText(trade.quantityLots()),
            "quote_quantity", instrument.quoteText(trade.quoteAmount()),
            "fee", feeAsset.amountText(trade.fee()),
            "fee_asset", feeAsset.symbol(),
            "timestamp", TimeUnit.NANOSECONDS.toMillis(trade.timestampNs()));
    }

    /** Adds the optional terms that the order has. */
    private static void terms(
        final Map<String, Object> texts, final Instrument instrument, final History.OrderTerms terms) {
        if (terms.stopPriceTicks() != 0) {
            texts.put("stop_price", instrument.priceText(terms.stopPriceTicks()));
        }
        if (terms.trailingDeltaBasisPoints() != 0) {
            texts.put("trailing_delta", terms.trailingDeltaBasisPoints());
        }
        if (terms.triggeredNs() != 0) {
            texts.put("triggered", TimeUnit.NANOSECONDS.toMillis(terms.triggeredNs()));
        }
        if (terms.displayLots() != 0) {
            texts.put("display_quantity", instrument.quantityText(terms.displayLots()));
        }
        if (terms.expireTimeNs() != 0) {
            texts.put("expire_time", TimeUnit.NANOSECONDS.toMillis(terms.expireTimeNs()));
        }
        if (!"NONE".equals(terms.selfTradePrevention())) {
            texts.put("stp_mode", terms.selfTradePrevention());
        }
        if (terms.preventedLots() != 0) {
            texts.put("prevented_quantity", instrument.quantityText(terms.preventedLots()));
        }
        if (terms.orderListId() != 0) {
            texts.put("order_list_id", Long.toString(terms.orderListId()));
        }
    }
}
