package io.bourse.gateway.trading.catalogue;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.MarketCursor;
import io.bourse.client.MarketLoader;
import io.bourse.client.MarketPiece;
import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.ErrorCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.marketdata.MarketDataException;
import io.bourse.marketdata.MarketDataView;
import io.bourse.schema.AssetDefinedDecoder;
import io.bourse.schema.AssetRemovedDecoder;
import io.bourse.schema.AuctionIndicatedDecoder;
import io.bourse.schema.FeeRatesChangedDecoder;
import io.bourse.schema.InstrumentChangedDecoder;
import io.bourse.schema.InstrumentDefinedDecoder;
import io.bourse.schema.InstrumentRemovedDecoder;
import io.bourse.schema.InstrumentStateChangedDecoder;
import io.bourse.schema.MaxPriceChangedDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.PackedAscii;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * In-memory catalogue of assets and instruments. It is loaded from Redis when the gateway joins the event stream, and then
 * updated from the events. If Redis is down or behind, it is loaded from the engine in pieces. Until it is complete it
 * calls no name unknown, but says that it is not ready. Thread-safe; a method blocks only if it says so.
 */
public final class Catalogue implements ClusterEventListener, MarketLoader {
    private static final Logger LOG = LoggerFactory.getLogger(Catalogue.class);
    private static final long REFRESH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** Maximum wait for the pieces of the engine, or for the event of a new instrument. */
    private static final long EVENT_WAIT_MS = 2_000;
    /** How often and at what interval a Redis that is behind is read, before the engine is asked instead. */
    private static final int REDIS_READS_MAX = 10;
    private static final long REDIS_INTERVAL_MS = 50;
    /** Maximum wait of a client for the catalogue to become complete. */
    private static final long READY_WAIT_MS = 4_000;

    private final MarketDataView reader;
    private final Workers workers;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AssetDefinedDecoder assetDefined = new AssetDefinedDecoder();
    private final InstrumentDefinedDecoder instrumentDefined = new InstrumentDefinedDecoder();
    private final InstrumentStateChangedDecoder stateChanged = new InstrumentStateChangedDecoder();
    private final InstrumentChangedDecoder instrumentChanged = new InstrumentChangedDecoder();
    private final AuctionIndicatedDecoder auctionIndicated = new AuctionIndicatedDecoder();
    private final FeeRatesChangedDecoder feeRatesChanged = new FeeRatesChangedDecoder();
    private final MaxPriceChangedDecoder maxPriceChanged = new MaxPriceChangedDecoder();
    private final CatalogueCoverage coverage = new CatalogueCoverage();
    /** Ids are not used again. Redis may still have these. */
    private final Set<Integer> removedAssetIds = new HashSet<>();
    private final Set<Integer> removedInstrumentIds = new HashSet<>();
    private final Object refreshLock = new Object();
    private long lastRefreshNs = System.nanoTime() - REFRESH_INTERVAL_NS;
    private CompletableFuture<Void> lastRefresh = CompletableFuture.completedFuture(null);
    private volatile boolean hasMissedRedis;
    private MarketCursor cursor = MarketCursor.DEFINITIONS;
    private volatile Contents contents = new Contents(Map.of(), Map.of(), 0, 0);

    /** Creates an empty catalogue; {@link #refresh} fills it. */
    public Catalogue(final MarketDataView reader, final Workers workers) {
        this.reader = reader;
        this.workers = workers;
    }

    /** All assets, ordered by id; NOT_READY while some may be missing. */
    public List<Asset> assets() {
        return List.copyOf(listed().assets.values());
    }

    /** The spot markets. Programs that know no perpetuals would take one for a spot market, so lists keep them apart. */
    public List<Instrument> instruments() {
        return all().stream().filter(it -> !it.isPerpetual()).toList();
    }

    /** The perpetuals. */
    public List<Instrument> perpetuals() {
        return all().stream().filter(Instrument::isPerpetual).toList();
    }

