package io.bourse.gateway.session;

import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OpenSessionDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderCancelledDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.QuoteRejectedDecoder;
import io.bourse.schema.TradeDecoder;
import io.bourse.trading.FillEncoder;
import io.bourse.trading.MatchPreventedEncoder;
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
import org.agrona.DirectBuffer;

/** Converts events of the cluster to the reports of accounts. Used by one thread. */
final class ReportAdapter {
    /** Selects and receives the reports. */
    interface Listener {
        /** Whether a report is to be encoded and passed to {@link #onReport}. */
        boolean wants(long accountId, long number);

        /** A report. The frame is followed by {@code textLength} bytes of a client order id. */
        void onReport(long accountId, long number, Frame frame, int textLength);
    }

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final PreventedMatchDecoder prevented = new PreventedMatchDecoder();
    private final OrderAmendedDecoder amended = new OrderAmendedDecoder();
    private final OrderTriggeredDecoder triggered = new OrderTriggeredDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final OrderExpiredDecoder expired = new OrderExpiredDecoder();
    private final CommandResultDecoder result = new CommandResultDecoder();

    private final OrderAcceptedEncoder orderAccepted = new OrderAcceptedEncoder();
    private final FillEncoder fill = new FillEncoder();
    private final MatchPreventedEncoder matchPrevented = new MatchPreventedEncoder();
    private final OrderAmendedEncoder orderAmended = new OrderAmendedEncoder();
    private final OrderTriggeredEncoder orderTriggered = new OrderTriggeredEncoder();
    private final OrderClosedEncoder orderClosed = new OrderClosedEncoder();
    private final QuoteRejectedDecoder rejected = new QuoteRejectedDecoder();
    private final QuoteRejectedEncoder quoteRejected = new QuoteRejectedEncoder();
    private final RequestDoneEncoder requestDone = new RequestDoneEncoder();
    private final Frame frame = new Frame();
    private final Listener listener;

    ReportAdapter(final Listener listener) {
        this.listener = listener;
    }

