package io.bourse.client.cluster;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class BatchPacerTest {
    private final BatchPacer pacer = new BatchPacer();

    @Test
    void shouldNeverHoldALoneRequest() {
        assertTrue(pacer.isDue(0, Long.MAX_VALUE, 0));
        pacer.onSent(1, 0);
        assertTrue(pacer.isDue(0, Long.MAX_VALUE, 1));
    }

    @Test
    void shouldHoldABatchUntilTheEarlierCommandsAreAnsweredOrLate() {
        pacer.onSent(5, 100);

        assertFalse(pacer.isDue(2, Long.MAX_VALUE, 99 + BatchPacer.HOLD_NS_MAX));
        assertTrue(pacer.isDue(3, Long.MAX_VALUE, 101));
        assertTrue(pacer.isDue(0, Long.MAX_VALUE, 100 + BatchPacer.HOLD_NS_MAX));
    }

    @Test
    void shouldLetOnlyHttpRequestsGatherAfterALargeBatch() {
        pacer.onSent(2, 0);
        assertTrue(pacer.isDue(2, 0, 1));
        pacer.onSent(10, 0);

        assertFalse(pacer.isDue(10, 2, BatchPacer.HOLD_NS_MAX - 1));
        assertTrue(pacer.isDue(10, 2, BatchPacer.HOLD_NS_MAX));
        assertTrue(pacer.isDue(10, 11, 1), "a command of a session waits");
    }
}
