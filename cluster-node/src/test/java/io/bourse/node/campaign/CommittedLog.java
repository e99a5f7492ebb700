package io.bourse.node.campaign;

import io.aeron.cluster.RecordingLog;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import org.agrona.BitUtil;
import org.agrona.collections.Long2LongHashMap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Every entry that any member has ever counted as committed, as it stood in that member's files. It checks Raft's promise that no
 * such entry changes or vanishes, without asking the exchange. The log must fit into its first segment.
 */
final class CommittedLog {
    static final int SEGMENT_MEGABYTES = 64;

    private static final long UNKNOWN = -1;

    private final Long2LongHashMap checksumByPosition = new Long2LongHashMap(UNKNOWN);
    private long end;

    /** The end of the last committed entry. */
    long end() {
        return end;
    }

    /**
     * Compares a part of a member's log, which it has committed, with what was committed before, and adds the new entries.
     *
     * @throws AssertionError if an entry is missing or differs
     */
    void check(final Path dataDir, final long from, final long to) {
        if (from >= to) {
            return;
        }
        final ByteBuffer frames = read(dataDir, from, to);
        while (frames.hasRemaining()) {
            final int start = frames.position();
            final long position = from + start;
            final int length = frames.getInt(start);
            final int next = start + BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT);
            if (length <= 0 || next > frames.limit()) {
                throw new AssertionError(dataDir.getFileName() + " has lost the committed entry at position " + position);
            }
            final CRC32C checksum = new CRC32C();
            if (frames.getShort(start + HeaderFlyweight.TYPE_FIELD_OFFSET) != HeaderFlyweight.HDR_TYPE_PAD) {
                checksum.update(frames.array(), start + DataHeaderFlyweight.HEADER_LENGTH,
                    length - DataHeaderFlyweight.HEADER_LENGTH);
            }
            if (position < end && checksumByPosition.get(position) != checksum.getValue()) {
                throw new AssertionError(dataDir.getFileName() + " has changed the committed entry at position " + position);
            }
            checksumByPosition.put(position, checksum.getValue());
            end = Math.max(end, from + next);
            frames.position(next);
        }
    }

    private static ByteBuffer read(final Path dataDir, final long from, final long to) {
        final ByteBuffer frames = ByteBuffer.allocate((int) (to - from)).order(ByteOrder.LITTLE_ENDIAN);
        try (RecordingLog terms = new RecordingLog(dataDir.resolve("cluster").toFile(), false);
            FileChannel segment = FileChannel.open(dataDir.resolve("archive/" + terms.findLastTermRecordingId() + "-0.rec"))) {
            segment.read(frames, from);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return frames.clear();
    }
}
