package io.bourse.gateway.trading.reports;

import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderDescriptionDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.QuoteRejectedDecoder;
import io.bourse.schema.TradeDecoder;
import io.bourse.trading.FillEncoder;
import io.bourse.trading.MatchPreventedEncoder;
import io.bourse.trading.MessageHeaderEncoder;
import io.bourse.trading.OrderAcceptedEncoder;
import io.bourse.trading.OrderAmendedEncoder;
import io.bourse.trading.OrderClosedEncoder;
import io.bourse.trading.OrderStatus;
import io.bourse.trading.OrderTriggeredEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.QuoteRejectedEncoder;
import io.bourse.trading.RequestDoneEncoder;
import io.bourse.trading.SelfTradePrevention;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import io.bourse.wire.EventFrame;
import io.bourse.wire.LabelFields;
import io.bourse.wire.LabelTail;
import io.bourse.wire.OffBookFill;
import io.bourse.wire.OrderDescriptions;
import io.bourse.wire.OrderLabel;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/** Encodes the reports of accounts as frames of the binary protocol. Used by one thread. */
public final class ReportAdapter implements ReportListener {
    private static final OrderLabel[] LABELS = OrderLabel.values();
    /** Every report begins with its number and its time. */
    private static final int BLOCK = Frame.BODY + MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int NUMBER = BLOCK + FillEncoder.reportEncodingOffset();
    private static final int TIME = BLOCK + FillEncoder.timeNsEncodingOffset();

    /** Selects and receives the reports. */
    public interface Listener {
        /** Whether a report is to be encoded and passed to {@link #onReport}. */
        boolean wants(long accountId, long number);

        /** A report. The frame is followed by {@code tailLength} bytes of a {@link ReportTail}. */
        void onReport(long accountId, long number, Frame frame, int tailLength);
    }

    private final OrderAcceptedEncoder orderAccepted = new OrderAcceptedEncoder();
    private final FillEncoder fill = new FillEncoder();
    private final MatchPreventedEncoder matchPrevented = new MatchPreventedEncoder();
    private final OrderAmendedEncoder orderAmended = new OrderAmendedEncoder();
    private final OrderTriggeredEncoder orderTriggered = new OrderTriggeredEncoder();
    private final OrderClosedEncoder orderClosed = new OrderClosedEncoder();
    private final QuoteRejectedEncoder quoteRejected = new QuoteRejectedEncoder();
    private final RequestDoneEncoder requestDone = new RequestDoneEncoder();
    private final Frame frame = new Frame();
    private final ReportDecoder decoder;
    private final Listener listener;
    private final OrderDescriptions descriptions = new OrderDescriptions();
    private DirectBuffer eventBuffer;
    private int eventOffset;

    /** Creates an adapter that passes the wanted reports to a listener. */
    public ReportAdapter(final Listener listener) {
        this.listener = listener;
        decoder = new ReportDecoder((accountId, number) ->
            number != ReportDecoder.UNNUMBERED && listener.wants(accountId, number) ? this : ReportDecoder.NOBODY);
    }

    /** Takes any event of the stream. */
    public void onEvent(final DirectBuffer buffer, final int offset) {
        eventBuffer = buffer;
        eventOffset = offset;
        decoder.onEvent(buffer, offset);
    }

    private void append(final long accountId, final long number, final Packed4Decoder clientOrderId) {
        publish(accountId, number, ReportTail.append(frame, beginTail(description()), clientOrderId));
    }

    private void publish(final long accountId, final long number, final int tailLength) {
        frame.buffer().putLong(NUMBER, number, ByteOrder.LITTLE_ENDIAN);
        frame.buffer().putLong(TIME, EventFrame.timestampNs(eventBuffer, eventOffset), ByteOrder.LITTLE_ENDIAN);
        listener.onReport(accountId, number, frame, tailLength);
    }

    private int beginTail(final int description) {
        return ReportTail.write(frame, EventFrame.eventSequence(eventBuffer, eventOffset), eventBuffer, description);
    }

    private int description() {
        return OrderDescriptions.first(eventBuffer, eventOffset);
    }

    private int description(final Party party) {
        final int ofMaker = description();
        return party.isMaker() || ofMaker == OrderDescriptions.NONE ? ofMaker : OrderDescriptions.end(eventBuffer, ofMaker);
    }

    private void appendFill(final long accountId, final long number, final int description) {
        if (description == OrderDescriptions.NONE) {
            fill.clientOrderId(0).quoteSetId(0).triggersProtection(flag(false));
        } else {
            final OrderDescriptionDecoder order = descriptions.read(eventBuffer, description);
            fill.clientOrderId(OrderNumber.decode(order.clientOrderId())).quoteSetId(order.quoteSetId())
                .triggersProtection(order.triggersProtection());
        }
        publish(accountId, number, beginTail(description));
    }

