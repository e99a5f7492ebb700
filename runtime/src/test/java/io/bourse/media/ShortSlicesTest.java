package io.bourse.media;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

final class ShortSlicesTest {
    private static final Path SCHEDULING = Path.of("/proc/thread-self/sched");

    @Test
    void shouldShortenOnlyTheSliceOfItsOwnThreads() throws Exception {
        assumeTrue(Files.exists(SCHEDULING) && hasOwnSlices(), "it needs Linux 6.12 or later");
        final FutureTask<String> slice = new FutureTask<>(ShortSlicesTest::slice);

        ShortSlices.of(Thread::new).newThread(slice).start();

        assertEquals("200000", slice.get());
        assertNotEquals("200000", slice());
    }

    private static boolean hasOwnSlices() {
        final String[] version = System.getProperty("os.version").split("\\D");
        return 1_000 * Integer.parseInt(version[0]) + Integer.parseInt(version[1]) >= 6_012;
    }

    private static String slice() throws IOException {
        return Files.readAllLines(SCHEDULING).stream().filter(line -> line.startsWith("se.slice")).findAny().orElseThrow()
            .replaceAll("\\D", "");
    }
}
