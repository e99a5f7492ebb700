package io.bourse.node.recording;

import io.aeron.Aeron;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Reads the frames of a recording from its segment files and verifies each frame: the body by its checksum, and every header
 * field, which the checksum does not cover. Aeron checks the checksum only, and only in the newest segments. One error cannot
 * be detected here: a changed length that adds or removes only zeros within the alignment of the frame. The shortened message
 * then changes the state of the member, which the other members detect.
 *
 * <p>The archive may be running; reading then ends at the frame that is being written.
 */
final class RecordingReader implements AutoCloseable {
    /** Receives frames. */
    interface FrameHandler {
        /**
         * Called for each data frame; padding frames are skipped.
         *
         * @param buffer   buffer that holds the frame
         * @param offset   offset of the frame header
         * @param length   length including the header
         * @param position position after the frame and its alignment
         */
        void onFrame(DirectBuffer buffer, int offset, int length, long position);
    }

    static final int FRAME_ALIGNMENT = 32;
    static final int HEADER_LENGTH = DataHeaderFlyweight.HEADER_LENGTH;
    /** Frame flag: a message begins. */
    static final int FLAG_BEGIN = 0x80;
    static final int FLAG_END = 0x40;

    private static final int FLAGS_OFFSET = 5;
    private static final int PAGE_LENGTH = 4096;
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(64 * 1024).asReadOnlyBuffer();
    private static final long NO_SEGMENT = -1;
    private static final int BROKEN_LOOKS = 3;
    private static final long BROKEN_LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final String NO_FRAME = "there is no frame";
    private static final ByteOrder BYTE_ORDER = ByteOrder.LITTLE_ENDIAN;

    private final Checksum checksum = Checksums.crc32c();
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final UnsafeBuffer segment = new UnsafeBuffer(0, 0);
    private final Path archive;
    private final Recording recording;
    private final int positionBitsToShift;
    private MappedByteBuffer mapped;
    private long segmentBase = NO_SEGMENT;
    private String trouble = "";
    private boolean isInMessage;
    private boolean isPlaceInMessageKnown;
    /** Where the previous read ended, if it succeeded. A read that continues there also continues its check of the flags. */
    private long continuedPosition = Aeron.NULL_VALUE;

    RecordingReader(final Path archive, final Recording recording) {
        this.archive = archive;
        this.recording = recording;
        this.positionBitsToShift = LogBufferDescriptor.positionBitsToShift(recording.termLength());
    }

    /**
     * Reads valid frames.
     *
     * @param from    position at which a frame begins
     * @param to      position at which to stop
     * @param handler receives the frames; null to verify them only
     * @return {@code to}, or the position of the first invalid frame; {@link #trouble()} then describes the error
     */
    long read(final long from, final long to, final FrameHandler handler) throws IOException {
        trouble = "";
        isPlaceInMessageKnown &= from == continuedPosition;
        continuedPosition = Aeron.NULL_VALUE;
        long position = from;
        while (position < to) {
            if (!select(position)) {
                trouble = "there is no file " + fileOf(position);
                return position;
            }
            final int offset = (int) (position - segmentBase);
            final String wrong = wrong(offset, position);
            if (wrong != null || !isInOrder(offset)) {
                trouble = wrong == null ? "its flags are inconsistent with the previous frame" : wrong;
                return position;
            }
            final int length = segment.getInt(offset, BYTE_ORDER);
            position += BitUtil.align(length, FRAME_ALIGNMENT);
            if (handler != null && !isPadding(offset)) {
                handler.onFrame(segment, offset, length, position);
            }
        }
        continuedPosition = position;
        return position;
    }

    /** Describes the error at which {@link #read} stopped; empty if there was none. */
    String trouble() {
        return trouble;
    }

    /** Whether a valid frame begins anywhere after a position: an invalid frame at the position is then not the last one. */
    boolean hasFramesBehind(final long position) throws IOException {
        final long limit = newestBase() + recording.segmentLength();
        long next = position + FRAME_ALIGNMENT;
        while (next < limit) {
            if (!select(next)) {
                next = baseOf(next) + recording.segmentLength();
                continue;
            }
            final int offset = (int) (next - segmentBase);
            if (offset % ZEROS.capacity() == 0 && isZero(offset, offset + ZEROS.capacity())) {
                next += ZEROS.capacity();
                continue;
            }
            if (segment.capacity() - offset >= HEADER_LENGTH && segment.getInt(offset, BYTE_ORDER) > 0 &&
                wrong(offset, next) == null) {
                return true;
            }
            next += FRAME_ALIGNMENT;
        }
        return false;
    }

