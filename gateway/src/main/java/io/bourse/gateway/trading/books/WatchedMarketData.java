package io.bourse.gateway.trading.books;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.StoreVersions;
import io.bourse.gateway.trading.catalogue.Freshness;
import io.bourse.gateway.transport.cache.Inputs;
import io.bourse.gateway.transport.cache.WatchedStore;
import io.bourse.marketdata.MarketDataView;
import io.bourse.marketdata.MarketTopic;
import io.bourse.marketdata.MarketTopic.Kind;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads Redis, and reports each read to the {@link Inputs} of the response that is being encoded. */
public final class WatchedMarketData implements MarketDataView {
    private final MarketDataView redis;
    private final WatchedStore<MarketTopic> store;

    public WatchedMarketData(final MarketDataView redis, final Freshness freshness) {
        this.redis = redis;
        store = new WatchedStore<>(MarketTopic.class, this::versions, applied -> freshness.isFresh(applied));
    }

    @Override
    public long appliedEventSequence() {
        return unwatched().appliedEventSequence();
    }

    @Override
    public List<Asset> assets() {
        return unwatched().assets();
    }

    @Override
    public List<Instrument> instruments() {
        return unwatched().instruments();
    }

    @Override
    public String depth(final String symbol, final int limit, final long bidsBelow, final long asksAbove) {
        return watching(Kind.BOOK, symbol).depth(symbol, limit, bidsBelow, asksAbove);
    }

    @Override
    public List<long[]> bestPrices(final List<Instrument> instruments) {
        instruments.forEach(each -> watching(Kind.BOOK, each.symbol()));
        return redis.bestPrices(instruments);
    }

    @Override
    public String trades(final String symbol, final int limit, final long beforeTradeId) {
        return watching(Kind.TRADES, symbol).trades(symbol, limit, beforeTradeId);
    }

    @Override
    public String ticker(final String symbol) {
        return watching(Kind.TICKER, symbol).ticker(symbol);
    }

    @Override
    public String tickers() {
        return watching(Kind.ALL_TICKERS, "").tickers();
    }

    @Override
    public CompletableFuture<StoreVersions> versions(final List<MarketTopic> topics) {
        return redis.versions(topics);
    }

    @Override
    public void subscribe(final Listener listener) {
        redis.subscribe(listener);
    }

    @Override
    public boolean isSubscribed() {
        return redis.isSubscribed();
    }

    private MarketDataView watching(final Kind kind, final String symbol) {
        store.onRead(new MarketTopic(kind, symbol));
        return redis;
    }

    private MarketDataView unwatched() {
        Inputs.onUnwatchedRead();
        return redis;
    }
}
