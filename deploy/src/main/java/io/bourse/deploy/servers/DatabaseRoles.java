package io.bourse.deploy.servers;

import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostRole;
import io.bourse.deploy.config.Secrets;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.StartupException;
import io.bourse.persistence.database.Postgres;
import org.postgresql.PGConnection;
import org.postgresql.util.PSQLState;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/** Creates the database roles of gateways and market-data for an installation. Persistence grants their privileges. */
public final class DatabaseRoles {
    private static final String APPLICATION = "bourse-roles";
    private static final long START_MS_MAX = 30_000;
    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final String STARTING_UP = "57P03";
    private static final List<Map.Entry<String, String>> PASSWORD_OPTIONS = List.of(
        Map.entry(PostgresServer.GATEWAY_SUFFIX, HostFile.GATEWAY_PASSWORD_FILE),
        Map.entry(PostgresServer.READER_SUFFIX, HostFile.READER_PASSWORD_FILE));

    private final HostFile host;
    private final Postgres owner;
    private final List<Map.Entry<String, String>> configured;

    /** @param host one with persistence */
    public DatabaseRoles(final HostFile host) throws IOException {
        this.host = host;
        configured = PASSWORD_OPTIONS.stream().filter(it -> host.value(HostRole.PERSISTENCE, it.getValue()).isPresent()).toList();
        owner = configured.isEmpty() ? null : Stores.of(host).postgres();
    }

    /** Creates the roles that are missing, and sets the password of each that does not accept it. */
    public void provide() {
        try {
            provide(true);
        } catch (final SQLException failure) {
            throw new StartupException(explain(failure), failure);
        }
    }

    /** For the start of persistence, which must store events even if it cannot create a role. It changes no password. */
    public void createMissing() {
        final boolean hasReached = Processes.await(() -> {
            try {
                provide(false);
            } catch (final SQLException failure) {
                if (PSQLState.isConnectionError(failure.getSQLState()) || STARTING_UP.equals(failure.getSQLState())) {
                    return false;
                }
                LoggerFactory.getLogger(DatabaseRoles.class).warn(explain(failure));
            }
            return true;
        }, START_MS_MAX);
        if (!hasReached) {
            throw new StartupException("cannot reach the database " + owner + ": run bourse check setup");
        }
    }

    private void provide(final boolean isSettingPasswords) throws SQLException {
        for (final Map.Entry<String, String> each : configured) {
            final Postgres role = new Postgres(
                owner.url(), owner.user() + each.getKey(), Secrets.read(host.file(HostRole.PERSISTENCE, each.getValue())));
            try (Connection connection = owner.open(APPLICATION); Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                // Two hosts may start persistence at once.
                statement.execute("select pg_advisory_xact_lock(hashtext('" + APPLICATION + "'))");
                final boolean isMissing = Postgres.number(statement,
                    "select count(*) from pg_roles where rolname = " + statement.enquoteLiteral(role.user())) == 0;
                final PGConnection driver = connection.unwrap(PGConnection.class);
                if (isMissing) {
                    statement.execute("create user " + driver.escapeIdentifier(role.user()));
                }
                if (isMissing || isSettingPasswords && !logsIn(role)) {
                    // The driver sends only a hash, so the server cannot log the password.
                    driver.alterUserPassword(role.user(), role.password().toCharArray(), "scram-sha-256");
                }
                connection.commit();
            }
        }
    }

    private static boolean logsIn(final Postgres role) {
        try (Connection _ = role.open(APPLICATION)) {
            return true;
        } catch (final SQLException refused) {
            return false;
        }
    }

    private String explain(final SQLException failure) {
        return "cannot create the database roles of gateways and market-data in " + owner + ": "
            + String.valueOf(failure.getMessage()).lines().findFirst().orElse("")
            + (INSUFFICIENT_PRIVILEGE.equals(failure.getSQLState())
                ? "; as the server's administrator, run: alter role " + owner.user() + " createrole"
                : "; check listen_addresses, pg_hba.conf and the password");
    }
}
