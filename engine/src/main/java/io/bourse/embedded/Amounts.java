package io.bourse.embedded;

import io.bourse.engine.Asset;

import java.math.BigDecimal;

/** Converts amounts of an asset, and explains those that do not fit into the engine's whole numbers. */
final class Amounts {
    private Amounts() {
    }

    static BigDecimal of(final Asset asset, final long units) {
        return Decimals.times(units, Decimals.unit(asset.decimals()));
    }

    static long units(final Asset asset, final BigDecimal amount) {
        return Decimals.steps("amount", amount, Decimals.unit(asset.decimals()), Listings.AMOUNT_MAX,
            ", because it is a whole number of 62 bits in the asset's decimals");
    }

    /** Why an account cannot hold this much, with the shares into which the supply is divided. */
    static IllegalArgumentException tooMuchForOne(final Asset asset, final BigDecimal wanted, final int shares) {
        final BigDecimal supply = of(asset, Listings.AMOUNT_MAX);
        final String fewerShares = wanted.compareTo(supply) > 0 ? "" :
            ", or call setLimit(Limit.SUPPLY_SHARES, " + supply.divideToIntegralValue(wanted).intValue() + ")";
        return new IllegalArgumentException(tooMuch("an account", asset, wanted, Listings.AMOUNT_MAX / shares) + fewerShares);
    }

    static IllegalArgumentException tooMuchForAll(final Asset asset, final BigDecimal wanted) {
        return new IllegalArgumentException(tooMuch("all accounts together", asset, wanted, Listings.AMOUNT_MAX));
    }

    private static String tooMuch(final String holder, final Asset asset, final BigDecimal wanted, final long unitsMax) {
        int decimals = asset.decimals();
        while (decimals >= 0 && wanted.compareTo(BigDecimal.valueOf(unitsMax, decimals)) > 0) {
            decimals--;
        }
        return holder + " can hold at most " + Decimals.text(of(asset, unitsMax)) + " " + asset.symbol() + ", not " +
            Decimals.text(wanted) + ", because amounts are whole numbers of 62 bits and it has " + asset.decimals() +
            " decimals: " + (decimals < 0 ? "count it in a larger unit" : "add it with " + decimals + " decimals or fewer");
    }
}
