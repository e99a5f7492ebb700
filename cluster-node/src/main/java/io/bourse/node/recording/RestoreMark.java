package io.bourse.node.recording;

import io.aeron.archive.checksum.Checksums;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.TimerEventEncoder;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.bourse.config.FileSync;
import io.bourse.service.ExchangeService;
import org.agrona.BitUtil;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Ends a restored log with an entry that says so. It must be in the log, and before every new command: then all members, and
 * all that replay the log later, take the same consequences at the same position.
 */
public final class RestoreMark {
    private static final int HEADER_LENGTH = RecordingReader.HEADER_LENGTH;
    private static final int LENGTH = HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + TimerEventEncoder.BLOCK_LENGTH;
    private static final int ALIGNED_LENGTH = BitUtil.align(LENGTH, RecordingReader.FRAME_ALIGNMENT);

    private RestoreMark() {
    }

    /**
     * Appends the entry.
     *
     * @param folder a member's folder that no process uses
     * @param time   of the restore; the same for all members
     */
    public static void append(final Path folder, final Instant time) throws IOException {
        final Path archive = folder.resolve("archive");
        final Recording log = ArchiveCatalog.newest(archive, ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT);
        long position = endOfLastEntry(archive, log);
        RecordingCut.truncate(archive, log, position);
        final int restOfTerm = log.termLength() - (int) (position & log.termLength() - 1);
        if (restOfTerm < ALIGNED_LENGTH) {
            write(archive, log, position, frame(log, position, restOfTerm, DataHeaderFlyweight.HDR_TYPE_PAD));
            position += restOfTerm;
        }
        final DataHeaderFlyweight frame = frame(log, position, LENGTH, DataHeaderFlyweight.HDR_TYPE_DATA);
        try (RecordingLog terms = new RecordingLog(folder.resolve("cluster").toFile(), false)) {
            new TimerEventEncoder().wrapAndApplyHeader(frame, HEADER_LENGTH, new MessageHeaderEncoder())
                .leadershipTermId(terms.findLastTerm().leadershipTermId).correlationId(ExchangeService.RESTORED)
                .timestamp(ChronoUnit.NANOS.between(Instant.EPOCH, time));
        }
        // A recording has the checksum in place of the session id.
        frame.sessionId(Checksums.crc32c().compute(frame.addressOffset(), HEADER_LENGTH, ALIGNED_LENGTH - HEADER_LENGTH));
        write(archive, log, position, frame);
        try (ArchiveCatalog catalog = ArchiveCatalog.open(archive, true)) {
            catalog.stop(log, position + ALIGNED_LENGTH, time.toEpochMilli());
        }
    }

    /** A copy can end between the frames of an entry. No entry spans two terms. */
    private static long endOfLastEntry(final Path archive, final Recording log) throws IOException {
        final MutableLong end =
            new MutableLong(Math.max(log.startPosition(), log.stopPosition() / log.termLength() * log.termLength()));
        RecordingCut.read(archive, log, end.get(), log.stopPosition(),
            MemberRecordings.assembling((buffer, offset, length, position) -> end.set(position)));
        return end.get();
    }

    private static DataHeaderFlyweight frame(final Recording log, final long position, final int length, final int type) {
        final DataHeaderFlyweight frame = new DataHeaderFlyweight(
            new UnsafeBuffer(ByteBuffer.allocateDirect(BitUtil.align(length, RecordingReader.FRAME_ALIGNMENT))));
        frame.frameLength(length).flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS).headerType(type);
        return frame.termOffset((int) (position & log.termLength() - 1)).streamId(log.streamId())
            .termId(log.initialTermId() + (int) (position >>> LogBufferDescriptor.positionBitsToShift(log.termLength())));
    }

    private static void write(final Path archive, final Recording log, final long position, final UnsafeBuffer frame)
        throws IOException {
        final byte[] bytes = new byte[frame.capacity()];
        frame.getBytes(0, bytes);
        try (RecordingReader reader = new RecordingReader(archive, log);
            RandomAccessFile segment = new RandomAccessFile(reader.fileOf(position).toFile(), "rw")) {
            segment.setLength(log.segmentLength());
            segment.seek(position - reader.baseOf(position));
            segment.write(bytes);
            segment.getFD().sync();
        }
        FileSync.sync(archive);
    }
}
