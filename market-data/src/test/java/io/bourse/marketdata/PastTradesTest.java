package io.bourse.marketdata;

import io.bourse.persistence.GeneratedHistory;
import io.bourse.persistence.History;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import org.junit.jupiter.api.Test;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class PastTradesTest {
    private static final long BEGIN_MS = 1_735_689_600_000L;
    private static final int TRADE_COUNT = 13_000;

    /** The first 2,000 trades are 47 s apart, which is more than a day. The others share one minute and fill several pages. */
    @Test
    void shouldCompleteAMarketWhereverItsEventsBegin() throws Exception {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.start();
            Connection connection = postgres.getPostgresDatabase().getConnection();
            History history = History.connect(postgres.getJdbcUrl("postgres", "postgres"), "postgres", null)) {
            GeneratedHistory.createTables(postgres.getJdbcUrl("postgres", "postgres"), "postgres", null);
            final List<PublicTrade> trades = LongStream.rangeClosed(1, TRADE_COUNT).mapToObj(id -> new PublicTrade(
                id, BEGIN_MS + Math.min(id, 2_000) * 47_000, id % 3 == 0, 100 + id * id % 97, id % 5 + 1, id)).toList();
            connection.createStatement().execute("""
                insert into months values (%d * 1000000);
                select update_partitions();
                insert into assets values (1, 'SOL', 9, 0), (2, 'USDC', 6, 0);
                insert into instruments values (1, 'SOL_USDC', 1, 2, 1, 1, 1, 1, 1, 1, 1, 1, 0, 0, 0, 'TRADING', 0);
                insert into trades select 1, g, 10 * g, 100 + mod(g * g, 97), mod(g, 5) + 1, g, 1, 2, 1, 2, 0, 0,
                    case when mod(g, 3) = 0 then 'SELL' else 'BUY' end::order_side, (%1$d + least(g, 2000) * 47000) * 1000000
                from generate_series(1::bigint, %d) g;
                insert into klines select 1, '1s', timestamp_ns / 1000000, (array_agg(price_ticks order by trade_id))[1],
                    max(price_ticks), min(price_ticks), (array_agg(price_ticks order by trade_id desc))[1], sum(quantity_lots),
                    sum(quote_amount), count(*), sum(quantity_lots * (taker_side = 'BUY')::integer),
                    sum(quote_amount * (taker_side = 'BUY')::integer), max(trade_id)
                from trades group by timestamp_ns;
                select make_bars('1s', '1m')""".formatted(BEGIN_MS, TRADE_COUNT));
            final long minuteMs = MinuteBars.minute(trades.getLast().timestampMs());
            final List<String> expected = contents(market(trades), minuteMs);

            for (final int missed : List.of(0, 1, 1_000, 1_001, 1_002, 1_999, 12_500, TRADE_COUNT)) {
                final PublicMarket market = market(trades.subList(missed, TRADE_COUNT));
                assertEquals(missed, history.lastTradeId(1, 10L * missed + 9));
                market.prepend(PastTrades.past(history, 1, missed + 1, minuteMs - MinuteBars.RETENTION_MS));

                assertEquals(expected, contents(market, minuteMs), missed + " trades were missed");
            }
        }
    }

    private static PublicMarket market(final List<PublicTrade> trades) {
        final PublicMarket market = new PublicMarket(null);
        trades.forEach(market::onTrade);
        return market;
    }

    private static List<String> contents(final PublicMarket market, final long minuteMs) {
        market.onMinute(minuteMs);
        final List<String> texts = new ArrayList<>();
        market.bars().all().forEach(bar -> texts.add(bar.text()));
        market.trades().forEach(trade -> texts.add(trade.text()));
        return texts;
    }
}
