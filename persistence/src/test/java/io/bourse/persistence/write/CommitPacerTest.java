package io.bourse.persistence.write;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class CommitPacerTest {
    private static final long MS = 1_000_000;

    @ParameterizedTest
    @CsvSource({"20, 1, 9999, 20", "20, 5, 9999, 50", "20, 40, 9999, 200", "20, 150, 9999, 600", "20, 500, 9999, 800",
        "20, 150, 300, 361", "0, 150, 9999, 150", "1000, 150, 9999, 1500"})
    void shouldCommitLessOftenWhileTransactionsAreSlowAndEventsKeepArriving(
        final long intervalMs, final long writeMs, final long lastEventMs, final long expectedMs) {
        final CommitPacer pacer = new CommitPacer(intervalMs * MS, 0);
        pacer.onWrite(0, writeMs * MS);

        long nowMs = writeMs - 1;
        do {
            nowMs++;
            pacer.onEvents(Math.min(nowMs, lastEventMs) * MS);
        } while (!pacer.isDue(0, nowMs * MS));

        assertEquals(expectedMs, nowMs);
    }
}
