package io.bourse.gateway.api.rest;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.NewOrder;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.reports.OrderChange;
import io.bourse.gateway.trading.reports.OrderReport;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.trading.reports.Report;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.websocket.Update;
import io.bourse.schema.Side;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Formats the reports of an account as messages of the stream {@code user}. */
final class UserMessages {
    private final Catalogue catalogue;

    UserMessages(final Catalogue catalogue) {
        this.catalogue = catalogue;
    }

    /** The result is empty if the stream has no such message, or if the catalogue lacks its market or asset. */
    List<Update> of(final Report report) {
        return Stream.concat(fields(report).map(fields -> UserReader.update(report.stamp().number(), fields)).stream(),
            protection(report).map(fields -> UserReader.update(Report.UNNUMBERED, fields)).stream()).toList();
    }

    private static Optional<Map<String, Object>> protection(final Report report) {
        if (report instanceof final OrderReport it && it.triggersProtection()) {
            return Optional.of(message("protection", report, "quote_set", it.order().entry().quoteSetId()));
        }
        return Optional.empty();
    }

    private Optional<Map<String, Object>> fields(final Report report) {
        return switch (report) {
            case OrderReport it ->
                Optional.ofNullable(catalogue.instrument(it.order().instrumentId())).map(market -> change(it, market));
            // A response to a FIX or binary session uses a report number, which must not look like a gap.
            case Report.RequestDone _, Report.QuoteRejected _ -> Optional.of(message("session", report));
            case Report.Balance it -> asset(it.assetId()).map(asset -> message("balance", it, "asset", asset.symbol(),
                "available", asset.amountText(it.available()), "locked", asset.amountText(it.locked()),
                "cause", it.cause().name()));
            case Report.Transfer it -> asset(it.assetId()).map(asset -> message("transfer", it, "asset", asset.symbol(),
                "direction", it.isIncoming() ? "IN" : "OUT", "quantity", asset.amountText(it.amount())));
            case Report.Countdown it -> Optional.of(message("countdown", it,
                "cancel_time", it.deadlineNs() == 0 ? null : TimeUnit.NANOSECONDS.toMillis(it.deadlineNs())));
            case Report.Position it -> asset(it.entry().assetId()).map(asset -> position(it, asset));
            case Report.ListAccepted _, Report.CommandEnd _ -> Optional.empty();
        };
    }

    private static Map<String, Object> change(final OrderReport report, final Instrument market) {
        return switch (report.change()) {
            case OrderChange.Accepted _ -> accepted(report, market);
            case OrderChange.Fill it -> fill(report, market, it);
            case OrderChange.Closed it -> order("order", report, market, "client_order_id", orNull(it.clientOrderId()),
                "order_status", it.status().name(), "close_reason", it.reason().name(),
                "executed_quantity", market.quantityText(it.executedLots()),
                "filled_quantity", market.quantityText(it.executedLots()),
                "remaining_quantity", market.quantityText(it.remainingLots()));
            case OrderChange.Amended it -> amended(report, market, it);
            case OrderChange.Triggered it -> order("triggered", report, market, "client_order_id", orNull(it.clientOrderId()),
                "stop_price", market.priceText(it.stopPriceTicks()), "last_price", market.priceText(it.lastPriceTicks()));
            case OrderChange.Prevented it -> order("prevented", report, market, "prevented_match_id", it.matchId(),
                "is_maker", it.isMaker(), "stp_mode", it.mode().name(), "price", market.priceText(it.priceTicks()),
                "prevented_quantity", market.quantityText(it.lots()),
                "remaining_quantity", market.quantityText(it.remainingLots()));
        };
    }

