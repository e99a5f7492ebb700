package io.bourse.marketdata;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.StoreVersions;
import org.redisson.api.BatchOptions;
import org.redisson.api.BatchResult;
import org.redisson.api.RBatch;
import org.redisson.api.RScript;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;
import org.redisson.client.codec.StringCodec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Reads market data from Redis, for gateways. Thread-safe. Every call may block for up to about 3 s, so do not call it on
 * an event loop. Every method throws {@link MarketDataException}, with a message for the client, if Redis does not
 * answer, is being filled, has no data for the symbol, or holds invalid data.
 */
public final class MarketDataReader implements MarketDataView, AutoCloseable {
    /** Stream name that signals a possible gap in the updates: the listener must start again from snapshots. */
    public static final String RECONNECT = "reconnect";
    /** Maximum number of levels per side that {@link #depth} returns. */
    public static final int DEPTH_LIMIT_MAX = 5_000;
    /** Maximum number of trades that {@link #trades} returns; older trades are not kept. */
    public static final int TRADES_LIMIT_MAX = PublicMarket.TRADES_KEPT;

    private static final int FIRST_ATTEMPTS_MAX = 8;
    private static final int SYMBOL_LENGTH_MAX = 18;
    private static final BatchOptions ATOMIC =
        BatchOptions.defaults().executionMode(BatchOptions.ExecutionMode.IN_MEMORY_ATOMIC);
    /** Returns the checkpoint, the ms without a write, and for each topic a hash of what its reads return. */
    private static final String VERSIONS = """
        local versions = {redis.call('GET', KEYS[1]) or '', redis.call('PTTL', KEYS[2])}
        for _, reads in ipairs(cjson.decode(ARGV[1])) do
            local replies = {}
            for i, read in ipairs(reads) do
                local reply = redis.call(unpack(read))
                replies[i] = type(reply) == 'table' and table.concat(reply, ',') or tostring(reply)
            end
            table.insert(versions, redis.sha1hex(table.concat(replies, ';')))
        end
        return table.concat(versions, ',')
        """;

    private final RedissonClient redisson;
    private final Map<String, Definition> definitions = new ConcurrentHashMap<>();
    private final LongPredicate isFresh;
    private volatile UpdateSubscription subscription;

    private MarketDataReader(final RedissonClient redisson, final LongPredicate isFresh) {
        this.redisson = redisson;
        this.isFresh = isFresh;
    }

    /**
     * Creates a reader with its own connections. They are opened on first use, so Redis may start later.
     *
     * @param redisUrl of a server, of sentinels or of a cluster, see {@link RedisUrl#FORMS}
     * @throws IllegalArgumentException if the URL is malformed
     */
    public static MarketDataReader connect(final String redisUrl) {
        return connect(redisUrl, eventSequence -> true);
    }

    /**
     * Creates a reader that refuses stale depth, trades and tickers.
     *
     * @param isFresh whether data that is current to this event sequence may be served
     */
    public static MarketDataReader connect(final String redisUrl, final LongPredicate isFresh) {
        return new MarketDataReader(RedisClient.connect(redisUrl, "bourse-reader", new RedisWatch()), isFresh);
    }

    @Override
    public List<Asset> assets() {
        return guarded(() -> redisson.<String, String>getMap(RedisKeys.ASSETS, StringCodec.INSTANCE).readAllValues()
            .stream().map(PublicJson::parseAsset).sorted(Comparator.comparingInt(Asset::assetId)).toList());
    }

    @Override
    public List<Instrument> instruments() {
        return guarded(() -> redisson.<String, String>getMap(RedisKeys.INSTRUMENTS, StringCodec.INSTANCE).readAllValues()
            .stream().map(PublicJson::parseInstrument)
            .sorted(Comparator.comparingInt(Instrument::instrumentId)).toList());
    }

