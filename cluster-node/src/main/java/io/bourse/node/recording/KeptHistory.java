package io.bourse.node.recording;

import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.MemberRecordings.Range;
import io.bourse.node.recording.MemberRecordings.Snapshot;
import io.bourse.service.DamagedSnapshotException;
import io.bourse.service.LogReplay;
import io.bourse.wire.EventPacketReader;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The history that the log of one member leads to, compared with the events that all members have recorded. Events are the
 * evidence of what was acknowledged, because they remain when a log is cut. Reads files only.
 */
public final class KeptHistory implements AutoCloseable {
    /** Receives packets of events. */
    public interface Listener {
        /** Called with a market snapshot of the state at which the replay begins, and then with all events of the replay. */
        void onKept(DirectBuffer buffer, int length);

        /**
         * Called afterwards, once for each recorded packet that is not part of this history.
         *
         * @param begin position of its frame in the recorded stream
         * @param end   position after its frame
         */
        void onGivenUp(DirectBuffer buffer, int offset, int length, long begin, long end);
    }

    /**
     * The result of a comparison.
     *
     * @param eventsEnd     position up to which the member's own recorded events are those of its log
     * @param uncomparedIds members that have no recorded event in common with it, so that some of theirs may have been missed
     */
    public record Result(long eventsEnd, List<Integer> uncomparedIds) {
    }

    private final List<Witness> witnesses = new ArrayList<>();
    private final Listener listener;
    /** Position after the newest packet of this history that was compared. */
    private long position;

    private KeptHistory(final Listener listener) {
        this.listener = listener;
    }

    /**
     * Replays the log of a member, and reports the recorded events that it does not lead to.
     *
     * @param memberFolders data folders of all members, in order; empty ones are ignored
     * @throws NodeException if that member has no history to start from; the message says why
     */
    public static Result compare(final List<Path> memberFolders, final int keptId, final Listener listener) {
        try (KeptHistory history = new KeptHistory(listener)) {
            for (int id = 0; id < memberFolders.size(); id++) {
                history.add(id, memberFolders.get(id));
            }
            final Witness kept = history.witnesses.stream().filter(each -> each.member.memberId() == keptId).findFirst()
                .orElseThrow(() -> new NodeException("it has recorded nothing"));
            history.replay(kept, memberFolders.size());
            history.reportGivenUp();
            return new Result(Math.min(kept.forkPosition, kept.events.end()), history.witnesses.stream()
                .filter(each -> each != kept && !each.hasAgreed).map(each -> each.member.memberId()).toList());
        } catch (final IOException | DamagedSnapshotException failure) {
            throw new NodeException("the recordings cannot be read: " + failure.getMessage(), failure);
        }
    }

    @Override
    public void close() {
        witnesses.forEach(each -> each.reader.close());
    }

    private void add(final int id, final Path folder) throws IOException {
        if (ArchiveCatalog.exists(folder.resolve("archive"))) {
            final MemberRecordings member = MemberRecordings.read(id, folder);
            if (member.log() != null && member.eventsEnd() > 0) {
                witnesses.add(new Witness(member));
            }
        }
    }

    private void replay(final Witness kept, final int memberCount) throws IOException {
        final Range log = kept.member.log();
        final Optional<Snapshot> snapshot = kept.member.firstSnapshot();
        final long from = snapshot.map(Snapshot::logPosition).orElse(0L);
        if (!log.damage().isEmpty()) {
            throw new NodeException("its log is damaged " + log.damage());
        }
        if (from < log.start() || from > log.end()) {
            throw new NodeException("it has no snapshot that its log follows");
        }
        final LogReplay replay = new LogReplay(memberCount, Long.MAX_VALUE, new Replayed(true));
        if (snapshot.isPresent()) {
            replay.load(kept.member.messages(snapshot.get()));
            compareBefore(kept, replay.newestEvent());
        }
        replay.marketSnapshot(new Replayed(false));
        try (RecordingReader reader = kept.member.reader(log.recording())) {
            if (reader.read(from, log.end(), MemberRecordings.assembling(replay::onEntry)) != log.end()) {
                throw new NodeException("its snapshot belongs to another history than its log");
            }
        }
        witnesses.forEach(each -> each.forkPosition = Math.min(each.forkPosition, position));
    }

