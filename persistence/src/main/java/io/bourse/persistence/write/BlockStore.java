package io.bourse.persistence.write;

import io.bourse.persistence.jooq.Routines;
import io.bourse.persistence.jooq.enums.BlockKind;
import org.jooq.DSLContext;
import org.jooq.Record2;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.AMENDMENT_BLOCKS;
import static io.bourse.persistence.jooq.Tables.AMENDMENT_ROWS;
import static io.bourse.persistence.jooq.Tables.LEDGER_BLOCKS;
import static io.bourse.persistence.jooq.Tables.LEDGER_SINGLES;

/**
 * The open blocks as one connection has committed them. It must be discarded after any failure. Nothing is ever read back: a new
 * writer, a rebuild or archiving takes the blocks over and closes them, and the writer then begins with none.
 */
final class BlockStore {
    /** While a reader such as a backup is older than this many transactions, every version of an open block would stay. */
    static final int SNAPSHOT_AGE_MAX = 200;

    private final UUID token = UUID.randomUUID();
    private OpenBlocks open;
    private RecentOrders orders;
    private EntryBlocks ledger;
    private EntryBlocks amendments;
    private boolean mayStayOpen;

    /** Begins a batch, in a transaction that has locked the checkpoint. */
    void begin(final DSLContext dsl) {
        final Record2<Boolean, Integer> state =
            dsl.select(Routines.claimOpenBlocks(token), Routines.oldestSnapshotAge()).fetchSingle();
        final boolean wasOwner = state.value1();
        if (!wasOwner) {
            final boolean mayPackOrders = Routines.unconvertedViews(dsl.configuration()) == null;
            open = new OpenBlocks();
            orders = new RecentOrders(open, mayPackOrders);
            ledger = new EntryBlocks(BlockKind.LEDGER, LEDGER_SINGLES, LEDGER_BLOCKS, open, true);
            amendments = new EntryBlocks(BlockKind.AMENDMENTS, AMENDMENT_ROWS, AMENDMENT_BLOCKS, open, mayPackOrders);
        }
        mayStayOpen = state.value2() <= SNAPSHOT_AGE_MAX;
    }

    RecentOrders orders() {
        return orders;
    }

    EntryBlocks ledger() {
        return ledger;
    }

    EntryBlocks amendments() {
        return amendments;
    }

    void write(final Connection connection) throws SQLException {
        orders.write(connection, mayStayOpen);
        ledger.write(connection, mayStayOpen);
        amendments.write(connection, mayStayOpen);
        open.write(connection);
    }
}
