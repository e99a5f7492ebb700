package io.bourse.node.recording;

import io.bourse.derivatives.PerpetualViews;
import io.bourse.engine.Engine;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.MemberRecordings.Snapshot;
import io.bourse.service.DamagedSnapshotException;
import io.bourse.service.LogReplay;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Restores the engine's state at an event, by replaying the log from the newest snapshot before it. Reads members' files only
 * and writes nothing; the members may be running.
 */
public final class StateAtEvent {
    /**
     * Time to wait for the log of a running member. A majority has the log entry that caused an event before the event is
     * published.
     */
    private static final long WAIT_NS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(5);
    /** Number of bytes of the log between checks whether the event has been reached. */
    private static final long STEP_LENGTH = 1 << 20;

    private final List<Long> eventSequences;
    private final Visitor visitor;
    private final int memberCount;
    private int next;
    private LogReplay replay;

    /** Receives the engine, which it must not change. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Called with the state after a command.
         *
         * @param wanted        sequence of the requested event
         * @param eventSequence sequence of the last event of the same command; there is no state within a command
         */
        void onState(long wanted, long eventSequence, Engine engine);

        /** Called after {@link #onState}, with the perpetuals of the same state. */
        default void onPerpetuals(final long eventSequence, final Engine engine, final PerpetualViews perpetuals) {
        }
    }

    /** Also receives a market snapshot after the first state, and all events from there to the last state. */
    public interface EventVisitor extends Visitor {
        /** Called once for each packet of events, which is at offset 0. The first may begin before the first state. */
        void onEvents(DirectBuffer buffer, int length);
    }

    private StateAtEvent(final List<Long> eventSequences, final int memberCount, final Visitor visitor) {
        this.eventSequences = eventSequences;
        this.memberCount = memberCount;
        this.visitor = visitor;
    }

    /**
     * Passes the engine's state at each of the given events to a visitor.
     *
     * @param memberFolders  data folders of all members, in order; the first one that has the required data is used
     * @param eventSequences sequences of the events, ascending
     * @throws NodeException if no member has the required snapshot and log; the message says why
     */
    public static void visit(final List<Path> memberFolders, final List<Long> eventSequences, final Visitor visitor) {
        run(memberFolders, eventSequences, visitor);
    }

    /** Returns the replay that has executed the command of an event, and no later one. It fails like {@link #visit}. */
    public static LogReplay replayTo(final List<Path> memberFolders, final long eventSequence) {
        return run(memberFolders, List.of(eventSequence), (wanted, reachedSequence, engine) -> { }).replay;
    }

    private static StateAtEvent run(final List<Path> memberFolders, final List<Long> eventSequences, final Visitor visitor) {
        final StateAtEvent visit = new StateAtEvent(eventSequences, memberFolders.size(), visitor);
        final List<String> reasons = new ArrayList<>();
        for (int i = 0; i < memberFolders.size() && visit.next < eventSequences.size(); i++) {
            if (ArchiveCatalog.exists(memberFolders.get(i).resolve("archive"))) {
                try {
                    visit.play(MemberRecordings.find(i, memberFolders.get(i)));
                } catch (final IOException | UncheckedIOException | DamagedSnapshotException failure) {
                    reasons.add("member " + i + ": " + failure.getMessage());
                    if (visit.next > 0 && visitor instanceof EventVisitor) {
                        // Another member would repeat or omit events.
                        break;
                    }
                }
            }
        }
        if (visit.next < eventSequences.size()) {
            throw new NodeException("no member can reconstruct the state at event " + eventSequences.get(visit.next) + ": " +
                (reasons.isEmpty() ? "none has recorded anything" : String.join("; ", reasons)));
        }
        return visit;
    }

    private void play(final MemberRecordings member) throws IOException {
        if (member.log() == null) {
            throw new IOException("it has no log");
        }
        replay = new LogReplay(memberCount, Long.MAX_VALUE, new Events());
        long position = load(member);
        visitReached();
        final RecordingReader.FrameHandler handler = MemberRecordings.assembling((buffer, offset, length, end) -> {
            if (next < eventSequences.size()) {
                replay.onEntry(buffer, offset, length, end);
                visitReached();
            }
        });
        try (RecordingReader reader = member.reader(member.log().recording())) {
            // The log of a running member keeps growing: wait at its end for entries that are still to come.
            long endReachedNs = Long.MIN_VALUE;
            while (next < eventSequences.size()) {
                final long to = Math.min(member.log().end(), position + STEP_LENGTH);
                position = reader.read(position, to, handler);
                if (position < to || to == member.log().end()) {
                    final long nowNs = System.nanoTime();
                    endReachedNs = endReachedNs == Long.MIN_VALUE ? nowNs : endReachedNs;
                    if (next < eventSequences.size() && nowNs - endReachedNs > WAIT_NS_MAX) {
                        throw new IOException("its log ends at event " + replay.eventSequence());
                    }
                    LockSupport.parkNanos(WAIT_NS);
                }
            }
        }
    }

    /** Loads the newest snapshot that is not newer than the next event. Returns the log position at which the replay begins. */
    private long load(final MemberRecordings member) throws IOException {
        final Snapshot ofUpgrade = member.snapshotOfUpgrade().orElse(null);
        for (final Snapshot snapshot : member.snapshots().reversed()) {
            try (SnapshotMessages messages = member.open(snapshot.recording())) {
                final long eventSequence = LogReplay.eventSequence(messages);
                if (eventSequence <= eventSequences.get(next) && snapshot.logPosition() >= member.log().start()) {
                    replay.load(messages);
                    return snapshot.logPosition();
                }
                if (snapshot.equals(ofUpgrade)) {
                    throw new IOException("its log before event " + eventSequence + " follows the rules of an earlier release");
                }
            }
        }
        if (!member.hasReplayableBeginning()) {
            throw new IOException("it has neither an older snapshot nor the complete log of this release's rules");
        }
        return 0;
    }

    private void visitReached() {
        while (next < eventSequences.size() && replay.eventSequence() >= eventSequences.get(next)) {
            visitor.onState(eventSequences.get(next), replay.eventSequence(), replay.engine());
            visitor.onPerpetuals(replay.eventSequence(), replay.engine(), replay.perpetuals());
            next++;
            if (next == 1 && visitor instanceof EventVisitor) {
                replay.marketSnapshot(new Events());
            }
        }
    }

    /** Ignores the hashes of the replay; {@link ClusterAudit} compares them with the recordings. */
    private final class Events implements LogReplay.Listener {
        @Override
        public void onEvents(final DirectBuffer buffer, final int length, final long begin, final long end) {
            if (next > 0 && visitor instanceof EventVisitor events) {
                events.onEvents(buffer, length);
            }
        }

        @Override
        public boolean goesOn() {
            visitReached();
            return next < eventSequences.size();
        }

        @Override
        public void onDifference(final String what) {
            throw new NodeException(
                "replaying the log gives a different state than the members reported; run ./bourse check members: " +
                what);
        }
    }
}