    /**
     * Whether a position holds an invalid frame that is followed by valid ones. Checks repeatedly, because a running archive
     * may write the frame in the meantime.
     */
    boolean isBrokenAt(final long position) throws IOException {
        for (int attempt = 0; attempt < BROKEN_LOOKS; attempt++) {
            if (!hasFramesBehind(position) || read(position, position + 1, null) > position) {
                return false;
            }
            LockSupport.parkNanos(BROKEN_LOOK_INTERVAL_NS);
        }
        return true;
    }

    /** Whether the frame at a position has exactly this body. Frame handlers ask this, so its failure is unchecked. */
    boolean carries(final long position, final DirectBuffer body, final int bodyOffset, final int bodyLength) {
        try {
            if (!select(position)) {
                return false;
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
        final int offset = (int) (position - segmentBase);
        if (segment.capacity() - offset < HEADER_LENGTH + bodyLength ||
            segment.getInt(offset, BYTE_ORDER) != HEADER_LENGTH + bodyLength || isPadding(offset)) {
            return false;
        }
        for (int i = 0; i < bodyLength; i++) {
            if (segment.getByte(offset + HEADER_LENGTH + i) != body.getByte(bodyOffset + i)) {
                return false;
            }
        }
        return true;
    }

    /** Segment files of the recording that begin after a position, newest first. */
    List<Path> filesBehind(final long position) throws IOException {
        final String prefix = recording.id() + "-";
        try (Stream<Path> files = Files.list(archive)) {
            return files.filter(file -> file.getFileName().toString().matches(prefix + "\\d+\\.rec"))
                .filter(file -> basePosition(file) > position)
                .sorted(Comparator.comparingLong(RecordingReader::basePosition).reversed()).toList();
        }
    }

    /**
     * Whether the invalid data at a position is a page that never reached the disk. A power loss can cause this, even in the
     * middle of the newest writes, none of which was acknowledged. A flipped byte never looks like this.
     */
    boolean isPageMissing(final long position) throws IOException {
        if (!select(position)) {
            return false;
        }
        final int offset = (int) (position - segmentBase);
        final int pageEnd = offset / PAGE_LENGTH * PAGE_LENGTH + PAGE_LENGTH;
        if (isZero(offset, pageEnd)) {
            return true;
        }
        // Look no further than a frame can reach: the length itself may be wrong.
        final int length = segment.getInt(offset, BYTE_ORDER);
        return length <= recording.mtuLength() && offset + length > pageEnd && isZero(pageEnd, pageEnd + PAGE_LENGTH);
    }

    /** Whether the segment file of a position, or its length, never reached the disk. */
    boolean isFileMissing(final long position) throws IOException {
        return !select(position) || segment.capacity() == 0;
    }

    /** Whether there is any non-zero byte at or after a position in its segment file. */
    boolean hasBytesFrom(final long position) throws IOException {
        return select(position) && !isZero((int) (position - segmentBase), segment.capacity());
    }

    /** Segment file that holds a position. */
    Path fileOf(final long position) {
        return archive.resolve(recording.id() + "-" + baseOf(position) + ".rec");
    }

    /** Start position of the segment file that holds a position. */
    long baseOf(final long position) {
        return AeronArchive.segmentFileBasePosition(
            recording.startPosition(), position, recording.termLength(), recording.segmentLength());
    }

    @Override
    public void close() {
        BufferUtil.free(mapped);
        mapped = null;
        segment.wrap(0, 0);
        segmentBase = NO_SEGMENT;
    }

    /** Start position of the newest segment file; -1 if there is none. */
    long newestBase() throws IOException {
        final List<Path> files = filesBehind(NO_SEGMENT);
        return files.isEmpty() ? NO_SEGMENT : basePosition(files.getFirst());
    }

    private static long basePosition(final Path file) {
        final String name = file.getFileName().toString();
        return Long.parseLong(name.substring(name.indexOf('-') + 1, name.length() - ".rec".length()));
    }

    private boolean select(final long position) throws IOException {
        final long base = baseOf(position);
        if (base != segmentBase) {
            close();
            final Path file = fileOf(position);
            if (!Files.exists(file)) {
                return false;
            }
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                mapped = channel.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(channel.size(), recording.segmentLength()));
            }
            segment.wrap(mapped);
            segmentBase = base;
        }
        return true;
    }

