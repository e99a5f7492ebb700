package io.bourse.deploy.importing;

import io.bourse.deploy.process.RowProgress;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A CSV file as people save it: in any usual encoding and with any usual separator, perhaps with titles above its header and with
 * empty rows. It is read anew for each pass, so its size does not matter. A fault is an {@link IllegalArgumentException}.
 */
final class Sheet {
    private static final String SEPARATORS = ",;\t|";
    private static final int TITLE_ROWS_MAX = 30;
    /** Blanks and invisible characters around a cell, and what keeps a spreadsheet from calculating it. */
    private static final Pattern WRAPPED = Pattern.compile("(?s)^[\\p{Z}\\p{C}]*(?:=\"(.*)\"|'?(.*?))[\\p{Z}\\p{C}]*$");

    private final Path file;
    private final Charset charset;
    private char separator;
    private Map<Column, Integer> places;
    /** The cells of the header; for a layout without one, the names of its columns. */
    private List<String> header;
    private String layout;
    private long firstRecord;

    /** @param names in small letters and digits; of several that a file has, the first counts */
    record Column(boolean isRequired, List<String> names) {
        static Column required(final String names) {
            return new Column(true, List.of(names.split(" ")));
        }

        static Column optional(final String names) {
            return new Column(false, List.of(names.split(" ")));
        }
    }

    /** A layout that has no header. */
    record Layout(String name, List<String> header) {
    }

    /** @param headless finds the layout of a first row that is no header; null if there is none */
    Sheet(final Path file, final List<Column> columns, final Function<List<String>, Layout> headless) {
        this.file = file;
        charset = Encodings.of(file);
        String nearest = "line 1 has none of them";
        long mostFound = 0;
        for (final char each : SEPARATORS.toCharArray()) {
            separator = each;
            try (CSVParser parser = parser()) {
                final Iterator<CSVRecord> records = parser.iterator();
                for (int i = 0; i < TITLE_ROWS_MAX && hasNext(records); i++) {
                    final CSVRecord record = records.next();
                    final Layout known = headless.apply(cells(record));
                    header = known == null ? cells(record) : known.header;
                    places = places(columns, parser.getCurrentLineNumber());
                    if (columns.stream().allMatch(column -> !column.isRequired || has(column))) {
                        layout = known == null ? "columns by name" : known.name;
                        firstRecord = record.getRecordNumber() + (known == null ? 1 : 0);
                        return;
                    }
                    if (places.size() > mostFound) {
                        mostFound = places.size();
                        nearest = "line " + parser.getCurrentLineNumber() + " lacks " + required(columns, places);
                    }
                }
            } catch (final IOException ex) {
                throw new UncheckedIOException(ex);
            }
        }
        throw new IllegalArgumentException("a header must name the columns " + required(columns, Map.of()) + ", but " + nearest);
    }

    boolean has(final Column column) {
        return places.containsKey(column);
    }

    String layout() {
        return layout;
    }

    boolean isSeparatedByCommas() {
        return separator == ',';
    }

    /** Passes each row that is not empty, and reports the progress with a verb such as "checked". */
    void forEach(final String verb, final Consumer<Line> action) {
        final RowProgress progress = new RowProgress(System.err, verb);
        boolean isEmpty = true;
        try (CSVParser parser = parser()) {
            final Iterator<CSVRecord> records = parser.iterator();
            for (long lastLine = 0; hasNext(records, lastLine); lastLine = parser.getCurrentLineNumber()) {
                final CSVRecord record = records.next();
                final Line line = new Line(lastLine + 1, cells(record));
                if (record.getRecordNumber() >= firstRecord && !line.cells.equals(header) &&
                    !line.cells.stream().allMatch(String::isEmpty)) {
                    line.requireWidth();
                    action.accept(line);
                    progress.run();
                    isEmpty = false;
                }
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        if (isEmpty) {
            throw new IllegalArgumentException("there is no row after the header");
        }
    }

    /** A row of the file. */
    final class Line {
        final long number;
        private final List<String> cells;

        private Line(final long number, final List<String> cells) {
            this.number = number;
            this.cells = cells;
        }

        /** Empty if the file lacks the column. */
        String text(final Column column) {
            return has(column) && places.get(column) < cells.size() ? cells.get(places.get(column)) : "";
        }

        String required(final Column column) {
            if (text(column).isEmpty()) {
                throw wrong(column, "the cell is empty");
            }
            return text(column);
        }

        IllegalArgumentException wrong(final Column column, final String cause) {
            return new IllegalArgumentException("line " + number + ", column " + header.get(places.get(column)) + ": " + cause);
        }

        private void requireWidth() {
            if (cells.stream().skip(header.size()).anyMatch(cell -> !cell.isEmpty())) {
                throw new IllegalArgumentException("line " + number + " has " + cells.size() + " cells, the header " +
                    header.size() + ": a cell with a " + separator + " in it needs quotes");
            }
        }
    }

    private Map<Column, Integer> places(final List<Column> columns, final long lineNumber) {
        final List<String> names = header.stream().map(name -> Normalizer.normalize(name, Normalizer.Form.NFKC)
            .toLowerCase(Locale.ROOT).replaceAll("[(\\[].*[)\\]]|[^a-z0-9]", "")).toList();
        final Map<Column, Integer> found = new HashMap<>();
        for (final Column column : columns) {
            column.names.stream().filter(names::contains).findFirst().ifPresent(name -> {
                if (names.indexOf(name) != names.lastIndexOf(name)) {
                    throw new IllegalArgumentException("line " + lineNumber + " has two columns " + name + ": remove one");
                }
                found.put(column, names.indexOf(name));
            });
        }
        return found;
    }

    private static String required(final List<Column> columns, final Map<Column, Integer> except) {
        return columns.stream().filter(column -> column.isRequired && !except.containsKey(column))
            .map(column -> column.names.getFirst()).collect(Collectors.joining(", "));
    }

    private static List<String> cells(final CSVRecord record) {
        return record.stream().map(Sheet::unwrapped).toList();
    }

    private static String unwrapped(final String cell) {
        final boolean isPlain = cell.isEmpty() ||
            Character.isLetterOrDigit(cell.charAt(0)) && Character.isLetterOrDigit(cell.charAt(cell.length() - 1));
        return isPlain ? cell : WRAPPED.matcher(cell).replaceFirst("$1$2");
    }

    private CSVParser parser() throws IOException {
        return CSVFormat.RFC4180.builder().setDelimiter(separator).setIgnoreSurroundingSpaces(true).get()
            .parse(Encodings.reader(file, charset));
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
