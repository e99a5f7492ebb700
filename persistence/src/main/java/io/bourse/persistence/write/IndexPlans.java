package io.bourse.persistence.write;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Makes PostgreSQL find stored rows by their index, also for foreign keys. The statistics of a table that grows fast lag behind,
 * and a plan from when it was small would scan all of it for each row of a batch.
 */
final class IndexPlans {
    private static final String SETTINGS =
        "set local enable_seqscan = %1$s; set local enable_hashjoin = %1$s; set local enable_mergejoin = %1$s";

    interface Work {
        void run() throws SQLException;
    }

    private IndexPlans() {
    }

    /** If the work fails, the rollback restores the settings. */
    static void during(final Connection connection, final Work work) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(SETTINGS.formatted("off"));
            work.run();
            statement.execute(SETTINGS.formatted("default"));
        }
    }
}
