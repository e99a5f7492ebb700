package io.bourse.deploy.admin.history;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.RowProgress;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.Stores;
import io.bourse.persistence.admin.ArchivedRows;
import io.bourse.persistence.admin.DatabaseExport;
import io.bourse.persistence.admin.Export;
import io.bourse.persistence.admin.ExportHeader;
import io.bourse.persistence.database.Postgres;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Exports orders, trades, the ledger or bars as CSV or Parquet, or the whole database. */
@Command(
    name = "export", mixinStandardHelpOptions = true,
    description = {"Writes orders, trades, the ledger or candles (bars) as CSV or Parquet, with decimals and times in UTC.",
        "futures is the ledger of perpetuals, with fills, funding and liquidations.",
        "database is a ZIP file with all tables, for ./bourse rebuild and ./bourse cluster restore. For example:",
        "  ./bourse export trades --market SOL_USDC --from 2026-01-01 --to 2026-02-01 --out trades.csv"})
public final class ExportCommand implements Callable<Integer> {
    /** The data to export. */
    private enum Kind { ORDERS, TRADES, LEDGER, FUTURES, BARS, DATABASE }

    @Mixin
    private TargetOption target;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "orders|trades|ledger|futures|bars|database", description = "What to write.")
    private Kind kind;

    @Option(names = "--market", paramLabel = "SYMBOL", description = "Export this market only. Default: all")
    private String symbol;

    @Option(names = "--from", paramLabel = "TIME",
        description = "Start time (inclusive), such as 2026-01-31 or 2026-01-31T12:00:00Z, UTC.")
    private String from;

    @Option(names = "--to", paramLabel = "TIME", description = "End time (exclusive).")
    private String to;

    @Option(names = "--interval", paramLabel = "INTERVAL", defaultValue = "1m",
        description = "For candles: 1s 1m 3m 5m 15m 30m 1h 2h 4h 6h 8h 12h 1d 3d 1w 1M 1y. Default: ${DEFAULT-VALUE}")
    private String interval;

    @Option(names = "--out", paramLabel = "FILE",
        description = "A new file; Parquet if its name ends with .parquet. Default: CSV on standard output")
    private Path file;

    @Override
    public Integer call() {
        final Export.Selection selection;
        try {
            if (kind == Kind.DATABASE && (file == null || symbol != null || from != null || to != null)) {
                throw new IllegalArgumentException("database needs --out, and takes neither --market nor --from nor --to");
            }
            selection = kind == Kind.DATABASE ? null
                : new Export.Selection(Export.Kind.valueOf(kind.name()), symbol, time(from), time(to), interval);
        } catch (final IllegalArgumentException | DateTimeParseException wrong) {
            throw new ParameterException(spec.commandLine(), wrong.getMessage(), wrong);
        }
        final Stores stores = Stores.of(target);
        if (file != null && Files.exists(file)) {
            throw new StartupException(file + " already exists; nothing was written");
        }
        boolean isWritten = false;
        try {
            System.err.println(write(stores.postgres(), selection));
            isWritten = true;
            return 0;
        } catch (final SQLException e) {
            throw new StartupException("PostgreSQL rejected the request: " + e.getMessage(), e);
        } catch (final IOException e) {
            throw new StartupException("cannot write " + (file == null ? "standard output" : file) + ": " + e, e);
        } finally {
            if (!isWritten && file != null) {
                DataFolder.deleteTree(file);
            }
        }
    }

    private String write(final Postgres postgres, final Export.Selection selection) throws IOException, SQLException {
        if (kind == Kind.DATABASE) {
            final ExportHeader header = DatabaseExport.write(postgres, file);
            return String.format(Locale.ROOT, "all tables at event %,d; the event feed continues with the cursor %s",
                header.eventSequence(), header.cursor());
        }
        final long rowCount = writeRows(postgres, selection);
        final ArchivedRows archived = ArchivedRows.of(postgres, selection);
        if (archived.isWhole() && rowCount == 0) {
            throw new StartupException("this time was archived, and its rows are in " + place(archived.files()));
        }
        return String.format(Locale.ROOT, "%,d rows", rowCount)
            + (archived.files().isEmpty() ? "" : "; further rows were archived, and are in " + place(archived.files()));
    }

    private static String place(final List<String> files) {
        final String names = files.size() == 1 ? files.getFirst() : files.getFirst() + " to " + files.getLast();
        return names + " below the folder that bourse archive was given with --to";
    }

    private long writeRows(final Postgres postgres, final Export.Selection selection) throws IOException, SQLException {
        final RowProgress progress = new RowProgress(System.err, "written");
        if (file != null && file.toString().endsWith(".parquet")) {
            return Export.writeParquet(postgres, selection, file, progress);
        }
        try (OutputStream out = open(progress)) {
            return Export.writeCsv(postgres, selection, out);
        }
    }

    /** PostgreSQL hands over one row with each write. */
    private OutputStream open(final Runnable onRow) throws IOException {
        return new FilterOutputStream(new BufferedOutputStream(file == null ? System.out : Files.newOutputStream(file))) {
            @Override
            public void write(final byte[] bytes, final int offset, final int length) throws IOException {
                out.write(bytes, offset, length);
                onRow.run();
            }

            @Override
            public void close() throws IOException {
                flush();
                if (file != null) {
                    out.close();
                }
            }
        };
    }

    private static Instant time(final String text) {
        if (text == null) {
            return null;
        }
        return text.indexOf('T') < 0 ? LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC) : Instant.parse(text);
    }
}
