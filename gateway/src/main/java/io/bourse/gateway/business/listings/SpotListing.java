package io.bourse.gateway.business.listings;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.client.cluster.OperatorRequests;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.TradingCode;

import java.math.BigInteger;
import java.util.Map;

import static io.bourse.gateway.business.listings.ListingFields.DURATION_MS_MAX;
import static io.bourse.gateway.business.listings.ListingFields.PPM_MAX;
import static io.bourse.gateway.business.listings.ListingFields.amount;
import static io.bourse.gateway.business.listings.ListingFields.bounded;
import static io.bourse.gateway.business.listings.ListingFields.instrumentState;
import static io.bourse.gateway.business.listings.ListingFields.isBandExpiring;
import static io.bourse.gateway.business.listings.ListingFields.makerFeePpm;
import static io.bourse.gateway.business.listings.ListingFields.steps;
import static io.bourse.gateway.business.listings.ListingFields.symbol;

/** The definition of a new spot market, with defaults for what the request leaves out. */
public final class SpotListing {
    private static final int REFERENCE_WINDOW_MS = 60_000;
    /** Default maximum of price and quantity; lowered where their product would overflow. */
    private static final long NO_LIMIT = 1_000_000_000_000L;

    private SpotListing() {
    }

    public static OperatorRequests.InstrumentDefinition definition(
        final Parameters parameters, final String symbol, final Asset base, final Asset quote) {
        final long tick = amount(parameters, "tick_size", null, quote);
        final long lot = amount(parameters, "step_size", null, base);
        if (tick <= 0 || lot <= 0) {
            throw TradingCode.INVALID_DEFINITION.error("The fields tick_size and step_size must be above zero.");
        }
        final long worthMax = Long.MAX_VALUE / unitsPerTickLot(tick, lot, base.decimals());
        // If neither maximum is given, neither default may use up the whole range of the product.
        final long quantityMax = steps(parameters, "max_quantity", base, lot, Math.min(NO_LIMIT, Long.MAX_VALUE / lot));
        final long priceMax = steps(parameters, "max_price", quote, tick, Math.min(Math.min(NO_LIMIT, Long.MAX_VALUE / tick),
            parameters.text("max_quantity") == null ? Math.max((long) Math.sqrt(worthMax), worthMax / quantityMax) :
                worthMax / Math.max(1, quantityMax)));
        final int bandBasisPoints = PriceProtection.width(parameters, PriceProtection.BAND, PriceProtection.BAND_BASIS_POINTS);
        final String maxNotional = quote.amountText(Long.MAX_VALUE / 4);
        return new OperatorRequests.InstrumentDefinition(symbol, base.assetId(), quote.assetId(), tick, lot,
            steps(parameters, "min_quantity", base, lot, 1),
            parameters.text("max_quantity") != null ? quantityMax : Math.min(quantityMax, worthMax / Math.max(1, priceMax)),
            priceMax,
            amount(parameters, "min_notional", "0", quote),
            amount(parameters, "max_notional", maxNotional, quote),
            makerFeePpm(parameters),
            bounded(parameters, "taker_fee_ppm", PPM_MAX),
            PriceProtection.width(parameters, PriceProtection.RANGE, PriceProtection.RANGE_BASIS_POINTS),
            instrumentState(parameters.text("state", "TRADING")),
            new OperatorRequests.PriceBand(bandBasisPoints, isBandExpiring(parameters),
                steps(parameters, "reference_price", quote, tick, 0), parameters.text("reference_window_ms") == null ?
                    REFERENCE_WINDOW_MS : bounded(parameters, "reference_window_ms", DURATION_MS_MAX)));
    }

    /** A symbol may be any name, but one that reads as two assets must be base and quote. */
    public static void checkSymbol(final Catalogue catalogue, final String symbol, final Asset base, final Asset quote) {
        final String joined = symbol.replace("_", "");
        final boolean namesAssets = catalogue.assets().stream().map(Asset::symbol).anyMatch(
            first -> joined.startsWith(first) && catalogue.findAsset(joined.substring(first.length())).isPresent());
        if (namesAssets && !joined.equals(base.symbol() + quote.symbol())) {
            throw TradingCode.INVALID_DEFINITION.error("The symbol contradicts base and quote: with these it would be " +
                base.symbol() + "_" + quote.symbol() + ".");
        }
    }

    public static Instrument market(final OperatorRequests.InstrumentDefinition it, final Asset base, final Asset quote) {
        return new Instrument(0, it.symbol(), base, quote, it.tickQuoteUnits(), it.lotBaseUnits(),
            unitsPerTickLot(it.tickQuoteUnits(), it.lotBaseUnits(), base.decimals()), it.maxPriceTicks(), it.initialState(),
            Map.of(InstrumentRule.MIN_QUANTITY_LOTS, it.minQuantityLots(), InstrumentRule.MAX_QUANTITY_LOTS, it.maxQuantityLots(),
                InstrumentRule.MIN_NOTIONAL, it.minNotional(), InstrumentRule.MAX_NOTIONAL, it.maxNotional()), null, null);
    }

    /** Value of one lot at a price of one tick, in minor units of the quote asset. */
    static long unitsPerTickLot(final long tick, final long lot, final int baseDecimals) {
        final BigInteger max = BigInteger.valueOf(Long.MAX_VALUE);
        final BigInteger product = BigInteger.valueOf(tick).multiply(BigInteger.valueOf(lot));
        final BigInteger[] unitsPerTickLot = product.divideAndRemainder(BigInteger.TEN.pow(baseDecimals));
        if (product.compareTo(max) > 0) {
            throw TradingCode.INVALID_DEFINITION.error("The fields tick_size and step_size are too large together for " +
                "assets of so many decimals: the product of their minor units must be below 2^63.");
        }
        if (unitsPerTickLot[1].signum() != 0) {
            throw TradingCode.INVALID_DEFINITION.error("One step_size at one tick_size must be worth a whole number of " +
                "minor units of the quote asset. Take larger ones, or define that asset with more decimals: with " +
                "chain_decimals and expected_supply it gets up to 10.");
        }
        return unitsPerTickLot[0].longValueExact();
    }
}
