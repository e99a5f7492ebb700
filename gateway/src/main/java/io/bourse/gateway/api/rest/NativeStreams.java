package io.bourse.gateway.api.rest;

import io.bourse.client.Instrument;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.websocket.BarFormat;
import io.bourse.gateway.transport.websocket.PolledStreams;
import io.bourse.gateway.transport.websocket.Sample;
import io.bourse.gateway.transport.websocket.Streams;
import io.bourse.gateway.transport.websocket.WebSocketSession;
import io.bourse.marketdata.MarketDataView;
import tools.jackson.databind.JsonNode;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import static io.bourse.gateway.transport.websocket.WebSocketSession.USER_STREAM;

/** The streams of this API: {@code KIND.MARKET}, and {@code user}. */
public final class NativeStreams implements Streams {
    private static final String BEST = "bookTicker";
    private static final Set<String> KINDS = Set.of("depth", "depth_100ms", "depth_1s", "trade", "ticker", BEST, "market", "mark",
        "liquidation");

    private final Catalogue catalogue;
    private final MarketDataView marketData;
    private final PolledStreams polled;
    private final PrivateStreams privateStreams;

    /** All other streams come from market-data as they are. */
    public NativeStreams(
        final Catalogue catalogue, final MarketDataView marketData, final PolledStreams polled,
        final PrivateStreams privateStreams) {
        this.catalogue = catalogue;
        this.marketData = marketData;
        this.polled = polled;
        this.privateStreams = privateStreams;
    }

    @Override
    public boolean isName(final String name) {
        return USER_STREAM.equals(name) || KINDS.contains(kind(name)) || PolledStreams.isBars(kind(name));
    }

    @Override
    public String canonical(final String name) {
        return USER_STREAM.equals(name) ? name
            : instrument(name).map(instrument -> kind(name) + '.' + instrument.symbol()).orElse(null);
    }

    @Override
    public CompletableFuture<Void> subscribe(final String name, final Subscriber subscriber) {
        if (USER_STREAM.equals(name)) {
            return followUser(subscriber);
        }
        subscriber.session().subscribe(name);
        final Instrument instrument = instrument(name).orElseThrow();
        if (PolledStreams.isBars(kind(name))) {
            polled.followBars(name, instrument, kind(name), new BarFormat(
                instrument.symbol(), instrument::priceText, instrument::quantityText, instrument::quoteText, 0, Map.of()));
        } else if (BEST.equals(kind(name))) {
            polled.followBook(name, () -> Sample.of(() -> best(instrument)));
        }
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> followUser(final Subscriber subscriber) {
        // A URL can name the stream, but not a user.
        if (subscriber.principal() == null) {
            return CompletableFuture.failedFuture(RequestError.notAuthenticated());
        }
        final WebSocketSession session = subscriber.session();
        final long accountId = subscriber.principal().accountId();
        final boolean isResuming = subscriber.nextReport() != Subscriber.NEW_REPORTS;
        final UserReader reader = new UserReader(session, isResuming);
        privateStreams.subscribe(accountId, reader);
        session.subscribe(USER_STREAM, () -> privateStreams.unsubscribe(accountId, reader), subscriber.renewal());
        return isResuming ?
            privateStreams.resume(accountId, reader, subscriber.nextReport()) : CompletableFuture.completedFuture(null);
    }

    private static String kind(final String name) {
        return name.substring(0, Math.max(0, name.indexOf('.')));
    }

    private Optional<Instrument> instrument(final String name) {
        return catalogue.find(name.substring(name.indexOf('.') + 1));
    }

    private Map<String, Object> best(final Instrument instrument) {
        final JsonNode depth = Json.tree(marketData.depth(instrument.symbol(), 1));
        final JsonNode bid = depth.path("bids").path(0);
        final JsonNode ask = depth.path("asks").path(0);
        return Json.object("e", BEST, "E", System.currentTimeMillis(), "u", depth.path("lastUpdateId"), "s", instrument.symbol(),
            "b", bid.path(0).asString("0"), "B", bid.path(1).asString("0"),
            "a", ask.path(0).asString("0"), "A", ask.path(1).asString("0"));
    }
}
