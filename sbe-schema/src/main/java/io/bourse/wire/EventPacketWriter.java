package io.bourse.wire;

import io.bourse.schema.EventHeaderEncoder;
import io.bourse.schema.EventPacketEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * Encodes events of one command as a packet of the expanded format. Common fields are written once: the
 * {@code EventPacket} message contains the header of the first event, from which the headers of the others are derived. It is
 * followed by the block length (uint16), the template id (uint16) and the block without the {@code eventHeader} of each
 * event. The packet ends with the chain hash of its last event (uint32, never zero), so that a truncated packet is detected.
 */
public final class EventPacketWriter {
    /** Longest packet, in bytes: one Aeron frame with the minimum MTU of the stream. */
    public static final int MAX_LENGTH = EventFrame.MAX_LENGTH;
    /** Longest packet by the rules of 0.9, in bytes. Its frame is a UDP packet that fits an MTU of 1420, as WireGuard has. */
    public static final int TUNNEL_LENGTH = 1344;

    static final int EVENT_HEADER_LENGTH = EventHeaderEncoder.ENCODED_LENGTH;
    /** Offset of the first event. */
    static final int FIRST_EVENT = MessageHeaderEncoder.ENCODED_LENGTH + EventPacketEncoder.BLOCK_LENGTH;
    /** Length of the block length and template id before each event. */
    static final int PREFIX_LENGTH = 4;

    private static final int BLOCK = MessageHeaderEncoder.ENCODED_LENGTH;

    private final UnsafeBuffer packet = new UnsafeBuffer(new byte[MAX_LENGTH]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final EventPacketEncoder encoder = new EventPacketEncoder();
    private int length;
    private int eventCount;

    /** Number of events in the packet. */
    public int eventCount() {
        return eventCount;
    }

    /** Whether the event in {@code frame}, see {@link EventFrame}, fits into the rest of a packet of this length. */
    public boolean hasRoom(final DirectBuffer frame, final int packetLength) {
        return eventCount == 0 ||
            length + PREFIX_LENGTH + EventFrame.blockLength(frame, 0) - EVENT_HEADER_LENGTH + EventFrame.TRAILER_LENGTH <=
                packetLength;
    }

    /**
     * Appends an event of the same command.
     *
     * @param frame             holding the event at offset 0, see {@link EventFrame}
     * @param previousChainHash chain hash of the previous event
     */
    public void add(final DirectBuffer frame, final int previousChainHash) {
        if (eventCount == 0) {
            encoder.wrapAndApplyHeader(packet, 0, messageHeader)
                .previousChainHash(Integer.toUnsignedLong(previousChainHash));
            packet.putBytes(BLOCK, frame, BLOCK, EVENT_HEADER_LENGTH);
            length = FIRST_EVENT;
        }
        final int blockLength = EventFrame.blockLength(frame, 0);
        final int bodyLength = blockLength - EVENT_HEADER_LENGTH;
        packet.putShort(length, (short) blockLength, ByteOrder.LITTLE_ENDIAN);
        packet.putShort(length + 2, (short) EventFrame.templateId(frame, 0), ByteOrder.LITTLE_ENDIAN);
        packet.putBytes(length + PREFIX_LENGTH, frame, BLOCK + EVENT_HEADER_LENGTH, bodyLength);
        length += PREFIX_LENGTH + bodyLength;
        eventCount++;
    }

    /**
     * Completes the packet. The next event begins a new one.
     *
     * @param chainHash chain hash of the last event
     * @return length of the packet in bytes
     */
    public int finish(final int chainHash) {
        encoder.eventCount(eventCount);
        packet.putInt(length, chainHash, ByteOrder.LITTLE_ENDIAN);
        eventCount = 0;
        return length + EventFrame.TRAILER_LENGTH;
    }

    /** The buffer with the packet at offset 0, valid until the next event is added. */
    public DirectBuffer buffer() {
        return packet;
    }
}
