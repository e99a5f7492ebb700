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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A file or a ZIP file of statements, which was read in the formats that its content shows.
 *
 * @param choices those with which its CSV files were read, if they are to be saved
 */
public record StatementFile(List<Statement> statements, Set<BankColumns> choices) {
    private static final int START_LENGTH = 4_096;
    private static final Pattern MT940 = Pattern.compile("(?m)^:(25|28C?|6[02][FM]|61|86):");

    /**
     * Reads all files, or refuses all. A choice that is not given is taken from those that were saved for a header.
     *
     * @throws IllegalArgumentException with the cause, if one cannot be read with certainty
     */
    public static StatementFile read(
        final Source source, final Spellings given, final BankAccount account, final List<BankColumns> saved) {
        requireLength(source);
        final Statements statements = new Statements(account.asset());
        final Set<BankColumns> choices = new LinkedHashSet<>();
        try {
            for (final Source file : Archive.files(source)) {
                try {
                    readOne(TextFile.of(file, given), given, account, saved, statements).ifPresent(choices::add);
                } catch (final IllegalArgumentException wrong) {
                    throw file instanceof Archive.Member member
                        ? new IllegalArgumentException(member.name() + ": " + wrong.getMessage(), wrong) : wrong;
                }
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return new StatementFile(statements.finish(source), choices);
    }

    /** The entries of all statements. */
    public List<Entry> entries() {
        return statements.stream().flatMap(statement -> statement.entries().stream()).toList();
    }

    private static Optional<BankColumns> readOne(
        final TextFile file, final Spellings given, final BankAccount account, final List<BankColumns> saved,
        final Statements statements) throws IOException {
        statements.beginFile();
        final String start = start(file);
        final boolean isCamt = start.strip().startsWith("<");
        if (!isCamt && !MT940.matcher(start).find()) {
            return readCsv(file.source(), given, account, saved, statements);
        }
        if (given.isAny()) {
            throw new IllegalArgumentException("the options about columns, numbers and dates are only for CSV");
        }
        try (BufferedReader text = file.reader()) {
            if (isCamt) {
                text.skip(start.indexOf('<'));
                new CamtStatement(account, statements).read(text);
            } else {
                new Mt940Statement(account, statements).read(text);
            }
        }
        return Optional.empty();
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

    private static Optional<BankColumns> readCsv(
        final Source source, final Spellings given, final BankAccount account, final List<BankColumns> saved,
        final Statements statements) {
        final Optional<BankColumns> fitting = saved.stream().filter(each -> fits(each, source, given, account)).findFirst();
        fitting.ifPresent(_ -> source.print("The saved choices for this header apply where no others are given."));
        final Spellings used = fitting.map(each -> joined(given, each)).orElse(given);
        final CsvStatement csv = new CsvStatement(source, used, account);
        final BankColumns choices = new BankColumns(account.asset().symbol(), layout(csv, account),
            Objects.toString(used.decimal, ""), Objects.toString(used.dateOrder, ""), used.columns, used.ignored);
        statements.add(csv.read());
        return Optional.of(choices).filter(_ -> given.isAny());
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
