package io.bourse.gateway.business.sheets;

import io.bourse.gateway.business.sheets.Sheet.Line;
import io.bourse.gateway.business.sheets.Spellings.DateOrder;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the times of a file: counted from 1970, or written as dates. All dates have day and month in the same order. */
public final class Times {
    private static final String ZONE = "Z|UTC|GMT|(?:UTC|GMT)?[-+][0-9]{1,2}(?::?[0-9]{2})?";
    private static final Pattern COUNTED = Pattern.compile("([0-9]{9,19})([.,]0*)?");
    private static final Pattern WRITTEN = Pattern.compile("(?i)(?:(?<y>(?:19|20)[0-9]{2})(?<m>[0-9]{2})(?<d>[0-9]{2})|" +
        "(?<a>[0-9]{1,4}|[a-z]{3,9})(?<mark>[-/. ]) ?(?<b>[0-9]{1,2}|[a-z]{3,9})(?:[-/. ]|[,.] )(?<c>[0-9]{1,4}))" +
        "(?:(?:T|,?\\h+)(?<hour>[0-9]{1,2}):(?<minute>[0-9]{2})(?::(?<second>[0-9]{2})(?:[.,]0+)?)?\\h*(?<half>[AP]M)?)?" +
        "\\h*(?<zone>" + ZONE + ")?");
    /** Digits of a time in ms between 2001 and 2286. */
    private static final int MS_DIGITS = 13;
    private static final int CENTURY = 100;

    private final ZoneId zone;
    private DateOrder order;
    private String reading;

    /** Begins with what the options say. */
    public Times(final Spellings spellings) {
        zone = spellings.zone;
        order = spellings.dateOrder;
    }

    /** To be called for each time before the first is read. */
    public void survey(final String text) {
        final Matcher parts = WRITTEN.matcher(text);
        if (order == null && parts.matches() && isOfTwoNumbers(parts)) {
            order = Integer.parseInt(parts.group("a")) > Month.values().length ? DateOrder.DMY
                : Integer.parseInt(parts.group("b")) > Month.values().length ? DateOrder.MDY : null;
        }
    }

    /** How the last time was understood. */
    public String reading() {
        return reading;
    }

    /** Reads a time as ms since 1970. A date alone is a day of UTC, as all daily bars are. */
    public long read(final Line line, final Heading column, final String text) {
        final Matcher counted = COUNTED.matcher(text);
        if (counted.matches()) {
            final int thousands = Math.floorDiv(counted.group(1).length() - MS_DIGITS + 1, 3);
            reading = new String[] {"seconds", "ms", "microseconds", "ns"}[Math.max(0, thousands + 1)] + " since 1970, UTC";
            return new BigDecimal(counted.group(1)).movePointLeft(3 * Math.max(-1, thousands)).longValue();
        }
        final Matcher parts = WRITTEN.matcher(text);
        if (!parts.matches()) {
            throw line.wrong(column,
                text + (Numbers.mayBeShortened(text) ? " was shortened by a spreadsheet: use the original file"
                : " is no time such as 2025-03-04 10:00:00Z or 1741082400000"));
        }
        try {
            return written(line, column, parts);
        } catch (final DateTimeException | NumberFormatException wrong) {
            throw line.wrong(column, text + ": " + wrong.getMessage());
        }
    }

    /** Reads the day that a date names, whatever time follows it. */
    public LocalDate readDay(final Line line, final Heading column) {
        final Matcher parts = WRITTEN.matcher(line.text(column));
        if (!parts.lookingAt()) {
            throw line.wrong(column, line.text(column) + " is no date such as 2025-03-04");
        }
        try {
            return date(line, column, parts);
        } catch (final DateTimeException | NumberFormatException wrong) {
            throw line.wrong(column, line.text(column) + ": " + wrong.getMessage());
        }
    }

    /** The zone of times that have none is in their heading, as in Date(UTC), or in the options. */
    private ZoneId zoneOf(final Line line, final Heading column, final String time) {
        final boolean isUtc = column.words().contains("utc") || column.words().contains("gmt");
        final ZoneId named = column.unit().matches(ZONE) ? ZoneId.of(column.unit()) : isUtc ? ZoneId.of("UTC") : zone;
        if (named == null) {
            throw line.unclear(column, time + ": the time has no zone", "say --time-zone UTC, or another such as Europe/Berlin");
        }
        if (zone != null && !zone.normalized().equals(named.normalized())) {
            throw line.unclear(column, "the heading names another zone than --time-zone", "leave one of them out");
        }
        return named;
    }

    private long written(final Line line, final Heading column, final Matcher parts) {
        final LocalDate date = date(line, column, parts);
        if (parts.group("hour") == null) {
            reading = "days of UTC";
            return date.atStartOfDay().toInstant(ZoneOffset.UTC).toEpochMilli();
        }
        final int hour = Integer.parseInt(parts.group("hour"));
        final LocalDateTime local = date.atTime(LocalTime.of(
            parts.group("half") == null ? hour : hour % 12 + ("PM".equalsIgnoreCase(parts.group("half")) ? 12 : 0),
            Integer.parseInt(parts.group("minute")),
            parts.group("second") == null ? 0 : Integer.parseInt(parts.group("second"))));
        final ZoneId own = parts.group("zone") == null ? zoneOf(line, column, parts.group())
            : ZoneId.of(parts.group("zone").toUpperCase(Locale.ROOT));
        if (own.getRules().getValidOffsets(local).size() != 1) {
            throw new DateTimeException("the clocks of " + own + " change at this time: write it with its offset");
        }
        reading = parts.group("zone") == null ? "times of " + own : "times with their zones";
        return local.atZone(own).toInstant().toEpochMilli();
    }

    private LocalDate date(final Line line, final Heading column, final Matcher parts) {
        if (parts.group("y") != null) {
            return date(parts.group("y"), parts.group("m"), parts.group("d"));
        }
        final String a = parts.group("a");
        final String b = parts.group("b");
        if (a.matches("[0-9]{4}")) {
            return date(a, b, parts.group("c"));
        }
        // Nobody writes the month first with points.
        final boolean isOpen = isOfTwoNumbers(parts) && order == null && !parts.group("mark").equals(".");
        if (isOpen && Integer.parseInt(a) != Integer.parseInt(b)) {
            throw line.unclear(column, parts.group() + ": the date can be read two ways",
                "say --date-order dmy or --date-order mdy");
        }
        final boolean isMonthFirst = Character.isLetter(a.charAt(0)) || isOfTwoNumbers(parts) && order == DateOrder.MDY;
        return isMonthFirst ? date(parts.group("c"), a, b) : date(parts.group("c"), b, a);
    }

    private static boolean isOfTwoNumbers(final Matcher parts) {
        return parts.group("a") != null && parts.group("a").matches("[0-9]{1,2}") && parts.group("b").matches("[0-9]+");
    }

    private static LocalDate date(final String year, final String month, final String day) {
        final int years = Integer.parseInt(year);
        return LocalDate.of(years < CENTURY ? 2000 + years : years, month.matches("[0-9]+") ? Month.of(Integer.parseInt(month))
            : Arrays.stream(Month.values()).filter(each -> each.name().startsWith(month.toUpperCase(Locale.ROOT))).findFirst()
                .orElseThrow(() -> new DateTimeException(month + " is no month in English")), Integer.parseInt(day));
    }
}
