package io.bourse.gateway.api.binary;

import io.bourse.client.trading.BatchReader;
import io.bourse.client.trading.TradingClient;
import io.bourse.gateway.trading.reports.Frame;
import io.bourse.trading.AmendOrderBatchDecoder;
import io.bourse.trading.AmendOrderDecoder;
import io.bourse.trading.BalancesRequestDecoder;
import io.bourse.trading.CancelAllOrdersDecoder;
import io.bourse.trading.CancelOrderBatchDecoder;
import io.bourse.trading.CancelOrderDecoder;
import io.bourse.trading.CancelOrderListDecoder;
import io.bourse.trading.ChangeMarginDecoder;
import io.bourse.trading.HeartbeatDecoder;
import io.bourse.trading.InstrumentsRequestDecoder;
import io.bourse.trading.LogonDecoder;
import io.bourse.trading.LogoutDecoder;
import io.bourse.trading.MassCancelDecoder;
import io.bourse.trading.MassQuoteDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.NewOrderBatchDecoder;
import io.bourse.trading.NewOrderDecoder;
import io.bourse.trading.NewOrderListDecoder;
import io.bourse.trading.OpenOrdersRequestDecoder;
import io.bourse.trading.PerpetualsRequestDecoder;
import io.bourse.trading.PositionsRequestDecoder;
import io.bourse.trading.ProtectionRequestDecoder;
import io.bourse.trading.ReplaceOrderDecoder;
import io.bourse.trading.ResetProtectionDecoder;
import io.bourse.trading.RetransmitRequestDecoder;
import io.bourse.trading.SubscribeDecoder;
import io.bourse.trading.UnsubscribeDecoder;
import io.bourse.wire.RepeatingGroup;
import io.netty.buffer.ByteBuf;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Splits the bytes of one connection into messages, and batches into their requests. A message is passed on only if all its
 * fields lie within its frame.
 */
final class FrameDecoder {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    /** Longest frame of a client in bytes, its length included. It has room for a full batch. */
    private static final int LENGTH_MAX = 10 * 1024;

    /** Grows with the first long frame, so that other connections stay small. */
    private byte[] bytes = new byte[Frame.MAX_LENGTH];
    private final UnsafeBuffer frame = new UnsafeBuffer(bytes);
    private final BatchReader batch = new BatchReader();
    private final UnsafeBuffer message = new UnsafeBuffer(bytes);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Consumer<DirectBuffer> listener;
    private int receivedLength;

    /** The listener receives a buffer with exactly one message, which is valid during the call. */
    FrameDecoder(final Consumer<DirectBuffer> listener) {
        this.listener = listener;
    }

    /** Reads the bytes and keeps an incomplete frame for the next call. Returns false from the first malformed frame on. */
    boolean decode(final ByteBuf input) {
        while (fill(input, Frame.BODY)) {
            final int length = bytes[0] & 0xFF | (bytes[1] & 0xFF) << Byte.SIZE;
            if (length < BLOCK || length > LENGTH_MAX - Frame.BODY) {
                return false;
            }
            if (Frame.BODY + length > bytes.length) {
                bytes = Arrays.copyOf(bytes, LENGTH_MAX);
                frame.wrap(bytes);
            }
            if (!fill(input, Frame.BODY + length)) {
                break;
            }
            message.wrap(bytes, Frame.BODY, length);
            if (!isWellFormed(length)) {
                return false;
            }
            receivedLength = 0;
            deliver();
        }
        return true;
    }

    private void deliver() {
        final int batchCount = batch.wrap(frame);
        if (batchCount == 0) {
            listener.accept(message);
        }
        for (int i = 0; i < batchCount; i++) {
            message.wrap(batch.frame(i), Frame.BODY, batch.frameLength() - Frame.BODY);
            listener.accept(message);
        }
    }

    private boolean fill(final ByteBuf input, final int length) {
        // Netty allocates a view for each bulk read of a direct buffer.
        while (length - receivedLength >= Long.BYTES && input.isReadable(Long.BYTES)) {
            frame.putLong(receivedLength, input.readLongLE(), ByteOrder.LITTLE_ENDIAN);
            receivedLength += Long.BYTES;
        }
        while (receivedLength < length && input.isReadable()) {
            bytes[receivedLength++] = input.readByte();
        }
        return receivedLength >= length;
    }

