package io.bourse.node.recording;

import io.aeron.archive.client.AeronArchive;
import io.bourse.service.SnapshotPlaceholder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * The messages of a snapshot's recording, which are read as they are needed, so that a large snapshot is not held in memory. Its
 * iterators throw {@link UncheckedIOException} at a damaged frame.
 */
final class SnapshotMessages implements Iterable<DirectBuffer>, AutoCloseable {
    private final Recording recording;
    private final RecordingReader reader;

    SnapshotMessages(final Path archive, final Recording recording) {
        this.recording = recording;
        reader = new RecordingReader(archive, recording);
    }

    /** A damaged recording does not count as a placeholder, so that whoever reads it reports the damage. */
    static boolean isPlaceholder(final Path archive, final Recording recording) {
        try (SnapshotMessages messages = new SnapshotMessages(archive, recording)) {
            return SnapshotPlaceholder.isIn(messages);
        } catch (final UncheckedIOException damaged) {
            return false;
        }
    }

    List<DirectBuffer> toList() {
        final List<DirectBuffer> messages = new ArrayList<>();
        forEach(messages::add);
        return messages;
    }

    @Override
    public Iterator<DirectBuffer> iterator() {
        return new Cursor();
    }

    @Override
    public void close() {
        reader.close();
    }

    private final class Cursor implements Iterator<DirectBuffer> {
        private final RecordingReader.FrameHandler assembler = MemberRecordings.assembling(this::onMessage);
        private long position = recording.startPosition();
        private long endPosition = recording.stopPosition();
        private DirectBuffer message;

        @Override
        public boolean hasNext() {
            try {
                while (message == null && position != endPosition) {
                    readFrame();
                }
            } catch (final IOException failure) {
                throw new UncheckedIOException(failure.getMessage(), failure);
            }
            return message != null;
        }

        @Override
        public DirectBuffer next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            final DirectBuffer next = message;
            message = null;
            return next;
        }

        private void readFrame() throws IOException {
            final long next = reader.read(position, position + 1, assembler);
            if (next > position) {
                position = next;
            } else if (endPosition == AeronArchive.NULL_POSITION) {
                // The catalog gets the end of a recording a moment after its last frame.
                endPosition = position;
            } else {
                throw new IOException("the snapshot in " + reader.fileOf(position) + " is damaged: " + reader.trouble());
            }
        }

        private void onMessage(final DirectBuffer buffer, final int offset, final int length, final long end) {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            message = new UnsafeBuffer(copy);
        }
    }
}
