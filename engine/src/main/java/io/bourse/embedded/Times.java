package io.bourse.embedded;

import java.time.Instant;

/** Converts between instants and the engine's nanoseconds since 1970. */
final class Times {
    private static final Instant END = Instant.parse("2200-01-01T00:00:00Z");
    private static final long NS_PER_SECOND = 1_000_000_000;

    private Times() {
    }

    static long ns(final Instant time) {
        if (time.isBefore(Instant.EPOCH) || time.isAfter(END)) {
            throw new IllegalArgumentException("the time " + time + " must be between " + Instant.EPOCH + " and " + END);
        }
        return time.getEpochSecond() * NS_PER_SECOND + time.getNano();
    }

    static Instant instant(final long ns) {
        return Instant.EPOCH.plusNanos(ns);
    }
}
