package io.bourse.embedded;

import io.bourse.engine.InstrumentChange;
import io.bourse.engine.InstrumentRule;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/** New limits for the orders of a market. Those that it does not name stay as they are. Each method returns a changed copy. */
public final class MarketRules {
    private static final int BASIS_POINTS_MAX = 1_000_000;
    private static final int INTERRUPTION_MAX_MS = 3_600_000;

    private final Map<InstrumentRule, BigDecimal> values = new EnumMap<>(InstrumentRule.class);

    private MarketRules() {
    }

    /** Rules that change nothing yet. */
    public static MarketRules of() {
        return new MarketRules();
    }

    /** The smallest quantity of an order. */
    public MarketRules minQuantity(final String quantity) {
        return with(InstrumentRule.MIN_QUANTITY_LOTS, Decimals.parse("quantity", quantity));
    }

    /** The largest quantity. Larger open orders are cancelled. */
    public MarketRules maxQuantity(final String quantity) {
        return with(InstrumentRule.MAX_QUANTITY_LOTS, Decimals.parse("quantity", quantity));
    }

    /** The smallest price times quantity of an order. */
    public MarketRules minAmount(final String amount) {
        return with(InstrumentRule.MIN_NOTIONAL, Decimals.parse("amount", amount));
    }

    /** The largest. */
    public MarketRules maxAmount(final String amount) {
        return with(InstrumentRule.MAX_NOTIONAL, Decimals.parse("amount", amount));
    }

    /** Rejects a limit that is further from the last price than a part such as 0.1; 0 for no band. */
    public MarketRules priceBand(final String part) {
        return with(InstrumentRule.PRICE_BAND_BASIS_POINTS, Decimals.parse("price band", part));
    }

    /** Lets a market order trade no further from the last price than a part such as 0.05; 0 for no range. */
    public MarketRules priceRange(final String part) {
        return with(InstrumentRule.PRICE_RANGE_BASIS_POINTS, Decimals.parse("price range", part));
    }

    /** Begins an auction of this length in place of a trade outside the price range; zero for none. */
    public MarketRules interruption(final Duration length) {
        return with(InstrumentRule.INTERRUPTION_MS,
            BigDecimal.valueOf(length.getSeconds()).add(BigDecimal.valueOf(length.getNano(), 9)));
    }

    InstrumentChange change(final Book book) {
        final InstrumentChange change = new InstrumentChange();
        change.instrumentId = book.instrument().instrumentId();
        values.forEach((rule, value) -> change.set(rule, value.signum() == 0 && rule.allows(0) ? 0 : switch (rule) {
            case MIN_QUANTITY_LOTS, MAX_QUANTITY_LOTS -> book.lotsOfRule(value);
            case MIN_NOTIONAL, MAX_NOTIONAL -> Amounts.units(book.quote(), value);
            case INTERRUPTION_MS -> Decimals.steps("interruption in seconds", value, Decimals.unit(3), INTERRUPTION_MAX_MS);
            default -> Decimals.steps("part of the price", value, Book.BASIS_POINT, BASIS_POINTS_MAX);
        }));
        return change;
    }

    private MarketRules with(final InstrumentRule rule, final BigDecimal value) {
        final MarketRules copy = new MarketRules();
        copy.values.putAll(values);
        copy.values.put(rule, value);
        return copy;
    }
}
