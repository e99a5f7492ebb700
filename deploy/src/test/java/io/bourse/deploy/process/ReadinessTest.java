package io.bourse.deploy.process;

import io.bourse.deploy.process.HealthCheck.Health;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ReadinessTest {
    private final Readiness readiness = new Readiness();

    @Test
    void shouldWaitForAConsumerWhoseLagTheGatewayStillTolerates() {
        assertFalse(readiness.isReachedBy(List.of(health(200, 433, 430, 433))));
        assertFalse(readiness.isReachedBy(List.of(health(200, 433, 433, 430))));
        assertTrue(readiness.isReachedBy(List.of(health(200, 433, 433, 433))));
    }

    @Test
    void shouldNotWaitForEventsThatArriveLater() {
        assertFalse(readiness.isReachedBy(List.of(health(200, 433, 430, 433))));
        assertTrue(readiness.isReachedBy(List.of(health(200, 900, 850, 890))));
    }

    @Test
    void shouldTakeTheNewestEventOnlyWhenEveryGatewayServes() {
        assertFalse(readiness.isReachedBy(List.of(health(200, 430, 430, 430), health(503, 430, 430, 430))));
        assertFalse(readiness.isReachedBy(List.of(health(200, 430, 430, 430), health(200, 433, 430, 430))));
        assertTrue(readiness.isReachedBy(List.of(health(200, 433, 433, 433), health(200, 433, 433, 433))));
    }

    private static Health health(final int status, final long newest, final long persistence, final long marketData) {
        return new Health(status, """
            {"event_sequence":%d,"persistence":{"event_sequence":%d},"market_data":{"event_sequence":%d}}
            """.formatted(newest, persistence, marketData));
    }
}
