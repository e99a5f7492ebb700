package io.bourse.service;

import io.bourse.accounts.Accounts;
import io.bourse.engine.Engine;
import io.bourse.engine.RecordKind;
import io.bourse.engine.StateHash;
import io.bourse.engine.StateVisitor;
import io.bourse.schema.EventFormat;
import io.bourse.schema.snapshot.MessageHeaderEncoder;
import io.bourse.schema.snapshot.SnapshotBeginEncoder;
import io.bourse.schema.snapshot.SnapshotCompactEventsEncoder;
import io.bourse.schema.snapshot.SnapshotEndEncoder;
import io.bourse.schema.snapshot.SnapshotPackedEventsEncoder;
import io.bourse.schema.snapshot.SnapshotRecordsEncoder;
import io.bourse.wire.EventFrame;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.zip.CRC32C;

/**
 * Writes the state as a snapshot: begin, records, end. Most fields are small numbers. Records therefore consist of
 * variable-length integers, packed into full messages: a quarter of the bytes, and a fraction of the messages, of a fixed
 * layout.
 */
final class SnapshotPublisher implements StateVisitor {
    /** Format of the messages that this version writes. */
    static final int FORMAT_VERSION = 3;
    /** Kind of the records that follow those of the engine: the length of a row of {@link Accounts}, and its bytes. */
    static final int ROW = 128;
    /** Maximum number of fields in a record. */
    static final int FIELDS_MAX = 256;
    /** Maximum number of bytes of records in a message. With its headers, such a message is one frame on any network. */
    static final int DATA_LENGTH_MAX = 1_334;

    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int DATA_OFFSET = HEADER_LENGTH + SnapshotRecordsEncoder.dataHeaderLength();
    /** Maximum length of a message, in bytes. */
    static final int MESSAGE_LENGTH_MAX = DATA_OFFSET + DATA_LENGTH_MAX;

    private static final int NUMBER_LENGTH_MAX = 10;
    private static final int MORE = 0x80;
    private static final int LOW_BITS = 0x7F;
    private static final int BITS = 7;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MESSAGE_LENGTH_MAX]);
    private final CRC32C checksum = new CRC32C();
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final SnapshotBeginEncoder begin = new SnapshotBeginEncoder();
    private final SnapshotRecordsEncoder records = new SnapshotRecordsEncoder();
    private final SnapshotEndEncoder end = new SnapshotEndEncoder();
    private final StateHash stateHash = new StateHash();
    private final long[] fields = new long[FIELDS_MAX];
    private final byte[] record = new byte[1 + NUMBER_LENGTH_MAX * (1 + FIELDS_MAX)];
    private final SnapshotSink sink;
    private RecordKind kind;
    private int fieldCount;
    private int dataLength;
    private long recordCount;

    SnapshotPublisher(final SnapshotSink sink) {
        this.sink = sink;
    }

    /** Writes the whole state and returns its hash. */
    long publish(final Engine engine, final Accounts accounts, final EventFrames events, final EventStream stream) {
        begin.wrapAndApplyHeader(buffer, 0, messageHeader)
            .formatVersion(FORMAT_VERSION)
            .eventStreamId(EventFrame.STREAM_ID)
            .eventTermLength(EventFrame.TERM_LENGTH)
            .eventMtuLength(EventFrame.MTU_LENGTH)
            .epoch(events.epoch())
            .eventPosition(stream.position())
            .eventSequence(events.eventSequence())
            .chainHash(Integer.toUnsignedLong(events.chainHash()));
        publish(HEADER_LENGTH + begin.encodedLength());
        if (events.format() == EventFormat.COMPACT) {
            publish(new SnapshotCompactEventsEncoder().wrapAndApplyHeader(buffer, 0, messageHeader).limit());
        } else if (events.format() == EventFormat.PACKED) {
            publish(new SnapshotPackedEventsEncoder().wrapAndApplyHeader(buffer, 0, messageHeader).limit());
        }
        stateHash.reset();
        engine.accept(this);
        writeRecord();
        accounts.accept(this::writeRow);
        writeData();
        final long hash = stateHash.value() + accounts.stateHash();
        end.wrapAndApplyHeader(buffer, 0, messageHeader).recordCount(recordCount).stateHash(hash);
        checksum.update(buffer.byteArray(), 0, HEADER_LENGTH + SnapshotEndEncoder.checksumEncodingOffset());
        end.checksum(checksum.getValue());
        sink.write(buffer, HEADER_LENGTH + end.encodedLength());
        return hash;
    }

    @Override
    public void record(final RecordKind recordKind) {
        stateHash.record(recordKind);
        writeRecord();
        kind = recordKind;
    }

    @Override
    public void field(final String name, final long value) {
        stateHash.field(name, value);
        fields[fieldCount++] = value;
    }

    private void writeRecord() {
        if (kind == null) {
            return;
        }
        record[0] = (byte) kind.code();
        int length = putNumber(1, fieldCount);
        for (int i = 0; i < fieldCount; i++) {
            length = putNumber(length, zigzag(fields[i]));
        }
        append(record, length);
        recordCount++;
        fieldCount = 0;
        kind = null;
    }

    private void writeRow(final byte[] row) {
        record[0] = (byte) ROW;
        append(record, putNumber(1, row.length));
        append(row, row.length);
        recordCount++;
    }

    /** Writes a number with seven bits per byte, lowest bits first. Returns the offset after it. */
    private int putNumber(final int offset, final long number) {
        int at = offset;
        long rest = number;
        while ((rest & ~LOW_BITS) != 0) {
            record[at++] = (byte) (rest & LOW_BITS | MORE);
            rest >>>= BITS;
        }
        record[at++] = (byte) rest;
        return at;
    }

    private void append(final byte[] bytes, final int length) {
        int written = 0;
        while (written < length) {
            final int piece = Math.min(length - written, DATA_LENGTH_MAX - dataLength);
            buffer.putBytes(DATA_OFFSET + dataLength, bytes, written, piece);
            dataLength += piece;
            written += piece;
            if (dataLength == DATA_LENGTH_MAX) {
                writeData();
            }
        }
    }

    private void writeData() {
        if (dataLength == 0) {
            return;
        }
        records.wrapAndApplyHeader(buffer, 0, messageHeader);
        // The data is already in the buffer; only its length is missing.
        buffer.putShort(HEADER_LENGTH, (short) dataLength, SnapshotRecordsEncoder.BYTE_ORDER);
        publish(DATA_OFFSET + dataLength);
        dataLength = 0;
    }

    private void publish(final int length) {
        checksum.update(buffer.byteArray(), 0, length);
        sink.write(buffer, length);
    }

    /** Zigzag encoding: small numbers of either sign become small unsigned numbers. */
    static long zigzag(final long value) {
        return value << 1 ^ value >> Long.SIZE - 1;
    }
}
