package io.bourse.persistence.write;

import org.jooq.EnumType;
import org.jooq.Field;
import org.jooq.Table;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One statement that changes many stored rows. It gets an array for each column, and reads them as the table {@code given}.
 * Its text has only constants and the names of generated tables.
 */
final class ArrayStatement {
    private static final Map<Class<?>, String> TYPES = Map.of(Long.class, "bigint", Integer.class, "integer",
        Boolean.class, "boolean", String.class, "text", UUID.class, "uuid", byte[].class, "bytea",
        OffsetDateTime.class, "timestamptz");
    /** The statistics of a table that grows fast lag behind, and a plan from when it was small would scan all of it. */
    private static final String SCANS =
        "set local enable_seqscan = %1$s; set local enable_hashjoin = %1$s; set local enable_mergejoin = %1$s";

    private final String sql;
    private final int columnCount;

    /**
     * @param template has {@code %s} in the place of the given rows
     */
    ArrayStatement(final String template, final List<? extends Field<?>> columns) {
        sql = template.formatted("unnest(" + join(columns, column -> "?::text[]::" + type(column) + "[]") + ") as given (" +
            each(columns, "%s") + ")");
        columnCount = columns.size();
    }

    /** Deletes the rows that have the given primary keys. */
    static ArrayStatement delete(final Table<?> table) {
        final List<? extends Field<?>> key = table.getPrimaryKey().getFields();
        return new ArrayStatement("delete from " + table.getName() + " stored using %s where (" + each(key, "stored.%s") +
            ") = (" + each(key, "given.%s") + ")", key);
    }

    /** Inserts whole rows. The assignments apply instead to a row that is {@code stored} already. */
    static ArrayStatement upsert(final Table<?> table, final String assignments) {
        return new ArrayStatement("insert into " + table.getName() + " as stored select * from %s on conflict (" +
            each(table.getPrimaryKey().getFields(), "%s") + ") do update set " + assignments, List.of(table.fields()));
    }

    /** A list with the format applied to the name of each column. */
    static String each(final List<? extends Field<?>> columns, final String format) {
        return join(columns, column -> format.formatted('"' + column.getName() + '"'));
    }

    /** Executes the statement, which must change one row for each given one. */
    void changeAll(final Connection connection, final Collection<Object[]> rows) throws SQLException {
        final int count = execute(connection, rows);
        if (count != rows.size()) {
            throw new InconsistentEventsException("changed " + count + " rows instead of " + rows.size() + ": " + sql);
        }
    }

    /** Returns the number of changed rows. */
    int execute(final Connection connection, final Collection<Object[]> rows) throws SQLException {
        if (rows.isEmpty()) {
            return 0;
        }
        try (PreparedStatement statement = connection.prepareStatement(sql); Statement plans = connection.createStatement()) {
            for (int i = 0; i < columnCount; i++) {
                statement.setArray(i + 1, connection.createArrayOf("text", texts(rows, i)));
            }
            plans.execute(SCANS.formatted("off"));
            statement.execute();
            // After a failure, the rollback restores the settings.
            plans.execute(SCANS.formatted("default"));
            return statement.getUpdateCount();
        }
    }

    private static String[] texts(final Collection<Object[]> rows, final int index) {
        return rows.stream().map(row -> switch (row[index]) {
            case null -> null;
            case final byte[] bytes -> "\\x" + HexFormat.of().formatHex(bytes);
            case final OffsetDateTime time -> time.toInstant().toString();
            case final EnumType constant -> constant.getLiteral();
            default -> row[index].toString();
        }).toArray(String[]::new);
    }

    private static String type(final Field<?> column) {
        final Class<?> type = column.getType();
        return type.isEnum() ? ((EnumType) type.getEnumConstants()[0]).getName() :
            Objects.requireNonNull(TYPES.get(type), column.getName());
    }

    private static String join(final List<? extends Field<?>> columns, final Function<Field<?>, String> text) {
        return columns.stream().map(text).collect(Collectors.joining(", "));
    }
}
