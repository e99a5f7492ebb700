package io.bourse.marketdata;

/**
 * A part of the data in Redis that has a {@link MarketDataView#versions version} of its own.
 *
 * @param symbol empty for {@link Kind#ALL_TICKERS}
 */
public record MarketTopic(Kind kind, String symbol) {
    /** What a topic covers. */
    public enum Kind { BOOK, TRADES, TICKER, ALL_TICKERS }

    /** Reads that give another result after every change. The sizes also reveal keys that were lost and written again. */
    RedisBatch reads() {
        final RedisBatch reads = new RedisBatch().add("HGET", RedisKeys.INSTRUMENTS, symbol);
        return switch (kind) {
            case BOOK -> reads.add("GET", RedisKeys.updateId(symbol))
                .add("ZCARD", RedisKeys.bids(symbol)).add("ZCARD", RedisKeys.asks(symbol));
            case TRADES -> reads.add("ZRANGE", RedisKeys.trades(symbol), "-1", "-1").add("ZCARD", RedisKeys.trades(symbol));
            case TICKER -> reads.add("HGET", RedisKeys.TICKERS, symbol);
            case ALL_TICKERS -> reads.add("HKEYS", RedisKeys.INSTRUMENTS).add("HVALS", RedisKeys.TICKERS);
        };
    }
}
