package io.bourse.gateway.business.bank;

import io.bourse.accounts.data.BankRows.BankColumns;
import io.bourse.gateway.business.sheets.Source;
import io.bourse.gateway.business.sheets.Spellings;
import io.bourse.gateway.business.sheets.TextFile;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A statement that was read in the format that its content shows.
 *
 * @param choices those with which a CSV file was read, if they are to be saved
 */
public record StatementFile(Statement statement, Optional<BankColumns> choices) {
    private static final int START_LENGTH = 4_096;
    private static final Pattern MT940 = Pattern.compile("(?m)^:(25|28C?|6[02][FM]|61|86):");

    private enum Format { CAMT, MT940, CSV }

    /**
     * Reads a file. A choice that is not given is taken from those that were saved for its header.
     *
     * @throws IllegalArgumentException with the cause, if it cannot be read with certainty
     */
    public static StatementFile read(
        final Source source, final Spellings given, final BankAccount account, final List<BankColumns> saved) {
        requireLength(source);
        try {
            final List<TextFile> files = Archive.files(source).stream().map(each -> TextFile.of(each, given)).toList();
            final Format format = format(files);
            if (format == Format.CSV) {
                return readCsv(files.getFirst().source(), given, account, saved);
            }
            if (given.isAny()) {
                throw new IllegalArgumentException("the options about columns, numbers and dates are only for CSV");
            }
            final Statement statement = readStandard(files, format, account);
            statement.reportSkipped(source);
            return new StatementFile(statement, Optional.empty());
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Format format(final List<TextFile> files) throws IOException {
        final Set<Format> formats = EnumSet.noneOf(Format.class);
        for (final TextFile file : files) {
            final String start = start(file);
            formats.add(start.strip().startsWith("<") ? Format.CAMT : MT940.matcher(start).find() ? Format.MT940 : Format.CSV);
        }
        if (formats.size() > 1 || files.size() > 1 && formats.contains(Format.CSV)) {
            throw new IllegalArgumentException("a ZIP file must have only CAMT, only MT940 or one CSV file: unpack it");
        }
        return formats.iterator().next();
    }

    /** A reader adds each file to its statement. */
    private static Statement readStandard(final List<TextFile> files, final Format format, final BankAccount account)
        throws IOException {
        final CamtStatement camt = new CamtStatement(account);
        final Mt940Statement mt940 = new Mt940Statement(account);
        Statement statement = null;
        for (final TextFile each : files) {
            try (BufferedReader file = each.reader()) {
                file.skip(format == Format.CAMT ? start(each).indexOf('<') : 0);
                statement = format == Format.CAMT ? camt.read(file) : mt940.read(file);
            }
        }
        return statement;
    }

    private static String start(final TextFile text) throws IOException {
        try (Reader file = text.reader()) {
            final char[] buffer = new char[START_LENGTH];
            final int length = file.read(buffer);
            return new String(buffer, 0, Math.max(0, length));
        }
    }

    private static void requireLength(final Source source) {
        try (InputStream in = source.open()) {
            in.skip(source.lengthMax());
            final int next = in.read();
            if (next >= 0) {
                throw new IllegalArgumentException("it is larger than " + (source.lengthMax() >> 20) + " MiB: export fewer days");
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static StatementFile readCsv(
        final Source source, final Spellings given, final BankAccount account, final List<BankColumns> saved) {
        final Optional<BankColumns> fitting = saved.stream().filter(each -> fits(each, source, given, account)).findFirst();
        fitting.ifPresent(_ -> source.print("The saved choices for this header apply where no others are given."));
        final Spellings used = fitting.map(each -> joined(given, each)).orElse(given);
        final CsvStatement csv = new CsvStatement(source, used, account);
        final BankColumns choices = new BankColumns(account.asset().symbol(), layout(csv, account),
            Objects.toString(used.decimal, ""), Objects.toString(used.dateOrder, ""), used.columns, used.ignored);
        return new StatementFile(csv.read(), Optional.of(choices).filter(_ -> given.isAny()));
    }

    private static boolean fits(final BankColumns saved, final Source source, final Spellings given, final BankAccount account) {
        try {
            return layout(new CsvStatement(source, joined(given, saved), account), account) == saved.layout();
        } catch (final IllegalArgumentException otherHeader) {
            return false;
        }
    }

    private static long layout(final CsvStatement csv, final BankAccount account) {
        return Evidences.hash(account.number() + csv.header());
    }

    private static Spellings joined(final Spellings given, final BankColumns saved) {
        final Spellings all = new Spellings();
        all.encoding = given.encoding;
        all.decimal = given.decimal != null || saved.decimal().isEmpty() ? given.decimal
            : Spellings.Mark.valueOf(saved.decimal());
        all.dateOrder = given.dateOrder != null || saved.dateOrder().isEmpty() ? given.dateOrder
            : Spellings.DateOrder.valueOf(saved.dateOrder());
        all.columns = given.columns.isEmpty() ? saved.columns() : given.columns;
        all.ignored = given.ignored.isEmpty() ? saved.ignored() : given.ignored;
        return all;
    }
}