    /** A newer client may send more fields than are known here, but never fewer than its version has. */
    private boolean isWellFormed(final int length) {
        final int templateId = header.wrap(message, 0).templateId();
        final int blockLength = header.blockLength();
        return header.schemaId() == MessageHeaderDecoder.SCHEMA_ID && blockLength <= length - BLOCK &&
            blockLength >= blockLength(templateId, header.version()) && isGroupComplete(templateId, BLOCK + blockLength, length);
    }

    private boolean isGroupComplete(final int templateId, final int offset, final int end) {
        final int entryLength = switch (templateId) {
            case MassQuoteDecoder.TEMPLATE_ID -> MassQuoteDecoder.QuotesDecoder.sbeBlockLength();
            case NewOrderListDecoder.TEMPLATE_ID -> listedOrderLength(header.version());
            case NewOrderBatchDecoder.TEMPLATE_ID -> header.version() < 3
                ? NewOrderBatchDecoder.OrdersDecoder.strategyIdEncodingOffset()
                : NewOrderBatchDecoder.OrdersDecoder.flagsEncodingOffset() + lengthAfterDeadline(NewOrderDecoder.TEMPLATE_ID,
                    header.version());
            case CancelOrderBatchDecoder.TEMPLATE_ID -> CancelOrderBatchDecoder.CancelsDecoder.sbeBlockLength();
            case AmendOrderBatchDecoder.TEMPLATE_ID -> AmendOrderBatchDecoder.AmendsDecoder.sbeBlockLength();
            default -> 0;
        };
        return entryLength == 0 || RepeatingGroup.isComplete(message, offset, end, entryLength,
            templateId == MassQuoteDecoder.TEMPLATE_ID ? TradingClient.QUOTES_MAX : TradingClient.BATCH_MAX);
    }

    private static int listedOrderLength(final int version) {
        if (version < NewOrderListDecoder.OrdersDecoder.strategyIdSinceVersion()) {
            return NewOrderListDecoder.OrdersDecoder.strategyIdEncodingOffset();
        }
        return version < NewOrderListDecoder.OrdersDecoder.flagsSinceVersion() ?
            NewOrderListDecoder.OrdersDecoder.flagsEncodingOffset() : NewOrderListDecoder.OrdersDecoder.sbeBlockLength();
    }

    /** Minimum length of a block that a client may send; longer than any frame for templates that clients may not send. */
    private static int blockLength(final int templateId, final int version) {
        return switch (templateId) {
            case LogonDecoder.TEMPLATE_ID -> version < 1 ? LogonDecoder.signatureEndEncodingOffset() : LogonDecoder.BLOCK_LENGTH;
            case HeartbeatDecoder.TEMPLATE_ID -> HeartbeatDecoder.BLOCK_LENGTH;
            case LogoutDecoder.TEMPLATE_ID -> LogoutDecoder.BLOCK_LENGTH;
            case OpenOrdersRequestDecoder.TEMPLATE_ID -> OpenOrdersRequestDecoder.BLOCK_LENGTH;
            case BalancesRequestDecoder.TEMPLATE_ID -> BalancesRequestDecoder.BLOCK_LENGTH;
            case InstrumentsRequestDecoder.TEMPLATE_ID -> InstrumentsRequestDecoder.BLOCK_LENGTH;
            case RetransmitRequestDecoder.TEMPLATE_ID -> version < 1 ? Integer.MAX_VALUE : RetransmitRequestDecoder.BLOCK_LENGTH;
            case SubscribeDecoder.TEMPLATE_ID ->
                version < 1 ? SubscribeDecoder.nextUpdateIdEncodingOffset() : SubscribeDecoder.BLOCK_LENGTH;
            case UnsubscribeDecoder.TEMPLATE_ID -> UnsubscribeDecoder.BLOCK_LENGTH;
            case ChangeMarginDecoder.TEMPLATE_ID -> version < 5 ? Integer.MAX_VALUE : ChangeMarginDecoder.BLOCK_LENGTH;
            case PositionsRequestDecoder.TEMPLATE_ID -> version < 5 ? Integer.MAX_VALUE : PositionsRequestDecoder.BLOCK_LENGTH;
            case PerpetualsRequestDecoder.TEMPLATE_ID -> version < 5 ? Integer.MAX_VALUE : PerpetualsRequestDecoder.BLOCK_LENGTH;
            case CancelAllOrdersDecoder.TEMPLATE_ID -> CancelAllOrdersDecoder.BLOCK_LENGTH;
            case ProtectionRequestDecoder.TEMPLATE_ID -> ProtectionRequestDecoder.BLOCK_LENGTH;
            default -> version < NewOrderDecoder.deadlineNsSinceVersion() ?
                lengthBeforeDeadline(templateId, version) : lengthBeforeDeadline(templateId, version) + Long.BYTES +
                lengthAfterDeadline(templateId, version);
        };
    }

