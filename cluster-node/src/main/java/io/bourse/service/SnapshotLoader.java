package io.bourse.service;

import io.aeron.Image;
import io.aeron.ImageControlledFragmentAssembler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.bourse.accounts.Accounts;
import io.bourse.engine.Engine;
import io.bourse.engine.StateSource;
import io.bourse.schema.EventFormat;
import io.bourse.schema.snapshot.MessageHeaderDecoder;
import io.bourse.schema.snapshot.SnapshotBeginDecoder;
import io.bourse.schema.snapshot.SnapshotCompactEventsDecoder;
import io.bourse.schema.snapshot.SnapshotEndDecoder;
import io.bourse.schema.snapshot.SnapshotPackedEventsDecoder;
import io.bourse.schema.snapshot.SnapshotRecordsDecoder;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;

import java.util.Iterator;
import java.util.zip.CRC32C;

/**
 * Loads a snapshot into an engine. Any deviation from what was written (order of messages, constants of the event stream,
 * number of records, checksum, state hash) is an error: a member never starts from a doubtful snapshot.
 */
final class SnapshotLoader implements StateSource {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int END_OF_RECORDS = 0;
    private static final int NO_KIND = -1;
    private static final int ROW_LENGTH_MAX = 1 << 16;
    private static final int MORE = 0x80;
    private static final int LOW_BITS = 0x7F;
    private static final int BITS = 7;

    private final ImageControlledFragmentAssembler assembler = new ImageControlledFragmentAssembler(this::onMessage);
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final SnapshotBeginDecoder begin = new SnapshotBeginDecoder();
    private final SnapshotRecordsDecoder records = new SnapshotRecordsDecoder();
    private final SnapshotEndDecoder end = new SnapshotEndDecoder();
    /** Reads the next message if one is available. */
    private final Runnable poll;

    private final byte[] message = new byte[SnapshotPublisher.MESSAGE_LENGTH_MAX];
    private final CRC32C checksum = new CRC32C();
    /** Offset of the unread records in the message. */
    private int dataIndex;
    private int dataEnd;
    private int remainingFields;
    private boolean isMessageRead;
    private boolean isBegun;
    private boolean isEnded;
    private long recordCount;
    private long expectedRecordCount;
    private long expectedStateHash;
    private long expectedChecksum;
    private long epoch;
    private long eventPosition;
    private long eventSequence;
    private int chainHash;
    private EventFormat eventFormat = EventFormat.EXPANDED;

    SnapshotLoader(final Image image, final IdleStrategy idleStrategy) {
        this.poll = () -> poll(image, idleStrategy);
    }

    /** Loads a snapshot that was read from its files. */
    SnapshotLoader(final Iterator<DirectBuffer> messages) {
        this.poll = () -> {
            if (!messages.hasNext()) {
                throw new IllegalStateException("snapshot ends before its SnapshotEnd");
            }
            final DirectBuffer message = messages.next();
            onMessage(message, 0, message.capacity(), null);
        };
    }

    /** Loads the snapshot into a new engine and its accounts. Throws IllegalStateException if the snapshot is invalid. */
    void load(final Engine engine, final Accounts accounts) {
        read();
        if (!isBegun) {
            throw new IllegalStateException("snapshot does not begin with SnapshotBegin");
        }
        engine.load(this);
        while (nextKind() == SnapshotPublisher.ROW) {
            accounts.load(nextRow());
        }
        if (!isEnded || remainingFields != 0 || dataIndex != dataEnd) {
            throw new IllegalStateException("snapshot holds more than the engine reads: records read=" + recordCount);
        }
        if (recordCount != expectedRecordCount) {
            throw new IllegalStateException(
                "snapshot has " + recordCount + " records, SnapshotEnd has " + expectedRecordCount);
        }
        if (checksum.getValue() != expectedChecksum) {
            throw new IllegalStateException("snapshot has checksum " + Long.toHexString(checksum.getValue()) +
                ", SnapshotEnd has " + Long.toHexString(expectedChecksum));
        }
        final long stateHash = engine.loadedStateHash() + accounts.stateHash();
        if (stateHash != expectedStateHash) {
            throw new IllegalStateException("snapshot loads to state hash " + Long.toHexString(stateHash) +
                ", expected " + Long.toHexString(expectedStateHash));
        }
    }

    EventFormat eventFormat() {
        return eventFormat;
    }

    long epoch() {
        return epoch;
    }

    long eventPosition() {
        return eventPosition;
    }

    long eventSequence() {
        return eventSequence;
    }

    int chainHash() {
        return chainHash;
    }

    @Override
    public int nextRecord() {
        if (remainingFields != 0) {
            throw new IllegalStateException("record has " + remainingFields + " fields too many");
        }
        if (nextKind() == NO_KIND || nextKind() == SnapshotPublisher.ROW) {
            return END_OF_RECORDS;
        }
        final int kind = nextByte();
        if (kind == END_OF_RECORDS) {
            throw new IllegalStateException("record without a kind, after records read=" + recordCount);
        }
        final long fieldCount = nextNumber();
        if (fieldCount < 0 || fieldCount > SnapshotPublisher.FIELDS_MAX) {
            throw new IllegalStateException("record kind=" + kind + " has " + fieldCount + " fields");
        }
        remainingFields = (int) fieldCount;
        recordCount++;
        return kind;
    }

    @Override
    public long nextField() {
        if (remainingFields == 0) {
            throw new IllegalStateException("record has fewer fields than are read, records read=" + recordCount);
        }
        remainingFields--;
        final long zigzag = nextNumber();
        return zigzag >>> 1 ^ -(zigzag & 1);
    }

    @Override
    public int remainingFields() {
        return remainingFields;
    }

