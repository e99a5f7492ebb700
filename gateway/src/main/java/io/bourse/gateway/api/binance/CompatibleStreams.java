package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.gateway.trading.books.PublicBars;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.ListenKeys;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.websocket.BarFormat;
import io.bourse.gateway.transport.websocket.PolledStreams;
import io.bourse.gateway.transport.websocket.StreamHub;
import io.bourse.gateway.transport.websocket.Streams;
import io.bourse.gateway.transport.websocket.Update;
import io.bourse.marketdata.MarketDataView;
import tools.jackson.databind.node.ObjectNode;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The streams of published client libraries, such as {@code solusdc@trade}, and listen keys. Trades and depth are translated from
 * market-data's updates, once for all readers. The other public streams are polled.
 */
public final class CompatibleStreams implements Streams {
    private static final Pattern TRANSLATED = Pattern.compile("trade|aggTrade|depth(@(0|100|250|500|1000)ms)?");
    private static final Pattern BOOKS = Pattern.compile("bookTicker|depth(5|10|20)(@(0|100|250|500|1000)ms)?");
    private static final Pattern STATISTICS = Pattern.compile("ticker|miniTicker|avgPrice|ticker_(1h|4h|1d)");
    private static final Pattern ALL_MARKETS =
        Pattern.compile("!(ticker|miniTicker|ticker_1h|ticker_4h|ticker_1d)@arr(@1000ms)?");
    private static final String ALL_BOOKS = "!bookTicker";
    private static final String CONTRACTS = "!contractInfo";
    /** A perpetual is its own continuous contract, so this stream has the same bars as {@code @kline_}. */
    private static final Pattern CONTINUOUS = Pattern.compile("_(perpetual|PERPETUAL)@continuousKline_");

    private final Map<String, Set<String>> namesBySource = new ConcurrentHashMap<>();
    private final Catalogue catalogue;
    private final Authenticator authenticator;
    private final StreamHub hub;
    private final PolledStreams polled;
    private final AccountEvents accountEvents;
    private final Product product;
    private final Samples samples;

    /** Publishes to the hub. */
    public CompatibleStreams(
        final Catalogue catalogue, final MarketDataView marketData, final Futures futures, final Authenticator authenticator,
        final PublicBars publicBars, final StreamHub hub, final PolledStreams polled, final AccountEvents accountEvents,
            final Product product) {
        this.product = product;
        this.catalogue = catalogue;
        this.authenticator = authenticator;
        this.hub = hub;
        this.polled = polled;
        this.accountEvents = accountEvents;
        samples = new Samples(catalogue, marketData, futures, publicBars);
    }

    @Override
    public boolean areForFutures() {
        return product == Product.PERPETUAL;
    }

    @Override
    public boolean isName(final String name) {
        if (FuturesMarkStreams.NAMES.matcher(name).matches() || Set.of(ALL_BOOKS, CONTRACTS).contains(name)) {
            return areForFutures();
        }
        if (CONTINUOUS.matcher(name).find()) {
            return areForFutures() && PolledStreams.isBars(kind(name));
        }
        final int at = name.indexOf('@');
        return ListenKeys.isOne(name) || ALL_MARKETS.matcher(name).matches() || at > 0 && isKind(name.substring(at + 1));
    }

    @Override
    public String canonical(final String name) {
        if (ListenKeys.isOne(name)) {
            return name;
        }
        final String prefix = areForFutures() ? Update.FUTURES : "";
        if (name.startsWith("!") && name.contains("@arr") || Set.of(ALL_BOOKS, CONTRACTS).contains(name)) {
            return prefix + name;
        }
        final int at = plain(name).indexOf('@');
        return product.find(catalogue, name.substring(0, at)).map(instrument ->
            prefix + MarketEndpoints.symbol(instrument).toLowerCase(Locale.ROOT) + name.substring(at)).orElse(null);
    }

