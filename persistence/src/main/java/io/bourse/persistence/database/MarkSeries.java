package io.bourse.persistence.database;

import java.util.List;

/** The prices of a perpetual that have candles without trades. */
public enum MarkSeries {
    MARK, INDEX, PREMIUM;

    /** The lengths of the stored candles. All others are sums of them. */
    public static final List<Integer> MINUTES = List.of(1, 60);
}
