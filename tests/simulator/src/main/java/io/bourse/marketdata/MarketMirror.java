package io.bourse.marketdata;

import io.bourse.client.Asset;
import io.bourse.client.EventHandler;
import io.bourse.client.Instrument;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * The real public view of the market-data process, read directly and not through Redis. It is in this package because that view
 * is not public.
 */
public final class MarketMirror {
    private final PublicView view = new PublicView();

    /** The receiver of the events. */
    public EventHandler events() {
        return view;
    }

    /** Passes on the trades and the changes of the books since the last call. */
    public void publish(final MarketDataView.Listener listener) {
        for (final PublicMarket market : view.markets()) {
            market.newTrades().forEach(
                trade -> listener.onUpdate("trade." + market.symbol(), PublicJson.trade(market.instrument(), trade)));
            if (market.lastUpdateId() != market.writtenUpdateId()) {
                listener.onUpdate("depth." + market.symbol(), PublicJson.depth(market, view.engineTimeMs()));
            }
        }
        view.clearChanges();
    }

    /** The sequence of the newest event. */
    public long eventSequence() {
        return view.eventSequence();
    }

    /** The assets by id. */
    public List<Asset> assets() {
        return List.copyOf(view.assets());
    }

    /** The instruments by id. */
    public List<Instrument> instruments() {
        return view.markets().stream().map(PublicMarket::instrument).toList();
    }

    /** What {@link MarketDataView#depth(String, int, long, long)} returns. */
    public String depth(final String symbol, final int limit, final long bidsBelow, final long asksAbove) {
        final PublicMarket market = view.markets().stream().filter(each -> each.symbol().equals(symbol)).findFirst()
            .orElseThrow(() -> new MarketDataException("there is no market data for " + symbol));
        return "{\"bids\":" + levels(market, market.bids(), limit, price -> price < bidsBelow) +
            ",\"asks\":" + levels(market, market.asks(), limit, price -> price > asksAbove) +
            ",\"lastUpdateId\":" + market.lastUpdateId() + "}";
    }

    private static String levels(final PublicMarket market, final BookSide side, final int limit, final LongPredicate isWanted) {
        final List<StringBuilder> levels = new ArrayList<>();
        side.forEachLevel((price, quantity) -> {
            if (isWanted.test(price) && levels.size() < limit) {
                levels.add(new StringBuilder());
                PublicJson.appendLevel(levels.getLast(), market.instrument(), price, quantity);
            }
        });
        return "[" + String.join(",", levels) + "]";
    }
}
