package io.bourse.persistence.admin;

import io.bourse.persistence.database.AccountTable;
import io.bourse.persistence.database.Layout;
import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

import static io.bourse.persistence.database.Postgres.number;
import static io.bourse.persistence.database.Postgres.texts;

/**
 * All tables at one event, with users and keys: a ZIP file with one CSV file per table. Its comment has the version of the
 * tables. It is the database part of a backup, and the start of a rebuild after the first events were removed.
 */
public final class DatabaseExport {
    private static final String COMMENT = "Bourse tables of version ";
    private static final String VERSION = "select version from flyway_schema_history order by installed_rank desc limit 1";
    /** Later migrations have changed no column. */
    private static final int PRESENT_TABLES_VERSION = 711;
    private static final String FORMAT = " (format csv, header)";
    /** The file is synced in such portions, because one large sync would hold up the log of a member on the same disk. */
    private static final int SYNC_LENGTH = 1024 * 1024;
    private static final int BUFFER_LENGTH = 1 << 16;

    /** An export is about this much smaller than the database with its indexes. */
    private static final int COMPRESSION = 10;
    /** A restored database with its indexes and its write-ahead log is about this much larger than the text of its rows. */
    private static final int EXPANSION = 4;

    private DatabaseExport() {
    }

    /** About the length that an export would have now, in bytes. */
    public static long expectedLength(final Postgres postgres) throws SQLException {
        try (Connection connection = postgres.open("bourse-export"); Statement statement = connection.createStatement()) {
            return number(statement, "select pg_database_size(current_database())") / COMPRESSION;
        }
    }

