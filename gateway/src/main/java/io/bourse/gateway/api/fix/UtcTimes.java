package io.bourse.gateway.api.fix;

import quickfix.UtcTimestampPrecision;
import quickfix.field.converter.UtcTimestampConverter;

import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** Writes times with milliseconds. A formatter is slow, so it runs only when the second has changed. For any thread. */
final class UtcTimes {
    private static final int DATE_LENGTH = 8;
    private static final int MS_OF_SECOND = 1_000;
    private static final long NS_OF_MS = 1_000_000;

    private record Time(long epochMs, String secondText, String text) {
    }

    private static volatile Time last = new Time(Long.MIN_VALUE, "", "");

    private UtcTimes() {
    }

    /** The UTCTimestamp of a time in ns since the epoch. */
    static String timestamp(final long timeNs) {
        return timestampOfMs(Math.floorDiv(timeNs, NS_OF_MS));
    }

    /** Its UTCDateOnly. */
    static String date(final long timeNs) {
        return timestamp(timeNs).substring(0, DATE_LENGTH);
    }

    /** Its UTCTimeOnly. */
    static String timeOfDay(final long timeNs) {
        return timestamp(timeNs).substring(DATE_LENGTH + 1);
    }

    /** The UTCTimestamp of the present. */
    static String now() {
        return timestampOfMs(System.currentTimeMillis());
    }

    private static String timestampOfMs(final long epochMs) {
        final Time before = last;
        if (before.epochMs == epochMs) {
            return before.text;
        }
        final long second = Math.floorDiv(epochMs, MS_OF_SECOND);
        final String secondText = second == Math.floorDiv(before.epochMs, MS_OF_SECOND) ? before.secondText :
            UtcTimestampConverter.convert(LocalDateTime.ofEpochSecond(second, 0, ZoneOffset.UTC), UtcTimestampPrecision.SECONDS);
        final int ms = Math.floorMod(epochMs, MS_OF_SECOND);
        final String text = secondText + (ms < 10 ? ".00" : ms < 100 ? ".0" : ".") + ms;
        last = new Time(epochMs, secondText, text);
        return text;
    }
}