    /** The assets in which perpetuals are settled. */
    public List<Asset> marginAssets() {
        return perpetuals().stream().map(Instrument::quote).distinct().toList();
    }

    /** Whether it knows any perpetual yet. */
    public boolean hasPerpetuals() {
        return contents.hasPerpetuals;
    }

    /** The markets of both kinds, by id. */
    public List<Instrument> all() {
        return List.copyOf(listed().instruments.values());
    }

    private Contents listed() {
        if (!coverage.mayBeListed()) {
            refreshSoon();
            throw notReady();
        }
        return contents;
    }

    /** The asset with this id, or null. */
    public Asset asset(final int assetId) {
        return contents.assets.get(assetId);
    }

    /** The instrument with this id, or null. */
    public Instrument instrument(final int instrumentId) {
        return contents.instruments.get(instrumentId);
    }

    /** Finds an instrument by symbol, with or without separator. Does not read Redis. */
    public Optional<Instrument> find(final String symbol) {
        return Optional.ofNullable(contents.bySymbol.get(symbol.toUpperCase(Locale.ROOT)));
    }

    /** Finds an asset by symbol. Does not read Redis. */
    public Optional<Asset> findAsset(final String symbol) {
        return contents.assets.values().stream().filter(asset -> asset.symbol().equalsIgnoreCase(symbol)).findFirst();
    }

    /** Finds an instrument by symbol, or fails with UNKNOWN_SYMBOL. Blocks to read Redis if the symbol is unknown. */
    public Instrument instrument(final String symbol) {
        if (find(symbol).isEmpty()) {
            refreshSoon().join();
        }
        return find(symbol)
            .orElseThrow(() -> unknown(TradingCode.UNKNOWN_SYMBOL, "There is no such market; /api/v1/markets lists all."));
    }

    /** Finds an asset by symbol, or fails with UNKNOWN_ASSET. Blocks to read Redis if the symbol is unknown. */
    public Asset asset(final String symbol) {
        if (findAsset(symbol).isEmpty()) {
            refreshSoon().join();
        }
        return findAsset(symbol)
            .orElseThrow(() -> unknown(TradingCode.UNKNOWN_ASSET, "There is no such asset; /api/v1/assets lists all."));
    }

    /** Blocks to load the catalogue if it is not complete yet. */
    public void refreshIfIncomplete() {
        if (!isRead()) {
            refreshSoon().join();
        }
    }

    /** An asset that the engine has defined. Blocks to read Redis if it is unknown; NOT_READY if Redis does not have it yet. */
    public Asset requiredAsset(final int assetId) {
        if (asset(assetId) == null) {
            refresh();
        }
        return Optional.ofNullable(asset(assetId))
            .orElseThrow(() -> ServerCode.STALE.error("The asset is not in the public data yet."));
    }

    /** The instrument of an existing order. Reads Redis if it is unknown; fails with NOT_READY if Redis does not have it yet. */
    public CompletableFuture<Instrument> awaited(final int instrumentId) {
        final Instrument known = instrument(instrumentId);
        return known != null ? CompletableFuture.completedFuture(known) : refreshSoon().thenApply(ignored ->
            Optional.ofNullable(instrument(instrumentId))
                .orElseThrow(() -> ServerCode.STALE.error("The order's market is not in the public data yet.")));
    }

    /** The same; blocks. */
    public Instrument requiredInstrument(final int instrumentId) {
        return awaited(instrumentId).join();
    }

    /** Adds an asset that the engine has just defined, so that it can be used before its event arrives. */
    public void add(final Asset asset) {
        synchronized (this) {
            final Contents next = contents.copy();
            next.assets.putIfAbsent(asset.assetId(), asset);
            publish(next, contents.eventSequence);
        }
    }

