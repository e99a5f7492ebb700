package io.bourse.marketdata;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.StoreVersions;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What gateways read from Redis. {@link MarketDataReader} is the real one, and the simulator has a stand-in. Every read may
 * block, and throws {@link MarketDataException} with a message for the client if there is no current data.
 */
public interface MarketDataView {
    /** Receives each public update as market-data publishes it. Called on a Redisson thread and must not block. */
    @FunctionalInterface
    interface Listener {
        /**
         * Called for each update. Updates of one stream arrive in order. Between two
         * {@link MarketDataReader#RECONNECT} signals the updates of {@code depth} have no gaps.
         *
         * @param stream such as {@code depth.SOL_USDC}, {@code trade.SOL_USDC}, {@code ticker.SOL_USDC}, or
         *               {@link MarketDataReader#RECONNECT}
         * @param data   the JSON object for the {@code data} member of a frame, ready to send; for
         *               {@link MarketDataReader#RECONNECT}, the reason
         */
        void onUpdate(String stream, String data);
    }

    /** Sequence of the newest event stored in Redis; 0 if Redis is empty or being filled. */
    long appliedEventSequence();

    /** All assets, ordered by id. */
    List<Asset> assets();

    /** All instruments, ordered by id. */
    List<Instrument> instruments();

    /**
     * Returns the best {@code limit} levels of each side, best first, as JSON
     * {@code {"bids":[[price,quantity]..],"asks":[..],"lastUpdateId":n}}. Both sides are read atomically.
     *
     * @param limit 1 to {@link MarketDataReader#DEPTH_LIMIT_MAX}; other values are clamped to this range
     */
    default String depth(final String symbol, final int limit) {
        return depth(symbol, limit, Long.MAX_VALUE, 0);
    }

    /** The same for the bids below a price and the asks above one, in ticks. */
    String depth(String symbol, int limit, long bidsBelow, long asksAbove);

    /** Of each instrument: price and quantity of its best bid, then of its best ask, in ticks and lots; 0 for an empty side. */
    List<long[]> bestPrices(List<Instrument> instruments);

    /**
     * Returns a JSON array of trades with ids below {@code beforeTradeId}, newest first. The newest
     * {@link MarketDataReader#TRADES_LIMIT_MAX} trades of each instrument are kept here; older ones are in PostgreSQL.
     *
     * @param limit         1 to {@link MarketDataReader#TRADES_LIMIT_MAX}; other values are clamped to this range
     * @param beforeTradeId {@link Long#MAX_VALUE}, 0 or a negative value for no bound
     */
    String trades(String symbol, int limit, long beforeTradeId);

    /** JSON object with the rolling 24-hour statistics of one instrument. */
    String ticker(String symbol);

    /** JSON array with the rolling 24-hour statistics of every instrument, ordered by instrument id. */
    String tickers();

    /** Reads the versions of some topics atomically. It does not block once another read has succeeded. */
    CompletableFuture<StoreVersions> versions(List<MarketTopic> topics);

    /**
     * Subscribes a listener to all updates of all streams. Returns immediately. The listener receives
     * {@link MarketDataReader#RECONNECT} when Redis is available, and again after every gap.
     *
     * @throws IllegalStateException if this reader already has a listener
     */
    void subscribe(Listener listener);

    /** Whether the subscription is active. A client that subscribes earlier is told to reconnect when updates start. */
    boolean isSubscribed();
}
