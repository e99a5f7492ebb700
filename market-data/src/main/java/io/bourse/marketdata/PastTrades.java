package io.bourse.marketdata;

import io.bourse.persistence.query.History;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reads the trades whose events the members have removed from PostgreSQL. A view that began with a market snapshot needs them
 * for its newest trades and its tickers.
 */
final class PastTrades {
    private static final Logger LOGGER = LoggerFactory.getLogger(PastTrades.class);
    private static final long RETRY_MS = 1_000;

    /** Newest trades and one-minute bars of a market, oldest first. */
    record Past(List<PublicTrade> trades, List<Bar> bars) {
    }

    private final Supplier<History> database;

    /** @param database connects to PostgreSQL; null if there is none, and so no past */
    PastTrades(final Supplier<History> database) {
        this.database = database;
    }

    /**
     * Starts to read what precedes the first event of a view, by instrument id. A separate thread retries until PostgreSQL
     * answers and has stored all of it, or until the result is cancelled.
     */
    Future<Map<Integer, Past>> read(final PublicView view) {
        if (database == null) {
            return CompletableFuture.completedFuture(Map.of());
        }
        final Map<Integer, Long> firstTradeIds = new HashMap<>();
        view.markets().forEach(market -> firstTradeIds.put(market.instrument().instrumentId(), market.firstTradeId()));
        final long epoch = view.checkpoint().event().epoch();
        final long lastEvent = view.lastMissedEvent();
        final long fromMs = view.openMinuteMs() - MinuteBars.RETENTION_MS;
        final FutureTask<Map<Integer, Past>> task = new FutureTask<>(() -> await(firstTradeIds, epoch, lastEvent, fromMs));
        Thread.ofVirtual().name("past-trades").start(task);
        return task;
    }

    /** Polls, because nothing announces that PostgreSQL is back or that persistence has stored an event. */
    private Map<Integer, Past> await(
        final Map<Integer, Long> firstTradeIds, final long epoch, final long lastEvent, final long fromMs)
        throws InterruptedException {
        while (true) {
            try (History history = database.get()) {
                while (!history.hasEvent(epoch, lastEvent)) {
                    Thread.sleep(RETRY_MS);
                }
                final Map<Integer, Past> pasts = new HashMap<>();
                firstTradeIds.forEach((id, firstTradeId) -> pasts.put(id,
                    past(history, id, firstTradeId > 0 ? firstTradeId : history.lastTradeId(id, lastEvent) + 1, fromMs)));
                return pasts;
            } catch (final RuntimeException unavailable) {
                LOGGER.info("cannot read earlier trades from PostgreSQL, retrying: {}", unavailable.toString());
                Thread.sleep(RETRY_MS);
            }
        }
    }

    /** What precedes a trade; no bars before {@code fromMs}. */
    static Past past(final History history, final int instrumentId, final long beforeTradeId, final long fromMs) {
        final List<PublicTrade> trades = trades(history.trades(instrumentId, beforeTradeId, PublicMarket.TRADES_KEPT)).reversed();
        final List<Bar> bars = new ArrayList<>();
        if (trades.isEmpty() || trades.getLast().timestampMs() < fromMs) {
            return new Past(trades, bars);
        }
        final long minuteMs = MinuteBars.minute(trades.getLast().timestampMs());
        // Empty and imported bars have no trade id.
        history.klines(instrumentId, "1m", fromMs, minuteMs, History.LIMIT_MAX).stream()
            .filter(row -> row.lastTradeId() > 0).forEach(row -> bars.add(Bar.of(row)));
        // The stored bar of the last minute may include trades that the view has seen.
        final Bar last = new Bar(minuteMs);
        long tradeId = history.firstTradeId(instrumentId, TimeUnit.MILLISECONDS.toNanos(minuteMs));
        while (tradeId <= trades.getLast().tradeId()) {
            final List<PublicTrade> page = trades(history.tradesFrom(instrumentId, tradeId, History.LIMIT_MAX));
            page.stream().filter(trade -> trade.tradeId() < beforeTradeId).forEach(last::add);
            tradeId = page.getLast().tradeId() + 1;
        }
        bars.add(last);
        return new Past(trades, bars);
    }

    private static List<PublicTrade> trades(final List<History.TradeRow> rows) {
        return rows.stream().map(row -> new PublicTrade(
            row.tradeId(), TimeUnit.NANOSECONDS.toMillis(row.timestampNs()), row.buyerIsMaker(), row.priceTicks(),
            row.quantityLots(), row.quoteAmount())).toList();
    }
}
