package io.bourse.simulator.cluster;

import io.bourse.client.MemberEvents;
import io.bourse.simulator.host.Host;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.net.Network;
import io.bourse.wire.EventFrame;

import java.util.concurrent.TimeUnit;

/** An attempt to read the recording of a simulated member. */
final class Replay implements MemberEvents {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long PING_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Transport transport;
    private final Scheduler scheduler;
    private final Member member;
    /** The process of the member when the attempt began. A restarted one does not know the attempt. */
    private final Host process;
    private final RecordedEvents events;
    private final Link control;
    private final Link data;
    private State state = State.WAITING;
    private String failure = "";
    private boolean isPlaceUnknown;
    private long endPosition = NONE;
    private long askedNs;
    private boolean isAsking;
    private int arrivedCount;
    private int takenCount;
    private long position;

    Replay(final Transport transport, final Member member, final RecordedEvents events) {
        this.transport = transport;
        this.member = member;
        this.events = events;
        scheduler = transport.scheduler();
        process = member.host();
        control = new Link(transport);
        data = new Link(transport);
        ask(() -> {
            readEnd();
            state = State.READY;
        });
    }

    @Override
    public void poll(final long nowNs) {
        if (state == State.FAILED) {
            return;
        }
        if (isAsking && scheduler.nowNs() - askedNs > TIMEOUT_NS) {
            fail("timed out waiting for the member");
        } else if (!isAsking && scheduler.nowNs() - askedNs > PING_INTERVAL_NS) {
            ask(this::readEnd);
        }
    }

    @Override
    public void replayFrom(final long from, final long nowNs) {
        state = State.WAITING;
        ask(() -> {
            takenCount = events.countThrough(from);
            isPlaceUnknown = !isPacketStart(from);
            if (isPlaceUnknown) {
                fail("no event begins at position " + from);
                return;
            }
            position = from;
            state = State.FOLLOWING;
            member.replays().add(this);
            onRecorded();
        });
    }

    @Override
    public void pollPackets(final PacketHandler handler, final int limit) {
        final int endCount = Math.min(arrivedCount, takenCount + limit);
        while (takenCount < endCount) {
            final RecordedEvents.Packet packet = events.packet(takenCount);
            if (!handler.onPacket(packet.bytes(), 0, packet.bytes().capacity(), packet.endPosition())) {
                return;
            }
            transport.countStep();
            takenCount++;
            position = packet.endPosition();
        }
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public String failure() {
        return failure;
    }

    @Override
    public boolean isPlaceUnknown() {
        return isPlaceUnknown;
    }

    @Override
    public long endPosition() {
        return endPosition;
    }

    @Override
    public long startPosition() {
        return endPosition == NONE ? NONE : events.startPosition();
    }

    @Override
    public long oldestStartPosition() {
        return startPosition();
    }

    @Override
    public long position() {
        return position;
    }

    /** A killed member does not say that its replay has ended. */
    @Override
    public boolean hasReplayEnded() {
        return false;
    }

    @Override
    public void fail(final String reason) {
        failure = reason;
        state = State.FAILED;
    }

    @Override
    public void close() {
        state = State.FAILED;
        member.replays().remove(this);
    }

    /** The member has recorded a packet. */
    void onRecorded() {
        if (transport.isKilled()) {
            scheduler.after(0, this::close);
            return;
        }
        final int count = member.recording().count();
        data.send(transport.replayDelayNs(), () -> {
            arrivedCount = count;
            transport.signal();
        });
    }

    /** The padding at the end of a term begins no packet, but a replay may begin there. */
    private boolean isPacketStart(final long from) {
        if (from == events.position(takenCount)) {
            return true;
        }
        return from % EventFrame.TERM_LENGTH == 0 && takenCount < member.recording().count();
    }

    private void readEnd() {
        endPosition = events.position(member.recording().count());
    }

    private void ask(final Runnable onResponse) {
        isAsking = true;
        askedNs = scheduler.nowNs();
        control.send(Network.latencyNs(scheduler), () -> {
            if (!process.isKilled() && state != State.FAILED) {
                isAsking = false;
                onResponse.run();
                transport.signal();
            }
        });
    }
}
