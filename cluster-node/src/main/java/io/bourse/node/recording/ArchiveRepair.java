package io.bourse.node.recording;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.RecordingState;
import io.bourse.node.exit.MemberExit;
import io.bourse.node.exit.NodeException;
import io.bourse.wire.EventFrame;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Verifies an archive before it is used, and repairs it after an unclean stop. A recording that was being written may end in
 * a frame, or in pages, that reached the disk only in part. This disk never acknowledged them, and they are cut off. Any
 * other difference from what was written is damage. It is not repaired here: the other members have the data.
 */
public final class ArchiveRepair {
    private static final Logger LOGGER = LoggerFactory.getLogger(ArchiveRepair.class);

    /** Verification begins this many bytes before the newest segment of each recording; a multiple of every segment length. */
    private static final long READ_MAX = 2L * 1024 * 1024 * 1024;

    private final Path archive;
    private final ArchiveCatalog catalog;
    private long byteCount;

    private ArchiveRepair(final Path archive, final ArchiveCatalog catalog) {
        this.archive = archive;
        this.catalog = catalog;
    }

    /**
     * Verifies an archive and repairs the effects of an unclean stop.
     *
     * @param areEventsSynced false if the member has not stopped cleanly. Any of the newest pages and files of its events may
     *                        then be missing, wherever the catalog says that they end
     * @throws NodeException if the archive is damaged
     */
    public static void repair(final Path archive, final boolean areEventsSynced) {
        if (!ArchiveCatalog.exists(archive)) {
            return;
        }
        final long startNs = System.nanoTime();
        try (ArchiveCatalog catalog = ArchiveCatalog.open(archive, true)) {
            final ArchiveRepair repair = new ArchiveRepair(archive, catalog);
            if (!catalog.isWritten()) {
                throw repair.damaged("Its catalog is all zeros, which can follow a power loss with --durability process; if " +
                    "all members are affected, ./bourse cluster restore restores them from a backup");
            }
            for (final Recording recording : catalog.recordings()) {
                repair.recording(recording, areEventsSynced || recording.streamId() != EventFrame.STREAM_ID);
            }
            LOGGER.info("verified {} bytes of {} in {} ms", repair.byteCount, archive,
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
        } catch (final IOException failure) {
            throw new NodeException("archive " + archive + " cannot be read: " + failure, failure);
        }
    }

    /**
     * Whether a running archive is damaged at a position. A reported checksum mismatch may also come from another member,
     * which found it in its own archive.
     */
    public static boolean isDamaged(final Path archive, final long recordingId, final long position) {
        try (ArchiveCatalog catalog = ArchiveCatalog.open(archive, false)) {
            for (final Recording recording : catalog.recordings()) {
                if (recording.id() == recordingId && recording.state() == RecordingState.VALID) {
                    return isDamaged(archive, recording, position);
                }
            }
            return false;
        } catch (final IOException unreadable) {
            LOGGER.error("archive {} cannot be read", archive, unreadable);
            return true;
        }
    }

    private static boolean isDamaged(final Path archive, final Recording recording, final long position) throws IOException {
        try (RecordingReader reader = new RecordingReader(archive, recording)) {
            final long from = Math.max(recording.startPosition(), reader.baseOf(position));
            final long end = reader.read(from, position + 1, null);
            final boolean isOpen = recording.stopPosition() == AeronArchive.NULL_POSITION;
            return end <= position && (isOpen ? reader.isBrokenAt(end) : end < recording.stopPosition()) &&
                ArchiveCatalog.reachesBackTo(archive, recording, end);
        }
    }

    private void recording(final Recording recording, final boolean isSynced) throws IOException {
        if (recording.state() == RecordingState.DELETED) {
            return;
        }
        if (recording.state() != RecordingState.VALID || !catalog.isIntact(recording)) {
            throw damaged(recording, "its catalog entry is corrupt");
        }
        final long stop = recording.stopPosition();
        final boolean isOpen = stop == AeronArchive.NULL_POSITION;
        try (RecordingReader reader = new RecordingReader(archive, recording)) {
            final long from = Math.max(recording.startPosition(), reader.newestBase() - READ_MAX);
            final long end = reader.read(from, isOpen ? Long.MAX_VALUE : stop, null);
            byteCount += end - from;
            // A power loss after a clean stop may have lost the newest pages although the catalog includes them.
            final boolean isLost = end < stop && reader.isPageMissing(end) && !reader.hasFramesBehind(end);
            if (!isSynced && end != stop && (reader.isPageMissing(end) || reader.isFileMissing(end))) {
                cutAt(recording, reader, end);
            } else if (isOpen || isLost) {
                close(recording, reader, end);
            } else if (end != stop) {
                throw damaged(recording, "at position " + end + " of " + stop + ", in " + reader.fileOf(end) + ", " +
                    reader.trouble());
            }
        }
    }

    /** Ends a recording that was being written after its last valid frame. */
    private void close(final Recording recording, final RecordingReader reader, final long end) throws IOException {
        if (reader.hasFramesBehind(end) && !reader.isPageMissing(end)) {
            throw damaged(recording, "at position " + end + ", in " + reader.fileOf(end) + ", " + reader.trouble() +
                ", and good frames follow");
        }
        cutAt(recording, reader, end);
    }

    private void cutAt(final Recording recording, final RecordingReader reader, final long end) throws IOException {
        final Path file = reader.fileOf(end);
        if (reader.hasBytesFrom(end)) {
            LOGGER.warn("cut off an incomplete frame at the end of {}: position={}: {}", file, end, reader.trouble());
            reader.close();
            cut(file, end - reader.baseOf(end), recording.segmentLength());
        }
        // The archive creates the next segment file itself, and fails if the file exists.
        for (final Path later : reader.filesBehind(reader.baseOf(end))) {
            LOGGER.warn("deleting {}, after the last frame of its recording", later);
            Files.delete(later);
        }
        catalog.stop(recording, end, System.currentTimeMillis());
    }

    /** Truncates a segment file and extends it with a hole, as if it had never been written past the offset. */
    static void cut(final Path file, final long offset, final long length) throws IOException {
        try (RandomAccessFile segment = new RandomAccessFile(file.toFile(), "rw")) {
            segment.setLength(offset);
            segment.setLength(length);
            segment.getFD().sync();
        }
    }

    private NodeException damaged(final Recording recording, final String what) {
        return damaged("Recording " + recording.id() + " (" + recording.channel() + "): " + what);
    }

    private NodeException damaged(final String what) {
        return new NodeException(MemberExit.DAMAGED, "archive " + archive + " is damaged; if the other members are healthy," +
            " ./bourse cluster replace N moves this member's folder aside and copies all data from them. Nothing of it is" +
            " served. " + what);
    }
}
