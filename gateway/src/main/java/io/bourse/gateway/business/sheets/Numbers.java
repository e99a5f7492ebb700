package io.bourse.gateway.business.sheets;

import io.bourse.gateway.business.sheets.Sheet.Line;
import io.bourse.gateway.business.sheets.Spellings.Mark;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.regex.Pattern;

/** Reads the numbers of a file. All have the same decimal mark, so one that is clear settles those that are not. */
public final class Numbers {
    private static final String FORM = "[-+]?" +
        "([0-9]{0,40}|[1-9][0-9]{0,2}([%s '\u2019][0-9]{2,3})*[%1$s '\u2019][0-9]{3})([%s][0-9]{0,40})?([eE][-+]?[0-9]{1,2})?";
    private static final Pattern WITH_POINT = Pattern.compile(FORM.formatted(",", "."));
    private static final Pattern WITH_COMMA = Pattern.compile(FORM.formatted(".", ","));
    private static final Pattern CURRENCY = Pattern.compile("^[A-Za-z]{2,6} | ?[A-Za-z]{2,6}$| ?\\p{Sc} ?");
    private static final Pattern NOT_ZERO = Pattern.compile("^[^eE]*[1-9]");
    private static final Pattern DIGIT = Pattern.compile("^[-+]?[.,]?[0-9]");

    private final boolean isSeparatedByCommas;
    private Mark mark;

    /** Begins with the mark of the options, if they have one. */
    public Numbers(final Sheet sheet, final Spellings spellings) {
        isSeparatedByCommas = sheet.isSeparatedByCommas();
        mark = spellings.decimal;
    }

    /** To be called for each number before the first is read. */
    public void survey(final String cell) {
        if (mark == null) {
            final String text = plain(cell);
            final boolean fitsPoint = WITH_POINT.matcher(text).matches();
            mark = fitsPoint == WITH_COMMA.matcher(text).matches() ? null : fitsPoint ? Mark.POINT : Mark.COMMA;
        }
    }

    /** Reads a number that is not negative. */
    public BigDecimal read(final Line line, final Heading column) {
        final BigDecimal number = readSigned(line, column, line.text(column));
        if (number.signum() < 0) {
            throw line.wrong(column, line.text(column) + " is negative");
        }
        return number;
    }

    /** Reads the part of a cell that is a number. */
    public BigDecimal readSigned(final Line line, final Heading column, final String part) {
        if (part.isEmpty()) {
            throw line.wrong(column, "the cell is empty");
        }
        final String text = plain(part);
        if (!DIGIT.matcher(text).find() || !(mark == Mark.COMMA ? WITH_COMMA : WITH_POINT).matcher(text).matches()) {
            throw line.wrong(column, line.text(column) + " is no number" +
                (mark == null ? "" : mark == Mark.COMMA ? " with a decimal comma" : " with a decimal point"));
        }
        if (mark == null && (text.contains(",") || text.contains(".") && !isSeparatedByCommas)) {
            throw line.unclear(column, text + " can be read two ways", "say --decimal point or --decimal comma");
        }
        final StringBuilder digits = new StringBuilder();
        text.chars().filter(c -> (mark == Mark.COMMA ? ". '\u2019" : ", '\u2019").indexOf(c) < 0)
            .forEach(c -> digits.append(c == ',' ? '.' : (char) c));
        return new BigDecimal(digits.toString());
    }

    /** Whether a cell is a number with either decimal mark. */
    public static boolean isNumber(final String cell) {
        final String text = plain(cell);
        return DIGIT.matcher(text).find() && (WITH_POINT.matcher(text).matches() || WITH_COMMA.matcher(text).matches());
    }

    /** Whether a cell looks like an amount other than zero, perhaps with its currency. */
    public static boolean mayBeMoney(final String cell) {
        final String text = CURRENCY.matcher(plain(cell)).replaceAll("");
        return NOT_ZERO.matcher(text).find() && (WITH_POINT.matcher(text).matches() || WITH_COMMA.matcher(text).matches());
    }

    /** Whether a spreadsheet may have cut digits off, as it does with numbers that are wider than their column. */
    public static boolean mayBeShortened(final String text) {
        return text.matches(".*E[+](1[1-9]|[2-9][0-9])");
    }

    private static String plain(final String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).replace('\u2212', '-');
    }
}