    /** Before the snapshot, the member's own recording stands for its history, provided that it leads to that snapshot. */
    private void compareBefore(final Witness kept, final LogReplay.NewestEvent newest) throws IOException {
        final long to = newest.nextPosition();
        position = kept.events.start();
        try (RecordingReader reader = kept.member.reader(kept.events.recording())) {
            reader.read(position, Math.min(to, kept.events.end()), (buffer, offset, length, end) -> {
                final int body = offset + RecordingReader.HEADER_LENGTH;
                final int bodyLength = length - RecordingReader.HEADER_LENGTH;
                if (end > to || end == to && EventPacketReader.lastChainHash(buffer, body, bodyLength) != newest.chainHash()) {
                    throw new NodeException("its snapshot belongs to another history than its events");
                }
                onPacket(buffer, body, bodyLength, beginOf(length, end), end);
            });
        }
        if (position < to) {
            throw new NodeException("its events end before its snapshot");
        }
        position = to;
    }

    private void onPacket(final DirectBuffer buffer, final int offset, final int length, final long begin, final long end) {
        for (final Witness witness : witnesses) {
            if (witness.forkPosition == Long.MAX_VALUE && begin >= witness.events.start() && position < witness.events.end()) {
                if (witness.has(buffer, offset, length, begin)) {
                    witness.hasAgreed = true;
                } else {
                    witness.forkPosition = position;
                }
            }
        }
        position = end;
    }

    /** Several members have usually recorded the same lost events, so the one with the most goes first. */
    private void reportGivenUp() throws IOException {
        witnesses.sort(Comparator.comparingLong((Witness each) -> each.events.end()).reversed());
        for (final Witness witness : witnesses) {
            final List<Witness> earlier = witnesses.subList(0, witnesses.indexOf(witness));
            final long from = Math.max(witness.forkPosition, witness.events.start());
            witness.reader.read(from, witness.events.end(), (buffer, offset, length, end) -> {
                final int body = offset + RecordingReader.HEADER_LENGTH;
                final int bodyLength = length - RecordingReader.HEADER_LENGTH;
                final long begin = beginOf(length, end);
                if (earlier.stream().noneMatch(other -> other.has(buffer, body, bodyLength, begin))) {
                    listener.onGivenUp(buffer, body, bodyLength, begin, end);
                }
            });
        }
    }

    private static long beginOf(final int frameLength, final long end) {
        return end - BitUtil.align(frameLength, RecordingReader.FRAME_ALIGNMENT);
    }

    /** The recorded events of one member. */
    private static final class Witness {
        private final MemberRecordings member;
        private final Range events;
        private final RecordingReader reader;
        /** From this position on, its events belong to another history. */
        private long forkPosition = Long.MAX_VALUE;
        private boolean hasAgreed;

        private Witness(final MemberRecordings member) {
            this.member = member;
            events = member.events().getLast();
            reader = member.reader(events.recording());
        }

        private boolean has(final DirectBuffer buffer, final int offset, final int length, final long begin) {
            return begin >= events.start() && begin < events.end() && reader.carries(begin, buffer, offset, length);
        }
    }

    /** Receives the events of the replay, or a market snapshot, which no member has recorded. */
    private final class Replayed implements LogReplay.Listener {
        private final boolean isRecorded;

        private Replayed(final boolean isRecorded) {
            this.isRecorded = isRecorded;
        }

        @Override
        public void onEvents(final DirectBuffer buffer, final int length, final long begin, final long end) {
            listener.onKept(buffer, length);
            if (isRecorded) {
                onPacket(buffer, 0, length, begin, end);
            }
        }

        @Override
        public boolean hashesSnapshots() {
            return false;
        }

        @Override
        public void onDifference(final String what) {
            // Members that have executed the other history report its hashes. Their events show the same difference.
        }
    }
}
