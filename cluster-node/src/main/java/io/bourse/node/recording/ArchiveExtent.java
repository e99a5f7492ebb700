package io.bourse.node.recording;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.bourse.wire.EventFrame;
import org.agrona.collections.Int2ObjectHashMap;

/** The newest recordings of a running archive: its log, its events, and the snapshot of the exchange. */
public record ArchiveExtent(Range log, Range events, Range snapshot) {
    private static final int RECORDINGS_MAX = 10_000;

    /** The positions at which a recording starts and ends. Both are 0 if there is none. */
    public record Range(long start, long end) {
        /** In bytes. */
        public long length() {
            return end - start;
        }
    }

    private record Listed(long recordingId, long startPosition) {
    }

    /** Asks an archive. */
    public static ArchiveExtent of(final AeronArchive archive) {
        final Int2ObjectHashMap<Listed> newest = new Int2ObjectHashMap<>();
        archive.listRecordings(0, RECORDINGS_MAX, (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp,
            startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId,
            strippedChannel, originalChannel, sourceIdentity) -> newest.put(streamId, new Listed(recordingId, startPosition)));
        return new ArchiveExtent(range(archive, newest.get(ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT)),
            range(archive, newest.get(EventFrame.STREAM_ID)),
            range(archive, newest.get(ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT)));
    }

    private static Range range(final AeronArchive archive, final Listed recording) {
        return recording == null ? new Range(0, 0)
            : new Range(recording.startPosition, Math.max(0, archive.getMaxRecordedPosition(recording.recordingId)));
    }
}
