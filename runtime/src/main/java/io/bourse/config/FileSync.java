package io.bourse.config;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Makes files survive a power loss. */
public final class FileSync {
    private FileSync() {
    }

    /** Forces a file, or the entries of a folder, to disk. A new or renamed file needs both. */
    public static void sync(final Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
