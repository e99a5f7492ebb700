package io.bourse.gateway.business.custody;

import io.bourse.client.Asset;

/** Amounts on a demo instance, where users deposit play money themselves, up to a maximum. */
public final class PlayMoney {
    /** Maximum balance and maximum deposit of one user, in minor units: a thousandth of the engine's maximum for an asset. */
    static final long AMOUNT_MAX = Long.MAX_VALUE / 2 / 1_000;

    private static final String QUOTE_AMOUNT = "1000000";
    private static final String BASE_AMOUNT = "10000";

    private PlayMoney() {
    }

    /** Initial deposit of a new user, in minor units, at most {@link #AMOUNT_MAX}. */
    public static long ofNewUser(final Asset asset, final boolean isQuote) {
        try {
            return Math.min(AMOUNT_MAX, asset.parseAmount(isQuote ? QUOTE_AMOUNT : BASE_AMOUNT));
        } catch (final NumberFormatException tooLarge) {
            return AMOUNT_MAX;
        }
    }
}
