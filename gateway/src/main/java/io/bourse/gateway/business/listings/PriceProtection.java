package io.bourse.gateway.business.listings;

import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.TradingCode;

import java.util.List;

/** The price range and the price band that a spot market gets, and those that a production exchange demands. */
public final class PriceProtection {
    public static final String RANGE = "price_range_bps";
    public static final String BAND = "price_band_bps";
    public static final int RANGE_BASIS_POINTS = 500;
    public static final int BAND_BASIS_POINTS = 3_000;

    private static final String WAIVER = "unsafe_without_price_protection";
    /** From this width on, a seller can get any price. */
    private static final int WHOLE_BASIS_POINTS = 10_000;

    private PriceProtection() {
    }

    /** The field with which an operator chooses a market that trades at any price. */
    public static Field waiver() {
        return Field.flag(WAIVER);
    }

    /** Whether a range or a band of this width limits anything. */
    public static boolean isGivenBy(final long basisPoints) {
        return basisPoints > 0 && basisPoints < WHOLE_BASIS_POINTS;
    }

    /** Rejects a request that lifts the range or the band without saying that this is unsafe. */
    public static void require(final Parameters parameters) {
        for (final String name : List.of(RANGE, BAND)) {
            if (!isGivenBy(parameters.number(name, 1)) && !Boolean.parseBoolean(parameters.text(WAIVER))) {
                throw TradingCode.INVALID_DEFINITION.error("With this " + name + ", one mistyped order can trade at any " +
                    "price. Choose 1 to 9999, or add " + WAIVER + "=true.");
            }
        }
    }

    static int width(final Parameters parameters, final String name, final int otherwise) {
        return parameters.text(name) == null ? otherwise :
            ListingFields.bounded(parameters, name, ListingFields.BASIS_POINTS_MAX);
    }
}
