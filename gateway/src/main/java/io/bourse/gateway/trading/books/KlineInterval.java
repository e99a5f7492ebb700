package io.bourse.gateway.trading.books;

import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.persistence.query.History;

/** Names of the bar intervals. */
public final class KlineInterval {
    private KlineInterval() {
    }

    /**
     * Converts the name of an interval in the API to its name in PostgreSQL, and rejects an unknown one.
     *
     * @param isMonth1m whether 1m is a month, as in release 0.4.0, and only 1min a minute
     */
    public static String parse(final String text, final boolean isMonth1m) {
        final String name = switch (text) {
            case "1min" -> "1m";
            case "1m" -> isMonth1m ? "1M" : text;
            default -> text;
        };
        if (!History.INTERVALS.contains(name)) {
            throw RequestCode.UNKNOWN_INTERVAL.error("Known intervals are " + String.join(" ", History.INTERVALS) +
                "; 1m is a minute, 1M a month.");
        }
        return name;
    }
}
