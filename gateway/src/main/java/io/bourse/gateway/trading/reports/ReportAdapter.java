package io.bourse.gateway.trading.reports;

import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OpenSessionDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderCancelledDecoder;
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

/** Encodes the reports of accounts as frames of the binary protocol. It allocates nothing, and is used by one thread. */
public final class ReportAdapter {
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

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final PreventedMatchDecoder prevented = new PreventedMatchDecoder();
    private final OrderAmendedDecoder amended = new OrderAmendedDecoder();
    private final OrderTriggeredDecoder triggered = new OrderTriggeredDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final OrderExpiredDecoder expired = new OrderExpiredDecoder();
    private final QuoteRejectedDecoder rejected = new QuoteRejectedDecoder();
    private final CommandResultDecoder result = new CommandResultDecoder();
    private final OrderAcceptedEncoder orderAccepted = new OrderAcceptedEncoder();
    private final FillEncoder fill = new FillEncoder();
    private final MatchPreventedEncoder matchPrevented = new MatchPreventedEncoder();
    private final OrderAmendedEncoder orderAmended = new OrderAmendedEncoder();
    private final OrderTriggeredEncoder orderTriggered = new OrderTriggeredEncoder();
    private final OrderClosedEncoder orderClosed = new OrderClosedEncoder();
    private final QuoteRejectedEncoder quoteRejected = new QuoteRejectedEncoder();
    private final RequestDoneEncoder requestDone = new RequestDoneEncoder();
    private final Frame frame = new Frame();
    private final Listener listener;
    private final OrderDescriptions descriptions = new OrderDescriptions();
    private DirectBuffer eventBuffer;
    private int eventOffset;
    /** Of the report that is being written. */
    private long accountId;
    private long number;

    /** Creates an adapter that passes the wanted reports to a listener. */
    public ReportAdapter(final Listener listener) {
        this.listener = listener;
    }

