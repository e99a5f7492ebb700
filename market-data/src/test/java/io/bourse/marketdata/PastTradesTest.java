package io.bourse.marketdata;

import io.bourse.persistence.query.History;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("stores")
class PastTradesTest {
    private static final long BEGIN_MS = 1_735_689_600_000L;
    private static final int TRADE_COUNT = 13_000;
    private static final long LAST_BEFORE_RESTORE = 12_500;
    private static final long SKIPPED = 1_000 * BEGIN_MS;

    /** The first 2,000 trades are 47 s apart, which is more than a day. The others share one minute and fill several pages. */
    @Test
    void shouldCompleteAMarketWhereverItsEventsBegin() throws Exception {
        try (StoredTrades stored = new StoredTrades(TRADE_COUNT,
            BEGIN_MS + " + least(n, 2000) * 47000, 100 + mod(n * n, 97), mod(n, 5) + 1, n, mod(n, 3) = 0");
            History history = stored.connect()) {
            stored.skipIds(LAST_BEFORE_RESTORE, SKIPPED);
            final List<PublicTrade> trades = LongStream.rangeClosed(1, TRADE_COUNT).mapToObj(n -> new PublicTrade(
                id(n), BEGIN_MS + Math.min(n, 2_000) * 47_000, n % 3 == 0, 100 + n * n % 97, n % 5 + 1, n)).toList();
            final long minuteMs = MinuteBars.minute(trades.getLast().timestampMs());
            final List<String> expected = contents(market(trades), minuteMs);

            for (final int missed : List.of(0, 1, 1_000, 1_001, 1_002, 1_999, 12_500, 12_501, TRADE_COUNT)) {
                final PublicMarket market = market(trades.subList(missed, TRADE_COUNT));
                assertEquals(id(missed), history.lastTradeId(1, 10L * missed + 9));
                market.prepend(PastTrades.past(history, 1, id(missed + 1), minuteMs - MinuteBars.RETENTION_MS));

                assertEquals(expected, contents(market, minuteMs), missed + " trades were missed");
            }
        }
    }

    private static long id(final long number) {
        return number > LAST_BEFORE_RESTORE ? number + SKIPPED : number;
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
