package io.bourse.node.recording;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.RecordingState;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.bourse.schema.snapshot.SnapshotBeginDecoder;
import io.bourse.service.ApplicationVersion;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The events, log and snapshots in a member's data folder. The member may be running. */
final class MemberRecordings {
    /**
     * A recording and its valid part.
     *
     * @param end    position after the last valid frame
     * @param frames number of data frames
     * @param damage error after {@code end}; empty if there is none
     */
    record Range(Recording recording, long end, long frames, String damage) {
        long start() {
            return recording.startPosition();
        }
    }

    /**
     * A snapshot of the exchange.
     *
     * @param logPosition log position at which it was taken
     * @param recording   recording that contains it
     */
    record Snapshot(long logPosition, Recording recording) {
    }

    /** Receives messages that were assembled from one or more frames. */
    interface MessageHandler {
        void onMessage(DirectBuffer buffer, int offset, int length, long position);
    }

    private static final int EXCHANGE_SERVICE = 0;
    private static final int FLAGS_OFFSET = 5;
    private static final int WHOLE = RecordingReader.FLAG_BEGIN | RecordingReader.FLAG_END;

    private final int memberId;
    private final Path archive;
    private final List<Range> events = new ArrayList<>();
    private final List<Snapshot> snapshots = new ArrayList<>();
    private Range log;

    private MemberRecordings(final int memberId, final Path archive) {
        this.memberId = memberId;
        this.archive = archive;
    }

    /**
     * Reads and verifies all recordings. Events are read first, so that the log of a running member includes the commands
     * that caused them.
     */
    static MemberRecordings read(final int memberId, final Path folder) throws IOException {
        final MemberRecordings member = new MemberRecordings(memberId, folder.resolve("archive"));
        final List<Recording> recordings = member.recordings();
        for (final Recording recording : recordings) {
            if (recording.streamId() == EventFrame.STREAM_ID) {
                member.events.add(member.range(recording));
            }
        }
        for (final Recording recording : member.recordings()) {
            if (recording.streamId() == ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT) {
                member.log = member.range(recording);
            }
        }
        member.readSnapshots(folder.resolve("cluster"), recordings);
        return member;
    }

    /** Finds the log and the snapshots without verifying them; the valid end of the log is therefore unknown. */
    static MemberRecordings find(final int memberId, final Path folder) throws IOException {
        final MemberRecordings member = new MemberRecordings(memberId, folder.resolve("archive"));
        final List<Recording> recordings = member.recordings();
        for (final Recording recording : recordings) {
            if (recording.streamId() == ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT) {
                final boolean isOpen = recording.stopPosition() == AeronArchive.NULL_POSITION;
                member.log = new Range(recording, isOpen ? Long.MAX_VALUE : recording.stopPosition(), 0, "");
            }
        }
        member.readSnapshots(folder.resolve("cluster"), recordings);
        return member;
    }

    int memberId() {
        return memberId;
    }

    /** Recordings of events, oldest first. */
    List<Range> events() {
        return events;
    }

    /** Recording of the log; null if there is none. */
    Range log() {
        return log;
    }

    /** Snapshots, oldest first. */
    List<Snapshot> snapshots() {
        return snapshots;
    }

    /** Position after the newest event; 0 if there are no events. */
    long eventsEnd() {
        return events.isEmpty() ? 0 : events.getLast().end();
    }

    RecordingReader reader(final Recording recording) {
        return new RecordingReader(archive, recording);
    }

    /** Throws {@link RecordingRemovedException} if any of these recordings, or the beginning of one, has been removed. */
    void requireThere() throws IOException {
        for (final Range range : events) {
            requireThere(range.recording(), range.start());
        }
        requireThere(log.recording(), log.start());
        for (final Snapshot snapshot : snapshots) {
            requireThere(snapshot.recording(), snapshot.recording().startPosition());
        }
    }

