package io.bourse.wire;

import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.CommandStartDecoder;
import io.bourse.schema.EventHeaderDecoder;
import io.bourse.schema.EventHeaderEncoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderRecordDecoder;
import io.bourse.schema.PackedPacketDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/** Walks through the records of a packet of {@link CompactPacketWriter}, and derives the time and index of each event. */
final class CompactPacketReader {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;

    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[RecordPacking.PLAIN_LENGTH_MAX + Long.BYTES]);
    private final UnsafeBuffer packed = new UnsafeBuffer(new byte[EventFrame.MAX_LENGTH]);
    private final RecordPacking packing = new RecordPacking();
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
    /** The descriptions of the record's first event. */
    private int descriptionsOffset;
    private int descriptionsLength;
    private long timestampNs;
    private int indexInCommand;

    CompactPacketReader(final UnsafeBuffer frame) {
        this.frame = frame;
        header = new EventHeaderEncoder().wrap(frame, BLOCK);
        expansion = new RecordExpansion(packet, frame);
    }

    void wrap(final DirectBuffer buffer, final int offset, final int length) {
        final boolean isPacked = EventFrame.templateId(buffer, offset) == PackedPacketDecoder.TEMPLATE_ID;
        final UnsafeBuffer copy = isPacked ? packed : packet;
        buffer.getBytes(offset, copy.byteArray(), 0, length);
        end = length - EventFrame.TRAILER_LENGTH;
        checksum = CompactPacketWriter.checksum(crc, copy.byteArray(), end);
        if (checksum != EventPacketReader.lastChainHash(copy, 0, length)) {
            throw new IllegalArgumentException(
                "the packet of event " + EventFrame.eventSequence(copy, 0) + " has a wrong checksum");
        }
        if (isPacked) {
            packet.putBytes(0, packed, 0, EventPacketWriter.FIRST_EVENT);
            packing.beginPacket();
            end = packing.unpack(packed, EventPacketWriter.FIRST_EVENT, end, packet, EventPacketWriter.FIRST_EVENT);
        }
        recordOffset = EventPacketWriter.FIRST_EVENT;
        recordLength = 0;
        hasUnreadEvent = false;
        descriptionsLength = 0;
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
        if (descriptionsLength > 0) {
            OrderDescriptions.append(frame, packet, descriptionsOffset, descriptionsLength);
            descriptionsLength = 0;
        }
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
        descriptionsLength = 0;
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
            descriptionsOffset = recordOffset + CommandStartDecoder.BLOCK_LENGTH;
            descriptionsLength = recordLength - CommandStartDecoder.BLOCK_LENGTH;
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
