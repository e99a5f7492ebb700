package io.bourse.deploy.admin.history;

import io.bourse.deploy.config.TargetOption;
import io.bourse.deploy.process.StartupException;
import io.bourse.deploy.servers.Stores;
import io.bourse.persistence.database.Postgres;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.Callable;

/** Runs queries in PostgreSQL for users without a client. Read-only: history must follow from events. */
@Command(
    name = "sql", mixinStandardHelpOptions = true,
    description = {"Query the database of the running exchange, read only, for example:",
        "  ./bourse sql 'select * from newest_orders(5)'",
        "Views with decimal numbers: trades_view, orders_view, balances_view, ledger_view, klines_view, transfers_view,",
        "prevented_matches_view, order_events_view, klines_1m_view. On a large history, find orders and ledger entries by",
        "their time with orders_between(FROM, TO) and ledger_between(FROM, TO)."})
public final class SqlCommand implements Callable<Integer> {
    private static final int ROWS_MAX = 1_000;
    private static final String CANCELLED = "57014";

    @Mixin
    private TargetOption target;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "30",
        description = "Time limit of the query; 0 for none. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds;

    @Parameters(paramLabel = "QUERY", description = "One query; at most " + ROWS_MAX + " rows of it are shown.")
    private String query;

    @Override
    public Integer call() {
        if (timeoutSeconds < 0) {
            throw new StartupException("--timeout must be 0 or more, not " + timeoutSeconds);
        }
        final Postgres postgres = Stores.of(target).postgres();
        try (Connection connection = DriverManager.getConnection(postgres.url(), postgres.user(), postgres.password())) {
            // The driver can start a read-only transaction only if autocommit is off.
            connection.setAutoCommit(false);
            connection.setReadOnly(true);
            System.out.println(DSL.using(connection).resultQuery(query).maxRows(ROWS_MAX).queryTimeout(timeoutSeconds)
                .fetch().format(ROWS_MAX));
            return 0;
        } catch (final SQLException e) {
            throw new StartupException("PostgreSQL does not respond: " + e.getMessage(), e);
        } catch (final DataAccessException e) {
            if (CANCELLED.equals(e.sqlState())) {
                throw new StartupException("the query was cancelled, because its limit is " + timeoutSeconds + " s; raise "
                    + "--timeout, or see docs/operate/history.md for faster queries", e);
            }
            throw new StartupException("PostgreSQL rejected the request: " + e.getCause().getMessage(), e);
        }
    }
}
