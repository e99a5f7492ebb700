package io.bourse.client;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class WritePacerTest {
    private final WritePacer pacer = new WritePacer(100);

    @Test
    void shouldAllowTheFirstWriteWhateverTheClockShows() {
        assertTrue(pacer.isDue(-5));
    }

    @Test
    void shouldWaitLongerAfterALongerWriteUpToTheLimit() {
        pacer.onWrite(1_000, 1_005);
        assertFalse(pacer.isDue(1_049));
        assertTrue(pacer.isDue(1_050));
        pacer.onWrite(2_000, 2_090);
        assertFalse(pacer.isDue(2_099));
        assertTrue(pacer.isDue(2_100));
    }
}
