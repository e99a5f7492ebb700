package io.bourse.persistence.database;

import io.bourse.client.EventCheckpoint;
import io.bourse.persistence.jooq.tables.records.ConsumerCheckpointRecord;
import org.jooq.DSLContext;

import static io.bourse.persistence.jooq.Tables.CONSUMER_CHECKPOINT;

/** The checkpoint row: the newest event that all other rows contain. */
public final class CheckpointTable {
    private static final String CONSUMER = "persistence";

    private CheckpointTable() {
    }

    public static EventCheckpoint read(final DSLContext dsl) {
        final ConsumerCheckpointRecord row = row(dsl);
        return new EventCheckpoint(
            row.getEpoch(), row.getEventSequence(), row.getStartPosition(), row.getNextPosition(), row.getChainHash());
    }

    public static long eventSequence(final DSLContext dsl) {
        return dsl.select(CONSUMER_CHECKPOINT.EVENT_SEQUENCE)
            .from(CONSUMER_CHECKPOINT)
            .where(CONSUMER_CHECKPOINT.CONSUMER.eq(CONSUMER))
            .fetchSingle()
            .value1();
    }

    /** The row itself. */
    public static ConsumerCheckpointRecord row(final DSLContext dsl) {
        return dsl.fetchSingle(CONSUMER_CHECKPOINT, CONSUMER_CHECKPOINT.CONSUMER.eq(CONSUMER));
    }

    /**
     * Moves the checkpoint. Returns false and changes nothing if the stored checkpoint is not {@code from}, because
     * another process has moved it.
     *
     * @param completeUntilNs time before which there are no events other than those up to {@code to}
     */
    public static boolean move(
        final DSLContext dsl, final EventCheckpoint from, final EventCheckpoint to, final long completeUntilNs) {
        return 1 == dsl.update(CONSUMER_CHECKPOINT)
            .set(CONSUMER_CHECKPOINT.EPOCH, to.epoch())
            .set(CONSUMER_CHECKPOINT.EVENT_SEQUENCE, to.eventSequence())
            .set(CONSUMER_CHECKPOINT.START_POSITION, to.startPosition())
            .set(CONSUMER_CHECKPOINT.NEXT_POSITION, to.nextPosition())
            .set(CONSUMER_CHECKPOINT.CHAIN_HASH, to.chainHash())
            .set(CONSUMER_CHECKPOINT.COMPLETE_UNTIL_NS, completeUntilNs)
            .where(CONSUMER_CHECKPOINT.CONSUMER.eq(CONSUMER))
            .and(CONSUMER_CHECKPOINT.EPOCH.eq(from.epoch()))
            .and(CONSUMER_CHECKPOINT.EVENT_SEQUENCE.eq(from.eventSequence()))
            .and(CONSUMER_CHECKPOINT.NEXT_POSITION.eq(from.nextPosition()))
            .execute();
    }
}
