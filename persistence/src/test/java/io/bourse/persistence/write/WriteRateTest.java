package io.bourse.persistence.write;

import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Adds the write rate to the figures printed by {@code ./bourse test}. For a longer run with a warm JIT: {@code mvn -pl
 * persistence -am test -Dtest=WriteRateTest -Dsurefire.failIfNoSpecifiedTests=false -Devents=700000 -Drounds=4}.
 */
class WriteRateTest {
    private static final int EVENTS = Integer.getInteger("events", 60_000);
    private static final int ROUNDS = Integer.getInteger("rounds", 1);

    @Test
    void shouldWriteAnOrderFlow() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            final WriteRate.Result result = WriteRate.measure(EVENTS);

            Files.write(Path.of("target", "figures.txt"), List.of(result.toString()),
                StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            assertTrue(result.rows() > EVENTS / 3, result.toString());
        }
    }
}
