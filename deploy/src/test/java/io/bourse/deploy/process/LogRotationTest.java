package io.bourse.deploy.process;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LogRotationTest {
    @TempDir
    private Path folder;

    @Test
    void shouldKeepFiveOlderFilesOfWhatIsWrittenOn() throws IOException {
        final Path log = folder.resolve("gateway.log");
        Files.writeString(folder.resolve("short.log"), "short");
        Files.writeString(folder.resolve("bourse.log"), "rotated by who writes it");
        // Open the file in append mode, like a process with redirected output.
        try (Writer writer = Files.newBufferedWriter(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (int i = 1; i <= 8; i++) {
                writer.write("line " + i);
                writer.flush();
                LogRotation.rotate(folder, 5);
            }
            writer.write("new");
        }
        assertEquals("new", Files.readString(log));
        for (int i = 1; i <= LogRotation.KEPT; i++) {
            assertEquals("line " + (9 - i), Files.readString(folder.resolve("gateway." + i + ".log")));
        }
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of("bourse.log", "gateway.1.log", "gateway.2.log", "gateway.3.log", "gateway.4.log",
                "gateway.5.log", "gateway.log", "short.log"), files.map(file -> file.getFileName().toString()).sorted().toList());
        }
    }
}
