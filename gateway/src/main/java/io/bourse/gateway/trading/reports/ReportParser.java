package io.bourse.gateway.trading.reports;

import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.NewOrder;
import io.bourse.schema.CloseReason;
import io.bourse.schema.OrderDescriptionDecoder;
import io.bourse.schema.OrderStage;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.MatchPreventedDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.OrderAcceptedDecoder;
import io.bourse.trading.OrderAmendedDecoder;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.OrderTriggeredDecoder;
import io.bourse.trading.QuoteRejectedDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.wire.LabelFields;
import io.bourse.wire.OrderDescriptions;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;
import io.bourse.wire.PackedAscii;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Map;

/**
 * Reads the numbered reports from the frames that {@link ReportAdapter} writes for new and replayed events alike. A report has
 * its whole order, unless its event has no description. The order is then only implied. A parser is used by one thread.
 */
public final class ReportParser {
    private static final int BEGIN = Frame.BODY;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final byte[] bytes = new byte[Frame.MAX_LENGTH];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final OrderDescriptions descriptions = new OrderDescriptions();
    private ReportTail tail;

    /** Returns the next report of a reader, or null if there is none now. */
    public Report next(final ReportReader reader) {
        final int length = reader.read(bytes);
        return length == 0 ? null : parse(bytes, length, reader.tailLength());
    }

