package io.bourse.gateway.v1;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.core.ClosedOrder;
import io.bourse.gateway.core.Party;
import io.bourse.gateway.core.ReportDecoder;
import io.bourse.gateway.core.ReportListener;
import io.bourse.gateway.request.Json;
import io.bourse.schema.BalanceChangedDecoder;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.DeadManTimerSetDecoder;
import io.bourse.schema.EventHeaderDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.PositionChangedDecoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.QuoteRejectedDecoder;
import io.bourse.schema.Side;
import io.bourse.schema.TradeDecoder;
import io.bourse.schema.TransferAppliedDecoder;
import io.bourse.wire.LabelTail;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.PackedAscii;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.core.ReportDecoder.UNNUMBERED;

/** Writes the reports of accounts that have a reader to the stream {@code user}. */
final class PrivateEventAdapter implements ReportListener, ReportDecoder.Readers {
    /** Removes the ids of filled orders at the end of the command: an order by amount has no remaining quantity all along. */
    private final List<Runnable> filled = new ArrayList<>();
    private final Catalogue catalogue;
    private final UserReports streams;

    PrivateEventAdapter(final Catalogue catalogue, final UserReports streams) {
        this.catalogue = catalogue;
        this.streams = streams;
    }

    @Override
    public ReportListener of(final long accountId, final long reportNumber) {
        return streams.hasReaders(accountId) ? this : ReportDecoder.NOBODY;
    }

    @Override
    public void onCommandEnd(final CommandResultDecoder result) {
        filled.forEach(Runnable::run);
        filled.clear();
    }

    @Override
    public void onAccepted(final OrderAcceptedDecoder event) {
        final Instrument instrument = catalogue.instrument(event.instrumentId());
        if (instrument == null) {
            return;
        }
        final Map<String, Object> report = order("order", event.header(), event.orderId(), instrument, event.side());
        name(report, event.accountId(), event.orderId(), text(event.clientOrderId()));
        report.put("order_type", event.orderType().name());
        report.put("time_in_force", event.timeInForce().name());
        report.put("price", instrument.priceText(event.priceTicks()));
        report.put("quantity", instrument.quantityText(event.quantityLots()));
        report.put("order_status", "NEW");
        if (event.stopPriceTicks() > 0) {
            report.put("stop_price", instrument.priceText(event.stopPriceTicks()));
        }
        if (event.trailingDeltaBasisPoints() > 0) {
            report.put("trailing_delta", event.trailingDeltaBasisPoints());
        }
        if (event.displayLots() > 0) {
            report.put("display_quantity", instrument.quantityText(event.displayLots()));
        }
        if (event.expireTimeNs() > 0) {
            report.put("expire_time", TimeUnit.NANOSECONDS.toMillis(event.expireTimeNs()));
        }
        LabelTail.of(event).forEach((label, value) -> report.put(label.field(), value));
        OrderFlag.of(LabelTail.flags(event)).forEach(flag -> report.put(flag.field(), true));
        if (event.orderListId() != 0) {
            report.put("order_list_id", Long.toString(event.orderListId()));
            report.put("is_pending", event.isPending() == 1);
        }
        streams.publish(event.accountId(), event.reportNumber(), report);
    }

    @Override
    public void onClosed(final ClosedOrder order) {
        final Instrument instrument = catalogue.instrument(order.instrumentId());
        if (instrument == null) {
            return;
        }
        streams.withClientOrderIds(order.accountId(), ids -> ids.remove(order.orderId()));
        final Map<String, Object> report = order("order", order.header(), order.orderId(), instrument, order.side());
        report.put("client_order_id", text(order.clientOrderId()));
        report.put("order_status", order.status().name());
        report.put("close_reason", order.reason().name());
        report.put("executed_quantity", instrument.quantityText(order.executedLots()));
        report.put("filled_quantity", instrument.quantityText(order.executedLots()));
        report.put("remaining_quantity", instrument.quantityText(order.remainingLots()));
        streams.publish(order.accountId(), order.reportNumber(), report);
    }

    @Override
    public void onAmended(final OrderAmendedDecoder event) {
        final Instrument instrument = catalogue.instrument(event.instrumentId());
        if (instrument == null) {
            return;
        }
        final Map<String, Object> report = order("amended", event.header(), event.orderId(), instrument, event.side());
        name(report, event.accountId(), event.orderId(), text(event.clientOrderId()));
        report.put("price", instrument.priceText(event.priceTicks()));
        report.put("quantity", instrument.quantityText(event.quantityLots()));
        report.put("executed_quantity", instrument.quantityText(event.executedLots()));
        report.put("filled_quantity", instrument.quantityText(event.executedLots()));
        report.put("remaining_quantity", instrument.quantityText(event.remainingLots()));
        report.put("keeps_priority", event.keepsPriority() == 1);
        streams.publish(event.accountId(), event.reportNumber(), report);
    }

    @Override
    public void onTriggered(final OrderTriggeredDecoder event) {
        final Instrument instrument = catalogue.instrument(event.instrumentId());
        if (instrument != null) {
            final Map<String, Object> report = order("triggered", event.header(), event.orderId(), instrument, event.side());
            report.put("client_order_id", text(event.clientOrderId()));
            report.put("stop_price", instrument.priceText(event.stopPriceTicks()));
            report.put("last_price", instrument.priceText(event.lastTradePriceTicks()));
            streams.publish(event.accountId(), event.reportNumber(), report);
        }
    }

