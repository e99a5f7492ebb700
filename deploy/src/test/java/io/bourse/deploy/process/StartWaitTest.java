package io.bourse.deploy.process;

import io.bourse.deploy.process.HealthCheck.Health;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class StartWaitTest {
    private final List<String> lines = new ArrayList<>();
    private long sequence;

    @Test
    void shouldWaitBeyondTheTimeoutWhileAConsumerAdvances() {
        assertTrue(StartWait.await(() -> sequence == 50, () -> persistence("stale", ++sequence), 0, lines::add));

        assertEquals("persistence is catching up: event 50 of 1,000", lines.getLast());
    }

    @Test
    void shouldGiveUpWithoutProgress() {
        assertFalse(StartWait.await(() -> false, () -> persistence("stale", 7), 0, lines::add));
        assertFalse(StartWait.await(() -> false, () -> persistence("fresh", ++sequence), 0, lines::add));
        assertFalse(StartWait.await(() -> false, () -> new Health(0, "Connection refused"), 0, lines::add));
    }

    private static Health persistence(final String status, final long eventSequence) {
        return new Health(503, "{\"event_sequence\":1000,\"persistence\":{\"status\":\"%s\",\"event_sequence\":%d}}"
            .formatted(status, eventSequence));
    }
}
