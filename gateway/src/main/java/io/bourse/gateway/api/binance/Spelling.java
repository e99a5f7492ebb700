package io.bourse.gateway.api.binance;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

import java.util.concurrent.TimeUnit;

/**
 * Values as published client libraries expect them. Numbers have at least eight decimals, and all prices of a market equally
 * many: clients use the text as a key, and recognize a removed level by {@link #ZERO}.
 */
final class Spelling {
    static final String ZERO = "0.00000000";

    private static final int DECIMALS = 8;
    private static final String NO_CLIENT_ID = "bourse-";

    private Spelling() {
    }

    /** A price. */
    static String price(final Instrument instrument, final long ticks) {
        return price(instrument, instrument.priceText(ticks));
    }

    static String price(final Instrument instrument, final String text) {
        return padded(text, decimals(instrument.priceText(1)));
    }

    /** A quantity of the base asset. */
    static String quantity(final Instrument instrument, final long lots) {
        return quantity(instrument, instrument.quantityText(lots));
    }

    static String quantity(final Instrument instrument, final String text) {
        return padded(text, decimals(instrument.quantityText(1)));
    }

    /** An amount of the quote asset. */
    static String quote(final Instrument instrument, final long units) {
        return amount(instrument.quote(), units);
    }

    /** An amount of any asset. */
    static String amount(final Asset asset, final long units) {
        return padded(asset.amountText(units), asset.decimals());
    }

    /** Rewrites an array of price levels in place, and returns it. */
    static JsonNode levels(final Instrument instrument, final JsonNode levels) {
        for (final JsonNode level : levels) {
            ((ArrayNode) level).set(0, price(instrument, level.get(0).asString()));
            ((ArrayNode) level).set(1, quantity(instrument, level.get(1).asString()));
        }
        return levels;
    }

    /** The format has no orders that expire by time; they are shown as GTC. */
    static String timeInForce(final String name) {
        return "DAY".equals(name) || "GTD".equals(name) ? "GTC" : name;
    }

    /** Every order has a client order id in this format. One that was entered without gets one from its order id. */
    static String clientOrderId(final String clientOrderId, final long orderId) {
        return clientOrderId.isEmpty() ? NO_CLIENT_ID + orderId : clientOrderId;
    }

    /** The order id from which {@link #clientOrderId} makes this text; 0 for any other text. */
    static long orderId(final String clientOrderId) {
        return clientOrderId.matches(NO_CLIENT_ID + "[1-9][0-9]{0,17}") ?
            Long.parseLong(clientOrderId.substring(NO_CLIENT_ID.length())) : 0;
    }

    static String padded(final String text, final int decimals) {
        if ("0".equals(text)) {
            return ZERO;
        }
        final int present = decimals(text);
        return text + (present == 0 ? "." : "") + "0".repeat(Math.max(0, Math.max(DECIMALS, decimals) - present));
    }

    private static int decimals(final String text) {
        final int point = text.indexOf('.');
        return point < 0 ? 0 : text.length() - point - 1;
    }

    static long ms(final long timeNs) {
        return TimeUnit.NANOSECONDS.toMillis(timeNs);
    }
}
