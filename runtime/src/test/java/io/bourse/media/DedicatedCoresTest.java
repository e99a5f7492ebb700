package io.bourse.media;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@EnabledOnOs(OS.LINUX)
class DedicatedCoresTest {
    @Test
    void shouldGiveACoreToOneThreadAndTakeItFromTheOthersUntilTheEnd() throws Exception {
        final String all = ownCores();
        assumeTrue(!all.matches("\\d+"), "needs two cores");
        final String first = all.split("[-,]")[0];
        try (ExecutorService agent = Executors.newSingleThreadExecutor();
            DedicatedCores cores = DedicatedCores.of(List.of(Integer.valueOf(first)))) {
            assertTrue(agent.submit(cores.at(0)::spin).get());

            assertEquals(first, agent.submit(DedicatedCoresTest::ownCores).get());
            assertNotEquals(first, ownCores().split("[-,]")[0]);
            assertFalse(cores.at(1).spin());
        }
        assertEquals(all, ownCores());
    }

    @Test
    void shouldRefuseCoresThatCannotBeHad() throws IOException {
        final int usable = Integer.parseInt(ownCores().split("[-,]")[0]);
        DedicatedCores.validate(List.of(usable), 1);
        for (final List<Integer> wrong : List.of(List.of(-1), List.of(100_000), List.of(usable, usable))) {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> DedicatedCores.validate(wrong, 2)).getMessage()
                .startsWith("--cores must name up to 2 different ones of the cores {" + usable));
        }
        assertThrows(IllegalArgumentException.class, () -> DedicatedCores.validate(List.of(usable), 0));
    }

    private static String ownCores() throws IOException {
        return Files.readAllLines(Path.of("/proc/thread-self/status")).stream()
            .filter(line -> line.startsWith("Cpus_allowed_list"))
            .findFirst().orElseThrow().split("\\s+")[1];
    }
}
