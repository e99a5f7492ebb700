package io.bourse.node;

import io.bourse.node.exit.NodeException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/** Refuses a procedure for which a disk is too small. */
public final class DiskSpace {
    /** Recordings grow by whole segments, and the exchange goes on while it is copied. */
    private static final long RESERVE = 64L << 20;
    private static final double MEGABYTE = 1e6;

    private DiskSpace() {
    }

    /**
     * Checks the disk of a folder, which need not exist yet.
     *
     * @throws NodeException if it has no room for so many bytes
     */
    public static void require(final Path folder, final long length, final String purpose) throws IOException {
        require(folder.toString(), free(folder), length, purpose);
    }

    /** The same for a disk whose free space is known. */
    public static void require(final String place, final long free, final long length, final String purpose) {
        if (free < length + RESERVE) {
            throw new NodeException(String.format(Locale.ROOT, "the disk of %s has %,.0f MB free, and %s needs about %,.0f MB: " +
                "free some space or choose another folder", place, free / MEGABYTE, purpose, (length + RESERVE) / MEGABYTE));
        }
    }

    /** The free bytes on the disk of a folder, which need not exist yet. */
    public static long free(final Path folder) throws IOException {
        Path existing = folder.toAbsolutePath();
        while (Files.notExists(existing)) {
            existing = existing.getParent();
        }
        return Files.getFileStore(existing).getUsableSpace();
    }

    /** The bytes of all files below a path; 0 if it does not exist. */
    public static long lengthOf(final Path path) throws IOException {
        if (Files.notExists(path)) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(path)) {
            return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
        }
    }
}