    /** About the disk space that the server needs for a restore of an export, in bytes. */
    public static long restoredLength(final Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return zip.stream().mapToLong(ZipEntry::getSize).sum() * EXPANSION;
        }
    }

    /** Writes all tables to a new file that only its owner may read. Persistence may keep writing. */
    public static ExportHeader write(final Postgres postgres, final Path file) throws IOException, SQLException {
        return write(postgres, file, true);
    }

    /** Like {@link #write}, but without tables: for a backup that has an earlier export and the events after it. */
    public static ExportHeader writeHeader(final Postgres postgres, final Path file) throws IOException, SQLException {
        return write(postgres, file, false);
    }

    private static ExportHeader write(final Postgres postgres, final Path file, final boolean hasTables)
        throws IOException, SQLException {
        try (Connection connection = postgres.openForLongWork("bourse-export");
            Statement statement = connection.createStatement();
            FileChannel channel = FileChannel.open(file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.DSYNC),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), SYNC_LENGTH))) {
            Postgres.beginSnapshot(connection);
            zip.setLevel(Deflater.BEST_SPEED);
            final ExportHeader header = ExportHeader.of(statement);
            zip.putNextEntry(new ZipEntry(ExportHeader.ENTRY));
            zip.write(header.encode());
            final OutputStream rows = new BufferedOutputStream(zip, BUFFER_LENGTH);
            for (final String table : hasTables ? tables(statement) : List.<String>of()) {
                zip.putNextEntry(new ZipEntry(table + ".csv"));
                copies(statement).copyOut("copy (table " + table + ") to stdout" + FORMAT, rows);
                rows.flush();
            }
            // Set last, so that a file that is closed after a failure is not taken for an export.
            zip.setComment(COMMENT + texts(statement, VERSION).getFirst());
            zip.finish();
            zip.flush();
            channel.force(true);
            return header;
        }
    }

    /**
     * Fills a database that holds no exchange, in one transaction. Persistence continues from there.
     *
     * @param users the same file or a later one, whose tables take precedence: in a backup of 0.8.0, those of users
     * @return sequence of the newest event that the database contains now
     * @throws IllegalStateException if the database is in use, or the export is of an unknown version
     * @throws IOException           if the file is damaged or is not an export
     */
    public static long restore(final Postgres postgres, final Path file, final Path users) throws IOException, SQLException {
        try (ZipFile zip = new ZipFile(file.toFile()); ZipFile later = new ZipFile(users.toFile());
            Connection connection = postgres.openForLongWork("bourse-restore");
            Statement statement = connection.createStatement()) {
            if (holdsExchange(statement)) {
                throw new IllegalStateException("the database " + postgres + " holds an exchange: restore into an empty one");
            }
            Migrations.migrate(postgres, version(zip));
            connection.setAutoCommit(false);
            final List<String> indexes = LargeIndexes.drop(statement);
            final Map<Boolean, List<String>> byLater = tables(statement).stream()
                .collect(Collectors.partitioningBy(
                    table -> AccountTable.NAMES.contains(table) && later.getEntry(table + ".csv") != null));
            load(statement, file, byLater.get(false));
            load(statement, users, byLater.get(true));
            for (final String index : indexes) {
                statement.execute(index);
            }
            for (final String restart : texts(statement, "select format('select setval(%L, max(%I)) from %I'," +
                " pg_get_serial_sequence(table_name, column_name), column_name, table_name) from information_schema.columns" +
                " where table_schema = 'public' and is_identity = 'YES'")) {
                statement.execute(restart);
            }
            connection.commit();
            connection.setAutoCommit(true);
            statement.execute("analyze");
            return number(statement, "select event_sequence from " + Layout.CHECKPOINT);
        }
    }

    /**
     * Reads a whole file without using it.
     *
     * @throws IOException if it is damaged or is not an export
     */
    public static void verify(final Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            version(zip);
            for (final ZipEntry entry : zip.stream().toList()) {
                try (CheckedInputStream content = open(zip, entry)) {
                    content.transferTo(OutputStream.nullOutputStream());
                    requireIntact(content, entry, file);
                }
            }
        }
    }

    /** A restore that was interrupted between two migrations has left only some of the tables. */
    private static boolean holdsExchange(final Statement statement) throws SQLException {
        for (final String table : tables(statement)) {
            final String rows = switch (table) {
                case Layout.CHECKPOINT -> table + " where event_sequence > 0";
                case "users", "audit_log" -> table;
                default -> null;
            };
            if (rows != null && !texts(statement, "select 1 from " + rows + " limit 1").isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Replaces the rows of tables of the current schema. */
    static void load(final Statement statement, final Path file, final List<String> tables) throws IOException, SQLException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            final String version = texts(statement, VERSION).getFirst();
            if (!hasSameTables(Integer.parseInt(version(zip)), Integer.parseInt(version))) {
                throw new IllegalStateException("the export has tables of version " + version(zip) + ", the database of " +
                    version + ": take a newer export, or restore this one into a new database");
            }
            statement.execute("set " + AccountTable.WRITER + " = on");
            for (final String table : tables.reversed()) {
                // The audit log of 0.8.0 refuses even a deletion of no rows.
                if (!texts(statement, "select 1 from " + table + " limit 1").isEmpty()) {
                    statement.execute("delete from " + table);
                }
            }
            for (final String table : tables) {
                final ZipEntry entry = zip.getEntry(table + ".csv");
                if (entry == null) {
                    throw new IOException(file + " lacks the table " + table);
                }
                try (CheckedInputStream content = open(zip, entry)) {
                    try {
                        copies(statement).copyIn("copy " + table + " from stdin" + FORMAT, content, BUFFER_LENGTH);
                    } catch (final SQLException refused) {
                        // If the file is damaged, that is the more useful message.
                        verify(file);
                        throw refused;
                    }
                    requireIntact(content, entry, file);
                }
                statement.execute("select update_partitions()");
            }
        }
    }

    /**
     * All tables in an order in which they can be filled: months first, and each after those that it references. The tables of
     * other roles are not the exchange's, and it may have no right to read them.
     */
    static List<String> tables(final Statement statement) throws SQLException {
        return texts(statement, """
            with recursive ordered (id, depth) as (
                select oid, 0 from pg_class where relnamespace = 'public'::regnamespace and relkind in ('r', 'p')
                    and not relispartition and relname not in ('flyway_schema_history', 'database_sizes')
                union select conrelid, depth + 1 from ordered join pg_constraint on confrelid = id and conrelid <> id)
            select id::regclass::text from ordered join pg_class on oid = id
            where relowner = (select relowner from pg_class where oid = to_regclass('public.flyway_schema_history'))
            group by id order by max(depth), id::regclass::text <> 'months', 1""");
    }

    private static boolean hasSameTables(final int exportVersion, final int databaseVersion) {
        return exportVersion == databaseVersion || exportVersion >= PRESENT_TABLES_VERSION && exportVersion < databaseVersion;
    }

    private static CheckedInputStream open(final ZipFile zip, final ZipEntry entry) throws IOException {
        return new CheckedInputStream(zip.getInputStream(entry), new CRC32());
    }

    private static void requireIntact(final CheckedInputStream read, final ZipEntry entry, final Path file) throws IOException {
        if (read.getChecksum().getValue() != entry.getCrc()) {
            throw new IOException(entry + " in " + file + " is damaged");
        }
    }

    private static String version(final ZipFile zip) throws IOException {
        if (zip.getComment() == null || !zip.getComment().matches(COMMENT + "\\d+")) {
            throw new IOException(zip.getName() + " is not a complete file of ./bourse export database");
        }
        return zip.getComment().substring(COMMENT.length());
    }

    private static CopyManager copies(final Statement statement) throws SQLException {
        return statement.getConnection().unwrap(PGConnection.class).getCopyAPI();
    }
}
