package io.bourse.service;

import io.bourse.engine.ClientOrderId;
import io.bourse.engine.CloseReason;
import io.bourse.engine.EngineListener;
import io.bourse.engine.Instrument;
import io.bourse.engine.InstrumentState;
import io.bourse.engine.Labels;
import io.bourse.engine.Order;
import io.bourse.engine.OrderListType;
import io.bourse.engine.RejectReason;
import io.bourse.engine.book.Side;
import io.bourse.schema.OrderAcceptedEncoder;
import io.bourse.schema.OrderAmendedEncoder;
import io.bourse.schema.OrderCancelledEncoder;
import io.bourse.schema.OrderExpiredEncoder;
import io.bourse.schema.OrderListAcceptedEncoder;
import io.bourse.schema.OrderTriggeredEncoder;
import io.bourse.schema.OrderType;
import io.bourse.schema.PreventedMatchEncoder;
import io.bourse.schema.QuoteRejectedEncoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.TimeInForce;
import io.bourse.schema.TradeEncoder;
import io.bourse.wire.LabelTail;
import io.bourse.wire.OffBookFill;
import io.bourse.wire.OrderFlag;

/** Encodes order events: acceptance, trades, changes and end. */
abstract class OrderEventPublisher implements EngineListener {
    private final OrderAcceptedEncoder orderAccepted = new OrderAcceptedEncoder();
    private final OrderListAcceptedEncoder orderListAccepted = new OrderListAcceptedEncoder();
    private final OrderAmendedEncoder orderAmended = new OrderAmendedEncoder();
    private final OrderTriggeredEncoder orderTriggered = new OrderTriggeredEncoder();
    private final OrderExpiredEncoder orderEnded = new OrderExpiredEncoder();
    private final QuoteRejectedEncoder quoteRejected = new QuoteRejectedEncoder();
    private final TradeEncoder trade = new TradeEncoder();
    private final PreventedMatchEncoder preventedMatch = new PreventedMatchEncoder();
    private final OrderDescriber describer;
    final EventFrames frames;
    final RecordPublisher records;

    OrderEventPublisher(final EventFrames frames) {
        this.frames = frames;
        records = new RecordPublisher(frames);
        describer = new OrderDescriber(frames);
    }

    @Override
    public void onOrderRenaming(final Order order) {
        describer.onRenaming(order);
    }

    @Override
    public void onProtectionTriggered(final Order quote) {
        describer.onProtectionTriggered(quote);
    }