    /** The kind of the next record, which stays unread. */
    private int nextKind() {
        while (dataIndex == dataEnd) {
            if (isEnded) {
                return NO_KIND;
            }
            read();
        }
        return message[dataIndex] & 0xFF;
    }

    private byte[] nextRow() {
        nextByte();
        final long length = nextNumber();
        if (length < 0 || length > ROW_LENGTH_MAX) {
            throw new IllegalStateException("row has " + length + " bytes, records read=" + recordCount);
        }
        final byte[] row = new byte[(int) length];
        for (int i = 0; i < row.length; i++) {
            row[i] = (byte) nextByte();
        }
        recordCount++;
        return row;
    }

    private long nextNumber() {
        long number = 0;
        for (int shift = 0; shift < Long.SIZE; shift += BITS) {
            final int next = nextByte();
            number |= (long) (next & LOW_BITS) << shift;
            if ((next & MORE) == 0) {
                return number;
            }
        }
        throw new IllegalStateException("number is longer than 64 bits, records read=" + recordCount);
    }

    private int nextByte() {
        while (dataIndex == dataEnd) {
            if (isEnded) {
                throw new IllegalStateException("snapshot ends within a record, records read=" + recordCount);
            }
            read();
        }
        return message[dataIndex++] & 0xFF;
    }

    private void read() {
        isMessageRead = false;
        while (!isMessageRead) {
            poll.run();
        }
    }

    private void poll(final Image image, final IdleStrategy idleStrategy) {
        idleStrategy.reset();
        while (image.controlledPoll(assembler, 1) == 0) {
            if (image.isClosed() || image.isEndOfStream()) {
                throw new IllegalStateException(
                    "snapshot ends before its SnapshotEnd at position=" + image.position());
            }
            idleStrategy.idle();
        }
    }

    private Action onMessage(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (isEnded || length < HEADER_LENGTH || length > message.length) {
            throw new IllegalStateException("snapshot continues past its end, or message is too short or long: length=" + length);
        }
        messageHeader.wrap(buffer, offset);
        final int templateId = messageHeader.templateId();
        if (messageHeader.schemaId() != MessageHeaderDecoder.SCHEMA_ID ||
            length < HEADER_LENGTH + messageHeader.blockLength() ||
            (templateId == SnapshotBeginDecoder.TEMPLATE_ID) == isBegun) {
            throw new IllegalStateException("not a message of a snapshot here: schemaId=" + messageHeader.schemaId() +
                " templateId=" + templateId + " length=" + length);
        }
        final int body = offset + HEADER_LENGTH;
        buffer.getBytes(offset, message, 0, length);
        switch (templateId) {
            case SnapshotBeginDecoder.TEMPLATE_ID -> onBegin(buffer, body, length);
            case SnapshotRecordsDecoder.TEMPLATE_ID -> onRecords(buffer, body, length);
            case SnapshotCompactEventsDecoder.TEMPLATE_ID, SnapshotPackedEventsDecoder.TEMPLATE_ID -> {
                eventFormat = templateId == SnapshotPackedEventsDecoder.TEMPLATE_ID ? EventFormat.PACKED : EventFormat.COMPACT;
                checksum.update(message, 0, length);
            }
            case SnapshotEndDecoder.TEMPLATE_ID -> onEnd(buffer, body, length);
            default -> throw new IllegalStateException("unknown message in snapshot: templateId=" + templateId);
        }
        isMessageRead = true;
        return Action.COMMIT;
    }

    private void onBegin(final DirectBuffer buffer, final int body, final int length) {
        requireLength(length, SnapshotBeginDecoder.BLOCK_LENGTH);
        begin.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        requireConstant("formatVersion", begin.formatVersion(), SnapshotPublisher.FORMAT_VERSION);
        requireConstant("eventStreamId", begin.eventStreamId(), EventFrame.STREAM_ID);
        requireConstant("eventTermLength", begin.eventTermLength(), EventFrame.TERM_LENGTH);
        requireConstant("eventMtuLength", begin.eventMtuLength(), EventFrame.MTU_LENGTH);
        epoch = begin.epoch();
        eventPosition = begin.eventPosition();
        eventSequence = begin.eventSequence();
        chainHash = (int) begin.chainHash();
        checksum.update(message, 0, length);
        isBegun = true;
    }

    private void onRecords(final DirectBuffer buffer, final int body, final int length) {
        dataIndex = HEADER_LENGTH + messageHeader.blockLength() + SnapshotRecordsDecoder.dataHeaderLength();
        if (dataIndex > length) {
            throw new IllegalStateException("record message is truncated");
        }
        records.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        dataEnd = dataIndex + records.dataLength();
        if (dataEnd != length) {
            throw new IllegalStateException(
                "record message does not match its declared length: " + records.dataLength());
        }
        checksum.update(message, 0, length);
    }

    private void onEnd(final DirectBuffer buffer, final int body, final int length) {
        requireLength(length, SnapshotEndDecoder.BLOCK_LENGTH);
        end.wrap(buffer, body, messageHeader.blockLength(), messageHeader.version());
        expectedRecordCount = end.recordCount();
        expectedStateHash = end.stateHash();
        expectedChecksum = end.checksum();
        checksum.update(message, 0, HEADER_LENGTH + SnapshotEndDecoder.checksumEncodingOffset());
        isEnded = true;
    }

    private static void requireLength(final int length, final int blockLength) {
        if (length != HEADER_LENGTH + blockLength) {
            throw new IllegalStateException("message of a snapshot is not of this format: length=" + length);
        }
    }

    private static void requireConstant(final String name, final int actual, final int expected) {
        if (actual != expected) {
            throw new IllegalStateException(
                "snapshot was taken with " + name + "=" + actual + ", this version has " + expected);
        }
    }
}
