package io.bourse.gateway.business.sheets;

import io.bourse.gateway.business.sheets.Column.Use;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Decides which column of a file is taken for what, by the options and otherwise by the names. */
public final class Header {
    private final List<String> cells;
    private final List<Heading> headings;
    private final Map<Column, List<Heading>> taken = new LinkedHashMap<>();
    private final Map<Column, List<Heading>> chosen = new HashMap<>();
    private final Set<Heading> ignored = new HashSet<>();
    private final List<String> faults = new ArrayList<>();

    /** @param isFree whether a heading may be taken by its name */
    Header(final List<String> cells, final List<Column> columns, final Spellings options, final Predicate<Heading> isFree) {
        this.cells = cells;
        headings = IntStream.range(0, cells.size()).mapToObj(i -> Heading.of(i, cells.get(i))).toList();
        options.ignored.forEach(name -> ignored.addAll(called(name)));
        options.columns.forEach(option -> choose(option, columns));
        final List<Heading> free = headings.stream().filter(isFree).filter(each -> !ignored.contains(each))
            .filter(each -> chosen.values().stream().noneMatch(others -> others.contains(each))).toList();
        for (final Column column : columns) {
            final List<Heading> own = new ArrayList<>(chosen.getOrDefault(column, List.of()));
            if (column.use() == Use.EVERY) {
                free.stream().filter(each -> column.names().contains(each.name())).forEach(own::add);
            } else if (own.isEmpty()) {
                own.addAll(best(column, free));
            }
            taken.put(column, own);
        }
    }

    /** The columns of the file that are taken for it. */
    public List<Heading> of(final Column column) {
        return taken.getOrDefault(column, List.of());
    }

    /** Whether the file has it. */
    public boolean has(final Column column) {
        return !of(column).isEmpty();
    }

    /** Whether {@code --column} names it, which settles all doubts about its heading. */
    public boolean isChosen(final Column column) {
        return chosen.containsKey(column);
    }

    /** The columns that are neither taken nor named by {@code --ignore}. */
    public List<Heading> unused() {
        return headings.stream().filter(each -> !ignored.contains(each)).filter(each -> roles(each).isEmpty()).toList();
    }

    List<String> cells() {
        return cells;
    }

    public List<Heading> headings() {
        return headings;
    }

    List<Column> roles(final Heading heading) {
        return taken.keySet().stream().filter(column -> of(column).contains(heading)).toList();
    }

    List<Column> missing() {
        return taken.keySet().stream().filter(column -> column.use() == Use.REQUIRED).filter(column -> !has(column)).toList();
    }

    long foundCount() {
        return taken.keySet().stream().filter(this::has).count();
    }

    /** What is wrong if this row is the header. Each text follows the number of its line. */
    List<String> faults() {
        return faults;
    }

    static String roles(final List<Column> columns) {
        return columns.stream().map(Column::role).collect(Collectors.joining(", "));
    }

    private void choose(final String option, final List<Column> columns) {
        final String[] parts = option.split("=", 2);
        final String role = parts.length == 2 ? Heading.of(0, parts[0]).name() : "";
        final Column column = columns.stream().filter(each -> each.role().replace("_", "").equals(role)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException(
                "--column " + option + " must have the form ROLE=HEADING, with one of the roles " + roles(columns)));
        final List<Heading> own = chosen.computeIfAbsent(column, _ -> new ArrayList<>());
        called(parts[1]).stream().filter(each -> !own.contains(each)).forEach(own::add);
        if (own.size() > 1 && !List.of(Use.SUMMED, Use.EVERY).contains(column.use())) {
            faults.add("has several columns for --column " + column.role() + ": name one, if need be by its position such as #3");
        }
        if (own.stream().anyMatch(ignored::contains)) {
            faults.add("has the column " + parts[1] + ", which both --column and --ignore name");
        }
    }

    private List<Heading> called(final String name) {
        final List<Heading> found = headings.stream().filter(each -> each.isCalled(name)).toList();
        if (found.isEmpty()) {
            faults.add("has no column " + name + ", which an option names");
        }
        return found;
    }

    private List<Heading> best(final Column column, final List<Heading> free) {
        for (final String name : column.names()) {
            final List<Heading> exact = free.stream().filter(each -> each.nameWithUnit().equals(name)).toList();
            final List<Heading> found = exact.isEmpty() ? free.stream().filter(each -> each.name().equals(name)).toList() : exact;
            if (found.size() > 1) {
                faults.add("has two columns " + name + ": say --ignore '#" + (found.getFirst().index() + 1) + "' or --ignore '#" +
                    (found.getLast().index() + 1) + "'");
            }
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }
}
