package io.bourse.node.recording;

import io.bourse.node.recording.MemberRecordings.Range;
import io.bourse.node.recording.MemberRecordings.Snapshot;
import io.bourse.service.LogReplay;
import io.bourse.wire.EventFrame;
import io.bourse.wire.UnpackedEvent;
import org.agrona.collections.MutableBoolean;

import java.io.IOException;
import java.nio.file.Path;

/** Inspects the folder of a member or backup of data format 2, whose events are {@link UnpackedEvent}s. Writes nothing. */
public final class UnpackedRecordings {
    private UnpackedRecordings() {
    }

    /** Whether the oldest event in a folder has that format. */
    public static boolean areIn(final Path folder) throws IOException {
        final Path archive = folder.resolve("archive");
        final Recording events = ArchiveCatalog.newest(archive, EventFrame.STREAM_ID);
        final MutableBoolean isUnpacked = new MutableBoolean();
        try (RecordingReader reader = new RecordingReader(archive, events)) {
            reader.read(events.startPosition(), events.startPosition() + 1, MemberRecordings.assembling(
                (buffer, offset, length, end) -> isUnpacked.set(UnpackedEvent.isAt(buffer, offset, length))));
        }
        return isUnpacked.get();
    }

    /** Whether a folder has the event with this chain hash at a position of the stream. */
    public static boolean hasEvent(final Path folder, final long position, final int chainHash) throws IOException {
        final Path archive = folder.resolve("archive");
        final MutableBoolean isThere = new MutableBoolean();
        try (RecordingReader reader = new RecordingReader(archive, ArchiveCatalog.newest(archive, EventFrame.STREAM_ID))) {
            reader.read(position, position + 1, MemberRecordings.assembling(
                (buffer, offset, length, end) -> isThere.set(EventFrame.chainHash(buffer, offset) == chainHash)));
        }
        return isThere.get();
    }

    /**
     * Whether a member can start without executing a command: it has a snapshot, and neither an event nor a command follows it.
     * Commands of that format had other effects than they have now.
     */
    public static boolean endWithSnapshot(final Path folder) throws IOException {
        if (!ArchiveCatalog.exists(folder.resolve("archive"))) {
            return false;
        }
        final MemberRecordings member = MemberRecordings.read(0, folder);
        if (member.snapshots().isEmpty()) {
            return false;
        }
        final Snapshot snapshot = member.snapshots().getLast();
        final LogReplay replay = LogReplay.forSnapshot();
        replay.load(member.messages(snapshot));
        final long eventPosition = replay.eventPosition();
        final Range log = member.log();
        if (member.eventsEnd() > eventPosition) {
            return false;
        }
        if (log != null) {
            try (RecordingReader reader = member.reader(log.recording())) {
                reader.read(snapshot.logPosition(), log.end(), MemberRecordings.assembling(replay::onEntry));
            }
        }
        return replay.eventPosition() == eventPosition;
    }
}
