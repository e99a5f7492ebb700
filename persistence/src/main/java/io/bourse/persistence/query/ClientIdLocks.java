package io.bourse.persistence.query;

import io.bourse.persistence.database.Postgres;
import org.jooq.exception.DataAccessException;
import org.jooq.tools.jdbc.JDBCUtils;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/**
 * Lets only one request of all gateways work with a client order id at a time. The locks are advisory locks of one connection,
 * so they end with their gateway and take no connection of a pool. Thread-safe.
 */
public final class ClientIdLocks implements AutoCloseable {
    private final Postgres postgres;
    /** PostgreSQL grants a lock again to the connection that holds it, so the requests of this gateway are told apart here. */
    private final Set<Key> held = new HashSet<>();
    private Connection connection;

    /** Different ids may share a key. One request then waits for the other, which is harmless. */
    public record Key(int account, int clientId) {
        /** The key of a client's id of an order or a list. */
        public static Key of(final long accountId, final String clientId) {
            return new Key(Long.hashCode(accountId), clientId.hashCode());
        }
    }

    ClientIdLocks(final Postgres postgres) {
        this.postgres = postgres;
    }

    /**
     * Takes a lock unless another request holds it.
     *
     * @throws DataAccessException if PostgreSQL does not answer
     */
    public synchronized boolean tryLock(final Key key) {
        try {
            if (connection == null) {
                connection = postgres.open("bourse-client-ids");
            }
            return !held.contains(key) && call("select pg_try_advisory_lock(?, ?)", key) && held.add(key);
        } catch (final SQLException failure) {
            close();
            throw new DataAccessException("cannot lock a client order id in " + postgres, failure);
        }
    }

    /** Releases a lock. Never fails, because the end of the connection releases it, too. */
    public synchronized void unlock(final Key key) {
        held.remove(key);
        try {
            if (connection != null) {
                call("select pg_advisory_unlock(?, ?)", key);
            }
        } catch (final SQLException failure) {
            close();
        }
    }

    @Override
    public synchronized void close() {
        JDBCUtils.safeClose(connection);
        connection = null;
    }

    private boolean call(final String sql, final Key key) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setInt(1, key.account);
            statement.setInt(2, key.clientId);
            try (ResultSet rows = statement.executeQuery()) {
                return rows.next() && rows.getBoolean(1);
            }
        }
    }
}
