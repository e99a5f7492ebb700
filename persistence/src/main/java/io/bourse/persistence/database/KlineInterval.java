package io.bourse.persistence.database;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Intervals of bars, by name. All are in UTC. Weeks start on Monday; three-day bars are counted from 1970-01-01. */
public enum KlineInterval {
    SECOND_1("1s", 1, ChronoUnit.SECONDS),
    MINUTE_1("1m", 1, ChronoUnit.MINUTES),
    MINUTE_3("3m", 3, ChronoUnit.MINUTES),
    MINUTE_5("5m", 5, ChronoUnit.MINUTES),
    MINUTE_15("15m", 15, ChronoUnit.MINUTES),
    MINUTE_30("30m", 30, ChronoUnit.MINUTES),
    HOUR_1("1h", 1, ChronoUnit.HOURS),
    HOUR_2("2h", 2, ChronoUnit.HOURS),
    HOUR_4("4h", 4, ChronoUnit.HOURS),
    HOUR_6("6h", 6, ChronoUnit.HOURS),
    HOUR_8("8h", 8, ChronoUnit.HOURS),
    HOUR_12("12h", 12, ChronoUnit.HOURS),
    DAY_1("1d", 1, ChronoUnit.DAYS),
    DAY_3("3d", 3, ChronoUnit.DAYS),
    WEEK_1("1w", 1, ChronoUnit.WEEKS),
    MONTH_1("1M", 1, ChronoUnit.MONTHS),
    YEAR_1("1y", 1, ChronoUnit.YEARS);

    /** Upper bound of bar times: the year 9999. */
    public static final long MS_MAX = 253_370_764_800_000L;

    private static final Map<String, KlineInterval> BY_NAME =
        Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(interval -> interval.text, Function.identity()));

    private final String text;
    private final int count;
    private final ChronoUnit unit;
    /** Length of a bar; unused for months and years. */
    private final long lengthMs;
    /** Start of any one bar, in ms since 1970. */
    private final long originMs;

    KlineInterval(final String text, final int count, final ChronoUnit unit) {
        this.text = text;
        this.count = count;
        this.unit = unit;
        lengthMs = count * unit.getDuration().toMillis();
        // 1970-01-01 was a Thursday; the Monday before it is three days earlier.
        originMs = unit == ChronoUnit.WEEKS ? -ChronoUnit.DAYS.getDuration().toMillis() * 3 : 0;
    }

    /**
     * @throws IllegalArgumentException if the name is unknown
     */
    public static KlineInterval of(final String text) {
        final KlineInterval interval = text == null ? null : BY_NAME.get(text);
        if (interval == null) {
            throw new IllegalArgumentException("interval must be one of " +
                Arrays.stream(values()).map(known -> known.text).collect(Collectors.joining(" ")));
        }
        return interval;
    }

    /** The name of the interval. */
    public String text() {
        return text;
    }

    /** Start of the bar that contains a time. */
    public long startMs(final long timeMs) {
        if (!isCalendar()) {
            return timeMs - Math.floorMod(timeMs - originMs, lengthMs);
        }
        final LocalDate day = Instant.ofEpochMilli(timeMs).atOffset(ZoneOffset.UTC).toLocalDate();
        return ms(unit == ChronoUnit.MONTHS ? day.withDayOfMonth(1) : day.withDayOfYear(1));
    }

    /** Start of the bar that is {@code bars} after (negative: before) the one that starts at {@code startMs}. */
    public long plusMs(final long startMs, final long bars) {
        if (!isCalendar()) {
            return startMs + bars * lengthMs;
        }
        final LocalDate day = Instant.ofEpochMilli(startMs).atOffset(ZoneOffset.UTC).toLocalDate();
        return ms(day.plus(bars * count, unit));
    }

    private boolean isCalendar() {
        return unit == ChronoUnit.MONTHS || unit == ChronoUnit.YEARS;
    }

    private static long ms(final LocalDate day) {
        return day.atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
    }
}
