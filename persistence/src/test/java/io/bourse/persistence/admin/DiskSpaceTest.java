package io.bourse.persistence.admin;

import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.TestPostgres;
import io.bourse.persistence.write.AgentSteps;
import io.bourse.persistence.write.EventLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.bourse.persistence.database.TestPostgres.count;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("stores")
class DiskSpaceTest {
    @Test
    void shouldKeepTheIndexesOfALargeHistoryUntilTheyAreReplaced() throws Exception {
        final Postgres database = TestPostgres.shared().newEmptyDatabase();
        final String size = "select sum(pg_relation_size(indexrelid))::bigint from pg_index join pg_class on oid = indexrelid " +
            "where indrelid = 'trades_1970_01'::regclass and relam = (select oid from pg_am where amname = 'btree')";
        Migrations.migrate(database, "650");
        TestPostgres.execute(database, """
            insert into months values (0); select update_partitions(); alter table trades_1970_01 set (fillfactor = 10);
            insert into trades select 1, g, g, 1, 1, 1, 1, g, g % 50, g % 70, 0, 0, 'BUY', g from generate_series(1, 25000) g""");
        final long before = count(database, size);

        Migrations.run(database);
        assertEquals(before, count(database, size));
        assertThrows(IllegalStateException.class, () -> TradeIndexes.replace(database, step -> {
            if (step.endsWith("taker")) {
                throw new IllegalStateException("interrupted");
            }
        }));
        TradeIndexes.replace(database, _ -> { });

        assertTrue(count(database, size) < before / 2);
        assertEquals(5, count(database, "select count(*) from pg_index where indrelid = 'trades'::regclass and indisvalid"));
    }

    @Test
    void shouldExtrapolateTheGrowthToADay() throws Exception {
        final Postgres database = TestPostgres.shared().newDatabase();
        AgentSteps.apply(database, new EventLog().result());
        assertEquals("null", TestPostgres.text(database, "select database_growth()"));

        TestPostgres.execute(database, "update database_sizes set measured = now() - interval '6 hours', bytes = bytes - 1e9");

        assertEquals(4e9, count(database, "select database_growth()"), 1e8);
    }
}