    /** Reads a frame and the tail behind it. */
    public Report parse(final byte[] frame, final int length, final int tailLength) {
        buffer.wrap(frame);
        tail = new ReportTail(buffer, length, tailLength);
        return switch (header.wrap(buffer, BEGIN).templateId()) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> of(new OrderAcceptedDecoder().wrapAndApplyHeader(buffer, BEGIN, header));
            case FillDecoder.TEMPLATE_ID -> of(new FillDecoder().wrapAndApplyHeader(buffer, BEGIN, header));
            case MatchPreventedDecoder.TEMPLATE_ID -> of(new MatchPreventedDecoder().wrapAndApplyHeader(buffer, BEGIN, header));
            case OrderAmendedDecoder.TEMPLATE_ID -> of(new OrderAmendedDecoder().wrapAndApplyHeader(buffer, BEGIN, header));
            case OrderTriggeredDecoder.TEMPLATE_ID -> of(new OrderTriggeredDecoder().wrapAndApplyHeader(buffer, BEGIN, header));
            case OrderClosedDecoder.TEMPLATE_ID -> of(new OrderClosedDecoder().wrapAndApplyHeader(buffer, BEGIN, header));
            case RequestDoneDecoder.TEMPLATE_ID -> of(new RequestDoneDecoder().wrapAndApplyHeader(buffer, BEGIN, header));
            case QuoteRejectedDecoder.TEMPLATE_ID -> of(new QuoteRejectedDecoder().wrapAndApplyHeader(buffer, BEGIN, header));
            default -> throw new IllegalStateException("unknown report " + header.templateId());
        };
    }

    private Report of(final OrderAcceptedDecoder it) {
        final Map<OrderLabel, Long> labels = LabelFields.ORDER_ACCEPTED.read(it.buffer(), it.offset(), it.actingVersion());
        final NewOrder terms = new NewOrder(OrderType.get(it.orderTypeRaw()), TimeInForce.get(it.timeInForceRaw()), it.price(),
            it.quantity(), it.quoteAmount(), it.stopPrice(), it.trailingDeltaBasisPoints(), it.displayQuantity(),
            it.expireTimeNs(), SelfTradePrevention.get(it.selfTradePreventionRaw()), 0, it.cancelOnDisconnect() == 1,
            tail.clientOrderId(it.clientOrderId()), NewOrder.Entry.NONE, labels, OrderFlag.of(it.flags()));
        final boolean isPending = it.isPending() == 1;
        final boolean isStop = it.stopPrice() != 0 || it.trailingDeltaBasisPoints() != 0;
        final OpenOrder order = new OpenOrder(it.orderId(), it.instrumentId(), Side.get(it.sideRaw()), terms, 0, 0, 0,
            it.quantity(), it.timeNs(), it.orderListId(), isPending, !isPending && !isStop, it.quoteSetId(), it.timeNs());
        return OrderReport.of(stamp(it.report(), it.timeNs()), new OrderChange.Accepted(), OrderState.of(order, it.report()));
    }

    private Report of(final FillDecoder it) {
        final OrderChange fill = new OrderChange.Fill(it.tradeId(), it.price(), it.quantity(), it.quoteAmount(), it.fee(),
            it.feeAssetId(), it.remaining(), it.isMaker() == 1, it.triggersProtection() == 1);
        return change(stamp(it.report(), it.timeNs()), fill,
            OrderState.implied(it.orderId(), it.instrumentId(), Side.get(it.sideRaw()), "", it.quantity() + it.remaining()));
    }

    private Report of(final MatchPreventedDecoder it) {
        final OrderChange prevented = new OrderChange.Prevented(
            tail.preventedMatchId(), tail.preventionMode(), it.price(), it.prevented(), it.remaining(), it.isMaker() == 1);
        return change(stamp(it.report(), it.timeNs()), prevented,
            OrderState.implied(it.orderId(), it.instrumentId(), Side.get(it.sideRaw()), "", it.prevented() + it.remaining()));
    }

    private Report of(final OrderAmendedDecoder it) {
        final String name = tail.clientOrderId(it.clientOrderId());
        return change(stamp(it.report(), it.timeNs()),
            new OrderChange.Amended(name, it.price(), it.quantity(), it.executed(), it.remaining(), it.keepsPriority() == 1),
            OrderState.implied(it.orderId(), it.instrumentId(), Side.get(it.sideRaw()), name, it.quantity()));
    }

    private Report of(final OrderTriggeredDecoder it) {
        final String name = tail.clientOrderId(it.clientOrderId());
        return change(stamp(it.report(), it.timeNs()), new OrderChange.Triggered(name, it.stopPrice(), it.lastPrice()),
            OrderState.implied(it.orderId(), it.instrumentId(), Side.get(it.sideRaw()), name, 0));
    }

    private Report of(final OrderClosedDecoder it) {
        final String name = tail.clientOrderId(it.clientOrderId());
        final CloseReason reason = CloseReason.get(it.reason());
        final OrderStatus expiry =
            reason == CloseReason.SELF_TRADE_PREVENTION ? OrderStatus.EXPIRED_IN_MATCH : OrderStatus.EXPIRED;
        final OrderStatus status = it.status() == io.bourse.trading.OrderStatus.CANCELLED ? OrderStatus.CANCELLED : expiry;
        return change(stamp(it.report(), it.timeNs()),
            new OrderChange.Closed(name, status, reason, it.price(), it.executed(), it.remaining()),
            OrderState.implied(it.orderId(), it.instrumentId(), Side.get(it.sideRaw()), name, it.executed() + it.remaining()));
    }

    private Report of(final RequestDoneDecoder it) {
        return new Report.RequestDone(stamp(it.report(), it.timeNs()), it.sessionId(), it.request(), ResultCode.get(it.code()),
            it.orderId(), tail.clientOrderId(it.clientOrderId()), it.count());
    }

    private Report of(final QuoteRejectedDecoder it) {
        return new Report.QuoteRejected(stamp(it.report(), it.timeNs()), it.quoteSetId(), it.instrumentId(),
            Side.get(it.sideRaw()), ResultCode.get(it.code()));
    }

    private Report change(final Report.Stamp stamp, final OrderChange change, final OrderState implied) {
        final OrderDescriptionDecoder description = tail.description(descriptions);
        if (description == null) {
            return OrderReport.of(stamp, change, implied);
        }
        return OrderReport.of(stamp, change, OrderState.of(before(change, implied, description), stamp.number() - 1));
    }

    /** Takes a change back from a description. Nothing shows the price and quantity before an amend, so they stay. */
    private static OpenOrder before(final OrderChange change, final OrderState implied, final OrderDescriptionDecoder it) {
        final String name = PackedAscii.unpack(it.isRenamed() == 1 ? it.formerClientOrderId() : it.clientOrderId());
        final NewOrder terms = new NewOrder(it.orderType(), it.timeInForce(), it.priceTicks(), it.quantityLots(),
            it.quoteAmount(), it.stopPriceTicks(), it.trailingDeltaBasisPoints(), it.displayLots(), it.expireTimeNs(),
            it.selfTradePrevention(), it.sessionId(), it.cancelOnDisconnect() == 1, name, NewOrder.Entry.NONE,
            OrderLabel.read(label -> it.labels(label.ordinal())), OrderFlag.of(it.labels(OrderFlag.SLOT)));
        final long executedLots = it.executedLots() - (change instanceof final OrderChange.Fill fill ? fill.lots() : 0);
        final long executedQuote = it.executedQuote() - (change instanceof final OrderChange.Fill fill ? fill.quoteAmount() : 0);
        final long preventedLots = it.preventedLots() - (change instanceof final OrderChange.Prevented match ? match.lots() : 0);
        return new OpenOrder(implied.orderId(), implied.instrumentId(), implied.side(), terms, executedLots, executedQuote,
            preventedLots, Math.max(0, it.quantityLots() - executedLots - preventedLots), it.timestampNs(), it.orderListId(),
            it.stage() == OrderStage.PENDING, it.stage() == OrderStage.WORKING, it.quoteSetId(), it.timestampNs());
    }

    private Report.Stamp stamp(final long number, final long timeNs) {
        return new Report.Stamp(number, tail.eventSequence(), timeNs);
    }
}
