package io.bourse.node.recording;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import io.bourse.node.exit.NodeException;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.agrona.collections.MutableLong;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Removes the end of the recordings in a copy of a backup, so that a member starts from an earlier state. */
public final class RecordingCut {
    private static final int SYNC_DATA_AND_METADATA = 2;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder command = new SessionMessageHeaderDecoder();
    private final TimerEventDecoder timer = new TimerEventDecoder();
    private final NewLeadershipTermEventDecoder newTerm = new NewLeadershipTermEventDecoder();
    private final Map<Long, Term> terms = new TreeMap<>();
    private final long untilNs;
    private long endPosition;
    private boolean isReached;

    private record Term(long basePosition, long timestampNs) {
    }

    private RecordingCut(final long untilNs, final long startPosition) {
        this.untilNs = untilNs;
        this.endPosition = startPosition;
    }

    /**
     * Ends the log before the first command that is later than a time, and removes later snapshots and events.
     *
     * @param folder        a member's folder that no process uses
     * @param until         {@link Instant#MAX} for the end of the log
     * @param eventPosition where persistence will resume. If the events have a gap after it, those behind the gap are removed,
     *                      and the member records them again when it replays the log.
     * @throws NodeException if the folder has neither a snapshot from before that time nor the complete log; nothing is changed
     */
    public static void atTime(final Path folder, final Instant until, final long eventPosition) throws IOException {
        final Path archive = folder.resolve("archive");
        final Recording log = ArchiveCatalog.newest(archive, ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT);
        final RecordingCut cut =
            new RecordingCut(TimeUnit.NANOSECONDS.convert(Duration.between(Instant.EPOCH, until)), log.startPosition());
        read(archive, log, log.startPosition(), log.stopPosition(), MemberRecordings.assembling(cut::onEntry));
        final List<Recording> allEvents = ArchiveCatalog.valid(archive, EventFrame.STREAM_ID);
        final Recording events = allEvents.reversed().stream().filter(each -> each.contains(eventPosition)).findFirst()
            .orElse(allEvents.getLast());
        final long snapshotLimit = firstSnapshotAhead(folder, events.stopPosition());
        final List<RecordingLog.Entry> snapshots =
            cut.readRecordingLog(folder.resolve("cluster")).stream().filter(each -> each.logPosition < snapshotLimit).toList();
        if (log.startPosition() > 0 && snapshots.stream()
            .noneMatch(each -> each.timestamp <= cut.untilNs && each.logPosition >= log.startPosition())) {
            throw new NodeException(until.equals(Instant.MAX) ? "the backup has no snapshot that its log and events follow"
                : "the backup has no snapshot from before " + until + ": choose a later time");
        }
        cut.writeRecordingLog(folder.resolve("cluster"), log.id(), snapshots);
        truncate(archive, log, cut.endPosition);
        for (final Recording later : allEvents.subList(allEvents.indexOf(events) + 1, allEvents.size())) {
            remove(archive, later);
        }
        eventsAtEndOfLog(folder);
    }

    /** The earliest time for {@link #atTime}; {@link Instant#MAX} for none. It reads only the catalog and the recording log. */
    public static Instant earliestTime(final Path folder) {
        final long logStart =
            ArchiveCatalog.newest(folder.resolve("archive"), ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT).startPosition();
        try (RecordingLog recordingLog = new RecordingLog(folder.resolve("cluster").toFile(), false)) {
            return logStart == 0 ? Instant.EPOCH : recordingLog.entries().stream()
                .filter(each -> each.isValid && each.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && each.logPosition >= logStart)
                .map(each -> Instant.EPOCH.plusNanos(each.timestamp)).min(Comparator.naturalOrder()).orElse(Instant.MAX);
        }
    }

    /** The log position of the first snapshot whose events are not all there. A member cannot start from it. */
    private static long firstSnapshotAhead(final Path folder, final long eventsEnd) throws IOException {
        final MemberRecordings member = MemberRecordings.find(0, folder);
        for (final MemberRecordings.Snapshot snapshot : member.snapshots()) {
            if (member.eventPosition(snapshot) > eventsEnd) {
                return snapshot.logPosition();
            }
        }
        return Long.MAX_VALUE;
    }

    private static void remove(final Path archive, final Recording recording) throws IOException {
        try (RecordingReader reader = new RecordingReader(archive, recording);
            ArchiveCatalog catalog = ArchiveCatalog.open(archive, true)) {
            catalog.delete(recording);
            for (final Path file : reader.filesBehind(-1)) {
                Files.delete(file);
            }
        }
    }

