package io.bourse.marketdata;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.schema.InstrumentState;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/** Formats and parses the JSON that market data publishes and stores. */
final class PublicJson {
    private static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults().build();
    private static final int CHECKSUM_LEVELS = 10;

    private PublicJson() {
    }

    /** {@code data} of a depth frame: all changes of the book since the last write, as absolute quantities. */
    static String depth(final PublicMarket market, final long eventTimeMs) {
        final StringBuilder json = new StringBuilder(256);
        json.append("{\"e\":\"depth\",\"E\":").append(eventTimeMs).append(",\"s\":").append(quoted(market.symbol()));
        json.append(",\"b\":");
        changes(json, market.bids(), market.instrument());
        json.append(",\"a\":");
        changes(json, market.asks(), market.instrument());
        return json.append(",\"U\":").append(market.writtenUpdateId() + 1)
            .append(",\"u\":").append(market.lastUpdateId()).append(",\"c\":").append(checksum(market)).append('}').toString();
    }

    /** CRC-32 of the best bids and the best asks, each level as {@code price:quantity,} and each side ended by a semicolon. */
    private static long checksum(final PublicMarket market) {
        final Instrument instrument = market.instrument();
        final StringBuilder text = new StringBuilder(512);
        for (final BookSide side : List.of(market.bids(), market.asks())) {
            side.forEachBest(CHECKSUM_LEVELS, (ticks, lots) ->
                text.append(instrument.priceText(ticks)).append(':').append(instrument.quantityText(lots)).append(','));
            text.append(';');
        }
        final CRC32 crc = new CRC32();
        crc.update(text.toString().getBytes(StandardCharsets.US_ASCII));
        return crc.getValue();
    }

    /** {@code data} of a trade frame. */
    static String trade(final Instrument instrument, final PublicTrade trade) {
        return "{\"e\":\"trade\",\"E\":" + trade.timestampMs() + ",\"t\":" + trade.tradeId() +
            ",\"m\":" + trade.buyerIsMaker() +
            ",\"p\":\"" + instrument.priceText(trade.priceTicks()) +
            "\",\"q\":\"" + instrument.quantityText(trade.quantityLots()) +
            "\",\"s\":" + quoted(instrument.symbol()) + ",\"T\":" + trade.timestampMs() + "}";
    }

    /** {@code data} of a market frame. */
    static String market(final Instrument instrument, final long eventTimeMs) {
        final ObjectNode node = MAPPER.createObjectNode().put("e", "market").put("E", eventTimeMs).put("s", instrument.symbol());
        return node.setAll(MAPPER.<ObjectNode>valueToTree(MarketFields.of(instrument))).toString();
    }

    /** {@code data} of a ticker frame. */
    static String tickerUpdate(final String symbol, final String members, final long eventTimeMs) {
        return "{\"e\":\"ticker\",\"E\":" + eventTimeMs + ",\"s\":" + quoted(symbol) + "," + members + "}";
    }

    /** A ticker as stored in Redis and returned by the APIs. */
    static String ticker(final String symbol, final String members) {
        return "{\"symbol\":" + quoted(symbol) + "," + members + "}";
    }

    /** A trade as returned by the APIs, with the member names of both. */
    static void appendTrade(final StringBuilder json, final Instrument instrument, final PublicTrade trade) {
        final String price = instrument.priceText(trade.priceTicks());
        final String quantity = instrument.quantityText(trade.quantityLots());
        final String quote = instrument.quoteText(trade.quoteAmount());
        json.append("{\"trade_id\":").append(trade.tradeId()).append(",\"id\":").append(trade.tradeId())
            .append(",\"symbol\":").append(quoted(instrument.symbol()))
            .append(",\"price\":\"").append(price)
            .append("\",\"quantity\":\"").append(quantity).append("\",\"qty\":\"").append(quantity)
            .append("\",\"quote_quantity\":\"").append(quote)
            .append("\",\"quoteQuantity\":\"").append(quote).append("\",\"quoteQty\":\"").append(quote)
            .append("\",\"isBuyerMaker\":").append(trade.buyerIsMaker())
            .append(",\"is_buyer_maker\":").append(trade.buyerIsMaker())
            .append(",\"timestamp\":").append(trade.timestampMs()).append(",\"time\":").append(trade.timestampMs())
            .append('}');
    }

    static String asset(final Asset asset) {
        return assetNode(asset).toString();
    }

