package io.bourse.embedded;

import io.bourse.engine.Asset;
import io.bourse.engine.InstrumentDefinition;
import io.bourse.engine.InstrumentState;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;

/** Turns names and the terms of a market into the engine's definitions, and explains what the engine would only reject. */
final class Listings {
    /** The most that a balance or an order can be worth, in minor units. */
    static final long AMOUNT_MAX = (1L << 62) - 1;
    static final int DECIMALS_MAX = 18;

    private static final int CHARACTERS_PER_WORD = 9;
    private static final int BITS_PER_CHARACTER = 7;
    private static final int PPM_DIGITS = 6;
    private static final BigDecimal REBATE_MAX = new BigDecimal("0.1");

    private Listings() {
    }

    /** One of the two words of a packed symbol. */
    static long word(final String symbol, final int index) {
        if (!symbol.matches("[A-Z0-9_]{1,18}")) {
            final String plain = symbol.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9_]", "");
            throw new IllegalArgumentException("the symbol '" + symbol + "' must have 1 to 18 capitals, digits or underscores, " +
                "such as " + (plain.isEmpty() ? "BTC" : plain.substring(0, Math.min(plain.length(), 2 * CHARACTERS_PER_WORD))));
        }
        long word = 0;
        for (int i = index * CHARACTERS_PER_WORD; i < Math.min(symbol.length(), (index + 1) * CHARACTERS_PER_WORD); i++) {
            word |= (long) symbol.charAt(i) << BITS_PER_CHARACTER * (i % CHARACTERS_PER_WORD);
        }
        return word;
    }

    static InstrumentDefinition definition(final Market market, final Asset base, final Asset quote) {
        if (base == quote) {
            throw new IllegalArgumentException("the market " + market.symbol() + " needs two different assets");
        }
        final InstrumentDefinition it = new InstrumentDefinition();
        it.symbol0 = word(market.symbol(), 0);
        it.symbol1 = word(market.symbol(), 1);
        it.baseAssetId = base.assetId();
        it.quoteAssetId = quote.assetId();
        it.tickQuoteUnits = Decimals.steps("tick", market.tick(), Decimals.unit(quote.decimals()), AMOUNT_MAX);
        it.lotBaseUnits = Decimals.steps("step", market.step(), Decimals.unit(base.decimals()), AMOUNT_MAX);
        setBounds(it, market, AMOUNT_MAX / unitsPerTickAndStep(market, quote, it));
        it.takerFeePpm = ppm("taker fee", market.takerFee(), BigDecimal.ZERO);
        it.makerFeePpm = ppm("maker fee", market.makerFee(), market.takerFee().min(REBATE_MAX).negate());
        it.initialState = InstrumentState.TRADING.code();
        return it;
    }

    /** The value of every trade must be a whole number of minor units, because the engine never rounds one. */
    private static long unitsPerTickAndStep(final Market market, final Asset quote, final InstrumentDefinition it) {
        final BigDecimal smallest = market.tick().multiply(market.step()).stripTrailingZeros();
        if (smallest.scale() > quote.decimals()) {
            final BigDecimal step = market.step().movePointRight(smallest.scale() - quote.decimals());
            throw new IllegalArgumentException("one step at one tick is worth " + Decimals.text(smallest) + " " + quote.symbol() +
                ", which has only " + quote.decimals() + " decimals: give it " + smallest.scale() + " decimals, " +
                "or use the step " + Decimals.text(step));
        }
        if (it.tickQuoteUnits > AMOUNT_MAX / it.lotBaseUnits) {
            throw new IllegalArgumentException("the tick and the step of " + market.symbol() + " have too many minor units: " +
                "give its assets fewer decimals, such as 8");
        }
        return smallest.movePointRight(quote.decimals()).longValueExact();
    }

    private static void setBounds(final InstrumentDefinition it, final Market market, final long ticksTimesLotsMax) {
        final long ticksMax = Math.min(ticksTimesLotsMax, AMOUNT_MAX / it.tickQuoteUnits);
        it.maxPriceTicks = market.maxPrice() == null ?
            Math.min(ticksMax, BigInteger.valueOf(ticksTimesLotsMax).sqrt().longValue()) :
            Decimals.steps("highest price", market.maxPrice(), market.tick(), ticksMax);
        it.minQuantityLots = 1;
        it.maxQuantityLots = Math.min(ticksTimesLotsMax / it.maxPriceTicks, AMOUNT_MAX / it.lotBaseUnits);
        it.maxNotional = AMOUNT_MAX;
    }

    private static int ppm(final String name, final BigDecimal fee, final BigDecimal lowest) {
        final boolean isInRange = fee.compareTo(lowest) >= 0 && fee.compareTo(BigDecimal.ONE) <= 0;
        if (!isInRange || fee.stripTrailingZeros().scale() > PPM_DIGITS) {
            throw new IllegalArgumentException("the " + name + " " + Decimals.text(fee) + " must be between " +
                Decimals.text(lowest) + " and 1 with at most 6 decimals, such as 0.001 for 0.1 %");
        }
        return fee.movePointRight(PPM_DIGITS).intValueExact();
    }
}