    @Override
    public String depth(final String symbol, final int limit, final long bidsBelow, final long asksAbove) {
        final int count = Math.clamp(limit, 1, DEPTH_LIMIT_MAX);
        final List<?> responses = read(symbol, batch -> {
            batch.getBucket(RedisKeys.updateId(symbol), StringCodec.INSTANCE).getAsync();
            batch.getLexSortedSet(RedisKeys.bids(symbol)).rangeHeadReversedAsync(ViewWriter.sortable(bidsBelow), false, 0, count);
            // A level has a blank after its price, which sorts before this.
            batch.getLexSortedSet(RedisKeys.asks(symbol)).rangeTailAsync(ViewWriter.sortable(asksAbove) + "!", false, 0, count);
        });
        final Instrument instrument = instrument(symbol, responses);
        final StringBuilder json = new StringBuilder(256).append("{\"bids\":");
        appendLevels(json, instrument, texts(responses.get(3)));
        appendLevels(json.append(",\"asks\":"), instrument, texts(responses.get(4)));
        final Object updateId = responses.get(2);
        return json.append(",\"lastUpdateId\":")
            .append(updateId == null ? 0 : StoredNumbers.parse(updateId.toString(), 1)[0]).append('}').toString();
    }

    @Override
    public List<long[]> bestPrices(final List<Instrument> instruments) {
        final List<?> responses = readAtomically(batch -> {
            for (final Instrument each : instruments) {
                batch.getScoredSortedSet(RedisKeys.bids(each.symbol()), StringCodec.INSTANCE).valueRangeReversedAsync(0, 0);
                batch.getScoredSortedSet(RedisKeys.asks(each.symbol()), StringCodec.INSTANCE).valueRangeAsync(0, 0);
            }
        });
        requireFresh(eventSequence(responses.getFirst()));
        return responses.stream().skip(1).map(MarketDataReader::texts)
            .map(best -> best.isEmpty() ? new long[2] : StoredNumbers.parse(best.getFirst(), 2)).gather(Gatherers.windowFixed(2))
            .map(sides -> new long[] {sides.getFirst()[0], sides.getFirst()[1], sides.getLast()[0], sides.getLast()[1]}).toList();
    }

    /** All books with all levels, read atomically. */
    public StoredBooks books() {
        final List<Instrument> instruments = instruments();
        final List<?> responses = readAtomically(batch -> {
            for (final Instrument instrument : instruments) {
                final String symbol = instrument.symbol();
                batch.getScoredSortedSet(RedisKeys.trades(symbol), StringCodec.INSTANCE).valueRangeReversedAsync(0, 0);
                batch.getScoredSortedSet(RedisKeys.bids(symbol), StringCodec.INSTANCE).valueRangeAsync(0, -1);
                batch.getScoredSortedSet(RedisKeys.asks(symbol), StringCodec.INSTANCE).valueRangeAsync(0, -1);
            }
        });
        final long eventSequence = eventSequence(responses.getFirst());
        if (eventSequence == 0) {
            throw gathering();
        }
        final List<StoredBooks.Book> books = new ArrayList<>();
        int response = 1;
        for (final Instrument instrument : instruments) {
            final List<String> trades = texts(responses.get(response++));
            books.add(new StoredBooks.Book(instrument.instrumentId(), instrument.symbol(),
                trades.isEmpty() ? 0 : PublicTrade.parse(trades.getFirst()).tradeId(),
                levels(responses.get(response++)), levels(responses.get(response++))));
        }
        return new StoredBooks(eventSequence, books);
    }

    @Override
    public String trades(final String symbol, final int limit, final long beforeTradeId) {
        final double before = beforeTradeId <= 0 ? Double.POSITIVE_INFINITY : beforeTradeId;
        final int count = Math.clamp(limit, 1, TRADES_LIMIT_MAX);
        final List<?> responses = read(symbol, batch ->
            batch.getScoredSortedSet(RedisKeys.trades(symbol), StringCodec.INSTANCE)
                .valueRangeReversedAsync(0, true, before, false, 0, count));
        final Instrument instrument = instrument(symbol, responses);
        final StringBuilder json = new StringBuilder(256).append('[');
        for (final String text : texts(responses.get(2))) {
            PublicJson.appendTrade(json.append(json.length() == 1 ? "" : ","), instrument, PublicTrade.parse(text));
        }
        return json.append(']').toString();
    }