    /** Describes what is wrong with the frame at an offset; null if it is valid. */
    private String wrong(final int offset, final long position) {
        if (segment.capacity() - offset < HEADER_LENGTH) {
            return "the file is too short";
        }
        final int length = segment.getInt(offset, BYTE_ORDER);
        if (length == 0) {
            return NO_FRAME;
        }
        final int termOffset = (int) (position & recording.termLength() - 1);
        final int alignedLength = BitUtil.align(length, FRAME_ALIGNMENT);
        if (length < HEADER_LENGTH || alignedLength > recording.termLength() - termOffset ||
            alignedLength > segment.capacity() - offset) {
            return "its length is " + length;
        }
        final int type = segment.getShort(offset + DataHeaderFlyweight.TYPE_FIELD_OFFSET, BYTE_ORDER) & 0xFFFF;
        final boolean isPadding = type == DataHeaderFlyweight.HDR_TYPE_PAD;
        if (segment.getByte(offset + DataHeaderFlyweight.VERSION_FIELD_OFFSET) != 0 ||
            !isPadding && type != DataHeaderFlyweight.HDR_TYPE_DATA ||
            segment.getInt(offset + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, BYTE_ORDER) != termOffset ||
            segment.getInt(offset + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, BYTE_ORDER) != recording.streamId() ||
            segment.getInt(offset + DataHeaderFlyweight.TERM_ID_FIELD_OFFSET, BYTE_ORDER) !=
                recording.initialTermId() + (int) (position >>> positionBitsToShift) ||
            segment.getLong(offset + DataHeaderFlyweight.RESERVED_VALUE_OFFSET, BYTE_ORDER) != 0) {
            return "its header does not match its position";
        }
        if (isPadding) {
            // Only the header of a padding frame is recorded. A body means that this was a data frame, which would be skipped
            // silently.
            return isZero(offset + HEADER_LENGTH, offset + alignedLength) ? null : "it is a padding with a body";
        }
        final int recorded = segment.getInt(offset + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, BYTE_ORDER);
        final int computed = checksum.compute(
            segment.addressOffset(), offset + HEADER_LENGTH, alignedLength - HEADER_LENGTH);
        if (length > recording.mtuLength()) {
            return "its length is " + length;
        }
        if (recorded != computed) {
            return "its checksum is " + Integer.toHexString(computed) + " instead of " + Integer.toHexString(recorded);
        }
        return isZero(offset + length, offset + alignedLength) ? null : "it has data past its end";
    }

    /**
     * Begin and end flags must alternate, and only a frame of full MTU length may lack the end flag. A purged recording may
     * start within a message. A leader may have died within a message; the event of the next leadership term then follows.
     */
    private boolean isInOrder(final int offset) {
        if (isPadding(offset)) {
            return true;
        }
        final int flags = segment.getByte(offset + FLAGS_OFFSET) & 0xFF;
        final boolean isBegin = (flags & FLAG_BEGIN) != 0;
        final boolean isEnd = (flags & FLAG_END) != 0;
        final boolean isGood = (flags & ~(FLAG_BEGIN | FLAG_END)) == 0 &&
            (isEnd || segment.getInt(offset, BYTE_ORDER) == recording.mtuLength()) &&
            (!isPlaceInMessageKnown || isBegin != isInMessage || isBegin && isNewTerm(offset));
        isInMessage = !isEnd;
        isPlaceInMessageKnown = true;
        return isGood;
    }

    private boolean isNewTerm(final int offset) {
        if (segment.getInt(offset, BYTE_ORDER) < HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH) {
            return false;
        }
        messageHeader.wrap(segment, offset + HEADER_LENGTH);
        return messageHeader.schemaId() == MessageHeaderDecoder.SCHEMA_ID &&
            messageHeader.templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID;
    }

    private boolean isPadding(final int offset) {
        return segment.getShort(offset + DataHeaderFlyweight.TYPE_FIELD_OFFSET, BYTE_ORDER) == DataHeaderFlyweight.HDR_TYPE_PAD;
    }

    private boolean isZero(final int from, final int to) {
        final int end = Math.min(to, segment.capacity());
        if (end - from < FRAME_ALIGNMENT) {
            for (int offset = from; offset < end; offset++) {
                if (segment.getByte(offset) != 0) {
                    return false;
                }
            }
            return true;
        }
        for (int offset = from; offset < end; offset += ZEROS.capacity()) {
            final int length = Math.min(ZEROS.capacity(), end - offset);
            if (mapped.slice(offset, length).mismatch(ZEROS.slice(0, length)) >= 0) {
                return false;
            }
        }
        return true;
    }
}