    void onEvent(final DirectBuffer buffer, final int offset) {
        switch (EventFrame.templateId(buffer, offset)) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> onAccepted(accepted.wrapAndApplyHeader(buffer, offset, header));
            case TradeDecoder.TEMPLATE_ID -> onTrade(trade.wrapAndApplyHeader(buffer, offset, header));
            case PreventedMatchDecoder.TEMPLATE_ID -> onPrevented(prevented.wrapAndApplyHeader(buffer, offset, header));
            case OrderAmendedDecoder.TEMPLATE_ID -> onAmended(amended.wrapAndApplyHeader(buffer, offset, header));
            case OrderTriggeredDecoder.TEMPLATE_ID -> onTriggered(triggered.wrapAndApplyHeader(buffer, offset, header));
            case OrderCancelledDecoder.TEMPLATE_ID -> onCancelled(cancelled.wrapAndApplyHeader(buffer, offset, header));
            case OrderExpiredDecoder.TEMPLATE_ID -> onExpired(expired.wrapAndApplyHeader(buffer, offset, header));
            case QuoteRejectedDecoder.TEMPLATE_ID -> onQuoteRejected(rejected.wrapAndApplyHeader(buffer, offset, header));
            case CommandResultDecoder.TEMPLATE_ID -> onResult(result.wrapAndApplyHeader(buffer, offset, header));
            default -> {
                // Other events are not reported.
            }
        }
    }

    private void append(final long accountId, final long number) {
        listener.onReport(accountId, number, frame, 0);
    }

    /** A client order id that is not a number is stored behind the frame, for FIX. */
    private void append(final long accountId, final long number, final Packed4Decoder clientOrderId) {
        if (clientOrderId.word0() == 0 || OrderNumber.decode(clientOrderId) != 0) {
            listener.onReport(accountId, number, frame, 0);
        } else {
            frame.buffer().putBytes(
                frame.length(), clientOrderId.buffer(), clientOrderId.offset(), Packed4Decoder.ENCODED_LENGTH);
            listener.onReport(accountId, number, frame, Packed4Decoder.ENCODED_LENGTH);
        }
    }

    private void onAccepted(final OrderAcceptedDecoder event) {
        if (!listener.wants(event.accountId(), event.reportNumber())) {
            return;
        }
        orderAccepted.wrapAndApplyHeader(frame.begin(OrderAcceptedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .report(event.reportNumber())
            .timeNs(event.header().timestampNs())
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
            .isPending(event.isPending());
        append(event.accountId(), event.reportNumber(), event.clientOrderId());
    }

    private void onTrade(final TradeDecoder event) {
        if (listener.wants(event.makerAccountId(), event.makerReportNumber())) {
            onFill(event, event.makerReportNumber(), event.makerOrderId(), event.makerFee(), event.makerRemainingLots(), true);
            append(event.makerAccountId(), event.makerReportNumber());
        }
        if (listener.wants(event.takerAccountId(), event.takerReportNumber())) {
            onFill(event, event.takerReportNumber(), event.takerOrderId(), event.takerFee(), event.takerRemainingLots(), false);
            append(event.takerAccountId(), event.takerReportNumber());
        }
    }

    private void onFill(
        final TradeDecoder event, final long number, final long orderId, final long fee, final long remaining,
        final boolean isMaker) {
        fill.wrapAndApplyHeader(frame.begin(FillEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .report(number)
            .timeNs(event.header().timestampNs())
            .orderId(orderId)
            .tradeId(event.tradeId())
            .price(event.priceTicks())
            .quantity(event.quantityLots())
            .quoteAmount(event.quoteAmount())
            .fee(fee)
            .feeAssetId(isMaker ? event.makerFeeAssetId() : event.takerFeeAssetId())
            .remaining(remaining)
            .instrumentId(event.instrumentId())
            .side(side(event.takerSideRaw(), isMaker))
            .isMaker(flag(isMaker));
    }

    private void onPrevented(final PreventedMatchDecoder event) {
        if (listener.wants(event.makerAccountId(), event.makerReportNumber())) {
            onPrevented(event, event.makerReportNumber(), event.makerOrderId(), event.makerPreventedLots(),
                event.makerRemainingLots(), true);
            append(event.makerAccountId(), event.makerReportNumber());
        }
        if (listener.wants(event.takerAccountId(), event.takerReportNumber())) {
            onPrevented(event, event.takerReportNumber(), event.takerOrderId(), event.takerPreventedLots(),
                event.takerRemainingLots(), false);
            append(event.takerAccountId(), event.takerReportNumber());
        }
    }

    private void onPrevented(
        final PreventedMatchDecoder event, final long number, final long orderId, final long lots, final long remaining,
        final boolean isMaker) {
        matchPrevented.wrapAndApplyHeader(frame.begin(MatchPreventedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .report(number)
            .timeNs(event.header().timestampNs())
            .orderId(orderId)
            .price(event.priceTicks())
            .prevented(lots)
            .remaining(remaining)
            .instrumentId(event.instrumentId())
            .side(side(event.takerSideRaw(), isMaker))
            .isMaker(flag(isMaker));
    }

    private void onAmended(final OrderAmendedDecoder event) {
        if (!listener.wants(event.accountId(), event.reportNumber())) {
            return;
        }
        orderAmended.wrapAndApplyHeader(frame.begin(OrderAmendedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .report(event.reportNumber())
            .timeNs(event.header().timestampNs())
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

    private void onTriggered(final OrderTriggeredDecoder event) {
        if (!listener.wants(event.accountId(), event.reportNumber())) {
            return;
        }
        orderTriggered.wrapAndApplyHeader(frame.begin(OrderTriggeredEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .report(event.reportNumber())
            .timeNs(event.header().timestampNs())
            .orderId(event.orderId())
            .clientOrderId(OrderNumber.decode(event.clientOrderId()))
            .stopPrice(event.stopPriceTicks())
            .lastPrice(event.lastTradePriceTicks())
            .instrumentId(event.instrumentId())
            .side(Side.get(event.sideRaw()));
        append(event.accountId(), event.reportNumber(), event.clientOrderId());
    }

    private void onCancelled(final OrderCancelledDecoder event) {
        if (listener.wants(event.accountId(), event.reportNumber())) {
            closed(event.reportNumber(), event.header().timestampNs(), event.orderId(), event.priceTicks(),
                event.remainingLots(), event.executedLots(), event.instrumentId())
                .clientOrderId(OrderNumber.decode(event.clientOrderId()))
                .side(Side.get(event.sideRaw()))
                .status(OrderStatus.CANCELLED)
                .reason(event.reasonRaw());
            append(event.accountId(), event.reportNumber(), event.clientOrderId());
        }
    }

    private void onExpired(final OrderExpiredDecoder event) {
        if (listener.wants(event.accountId(), event.reportNumber())) {
            closed(event.reportNumber(), event.header().timestampNs(), event.orderId(), event.priceTicks(),
                event.remainingLots(), event.executedLots(), event.instrumentId())
                .clientOrderId(OrderNumber.decode(event.clientOrderId()))
                .side(Side.get(event.sideRaw()))
                .status(OrderStatus.EXPIRED)
                .reason(event.reasonRaw());
            append(event.accountId(), event.reportNumber(), event.clientOrderId());
        }
    }

    private OrderClosedEncoder closed(
        final long number, final long timeNs, final long orderId, final long priceTicks, final long remainingLots,
        final long executedLots, final int instrumentId) {
        return orderClosed.wrapAndApplyHeader(frame.begin(OrderClosedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .report(number)
            .timeNs(timeNs)
            .orderId(orderId)
            .price(priceTicks)
            .remaining(remainingLots)
            .executed(executedLots)
            .instrumentId(instrumentId);
    }

    private void onQuoteRejected(final QuoteRejectedDecoder event) {
        if (listener.wants(event.accountId(), event.reportNumber())) {
            quoteRejected.wrapAndApplyHeader(frame.begin(QuoteRejectedEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
                .report(event.reportNumber())
                .timeNs(event.header().timestampNs())
                .quoteSetId(event.quoteSetId())
                .instrumentId(event.instrumentId())
                .code(event.reasonRaw())
                .side(Side.get(event.sideRaw()));
            append(event.accountId(), event.reportNumber());
        }
    }

    private void onResult(final CommandResultDecoder event) {
        if (event.commandTemplateId() == OpenSessionDecoder.TEMPLATE_ID || event.clientSessionId() == 0 ||
            event.reportNumber() == 0 || !listener.wants(event.accountId(), event.reportNumber())) {
            // A request that was executed before has already been answered.
            return;
        }
        requestDone.wrapAndApplyHeader(frame.begin(RequestDoneEncoder.BLOCK_LENGTH), Frame.BODY, frame.header())
            .report(event.reportNumber())
            .timeNs(event.header().timestampNs())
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

    private static Side side(final short takerSide, final boolean isMaker) {
        return takerSide == Side.BUY.value() != isMaker ? Side.BUY : Side.SELL;
    }

    private static short flag(final boolean is) {
        return (short) (is ? 1 : 0);
    }
}