    @Override
    public CompletableFuture<Void> subscribe(final String name, final Subscriber subscriber) {
        if (ListenKeys.isOne(name)) {
            return listen(name, subscriber);
        }
        subscriber.session().subscribe(name);
        final String shown = Update.shown(name);
        if (ALL_MARKETS.matcher(shown).matches()) {
            polled.followStatistics(name, () -> samples.ofAllMarkets(product, shown.substring(1, shown.indexOf('@'))));
        } else if (ALL_BOOKS.equals(shown)) {
            polled.followBook(name, samples::ofAllBooks);
        } else if (CONTRACTS.equals(shown)) {
            polled.followStatistics(name, samples::ofContracts);
        } else if (!FuturesMarkStreams.NAMES.matcher(shown).matches()) {
            follow(name, instrument(name), kind(name));
        }
        return CompletableFuture.completedFuture(null);
    }

    /** Translates an update of market-data; never blocks. */
    public void onUpdate(final String source, final String data) {
        for (final String name : namesBySource.getOrDefault(source, Set.of())) {
            if (hub.hasReaders(name)) {
                hub.onUpdate(name, translated(name, data));
            }
        }
    }

    private void follow(final String name, final Instrument instrument, final String kind) {
        if (TRANSLATED.matcher(kind).matches()) {
            final String source = (kind.startsWith("depth") ? "depth." : "trade.") + instrument.symbol();
            namesBySource.computeIfAbsent(source, key -> ConcurrentHashMap.newKeySet()).add(name);
        } else if (PolledStreams.isBars(kind)) {
            final Map<String, Object> envelope = !CONTINUOUS.matcher(name).find() ? Map.of() :
                Json.object("e", "continuous_kline", "ps", MarketEndpoints.symbol(instrument), "ct", "PERPETUAL");
            polled.followBars(name, instrument, kind, new BarFormat(MarketEndpoints.symbol(instrument),
                ticks -> Spelling.price(instrument, ticks), lots -> Spelling.quantity(instrument, lots),
                units -> Spelling.quote(instrument, units), -1, Map.of("B", "0"), envelope));
        } else if (BOOKS.matcher(kind).matches()) {
            polled.followBook(name, () -> samples.of(instrument, kind));
        } else {
            polled.followStatistics(name, () -> samples.of(instrument, kind));
        }
    }

    private CompletableFuture<Void> listen(final String listenKey, final Subscriber subscriber) {
        final String address = subscriber.client().address();
        final Supplier<CompletableFuture<Principal>> renewal =
            () -> authenticator.submit(address, () -> authenticator.listener(listenKey, address));
        return renewal.get().thenCompose(listener -> accountEvents.subscribe(listener.accountId(),
            new AccountReader(product, subscriber.session(), listenKey, event -> new Update(listenKey, event), renewal)));
    }

    private static boolean isKind(final String kind) {
        return PolledStreams.isBars(kind) || TRANSLATED.matcher(kind).matches() || BOOKS.matcher(kind).matches() ||
            STATISTICS.matcher(kind).matches();
    }

    private static String plain(final String name) {
        return CONTINUOUS.matcher(name).replaceFirst("@kline_");
    }

    private static String kind(final String name) {
        return plain(name).split("@", 2)[1];
    }

    private Instrument instrument(final String name) {
        return product.find(catalogue, Update.shown(name.substring(0, plain(name).indexOf('@')))).orElseThrow();
    }

    private String translated(final String name, final String data) {
        final Instrument instrument = instrument(name);
        final ObjectNode event = (ObjectNode) Json.tree(data);
        event.put("s", MarketEndpoints.symbol(instrument));
        if (areForFutures()) {
            event.put("ps", MarketEndpoints.symbol(instrument)).put("st", Samples.LINEAR);
        }
        if (name.contains("@depth")) {
            // Strict client libraries refuse members that they do not know.
            event.remove("c");
            if (areForFutures()) {
                event.put("pu", event.path("U").asLong() - 1).set("T", event.path("E"));
            }
            Spelling.levels(instrument, event.path("b"));
            Spelling.levels(instrument, event.path("a"));
            return event.put("e", "depthUpdate").toString();
        }
        event.put("M", true).put("p", Spelling.price(instrument, event.path("p").asString()))
            .put("q", Spelling.quantity(instrument, event.path("q").asString()));
        if (name.endsWith("@aggTrade")) {
            // Trades are not aggregated: each one is published separately.
            event.put("e", "aggTrade").set("a", event.path("t"));
            event.set("f", event.path("t"));
            event.set("l", event.remove("t"));
            if (areForFutures()) {
                event.set("nq", event.path("q"));
            }
        }
        return event.toString();
    }
}
