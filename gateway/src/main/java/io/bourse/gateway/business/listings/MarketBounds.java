package io.bourse.gateway.business.listings;

import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.TradingCode;

import java.util.EnumMap;
import java.util.Map;

/** Says which field of a market contradicts the others, and what its bound is, after the engine has refused them. */
public final class MarketBounds {
    private final Instrument market;
    private final long maxPriceTicks;
    private final Map<InstrumentRule, Long> rules;

    /** The market with new values. */
    public MarketBounds(final Instrument market, final long maxPriceTicks, final Map<InstrumentRule, Long> changes) {
        this.market = market;
        this.maxPriceTicks = maxPriceTicks;
        rules = new EnumMap<>(market.rules());
        rules.putAll(changes);
    }

    /**
     * Throws for the first field that is out of its bounds.
     *
     * @param isPriceGiven whether the request has a max_price, which is then named if the two maximums do not fit together
     */
    public void check(final boolean isPriceGiven) {
        final long maxLots = rules.get(InstrumentRule.MAX_QUANTITY_LOTS);
        final long minLots = rules.get(InstrumentRule.MIN_QUANTITY_LOTS);
        final long stepLots = rules.get(InstrumentRule.QUANTITY_STEP_LOTS);
        final long stepTicks = rules.get(InstrumentRule.PRICE_STEP_TICKS);
        final long maxNotional = rules.get(InstrumentRule.MAX_NOTIONAL);
        final long minNotional = rules.get(InstrumentRule.MIN_NOTIONAL);
        final String maxPrice = market.priceText(maxPriceTicks);
        final String maxQuantity = market.quantityText(maxLots);
        require(market.base().assetId() != market.quote().assetId(), "quote", "another asset than base");
        require(maxPriceTicks >= 1, "max_price", "at least " + market.priceText(1));
        require(maxLots >= 1, "max_quantity", "at least " + market.quantityText(1));
        require(stepTicks >= 1 && stepTicks <= maxPriceTicks, "tick_size", market.priceText(1) + " to max_price, " + maxPrice);
        require(stepLots >= 1 && stepLots <= maxLots, "step_size", market.quantityText(1) + " to max_quantity, " + maxQuantity);
        require(minLots >= 1 && minLots <= maxLots, "min_quantity", market.quantityText(1) + " to max_quantity, " + maxQuantity);
        require(maxNotional >= 1, "max_notional", "at least " + market.quoteText(1));
        require(minNotional >= 0 && minNotional <= maxNotional, "min_notional",
            "0 to max_notional, " + market.quoteText(maxNotional));

        final long productMax = Long.MAX_VALUE / market.quoteUnitsPerTickLot();
        if (maxLots > productMax / maxPriceTicks) {
            final String priceBound = market.priceText(productMax / maxLots);
            final String quantityBound = market.quantityText(productMax / maxPriceTicks);
            throw isPriceGiven
                ? refusal("max_price", "at most " + priceBound + " with a max_quantity of " + maxQuantity +
                    ", or max_quantity at most " + quantityBound)
                : refusal("max_quantity", "at most " + quantityBound + " with a max_price of " + maxPrice +
                    ", or max_price at most " + priceBound);
        }
    }

    /** Throws if the reference price of a new market is out of its bounds. */
    public void checkReference(final long referenceTicks) {
        require(referenceTicks >= 0 && referenceTicks <= maxPriceTicks, "reference_price",
            "0 to max_price, " + market.priceText(maxPriceTicks));
    }

    private static void require(final boolean condition, final String field, final String bound) {
        if (!condition) {
            throw refusal(field, bound);
        }
    }

    private static RequestError refusal(final String field, final String bound) {
        return TradingCode.INVALID_DEFINITION.error("The field " + field + " must be " + bound + ".");
    }
}
