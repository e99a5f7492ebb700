package io.bourse.wire;

import io.bourse.schema.BalanceChangedEncoder;
import io.bourse.schema.BookDeltaEncoder;
import io.bourse.schema.CommandResultEncoder;
import io.bourse.schema.EventHeaderEncoder;
import io.bourse.schema.FillRecordDecoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.OrderAcceptedEncoder;
import io.bourse.schema.OrderCancelledEncoder;
import io.bourse.schema.OrderRecordDecoder;
import io.bourse.schema.Packed4Decoder;
import io.bourse.schema.Packed4Encoder;
import io.bourse.schema.PostingDecoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.TradeDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes the events of a record into a frame, one at a time. The reader adds the event header and the chain hash. */
final class RecordExpansion {
    private static final int BLOCK = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int EVENT_HEADER_LENGTH = EventHeaderEncoder.ENCODED_LENGTH;

    private final OrderRecordDecoder order = new OrderRecordDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final PostingDecoder posting = new PostingDecoder();
    private final UnsafeBuffer packet;
    private final UnsafeBuffer frame;
    private final MessageHeaderEncoder header;
    private final OrderAcceptedEncoder accepted;
    private final OrderCancelledEncoder cancelled;
    private final BalanceChangedEncoder balance;
    private final BookDeltaEncoder level;
    private final CommandResultEncoder result;

    RecordExpansion(final UnsafeBuffer packet, final UnsafeBuffer frame) {
        this.packet = packet;
        this.frame = frame;
        header = new MessageHeaderEncoder().wrap(frame, 0);
        accepted = new OrderAcceptedEncoder().wrap(frame, BLOCK);
        cancelled = new OrderCancelledEncoder().wrap(frame, BLOCK);
        balance = new BalanceChangedEncoder().wrap(frame, BLOCK);
        level = new BookDeltaEncoder().wrap(frame, BLOCK);
        result = new CommandResultEncoder().wrap(frame, BLOCK);
    }

    OrderRecordDecoder order(final int offset) {
        return order.wrap(packet, offset, OrderRecordDecoder.BLOCK_LENGTH, OrderRecordDecoder.SCHEMA_VERSION);
    }

    /** Writes the event that follows the first {@code readLength} bytes of a record, and returns the length read after it. */
    int expand(final int templateId, final int offset, final int length, final int readLength) {
        return switch (templateId) {
            case OrderRecordDecoder.TEMPLATE_ID -> expandOrder(offset, readLength);
            case FillRecordDecoder.TEMPLATE_ID -> readLength == 0 ?
                copy(TradeDecoder.TEMPLATE_ID, offset, FillRecordDecoder.BLOCK_LENGTH) : expandPosting(offset, readLength);
            default -> copy(templateId, offset, length);
        };
    }

    private int copy(final int templateId, final int offset, final int length) {
        header.blockLength(EVENT_HEADER_LENGTH + length).templateId(templateId);
        System.arraycopy(packet.byteArray(), offset, frame.byteArray(), BLOCK + EVENT_HEADER_LENGTH, length);
        return length;
    }

    private int expandPosting(final int offset, final int readLength) {
        trade.wrap(packet, offset - EVENT_HEADER_LENGTH, TradeDecoder.BLOCK_LENGTH, TradeDecoder.SCHEMA_VERSION);
        posting.wrap(packet, offset + readLength, PostingDecoder.BLOCK_LENGTH, PostingDecoder.SCHEMA_VERSION);
        final long accountId = switch (posting.party()) {
            case MAKER -> trade.makerAccountId();
            case TAKER -> trade.takerAccountId();
            default -> 0;
        };
        header.blockLength(BalanceChangedEncoder.BLOCK_LENGTH).templateId(BalanceChangedEncoder.TEMPLATE_ID);
        balance.accountId(accountId).available(posting.available()).locked(posting.locked())
            .availableDelta(posting.availableDelta()).lockedDelta(posting.lockedDelta()).referenceId(trade.tradeId())
            .assetId(posting.assetId()).instrumentId(trade.instrumentId()).cause(posting.cause());
        return readLength + PostingDecoder.BLOCK_LENGTH;
    }

