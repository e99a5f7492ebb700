package io.bourse.client.cluster;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class BatchPacerTest {
    private final BatchPacer pacer = new BatchPacer();

    @Test
    void shouldNeverHoldALoneRequest() {
        assertTrue(pacer.isDue(0, 0));
        pacer.onSent(1, 0);
        assertTrue(pacer.isDue(0, 1));
    }

    @Test
    void shouldHoldABatchUntilTheEarlierCommandsAreAnsweredOrLate() {
        pacer.onSent(5, 100);

        assertFalse(pacer.isDue(2, 99 + BatchPacer.HOLD_NS_MAX));
        assertTrue(pacer.isDue(3, 101));
        assertTrue(pacer.isDue(0, 100 + BatchPacer.HOLD_NS_MAX));
    }
}