    @Override
    public void onOrderAccepted(final Order order) {
        if (records.fitsAccepted(order)) {
            records.order(order, order.quantityLots(), io.bourse.schema.CloseReason.NULL_VAL);
            return;
        }
        frames.head(orderAccepted.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        orderAccepted.orderId(order.orderId()).accountId(order.accountId());
        ClientOrderIds.encode(order.clientOrderId(), orderAccepted.clientOrderId());
        orderAccepted
            .priceTicks(order.priceTicks())
            .quantityLots(order.quantityLots())
            .quoteAmount(order.quoteAmount())
            .instrumentId(order.instrumentId())
            .side(side(order.side()))
            .orderType(OrderType.get((short) order.orderType().code()))
            .timeInForce(TimeInForce.get((short) order.timeInForce().code()))
            .stopPriceTicks(order.stopPriceTicks())
            .displayLots(order.displayLots())
            .expireTimeNs(order.expireTimeNs())
            .sessionId(order.sessionId())
            .trailingDeltaBasisPoints(order.trailingDeltaBasisPoints())
            .selfTradePrevention(SelfTradePrevention.get((short) order.selfTradePrevention().code()))
            .cancelOnDisconnect((short) (order.isCancelOnDisconnect() ? 1 : 0))
            .reportNumber(order.reportNumber())
            .orderListId(order.listId())
            .isPending((short) (order.isPending() ? 1 : 0))
            .quoteSetId(order.quoteSetId());
        if (!order.labels().isEmpty() || order.flags() != 0) {
            final int tail = LabelTail.append(orderAccepted.buffer(), 0, 1);
            for (int slot = 0; slot < Labels.SLOTS; slot++) {
                LabelTail.put(orderAccepted.buffer(), tail, slot, tailField(order, slot));
            }
        }
        frames.publish();
    }

    @Override
    public void onQuoteRejected(
        final long accountId, final int quoteSetId, final int instrumentId, final Side side, final RejectReason reason,
        final long reportNumber) {
        frames.head(quoteRejected.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        quoteRejected
            .accountId(accountId)
            .reportNumber(reportNumber)
            .quoteSetId(quoteSetId)
            .instrumentId(instrumentId)
            .side(side(side))
            .reason(ResultCode.get(reason.code()));
        frames.publish();
    }

    @Override
    public void onOrderListAccepted(
        final long listId, final long accountId, final int instrumentId, final OrderListType type,
        final ClientOrderId clientListId) {
        frames.head(orderListAccepted.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        orderListAccepted.orderListId(listId).accountId(accountId);
        ClientOrderIds.encode(clientListId, orderListAccepted.clientListId());
        orderListAccepted
            .instrumentId(instrumentId)
            .listType(io.bourse.schema.OrderListType.get((short) type.code()));
        frames.publish();
    }

    @Override
    public void onTrade(
        final Instrument instrument, final long tradeId, final Order maker, final Order taker,
        final long priceTicks, final long quantityLots, final long quoteAmount, final long makerFee, final long takerFee) {
        describer.describe(maker, taker);
        records.onTrade(tradeId, maker, taker);
        frames.head(trade.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        trade
            .tradeId(tradeId)
            .priceTicks(priceTicks)
            .quantityLots(quantityLots)
            .quoteAmount(quoteAmount)
            .makerOrderId(maker.orderId())
            .takerOrderId(taker.orderId())
            .makerAccountId(maker.accountId())
            .takerAccountId(taker.accountId())
            .makerFee(makerFee)
            .takerFee(takerFee)
            .makerFeeAssetId(maker.feeAssetId())
            .takerFeeAssetId(taker.feeAssetId())
            .isAuction((short) (instrument.state() == InstrumentState.TRADING ? 0 : 1))
            .makerRemainingLots(maker.remainingLots())
            .takerRemainingLots(taker.remainingLots())
            .instrumentId(instrument.instrumentId())
            .takerSide(side(taker.side()))
            .makerReportNumber(maker.reportNumber())
            .takerReportNumber(taker.reportNumber());
        frames.publish();
    }

    @Override
    public void onPreventedMatch(
        final Instrument instrument, final long preventedMatchId, final Order maker, final Order taker,
        final long priceTicks, final long makerPreventedLots, final long takerPreventedLots) {
        describer.describe(maker, taker);
        frames.head(preventedMatch.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        preventedMatch
            .preventedMatchId(preventedMatchId)
            .priceTicks(priceTicks)
            .makerOrderId(maker.orderId())
            .takerOrderId(taker.orderId())
            .makerAccountId(maker.accountId())
            .takerAccountId(taker.accountId())
            .makerPreventedLots(makerPreventedLots)
            .takerPreventedLots(takerPreventedLots)
            .makerRemainingLots(maker.remainingLots())
            .takerRemainingLots(taker.remainingLots())
            .instrumentId(instrument.instrumentId())
            .takerSide(side(taker.side()))
            .selfTradePrevention(SelfTradePrevention.get((short) taker.selfTradePrevention().code()))
            .makerReportNumber(maker.reportNumber())
            .takerReportNumber(taker.reportNumber());
        frames.publish();
    }

    @Override
    public void onOrderAmended(final Order order, final boolean keepsPriority) {
        describer.describe(order);
        frames.head(orderAmended.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        orderAmended.orderId(order.orderId()).accountId(order.accountId());
        ClientOrderIds.encode(order.clientOrderId(), orderAmended.clientOrderId());
        orderAmended
            .priceTicks(order.priceTicks())
            .quantityLots(order.quantityLots())
            .remainingLots(order.remainingLots())
            .executedLots(order.executedLots())
            .instrumentId(order.instrumentId())
            .side(side(order.side()))
            .keepsPriority((short) (keepsPriority ? 1 : 0))
            .reportNumber(order.reportNumber());
        frames.publish();
    }

    @Override
    public void onOrderTriggered(final Order order, final long lastTradePriceTicks) {
        describer.describe(order);
        frames.head(orderTriggered.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        orderTriggered.orderId(order.orderId()).accountId(order.accountId());
        ClientOrderIds.encode(order.clientOrderId(), orderTriggered.clientOrderId());
        orderTriggered
            .stopPriceTicks(order.stopPriceTicks())
            .lastTradePriceTicks(lastTradePriceTicks)
            .instrumentId(order.instrumentId())
            .side(side(order.side()))
            .reportNumber(order.reportNumber());
        frames.publish();
    }

    @Override
    public void onOrderCancelled(final Order order, final CloseReason reason) {
        describer.describe(order);
        if (records.fitsCancelled(order)) {
            records.order(order, order.remainingLots(), io.bourse.schema.CloseReason.get((short) reason.code()));
            return;
        }
        encodeEnd(OrderCancelledEncoder.TEMPLATE_ID, order, reason);
        frames.publish();
    }

    @Override
    public void onOrderExpired(final Order order, final CloseReason reason) {
        describer.describe(order);
        encodeEnd(OrderExpiredEncoder.TEMPLATE_ID, order, reason);
        frames.publish();
    }

    @Override
    public void onFilledOffBook(final Instrument instrument, final Order order) {
        describer.describe(order);
        encodeEnd(OrderExpiredEncoder.TEMPLATE_ID, order, CloseReason.LIQUIDATION);
        OffBookFill.append(orderEnded.buffer(), order.executedQuote(), instrument.quoteAssetId());
        frames.publish();
    }

    /** OrderCancelled and OrderExpired have the same fields. */
    private void encodeEnd(final int templateId, final Order order, final CloseReason reason) {
        frames.head(orderEnded.wrapAndApplyHeader(frames.clear(), 0, frames.messageHeader()).header());
        frames.messageHeader().templateId(templateId);
        orderEnded.orderId(order.orderId()).accountId(order.accountId());
        ClientOrderIds.encode(order.clientOrderId(), orderEnded.clientOrderId());
        orderEnded
            .priceTicks(order.priceTicks())
            .remainingLots(order.remainingLots())
            .executedLots(order.executedLots())
            .instrumentId(order.instrumentId())
            .side(side(order.side()))
            .reason(io.bourse.schema.CloseReason.get((short) reason.code()))
            .preventedLots(order.preventedLots())
            .reportNumber(order.reportNumber());
    }

    static io.bourse.schema.Side side(final Side side) {
        return io.bourse.schema.Side.get((short) side.code());
    }

    /** A field of the OrderLabels of an order. */
    static long tailField(final Order order, final int slot) {
        return slot == OrderFlag.SLOT ? order.flags() : order.labels().get(slot);
    }
}
