package io.bourse.gateway.business.sheets;

import io.bourse.gateway.business.sheets.Problems.Problem;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A CSV file as people save it: with any usual separator, perhaps with titles above its header and with empty rows. It is read
 * anew for each pass, so its size does not matter. A fault is an {@link IllegalArgumentException}.
 */
public final class Sheet {
    private static final String SEPARATORS = ",;\t|";
    private static final int TITLE_ROWS_MAX = 30;
    private static final int COLUMNS_MAX = 500;
    private static final int SAMPLES = 3;
    private static final int SAMPLE_LENGTH_MAX = 32;
    private static final Pattern DATE = Pattern.compile("\\d+[-./]\\d+[-./]\\d+");
    /** Blanks and invisible characters around a cell, and what keeps a spreadsheet from calculating it. */
    private static final Pattern WRAPPED = Pattern.compile("(?s)^[\\p{Z}\\p{C}]*(?:=\"(.*)\"|'?(.*?))[\\p{Z}\\p{C}]*$");

    private final List<Line> titles = new ArrayList<>();
    private final Source source;
    private final Form form;
    private final TextFile text;
    private final Problems problems;
    private char separator;
    private Header header;
    private String layout;
    private long firstRecord;

    /** What a kind of file looks like. */
    public interface Form {
        /** What is wanted from it. */
        List<Column> columns();

        /** What a cell of an unused column could hold that must not be dropped without a word, such as "money". */
        Optional<String> doubt(Heading heading, Line line);

        /** Whether a column may be taken without {@code --column}. */
        default boolean mayTake(final Heading heading) {
            return true;
        }

        /** The layout of a first row that is no header. */
        default Optional<Layout> headless(final List<String> cells) {
            return Optional.empty();
        }
    }

    /** A layout that has no header. */
    public record Layout(String name, List<String> header) {
    }

