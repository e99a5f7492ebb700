package io.bourse.benchmarks;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A short run of {@code ./bourse bench websocket}. It fails if a reader receives other bytes than were published. */
@Timeout(120)
@Tag("benchmarks")
final class WebSocketCommandTest {
    @Test
    void shouldDeliverTheSameBytesFromBothServers() {
        assertEquals(0, Bench.execute("websocket", "--readers", "50", "--seconds", "1", "--runs", "1"));
    }
}
