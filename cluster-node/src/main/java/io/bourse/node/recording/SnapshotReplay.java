package io.bourse.node.recording;

import io.aeron.cluster.service.ClusteredServiceContainer;
import io.bourse.node.recording.MemberRecordings.Snapshot;
import io.bourse.service.LogReplay;
import io.bourse.service.SnapshotSink;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the snapshot for which a placeholder stands from the previous snapshot and the log. It changes no file. */
public final class SnapshotReplay {
    private SnapshotReplay() {
    }

    /**
     * Writes the messages that the member would have recorded if it had written its state itself.
     *
     * @throws IllegalStateException if the log does not lead to the state that the member had
     */
    public static void write(
        final Path folder, final long placeholderRecordingId, final long logPosition, final SnapshotSink sink)
        throws IOException {
        final Path archive = folder.resolve("archive");
        final MemberRecordings member = MemberRecordings.find(0, folder);
        final Optional<Snapshot> previous =
            member.snapshots().reversed().stream().filter(each -> each.logPosition() < logPosition).findFirst();
        final LogReplay replay = LogReplay.forSnapshot();
        if (previous.isPresent()) {
            try (SnapshotMessages messages = member.open(previous.get().recording())) {
                replay.load(messages);
            }
        }
        RecordingCut.read(archive, member.log().recording(), previous.map(Snapshot::logPosition).orElse(0L), logPosition,
            MemberRecordings.assembling(replay::onEntry));
        final Recording placeholder = snapshotRecordings(archive).filter(each -> each.id() == placeholderRecordingId).findFirst()
            .orElseThrow(() -> new IOException("recording " + placeholderRecordingId + " was removed"));
        try (SnapshotMessages messages = member.open(placeholder)) {
            replay.completeSnapshot(messages.toList(), sink);
        }
    }

    /** The ids of the recordings in an archive that hold a placeholder. */
    public static Set<Long> placeholderIds(final Path archive) {
        return snapshotRecordings(archive).filter(each -> SnapshotMessages.isPlaceholder(archive, each)).map(Recording::id)
            .collect(Collectors.toSet());
    }

    private static Stream<Recording> snapshotRecordings(final Path archive) {
        return ArchiveCatalog.exists(archive)
            ? ArchiveCatalog.valid(archive, ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT).stream()
            : Stream.empty();
    }
}
