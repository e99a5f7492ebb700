package io.bourse.persistence.admin;

import io.bourse.persistence.database.Postgres;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * Describes the database at the time of a {@link DatabaseExport}.
 *
 * @param origin        identifies the database; a restore creates another one
 * @param revision      changes when history changes without events: by a migration, an import, archiving or a rebuild
 * @param eventSequence newest event in the tables
 * @param eventPosition position of that event in the stream, at which persistence resumes
 * @param time          the export contains nothing later
 * @param cursor        the place of that event in the event feed; empty in the export of an earlier release
 */
public record ExportHeader(String origin, String revision, long eventSequence, long eventPosition, Instant time, String cursor) {
    static final String ENTRY = "header.txt";

    /** Reads the header of an export. Empty if there is no such file, or if an older version wrote it. */
    public static Optional<ExportHeader> of(final Path export) throws IOException {
        if (!Files.exists(export)) {
            return Optional.empty();
        }
        try (ZipFile zip = new ZipFile(export.toFile())) {
            final ZipEntry entry = zip.getEntry(ENTRY);
            if (entry == null) {
                return Optional.empty();
            }
            return Optional.of(decode(zip.getInputStream(entry).readAllBytes()));
        }
    }

    /** Like {@link #of(Path)}, from the first bytes of an export. */
    public static Optional<ExportHeader> ofBeginning(final byte[] beginning) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(beginning))) {
            final ZipEntry first = zip.getNextEntry();
            return first != null && first.getName().equals(ENTRY) ? Optional.of(decode(zip.readAllBytes())) : Optional.empty();
        }
    }

    /** The header that an export would have now. */
    public static ExportHeader of(final Postgres postgres) throws SQLException {
        try (Connection connection = postgres.open("bourse-export"); Statement statement = connection.createStatement()) {
            return of(statement);
        }
    }

    private static ExportHeader decode(final byte[] encoded) {
        final String[] lines = new String(encoded, StandardCharsets.UTF_8).split("\n");
        return new ExportHeader(lines[0], lines[1], Long.parseLong(lines[2]), Long.parseLong(lines[3]), Instant.parse(lines[4]),
            lines.length > 5 ? lines[5] : "");
    }

    static ExportHeader of(final Statement statement) throws SQLException {
        // The database of an earlier release lacks this table.
        final boolean hasDays = Postgres.exists(statement, "archived_days");
        // A rebuild truncates the tables, which gives them new files.
        try (ResultSet row = statement.executeQuery("""
            select (select extract(epoch from min(installed_on)) from flyway_schema_history),
                concat_ws('-', (select count(*) from flyway_schema_history), (select count(*) from imported_klines),
                    (select count(*) from months where is_archived) + %s, pg_relation_filenode('assets')),
                event_sequence, start_position,
                concat_ws('.', epoch, event_sequence, start_position, next_position, chain_hash)
            from consumer_checkpoint""".formatted(hasDays ? "(select count(*) from archived_days)" : "0"))) {
            row.next();
            return new ExportHeader(row.getString(1), row.getString(2), row.getLong(3), row.getLong(4), Instant.now(),
                row.getString(5));
        }
    }

    /** Whether the history at this export follows from an earlier export and fewer than this many events. */
    public boolean follows(final ExportHeader earlier, final long eventsMax) {
        return origin.equals(earlier.origin) && revision.equals(earlier.revision) && eventSequence >= earlier.eventSequence &&
            eventSequence - earlier.eventSequence < eventsMax;
    }

    byte[] encode() {
        return (origin + "\n" + revision + "\n" + eventSequence + "\n" + eventPosition + "\n" + time + "\n" + cursor + "\n")
            .getBytes(StandardCharsets.UTF_8);
    }
}