    /** Blocks until the event of an instrument that the engine has just defined has arrived, so that its symbol can be used. */
    public void awaitInstrument(final int instrumentId) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(EVENT_WAIT_MS);
        while (System.nanoTime() - deadlineNs < 0) {
            final Contents seen = contents;
            if (seen.instruments.containsKey(instrumentId)) {
                return;
            }
            seen.replaced.copy().completeOnTimeout(null, deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS).join();
        }
    }

    /** Removes an asset that the engine has removed. */
    public synchronized void removeAsset(final int assetId) {
        removedAssetIds.add(assetId);
        publish(contents.copy(), contents.eventSequence);
    }

    /** Removes an instrument that the engine has removed. */
    public synchronized void removeInstrument(final int instrumentId) {
        removedInstrumentIds.add(instrumentId);
        publish(contents.copy(), contents.eventSequence);
    }

    /** Whether the catalogue is complete. Before that, a name that it lacks may still exist. */
    public boolean isRead() {
        return coverage.isComplete();
    }

    /** A number that rises with every change; negative while the catalogue is incomplete. */
    public long version() {
        return isRead() ? contents.version : -1;
    }

    /** Done as soon as the catalogue is complete. Fails with NOT_READY if that takes too long. */
    public CompletableFuture<Void> whenRead() {
        if (isRead()) {
            return CompletableFuture.completedFuture(null);
        }
        refreshSoon();
        return coverage.completion().orTimeout(READY_WAIT_MS, TimeUnit.MILLISECONDS)
            .exceptionallyCompose(timeout -> CompletableFuture.failedFuture(notReady()));
    }

    /** The error for an unknown name, or NOT_READY if the catalogue is not complete yet. */
    public RequestError unknown(final ErrorCode code, final String reason) {
        return isRead() ? code.error(reason) : notReady();
    }

    private static RequestError notReady() {
        return ServerCode.MARKET_DATA_UNAVAILABLE.error(
            "This gateway has not read the markets yet. Try again, or use another gateway.");
    }

    /** Refreshes the catalogue on a worker. Calls shortly after a refresh share its result, so that unknown names are cheap. */
    public CompletableFuture<Void> refreshSoon() {
        final CompletableFuture<Void> begun;
        synchronized (refreshLock) {
            final long nowNs = System.nanoTime();
            if (nowNs - lastRefreshNs < REFRESH_INTERVAL_NS || !lastRefresh.isDone()) {
                return lastRefresh;
            }
            lastRefreshNs = nowNs;
            begun = new CompletableFuture<>();
            lastRefresh = begun;
        }
        workers.submit(() -> {
            refresh();
            return null;
        }).whenComplete((nothing, failure) -> {
            if (failure == null) {
                begun.complete(null);
            } else {
                begun.completeExceptionally(failure);
            }
        });
        return begun;
    }

    /** The engine is asked only if Redis cannot complete the catalogue. */
    @Override
    public MarketCursor nextQuery() {
        return hasMissedRedis && !isRead() ? cursor : null;
    }

    @Override
    public void onPiece(final MarketPiece piece) {
        if (!piece.cursor().isSame(nextQuery())) {
            return;
        }
        synchronized (this) {
            final Contents next = contents.copy();
            piece.assets().forEach(asset -> next.assets.put(asset.assetId(), asset));
            piece.instruments().forEach(each -> next.instruments.put(
                each.instrumentId(), Instrument.ofSnapshot(each, asset(each.baseAssetId()), asset(each.quoteAssetId()))));
            publish(next, piece.eventSequence());
        }
        cursor = piece.next();
        if (cursor.isEnd()) {
            coverage.onComplete();
        }
    }

    /** Reloads the catalogue from Redis, or else waits for the pieces of the engine; blocks. */
    public void refresh() {
        try {
            readRedis();
            for (int reads = 1; reads < REDIS_READS_MAX && isRedisBehind(); reads++) {
                awaitComplete(REDIS_INTERVAL_MS);
                readRedis();
            }
            if (isRedisBehind()) {
                awaitPieces();
            }
        } catch (final MarketDataException unavailable) {
            awaitPieces();
            if (!isRead()) {
                throw unavailable;
            }
        }
    }

    private boolean isRedisBehind() {
        return coverage.followsEvents() && !isRead();
    }

    private void awaitPieces() {
        hasMissedRedis = true;
        awaitComplete(EVENT_WAIT_MS);
    }

    private void awaitComplete(final long timeoutMs) {
        coverage.completion().completeOnTimeout(null, timeoutMs, TimeUnit.MILLISECONDS).join();
    }

    /** Loads the catalogue without waiting for a client to ask. A refresh that began before the missed events is too old. */
    private void onEventsMissed() {
        final CompletableFuture<Void> earlier;
        synchronized (refreshLock) {
            lastRefreshNs = System.nanoTime() - REFRESH_INTERVAL_NS;
            earlier = lastRefresh;
        }
        earlier.whenComplete((nothing, failure) -> refreshSoon());
    }

    private void readRedis() {
        // Read first, so that assets and instruments are at least as new as this number.
        final long appliedEventSequence = reader.appliedEventSequence();
        final List<Asset> assets = reader.assets();
        final List<Instrument> instruments = reader.instruments();
        synchronized (this) {
            final boolean isNewer = appliedEventSequence >= contents.eventSequence;
            final Contents next = contents.copy();
            for (final Asset asset : assets) {
                next.assets.putIfAbsent(asset.assetId(), asset);
            }
            for (final Instrument instrument : instruments) {
                if (isNewer || !next.instruments.containsKey(instrument.instrumentId())) {
                    next.instruments.put(instrument.instrumentId(), instrument);
                }
            }
            publish(next, contents.eventSequence);
            coverage.onRedisRead(appliedEventSequence);
        }
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        final int templateId = EventFrame.templateId(buffer, offset);
        if (coverage.onEvent(EventFrame.eventSequence(buffer, offset))) {
            cursor = MarketCursor.DEFINITIONS;
            onEventsMissed();
        }
        if (templateId == AssetRemovedDecoder.TEMPLATE_ID) {
            removeAsset(new AssetRemovedDecoder().wrapAndApplyHeader(buffer, offset, header).assetId());
        } else if (templateId == InstrumentRemovedDecoder.TEMPLATE_ID) {
            removeInstrument(new InstrumentRemovedDecoder().wrapAndApplyHeader(buffer, offset, header).instrumentId());
        }
        if (templateId != AssetDefinedDecoder.TEMPLATE_ID && templateId != InstrumentDefinedDecoder.TEMPLATE_ID &&
            templateId != InstrumentStateChangedDecoder.TEMPLATE_ID && templateId != FeeRatesChangedDecoder.TEMPLATE_ID &&
            templateId != InstrumentChangedDecoder.TEMPLATE_ID && templateId != AuctionIndicatedDecoder.TEMPLATE_ID &&
            templateId != MaxPriceChangedDecoder.TEMPLATE_ID) {
            return;
        }
        synchronized (this) {
            coverage.onDefinition(EventFrame.eventSequence(buffer, offset));
            final Contents next = contents.copy();
            switch (templateId) {
                case AssetDefinedDecoder.TEMPLATE_ID -> {
                    assetDefined.wrapAndApplyHeader(buffer, offset, header);
                    next.assets.put(assetDefined.assetId(), new Asset(assetDefined.assetId(),
                        PackedAscii.unpack(assetDefined.symbol().word0(), assetDefined.symbol().word1()),
                        assetDefined.decimals()));
                }
                case InstrumentDefinedDecoder.TEMPLATE_ID ->
                    define(instrumentDefined.wrapAndApplyHeader(buffer, offset, header), next);
                case InstrumentChangedDecoder.TEMPLATE_ID -> next.instruments.computeIfPresent(
                    instrumentChanged.wrapAndApplyHeader(buffer, offset, header).instrumentId(),
                    (id, instrument) -> instrument.withChange(instrumentChanged));
                case AuctionIndicatedDecoder.TEMPLATE_ID -> next.instruments.computeIfPresent(
                    auctionIndicated.wrapAndApplyHeader(buffer, offset, header).instrumentId(),
                    (id, instrument) -> instrument.withAuction(auctionIndicated));
                case MaxPriceChangedDecoder.TEMPLATE_ID -> next.instruments.computeIfPresent(
                    maxPriceChanged.wrapAndApplyHeader(buffer, offset, header).instrumentId(),
                    (id, instrument) -> instrument.withMaxPrice(maxPriceChanged.maxPriceTicks()));
                case FeeRatesChangedDecoder.TEMPLATE_ID -> {
                    feeRatesChanged.wrapAndApplyHeader(buffer, offset, header);
                    if (feeRatesChanged.feeTier() == 0) {
                        next.instruments.computeIfPresent(feeRatesChanged.instrumentId(), (id, instrument) ->
                            instrument.withFees(feeRatesChanged.makerFeePpm(), feeRatesChanged.takerFeePpm()));
                    }
                }
                default -> {
                    stateChanged.wrapAndApplyHeader(buffer, offset, header);
                    next.instruments.computeIfPresent(stateChanged.instrumentId(),
                        (id, instrument) -> instrument.withState(stateChanged.state()));
                }
            }
            publish(next, EventFrame.eventSequence(buffer, offset));
        }
    }

    private void publish(final Contents next, final long eventSequence) {
        retain(next.assets, removedAssetIds, Asset::symbol);
        retain(next.instruments, removedInstrumentIds, Instrument::symbol);
        final Contents former = contents;
        contents = new Contents(next.assets, next.instruments, eventSequence, former.version + 1);
        former.replaced.complete(null);
    }

    /** Of two with one symbol, the older one was removed by an event that this gateway has not seen. */
    private static <T> void retain(final Map<Integer, T> byId, final Set<Integer> removedIds, final Function<T, String> symbol) {
        final Map<String, Integer> newest = new HashMap<>();
        byId.forEach((id, each) -> newest.merge(symbol.apply(each), id, Math::max));
        byId.keySet().retainAll(new HashSet<>(newest.values()));
        byId.keySet().removeAll(removedIds);
    }

    private static void define(final InstrumentDefinedDecoder event, final Contents next) {
        final String symbol = PackedAscii.unpack(event.symbol().word0(), event.symbol().word1());
        final Asset base = next.assets.get(event.baseAssetId());
        final Asset quote = next.assets.get(event.quoteAssetId());
        if (base == null || quote == null) {
            LOG.info("instrument {} is defined on assets that are not known yet; it is read from Redis later", symbol);
            return;
        }
        next.instruments.put(event.instrumentId(), Instrument.of(event, base, quote));
    }

    private static final class Contents {
        private final Map<Integer, Asset> assets;
        private final Map<Integer, Instrument> instruments;
        private final boolean hasPerpetuals;
        private final Map<String, Instrument> bySymbol;
        private final long eventSequence;
        private final long version;
        private final CompletableFuture<Void> replaced = new CompletableFuture<>();

        private Contents(
            final Map<Integer, Asset> assets, final Map<Integer, Instrument> instruments, final long eventSequence,
            final long version) {
            this.version = version;
            this.assets = assets;
            this.instruments = instruments;
            this.eventSequence = eventSequence;
            hasPerpetuals = instruments.values().stream().anyMatch(Instrument::isPerpetual);
            bySymbol = instruments.values().stream().collect(Collectors.toMap(Instrument::symbol, i -> i));
            instruments.values().forEach(i -> bySymbol.putIfAbsent(i.symbol().replace("_", ""), i));
        }

        private Contents copy() {
            return new Contents(new TreeMap<>(assets), new TreeMap<>(instruments), eventSequence, version);
        }
    }
}