    static String instrument(final Instrument instrument) {
        final ObjectNode node = MAPPER.createObjectNode();
        node.put("instrumentId", instrument.instrumentId()).put("symbol", instrument.symbol());
        node.set("base", assetNode(instrument.base()));
        node.set("quote", assetNode(instrument.quote()));
        node.set("rules", MAPPER.valueToTree(instrument.rules()));
        node.set("announcement", MAPPER.valueToTree(instrument.announcement()));
        node.set("auction", MAPPER.valueToTree(instrument.auction()));
        return node.put("tickQuoteUnits", instrument.tickQuoteUnits()).put("lotBaseUnits", instrument.lotBaseUnits())
            .put("quoteUnitsPerTickLot", instrument.quoteUnitsPerTickLot()).put("maxPriceTicks", instrument.maxPriceTicks())
            .put("state", instrument.state().name()).toString();
    }

    /** @throws MarketDataException if the text does not describe an asset */
    static Asset parseAsset(final String json) {
        return asset(object(json));
    }

    /** @throws MarketDataException if the text does not describe an instrument */
    static Instrument parseInstrument(final String json) {
        final JsonNode node = object(json);
        final Map<InstrumentRule, Long> rules = new EnumMap<>(InstrumentRule.class);
        for (final InstrumentRule rule : InstrumentRule.values()) {
            rules.put(rule, signed(node.path("rules"), rule.name()));
        }
        try {
            final Instrument instrument = new Instrument((int) number(node, "instrumentId"), text(node, "symbol"),
                asset(node.path("base")), asset(node.path("quote")), number(node, "tickQuoteUnits"),
                number(node, "lotBaseUnits"), number(node, "quoteUnitsPerTickLot"), number(node, "maxPriceTicks"),
                InstrumentState.valueOf(text(node, "state")), rules,
                MAPPER.convertValue(node.get("announcement"), Instrument.Announcement.class),
                MAPPER.convertValue(node.get("auction"), Instrument.Auction.class));
            if (instrument.tickQuoteUnits() == 0 || instrument.lotBaseUnits() == 0) {
                throw new MarketDataException("instrument in Redis without tick or lot: " + json);
            }
            return instrument;
        } catch (final IllegalArgumentException | JacksonException e) {
            throw new MarketDataException("not an instrument in Redis: " + json, e);
        }
    }

    /** @throws MarketDataException if the text is not one JSON object */
    static JsonNode object(final String json) {
        try {
            final JsonNode node = json == null ? null : MAPPER.readTree(json);
            if (node == null || !node.isObject()) {
                throw new MarketDataException("expected a JSON object in Redis, found: " + json);
            }
            return node;
        } catch (final JacksonException e) {
            throw new MarketDataException("expected a JSON object in Redis, found: " + json, e);
        }
    }

    /** Returns the text as a quoted and escaped JSON string. */
    static String quoted(final String text) {
        return MAPPER.writeValueAsString(text);
    }

    private static void changes(final StringBuilder json, final BookSide side, final Instrument instrument) {
        final int begin = json.append('[').length();
        side.forEachChange((ticks, lots) ->
            appendLevel(json.append(json.length() == begin ? "" : ","), instrument, ticks, lots));
        json.append(']');
    }

    /** Appends {@code ["price","quantity"]}. */
    static void appendLevel(
        final StringBuilder json, final Instrument instrument, final long priceTicks, final long quantityLots) {
        json.append("[\"").append(instrument.priceText(priceTicks)).append("\",\"")
            .append(instrument.quantityText(quantityLots)).append("\"]");
    }

    private static ObjectNode assetNode(final Asset asset) {
        return MAPPER.createObjectNode().put("assetId", asset.assetId()).put("symbol", asset.symbol())
            .put("decimals", asset.decimals());
    }

    private static Asset asset(final JsonNode node) {
        try {
            return new Asset((int) number(node, "assetId"), text(node, "symbol"), (int) number(node, "decimals"));
        } catch (final IllegalArgumentException e) {
            throw new MarketDataException("not an asset in Redis: " + node, e);
        }
    }

    private static long number(final JsonNode node, final String name) {
        final long value = signed(node, name);
        if (value < 0) {
            throw noNumber(node, name);
        }
        return value;
    }

    /** Reads a number that may be negative: a negative maker fee is a rebate. */
    private static long signed(final JsonNode node, final String name) {
        final JsonNode value = node.path(name);
        if (!value.canConvertToLong() || !value.isIntegralNumber()) {
            throw noNumber(node, name);
        }
        return value.asLong();
    }

    private static MarketDataException noNumber(final JsonNode node, final String name) {
        return new MarketDataException("no number \"" + name + "\" in what Redis holds: " + node);
    }

    private static String text(final JsonNode node, final String name) {
        final JsonNode value = node.path(name);
        if (!value.isString()) {
            throw new MarketDataException("no text \"" + name + "\" in what Redis holds: " + node);
        }
        return value.asString();
    }
}
