package io.bourse.service;

import io.bourse.engine.CommandHeader;
import io.bourse.engine.CommandResult;
import io.bourse.engine.Order;
import io.bourse.engine.book.Side;
import io.bourse.schema.CloseReason;
import io.bourse.schema.FillRecordEncoder;
import io.bourse.schema.OrderRecordDecoder;
import io.bourse.schema.OrderRecordEncoder;
import io.bourse.schema.OrderType;
import io.bourse.schema.PostingEncoder;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.TimeInForce;
import io.bourse.schema.TradeParty;
import io.bourse.wire.CompactPacketWriter;
import io.bourse.wire.OrderRecordLayout;

/**
 * Writes the events of common commands straight into compact records. An event joins the last record only if the fields that the
 * record leaves out have the values that a reader derives. Every other event is written with all its fields.
 */
final class RecordPublisher {
    /** A trade changes two balances of each party and of the fee account. */
    static final int FILL_LENGTH_MAX = FillRecordEncoder.BLOCK_LENGTH + 6 * PostingEncoder.BLOCK_LENGTH;
    private static final long FEE_ACCOUNT = 0;

    private final OrderRecordEncoder encoder = new OrderRecordEncoder();
    private final OrderRecordDecoder written = new OrderRecordDecoder();
    private final PostingEncoder posting = new PostingEncoder();
    private final EventFrames frames;
    private final CompactPacketWriter packet;
    private long tradeId;
    private int tradeInstrumentId;
    private long makerAccountId;
    private long takerAccountId;

    RecordPublisher(final EventFrames frames) {
        this.frames = frames;
        packet = frames.records();
    }

    boolean fitsAccepted(final Order order) {
        final long rareTerms = order.quoteAmount() | order.stopPriceTicks() | order.displayLots() | order.expireTimeNs() |
            order.trailingDeltaBasisPoints() | order.listId() | order.quoteSetId() | order.flags();
        return frames.isCompact() && rareTerms == 0 && order.labels().isEmpty();
    }

    boolean fitsCancelled(final Order order) {
        return frames.isCompact() && order.preventedLots() == 0;
    }

    /** Begins the record of an order. The reason is the null value if it was placed. */
    void order(final Order order, final long openLots, final CloseReason reason) {
        final int offset =
            frames.beginRecord(OrderRecordEncoder.TEMPLATE_ID, OrderRecordLayout.WITH_ORDER, OrderRecordLayout.WITH_RESULT);
        written.wrap(packet.buffer(), offset, OrderRecordDecoder.BLOCK_LENGTH, OrderRecordDecoder.SCHEMA_VERSION);
        encoder.wrap(packet.buffer(), offset).orderId(order.orderId()).accountId(order.accountId())
            .priceTicks(order.priceTicks()).openLots(openLots).executedLots(order.executedLots()).sessionId(order.sessionId())
            .reportNumber(order.reportNumber()).instrumentId(order.instrumentId()).side(OrderEventPublisher.side(order.side()))
            .orderType(OrderType.get((short) order.orderType().code()))
            .timeInForce(TimeInForce.get((short) order.timeInForce().code()))
            .selfTradePrevention(SelfTradePrevention.get((short) order.selfTradePrevention().code()))
            .cancelOnDisconnect((short) (order.isCancelOnDisconnect() ? 1 : 0)).closeReason(reason);
        ClientOrderIds.encode(order.clientOrderId(), encoder.clientOrderId());
    }

    /** Whether a change of a balance only locks or releases money of the order of the last record. */
    boolean fitsReservation(final long accountId, final long totalDelta, final long referenceId, final int instrumentId) {
        return endsWith(OrderRecordLayout.WITH_ORDER) && totalDelta == 0 && accountId == written.accountId() &&
            referenceId == written.orderId() && instrumentId == written.instrumentId();
    }

    OrderRecordEncoder reservation() {
        frames.extendRecord(OrderRecordLayout.WITH_BALANCE);
        return encoder;
    }

    boolean fitsLevel(final int instrumentId, final Side side, final long priceTicks) {
        return endsWith(OrderRecordLayout.WITH_BALANCE) && instrumentId == written.instrumentId() &&
            side.code() == written.sideRaw() && priceTicks == written.priceTicks();
    }

    void level(final long updateId, final long quantityLots, final int orderCount) {
        frames.extendRecord(OrderRecordLayout.WITH_LEVEL);
        encoder.updateId(updateId).levelLots(quantityLots).levelOrderCount(orderCount);
    }

    boolean fitsResult(final CommandHeader header, final CommandResult result) {
        final boolean isPlain = result.rejectReason == null && (result.available | result.locked | result.count) == 0;
        return endsWith(OrderRecordLayout.WITH_LEVEL) && isPlain && namesOrder(header, result) && describesOrder(result);
    }

    void result(final CommandHeader header, final CommandResult result) {
        frames.extendRecord(OrderRecordLayout.WITH_RESULT);
        encoder.correlationId(header.correlationId).inSequence(header.inSequence).executedQuote(result.executedQuote)
            .gatewayId(header.gatewayId).clientSessionId(header.clientSessionId).commandTemplateId(header.commandTemplateId);
    }

    void onTrade(final long newTradeId, final Order maker, final Order taker) {
        tradeId = newTradeId;
        tradeInstrumentId = maker.instrumentId();
        makerAccountId = maker.accountId();
        takerAccountId = taker.accountId();
    }

    /** Whether a change of a balance belongs to the trade of the last record. */
    boolean fitsPosting(final long accountId, final long referenceId, final int instrumentId) {
        final int length = packet.lastLength(FillRecordEncoder.TEMPLATE_ID);
        final boolean hasRoom = length > 0 && length < FILL_LENGTH_MAX;
        return hasRoom && referenceId == tradeId && instrumentId == tradeInstrumentId && party(accountId) != TradeParty.NULL_VAL;
    }

    PostingEncoder posting(final long accountId) {
        final int offset = frames.extendRecord(packet.lastLength(FillRecordEncoder.TEMPLATE_ID) + PostingEncoder.BLOCK_LENGTH);
        return posting.wrap(packet.buffer(), offset).party(party(accountId));
    }

    private TradeParty party(final long accountId) {
        if (accountId == makerAccountId) {
            return TradeParty.MAKER;
        }
        if (accountId == takerAccountId) {
            return TradeParty.TAKER;
        }
        return accountId == FEE_ACCOUNT ? TradeParty.FEE_ACCOUNT : TradeParty.NULL_VAL;
    }

    private boolean endsWith(final int orderRecordLength) {
        return packet.lastLength(OrderRecordEncoder.TEMPLATE_ID) == orderRecordLength;
    }

    private boolean namesOrder(final CommandHeader header, final CommandResult result) {
        return header.accountId == written.accountId() && result.subjectId == written.orderId() &&
            result.reportNumber == OrderRecordLayout.resultNumber(written, header.clientSessionId) &&
            ClientOrderIds.isSame(result.clientOrderId, written.clientOrderId());
    }

    private boolean describesOrder(final CommandResult result) {
        return result.orderStatus == OrderRecordLayout.status(written).value() && result.executedLots == written.executedLots() &&
            result.remainingLots == written.openLots();
    }
}
