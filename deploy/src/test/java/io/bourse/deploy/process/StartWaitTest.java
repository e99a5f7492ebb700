package io.bourse.deploy.process;

import io.bourse.deploy.process.HealthCheck.Health;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StartWaitTest {
    private final List<String> lines = new ArrayList<>();
    private long sequence;

    @Test
    void shouldWaitBeyondTheTimeoutWhileAConsumerAdvances() {
        assertTrue(watching(() -> persistence("stale", ++sequence)).until(() -> sequence == 50));

        assertEquals("persistence is catching up: event 50 of 1,000", lines.getLast());
    }

    @Test
    void shouldGiveUpWithoutProgress() {
        assertFalse(watching(() -> persistence("stale", 7)).until(() -> false));
        assertFalse(watching(() -> persistence("fresh", ++sequence)).until(() -> false));
        assertFalse(watching(() -> new Health(0, "Connection refused")).until(() -> false));
    }

    @Test
    void shouldWaitBeyondTheTimeoutWhileAMemberReplaysItsLog() {
        assertTrue(new StartWait(0, lines::add).watchingLog("member-1", () -> ++sequence).until(() -> sequence == 50));
        assertFalse(new StartWait(0, lines::add).watchingLog("member-1", () -> sequence).until(() -> false));

        assertEquals("member-1 is catching up: log position 50", lines.getLast());
    }

    @Test
    @Timeout(120)
    void shouldCountAProcessAsStartingOnlyWhileItWorks() throws IOException {
        final Process idle = new ProcessBuilder("sleep", "120").start();
        final Process working = new ProcessBuilder("sh", "-c", "ulimit -t 20; while :; do :; done").start();
        try {
            final int checksWithoutProgress = checksUntilItGivesUp(idle);
            assertEquals(List.of(), lines);

            assertTrue(Processes.await(() -> working.info().totalCpuDuration().orElseThrow().toSeconds() > 0, 100_000));
            assertTrue(checksUntilItGivesUp(working) > checksWithoutProgress);
            assertTrue(lines.getLast().matches("persistence has used \\d+ s of processor time"), lines.toString());
        } finally {
            idle.destroyForcibly();
            working.destroyForcibly();
        }
    }

    private int checksUntilItGivesUp(final Process process) {
        final AtomicInteger checks = new AtomicInteger();
        assertFalse(new StartWait(0, lines::add).watchingProcess("persistence", () -> {
            checks.incrementAndGet();
            return Optional.of(process.toHandle());
        }).until(() -> false));
        return checks.get();
    }

    private StartWait watching(final Supplier<Health> health) {
        return new StartWait(0, lines::add).watchingConsumers(health);
    }

    private static Health persistence(final String status, final long eventSequence) {
        return new Health(503, "{\"event_sequence\":1000,\"persistence\":{\"status\":\"%s\",\"event_sequence\":%d}}"
            .formatted(status, eventSequence));
    }
}