    private static Map<String, Object> accepted(final OrderReport report, final Instrument market) {
        final OrderState order = report.order();
        final NewOrder terms = order.terms();
        final Map<String, Object> message = order("order", report, market, "client_order_id", orNull(order.clientOrderId()),
            "order_type", terms.type().name(), "time_in_force", terms.timeInForce().name(),
            "price", market.priceText(order.priceTicks()), "quantity", market.quantityText(order.quantityLots()),
            "order_status", order.status().name());
        if (terms.stopPriceTicks() > 0) {
            message.put("stop_price", market.priceText(terms.stopPriceTicks()));
        }
        if (terms.trailingDeltaBasisPoints() > 0) {
            message.put("trailing_delta", terms.trailingDeltaBasisPoints());
        }
        if (terms.displayLots() > 0) {
            message.put("display_quantity", market.quantityText(terms.displayLots()));
        }
        if (terms.expireTimeNs() > 0) {
            message.put("expire_time", TimeUnit.NANOSECONDS.toMillis(terms.expireTimeNs()));
        }
        message.putAll(new DeclaredTerms(terms.labels(), terms.flags()).fields());
        if (order.entry().orderListId() != 0) {
            message.put("order_list_id", Long.toString(order.entry().orderListId()));
            message.put("is_pending", order.isPending());
        }
        return message;
    }

    private static Map<String, Object> amended(final OrderReport report, final Instrument market, final OrderChange.Amended it) {
        final Map<String, Object> message = order("amended", report, market, "client_order_id", orNull(it.clientOrderId()),
            "price", market.priceText(it.priceTicks()), "quantity", market.quantityText(it.quantityLots()),
            "executed_quantity", market.quantityText(it.executedLots()),
            "filled_quantity", market.quantityText(it.executedLots()),
            "remaining_quantity", market.quantityText(it.remainingLots()), "keeps_priority", it.keepsPriority());
        final NewOrder terms = report.order().terms();
        if (terms.stopPriceTicks() > 0 && terms.trailingDeltaBasisPoints() == 0) {
            message.put("stop_price", market.priceText(terms.stopPriceTicks()));
        }
        return message;
    }

    private static Map<String, Object> fill(final OrderReport report, final Instrument market, final OrderChange.Fill fill) {
        final OrderState order = report.order();
        final Asset feeAsset = market.feeAsset(fill.feeAssetId(), order.side() == Side.BUY);
        final Map<String, Object> message = order("fill", report, market, "trade_id", fill.tradeId(), "is_maker", fill.isMaker(),
            "price", market.priceText(fill.priceTicks()), "quantity", market.quantityText(fill.lots()),
            "quote_quantity", market.quoteText(fill.quoteAmount()), "fee", feeAsset.amountText(fill.fee()),
            "fee_asset", feeAsset.symbol(), "remaining_quantity", market.quantityText(fill.remainingLots()));
        if (!order.isImplied() || !order.clientOrderId().isEmpty()) {
            message.put("client_order_id", orNull(order.clientOrderId()));
        }
        if (order.entry().quoteSetId() != 0) {
            message.put("quote_set", order.entry().quoteSetId());
        }
        return message;
    }

    private Map<String, Object> position(final Report.Position report, final Asset asset) {
        final Instrument market = catalogue.instrument(report.entry().after().instrumentId());
        final Map<String, Object> message = message("futures", report);
        message.putAll(Json.fields(FuturesResponses.Entry.of(asset, market, report.entry())));
        return message;
    }

    private Optional<Asset> asset(final int assetId) {
        return Optional.ofNullable(catalogue.asset(assetId));
    }

    private static Map<String, Object> order(
        final String kind, final OrderReport report, final Instrument market, final Object... fields) {
        final Map<String, Object> message = message(kind, report, "market", market.symbol(),
            "order_id", Long.toString(report.order().orderId()), "side", report.order().side().name());
        message.putAll(Json.object(fields));
        return message;
    }

    private static Map<String, Object> message(final String kind, final Report report, final Object... fields) {
        final Map<String, Object> message =
            Json.object("e", kind, "E", report.stamp().eventSequence(), "timestamp", report.stamp().timeMs());
        message.putAll(Json.object(fields));
        return message;
    }

    private static String orNull(final String clientOrderId) {
        return clientOrderId.isEmpty() ? null : clientOrderId;
    }
}
