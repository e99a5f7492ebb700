package io.bourse.gateway.api.binance;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.NewOrder;
import io.bourse.gateway.trading.reports.OrderChange;
import io.bourse.gateway.trading.reports.OrderReport;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.request.Json;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.Side;

import java.util.Map;

/** Formats the change of a spot order as an {@code executionReport}. */
final class ExecutionReports {
    private ExecutionReports() {
    }

    /** {@code cancelId} is the client order id of a cancel that this gateway has sent for the order, or null. */
    static Map<String, Object> of(final Instrument instrument, final OrderReport report, final String cancelId) {
        final OrderState order = report.order();
        final Map<String, Object> message = withoutDetails(instrument, report);
        if (report.change() instanceof final OrderChange.Fill fill) {
            final Asset feeAsset = instrument.feeAsset(fill.feeAssetId(), order.side() == Side.BUY);
            message.putAll(Json.object("l", Spelling.quantity(instrument, fill.lots()),
                "L", Spelling.price(instrument, fill.priceTicks()), "Y", Spelling.quote(instrument, fill.quoteAmount()),
                "n", Spelling.amount(feeAsset, fill.fee()), "N", feeAsset.symbol(), "t", fill.tradeId(), "m", fill.isMaker()));
        } else if (order.status() == OrderStatus.CANCELLED) {
            message.put("c", cancelId == null ? clientOrderId(order) : cancelId);
            message.put("C", clientOrderId(order));
        } else if (!clientOrderId(order).equals(clientOrderId(report.before()))) {
            message.put("C", clientOrderId(report.before()));
        }
        return message;
    }

    private static Map<String, Object> withoutDetails(final Instrument instrument, final OrderReport report) {
        final OrderState order = report.order();
        final NewOrder terms = order.terms();
        final long timeMs = report.stamp().timeMs();
        final long listId = order.entry().orderListId();
        final long quantityLots = order.isByAmount() ? order.executedLots() : order.quantityLots();
        final boolean hasEnded = order.hasEnded() && !(report.isLastFill() && order.isByAmount());
        final Map<String, Object> message = Json.object(
            "e", "executionReport", "E", timeMs, "s", MarketEndpoints.symbol(instrument), "c", clientOrderId(order),
            "S", order.side().name(), "o", order.type().name(), "f", Spelling.timeInForce(terms.timeInForce().name()),
            "q", Spelling.quantity(instrument, quantityLots), "p", Spelling.price(instrument, order.priceTicks()),
            "P", Spelling.price(instrument, terms.stopPriceTicks()), "F", Spelling.quantity(instrument, terms.displayLots()),
            "g", listId == 0 ? -1 : listId, "C", "", "x", execution(report),
            "X", OrderTexts.status(report.isLastFill() ? OrderStatus.FILLED : order.status()), "r", "NONE", "i", order.orderId(),
            "l", Spelling.ZERO, "z", Spelling.quantity(instrument, order.executedLots()), "L", Spelling.ZERO,
            "n", "0", "N", null, "T", timeMs, "t", -1, "I", report.stamp().eventSequence(), "m", false,
            "w", order.isWorking() && !hasEnded, "M", false, "O", Spelling.ms(order.entry().timestampNs()),
            "Z", Spelling.quote(instrument, order.executedQuote()), "Y", Spelling.ZERO,
            "Q", Spelling.quote(instrument, terms.quoteAmount()), "V", terms.selfTradePrevention().name());
        if (terms.trailingDeltaBasisPoints() != 0) {
            message.put("d", terms.trailingDeltaBasisPoints());
        }
        terms.labels().forEach((label, value) -> message.put(label.binanceLetter(), value));
        return message;
    }

    private static String execution(final OrderReport report) {
        return switch (report.change()) {
            case OrderChange.Accepted _, OrderChange.Triggered _ -> "NEW";
            case OrderChange.Fill _ -> "TRADE";
            case OrderChange.Prevented _ -> "TRADE_PREVENTION";
            // A pending order of a list enters the market with an amendment.
            case OrderChange.Amended _ -> report.before().isPending() ? "NEW" : "REPLACED";
            case OrderChange.Closed it ->
                it.status() == OrderStatus.EXPIRED_IN_MATCH ? "TRADE_PREVENTION" : OrderTexts.status(it.status());
        };
    }

    private static String clientOrderId(final OrderState order) {
        return Spelling.clientOrderId(order.clientOrderId(), order.orderId());
    }
}
