package io.bourse.media;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

import static org.junit.jupiter.api.Assertions.assertEquals;

class MediaDriverSettingsTest {
    @TempDir
    private Path temporary;

    /** The amount of free shared memory changes as drivers start and stop. */
    @Test
    void shouldFindTheFolderOfARunningDriverHoweverMuchMemoryIsFree() throws IOException {
        final String name = "bourse-test-" + UUID.randomUUID();
        final Path onDisk = temporary.resolve("aeron");
        final Path chosen = MediaDriverSettings.directory(name, onDisk);
        Files.createDirectories(onDisk);
        assertEquals(onDisk, MediaDriverSettings.directory(name, onDisk), "not " + chosen);
    }
}
