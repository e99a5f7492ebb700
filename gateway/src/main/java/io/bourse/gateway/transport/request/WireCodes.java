package io.bourse.gateway.transport.request;

/**
 * How the protocols report one {@link ErrorCode}. A declaration starts with {@link #http}, and then names only what differs from
 * a general rejection, which is status 400 with -2010 in the Binance API and "other" in FIX.
 *
 * @param httpStatus    the status in {@code /api/v1}
 * @param binanceStatus the status in the Binance API
 * @param spot          the error in the Binance API, unless one of the next two applies
 * @param query         the error of a query in the Binance API; null if it is no different
 * @param futures       the error in {@code /fapi}; null if it is no different
 */
public record WireCodes(
    int httpStatus, int binanceStatus, BinanceError spot, BinanceError query, BinanceError futures, FixReason fixReason) {
    static final String DISABLED = "This action is disabled on this account.";
    static final String DUPLICATE = "Duplicate order sent.";
    static final String INVALID_KEY = "Invalid API-key, IP, or permissions for action.";

    /**
     * An error of the Binance API.
     *
     * @param text    the exact words that client libraries look for; null if the rejection's own sentence is sent
     * @param general what ccxt must take it for; null if ccxt knows the number
     */
    public record BinanceError(int number, String text, GeneralError general) {
        BinanceError(final int number, final String text) {
            this(number, text, null);
        }
    }

    static WireCodes http(final int status) {
        return new WireCodes(status, 400, new BinanceError(-2010, null), null, null, FixReason.OTHER);
    }

    WireCodes binance(final int number) {
        return binance(number, null);
    }

    WireCodes binance(final int number, final String text) {
        return new WireCodes(httpStatus, binanceStatus, new BinanceError(number, text), query, futures, fixReason);
    }

    /** The order violates this filter of {@code exchangeInfo}. */
    WireCodes filter(final String name) {
        return binance(-1013, "Filter failure: " + name);
    }

    /** The Binance API reports a failure of the server without details. */
    WireCodes internal() {
        return binance(-1001, "Internal error; unable to process your request. Please try again.").binanceStatus(httpStatus);
    }

    WireCodes binanceStatus(final int status) {
        return new WireCodes(httpStatus, status, spot, query, futures, fixReason);
    }

    WireCodes query(final int number, final String text) {
        return new WireCodes(httpStatus, binanceStatus, spot, new BinanceError(number, text), futures, fixReason);
    }

    WireCodes futures(final int number) {
        return futures(number, null);
    }

    WireCodes futures(final int number, final String text) {
        return new WireCodes(httpStatus, binanceStatus, spot, query, new BinanceError(number, text), fixReason);
    }

    /** Gives ccxt the class of the error that {@code /fapi} has so far. */
    WireCodes general(final GeneralError general) {
        final BinanceError own = binanceError(false, true);
        return new WireCodes(httpStatus, binanceStatus, spot, query, new BinanceError(own.number, own.text, general), fixReason);
    }

    WireCodes fix(final FixReason reason) {
        return new WireCodes(httpStatus, binanceStatus, spot, query, futures, reason);
    }

    /** The error in the Binance API for this kind of request. */
    public BinanceError binanceError(final boolean isQuery, final boolean isFutures) {
        if (isQuery && query != null) {
            return query;
        }
        return isFutures && futures != null ? futures : spot;
    }
}