    private void name(final Map<String, Object> report, final long accountId, final long orderId, final String clientOrderId) {
        report.put("client_order_id", clientOrderId);
        streams.withClientOrderIds(accountId, ids -> ids.put(orderId, clientOrderId));
    }

    @Override
    public void onFill(final TradeDecoder event, final Party party) {
        final Instrument instrument = catalogue.instrument(event.instrumentId());
        if (instrument == null) {
            return;
        }
        final Asset feeAsset = instrument.feeAsset(party.feeAssetId(event), party.side() == Side.BUY);
        final long orderId = party.orderId();
        final Map<String, Object> report = order("fill", event.header(), orderId, instrument, party.side());
        report.put("trade_id", event.tradeId());
        report.put("is_maker", party.isMaker());
        report.put("price", instrument.priceText(event.priceTicks()));
        report.put("quantity", instrument.quantityText(event.quantityLots()));
        report.put("quote_quantity", instrument.quoteText(event.quoteAmount()));
        report.put("fee", feeAsset.amountText(party.fee(event)));
        report.put("fee_asset", feeAsset.symbol());
        report.put("remaining_quantity", instrument.quantityText(party.remainingLots()));
        streams.withClientOrderIds(party.accountId(), ids -> {
            ids.addTo(report, orderId);
            if (party.remainingLots() == 0) {
                filled.add(() -> ids.remove(orderId));
            }
        });
        streams.publish(party.accountId(), party.reportNumber(), report);
    }

    @Override
    public void onPrevented(final PreventedMatchDecoder event, final Party party) {
        final Instrument instrument = catalogue.instrument(event.instrumentId());
        if (instrument == null) {
            return;
        }
        final Map<String, Object> report = order("prevented", event.header(), party.orderId(), instrument, party.side());
        report.put("prevented_match_id", event.preventedMatchId());
        report.put("is_maker", party.isMaker());
        report.put("stp_mode", event.selfTradePrevention().name());
        report.put("price", instrument.priceText(event.priceTicks()));
        report.put("prevented_quantity", instrument.quantityText(party.preventedLots(event)));
        report.put("remaining_quantity", instrument.quantityText(party.remainingLots()));
        streams.publish(party.accountId(), party.reportNumber(), report);
    }

    @Override
    public void onTransfer(final TransferAppliedDecoder event, final boolean isIncoming) {
        final Asset asset = catalogue.asset(event.assetId());
        if (asset != null) {
            streams.publish(isIncoming ? event.toAccountId() : event.accountId(), UNNUMBERED,
                report("transfer", event.header(),
                "asset", asset.symbol(), "direction", isIncoming ? "IN" : "OUT", "quantity", asset.amountText(event.amount())));
        }
    }

    @Override
    public void onPosition(final PositionChangedDecoder event) {
        final Asset asset = catalogue.asset(event.assetId());
        if (asset != null) {
            final Map<String, Object> report = report("futures", event.header());
            report.putAll(Json.fields(FuturesAnswers.Entry.of(asset, catalogue.instrument(event.instrumentId()),
                FuturesEntry.of(event))));
            streams.publish(event.accountId(), UNNUMBERED, report);
        }
    }

    @Override
    public void onCountdown(final DeadManTimerSetDecoder event) {
        streams.publish(event.accountId(), UNNUMBERED, report("countdown", event.header(),
            "cancel_time", event.deadlineNs() == 0 ? null : TimeUnit.NANOSECONDS.toMillis(event.deadlineNs())));
    }

    /** An answer to a FIX or binary session uses a report number, which must not look like a gap. */
    @Override
    public void onRequestDone(final CommandResultDecoder event) {
        streams.publish(event.accountId(), event.reportNumber(), report("session", event.header()));
    }

    @Override
    public void onQuoteRejected(final QuoteRejectedDecoder event) {
        streams.publish(event.accountId(), event.reportNumber(), report("session", event.header()));
    }

    @Override
    public void onBalance(final BalanceChangedDecoder event) {
        final Asset asset = catalogue.asset(event.assetId());
        if (asset == null) {
            return;
        }
        streams.publish(event.accountId(), UNNUMBERED, report("balance", event.header(),
            "asset", asset.symbol(),
            "available", asset.amountText(event.available()),
            "locked", asset.amountText(event.locked()),
            "cause", event.cause().name()));
    }

    private static Map<String, Object> order(
        final String kind, final EventHeaderDecoder event, final long orderId, final Instrument instrument, final Side side) {
        return report(kind, event, "market", instrument.symbol(), "order_id", Long.toString(orderId), "side", side.name());
    }

    private static Map<String, Object> report(final String kind, final EventHeaderDecoder event, final Object... fields) {
        final Map<String, Object> report =
            Json.object("e", kind, "E", event.eventSequence(), "timestamp", TimeUnit.NANOSECONDS.toMillis(event.timestampNs()));
        report.putAll(Json.object(fields));
        return report;
    }

    private static String text(final Packed4Decoder packed) {
        final String text = PackedAscii.unpack(packed);
        return text.isEmpty() ? null : text;
    }
}
