package io.bourse.persistence.write;

import io.bourse.persistence.database.KlineInterval;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.bourse.persistence.jooq.Tables.LEDGER_RUNS;
import static io.bourse.persistence.jooq.Tables.LEDGER_SINGLES;

/** Rows for the ledger entries of a batch. Consecutive entries of one balance share a row, which costs little more than one. */
final class LedgerRows {
    /** Fewer entries take less room as single rows. The function {@code ledger_page} relies on this number. */
    private static final int RUN_MIN = 3;
    /** A longer row would exceed 2 KB, and PostgreSQL would compress it. */
    private static final int RUN_MAX = 20;

    /** A change of a balance, and the balance after it. */
    record Entry(
        long eventSequence, long availableDelta, long lockedDelta, long available, long locked, String cause, long referenceId,
        int instrumentId, long timestampNs) {
    }

    private final CopyRows singles = new CopyRows(
        LEDGER_SINGLES.EVENT_SEQUENCE, LEDGER_SINGLES.ACCOUNT_ID, LEDGER_SINGLES.ASSET_ID, LEDGER_SINGLES.AVAILABLE_DELTA,
        LEDGER_SINGLES.LOCKED_DELTA, LEDGER_SINGLES.AVAILABLE, LEDGER_SINGLES.LOCKED, LEDGER_SINGLES.CAUSE,
        LEDGER_SINGLES.REFERENCE_ID, LEDGER_SINGLES.INSTRUMENT_ID, LEDGER_SINGLES.TIMESTAMP_NS);
    private final CopyRows runs = new CopyRows(
        LEDGER_RUNS.ACCOUNT_ID, LEDGER_RUNS.ASSET_ID, LEDGER_RUNS.FIRST_EVENT_SEQUENCE, LEDGER_RUNS.TIMESTAMP_NS,
        LEDGER_RUNS.EVENT_SEQUENCES, LEDGER_RUNS.AVAILABLE_DELTAS, LEDGER_RUNS.LOCKED_DELTAS, LEDGER_RUNS.AVAILABLES,
        LEDGER_RUNS.LOCKEDS, LEDGER_RUNS.CAUSES, LEDGER_RUNS.REFERENCE_IDS, LEDGER_RUNS.INSTRUMENT_IDS,
        LEDGER_RUNS.TIMESTAMPS_NS);

    void clear() {
        singles.clear();
        runs.clear();
    }

    /** Adds all entries of a balance in the batch, oldest first. */
    void add(final long accountId, final int assetId, final List<Entry> entries) {
        for (int from = 0; from < entries.size(); from += RUN_MAX) {
            final List<Entry> run = entries.subList(from, Math.min(entries.size(), from + RUN_MAX));
            if (run.size() >= RUN_MIN && monthOf(run.getFirst()) == monthOf(run.getLast())) {
                addRun(accountId, assetId, run);
            } else {
                run.forEach(entry -> addSingle(accountId, assetId, entry));
            }
        }
    }

    void write(final Connection connection) throws SQLException {
        singles.write(connection);
        runs.write(connection);
    }

    private void addSingle(final long accountId, final int assetId, final Entry entry) {
        singles.row()
            .putLong(entry.eventSequence).putLong(accountId).putInt(assetId)
            .putLong(entry.availableDelta).putLong(entry.lockedDelta).putLong(entry.available).putLong(entry.locked)
            .putAscii(entry.cause).putLong(entry.referenceId).putInt(entry.instrumentId).putLong(entry.timestampNs);
    }

    private void addRun(final long accountId, final int assetId, final List<Entry> run) {
        runs.row()
            .putLong(accountId).putInt(assetId).putLong(run.getFirst().eventSequence).putLong(run.getFirst().timestampNs)
            .putArray(CopyRows.BIGINT, run, entry -> runs.putLong(entry.eventSequence))
            .putArray(CopyRows.BIGINT, run, entry -> runs.putLong(entry.availableDelta))
            .putArray(CopyRows.BIGINT, run, entry -> runs.putLong(entry.lockedDelta))
            .putArray(CopyRows.BIGINT, run, entry -> runs.putLong(entry.available))
            .putArray(CopyRows.BIGINT, run, entry -> runs.putLong(entry.locked))
            .putArray(CopyRows.TEXT, run, entry -> runs.putAscii(entry.cause))
            .putArray(CopyRows.BIGINT, run, entry -> runs.putLong(entry.referenceId))
            .putArray(CopyRows.INTEGER, run, entry -> runs.putInt(entry.instrumentId))
            .putArray(CopyRows.BIGINT, run, entry -> runs.putLong(entry.timestampNs));
    }

    private static long monthOf(final Entry entry) {
        return KlineInterval.MONTH_1.startMs(TimeUnit.NANOSECONDS.toMillis(entry.timestampNs));
    }
}
