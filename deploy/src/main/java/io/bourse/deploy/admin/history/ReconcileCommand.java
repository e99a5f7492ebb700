package io.bourse.deploy.admin.history;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.RunFile;
import io.bourse.deploy.servers.Stores;
import io.bourse.deploy.status.WalletStatus;
import io.bourse.derivatives.PerpetualViews;
import io.bourse.engine.Engine;
import io.bourse.gateway.business.custody.WalletHealth;
import io.bourse.marketdata.MarketDataException;
import io.bourse.marketdata.MarketDataReader;
import io.bourse.marketdata.StoredBooks;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.StateAtEvent;
import io.bourse.persistence.admin.StoredState;
import io.bourse.persistence.database.Postgres;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Checks that PostgreSQL and Redis agree with the engine. */
@Command(
    name = "stores", mixinStandardHelpOptions = true,
    description = "Compares balances, open orders and trades in PostgreSQL, and books and newest trades in Redis, with the " +
        "engine's at the same event, the tables of PostgreSQL with each other, and chains with the ledger. " +
        "The exchange keeps running; nothing is " +
        "changed. Exit code 0: equal, 4: different, 1: inconclusive.")
public final class ReconcileCommand implements Callable<Integer> {
    private static final int DIFFERENT = 4;
    private static final ObjectMapper JSON = new ObjectMapper();

    @Mixin
    private TargetOption target;

    @Option(names = "--json", description = "Print JSON.")
    private boolean asJson;

    @Option(names = "--metrics-file", paramLabel = "FILE",
        description = "Also writes the result for the textfile collector of Prometheus' node exporter.")
    private Path metricsFile;

    @Override
    public Integer call() {
        final Stores stores = Stores.of(target);
        final long beginNs = System.nanoTime();
        final StoredState stored = database(stores);
        final StoredBooks books = books(stores);
        final long databaseEvent = stored.consistency().eventSequence();
        final Reconciliation reconciliation = new Reconciliation();
        reconciliation.checkTables(stored.consistency());
        reconciliation.checkChains(stored.statements(), stored.statements().isEmpty() ? List.of() : wallets());
        final List<Path> members = target.memberFolders();
        try {
            StateAtEvent.visit(members, Stream.of(databaseEvent, books.eventSequence()).distinct().sorted().toList(),
                withPerpetuals(reconciliation, stored, (wanted, eventSequence, engine) -> {
                    if (eventSequence != wanted) {
                        // Persistence commits within a command only if the command has very many events.
                        throw new StartupException("event " + wanted + " was within a command; run it again");
                    }
                    if (eventSequence == databaseEvent) {
                        reconciliation.checkDatabase(engine, stored);
                    }
                    if (eventSequence == books.eventSequence()) {
                        reconciliation.checkBooks(engine, books);
                    }
                }));
        } catch (final NodeException e) {
            throw new StartupException(e.getMessage(), e);
        }
        final double seconds = (System.nanoTime() - beginNs) / 1e9;
        if (asJson) {
            printJson(reconciliation, databaseEvent, books.eventSequence(), seconds);
        } else {
            print(reconciliation, databaseEvent, books.eventSequence(), seconds);
        }
        if (metricsFile != null) {
            writeMetrics(reconciliation.checks().stream().mapToLong(Reconciliation.Check::differentCount).sum());
        }
        return reconciliation.isEqual() ? 0 : DIFFERENT;
    }

    /** Compares only PostgreSQL with the engine, and returns the checks that have failed. Persistence must not run. */
    public static List<String> differences(final Postgres postgres, final List<Path> members) throws SQLException {
        final StoredState stored = StoredState.read(postgres);
        final Reconciliation reconciliation = new Reconciliation();
        reconciliation.checkTables(stored.consistency());
        StateAtEvent.visit(members, List.of(stored.consistency().eventSequence()),
            withPerpetuals(reconciliation, stored, (wanted, eventSequence, engine) -> reconciliation.checkDatabase(engine,
                stored)));
        return reconciliation.checks().stream().filter(check -> check.differentCount() > 0)
            .map(check -> check.name() + ": " + check.differentCount() + " differ").toList();
    }

    private List<WalletHealth> wallets() {
        return WalletStatus.read(() -> RunFile.connect(target))
            .orElseThrow(() -> new StartupException("no leader responds, so it is not known whether the wallets still count"));
    }

    private void writeMetrics(final long differences) {
        try {
            DataFolder.writeAtomically(metricsFile, "bourse_reconcile_differences " + differences
                + "\nbourse_reconcile_timestamp_seconds " + Instant.now().getEpochSecond() + "\n", "rw-r--r--");
        } catch (final IOException e) {
            throw new StartupException("cannot write " + metricsFile + ": " + e, e);
        }
    }

    private static StoredState database(final Stores stores) {
        try {
            return StoredState.read(stores.postgres());
        } catch (final SQLException e) {
            throw new StartupException("PostgreSQL does not respond: " + e.getMessage(), e);
        }
    }

    private static StoredBooks books(final Stores stores) {
        try (MarketDataReader reader = MarketDataReader.connect(stores.redisUrl())) {
            reader.awaitResponse();
            return reader.books();
        } catch (final MarketDataException e) {
            throw new StartupException(e.getMessage(), e);
        }
    }

    private static void print(
        final Reconciliation reconciliation, final long databaseEvent, final long booksEvent, final double seconds) {
        System.out.printf(Locale.ROOT, "PostgreSQL at event %,d, Redis at event %,d%n%n", databaseEvent, booksEvent);
        System.out.printf("%-48s %14s %10s%n", "", "compared", "different");
        reconciliation.checks().forEach(check -> System.out.printf(
            Locale.ROOT, "%-48s %,14d %,10d%n", check.name(), check.comparedCount(), check.differentCount()));
        System.out.println();
        reconciliation.examples().forEach(each -> System.out.println("  " + each));
        System.out.printf(
            Locale.ROOT, "verdict: %s, after %.1f s%n", reconciliation.isEqual() ? "EQUAL" : "DIFFERENT", seconds);
    }

    private static void printJson(
        final Reconciliation reconciliation, final long databaseEvent, final long booksEvent, final double seconds) {
        final ObjectNode json = JSON.createObjectNode().put("equal", reconciliation.isEqual())
            .put("postgresEventSequence", databaseEvent).put("redisEventSequence", booksEvent).put("seconds", seconds);
        final ArrayNode checks = json.putArray("checks");
        reconciliation.checks().forEach(check -> checks.addObject().put("name", check.name())
            .put("compared", check.comparedCount()).put("different", check.differentCount()));
        reconciliation.examples().forEach(json.putArray("differences")::add);
        System.out.println(json.toPrettyString());
    }

    private static StateAtEvent.Visitor withPerpetuals(
        final Reconciliation reconciliation, final StoredState stored, final StateAtEvent.Visitor spot) {
        return new StateAtEvent.Visitor() {
            @Override
            public void onState(final long wanted, final long eventSequence, final Engine engine) {
                spot.onState(wanted, eventSequence, engine);
            }

            @Override
            public void onPerpetuals(final long eventSequence, final Engine engine, final PerpetualViews perpetuals) {
                if (eventSequence == stored.consistency().eventSequence()) {
                    reconciliation.checkPerpetuals(engine, perpetuals, stored.futures());
                }
            }
        };
    }
}
