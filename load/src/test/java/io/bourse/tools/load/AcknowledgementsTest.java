package io.bourse.tools.load;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class AcknowledgementsTest {
    @Test
    void shouldCountTheGapInWhichTheIntervalBegins() {
        final Acknowledgements acknowledgements = new Acknowledgements();
        for (final long arrivedNs : new long[] {100, 110, 500, 520}) {
            acknowledgements.onAnswer(arrivedNs - 1, arrivedNs, true, 0);
        }

        assertEquals(390, acknowledgements.longestGapNs(0));
        assertEquals(390, acknowledgements.longestGapNs(120));
        assertEquals(20, acknowledgements.longestGapNs(510));
    }
}
