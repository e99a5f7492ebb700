package io.bourse.embedded;

import java.math.BigDecimal;

/**
 * The terms of a spot market. Each method returns a changed copy.
 *
 * @param tick     the step of prices, in the quote asset
 * @param step     the step of quantities, in the base asset
 * @param makerFee a part of the amount, such as 0.001; negative for a rebate
 * @param takerFee the same for the order that arrives second
 * @param maxPrice null to let the engine divide its range of numbers between prices and quantities
 */
public record Market(
    String base, String quote, BigDecimal tick, BigDecimal step, BigDecimal makerFee, BigDecimal takerFee, BigDecimal maxPrice) {
    /** A market with steps of 1 and without fees. */
    public static Market of(final String base, final String quote) {
        return new Market(base, quote, BigDecimal.ONE, BigDecimal.ONE, BigDecimal.ZERO, BigDecimal.ZERO, null);
    }

    /** Sets the step of prices. */
    public Market tick(final String amount) {
        return new Market(base, quote, Decimals.parse("tick", amount), step, makerFee, takerFee, maxPrice);
    }

    /** Sets the step of quantities. */
    public Market step(final String quantity) {
        return new Market(base, quote, tick, Decimals.parse("step", quantity), makerFee, takerFee, maxPrice);
    }

    /** Sets the fees. */
    public Market fees(final String maker, final String taker) {
        return new Market(base, quote, tick, step, Decimals.parse("fee", maker), Decimals.parse("fee", taker), maxPrice);
    }

    /** Sets the highest price. A lower one allows larger quantities. */
    public Market maxPrice(final String price) {
        return new Market(base, quote, tick, step, makerFee, takerFee, Decimals.parse("highest price", price));
    }

    /** Its name, such as {@code BTC_USD}. */
    public String symbol() {
        return base + '_' + quote;
    }
}
