package io.bourse.wire;

import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.CommandStartDecoder;
import io.bourse.schema.EventHeaderDecoder;
import io.bourse.schema.EventHeaderEncoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderRecordDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/** Walks through the records of a packet of {@link CompactPacketWriter}, and derives the time and index of each event. */
final class CompactPacketReader {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;

    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[EventFrame.MAX_LENGTH]);
    private final EventHeaderDecoder first = new EventHeaderDecoder().wrap(packet, BLOCK);
    private final CommandStartDecoder start = new CommandStartDecoder();
    private final CRC32C crc = new CRC32C();
    private final UnsafeBuffer frame;
    private final EventHeaderEncoder header;
    private final RecordExpansion expansion;
    private int end;
    private int checksum;
    private int recordId;
    private int recordOffset;
    private int recordLength;
    private int readLength;
    private boolean hasUnreadEvent;
    private long timestampNs;
    private int indexInCommand;

    CompactPacketReader(final UnsafeBuffer frame) {
        this.frame = frame;
        header = new EventHeaderEncoder().wrap(frame, BLOCK);
        expansion = new RecordExpansion(packet, frame);
    }

    void wrap(final DirectBuffer buffer, final int offset, final int length) {
        buffer.getBytes(offset, packet.byteArray(), 0, length);
        end = length - EventFrame.TRAILER_LENGTH;
        checksum = CompactPacketWriter.checksum(crc, packet.byteArray(), end);
        if (checksum != EventPacketReader.lastChainHash(packet, 0, length)) {
            throw new IllegalArgumentException("the packet of event " + first.eventSequence() + " has a wrong checksum");
        }
        recordOffset = EventPacketWriter.FIRST_EVENT;
        recordLength = 0;
        hasUnreadEvent = false;
        timestampNs = first.timestampNs();
        indexInCommand = first.indexInCommand();
    }

    int checksum() {
        return checksum;
    }

    /** Writes the next event into the frame, and returns its length. */
    int expand(final long eventSequence) {
        findEvent();
        readLength = expansion.expand(recordId, recordOffset, recordLength, readLength);
        hasUnreadEvent = readLength < recordLength;
        header.eventSequence(eventSequence).timestampNs(timestampNs).indexInCommand(indexInCommand);
        indexInCommand++;
        if (EventFrame.templateId(frame, 0) == CommandResultDecoder.TEMPLATE_ID) {
            endCommand();
        }
        final int length = EventFrame.length(frame, 0);
        frame.putInt(length - EventFrame.TRAILER_LENGTH, checksum, ByteOrder.LITTLE_ENDIAN);
        return length;
    }

    boolean isAtOrder() {
        findEvent();
        return recordId == OrderRecordDecoder.TEMPLATE_ID && recordLength - readLength == OrderRecordLayout.WITH_RESULT;
    }

    /** Reads the record without expanding it. The frame only gets its time. */
    OrderRecordDecoder takeOrder() {
        hasUnreadEvent = false;
        header.timestampNs(timestampNs);
        endCommand();
        return expansion.order(recordOffset);
    }

    private void endCommand() {
        timestampNs++;
        indexInCommand = 0;
    }

    private void findEvent() {
        if (hasUnreadEvent) {
            return;
        }
        nextRecord();
        if (recordId == CommandStartDecoder.TEMPLATE_ID) {
            start.wrap(packet, recordOffset, recordLength, CommandStartDecoder.SCHEMA_VERSION);
            timestampNs = start.timestampNs();
            indexInCommand = start.indexInCommand();
            nextRecord();
        }
    }

    private void nextRecord() {
        final int prefix = recordOffset + recordLength;
        recordId = EventFrame.templateId(packet, prefix);
        recordLength = EventFrame.blockLength(packet, prefix);
        recordOffset = prefix + EventPacketWriter.PREFIX_LENGTH;
        readLength = 0;
        hasUnreadEvent = true;
        if (recordOffset + recordLength > end) {
            throw new IllegalArgumentException("a record does not fit into the packet of event " + first.eventSequence());
        }
    }
}
