package io.bourse.wire;

import io.bourse.schema.CompactPacketDecoder;
import io.bourse.schema.EventHeaderDecoder;
import io.bourse.schema.EventPacketDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderRecordDecoder;
import io.bourse.schema.PackedPacketDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * Decodes the events of a packet of the recorded stream, see {@link CompactPacketWriter} and {@link EventPacketWriter}. Each
 * event is returned as an {@link EventFrame}. An {@link UnpackedEvent} is read as a packet of one event.
 * One instance per thread.
 */
public final class EventPacketReader {
    private static final int BLOCK = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int EVENT_SEQUENCE = BLOCK + EventHeaderDecoder.eventSequenceEncodingOffset();
    private static final int INDEX_IN_COMMAND = BLOCK + EventHeaderDecoder.indexInCommandEncodingOffset();
    private static final int PREVIOUS_CHAIN_HASH = BLOCK + EventPacketDecoder.previousChainHashEncodingOffset();
    private static final int EVENT_COUNT = BLOCK + EventPacketDecoder.eventCountEncodingOffset();

    private final ChainHash chain = new ChainHash();
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[EventFrame.MAX_LENGTH]);
    private final CompactPacketReader records = new CompactPacketReader(frame);
    private DirectBuffer packet;
    private int next;
    private int end;
    private int remaining;
    private int length;
    private int previousChainHash;
    private int chainHash;
    private long eventSequence;
    private int indexInCommand;
    private boolean isUnpacked;
    private boolean isCompact;

    /** Sequence of the last event of the packet at {@code offset}. */
    public static long lastEventSequence(final DirectBuffer buffer, final int offset) {
        final int eventCount = isPacket(buffer, offset) ? buffer.getInt(offset + EVENT_COUNT, ByteOrder.LITTLE_ENDIAN) : 1;
        return EventFrame.eventSequence(buffer, offset) + eventCount - 1;
    }

    /** Chain hash of the last event of the packet at {@code offset}, an unsigned 32-bit number. */
    public static int lastChainHash(final DirectBuffer buffer, final int offset, final int packetLength) {
        return buffer.getInt(offset + packetLength - EventFrame.TRAILER_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Wraps a packet, which must not change while its events are read.
     *
     * @return false if the bytes are not a packet
     * @throws IllegalArgumentException if the packet is damaged
     */
    public boolean wrap(final DirectBuffer buffer, final int offset, final int packetLength) {
        isCompact = false;
        isUnpacked = UnpackedEvent.isAt(buffer, offset, packetLength);
        if (isUnpacked) {
            packet = buffer;
            next = offset;
            end = offset + packetLength - EventFrame.TRAILER_LENGTH;
            remaining = 1;
            return true;
        }
        if (packetLength <= EventPacketWriter.FIRST_EVENT + EventFrame.TRAILER_LENGTH ||
            packetLength > EventPacketWriter.MAX_LENGTH ||
            !isPacket(buffer, offset) ||
            EventFrame.blockLength(buffer, offset) != EventPacketDecoder.BLOCK_LENGTH) {
            return false;
        }
        packet = buffer;
        next = offset + EventPacketWriter.FIRST_EVENT;
        end = offset + packetLength - EventFrame.TRAILER_LENGTH;
        remaining = buffer.getInt(offset + EVENT_COUNT, ByteOrder.LITTLE_ENDIAN);
        chainHash = buffer.getInt(offset + PREVIOUS_CHAIN_HASH, ByteOrder.LITTLE_ENDIAN);
        frame.putBytes(0, buffer, offset, BLOCK + EventPacketWriter.EVENT_HEADER_LENGTH);
        eventSequence = EventFrame.eventSequence(buffer, offset) - 1;
        indexInCommand = frame.getInt(INDEX_IN_COMMAND, ByteOrder.LITTLE_ENDIAN) - 1;
        isCompact = EventFrame.templateId(buffer, offset) != EventPacketDecoder.TEMPLATE_ID;
        if (isCompact) {
            records.wrap(buffer, offset, packetLength);
        }
        return remaining > 0;
    }

    /** Whether the next events are those of a complete {@code OrderRecord}, which {@link #takeOrder} can read at once. */
    public boolean isAtOrder() {
        return isCompact && remaining > 0 && records.isAtOrder();
    }

    /** Reads that record without expanding it. Its last event becomes the current one, but the frame only has its time. */
    public OrderRecordDecoder takeOrder() {
        passCompact(OrderRecordLayout.EVENT_COUNT);
        return records.takeOrder();
    }

    /**
     * Decodes the next event.
     *
     * @return false after the last one
     * @throws IllegalArgumentException if the packet is damaged: an event does not fit into it, or the chain hash is wrong
     */
    public boolean next() {
        if (remaining == 0) {
            return false;
        }
        if (isCompact) {
            passCompact(1);
            length = records.expand(eventSequence);
            return true;
        }
        if (isUnpacked) {
            length = UnpackedEvent.copy(packet, next, frame);
            eventSequence = EventFrame.eventSequence(frame, 0);
            chainHash = EventFrame.chainHash(frame, 0);
            remaining = 0;
            return true;
        }
        final int blockLength = next + EventPacketWriter.PREFIX_LENGTH > end ? 0 : EventFrame.blockLength(packet, next);
        final int bodyLength = blockLength - EventPacketWriter.EVENT_HEADER_LENGTH;
        final int body = next + EventPacketWriter.PREFIX_LENGTH;
        if (bodyLength < 0 || body + bodyLength > end) {
            throw new IllegalArgumentException("event " + (eventSequence + 1) + " does not fit into its packet");
        }
        frame.putInt(0, packet.getInt(next, ByteOrder.LITTLE_ENDIAN), ByteOrder.LITTLE_ENDIAN);
        frame.putLong(EVENT_SEQUENCE, ++eventSequence, ByteOrder.LITTLE_ENDIAN);
        frame.putInt(INDEX_IN_COMMAND, ++indexInCommand, ByteOrder.LITTLE_ENDIAN);
        frame.putBytes(BLOCK + EventPacketWriter.EVENT_HEADER_LENGTH, packet, body, bodyLength);
        final int hashed = BLOCK + blockLength;
        previousChainHash = chainHash;
        chainHash = chain.next(previousChainHash, frame, 0, hashed);
        frame.putInt(hashed, chainHash, ByteOrder.LITTLE_ENDIAN);
        length = hashed + EventFrame.TRAILER_LENGTH;
        next = body + bodyLength;
        remaining--;
        if (remaining == 0 && (next != end || packet.getInt(end, ByteOrder.LITTLE_ENDIAN) != chainHash)) {
            throw new IllegalArgumentException("chain hash of event " + eventSequence + " is wrong");
        }
        return true;
    }

    /** The buffer with the event at offset 0, valid until the next event is decoded. */
    public DirectBuffer frame() {
        return frame;
    }

    /** Length of the event in bytes, including the chain hash. */
    public int length() {
        return length;
    }

    /** Sequence of the event. */
    public long eventSequence() {
        return eventSequence;
    }

    /** Chain hash of the event. */
    public int chainHash() {
        return chainHash;
    }

    /** Whether the event follows the one with this chain hash. */
    public boolean follows(final int hash) {
        return isUnpacked ? chain.next(hash, packet, next, end - next) == chainHash : hash == previousChainHash;
    }

    /** Whether the event is the last of the packet. */
    public boolean isLast() {
        return remaining == 0;
    }

    private static boolean isPacket(final DirectBuffer buffer, final int offset) {
        final int templateId = EventFrame.templateId(buffer, offset);
        return templateId == PackedPacketDecoder.TEMPLATE_ID || templateId == CompactPacketDecoder.TEMPLATE_ID ||
            templateId == EventPacketDecoder.TEMPLATE_ID;
    }

    private void passCompact(final int eventCount) {
        remaining -= eventCount;
        eventSequence += eventCount;
        previousChainHash = chainHash;
        chainHash = records.checksum();
    }
}
