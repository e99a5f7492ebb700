package io.bourse.simulator.cluster;

import io.bourse.service.EventRecording;
import io.bourse.service.RecordedTail;
import org.agrona.DirectBuffer;

import java.util.random.RandomGenerator;

/** The recorded events on the disk of one member. They outlast its process. */
final class Recording implements EventRecording {
    private final RecordedEvents events;
    private final Runnable onAppended;
    private int count;
    private int syncedCount;

    Recording(final RecordedEvents events, final Runnable onAppended) {
        this.events = events;
        this.onAppended = onAppended;
    }

    /** The number of packets. */
    int count() {
        return count;
    }

    /** Loses some of the newest packets that were not synced, as a power loss does. */
    void loseUnsynced(final RandomGenerator random) {
        count = Math.max(syncedCount, count - random.nextInt(100));
    }

    @Override
    public End open(final long statePosition) {
        if (events.position(count) < statePosition) {
            throw new IllegalStateException("the snapshot is ahead of the recorded events, at position " + statePosition);
        }
        if (count == 0) {
            return new End(0, RecordedTail.EMPTY);
        }
        final RecordedEvents.Packet last = events.packet(count - 1);
        return new End(last.endPosition(), RecordedTail.of(last.bytes(), 0, last.bytes().capacity(), last.endPosition()));
    }

    @Override
    public long append(final DirectBuffer packet, final int length) {
        events.onPacket(count, packet, length);
        count++;
        onAppended.run();
        return events.position(count);
    }

    int packetCount() {
        return count;
    }

    @Override
    public void sync() {
        syncedCount = count;
    }

    @Override
    public void verify() {
        // It stops only with its member.
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
