package io.bourse.marketdata;

import io.bourse.persistence.query.History;
import org.junit.jupiter.api.Test;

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
        try (StoredTrades stored = new StoredTrades(TRADE_COUNT,
            BEGIN_MS + " + least(n, 2000) * 47000, 100 + mod(n * n, 97), mod(n, 5) + 1, n, mod(n, 3) = 0");
            History history = stored.connect()) {
            final List<PublicTrade> trades = LongStream.rangeClosed(1, TRADE_COUNT).mapToObj(id -> new PublicTrade(
                id, BEGIN_MS + Math.min(id, 2_000) * 47_000, id % 3 == 0, 100 + id * id % 97, id % 5 + 1, id)).toList();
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
