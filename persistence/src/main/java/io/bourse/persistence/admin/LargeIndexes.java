package io.bourse.persistence.admin;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import static io.bourse.persistence.database.Postgres.texts;

/** Indexes of the large tables. For a bulk load it is much faster to drop them and to create them afterwards. */
final class LargeIndexes {
    /** An export of an earlier release is loaded into the tables of that release. */
    private static final String TABLES = "select tablename from pg_tables where schemaname = current_schema()" +
        " and tablename in ('orders', 'order_rows', 'order_keys', 'trades', 'ledger_entries', 'ledger_singles', 'ledger_runs')" +
        " order by 1";

    private LargeIndexes() {
    }

    /** Drops the indexes and returns the statements that recreate them. */
    static List<String> drop(final Statement statement) throws SQLException {
        statement.execute("set maintenance_work_mem = '256MB'");
        final List<String> made = new ArrayList<>();
        for (final String table : texts(statement, TABLES)) {
            final String key = texts(statement, "select conname from pg_constraint where contype = 'p' and conrelid = '" + table +
                "'::regclass").getFirst();
            made.add("alter table " + table + " ADD primary key " + texts(statement, "select substring(indexdef from '\\(.*')" +
                " from pg_indexes where indexname = '" + key + "'").getFirst());
            statement.execute("alter table " + table + " drop constraint " + key);
            for (final String index : texts(statement, "select indexname from pg_indexes where tablename = '" + table + "'")) {
                made.addAll(texts(
                    statement, "select replace(indexdef, ' ONLY', '') from pg_indexes where indexname = '" + index + "'"));
                statement.execute("drop index " + index);
            }
        }
        return made;
    }
}
