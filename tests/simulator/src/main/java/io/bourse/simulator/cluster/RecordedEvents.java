package io.bourse.simulator.cluster;

import io.bourse.service.EventPosition;
import io.bourse.simulator.host.Trace;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** The one event stream that all members must produce. A member's recording is a first part of it. */
public final class RecordedEvents {
    private final List<Packet> packets = new ArrayList<>();
    private final Trace trace;
    private Consumer<DirectBuffer> observer = packet -> { };
    private int removedCount;

    /** The events of one command, and the position after them. */
    public record Packet(DirectBuffer bytes, long endPosition) {
    }

    RecordedEvents(final Trace trace) {
        this.trace = trace;
    }

    /** Passes each packet to an observer when the first member has produced it, before anybody else can know of it. */
    public void observe(final Consumer<DirectBuffer> newObserver) {
        observer = observer.andThen(newObserver);
    }

    /** The number of packets. */
    public int count() {
        return packets.size();
    }

    /** The packet at an index. */
    public Packet packet(final int index) {
        return packets.get(index);
    }

    /** Lets all members delete the packets before the one with an event. */
    public void removeBefore(final long eventSequence) {
        while (removedCount + 1 < count() && firstEvent(packet(removedCount + 1)) <= eventSequence) {
            removedCount++;
        }
    }

    private static long firstEvent(final Packet packet) {
        final EventPacketReader reader = new EventPacketReader();
        reader.wrap(packet.bytes, 0, packet.bytes.capacity());
        reader.next();
        return EventFrame.eventSequence(reader.frame(), 0);
    }

    /** The position of the oldest packet that the members have. */
    long startPosition() {
        return position(removedCount);
    }

    /** The position after a number of packets. */
    long position(final int count) {
        return count == 0 ? 0 : packets.get(count - 1).endPosition;
    }

    /** The number of packets that end at or before a position. */
    int countThrough(final long position) {
        final int found =
            Collections.binarySearch(packets, new Packet(null, position), Comparator.comparingLong(Packet::endPosition));
        return found >= 0 ? found + 1 : -found - 1;
    }

    /** A member has produced the packet with an index. */
    void onPacket(final int index, final DirectBuffer buffer, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        if (index == packets.size()) {
            packets.add(new Packet(new UnsafeBuffer(bytes), EventPosition.end(position(index), length, EventFrame.TERM_LENGTH)));
            trace.onBytes(bytes);
            observer.accept(packets.getLast().bytes);
        } else if (!Arrays.equals(bytes, packets.get(index).bytes.byteArray())) {
            trace.violation("", "Two members have recorded different events at position " + position(index) + ".");
        }
    }
}