    @Override
    public String ticker(final String symbol) {
        final List<?> responses = read(symbol, batch ->
            batch.getMap(RedisKeys.TICKERS, StringCodec.INSTANCE).getAsync(symbol));
        return ticker(instrument(symbol, responses), responses.get(2));
    }

    @Override
    public String tickers() {
        final List<?> responses = readAtomically(batch -> {
            batch.getMap(RedisKeys.INSTRUMENTS, StringCodec.INSTANCE).readAllMapAsync();
            batch.getMap(RedisKeys.TICKERS, StringCodec.INSTANCE).readAllMapAsync();
        });
        requireFresh(eventSequence(responses.getFirst()));
        final Map<?, ?> tickers = (Map<?, ?>) responses.get(2);
        return ((Map<?, ?>) responses.get(1)).entrySet().stream()
            .map(each -> defined(each.getKey().toString(), each.getValue().toString()))
            .sorted(Comparator.comparingInt(Instrument::instrumentId)).map(each -> ticker(each, tickers.get(each.symbol())))
            .collect(Collectors.joining(",", "[", "]"));
    }

    @Override
    public CompletableFuture<StoreVersions> versions(final List<MarketTopic> topics) {
        final String reads = topics.stream().map(topic -> topic.reads().text()).collect(Collectors.joining(",", "[", "]"));
        return redisson.getScript(StringCodec.INSTANCE)
            .<String>evalAsync(RScript.Mode.READ_WRITE, VERSIONS, RScript.ReturnType.STRING,
                List.of(RedisKeys.CHECKPOINT, RedisKeys.QUIET), reads)
            .toCompletableFuture().thenApply(text -> {
                final List<String> parts = List.of(text.split(","));
                // Redis rounds its clock down, so the last millisecond may be over.
                final long quietNs = Math.clamp(
                    TimeUnit.MILLISECONDS.toNanos(Long.parseLong(parts.get(1)) - 1), 0, MarketDataAgent.WRITE_INTERVAL_NS_MAX);
                return new StoreVersions(eventSequence(parts.getFirst()), parts.subList(2, parts.size()), quietNs);
            });
    }

    @Override
    public long appliedEventSequence() {
        return guarded(() -> eventSequence(redisson.<String>getBucket(RedisKeys.CHECKPOINT, StringCodec.INSTANCE).get()));
    }

    /** Whether Redis answers and holds market data. */
    public boolean isHealthy() {
        try {
            return appliedEventSequence() > 0;
        } catch (final MarketDataException e) {
            return false;
        }
    }