    /** Takes any event of the stream. A match gives a report to both accounts, first to the maker. */
    public void onEvent(final DirectBuffer buffer, final int offset) {
        eventBuffer = buffer;
        eventOffset = offset;
        switch (EventFrame.templateId(buffer, offset)) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> onAccepted(accepted.wrapAndApplyHeader(buffer, offset, header));
            case TradeDecoder.TEMPLATE_ID -> {
                onFill(trade.wrapAndApplyHeader(buffer, offset, header), true);
                onFill(trade, false);
            }
            case PreventedMatchDecoder.TEMPLATE_ID -> {
                onPrevented(prevented.wrapAndApplyHeader(buffer, offset, header), true);
                onPrevented(prevented, false);
            }
            case OrderAmendedDecoder.TEMPLATE_ID -> onAmended(amended.wrapAndApplyHeader(buffer, offset, header));
            case OrderTriggeredDecoder.TEMPLATE_ID -> onTriggered(triggered.wrapAndApplyHeader(buffer, offset, header));
            case OrderCancelledDecoder.TEMPLATE_ID -> onCancelled(cancelled.wrapAndApplyHeader(buffer, offset, header));
            case OrderExpiredDecoder.TEMPLATE_ID -> {
                if (OffBookFill.isIn(expired.wrapAndApplyHeader(buffer, offset, header))) {
                    onFilledOffBook(expired);
                } else {
                    onExpired(expired);
                }
            }
            case QuoteRejectedDecoder.TEMPLATE_ID -> onQuoteRejected(rejected.wrapAndApplyHeader(buffer, offset, header));
            case CommandResultDecoder.TEMPLATE_ID -> onResult(result.wrapAndApplyHeader(buffer, offset, header));
            default -> {
                // The other events have no report number.
            }
        }
    }

    private void onAccepted(final OrderAcceptedDecoder event) {
        if (!begin(event.accountId(), event.reportNumber())) {
            return;
        }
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
        publish(event.clientOrderId());
    }

    private void onFill(final TradeDecoder event, final boolean isMaker) {
        if (!begin(isMaker ? event.makerAccountId() : event.takerAccountId(),
            isMaker ? event.makerReportNumber() : event.takerReportNumber())) {
            return;
        }
        fill.wrapAndApplyHeader(frame.begin(FillEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(isMaker ? event.makerOrderId() : event.takerOrderId())
            .tradeId(event.tradeId())
            .price(event.priceTicks())
            .quantity(event.quantityLots())
            .quoteAmount(event.quoteAmount())
            .fee(isMaker ? event.makerFee() : event.takerFee())
            .feeAssetId(isMaker ? event.makerFeeAssetId() : event.takerFeeAssetId())
            .remaining(isMaker ? event.makerRemainingLots() : event.takerRemainingLots())
            .instrumentId(event.instrumentId())
            .side(side(event.takerSide(), isMaker))
            .isMaker(flag(isMaker));
        publishFill(description(isMaker));
    }

    private void onFilledOffBook(final OrderExpiredDecoder event) {
        if (!begin(event.accountId(), event.reportNumber())) {
            return;
        }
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
        publishFill(description());
    }

    private void onPrevented(final PreventedMatchDecoder event, final boolean isMaker) {
        if (!begin(isMaker ? event.makerAccountId() : event.takerAccountId(),
            isMaker ? event.makerReportNumber() : event.takerReportNumber())) {
            return;
        }
        matchPrevented.wrapAndApplyHeader(frame.begin(MatchPreventedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(isMaker ? event.makerOrderId() : event.takerOrderId())
            .price(event.priceTicks())
            .prevented(isMaker ? event.makerPreventedLots() : event.takerPreventedLots())
            .remaining(isMaker ? event.makerRemainingLots() : event.takerRemainingLots())
            .instrumentId(event.instrumentId())
            .side(side(event.takerSide(), isMaker))
            .isMaker(flag(isMaker));
        publish(ReportTail.append(frame, beginTail(description(isMaker)), event));
    }

    private void onAmended(final OrderAmendedDecoder event) {
        if (!begin(event.accountId(), event.reportNumber())) {
            return;
        }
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
        publish(event.clientOrderId());
    }

    private void onTriggered(final OrderTriggeredDecoder event) {
        if (!begin(event.accountId(), event.reportNumber())) {
            return;
        }
        orderTriggered.wrapAndApplyHeader(frame.begin(OrderTriggeredEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(event.orderId())
            .clientOrderId(OrderNumber.decode(event.clientOrderId()))
            .stopPrice(event.stopPriceTicks())
            .lastPrice(event.lastTradePriceTicks())
            .instrumentId(event.instrumentId())
            .side(Side.get(event.sideRaw()));
        publish(event.clientOrderId());
    }

    private void onCancelled(final OrderCancelledDecoder event) {
        if (!begin(event.accountId(), event.reportNumber())) {
            return;
        }
        orderClosed.wrapAndApplyHeader(frame.begin(OrderClosedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(event.orderId())
            .clientOrderId(OrderNumber.decode(event.clientOrderId()))
            .price(event.priceTicks())
            .remaining(event.remainingLots())
            .executed(event.executedLots())
            .instrumentId(event.instrumentId())
            .side(Side.get(event.sideRaw()))
            .status(OrderStatus.CANCELLED)
            .reason(event.reason().value());
        publish(event.clientOrderId());
    }

    private void onExpired(final OrderExpiredDecoder event) {
        if (!begin(event.accountId(), event.reportNumber())) {
            return;
        }
        orderClosed.wrapAndApplyHeader(frame.begin(OrderClosedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .orderId(event.orderId())
            .clientOrderId(OrderNumber.decode(event.clientOrderId()))
            .price(event.priceTicks())
            .remaining(event.remainingLots())
            .executed(event.executedLots())
            .instrumentId(event.instrumentId())
            .side(Side.get(event.sideRaw()))
            .status(OrderStatus.EXPIRED)
            .reason(event.reason().value());
        publish(event.clientOrderId());
    }

    private void onQuoteRejected(final QuoteRejectedDecoder event) {
        if (!begin(event.accountId(), event.reportNumber())) {
            return;
        }
        quoteRejected.wrapAndApplyHeader(frame.begin(QuoteRejectedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .quoteSetId(event.quoteSetId())
            .instrumentId(event.instrumentId())
            .code(event.reasonRaw())
            .side(Side.get(event.sideRaw()));
        publish(beginTail(OrderDescriptions.NONE));
    }

    private void onResult(final CommandResultDecoder event) {
        // A repeated request has no number, and the opening of a session repeats the account's last one.
        if (event.commandTemplateId() == OpenSessionDecoder.TEMPLATE_ID || !begin(event.accountId(), event.reportNumber())) {
            return;
        }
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
        publish(event.clientOrderId());
    }

    /** Selects the next report, and returns whether it is wanted. */
    private boolean begin(final long ofAccountId, final long reportNumber) {
        accountId = ofAccountId;
        number = reportNumber;
        return number != Report.UNNUMBERED && listener.wants(accountId, number);
    }

    private void publish(final Packed4Decoder clientOrderId) {
        publish(ReportTail.append(frame, beginTail(description()), clientOrderId));
    }

    private void publishFill(final int description) {
        if (description == OrderDescriptions.NONE) {
            fill.clientOrderId(0).quoteSetId(0).triggersProtection(flag(false));
        } else {
            final OrderDescriptionDecoder order = descriptions.read(eventBuffer, description);
            fill.clientOrderId(OrderNumber.decode(order.clientOrderId())).quoteSetId(order.quoteSetId())
                .triggersProtection(order.triggersProtection());
        }
        publish(beginTail(description));
    }

    private void publish(final int tailLength) {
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

    private int description(final boolean isMaker) {
        final int ofMaker = description();
        return isMaker || ofMaker == OrderDescriptions.NONE ? ofMaker : OrderDescriptions.end(eventBuffer, ofMaker);
    }

    private static Side side(final io.bourse.schema.Side takerSide, final boolean isMaker) {
        return (takerSide == io.bourse.schema.Side.BUY) != isMaker ? Side.BUY : Side.SELL;
    }

    private static short flag(final boolean is) {
        return (short) (is ? 1 : 0);
    }
}
