package io.bourse.persistence.write;

import io.bourse.persistence.database.CheckpointTable;
import io.bourse.persistence.database.Postgres;
import org.jooq.DSLContext;

import java.sql.Connection;
import java.sql.SQLException;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Writes a log in the batches that a test chooses. */
public final class BatchSteps implements AutoCloseable {
    private final EventLog log;
    private final Connection connection;
    private final DSLContext dsl;
    private final EventBatch batch;
    private BlockStore blocks = new BlockStore();

    public BatchSteps(final Postgres database, final EventLog log) throws SQLException {
        this.log = log;
        connection = database.openForLongWork("test");
        dsl = Postgres.dsl(connection);
        dsl.execute("set synchronous_commit = off");
        final Custody custody = new Custody();
        custody.load(dsl);
        batch = new EventBatch(custody);
        batch.begin(CheckpointTable.read(dsl));
        connection.setAutoCommit(false);
    }

    /** Commits all new events as one batch. */
    public void write() throws SQLException {
        log.open(batch.from(), batch).poll(Integer.MAX_VALUE);
        assertNull(batch.failure());
        assertTrue(CheckpointTable.move(dsl, batch.from(), batch.to(), log.timeNs()));
        batch.write(connection, dsl, blocks);
        connection.commit();
        batch.begin(batch.to());
    }

    /** Forgets the open blocks, as a restart does. */
    public void restart() {
        blocks = new BlockStore();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
