package io.bourse.deploy.warmup;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.process.Processes;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;

/** The temporary folder of a scratch exchange. A later warm-up removes one whose process ended in the middle. */
record ScratchDirectory(Path path) implements AutoCloseable {
    private static final String PREFIX = "bourse-warm-up-";
    /** Far longer than a warm-up can take. */
    private static final Duration ABANDONED_AGE = Duration.ofMinutes(5);

    /** Creates a folder that only this user can read. */
    static ScratchDirectory createIn(final Path parent) throws IOException {
        try (DirectoryStream<Path> others = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (final Path other : others) {
                if (isAbandoned(other)) {
                    DataFolder.deleteTree(other);
                }
            }
        }
        return new ScratchDirectory(Files.createTempDirectory(parent, PREFIX));
    }

    @Override
    public void close() {
        DataFolder.deleteTree(path);
    }

    private static boolean isAbandoned(final Path folder) {
        final long ageMs = System.currentTimeMillis() - folder.toFile().lastModified();
        return ageMs > ABANDONED_AGE.toMillis() && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
            && Processes.ownerId(folder) == Processes.userId();
    }
}
