package io.bourse.client.trading;

import io.bourse.trading.AmendOrderBatchEncoder;
import io.bourse.trading.AmendOrderEncoder;
import io.bourse.trading.CancelOrderBatchEncoder;
import io.bourse.trading.CancelOrderEncoder;
import io.bourse.trading.GroupSizeEncodingDecoder;
import io.bourse.trading.MessageHeaderDecoder;
import io.bourse.trading.MessageHeaderEncoder;
import io.bourse.trading.NewOrderBatchEncoder;
import io.bourse.trading.NewOrderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * Reads a batch as the single requests that it stands for. The gateway executes these, and the client keeps them for a resend.
 * Used by one thread; allocates nothing.
 */
public final class BatchReader {
    private static final int HEADER = FrameChannel.LENGTH_FIELD;
    private static final int BLOCK = HEADER + MessageHeaderEncoder.ENCODED_LENGTH;
    /** Request number and send time, with which every request begins. */
    private static final int PREFIX_LENGTH = 2 * Long.BYTES;

    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[BLOCK + NewOrderEncoder.BLOCK_LENGTH]);
    private final MessageHeaderDecoder batchHeader = new MessageHeaderDecoder();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final GroupSizeEncodingDecoder group = new GroupSizeEncodingDecoder();
    private long firstRequest;
    private int blockLength;
    /** Where the fields of an entry end in the block of a single request. The deadline follows them. */
    private int entryEnd;

    /** Begins to read a well-formed frame. Returns the number of its requests; 0 if it is not a batch. */
    public int wrap(final DirectBuffer batch) {
        switch (batchHeader.wrap(batch, HEADER).templateId()) {
            case NewOrderBatchEncoder.TEMPLATE_ID ->
                begin(NewOrderEncoder.TEMPLATE_ID, NewOrderEncoder.BLOCK_LENGTH, NewOrderEncoder.deadlineNsEncodingOffset());
            case CancelOrderBatchEncoder.TEMPLATE_ID -> begin(
                CancelOrderEncoder.TEMPLATE_ID, CancelOrderEncoder.BLOCK_LENGTH, CancelOrderEncoder.deadlineNsEncodingOffset());
            case AmendOrderBatchEncoder.TEMPLATE_ID -> begin(
                AmendOrderEncoder.TEMPLATE_ID, AmendOrderEncoder.BLOCK_LENGTH, AmendOrderEncoder.deadlineNsEncodingOffset());
            default -> {
                return 0;
            }
        }
        firstRequest = batch.getLong(BLOCK, ByteOrder.LITTLE_ENDIAN);
        frame.putBytes(BLOCK, batch, BLOCK, PREFIX_LENGTH);
        frame.putBytes(BLOCK + entryEnd, batch, BLOCK + PREFIX_LENGTH, Long.BYTES);
        return group.wrap(batch, BLOCK + batchHeader.blockLength()).numInGroup();
    }

    /** The frame of the request with an index from 0. It is valid until the next call. */
    public DirectBuffer frame(final int index) {
        frame.putLong(BLOCK, firstRequest + index, ByteOrder.LITTLE_ENDIAN);
        final int entry = group.offset() + group.encodedLength() + index * group.blockLength();
        final int length = entryEnd - PREFIX_LENGTH;
        frame.putBytes(BLOCK + PREFIX_LENGTH, group.buffer(), entry, length);
        // The flags of an order follow the deadline, which its entry does not have.
        frame.putBytes(BLOCK + entryEnd + Long.BYTES, group.buffer(), entry + length, blockLength - entryEnd - Long.BYTES);
        return frame;
    }

    /** Length of each such frame in bytes, including its length field. */
    public int frameLength() {
        return BLOCK + blockLength;
    }

    /** Writes the header of the single requests. */
    private void begin(final int templateId, final int singleBlockLength, final int deadlineOffset) {
        blockLength = singleBlockLength;
        entryEnd = deadlineOffset;
        frame.putShort(0, (short) (frameLength() - HEADER), ByteOrder.LITTLE_ENDIAN);
        header.wrap(frame, HEADER).blockLength(blockLength).templateId(templateId)
            .schemaId(MessageHeaderEncoder.SCHEMA_ID).version(MessageHeaderEncoder.SCHEMA_VERSION);
    }
}
