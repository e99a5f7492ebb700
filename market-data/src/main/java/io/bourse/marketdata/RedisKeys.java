package io.bourse.marketdata;

/**
 * All keys and channels that market data uses in Redis. All values are strings. Numbers are decimal integers in engine
 * units (ticks, lots, quote minor units, ms), separated by one space. The hash tag puts all keys into one slot of a
 * Redis Cluster, so that one script can write them atomically.
 *
 * <table>
 *   <caption>Keys</caption>
 *   <tr><td>{@link #CHECKPOINT}</td><td>string, see {@link StoredCheckpoint}: the newest event that the
 *       data contains; {@code rebuilding ...} while the data is being rewritten</td></tr>
 *   <tr><td>{@link #BEAT}</td><td>string, heartbeat counter of the active process</td></tr>
 *   <tr><td>{@link #QUIET}</td><td>string, expires before the next write</td></tr>
 *   <tr><td>{@link #INCOMPLETE}</td><td>string, exists while trades whose events were removed are missing</td></tr>
 *   <tr><td>{@link #ASSETS}</td><td>hash, asset id to JSON</td></tr>
 *   <tr><td>{@link #INSTRUMENTS}</td><td>hash, symbol to JSON</td></tr>
 *   <tr><td>{@link #TICKERS}</td><td>hash, symbol to JSON</td></tr>
 *   <tr><td>{@code bourse:{md}:depth:SOL_USDC:bids}, {@code :asks}</td><td>sorted set, all scores 0, members
 *       {@code ticks lots} with the ticks as 19 digits, so that lexicographic order is price order and prices are
 *       not converted to the double of a score</td></tr>
 *   <tr><td>{@code bourse:{md}:depth:SOL_USDC:update}</td><td>string, id of the newest update in the two sets</td></tr>
 *   <tr><td>{@code bourse:{md}:trades:SOL_USDC}</td><td>sorted set by trade id, see {@link PublicTrade}</td></tr>
 *   <tr><td>{@code bourse:{md}:klines:SOL_USDC}</td><td>sorted set of one-minute bars by start in ms, see {@link Bar};
 *       minutes       without trades are absent</td></tr>
 * </table>
 * Channels: {@code bourse:stream:depth.SOL_USDC} and so on, one per stream. {@link #RESET_STREAM} is published after
 * all data was rewritten: later updates may not continue the state of subscribers.
 */
public final class RedisKeys {
    /** Checkpoint: the newest event that is stored. */
    public static final String CHECKPOINT = "bourse:{md}:checkpoint";
    /** Heartbeat counter; incremented by the active process while it has nothing to write. */
    public static final String BEAT = "bourse:{md}:beat";
    /** The active process writes no data as long as this key lives, so readers need not look for changes. */
    public static final String QUIET = "bourse:{md}:quiet";
    /** Sequence of the newest event whose trades are missing, because PostgreSQL has not answered yet. */
    public static final String INCOMPLETE = "bourse:{md}:incomplete";
    /** Hash of assets. */
    public static final String ASSETS = "bourse:{md}:assets";
    /** Hash of instruments. */
    public static final String INSTRUMENTS = "bourse:{md}:instruments";
    /** Hash of rolling 24-hour statistics. */
    public static final String TICKERS = "bourse:{md}:tickers";
    /** Prefix of all channels of live updates. */
    public static final String CHANNEL_PREFIX = "bourse:stream:";
    /** Pattern that matches all channels of live updates. */
    public static final String CHANNEL_PATTERN = CHANNEL_PREFIX + "*";
    /** Stream that signals omitted updates: subscribers that apply increments must start again from snapshots. */
    public static final String RESET_STREAM = "reset";

    private RedisKeys() {
    }

    /** Key of the bid levels of an instrument. */
    public static String bids(final String symbol) {
        return "bourse:{md}:depth:" + symbol + ":bids";
    }

    /** Key of the ask levels of an instrument. */
    public static String asks(final String symbol) {
        return "bourse:{md}:depth:" + symbol + ":asks";
    }

    /** Key of the id of the newest book update of an instrument. */
    public static String updateId(final String symbol) {
        return "bourse:{md}:depth:" + symbol + ":update";
    }

    /** Key of the newest trades of an instrument. */
    public static String trades(final String symbol) {
        return "bourse:{md}:trades:" + symbol;
    }

    /** Key of the one-minute bars of an instrument. */
    public static String klines(final String symbol) {
        return "bourse:{md}:klines:" + symbol;
    }

    /** Channel of a stream such as {@code depth.SOL_USDC}. */
    public static String channel(final String stream) {
        return CHANNEL_PREFIX + stream;
    }
}