    /** For commands: on a busy machine the first handshake of TLS takes longer than one attempt may. */
    public void awaitResponse() {
        for (int attempt = 1; ; attempt++) {
            try {
                guarded(() -> redisson.getBucket(RedisKeys.CHECKPOINT, StringCodec.INSTANCE).isExists());
                return;
            } catch (final MarketDataException e) {
                if (attempt == FIRST_ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }

    /** The {@code maxmemory-policy} of the server; empty if this user may not read it. */
    public String evictionPolicy() {
        return guarded(() -> redisson.getScript(StringCodec.INSTANCE).eval(RScript.Mode.READ_ONLY,
            "return string.match(tostring(redis.pcall('INFO', 'memory')), 'maxmemory_policy:([%w-]+)') or ''",
            RScript.ReturnType.STRING, List.of(RedisKeys.CHECKPOINT)));
    }

    @Override
    public synchronized void subscribe(final Listener listener) {
        if (subscription != null) {
            throw new IllegalStateException("this reader has a listener already, connect another reader");
        }
        subscription = new UpdateSubscription(redisson, listener);
        subscription.start();
    }

    @Override
    public boolean isSubscribed() {
        final UpdateSubscription current = subscription;
        return current != null && current.isSubscribed();
    }

    @Override
    public void close() {
        if (subscription != null) {
            subscription.close();
        }
        redisson.shutdown(0, RedisClient.TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    /** Reads the checkpoint, the instrument definition and what {@code reads} adds, atomically. */
    private List<?> read(final String symbol, final Consumer<RBatch> reads) {
        if (symbol == null || symbol.isEmpty() || symbol.length() > SYMBOL_LENGTH_MAX) {
            throw unknownSymbol(symbol);
        }
        return readAtomically(batch -> {
            batch.getMap(RedisKeys.INSTRUMENTS, StringCodec.INSTANCE).getAsync(symbol);
            reads.accept(batch);
        });
    }

    /** The first response is the checkpoint. */
    private List<?> readAtomically(final Consumer<RBatch> reads) {
        return guarded(() -> {
            final RBatch batch = redisson.createBatch(ATOMIC);
            batch.getBucket(RedisKeys.CHECKPOINT, StringCodec.INSTANCE).getAsync();
            reads.accept(batch);
            final BatchResult<?> result = batch.execute();
            return result.getResponses();
        });
    }

    private Instrument instrument(final String symbol, final List<?> responses) {
        requireFresh(eventSequence(responses.get(0)));
        if (responses.get(1) == null) {
            definitions.remove(symbol);
            throw unknownSymbol(symbol);
        }
        return defined(symbol, responses.get(1).toString());
    }

    private Instrument defined(final String symbol, final String json) {
        final Definition known = definitions.get(symbol);
        if (known != null && known.json.equals(json)) {
            return known.instrument;
        }
        final Instrument instrument = PublicJson.parseInstrument(json);
        definitions.put(symbol, new Definition(json, instrument));
        return instrument;
    }

    private void requireFresh(final long eventSequence) {
        if (eventSequence == 0) {
            throw gathering();
        }
        if (!isFresh.test(eventSequence)) {
            throw new MarketDataException("market data is behind the engine, try again in a few seconds");
        }
    }

    /** The event of a stored checkpoint; 0 if there is none. */
    private static long eventSequence(final Object text) {
        final StoredCheckpoint checkpoint = text == null ? null : StoredCheckpoint.parse(text.toString());
        return checkpoint == null ? 0 : checkpoint.event().eventSequence();
    }

    private static void appendLevels(
        final StringBuilder json, final Instrument instrument, final Collection<String> levels) {
        final int begin = json.append('[').length();
        for (final String level : levels) {
            final long[] numbers = StoredNumbers.parse(level, 2);
            PublicJson.appendLevel(json.append(json.length() == begin ? "" : ","), instrument, numbers[0], numbers[1]);
        }
        json.append(']');
    }

    private static String ticker(final Instrument instrument, final Object stored) {
        return stored != null ? PublicJson.object(stored.toString()).toString() :
            PublicJson.ticker(instrument.symbol(), Ticker.members(new PublicMarket(instrument), 0));
    }

    private static List<String> texts(final Object response) {
        return response instanceof Collection<?> members ? members.stream().map(String::valueOf).toList() : List.of();
    }

    private static Map<Long, Long> levels(final Object response) {
        final Map<Long, Long> levels = new HashMap<>();
        for (final String level : texts(response)) {
            final long[] numbers = StoredNumbers.parse(level, 2);
            levels.put(numbers[0], numbers[1]);
        }
        return levels;
    }

    private static MarketDataException gathering() {
        return new MarketDataException("market data is being gathered, try again in a few seconds");
    }

    private static MarketDataException unknownSymbol(final String symbol) {
        return new MarketDataException("unknown symbol: " +
            (symbol == null ? "" : symbol.substring(0, Math.min(symbol.length(), SYMBOL_LENGTH_MAX))));
    }

    private static <T> T guarded(final Supplier<T> read) {
        try {
            return read.get();
        } catch (final RedisException e) {
            throw new MarketDataException("market data is not available: Redis does not respond", e);
        } catch (final ArithmeticException | ClassCastException e) {
            throw new MarketDataException("market data in Redis cannot be parsed: " + e.getMessage(), e);
        }
    }

    private record Definition(String json, Instrument instrument) {
    }
}