    /** The last snapshot of a version with earlier rules. Only the log after it follows the present ones. */
    Optional<Snapshot> snapshotOfUpgrade() throws IOException {
        for (final Snapshot each : snapshots.reversed()) {
            if (each.logPosition() >= log.start() && hasEarlierRules(each.recording())) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** The snapshot at which the longest replay begins; empty if that begins with the empty state, or if there is none. */
    Optional<Snapshot> firstSnapshot() throws IOException {
        final Optional<Snapshot> ofUpgrade = snapshotOfUpgrade();
        return ofUpgrade.isPresent() || hasReplayableBeginning() ? ofUpgrade :
            snapshots.stream().filter(each -> each.logPosition() >= log.start()).findFirst();
    }

    /** Whether the log can be replayed from the empty state: it is complete, and was begun with the present rules. */
    boolean hasReplayableBeginning() throws IOException {
        return log.start() == 0 && !hasEarlierRules(log.recording());
    }

    /** Whether a snapshot, or a log that begins with a leadership term, was begun by a version with earlier rules. */
    private boolean hasEarlierRules(final Recording recording) throws IOException {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final int[] version = {ApplicationVersion.CURRENT};
        try (RecordingReader reader = reader(recording)) {
            reader.read(recording.startPosition(), recording.startPosition() + 1, assembling((buffer, offset, length, end) -> {
                if (header.wrap(buffer, offset).templateId() == SnapshotMarkerDecoder.TEMPLATE_ID) {
                    version[0] = new SnapshotMarkerDecoder().wrapAndApplyHeader(buffer, offset, header).appVersion();
                } else if (header.templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID) {
                    version[0] = new NewLeadershipTermEventDecoder().wrapAndApplyHeader(buffer, offset, header).appVersion();
                }
            }));
        }
        return ApplicationVersion.hasEarlierRules(version[0]);
    }

    /** The end of the newest event at a snapshot. It reads only the beginning of the snapshot. */
    long eventPosition(final Snapshot snapshot) throws IOException {
        final Recording recording = snapshot.recording();
        final var header = new io.bourse.schema.snapshot.MessageHeaderDecoder();
        final long[] position = {0};
        try (RecordingReader reader = reader(recording)) {
            long next = recording.startPosition();
            long previous = -1;
            // The sessions of the cluster's clients come first.
            while (position[0] == 0 && next > previous && next < recording.stopPosition()) {
                previous = next;
                next = reader.read(next, next + 1, assembling((buffer, offset, length, end) -> {
                    if (header.wrap(buffer, offset).schemaId() == SnapshotBeginDecoder.SCHEMA_ID &&
                        header.templateId() == SnapshotBeginDecoder.TEMPLATE_ID) {
                        position[0] = new SnapshotBeginDecoder().wrapAndApplyHeader(buffer, offset, header).eventPosition();
                    }
                }));
            }
        }
        return position[0];
    }

    /** Messages of a snapshot. */
    List<DirectBuffer> messages(final Snapshot snapshot) throws IOException {
        try (SnapshotMessages messages = open(snapshot.recording())) {
            return messages.toList();
        } catch (final UncheckedIOException damaged) {
            requireThere(snapshot.recording(), snapshot.recording().startPosition());
            throw new IOException("snapshot at log position=" + snapshot.logPosition() + " of member " + memberId + ": " +
                damaged.getMessage(), damaged);
        }
    }

    SnapshotMessages open(final Recording snapshot) {
        return new SnapshotMessages(archive, snapshot);
    }

    /** Assembles frames into messages. A message without an end, because its leader died, is dropped. */
    static RecordingReader.FrameHandler assembling(final MessageHandler handler) {
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        final int[] messageLength = {-1};
        return (buffer, offset, length, position) -> {
            final int flags = buffer.getByte(offset + FLAGS_OFFSET) & WHOLE;
            final int body = offset + RecordingReader.HEADER_LENGTH;
            final int bodyLength = length - RecordingReader.HEADER_LENGTH;
            if (flags == WHOLE) {
                messageLength[0] = -1;
                handler.onMessage(buffer, body, bodyLength, position);
                return;
            }
            if ((flags & RecordingReader.FLAG_BEGIN) != 0) {
                messageLength[0] = 0;
            }
            if (messageLength[0] >= 0) {
                message.putBytes(messageLength[0], buffer, body, bodyLength);
                messageLength[0] += bodyLength;
                if ((flags & RecordingReader.FLAG_END) != 0) {
                    handler.onMessage(message, 0, messageLength[0], position);
                    messageLength[0] = -1;
                }
            }
        };
    }

    private void requireThere(final Recording recording, final long position) throws IOException {
        if (!ArchiveCatalog.reachesBackTo(archive, recording, position)) {
            throw new RecordingRemovedException("member " + memberId + " has removed position " + position + " of recording " +
                recording.id());
        }
    }

    private List<Recording> recordings() throws IOException {
        try (ArchiveCatalog catalog = ArchiveCatalog.open(archive, false)) {
            return catalog.recordings().stream().filter(each -> each.state() == RecordingState.VALID).toList();
        }
    }

    private Range range(final Recording recording) throws IOException {
        final boolean isOpen = recording.stopPosition() == AeronArchive.NULL_POSITION;
        final long limit = isOpen ? Long.MAX_VALUE : recording.stopPosition();
        final long[] frames = new long[1];
        try (RecordingReader reader = reader(recording)) {
            final long end = reader.read(
                recording.startPosition(), limit, (buffer, offset, length, position) -> frames[0]++);
            final String trouble = reader.trouble();
            final boolean isDamaged = end != limit && (!isOpen || reader.isBrokenAt(end));
            if (isDamaged) {
                requireThere(recording, end);
            }
            return new Range(recording, end, frames[0],
                isDamaged ? "at position " + end + ", in " + reader.fileOf(end) + ", " + trouble : "");
        }
    }

    private void readSnapshots(final Path cluster, final List<Recording> recordings) {
        if (!Files.exists(cluster.resolve(RecordingLog.RECORDING_LOG_FILE_NAME))) {
            return;
        }
        try (RecordingLog recordingLog = new RecordingLog(cluster.toFile(), false)) {
            for (final RecordingLog.Entry entry : recordingLog.entries()) {
                if (entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.isValid && entry.serviceId == EXCHANGE_SERVICE) {
                    recordings.stream().filter(each -> each.id() == entry.recordingId).findFirst()
                        .filter(each -> !SnapshotMessages.isPlaceholder(archive, each))
                        .ifPresent(each -> snapshots.add(new Snapshot(entry.logPosition, each)));
                }
            }
        }
        snapshots.sort((a, b) -> Long.compare(a.logPosition(), b.logPosition()));
    }
}
