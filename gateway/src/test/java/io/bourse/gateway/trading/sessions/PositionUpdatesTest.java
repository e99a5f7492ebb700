package io.bourse.gateway.trading.sessions;

import io.bourse.client.perpetual.FuturesEntry;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class PositionUpdatesTest {
    private final List<Long> sent = new ArrayList<>();
    private final PositionUpdates updates = new PositionUpdates(entry -> sent.add(entry.eventSequence()));

    @Test
    void shouldHoldUpdatesOnlyWhileAResponseIsDue() {
        add(1);
        updates.hold();
        add(2);
        add(3);
        assertEquals(List.of(1L), sent);
        updates.release();
        assertEquals(List.of(1L, 2L, 3L), sent);
        add(4);
        assertEquals(List.of(1L, 2L, 3L, 4L), sent);
    }

    @Test
    void shouldSendTheOldestUpdatesEarlyAtItsLimit() {
        final List<Long> all = LongStream.rangeClosed(1, PositionUpdates.HELD_MAX + 2).boxed().toList();
        updates.hold();
        all.forEach(this::add);
        assertEquals(List.of(1L, 2L), sent);
        updates.release();
        assertEquals(all, sent);
    }

    private void add(final long eventSequence) {
        updates.add(new FuturesEntry(eventSequence, 0, 1, 1, null, 0, null, 0, 0, 0, null));
    }
}