    /** Finds the separator and the header. */
    public Sheet(final Source source, final Spellings options, final Form form) {
        this.source = source;
        this.form = form;
        problems = new Problems(source::print);
        text = TextFile.of(source, options);
        String nearest = "line 1 has none of them";
        long mostFound = 0;
        for (final char each : likelySeparators(options)) {
            separator = each;
            titles.clear();
            try (CSVParser parser = parser(separator)) {
                final Iterator<CSVRecord> records = parser.iterator();
                for (int i = 0; i < TITLE_ROWS_MAX && hasNext(records); i++) {
                    tryAsHeader(records.next(), options);
                    final String place = "line " + parser.getCurrentLineNumber() + " ";
                    if (header.missing().isEmpty()) {
                        header.faults().forEach(fault -> problems.add(new Problem(place + fault, null)));
                        problems.requireNone();
                        return;
                    }
                    titles.add(new Line(parser.getCurrentLineNumber(), header.cells()));
                    if (header.foundCount() > mostFound) {
                        mostFound = header.foundCount();
                        nearest = place + "lacks " + Header.roles(header.missing()) + " among " + header.cells();
                    }
                }
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        }
        if (isBlank()) {
            throw new IllegalArgumentException("the file is empty");
        }
        throw new IllegalArgumentException("a header must name the columns " +
            Header.roles(form.columns().stream().filter(column -> column.use() == Column.Use.REQUIRED).toList()) + ", but " +
            printable(nearest) + ". If they have other names, say --column ROLE=HEADING");
    }

    /** Which column is taken for what. */
    public Header header() {
        return header;
    }

    /** The rows above the header. */
    public List<Line> titles() {
        return titles;
    }

    /** The errors so far. */
    public Problems problems() {
        return problems;
    }

    /** How its columns were found. */
    public String layout() {
        return layout;
    }

    boolean isSeparatedByCommas() {
        return separator == ',';
    }

    /** The first pass, which prints how the columns are read and notes all doubts about them. Returns the number of rows. */
    public long survey(final Consumer<Line> action) {
        final List<Heading> unused = header.unused();
        final List<Set<String>> samples = header.headings().stream().<Set<String>>map(_ -> new LinkedHashSet<>()).toList();
        final long count = scan("read", line -> {
            line.requireWidth();
            for (final Heading heading : header.headings()) {
                if (samples.get(heading.index()).size() < SAMPLES && !line.text(heading).isEmpty()) {
                    samples.get(heading.index()).add(line.text(heading));
                }
            }
            unused.forEach(heading -> form.doubt(heading, line).ifPresent(what -> problems.add(line.unused(heading, what))));
            action.accept(line);
        });
        header.headings().forEach(heading -> source.print(printable(describe(heading, samples.get(heading.index())))));
        if (count == 0) {
            throw new IllegalArgumentException("there is no row after the header");
        }
        return count;
    }

    /** A later pass. A {@link Problem} of the action is noted, and the pass goes on. */
    public void forEach(final String verb, final Consumer<Line> action) {
        scan(verb, line -> {
            if (!line.isTooWide()) {
                action.accept(line);
            }
        });
    }

    /** A row of the file. */
    public final class Line {
        private final long number;
        private final List<String> cells;

        private Line(final long number, final List<String> cells) {
            this.number = number;
            this.cells = cells;
        }

        /** Where it begins in the file, counted from 1. */
        public long number() {
            return number;
        }

        /** The result is empty if the file lacks the column. */
        public String text(final Column column) {
            return header.has(column) ? text(header.of(column).getFirst()) : "";
        }

        /** The result is empty for the ways in which databases export a missing value. */
        public String text(final Heading heading) {
            final String text = heading.index() < cells.size() ? cells.get(heading.index()) : "";
            return "NULL".equals(text) || "\\N".equals(text) ? "" : text;
        }

        /** The text of a cell that must not be empty. */
        public String required(final Column column) {
            if (text(column).isEmpty()) {
                throw wrong(column, "the cell is empty");
            }
            return text(column);
        }

        /** An error of this line. */
        public Problem wrong(final Column column, final String cause) {
            return wrong(heading(column), cause);
        }

        /** An error of this line. */
        public Problem wrong(final Heading heading, final String cause) {
            return unclear(heading, cause, null);
        }

        /** An error that is reported once, because the advice mends it for all lines. */
        public Problem unclear(final Heading heading, final String cause, final String advice) {
            return new Problem("line " + number + ", column " + heading.text() + ": " + cause, advice);
        }

        /** The error for a column that is not used although it could hold something, such as "money". */
        public Problem unused(final Heading heading, final String what) {
            return unclear(heading, "it is not used, but could hold " + what, "say --ignore '" + heading.text() +
                "', or --column 'ROLE=" + heading.text() + "' with one of the roles " + Header.roles(form.columns()));
        }

        public List<String> cells() {
            return cells;
        }

        /** The heading of a column that the file has. */
        public Heading heading(final Column column) {
            return header.of(column).getFirst();
        }

        /** Refuses a column whose heading names another unit, unless {@code --column} has chosen it. */
        public void requireUnit(final Column column, final String unit) {
            for (final Heading heading : header.isChosen(column) ? List.<Heading>of() : header.of(column)) {
                if (!List.of("", unit).contains(heading.unit())) {
                    throw unclear(heading, "its unit is " + heading.unit() + ", but " + unit + " is needed",
                        "convert the numbers, or say --column '" + column.role() + "=" + heading.text() + "' if they are right");
                }
            }
        }

        private boolean isTooWide() {
            return cells.stream().skip(header.cells().size()).anyMatch(cell -> !cell.isEmpty());
        }

        private void requireWidth() {
            if (isTooWide()) {
                throw new Problem("line " + number + " has " + cells.size() + " cells, the header " + header.cells().size() +
                    ": a cell with a " + separator + " in it needs quotes", null);
            }
        }
    }

    /** The text of a file must not control the terminal. */
    static String printable(final String text) {
        return text.replaceAll("\\p{C}", " ");
    }

    /** No header shows the separator of columns by position. It is the one that gives the most rows, and in doubt no comma. */
    private List<Character> likelySeparators(final Spellings options) {
        final Map<Character, Integer> scores = new LinkedHashMap<>();
        for (final char each : SEPARATORS.toCharArray()) {
            final int rowCount = options.columns.isEmpty() ? 0 : countRowsByPosition(each, options);
            scores.put(each, Math.max(0, 2 * rowCount - (each == ',' ? 1 : 0)));
        }
        return scores.keySet().stream().sorted(Comparator.comparing(scores::get, Comparator.reverseOrder())).toList();
    }

    private int countRowsByPosition(final char candidate, final Spellings options) {
        try (CSVParser parser = parser(candidate)) {
            final Iterator<CSVRecord> records = parser.iterator();
            int count = 0;
            for (int i = 0; i < TITLE_ROWS_MAX && hasNext(records); i++) {
                final List<String> cells = cells(records.next());
                count += byPosition(cells, options).isPresent() ? 1 : 0;
            }
            return count;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private boolean isBlank() {
        try (BufferedReader reader = text.reader()) {
            return reader.lines().allMatch(String::isBlank);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private void tryAsHeader(final CSVRecord record, final Spellings options) {
        final Optional<Layout> known = form.headless(cells(record)).or(() -> byPosition(cells(record), options));
        final List<String> cells = known.map(Layout::header).orElse(cells(record)).stream().limit(COLUMNS_MAX).toList();
        header = new Header(cells, form.columns(), options, form::mayTake);
        layout = known.map(Layout::name).orElse("columns by name");
        firstRecord = record.getRecordNumber() + (known.isPresent() ? 0 : 1);
    }

    /** If the options name columns only by their positions, a row with a number or date in one of them is no header. */
    private static Optional<Layout> byPosition(final List<String> cells, final Spellings options) {
        final List<String> positions = IntStream.rangeClosed(1, cells.size()).mapToObj(number -> "#" + number).toList();
        final List<Integer> chosen = options.columns.stream()
            .map(option -> positions.indexOf(option.substring(option.indexOf('=') + 1).strip())).toList();
        final boolean isData = !chosen.contains(-1) && chosen.stream().map(cells::get)
            .anyMatch(cell -> Numbers.isNumber(cell) || Numbers.mayBeMoney(cell) || DATE.matcher(cell).lookingAt());
        return isData ? Optional.of(new Layout("columns by position", positions)) : Optional.empty();
    }

    /** A column that is left out may hold secrets, so it has no samples. */
    private String describe(final Heading heading, final Set<String> samples) {
        final List<Column> roles = header.roles(heading);
        final boolean isSecret = roles.stream().anyMatch(column -> column.use() == Column.Use.SECRET);
        final String values = isSecret ? "(not shown)" : samples.stream()
            .map(text -> text.length() > SAMPLE_LENGTH_MAX ? text.substring(0, SAMPLE_LENGTH_MAX) + "..." : text)
            .collect(Collectors.joining(" | "));
        return "column %-24s %s".formatted(heading.text(),
            roles.isEmpty() ? "is left out" : "is read as %-16s %s".formatted(Header.roles(roles), values)).strip();
    }

    private long scan(final String verb, final Consumer<Line> action) {
        final Runnable progress = source.progress(verb);
        long count = 0;
        try (CSVParser parser = parser(separator)) {
            final Iterator<CSVRecord> records = parser.iterator();
            for (long lastLine = 0; hasNext(records, lastLine); lastLine = parser.getCurrentLineNumber()) {
                final CSVRecord record = records.next();
                final Line line = new Line(lastLine + 1, cells(record));
                final boolean hasData = !line.cells.equals(header.cells()) && !line.cells.stream().allMatch(String::isEmpty);
                if (record.getRecordNumber() >= firstRecord && hasData) {
                    problems.check(() -> action.accept(line));
                    progress.run();
                    count++;
                }
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        return count;
    }

    private static List<String> cells(final CSVRecord record) {
        return record.stream().map(Sheet::unwrapped).toList();
    }

    private static String unwrapped(final String cell) {
        final boolean isPlain = cell.isEmpty() ||
            Character.isLetterOrDigit(cell.charAt(0)) && Character.isLetterOrDigit(cell.charAt(cell.length() - 1));
        return isPlain ? cell : WRAPPED.matcher(cell).replaceFirst("$1$2");
    }

    private CSVParser parser(final char delimiter) throws IOException {
        return CSVFormat.RFC4180.builder().setDelimiter(delimiter).setIgnoreSurroundingSpaces(true).get()
            .parse(text.reader());
    }

    /** With a wrong separator, quotes are out of place. */
    private static boolean hasNext(final Iterator<CSVRecord> records) {
        try {
            return records.hasNext();
        } catch (final UncheckedIOException malformed) {
            return false;
        }
    }

    private static boolean hasNext(final Iterator<CSVRecord> records, final long lastLine) {
        try {
            return records.hasNext();
        } catch (final UncheckedIOException malformed) {
            throw new IllegalArgumentException(
                "line " + (lastLine + 1) + ": a quote is not closed, or text follows it: " + malformed.getCause().getMessage(),
                malformed);
        }
    }
}
