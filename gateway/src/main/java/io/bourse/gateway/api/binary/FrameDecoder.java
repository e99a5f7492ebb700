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
import io.bourse.trading.SessionCode;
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
    private static final int VERSION_MIN = 5;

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

    /** Keeps an incomplete frame for the next call. Returns null, or from the first bad frame on its fault. */
    SessionCode decode(final ByteBuf input) {
        while (fill(input, Frame.BODY)) {
            final int length = bytes[0] & 0xFF | (bytes[1] & 0xFF) << Byte.SIZE;
            if (length < BLOCK || length > LENGTH_MAX - Frame.BODY) {
                return SessionCode.MALFORMED_FRAME;
            }
            if (Frame.BODY + length > bytes.length) {
                bytes = Arrays.copyOf(bytes, LENGTH_MAX);
                frame.wrap(bytes);
            }
            if (!fill(input, Frame.BODY + length)) {
                break;
            }
            message.wrap(bytes, Frame.BODY, length);
            final SessionCode fault = fault(length);
            if (fault != null) {
                return fault;
            }
            receivedLength = 0;
            deliver();
        }
        return null;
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
    private SessionCode fault(final int length) {
        if (header.wrap(message, 0).schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            return SessionCode.MALFORMED_FRAME;
        }
        if (header.version() < VERSION_MIN) {
            return SessionCode.VERSION_TOO_OLD;
        }
        final int blockLength = header.blockLength();
        final boolean isComplete = blockLength <= length - BLOCK && blockLength >= blockLengthMin() &&
            isGroupComplete(header.templateId(), BLOCK + blockLength, length);
        return isComplete ? null : SessionCode.MALFORMED_FRAME;
    }

    private boolean isGroupComplete(final int templateId, final int offset, final int end) {
        final int entryLength = switch (templateId) {
            case MassQuoteDecoder.TEMPLATE_ID -> MassQuoteDecoder.QuotesDecoder.sbeBlockLength();
            case NewOrderListDecoder.TEMPLATE_ID -> header.version() < NewOrderListDecoder.OrdersDecoder.flagsSinceVersion() ?
                NewOrderListDecoder.OrdersDecoder.flagsEncodingOffset() : NewOrderListDecoder.OrdersDecoder.sbeBlockLength();
            case NewOrderBatchDecoder.TEMPLATE_ID -> NewOrderBatchDecoder.OrdersDecoder.sbeBlockLength();
            case CancelOrderBatchDecoder.TEMPLATE_ID -> CancelOrderBatchDecoder.CancelsDecoder.sbeBlockLength();
            case AmendOrderBatchDecoder.TEMPLATE_ID -> AmendOrderBatchDecoder.AmendsDecoder.sbeBlockLength();
            default -> 0;
        };
        return entryLength == 0 || RepeatingGroup.isComplete(message, offset, end, entryLength,
            templateId == MassQuoteDecoder.TEMPLATE_ID ? TradingClient.QUOTES_MAX : TradingClient.BATCH_MAX);
    }

    /** For a template that clients may not send, it is longer than any frame. */
    private int blockLengthMin() {
        return switch (header.templateId()) {
            case LogonDecoder.TEMPLATE_ID -> LogonDecoder.BLOCK_LENGTH;
            case HeartbeatDecoder.TEMPLATE_ID -> HeartbeatDecoder.BLOCK_LENGTH;
            case LogoutDecoder.TEMPLATE_ID -> LogoutDecoder.BLOCK_LENGTH;
            case NewOrderDecoder.TEMPLATE_ID -> NewOrderDecoder.BLOCK_LENGTH;
            case CancelOrderDecoder.TEMPLATE_ID -> CancelOrderDecoder.BLOCK_LENGTH;
            case AmendOrderDecoder.TEMPLATE_ID -> AmendOrderDecoder.BLOCK_LENGTH;
            case ReplaceOrderDecoder.TEMPLATE_ID -> ReplaceOrderDecoder.BLOCK_LENGTH;
            case MassCancelDecoder.TEMPLATE_ID -> MassCancelDecoder.BLOCK_LENGTH;
            case CancelAllOrdersDecoder.TEMPLATE_ID -> CancelAllOrdersDecoder.BLOCK_LENGTH;
            case MassQuoteDecoder.TEMPLATE_ID -> MassQuoteDecoder.BLOCK_LENGTH;
            case ResetProtectionDecoder.TEMPLATE_ID -> header.version() < ResetProtectionDecoder.maxNetQuantitySinceVersion() ?
                ResetProtectionDecoder.maxNetQuantityEncodingOffset() : ResetProtectionDecoder.BLOCK_LENGTH;
            case NewOrderListDecoder.TEMPLATE_ID -> NewOrderListDecoder.BLOCK_LENGTH;
            case CancelOrderListDecoder.TEMPLATE_ID -> CancelOrderListDecoder.BLOCK_LENGTH;
            case NewOrderBatchDecoder.TEMPLATE_ID -> NewOrderBatchDecoder.BLOCK_LENGTH;
            case CancelOrderBatchDecoder.TEMPLATE_ID -> CancelOrderBatchDecoder.BLOCK_LENGTH;
            case AmendOrderBatchDecoder.TEMPLATE_ID -> AmendOrderBatchDecoder.BLOCK_LENGTH;
            case ChangeMarginDecoder.TEMPLATE_ID -> ChangeMarginDecoder.BLOCK_LENGTH;
            case OpenOrdersRequestDecoder.TEMPLATE_ID -> OpenOrdersRequestDecoder.BLOCK_LENGTH;
            case BalancesRequestDecoder.TEMPLATE_ID -> BalancesRequestDecoder.BLOCK_LENGTH;
            case InstrumentsRequestDecoder.TEMPLATE_ID -> InstrumentsRequestDecoder.BLOCK_LENGTH;
            case PositionsRequestDecoder.TEMPLATE_ID -> PositionsRequestDecoder.BLOCK_LENGTH;
            case PerpetualsRequestDecoder.TEMPLATE_ID -> PerpetualsRequestDecoder.BLOCK_LENGTH;
            case ProtectionRequestDecoder.TEMPLATE_ID -> ProtectionRequestDecoder.BLOCK_LENGTH;
            case RetransmitRequestDecoder.TEMPLATE_ID -> RetransmitRequestDecoder.BLOCK_LENGTH;
            case SubscribeDecoder.TEMPLATE_ID -> SubscribeDecoder.BLOCK_LENGTH;
            case UnsubscribeDecoder.TEMPLATE_ID -> UnsubscribeDecoder.BLOCK_LENGTH;
            default -> LENGTH_MAX;
        };
    }
}
