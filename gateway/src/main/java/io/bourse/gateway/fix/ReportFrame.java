package io.bourse.gateway.fix;

import io.bourse.client.Instrument;
import io.bourse.gateway.session.ReportReader;
import io.bourse.schema.OrderType;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.MatchPreventedDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.OrderAcceptedDecoder;
import io.bourse.trading.OrderAmendedDecoder;
import io.bourse.trading.OrderClosedDecoder;
import io.bourse.trading.OrderStatus;
import io.bourse.trading.OrderTriggeredDecoder;
import io.bourse.trading.QuoteRejectedDecoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.wire.OrderFlag;
import io.bourse.wire.OrderLabel;
import io.bourse.wire.PackedAscii;
import org.agrona.concurrent.UnsafeBuffer;
import quickfix.field.OrdStatus;

/** The report of the binary protocol that was read last, and its effect on an order. Only the decoder of its type is valid. */
final class ReportFrame {
    private static final int BEGIN = ReportReader.MESSAGE_OFFSET;

    final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    final FillDecoder fill = new FillDecoder();
    final MatchPreventedDecoder prevented = new MatchPreventedDecoder();
    final OrderAmendedDecoder amended = new OrderAmendedDecoder();
    final OrderClosedDecoder closed = new OrderClosedDecoder();
    final RequestDoneDecoder done = new RequestDoneDecoder();
    final QuoteRejectedDecoder rejected = new QuoteRejectedDecoder();
    private final OrderTriggeredDecoder triggered = new OrderTriggeredDecoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Packed4Decoder text = new Packed4Decoder();
    private final byte[] bytes = new byte[ReportReader.LENGTH_MAX];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private long number;
    private long timeNs;
    private long orderId;
    /** Offset of a client order id that is not a number; 0 for none. */
    private int textOffset;

    /** Reads the next report. Returns false if there is none now. */
    boolean read(final ReportReader reader) {
        final int length = reader.read(bytes);
        if (length == 0) {
            return false;
        }
        number = reader.nextNumber() - 1;
        textOffset = reader.textLength() == 0 ? 0 : length;
        header.wrap(buffer, BEGIN);
        switch (header.templateId()) {
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                note(accepted.wrapAndApplyHeader(buffer, BEGIN, header).timeNs(), accepted.orderId());
            case FillDecoder.TEMPLATE_ID -> note(fill.wrapAndApplyHeader(buffer, BEGIN, header).timeNs(), fill.orderId());
            case MatchPreventedDecoder.TEMPLATE_ID ->
                note(prevented.wrapAndApplyHeader(buffer, BEGIN, header).timeNs(), prevented.orderId());
            case OrderAmendedDecoder.TEMPLATE_ID ->
                note(amended.wrapAndApplyHeader(buffer, BEGIN, header).timeNs(), amended.orderId());
            case OrderTriggeredDecoder.TEMPLATE_ID ->
                note(triggered.wrapAndApplyHeader(buffer, BEGIN, header).timeNs(), triggered.orderId());
            case OrderClosedDecoder.TEMPLATE_ID ->
                note(closed.wrapAndApplyHeader(buffer, BEGIN, header).timeNs(), closed.orderId());
            case RequestDoneDecoder.TEMPLATE_ID -> note(done.wrapAndApplyHeader(buffer, BEGIN, header).timeNs(), 0);
            case QuoteRejectedDecoder.TEMPLATE_ID -> note(rejected.wrapAndApplyHeader(buffer, BEGIN, header).timeNs(), 0);
            default -> throw new IllegalStateException("unknown report " + header.templateId());
        }
        return true;
    }

    private void note(final long reportTimeNs, final long reportOrderId) {
        timeNs = reportTimeNs;
        orderId = reportOrderId;
    }

    int templateId() {
        return header.templateId();
    }

    /** Its number among the reports of the account. */
    long number() {
        return number;
    }

    /** The reports of one command have one time. */
    long timeNs() {
        return timeNs;
    }

    /** The order that it enters or changes; 0 for none. */
    long orderId() {
        return orderId;
    }

    boolean isAccepted() {
        return templateId() == OrderAcceptedDecoder.TEMPLATE_ID;
    }

    boolean isFill() {
        return templateId() == FillDecoder.TEMPLATE_ID;
    }

    /** The instrument that is needed to describe an accepted order or a rejected quote; 0 for other reports. */
    int instrumentId() {
        return switch (templateId()) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> accepted.instrumentId();
            case QuoteRejectedDecoder.TEMPLATE_ID -> rejected.instrumentId();
            default -> 0;
        };
    }

    /** The client order id of the report, given its numeric field; empty for none. */
    String clientOrderId(final long numericId) {
        if (textOffset != 0) {
            text.wrap(buffer, textOffset);
            return PackedAscii.unpack(text);
        }
        return numericId == 0 ? "" : Long.toString(numericId);
    }

    /** The order that an OrderAccepted enters. */
    FixOrder newOrder(final Instrument instrument) {
        final FixOrder order = new FixOrder(orderId, instrument, clientOrderId(accepted.clientOrderId()),
            Side.get(accepted.sideRaw()), OrderType.get(accepted.orderTypeRaw()), TimeInForce.get(accepted.timeInForceRaw()),
            accepted.price(), accepted.stopPrice(), accepted.quantity(), number);
        order.displayLots = accepted.displayQuantity();
        order.expireTimeNs = accepted.expireTimeNs();
        order.cancelsOnDisconnect = accepted.cancelOnDisconnect() == 1;
        order.trailingDeltaBasisPoints = accepted.trailingDeltaBasisPoints();
        order.prevention = SelfTradePrevention.get(accepted.selfTradePreventionRaw());
        order.quoteSetId = accepted.quoteSetId();
        order.flags = OrderFlag.of(accepted.flags());
        order.labels = OrderLabel.read(label -> switch (label) {
            case STRATEGY_ID -> accepted.strategyId();
            case STRATEGY_TYPE -> accepted.strategyType();
        });
        return order;
    }

    /** Changes an order as the report says. A fill does not show whether it has ended an order by amount. */
    void applyTo(final FixOrder order) {
        switch (templateId()) {
            case FillDecoder.TEMPLATE_ID -> {
                order.onFill(number, fill.quantity(), fill.quoteAmount());
                if (fill.remaining() == 0 && !order.isByAmount) {
                    order.endStatus = OrdStatus.FILLED;
                }
            }
            case MatchPreventedDecoder.TEMPLATE_ID -> order.onPrevented(number, prevented.prevented());
            case OrderAmendedDecoder.TEMPLATE_ID -> {
                final String clientOrderId = clientOrderId(amended.clientOrderId());
                order.priceTicks = amended.price();
                order.quantityLots = amended.executed() + amended.remaining();
                // The exchange keeps no ClOrdID for a quote.
                order.clientOrderId = clientOrderId.isEmpty() ? order.clientOrderId : clientOrderId;
            }
            case OrderClosedDecoder.TEMPLATE_ID ->
                order.endStatus = closed.status() == OrderStatus.CANCELLED ? OrdStatus.CANCELED : OrdStatus.EXPIRED;
            default -> {
                // A trigger changes nothing that FIX reports.
            }
        }
        order.onReported(number);
    }
}
