package io.bourse.node.recording;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import org.agrona.BitUtil;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The snapshots in a member's recording log, of which the newest are kept. The file is read and changed while the consensus
 * module uses it: the module changes only newer entries, and does not use old snapshots again. Aeron's own class for
 * the file can invalidate the newest snapshot only.
 */
public final class KeptSnapshots {
    /** One to start from, and one to fall back on. */
    public static final int SNAPSHOTS_KEPT = 2;
    /** Returned if there is no position. */
    public static final long NONE = -1;

    private static final int ENTRY_LENGTH = BitUtil.align(RecordingLog.ENDPOINT_OFFSET, 64);

    private final Path file;
    private final List<Entry> entries = new ArrayList<>();
    /** Of the complete snapshots, by log position. */
    private final TreeMap<Long, Instant> times = new TreeMap<>();
    private long logRecordingId = Aeron.NULL_VALUE;
    private long keptFrom = NONE;

    private record Entry(long offset, long recordingId, long logPosition) {
    }

    private KeptSnapshots(final Path file) {
        this.file = file;
    }

    /** Reads the recording log in a cluster folder. Without a file there are no snapshots. */
    public static KeptSnapshots read(final Path clusterDir) throws IOException {
        return read(clusterDir, Instant.MAX);
    }

    /** Like {@link #read(Path)}, but it also keeps what a restore to a time needs. */
    public static KeptSnapshots read(final Path clusterDir, final Instant restorable) throws IOException {
        final KeptSnapshots snapshots = new KeptSnapshots(clusterDir.resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
        if (Files.exists(snapshots.file)) {
            final ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(snapshots.file)).order(ByteOrder.LITTLE_ENDIAN);
            for (int offset = 0; offset + RecordingLog.ENDPOINT_OFFSET <= bytes.limit(); offset += ENTRY_LENGTH) {
                snapshots.onEntry(offset, bytes);
            }
            snapshots.times.descendingMap().entrySet().stream().skip(SNAPSHOTS_KEPT - 1)
                .filter(snapshot -> !snapshot.getValue().isAfter(restorable)).findFirst()
                .ifPresent(snapshot -> snapshots.keptFrom = snapshot.getKey());
        }
        return snapshots;
    }

    /** Id of the recording of the Raft log; Aeron.NULL_VALUE before the first term. */
    public long logRecordingId() {
        return logRecordingId;
    }

    /** Log position of the oldest snapshot to keep; {@link #NONE} if there are fewer than {@link #SNAPSHOTS_KEPT}. */
    public long keptFrom() {
        return keptFrom;
    }

    /** Log position of the newest snapshot; {@link #NONE} if there is none. */
    public long newestPosition() {
        return times.isEmpty() ? NONE : times.lastKey();
    }

    /** Ids of the recordings of all valid snapshots, in a set that the caller may change. */
    public Set<Long> listedRecordingIds() {
        return entries.stream().map(Entry::recordingId).collect(Collectors.toCollection(HashSet::new));
    }

    /** Whether the file lists valid snapshots that are not to be kept. */
    public boolean hasObsolete() {
        return keptFrom != NONE && entries.stream().anyMatch(entry -> entry.logPosition < keptFrom);
    }

    /** Ids of the recordings of the snapshots to keep. */
    public Set<Long> keptRecordingIds() {
        final Set<Long> ids = new HashSet<>();
        entries.stream().filter(entry -> entry.logPosition >= keptFrom).forEach(entry -> ids.add(entry.recordingId));
        return ids;
    }

    /** Marks the other snapshots as invalid and syncs the file. Later starts do not look for their recordings. */
    public void invalidateObsolete() throws IOException {
        invalidate(entry -> entry.logPosition < keptFrom);
    }

    /**
     * Marks the snapshots as invalid that a crash has left with a placeholder, or with only one of their two entries. The member
     * must not run.
     */
    public void invalidateIncomplete(final Set<Long> placeholderIds) throws IOException {
        final Predicate<Entry> isIncomplete = entry -> entries.stream().filter(other -> other.logPosition == entry.logPosition)
            .filter(other -> !placeholderIds.contains(other.recordingId)).count() < 2;
        if (entries.stream().anyMatch(isIncomplete)) {
            invalidate(isIncomplete);
        }
    }

    private void invalidate(final Predicate<Entry> condition) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            final ByteBuffer type = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            for (final Entry entry : entries) {
                if (condition.test(entry)) {
                    type.clear();
                    type.putInt(RecordingLog.ENTRY_TYPE_SNAPSHOT | RecordingLog.ENTRY_TYPE_INVALID_FLAG).flip();
                    channel.write(type, entry.offset + RecordingLog.ENTRY_TYPE_OFFSET);
                }
            }
            channel.force(false);
        }
    }

    private void onEntry(final int offset, final ByteBuffer bytes) {
        final long recordingId = bytes.getLong(offset + RecordingLog.RECORDING_ID_OFFSET);
        switch (bytes.getInt(offset + RecordingLog.ENTRY_TYPE_OFFSET)) {
            case RecordingLog.ENTRY_TYPE_TERM -> logRecordingId = recordingId;
            case RecordingLog.ENTRY_TYPE_SNAPSHOT -> {
                final long logPosition = bytes.getLong(offset + RecordingLog.LOG_POSITION_OFFSET);
                entries.add(new Entry(offset, recordingId, logPosition));
                if (bytes.getInt(offset + RecordingLog.SERVICE_ID_OFFSET) == ConsensusModule.Configuration.SERVICE_ID) {
                    // The entry of the consensus module is written last, so the snapshot is complete.
                    times.put(logPosition, Instant.EPOCH.plusNanos(bytes.getLong(offset + RecordingLog.TIMESTAMP_OFFSET)));
                }
            }
            default -> {
                // Already invalid. This edition of Aeron has no snapshots of standby members, whose entries are longer.
            }
        }
    }
}
