package io.bourse.gateway.trading.orders;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.QuoteRequests.Quote;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.Side;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The quotes of a request in a text protocol, in ticks and lots. A side that cannot be converted is cancelled, as the engine does
 * with one that fails a check: its maker no longer wants the old price, and the other sides must not stay at theirs. A side
 * that lacks a field makes the whole request malformed.
 */
public final class QuoteForm {
    private static final Pattern ZERO = Pattern.compile("0+(\\.0+)?");

    /** The decimal numbers of a side. Without both, the side is cancelled. */
    public record Texts(Optional<String> price, Optional<String> quantity) {
        private boolean cancels() {
            return quantity.map(text -> ZERO.matcher(text).matches()).orElse(price.isEmpty());
        }
    }

    /** A side that the gateway has rejected. */
    public record RejectedSide(Instrument instrument, Side side, RequestError reason) {
    }

    private record Units(long priceTicks, long lots) {
        private static final Units CANCELLED = new Units(0, 0);
    }

    private final List<Quote> quotes = new ArrayList<>();
    private final List<RejectedSide> rejectedSides = new ArrayList<>();

    public void add(final Instrument instrument, final Texts bidTexts, final Texts askTexts) {
        final Units bid = side(instrument, Side.BUY, bidTexts);
        final Units ask = side(instrument, Side.SELL, askTexts);
        quotes.add(new Quote(instrument.instrumentId(), bid.priceTicks, bid.lots, ask.priceTicks, ask.lots));
    }

    public List<Quote> quotes() {
        return quotes;
    }

    public List<RejectedSide> rejectedSides() {
        return rejectedSides;
    }

    private Units side(final Instrument instrument, final Side side, final Texts texts) {
        if (texts.cancels()) {
            return Units.CANCELLED;
        }
        final String quantity = required(texts.quantity, "quantity");
        final String price = required(texts.price, "price");
        try {
            return units(instrument, price, quantity);
        } catch (final RequestError reason) {
            rejectedSides.add(new RejectedSide(instrument, side, reason));
            return Units.CANCELLED;
        }
    }

    private static Units units(final Instrument instrument, final String price, final String quantity) {
        final long lots = lots(instrument, quantity);
        final long priceTicks = Field.units(price, instrument::parsePrice,
            problem -> TradingCode.INVALID_PRICE.error("The price " + problem + "."));
        return new Units(priceTicks, lots);
    }

    private static long lots(final Instrument instrument, final String quantity) {
        try {
            return instrument.parseQuantity(quantity);
        } catch (final NumberFormatException wrong) {
            throw TradingCode.INVALID_QUANTITY.error("The quantity is not possible: " + wrong.getMessage() + ".");
        }
    }

    private static String required(final Optional<String> text, final String name) {
        return text.orElseThrow(() -> RequestCode.MISSING_FIELD.error("The " + name + " of the side is missing."));
    }
}
