package io.bourse.marketdata;

import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.query.History;
import io.bourse.testing.FreePorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;

/** A PostgreSQL with the trades and bars of instrument 1. The event of trade {@code n} has the sequence {@code 10 * n}. */
final class StoredTrades implements AutoCloseable {
    static final long EPOCH = 7;

    private final EmbeddedPostgres postgres = EmbeddedPostgres.builder().setPort(FreePorts.tcp()).start();

    /** @param columns SQL for time in ms, price, quantity, quote amount and whether the taker sells, of the trade {@code n} */
    StoredTrades(final long count, final String columns) throws IOException, SQLException {
        Migrations.run(new Postgres(url(), "postgres", null));
        try (Connection connection = postgres.getPostgresDatabase().getConnection()) {
            connection.createStatement().execute("""
                create temporary view given (id, ms, price, lots, quote, sells) as
                    select n, %s from generate_series(1::bigint, %d) n;
                insert into months select month_start_ns((select min(ms) from given) * 1000000, g) from generate_series(0, 12) g;
                select update_partitions();
                insert into assets values (1, 'SOL', 9, 0), (2, 'USDC', 6, 0);
                insert into instruments values (1, 'SOL_USDC', 1, 2, 1, 1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 'TRADING', 0);
                insert into trades select 1, id, 10 * id, price, lots, quote, 1, 2, 1, 2, 0, 0,
                    case when sells then 'SELL' else 'BUY' end::order_side, ms * 1000000 from given;
                insert into stored_klines
            select 1, '1s', timestamp_ns / 1000000, (array_agg(price_ticks order by trade_id))[1],
                    max(price_ticks), min(price_ticks), (array_agg(price_ticks order by trade_id desc))[1], sum(quantity_lots),
                    sum(quote_amount), count(*), sum(quantity_lots * (taker_side = 'BUY')::integer),
                    sum(quote_amount * (taker_side = 'BUY')::integer), max(trade_id)
                from trades group by timestamp_ns;
                select make_bars('1s', '1m');
                update consumer_checkpoint set epoch = %d, event_sequence = 10 * %2$d;
                analyze""".formatted(columns, count, EPOCH));
        }
    }

    /** Raises the ids of the trades after one, as a restore does. Their bars stay as they are. */
    void skipIds(final long afterId, final long count) throws SQLException {
        try (Connection connection = postgres.getPostgresDatabase().getConnection()) {
            connection.createStatement()
                .execute("update trades set trade_id = trade_id + %d where trade_id > %d".formatted(count, afterId));
        }
    }

    History connect() {
        return History.connect(url(), "postgres", null);
    }

    @Override
    public void close() throws IOException {
        postgres.close();
    }

    private String url() {
        return postgres.getJdbcUrl("postgres", "postgres");
    }
}