    private int expandOrder(final int offset, final int readLength) {
        if (readLength == 0) {
            return OrderRecordLayout.isPlaced(order(offset)) ? expandAccepted() : expandCancelled();
        }
        if (readLength == OrderRecordLayout.WITH_ORDER) {
            return expandBalance();
        }
        return readLength == OrderRecordLayout.WITH_BALANCE ? expandLevel() : expandResult();
    }

    private int expandAccepted() {
        header.blockLength(OrderAcceptedEncoder.BLOCK_LENGTH).templateId(OrderAcceptedEncoder.TEMPLATE_ID);
        copyClientOrderId(accepted.clientOrderId());
        accepted.orderId(order.orderId()).accountId(order.accountId()).priceTicks(order.priceTicks())
            .quantityLots(order.openLots()).instrumentId(order.instrumentId()).side(order.side()).orderType(order.orderType())
            .timeInForce(order.timeInForce()).sessionId(order.sessionId()).selfTradePrevention(order.selfTradePrevention())
            .cancelOnDisconnect(order.cancelOnDisconnect()).reportNumber(order.reportNumber())
            .quoteAmount(0).stopPriceTicks(0).displayLots(0).expireTimeNs(0).trailingDeltaBasisPoints(0).orderListId(0)
            .isPending((short) 0).quoteSetId(0);
        return OrderRecordLayout.WITH_ORDER;
    }

    private int expandCancelled() {
        header.blockLength(OrderCancelledEncoder.BLOCK_LENGTH).templateId(OrderCancelledEncoder.TEMPLATE_ID);
        copyClientOrderId(cancelled.clientOrderId());
        cancelled.orderId(order.orderId()).accountId(order.accountId()).priceTicks(order.priceTicks())
            .remainingLots(order.openLots()).executedLots(order.executedLots()).instrumentId(order.instrumentId())
            .side(order.side()).reason(order.closeReason()).preventedLots(0).reportNumber(order.reportNumber());
        return OrderRecordLayout.WITH_ORDER;
    }

    private int expandBalance() {
        header.blockLength(BalanceChangedEncoder.BLOCK_LENGTH).templateId(BalanceChangedEncoder.TEMPLATE_ID);
        balance.accountId(order.accountId()).available(order.available()).locked(order.locked())
            .availableDelta(-order.lockedDelta()).lockedDelta(order.lockedDelta()).referenceId(order.orderId())
            .assetId(order.assetId()).instrumentId(order.instrumentId()).cause(order.cause());
        return OrderRecordLayout.WITH_BALANCE;
    }

    private int expandLevel() {
        header.blockLength(BookDeltaEncoder.BLOCK_LENGTH).templateId(BookDeltaEncoder.TEMPLATE_ID);
        level.updateId(order.updateId()).priceTicks(order.priceTicks()).quantityLots(order.levelLots())
            .orderCount(order.levelOrderCount()).instrumentId(order.instrumentId()).side(order.side());
        return OrderRecordLayout.WITH_LEVEL;
    }

    private int expandResult() {
        header.blockLength(CommandResultEncoder.BLOCK_LENGTH).templateId(CommandResultEncoder.TEMPLATE_ID);
        copyClientOrderId(result.clientOrderId());
        result.correlationId(order.correlationId()).inSequence(order.inSequence()).accountId(order.accountId())
            .subjectId(order.orderId()).executedLots(order.executedLots()).executedQuote(order.executedQuote())
            .remainingLots(order.openLots()).available(0).locked(0).gatewayId(order.gatewayId())
            .clientSessionId(order.clientSessionId()).count(0).commandTemplateId(order.commandTemplateId())
            .resultCode(ResultCode.OK).orderStatus(OrderRecordLayout.status(order))
            .reportNumber(OrderRecordLayout.resultNumber(order, order.clientSessionId()));
        return OrderRecordLayout.WITH_RESULT;
    }

    private void copyClientOrderId(final Packed4Encoder to) {
        final Packed4Decoder from = order.clientOrderId();
        to.word0(from.word0()).word1(from.word1()).word2(from.word2()).word3(from.word3());
    }
}
