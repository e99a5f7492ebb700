package io.bourse.node.snapshot;

import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

class WritePaceTest {
    private static final long MEGABYTE = 1_000_000;
    private static final int FAST_DISK_MS = 1;
    private static final int SLOW_DISK_MS = 200;

    private final CachedNanoClock clock = new CachedNanoClock();

    @ParameterizedTest
    @CsvSource({"1, 30", "3, 90", "5, 150"})
    void shouldDivideTheRateBetweenTheMembersOfAHost(final int members, final double seconds) {
        assertEquals(seconds, secondsToWrite(new WritePace(members, clock), 360, FAST_DISK_MS), 0.1);
    }

    @Test
    void shouldAddNothingToTheTimeOfASlowDisk() {
        assertEquals(72, secondsToWrite(new WritePace(1, clock), 360, SLOW_DISK_MS), 0.1);
    }

    @Test
    void shouldWriteAtFullSpeedAfterFiveMinutes() {
        assertEquals(300 + 5, secondsToWrite(new WritePace(1, clock), 3_600 + 5_000, FAST_DISK_MS), 0.1);
    }

    @Test
    void shouldNotMakeUpForAnInterruptionWithABurst() {
        final WritePace pace = new WritePace(1, clock);
        clock.advance(TimeUnit.SECONDS.toNanos(60));
        assertEquals(10, secondsToWrite(pace, 120, FAST_DISK_MS), 0.1);
    }

    private double secondsToWrite(final WritePace pace, final int megabytes, final int megabyteMs) {
        final long beginNs = clock.nanoTime();
        for (int written = 1; written <= megabytes; written++) {
            clock.advance(TimeUnit.MILLISECONDS.toNanos(megabyteMs));
            final long restNs = pace.onWritten(written * MEGABYTE);
            clock.advance(restNs);
        }
        return (clock.nanoTime() - beginNs) / 1e9;
    }
}
