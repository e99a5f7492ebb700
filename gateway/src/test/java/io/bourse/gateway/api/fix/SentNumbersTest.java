package io.bourse.gateway.api.fix;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SentNumbersTest {
    private final List<Long> stored = new ArrayList<>();

    @Test
    void shouldContinueAboveEveryNumberThatWasSent() {
        final SentNumbers numbers = new SentNumbers(0, 1, false, stored::add);
        final int first = numbers.first();
        for (int sent = first; sent < first + 30_000; sent++) {
            numbers.onSent(sent);
            assertTrue(new SentNumbers(stored.getLast(), 2, false, stored::add).first() > sent + 1_000);
        }
        assertEquals(6, stored.size());
    }

    @Test
    void shouldNotTakeTheBoundOfTheLastConnectionForItsOwn() {
        final long last = 1L << 31 | 10_190_038;
        final SentNumbers numbers = new SentNumbers(last, 1, false, stored::add);
        assertTrue(numbers.onSent(numbers.first()));

        assertFalse(numbers.isCoveredBy(last));
        assertTrue(numbers.isCoveredBy(stored.getLast()));
        assertFalse(new SentNumbers(last, 1, false, bound -> false).onSent(numbers.first()));
    }

    @Test
    void shouldBeginAnewOnlyAfterTheClientHasRestartedItsNumbers() {
        final long last = 1L << 31 | 2_000_000_000;
        assertEquals(2_000_000_001, new SentNumbers(last, 1, false, stored::add).first());

        final SentNumbers restarted = new SentNumbers(last, 2, false, stored::add);
        assertEquals(10_000_001, restarted.first());
        restarted.onSent(restarted.first());
        assertTrue(stored.getFirst() > last);
    }
}
