package io.bourse.wire;

import io.bourse.schema.CommandResultEncoder;
import io.bourse.schema.CommandStartEncoder;
import io.bourse.schema.CompactPacketEncoder;
import io.bourse.schema.EventFormat;
import io.bourse.schema.EventHeaderEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.OrderRecordEncoder;
import io.bourse.schema.PackedPacketEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Encodes the events of one log entry as a packet of the recorded stream. The {@code CompactPacket} message is followed by
 * records, each with its length and template id (both uint16). A record is an {@code OrderRecord}, a {@code FillRecord}, a
 * {@code CommandStart}, or the block of any event without its header. The packet ends with its checksum, which is the chain hash
 * of all its events. A {@code PackedPacket} has the same records in the form of {@link RecordPacking}.
 */
public final class CompactPacketWriter {
    /** Longest packet, in bytes. As a {@code LivePacket} it still fits one UDP packet of a WireGuard tunnel. */
    public static final int LENGTH_MAX = 1_280;

    private static final int PREFIX_LENGTH = EventPacketWriter.PREFIX_LENGTH;

    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[RecordPacking.PLAIN_LENGTH_MAX + Long.BYTES]);
    private final UnsafeBuffer packed = new UnsafeBuffer(new byte[EventFrame.MAX_LENGTH]);
    private final CompactPacketEncoder compactHead =
        new CompactPacketEncoder().wrapAndApplyHeader(packet, 0, new MessageHeaderEncoder());
    private final PackedPacketEncoder packedHead =
        new PackedPacketEncoder().wrapAndApplyHeader(packed, 0, new MessageHeaderEncoder());
    private final RecordPacking packing = new RecordPacking();
    private final CommandStartEncoder start = new CommandStartEncoder();
    private final CRC32C crc = new CRC32C();
    private int length;
    private boolean isPacked;
    /** The end of the records that are packed, in each of the two buffers. */
    private int endedLength;
    private int packedLength;
    private int eventCount;
    private int recordId;
    private int recordOffset;
    /** The time and index that a reader gives to the next event unless it is told others. */
    private long nextTimestampNs;
    private int nextIndex;

    static int checksum(final CRC32C crc, final byte[] packet, final int length) {
        crc.reset();
        crc.update(packet, 0, length);
        final int checksum = (int) crc.getValue();
        return checksum == 0 ? 1 : checksum;
    }

    /** Begins a packet. The caller fills in the header of its first event. */
    public EventHeaderEncoder begin(final int previousChainHash, final EventFormat format) {
        length = EventPacketWriter.FIRST_EVENT;
        isPacked = format == EventFormat.PACKED;
        if (!isPacked) {
            return compactHead.previousChainHash(Integer.toUnsignedLong(previousChainHash)).header();
        }
        endedLength = length;
        packedLength = length;
        packing.beginPacket();
        return packedHead.previousChainHash(Integer.toUnsignedLong(previousChainHash)).header();
    }

    /** The last record will not change any more. */
    public void endRecord() {
        if (isPacked) {
            packedLength = packing.pack(packet, endedLength, length, packed.byteArray(), packedLength);
            endedLength = length;
        }
    }

    /** Number of events in the packet. */
    public int eventCount() {
        return eventCount;
    }

    /** Whether the packet has room behind its ended records for one of this length, with the descriptions of its event. */
    public boolean hasRoom(final int recordLength, final int descriptionsLength) {
        final int startLength = CommandStartEncoder.BLOCK_LENGTH + descriptionsLength;
        final int plainLength = length + 2 * PREFIX_LENGTH + startLength + recordLength + EventFrame.TRAILER_LENGTH;
        if (!isPacked) {
            return plainLength <= LENGTH_MAX;
        }
        final int addedLength = RecordPacking.lengthMax(startLength) + RecordPacking.lengthMax(recordLength);
        return packedLength + addedLength + EventFrame.TRAILER_LENGTH <= LENGTH_MAX &&
            plainLength <= RecordPacking.PLAIN_LENGTH_MAX;
    }

    /**
     * Adds a record with one event, and returns the offset at which the caller writes all of its bytes. The descriptions of the
     * event go at the end of a CommandStart, where the readers of releases 0.10 and 0.11 skip them.
     */
    public int add(
        final int templateId, final int recordLength, final long timestampNs, final int indexInCommand,
        final byte[] descriptions, final int descriptionsLength) {
        final boolean isExpected = eventCount == 0 || timestampNs == nextTimestampNs && indexInCommand == nextIndex;
        if (!isExpected || descriptionsLength > 0) {
            claim(CommandStartEncoder.TEMPLATE_ID, CommandStartEncoder.BLOCK_LENGTH + descriptionsLength);
            start.wrap(packet, recordOffset).timestampNs(timestampNs).indexInCommand(indexInCommand);
            System.arraycopy(descriptions, 0, packet.byteArray(), start.limit(), descriptionsLength);
        }
        nextTimestampNs = timestampNs;
        nextIndex = indexInCommand;
        claim(templateId, recordLength);
        onEvent(templateId == CommandResultEncoder.TEMPLATE_ID);
        return recordOffset;
    }

    /** The length of the last record if it has this template id, and otherwise 0. */
    public int lastLength(final int templateId) {
        return templateId == recordId ? length - recordOffset : 0;
    }

    /** Adds an event to the last record, which grows to a length. Returns the offset of the new bytes. */
    public int extend(final int recordLength) {
        final int offset = length;
        resize(recordLength);
        onEvent(recordId == OrderRecordEncoder.TEMPLATE_ID && recordLength == OrderRecordLayout.WITH_RESULT);
        return offset;
    }

    /** Completes the packet, and returns its length. */
    public int finish() {
        endRecord();
        if (isPacked) {
            packedHead.eventCount(eventCount);
        } else {
            compactHead.eventCount(eventCount);
        }
        final int end = isPacked ? packedLength : length;
        finished().putInt(end, checksum(crc, finished().byteArray(), end), ByteOrder.LITTLE_ENDIAN);
        eventCount = 0;
        recordId = 0;
        return end + EventFrame.TRAILER_LENGTH;
    }

    /** The buffer with the finished packet at offset 0. */
    public UnsafeBuffer finished() {
        return isPacked ? packed : packet;
    }

    /** The buffer into which the caller writes its records. */
    public UnsafeBuffer buffer() {
        return packet;
    }

    private void claim(final int templateId, final int recordLength) {
        packet.putShort(length + Short.BYTES, (short) templateId, ByteOrder.LITTLE_ENDIAN);
        recordId = templateId;
        recordOffset = length + PREFIX_LENGTH;
        resize(recordLength);
    }

    private void resize(final int recordLength) {
        packet.putShort(recordOffset - PREFIX_LENGTH, (short) recordLength, ByteOrder.LITTLE_ENDIAN);
        length = recordOffset + recordLength;
    }

    private void onEvent(final boolean isResult) {
        eventCount++;
        nextTimestampNs += isResult ? 1 : 0;
        nextIndex = isResult ? 0 : nextIndex + 1;
    }
}
