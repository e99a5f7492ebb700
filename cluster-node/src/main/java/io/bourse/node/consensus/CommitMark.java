package io.bourse.node.consensus;

import org.agrona.IoUtil;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The highest position that a member has known to be committed, which Aeron forgets at a restart. The file is never synced, so
 * after a power loss it may hold an earlier position.
 */
final class CommitMark implements AutoCloseable {
    private static final String FILE_NAME = "commit-position";

    private final MappedByteBuffer file;
    private long position;

    CommitMark(final Path dataDir) {
        try (FileChannel channel = FileChannel.open(
            dataDir.resolve(FILE_NAME), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            file = channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
        position = file.order(ByteOrder.LITTLE_ENDIAN).getLong(0);
    }

    long position() {
        return position;
    }

    void raiseTo(final long committed) {
        if (committed > position) {
            store(committed);
        }
    }

    /** A restore, or a power loss with a log that is not synced, leaves a log that ends before the mark. */
    void limitTo(final long logEnd) {
        store(Math.min(position, logEnd));
    }

    @Override
    public void close() {
        IoUtil.unmap(file);
    }

    private void store(final long newPosition) {
        position = newPosition;
        file.putLong(0, newPosition);
    }
}
