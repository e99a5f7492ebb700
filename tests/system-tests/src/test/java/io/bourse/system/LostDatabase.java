package io.bourse.system;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/** The loss of PostgreSQL without a backup. */
final class LostDatabase {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String WRITER = "from pg_stat_activity where application_name = 'bourse-persistence'";

    private LostDatabase() {
    }

    /** Empties the database of a running exchange while persistence stands by, and rebuilds it from the members' state. */
    static void rebuild(final ExchangeProcess exchange) throws SQLException {
        final Database database = exchange.database();
        try (Connection holder = database.connect()) {
            Await.until("the lock of persistence", PATIENCE, () -> {
                final ResultSet locked = holder.createStatement().executeQuery(
                    "select pg_try_advisory_lock(x'626F75727365'::bigint), (select count(pg_terminate_backend(pid, 1000)) " +
                        WRITER + ")");
                return locked.next() && locked.getBoolean(1);
            });
            Await.until("persistence to stand by", PATIENCE,
                () -> database.number("select count(*) " + WRITER + " and query like '%advisory%'") == 1);
            holder.createStatement()
                .execute("drop schema public cascade; create schema public; grant usage on schema public to public");

            exchange.command("rebuild", "postgres", "--from-state").ok();
        }
    }
}