    @Override
    public void onAccepted(final OrderAcceptedDecoder event) {
        orderAccepted.wrapAndApplyHeader(frame.begin(OrderAcceptedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(event.orderId())
            .clientOrderId(OrderNumber.decode(event.clientOrderId()))
            .price(event.priceTicks())
            .quantity(event.quantityLots())
            .quoteAmount(event.quoteAmount())
            .stopPrice(event.stopPriceTicks())
            .displayQuantity(event.displayLots())
            .expireTimeNs(event.expireTimeNs())
            .instrumentId(event.instrumentId())
            .trailingDeltaBasisPoints(event.trailingDeltaBasisPoints())
            .side(Side.get(event.sideRaw()))
            .orderType(OrderType.get(event.orderTypeRaw()))
            .timeInForce(TimeInForce.get(event.timeInForceRaw()))
            .selfTradePrevention(SelfTradePrevention.get(event.selfTradePreventionRaw()))
            .cancelOnDisconnect(event.cancelOnDisconnect())
            .quoteSetId(event.quoteSetId())
            .orderListId(event.orderListId())
            .isPending(event.isPending())
            .flags((short) LabelTail.flags(event));
        for (final OrderLabel label : LABELS) {
            LabelFields.ORDER_ACCEPTED.put(orderAccepted.buffer(), orderAccepted.offset(), label, LabelTail.get(event, label));
        }
        append(event.accountId(), event.reportNumber(), event.clientOrderId());
    }

    @Override
    public void onFill(final TradeDecoder event, final Party party) {
        fill.wrapAndApplyHeader(frame.begin(FillEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(party.orderId())
            .tradeId(event.tradeId())
            .price(event.priceTicks())
            .quantity(event.quantityLots())
            .quoteAmount(event.quoteAmount())
            .fee(party.fee(event))
            .feeAssetId(party.feeAssetId(event))
            .remaining(party.remainingLots())
            .instrumentId(event.instrumentId())
            .side(Side.get(party.side().value()))
            .isMaker(flag(party.isMaker()));
        appendFill(party.accountId(), party.reportNumber(), description(party));
    }

    @Override
    public void onFilledOffBook(final OrderExpiredDecoder event) {
        fill.wrapAndApplyHeader(frame.begin(FillEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(event.orderId())
            .tradeId(OffBookFill.id(event.orderId()))
            .price(event.priceTicks())
            .quantity(event.executedLots())
            .quoteAmount(OffBookFill.quoteAmount(event))
            .fee(0)
            .feeAssetId(OffBookFill.quoteAssetId(event))
            .remaining(0)
            .instrumentId(event.instrumentId())
            .side(Side.get(event.sideRaw()))
            .isMaker(flag(false));
        appendFill(event.accountId(), event.reportNumber(), description());
    }

    @Override
    public void onPrevented(final PreventedMatchDecoder event, final Party party) {
        matchPrevented.wrapAndApplyHeader(frame.begin(MatchPreventedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(party.orderId())
            .price(event.priceTicks())
            .prevented(party.preventedLots(event))
            .remaining(party.remainingLots())
            .instrumentId(event.instrumentId())
            .side(Side.get(party.side().value()))
            .isMaker(flag(party.isMaker()));
        publish(party.accountId(), party.reportNumber(), ReportTail.append(frame, beginTail(description(party)), event));
    }

    @Override
    public void onAmended(final OrderAmendedDecoder event) {
        orderAmended.wrapAndApplyHeader(frame.begin(OrderAmendedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(event.orderId())
            .clientOrderId(OrderNumber.decode(event.clientOrderId()))
            .price(event.priceTicks())
            .quantity(event.quantityLots())
            .remaining(event.remainingLots())
            .executed(event.executedLots())
            .instrumentId(event.instrumentId())
            .side(Side.get(event.sideRaw()))
            .keepsPriority(event.keepsPriority());
        append(event.accountId(), event.reportNumber(), event.clientOrderId());
    }

    @Override
    public void onTriggered(final OrderTriggeredDecoder event) {
        orderTriggered.wrapAndApplyHeader(frame.begin(OrderTriggeredEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(event.orderId())
            .clientOrderId(OrderNumber.decode(event.clientOrderId()))
            .stopPrice(event.stopPriceTicks())
            .lastPrice(event.lastTradePriceTicks())
            .instrumentId(event.instrumentId())
            .side(Side.get(event.sideRaw()));
        append(event.accountId(), event.reportNumber(), event.clientOrderId());
    }

    @Override
    public void onClosed(final ClosedOrder order) {
        orderClosed.wrapAndApplyHeader(frame.begin(OrderClosedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(order.orderId())
            .price(order.priceTicks())
            .remaining(order.remainingLots())
            .executed(order.executedLots())
            .instrumentId(order.instrumentId())
            .clientOrderId(OrderNumber.decode(order.clientOrderId()))
            .side(Side.get(order.side().value()))
            .status(order.status() == io.bourse.schema.OrderStatus.CANCELLED ? OrderStatus.CANCELLED : OrderStatus.EXPIRED)
            .reason(order.reason().value());
        append(order.accountId(), order.reportNumber(), order.clientOrderId());
    }

    @Override
    public void onQuoteRejected(final QuoteRejectedDecoder event) {
        quoteRejected.wrapAndApplyHeader(frame.begin(QuoteRejectedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .quoteSetId(event.quoteSetId())
            .instrumentId(event.instrumentId())
            .code(event.reasonRaw())
            .side(Side.get(event.sideRaw()));
        publish(event.accountId(), event.reportNumber(), beginTail(OrderDescriptions.NONE));
    }

    @Override
    public void onRequestDone(final CommandResultDecoder event) {
        requestDone.wrapAndApplyHeader(frame.begin(RequestDoneEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .request(event.correlationId())
            .orderId(event.orderStatus() == io.bourse.schema.OrderStatus.NULL_VAL ? 0 : event.subjectId())
            .clientOrderId(OrderNumber.decode(event.clientOrderId()))
            .executed(event.executedLots())
            .executedQuote(event.executedQuote())
            .remaining(event.remainingLots())
            .sendTimeNs(0)
            .receivedTimeNs(0)
            .sentTimeNs(0)
            .sessionId(event.clientSessionId())
            .count(event.count())
            .code(event.resultCodeRaw())
            .status(OrderStatus.get(event.orderStatusRaw()));
        append(event.accountId(), event.reportNumber(), event.clientOrderId());
    }

    private static short flag(final boolean is) {
        return (short) (is ? 1 : 0);
    }
}
