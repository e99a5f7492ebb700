package io.bourse.wire;

import io.bourse.schema.BookDeltaEncoder;
import io.bourse.schema.CommandResultEncoder;
import io.bourse.schema.EventHeaderEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EventPacketTest {
    private static final int FIRST_HASH = 0x1234_5678;
    private static final long FIRST_SEQUENCE = 900;

    private final EventPacketWriter writer = new EventPacketWriter();
    private final EventPacketReader reader = new EventPacketReader();
    private final ChainHash chain = new ChainHash();
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final List<UnsafeBuffer> written = new ArrayList<>();
    private int hash = FIRST_HASH;

    @Test
    void shouldGiveBackEveryFrameAsItWas() {
        final UnsafeBuffer packet = packet(5);
        assertTrue(reader.wrap(packet, 0, packet.capacity()));
        for (int i = 0; i < written.size(); i++) {
            assertTrue(reader.next());
            assertEquals(written.get(i), new UnsafeBuffer(reader.frame(), 0, reader.length()));
            assertEquals(FIRST_SEQUENCE + i, reader.eventSequence());
            assertEquals(i == written.size() - 1, reader.isLast());
        }
        assertFalse(reader.next());
        assertEquals(FIRST_SEQUENCE + 4, EventPacketReader.lastEventSequence(packet, 0));
        assertEquals(hash, EventPacketReader.lastChainHash(packet, 0, packet.capacity()));
    }

    @Test
    void shouldFillAPacketUpToItsLongest() {
        int count = 0;
        while (true) {
            final UnsafeBuffer frame = frame(count);
            if (!writer.hasRoom(frame, EventPacketWriter.MAX_LENGTH)) {
                break;
            }
            add(frame);
            count++;
        }
        final int length = writer.finish(hash);
        assertTrue(length <= EventPacketWriter.MAX_LENGTH, () -> "length=" + length);
        assertTrue(length > EventPacketWriter.MAX_LENGTH - 150, () -> "length=" + length);
        assertEquals(count, taken(new UnsafeBuffer(writer.buffer(), 0, length)));
    }

    /** Any flipped bit must invalidate the packet or one of its events. */
    @Test
    void shouldNoticeEveryDamage() {
        final UnsafeBuffer packet = packet(3);
        for (int bit = 0; bit < 8 * packet.capacity(); bit++) {
            final int index = bit / 8;
            final byte value = packet.getByte(index);
            packet.putByte(index, (byte) (value ^ 1 << bit % 8));
            assertEquals(-1, taken(packet), "bit " + bit);
            packet.putByte(index, value);
        }
        assertEquals(3, taken(packet));
        for (int length = 0; length < packet.capacity(); length++) {
            assertEquals(-1, taken(new UnsafeBuffer(packet, 0, length)), "length=" + length);
        }
    }

    /** The number of events, -1 if the packet is damaged. */
    private int taken(final DirectBuffer packet) {
        int count = 0;
        try {
            if (!reader.wrap(packet, 0, packet.capacity())) {
                return -1;
            }
            while (reader.next()) {
                count++;
            }
        } catch (final IllegalArgumentException damage) {
            return -1;
        }
        return count;
    }

    private UnsafeBuffer packet(final int eventCount) {
        for (int i = 0; i < eventCount; i++) {
            add(frame(i));
        }
        final int length = writer.finish(hash);
        final byte[] copy = new byte[length];
        writer.buffer().getBytes(0, copy);
        return new UnsafeBuffer(copy);
    }

    private void add(final UnsafeBuffer frame) {
        writer.add(frame, hash);
        hash = frame.getInt(frame.capacity() - EventFrame.TRAILER_LENGTH, ByteOrder.LITTLE_ENDIAN);
        written.add(frame);
    }

    private UnsafeBuffer frame(final int index) {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[EventFrame.MAX_LENGTH]);
        final EventHeaderEncoder header;
        if (index % 2 == 0) {
            final BookDeltaEncoder delta = new BookDeltaEncoder().wrapAndApplyHeader(frame, 0, messageHeader);
            delta.updateId(index).priceTicks(7);
            header = delta.header();
        } else {
            final CommandResultEncoder result = new CommandResultEncoder().wrapAndApplyHeader(frame, 0, messageHeader);
            result.correlationId(index).available(-1);
            header = result.header();
        }
        header.eventSequence(FIRST_SEQUENCE + index).epoch(3).timestampNs(4).logPosition(5).indexInCommand(2 + index).reserved(0);
        final int length = EventFrame.length(frame, 0);
        final int hashed = length - EventFrame.TRAILER_LENGTH;
        frame.putInt(hashed, chain.next(hash, frame, 0, hashed), ByteOrder.LITTLE_ENDIAN);
        return new UnsafeBuffer(frame, 0, length);
    }
}
