package io.bourse.client.cluster;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class EngineClockTest {
    private final EngineClock clock = new EngineClock();

    EngineClockTest() {
        clock.onResponse(50_000, 100, 110);
    }

    @Test
    void shouldNotRunAheadOfTheEngine() {
        assertEquals(50_090, clock.at(200));
    }

    @Test
    void shouldIgnoreAResponseThatWaitedDuringAPause() {
        clock.onResponse(50_095, 200, 20_000);
        clock.onReached(50_100, 20_000);

        assertEquals(69_890, clock.at(20_000));
    }

    @Test
    void shouldFollowALeaderWhoseClockIsAheadOrBehind() {
        clock.onReached(90_000, 200);
        assertEquals(90_100, clock.at(300));

        clock.onResponse(90_000, 5_000, 5_010);
        assertEquals(90_100, clock.at(5_100));
    }
}
