package io.bourse.gateway.http.v3;

import com.fasterxml.jackson.databind.JsonNode;
import io.bourse.client.Instrument;
import io.bourse.gateway.http.Json;
import io.bourse.gateway.http.v1.Services;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Creates the polled streams, see {@link CompatibleStreams}. */
final class Samples {
    /** Fields that differ at each poll. They alone do not count as a change. */
    private static final Set<String> MOMENTS = Set.of("E", "O", "C", "T", "u");

    private final Services services;
    private final BiConsumer<String, String> publisher;
    private final Tickers tickers;

    Samples(final Services services, final BiConsumer<String, String> publisher) {
        this.services = services;
        this.publisher = publisher;
        this.tickers = new Tickers(services);
    }

    Sample of(final String name, final Instrument instrument, final String kind) {
        if (kind.startsWith("depth")) {
            final int levels = Integer.parseInt(kind.split("@")[0].substring("depth".length()));
            return changing(name, () -> top(instrument, levels));
        }
        return changing(name, switch (kind) {
            case "bookTicker" -> () -> best(instrument, MarketEndpoints.depth(services, instrument, 1), Spelling.ZERO);
            case "avgPrice" -> () -> average(instrument);
            default -> () -> ticker(instrument, kind);
        });
    }

    Sample ofAllMarkets(final String name) {
        final String kind = name.substring(1, name.indexOf('@'));
        return new Sample() {
            private final Map<Integer, Map<String, Object>> told = new HashMap<>();

            @Override
            void forget() {
                told.clear();
            }

            @Override
            void tell() {
                final List<Object> changed = new ArrayList<>();
                for (final Instrument instrument : services.catalogue().instruments()) {
                    final Map<String, Object> event = ticker(instrument, kind);
                    final Map<String, Object> lasting = lasting(event);
                    if (!lasting.equals(told.put(instrument.instrumentId(), lasting))) {
                        changed.add(event);
                    }
                }
                if (!changed.isEmpty()) {
                    publisher.accept(name, Json.text(changed));
                }
            }
        };
    }

    /** Best bid and ask for readers of our API. */
    Sample ofBest(final String name, final Instrument instrument) {
        return changing(name, () -> {
            final Map<String, Object> event = Json.object("e", "bookTicker", "E", System.currentTimeMillis());
            event.putAll(best(instrument, Json.tree(services.reader().depth(instrument.symbol(), 1)), "0"));
            event.put("s", instrument.symbol());
            return event;
        });
    }

    private Sample changing(final String name, final Supplier<Map<String, Object>> reading) {
        return new Sample() {
            private Map<String, Object> told;

            @Override
            void forget() {
                told = null;
            }

            @Override
            void tell() {
                final Map<String, Object> event = reading.get();
                final Map<String, Object> lasting = lasting(event);
                if (!lasting.equals(told)) {
                    told = lasting;
                    publisher.accept(name, Json.text(event));
                }
            }
        };
    }

    private static Map<String, Object> lasting(final Map<String, Object> event) {
        final Map<String, Object> lasting = new HashMap<>(event);
        lasting.keySet().removeAll(MOMENTS);
        return lasting;
    }

    private Map<String, Object> top(final Instrument instrument, final int levels) {
        final JsonNode depth = MarketEndpoints.depth(services, instrument, levels);
        return Json.object("lastUpdateId", depth.path("lastUpdateId"), "bids", depth.path("bids"), "asks", depth.path("asks"));
    }

    private static Map<String, Object> best(final Instrument instrument, final JsonNode depth, final String zero) {
        final JsonNode bid = depth.path("bids").path(0);
        final JsonNode ask = depth.path("asks").path(0);
        return Json.object("u", depth.path("lastUpdateId"), "s", MarketEndpoints.symbol(instrument),
            "b", bid.path(0).asText(zero), "B", bid.path(1).asText(zero),
            "a", ask.path(0).asText(zero), "A", ask.path(1).asText(zero));
    }

    private Map<String, Object> average(final Instrument instrument) {
        final Map<String, Object> average = tickers.average(instrument);
        return Json.object("e", "avgPrice", "E", System.currentTimeMillis(), "s", MarketEndpoints.symbol(instrument),
            "i", Tickers.AVERAGE_MINUTES + "m", "w", average.get("price"), "T", average.get("closeTime"));
    }

    /** @param kind ticker, miniTicker, or ticker_ and the length of a window */
    private Map<String, Object> ticker(final Instrument instrument, final String kind) {
        final int window = kind.indexOf('_');
        final Map<String, Object> from = window < 0 ? tickers.day(instrument) : tickers.since(instrument,
            System.currentTimeMillis() / Tickers.MINUTE_MS * Tickers.MINUTE_MS - switch (kind.substring(window + 1)) {
                case "1h" -> 59 * Tickers.MINUTE_MS;
                case "4h" -> 239 * Tickers.MINUTE_MS;
                default -> Tickers.DAY_MS - Tickers.MINUTE_MS;
            }, "1m");
        final boolean isMini = "miniTicker".equals(kind);
        final String name = window >= 0 ? kind.substring(window + 1) + "Ticker" : isMini ? "24hrMiniTicker" : "24hrTicker";
        final Map<String, Object> event = Json.object(
            "e", name, "E", System.currentTimeMillis(), "s", MarketEndpoints.symbol(instrument),
            "c", from.get("lastPrice"), "o", from.get("openPrice"), "h", from.get("highPrice"), "l", from.get("lowPrice"),
            "v", from.get("volume"), "q", from.get("quoteVolume"));
        if (!isMini) {
            event.putAll(Json.object(
                "p", from.get("priceChange"), "P", from.get("priceChangePercent"), "w", from.get("weightedAvgPrice"),
                "O", from.get("openTime"), "C", from.get("closeTime"), "F", from.get("firstId"), "L", from.get("lastId"),
                "n", from.get("count")));
        }
        if (window < 0 && !isMini) {
            event.putAll(Json.object("x", from.get("prevClosePrice"), "Q", from.get("lastQty"), "b", from.get("bidPrice"),
                "B", from.get("bidQty"), "a", from.get("askPrice"), "A", from.get("askQty")));
        }
        return event;
    }
}