    /**
     * Removes the events of commands that the log lacks. A backup copies both independently, and a cluster that started with
     * such events would record other ones at their positions.
     */
    public static void eventsAtEndOfLog(final Path folder) throws IOException {
        final Path archive = folder.resolve("archive");
        final long logEnd = ArchiveCatalog.newest(archive, ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT).stopPosition();
        final Recording events = ArchiveCatalog.newest(archive, EventFrame.STREAM_ID);
        final MutableLong end = new MutableLong(events.startPosition());
        // Searches backwards term by term, because a term begins with a frame and the recording may be very long.
        long to = events.stopPosition();
        while (to > end.get()) {
            final long from = Math.max(events.startPosition(), (to - 1) / events.termLength() * events.termLength());
            read(archive, events, from, to, (buffer, offset, length, position) -> {
                if (EventFrame.logPosition(buffer, offset + RecordingReader.HEADER_LENGTH) <= logEnd) {
                    end.set(position);
                }
            });
            to = from;
        }
        truncate(archive, events, end.get());
    }

    /** Removes the events from a position on, at which a frame begins. */
    public static void eventsAt(final Path folder, final long position) throws IOException {
        final Recording events = ArchiveCatalog.newest(folder.resolve("archive"), EventFrame.STREAM_ID);
        truncate(folder.resolve("archive"), events, Math.max(position, events.startPosition()));
    }

    private void onEntry(final DirectBuffer buffer, final int offset, final int length, final long position) {
        if (isReached) {
            return;
        }
        switch (header.wrap(buffer, offset).templateId()) {
            case SessionMessageHeaderDecoder.TEMPLATE_ID ->
                isReached = command.wrapAndApplyHeader(buffer, offset, header).timestamp() > untilNs;
            case TimerEventDecoder.TEMPLATE_ID ->
                isReached = timer.wrapAndApplyHeader(buffer, offset, header).timestamp() > untilNs;
            case NewLeadershipTermEventDecoder.TEMPLATE_ID -> {
                // The recording log of a backup lacks the terms that began and ended between two of its queries.
                newTerm.wrapAndApplyHeader(buffer, offset, header);
                terms.put(newTerm.leadershipTermId(), new Term(newTerm.termBaseLogPosition(), newTerm.timestamp()));
            }
            default -> {
                // Other entries cause no events.
            }
        }
        if (!isReached) {
            endPosition = position;
        }
    }

    /** Collects the terms that remain, and returns the snapshots that remain. */
    private List<RecordingLog.Entry> readRecordingLog(final Path cluster) {
        final List<RecordingLog.Entry> snapshots = new ArrayList<>();
        try (RecordingLog recordingLog = new RecordingLog(cluster.toFile(), false)) {
            for (final RecordingLog.Entry entry : recordingLog.entries()) {
                if (entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_TERM && entry.termBaseLogPosition < endPosition) {
                    terms.put(entry.leadershipTermId, new Term(entry.termBaseLogPosition, entry.timestamp));
                } else if (entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.logPosition <= endPosition) {
                    // A backup copies a snapshot again if it turns to a member that has not completed the next one yet.
                    snapshots.removeIf(other -> other.logPosition == entry.logPosition && other.serviceId == entry.serviceId);
                    snapshots.add(entry);
                }
            }
        }
        return snapshots;
    }

    private void writeRecordingLog(final Path cluster, final long logId, final List<RecordingLog.Entry> snapshots)
        throws IOException {
        Files.delete(cluster.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        try (RecordingLog recordingLog = new RecordingLog(cluster.toFile(), true)) {
            terms.forEach((id, term) -> recordingLog.appendTerm(logId, id, term.basePosition, term.timestampNs));
            snapshots.forEach(each -> recordingLog.appendSnapshot(each.recordingId, each.leadershipTermId,
                each.termBaseLogPosition, each.logPosition, each.timestamp, each.serviceId));
            recordingLog.force(SYNC_DATA_AND_METADATA);
        }
    }

    static void read(
        final Path archive, final Recording recording, final long from, final long to, final RecordingReader.FrameHandler handler)
        throws IOException {
        try (RecordingReader reader = new RecordingReader(archive, recording)) {
            final long end = reader.read(from, to, handler);
            if (end != to) {
                throw new IOException(reader.fileOf(end) + " is damaged at position " + end + ": " + reader.trouble());
            }
        }
    }

    static void truncate(final Path archive, final Recording recording, final long end) throws IOException {
        try (RecordingReader reader = new RecordingReader(archive, recording);
            ArchiveCatalog catalog = ArchiveCatalog.open(archive, true)) {
            if (end < recording.stopPosition()) {
                ArchiveRepair.cut(reader.fileOf(end), end - reader.baseOf(end), recording.segmentLength());
                for (final Path file : reader.filesBehind(reader.baseOf(end))) {
                    Files.delete(file);
                }
                catalog.stop(recording, end, System.currentTimeMillis());
            }
        }
    }
}
