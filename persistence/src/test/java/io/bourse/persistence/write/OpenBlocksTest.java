package io.bourse.persistence.write;

import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.schema.CloseReason;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.bourse.persistence.database.TestPostgres.count;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OpenBlocksTest {
    private final EventLog log = new EventLog();
    private Postgres database;
    private BatchSteps batches;
    private long orderId;

    @BeforeEach
    void connect() throws Exception {
        database = TestPostgres.shared().newDatabase();
        batches = new BatchSteps(database, log);
    }

    @AfterEach
    void close() throws Exception {
        batches.close();
    }

    @Test
    void shouldFillBlocksEvenIfEachBatchHasOneOrder() throws Exception {
        for (int i = 0; i < 100; i++) {
            enter(1).amended(orderId, 1, 2, 2).cancelled(orderId, 1, 0, CloseReason.REQUESTED);
            batches.write();
        }

        assertEquals(1, count(database, "select count(*) from order_rows"));
        assertEquals(2, count(database, "select count(*) from order_blocks"));
        assertEquals(2, count(database, "select count(*) from amendment_blocks"));
        assertEquals(100, count(database, "select count(*) from orders join order_amendments using (order_id)"));

        log.cancelled(orderId, 1, 0, CloseReason.REQUESTED);
        assertThrows(InconsistentEventsException.class, batches::write);
    }

    @Test
    void shouldLimitTheOpenBlocksOfAnAccountAndStillEndItsOldOrders() throws Exception {
        for (int i = 0; i < 4_000; i++) {
            enter(1);
        }
        batches.write();
        assertEquals(RecentOrders.BLOCKS_PER_ACCOUNT_MAX, count(database, "select count(*) from open_blocks"));

        for (int id = 1; id <= 4_000; id++) {
            log.cancelled(id, 1, 0, CloseReason.CANCEL_ALL);
        }
        batches.write();

        assertEquals(4_000, count(database, "select count(*) from orders where status = 'CANCELLED'"));
    }

    @Test
    void shouldLimitTheOpenBlocksOfAllAccounts() throws Exception {
        for (final int ordersEach : new int[] {2, 16}) {
            for (int account = 1; account <= 4_200; account++) {
                for (int i = 0; i < ordersEach; i++) {
                    enter(account);
                }
                log.amended(orderId, account, 2, 2);
            }
            batches.write();

            assertTrue(count(database, "select count(*) from open_blocks where kind = 'ORDERS'") <= RecentOrders.ACCOUNTS_MAX);
            assertTrue(count(database, "select count(*) from open_blocks where kind <> 'ORDERS'") <= EntryBlocks.OPEN_SERIES_MAX);
            assertTrue(orderId - count(database, "select count(*) from order_rows") <= RecentOrders.ORDERS_MAX);
            assertEquals(orderId, count(database, "select count(*) from orders"));
        }
        assertEquals(2 * 4_200, count(database, "select count(*) from order_amendments"));
    }

    private EventLog enter(final long account) {
        orderId++;
        return log.accepted(orderId, account, "", 1, Side.BUY, 1, 1, 0, TimeInForce.GTC);
    }
}
