package io.bourse.wallet.store;

import org.sqlite.SQLiteConfig;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** An SQLite file that this process has locked. A change is on the disk when its call returns. Not thread-safe. */
public final class Sql implements AutoCloseable {
    private static final int SCHEMA_VERSION = 2;

    private final Path file;
    private final Connection connection;
    private final Map<String, PreparedStatement> prepared = new HashMap<>();

    /** Makes a value of the current row. */
    public interface Reader<T> {
        /** Must not use the same statement again. */
        T read(ResultSet row) throws SQLException;
    }

    /**
     * Opens or creates the file.
     *
     * @throws IllegalStateException if it is damaged or in use; so do all other methods
     */
    public Sql(final Path file) {
        this.file = file;
        final SQLiteConfig config = new SQLiteConfig();
        config.setLockingMode(SQLiteConfig.LockingMode.EXCLUSIVE);
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.enforceForeignKeys(true);
        try {
            connection = config.createConnection("jdbc:sqlite:" + file.toUri());
        } catch (final SQLException ex) {
            throw failure(ex);
        }
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate("pragma journal_mode = wal; begin exclusive");
            migrate(statement);
            statement.executeUpdate("commit");
        } catch (final SQLException | IOException ex) {
            close();
            throw failure(ex);
        }
    }

    /** The first script also fits the files of release 0.9.0, which have its tables and no version. */
    private void migrate(final Statement statement) throws SQLException, IOException {
        final long stored = number(0, "pragma user_version");
        if (stored > SCHEMA_VERSION) {
            throw new IOException("a later release has written them");
        }
        for (long version = stored + 1; version <= SCHEMA_VERSION; version++) {
            try (InputStream script = Sql.class.getResourceAsStream("schema-" + version + ".sql")) {
                statement.executeUpdate(
                    new String(script.readAllBytes(), StandardCharsets.UTF_8) + "pragma user_version = " + version);
            }
        }
    }

    /** Executes a change. */
    public void run(final String sql, final Object... values) {
        try {
            bind(sql, values).executeUpdate();
        } catch (final SQLException ex) {
            // The driver closes a statement that has failed.
            prepared.remove(sql);
            throw failure(ex);
        }
    }

    /** Shows each row to a visitor, without holding them all. */
    public <T> void visit(final Reader<T> reader, final Consumer<T> visitor, final String sql, final Object... values) {
        try (ResultSet rows = bind(sql, values).executeQuery()) {
            while (rows.next()) {
                visitor.accept(reader.read(rows));
            }
        } catch (final SQLException ex) {
            prepared.remove(sql);
            throw failure(ex);
        }
    }

    /** All rows. */
    public <T> List<T> list(final Reader<T> reader, final String sql, final Object... values) {
        final List<T> all = new ArrayList<>();
        visit(reader, all::add, sql, values);
        return all;
    }

    /** The first column of the first row; null if there is none. */
    public String text(final String sql, final Object... values) {
        final List<String> all = list(row -> row.getString(1), sql, values);
        return all.isEmpty() ? null : all.getFirst();
    }

    /** The first column of the first row, or {@code missing}. */
    public long number(final long missing, final String sql, final Object... values) {
        final String text = text(sql, values);
        return text == null ? missing : Long.parseLong(text);
    }

    /** The exact sum of the first column. */
    public BigDecimal sum(final String sql, final Object... values) {
        final BigDecimal[] sum = {BigDecimal.ZERO};
        visit(row -> new BigDecimal(row.getString(1)), each -> sum[0] = sum[0].add(each), sql, values);
        return sum[0];
    }

    /** Makes all changes or none. */
    public void atomically(final Runnable changes) {
        run("savepoint changes");
        try {
            changes.run();
        } catch (final RuntimeException failure) {
            run("rollback to changes");
            throw failure;
        } finally {
            run("release changes");
        }
    }

    /** The value of a mark; null if it has none. */
    public String mark(final String name) {
        return text("select value from marks where name = ?", name);
    }

    /** The value of a numeric mark, or {@code missing}. */
    public long mark(final String name, final long missing) {
        return number(missing, "select value from marks where name = ?", name);
    }

    /** Gives a mark a value. */
    public void setMark(final String name, final Object value) {
        run("replace into marks values (?, ?)", name, value);
    }

    /** Makes changes if a mark does not have this value, and then gives it the value. */
    public void whenChanged(final String mark, final String value, final Runnable changes) {
        if (!value.equals(mark(mark))) {
            atomically(() -> {
                changes.run();
                setMark(mark, value);
            });
        }
    }

    private PreparedStatement bind(final String sql, final Object... values) throws SQLException {
        if (!prepared.containsKey(sql)) {
            prepared.put(sql, connection.prepareStatement(sql));
        }
        final PreparedStatement statement = prepared.get(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1,
                values[i] instanceof final BigDecimal exact ? exact.stripTrailingZeros().toPlainString() : values[i]);
        }
        return statement;
    }

    private IllegalStateException failure(final Exception cause) {
        return new IllegalStateException("the records in " + file + " cannot be used; does another wallet run? " + cause, cause);
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (final SQLException ex) {
            throw failure(ex);
        }
    }
}
