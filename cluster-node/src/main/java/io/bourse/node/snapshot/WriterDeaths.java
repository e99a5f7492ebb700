package io.bourse.node.snapshot;

import io.bourse.config.FileSync;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * Counts on disk how often in a row a member has died while its snapshot writer ran. A container that runs out of memory loses
 * all its processes, so the member cannot note that afterwards. It notes each attempt as a death beforehand, and takes that back.
 */
final class WriterDeaths {
    static final String FILE_NAME = "writer-deaths";

    /** One death may have had another cause. */
    private static final int DEATHS_MAX = 2;
    private static final Duration MEMORY_SPAN = Duration.ofDays(1);

    private final Path file;
    private final long memoryLimit;
    private int count;
    private Instant lastDeath = Instant.EPOCH;

    /** Deaths under another memory limit do not count. */
    WriterDeaths(final Path folder, final long memoryLimit) {
        this.memoryLimit = memoryLimit;
        file = folder.resolve(FILE_NAME);
        try {
            final String[] words = Files.readString(file).strip().split(" ");
            if (Long.parseLong(words[1]) == memoryLimit) {
                lastDeath = Files.getLastModifiedTime(file).toInstant();
                count = Integer.parseInt(words[0]);
            }
        } catch (final IOException | NumberFormatException | IndexOutOfBoundsException absentOrIncomplete) {
            count = 0;
        }
    }

    /** Whether the member must start no writer. After a day it may try once more. */
    boolean areTooMany(final Instant now) {
        return count >= DEATHS_MAX && now.isBefore(lastDeath.plus(MEMORY_SPAN));
    }

    void beforeAttempt() throws IOException {
        FileSync.sync(Files.writeString(file, (count + 1) + " " + memoryLimit + "\n"));
    }

    /** The member has survived the writer, whether or not that has succeeded. */
    void afterAttempt() throws IOException {
        count = 0;
        Files.deleteIfExists(file);
    }
}
