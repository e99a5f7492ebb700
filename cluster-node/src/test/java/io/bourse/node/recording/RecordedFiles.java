package io.bourse.node.recording;

import io.aeron.archive.client.AeronArchive;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/** Locates and corrupts frames in archive files. */
public final class RecordedFiles {
    private static final int FRAME_ALIGNMENT = 32;

    private RecordedFiles() {
    }

    /** The newest recording of a stream. */
    public static Recording recording(final Path dataDir, final int streamId) {
        return ArchiveCatalog.newest(archive(dataDir), streamId);
    }

    /**
     * Flips a bit in the body of a frame.
     *
     * @param frame counted from 0
     * @return position of the byte, to {@link #flipBitAt flip it back}
     */
    public static long flipBit(final Path dataDir, final int streamId, final int frame) throws IOException {
        final long[] bodyAndEnd = frame(dataDir, streamId, frame);
        flipBitAt(dataDir, streamId, bodyAndEnd[0]);
        return bodyAndEnd[0];
    }

    public static void flipBitAt(final Path dataDir, final int streamId, final long position) throws IOException {
        try (RecordingReader reader = new RecordingReader(archive(dataDir), recording(dataDir, streamId));
            RandomAccessFile bytes = new RandomAccessFile(reader.fileOf(position).toFile(), "rw")) {
            final long offset = position - reader.baseOf(position);
            bytes.seek(offset);
            final int value = bytes.read();
            bytes.seek(offset);
            bytes.write(value ^ 1);
        }
    }

    /** Zeroes the payload of the last frame to simulate a torn write. */
    public static void tearTail(final Path dataDir, final int streamId) throws IOException {
        zero(dataDir, streamId, frame(dataDir, streamId, Integer.MAX_VALUE)[0]);
    }

    /** Zeroes a segment file from the given position to its end. */
    public static void zero(final Path dataDir, final int streamId, final long position) throws IOException {
        try (RecordingReader reader = new RecordingReader(archive(dataDir), recording(dataDir, streamId));
            RandomAccessFile bytes = new RandomAccessFile(reader.fileOf(position).toFile(), "rw")) {
            final long length = bytes.length();
            bytes.setLength(position - reader.baseOf(position));
            bytes.setLength(length);
        }
    }

    /** Returns the position of the first matching frame body after {@code behind}. */
    public static long find(final Path dataDir, final int streamId, final long behind, final Predicate<DirectBuffer> isWanted)
        throws IOException {
        final Recording recording = recording(dataDir, streamId);
        final long[] found = {-1};
        final UnsafeBuffer body = new UnsafeBuffer(0, 0);
        try (RecordingReader reader = new RecordingReader(archive(dataDir), recording)) {
            reader.read(recording.startPosition(), Long.MAX_VALUE, (buffer, offset, length, position) -> {
                final long begin = position - (length + FRAME_ALIGNMENT - 1 & -FRAME_ALIGNMENT);
                body.wrap(buffer, offset + RecordingReader.HEADER_LENGTH, length - RecordingReader.HEADER_LENGTH);
                if (found[0] < 0 && begin >= behind && isWanted.test(body)) {
                    found[0] = begin + RecordingReader.HEADER_LENGTH;
                }
            });
        }
        if (found[0] < 0) {
            throw new AssertionError("no such frame");
        }
        return found[0];
    }

    /** Flips a bit in a frame's body and recomputes the checksum, to simulate a program that wrote different data. */
    public static void forge(
        final Path dataDir, final int streamId, final long bodyPosition, final int index) throws IOException {
        flipBitAt(dataDir, streamId, bodyPosition + index);
        try (RecordingReader reader = new RecordingReader(archive(dataDir), recording(dataDir, streamId));
            RandomAccessFile bytes = new RandomAccessFile(reader.fileOf(bodyPosition).toFile(), "rw")) {
            final long header = bodyPosition - RecordingReader.HEADER_LENGTH - reader.baseOf(bodyPosition);
            bytes.seek(header);
            final int length = Integer.reverseBytes(bytes.readInt());
            final byte[] body =
                new byte[(length + FRAME_ALIGNMENT - 1 & -FRAME_ALIGNMENT) - RecordingReader.HEADER_LENGTH];
            bytes.seek(header + RecordingReader.HEADER_LENGTH);
            bytes.readFully(body);
            final CRC32C checksum = new CRC32C();
            checksum.update(body);
            bytes.seek(header + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
            bytes.writeInt(Integer.reverseBytes((int) checksum.getValue()));
        }
    }

    /** Marks a recording as unfinished in the catalog, as after a kill. */
    public static void reopen(final Path dataDir, final int streamId) throws IOException {
        try (ArchiveCatalog catalog = ArchiveCatalog.open(archive(dataDir), true)) {
            catalog.stop(recording(dataDir, streamId), AeronArchive.NULL_POSITION, AeronArchive.NULL_TIMESTAMP);
        }
    }

    /** Returns the start of a frame's body and the start of the next frame. An index past the end selects the last frame. */
    public static long[] frame(final Path dataDir, final int streamId, final int frame) throws IOException {
        final Recording recording = recording(dataDir, streamId);
        final long[] bodyAndEnd = new long[2];
        final int[] count = new int[1];
        try (RecordingReader reader = new RecordingReader(archive(dataDir), recording)) {
            reader.read(recording.startPosition(), Long.MAX_VALUE, (buffer, offset, length, position) -> {
                if (count[0]++ <= frame) {
                    bodyAndEnd[0] = position - (length + FRAME_ALIGNMENT - 1 & -FRAME_ALIGNMENT) +
                        RecordingReader.HEADER_LENGTH;
                    bodyAndEnd[1] = position;
                }
            });
        }
        return bodyAndEnd;
    }

    private static Path archive(final Path dataDir) {
        return dataDir.resolve("archive");
    }
}
