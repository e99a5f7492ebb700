package io.bourse.deploy.warmup;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.StoreVersions;
import io.bourse.marketdata.MarketDataException;
import io.bourse.marketdata.MarketDataView;
import io.bourse.marketdata.MarketTopic;
import io.bourse.persistence.query.History.OrderListRow;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.persistence.query.StoredOrders;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Takes the place of Redis and PostgreSQL in a scratch exchange. It knows the market, but no prices and no past orders. */
final class ScratchStores implements MarketDataView, StoredOrders {
    /** It is never behind, so that no request waits for it. */
    @Override
    public long appliedEventSequence() {
        return Long.MAX_VALUE;
    }

    @Override
    public List<Asset> assets() {
        return ScratchMarket.ASSETS;
    }

    @Override
    public List<Instrument> instruments() {
        return List.of(ScratchMarket.INSTRUMENT);
    }

    @Override
    public String depth(final String symbol, final int limit, final long bidsBelow, final long asksAbove) {
        throw noPrices();
    }

    @Override
    public List<long[]> bestPrices(final List<Instrument> instruments) {
        throw noPrices();
    }

    @Override
    public String trades(final String symbol, final int limit, final long beforeTradeId) {
        throw noPrices();
    }

    @Override
    public String ticker(final String symbol) {
        throw noPrices();
    }

    @Override
    public String tickers() {
        throw noPrices();
    }

    @Override
    public CompletableFuture<StoreVersions> versions(final List<MarketTopic> topics) {
        return CompletableFuture.failedFuture(noPrices());
    }

    @Override
    public void subscribe(final Listener listener) {
        // There are no updates.
    }

    @Override
    public boolean isSubscribed() {
        return false;
    }

    @Override
    public Optional<OrderRow> find(final long accountId, final long orderId, final String clientOrderId) {
        return Optional.empty();
    }

    @Override
    public boolean isArchived(final long accountId, final long orderId, final String clientOrderId) {
        return false;
    }

    @Override
    public Optional<OrderListRow> list(final long accountId, final long orderListId, final String clientListId) {
        return Optional.empty();
    }

    @Override
    public List<OrderListRow> lists(final long accountId, final Collection<Long> orderListIds) {
        return List.of();
    }

    private static MarketDataException noPrices() {
        return new MarketDataException("a scratch exchange has no market data");
    }
}
