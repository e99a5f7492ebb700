package io.bourse.deploy.status;

import io.aeron.cluster.RecordingLog;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * The snapshots of a member, as listed in its recording log.
 *
 * @param newestPosition position of the Raft log, in bytes, from which a restart replays; empty without a snapshot
 */
record MemberSnapshots(OptionalLong newestPosition) {
    private static final int SERVICE_ID = 0;

    /** Reads the recording log. The member may be running. */
    static MemberSnapshots of(final Path memberFolder) {
        final Path folder = memberFolder.resolve("cluster");
        if (!Files.exists(folder.resolve(RecordingLog.RECORDING_LOG_FILE_NAME))) {
            return new MemberSnapshots(OptionalLong.empty());
        }
        try (RecordingLog log = new RecordingLog(folder.toFile(), false)) {
            final RecordingLog.Entry newest = log.getLatestSnapshot(SERVICE_ID);
            return new MemberSnapshots(newest == null ? OptionalLong.empty() : OptionalLong.of(newest.logPosition));
        } catch (final RuntimeException e) {
            // The file is being written, or is from another version.
            return new MemberSnapshots(OptionalLong.empty());
        }
    }
}