    private static int lengthAfterDeadline(final int templateId, final int version) {
        if (templateId == ResetProtectionDecoder.TEMPLATE_ID) {
            return version < ResetProtectionDecoder.maxNetQuantitySinceVersion() ? 0 : Long.BYTES;
        }
        final boolean isOrder = templateId == NewOrderDecoder.TEMPLATE_ID || templateId == ReplaceOrderDecoder.TEMPLATE_ID;
        return isOrder && version >= NewOrderDecoder.flagsSinceVersion() ? NewOrderDecoder.flagsEncodingLength() : 0;
    }

    /** Minimum length of the block of a request without the deadline, which version 4 has appended to all of them. */
    private static int lengthBeforeDeadline(final int templateId, final int version) {
        return switch (templateId) {
            case NewOrderDecoder.TEMPLATE_ID ->
                version < 1 ? NewOrderDecoder.minimumQuantityEncodingOffset()
                    : version < 3 ? NewOrderDecoder.strategyIdEncodingOffset() : NewOrderDecoder.deadlineNsEncodingOffset();
            case ReplaceOrderDecoder.TEMPLATE_ID ->
                version < 1 ? ReplaceOrderDecoder.minimumQuantityEncodingOffset() : version < 3 ?
                    ReplaceOrderDecoder.strategyIdEncodingOffset() : ReplaceOrderDecoder.deadlineNsEncodingOffset();
            case CancelOrderDecoder.TEMPLATE_ID -> CancelOrderDecoder.deadlineNsEncodingOffset();
            case AmendOrderDecoder.TEMPLATE_ID -> AmendOrderDecoder.deadlineNsEncodingOffset();
            case MassCancelDecoder.TEMPLATE_ID -> MassCancelDecoder.deadlineNsEncodingOffset();
            case MassQuoteDecoder.TEMPLATE_ID -> MassQuoteDecoder.deadlineNsEncodingOffset();
            case ResetProtectionDecoder.TEMPLATE_ID -> ResetProtectionDecoder.deadlineNsEncodingOffset();
            case NewOrderListDecoder.TEMPLATE_ID ->
                version < 2 ? LENGTH_MAX : NewOrderListDecoder.deadlineNsEncodingOffset();
            case CancelOrderListDecoder.TEMPLATE_ID ->
                version < 2 ? LENGTH_MAX : CancelOrderListDecoder.deadlineNsEncodingOffset();
            case NewOrderBatchDecoder.TEMPLATE_ID ->
                version < 2 ? LENGTH_MAX : NewOrderBatchDecoder.deadlineNsEncodingOffset();
            case CancelOrderBatchDecoder.TEMPLATE_ID ->
                version < 2 ? LENGTH_MAX : CancelOrderBatchDecoder.deadlineNsEncodingOffset();
            case AmendOrderBatchDecoder.TEMPLATE_ID ->
                version < 4 ? LENGTH_MAX : AmendOrderBatchDecoder.deadlineNsEncodingOffset();
            default -> LENGTH_MAX;
        };
    }
}
