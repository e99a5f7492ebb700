package io.bourse.gateway.api.rest;

import io.bourse.client.Instrument;
import io.bourse.gateway.api.rest.MarketResponses.Bar;
import io.bourse.gateway.api.rest.MarketResponses.Book;
import io.bourse.gateway.api.rest.MarketResponses.Depth;
import io.bourse.gateway.api.rest.MarketResponses.Statistics;
import io.bourse.gateway.api.rest.MarketResponses.Ticker;
import io.bourse.gateway.api.rest.MarketResponses.Trade;
import io.bourse.gateway.trading.books.KlineInterval;
import io.bourse.gateway.trading.books.PublicBars;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.Responder;
import io.bourse.gateway.transport.http.Responder.Form;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.StoredOrders;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;

/** Public market data, from Redis, or from PostgreSQL if it is older. */
public final class MarketResource {
    private static final int DEPTH_LEVELS = 100;
    private static final int DEPTH_LEVELS_MAX = 1_000;
    private static final int BOOKS_MAX = 5;
    private static final int BOOK_LEVELS = 15;
    private static final int TRADES = 100;
    private static final int TRADES_MAX = 1_000;
    private static final int KLINES = 1_000;
    private static final int KLINES_MAX = 1_500;
    /** Smaller times are in seconds, not in milliseconds. */
    private static final long SECONDS_BELOW = 100_000_000_000L;

    private final Catalogue catalogue;
    private final MarketDataView marketData;
    private final StoredOrders storedOrders;
    private final History history;
    private final PublicBars publicBars;
    private final boolean isMonth1m;

    public MarketResource(
        final Catalogue catalogue, final MarketDataView marketData, final StoredOrders storedOrders, final History history,
        final PublicBars publicBars, final boolean isMonth1m) {
        this.catalogue = catalogue;
        this.marketData = marketData;
        this.storedOrders = storedOrders;
        this.history = history;
        this.publicBars = publicBars;
        this.isMonth1m = isMonth1m;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/api/v1/depth", PUBLIC, new Responder(Depth.class, Form.OBJECT, this::depth), Field.text("symbol"),
                Field.integer("limit"), Field.decimal("bids_below"), Field.decimal("asks_above")).shared(),
            Route.get("/api/v1/books", PUBLIC, many(Book.class, this::books)).shared(),
            Route.get("/api/v1/trades", PUBLIC, new Responder(Trade.class, Form.LIST, this::trades), Field.text("symbol"),
                Field.integer("limit"), Field.integer("before")).shared(),
            Route.get("/api/v1/klines", PUBLIC, many(Bar.class, this::klines), Field.text("symbol"), Field.text("interval"),
                Field.integer("startTime"), Field.integer("endTime"), Field.integer("limit")).shared(),
            Route.get("/api/v1/tickers", PUBLIC, new Responder(Ticker.class, Form.OBJECT_OR_LIST, this::tickers),
                CatalogueResource.WITH_PERPETUALS, Field.text("symbol")).shared());
    }

    private HttpResponse depth(final HttpCall call) {
        final int limit = call.parameters().count("limit", DEPTH_LEVELS, DEPTH_LEVELS_MAX);
        final Instrument instrument = instrument(call);
        return HttpResponse.jsonText(marketData.depth(instrument.symbol(), limit,
            price(call, "bids_below", instrument, Long.MAX_VALUE), price(call, "asks_above", instrument, 0)));
    }

    private static long price(final HttpCall call, final String name, final Instrument instrument, final long otherwise) {
        return call.parameters().text(name) == null ? otherwise
            : call.parameters().units(TradingCode.INVALID_PRICE, name, instrument::parsePrice);
    }

    private HttpResponse trades(final HttpCall call) {
        final int limit = call.parameters().count("limit", TRADES, TRADES_MAX);
        final long before = call.parameters().number("before", Long.MAX_VALUE);
        final boolean isNewest = call.parameters().text("before") == null;
        final Instrument instrument = instrument(call);
        if (isNewest) {
            return HttpResponse.jsonText(marketData.trades(instrument.symbol(), limit, before));
        }
        // PostgreSQL may be some ms behind Redis. Waiting avoids a gap after a page that came from Redis.
        ReadYourWrites.await(storedOrders, marketData.appliedEventSequence());
        return HttpResponse.ok(history.trades(instrument.instrumentId(), before, limit).stream()
            .map(trade -> Trade.of(instrument, trade)).toList());
    }

    private List<Bar> klines(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final String interval = KlineInterval.parse(parameters.text("interval", "1min"), isMonth1m);
        final int limit = parameters.count("limit", KLINES, KLINES_MAX);
        final long nowMs = System.currentTimeMillis();
        final long endMs = Math.min(timeMs(parameters.number("endTime", nowMs)), nowMs);
        // Bars from the start time on, or without one the newest.
        final long startMs = parameters.text("startTime") == null ? 0 : Math.max(1, timeMs(parameters.number("startTime", 0)));
        final Instrument instrument = instrument(call);
        return publicBars.klines(instrument, interval, startMs, endMs, limit)
            .stream().map(bar -> Bar.of(instrument, bar)).toList();
    }

    private HttpResponse tickers(final HttpCall call) {
        if (call.parameters().text("symbol") != null) {
            final Statistics one = Json.read(marketData.ticker(instrument(call).symbol()), Statistics.class);
            return HttpResponse.ok(withBestPrices(List.of(one)).getFirst());
        }
        final Statistics[] all = Json.read(marketData.tickers(), Statistics[].class);
        final boolean wantsPerpetuals = CatalogueResource.wantsPerpetuals(call);
        return HttpResponse.ok(withBestPrices(
            Stream.of(all).filter(it -> wantsPerpetuals || !catalogue.instrument(it.symbol()).isPerpetual()).toList()));
    }

    private List<Ticker> withBestPrices(final List<Statistics> markets) {
        final List<Instrument> instruments = markets.stream().map(it -> catalogue.instrument(it.symbol())).toList();
        final List<long[]> best = marketData.bestPrices(instruments);
        return IntStream.range(0, markets.size()).mapToObj(i -> Ticker.of(instruments.get(i), markets.get(i), best.get(i)))
            .toList();
    }

    private Instrument instrument(final HttpCall call) {
        return catalogue.instrument(call.parameters().required("symbol"));
    }

    private static long timeMs(final long time) {
        if (time < 0) {
            throw RequestCode.OUT_OF_RANGE.error("Times must not be negative.");
        }
        return time < SECONDS_BELOW ? TimeUnit.SECONDS.toMillis(time) : time;
    }

    /** Needs no parameter, so that a browser can request it before any script runs. */
    private List<Book> books(final HttpCall call) {
        return catalogue.instruments().stream().limit(BOOKS_MAX).map(instrument ->
            new Book(instrument.symbol(), instrument.tickSizeText(), instrument.stepSizeText(),
                Json.read(marketData.depth(instrument.symbol(), BOOK_LEVELS), Depth.class))).toList();
    }
}
