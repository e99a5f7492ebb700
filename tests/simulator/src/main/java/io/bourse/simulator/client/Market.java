package io.bourse.simulator.client;

import com.fasterxml.jackson.annotation.JsonValue;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/** The markets of the simulated exchange. Their assets have six decimals, a tick is 0.01 and a lot is 0.001. */
public enum Market {
    SOL_USDC, ETH_USDC, PERPETUAL;

    /** The symbols of the assets. The id of each is its index plus one. */
    public static final List<String> ASSETS = List.of("USDC", "SOL", "ETH");
    /** The id of the asset in which all markets are priced. */
    public static final int QUOTE_ASSET_ID = 1;
    /** The decimals of every asset. */
    public static final int DECIMALS = 6;
    /** Minor units of the quote asset in a tick. */
    public static final long TICK_UNITS = 10_000;
    /** Minor units of the base asset in a lot. */
    public static final long LOT_UNITS = 1_000;
    /** The value of a lot at a price of one tick, in minor units of the quote asset. */
    static final long TICK_LOT_UNITS = 10;

    private static final int PRICE_DECIMALS = 2;
    private static final int QUANTITY_DECIMALS = 3;

    /** The id of the instrument. */
    public int id() {
        return ordinal() + 1;
    }

    /** The id of its base asset. */
    public int baseAssetId() {
        return this == PERPETUAL ? SOL_USDC.baseAssetId() : id() + 1;
    }

    @Override
    @JsonValue
    public String toString() {
        return this == PERPETUAL ? "SOL_USDC-PERP" : name();
    }

    String compactSymbol() {
        return toString().replace("_", "");
    }

    static Market of(final Facts order) {
        return of((int) order.number(Fact.MARKET));
    }

    static Market of(final int id) {
        return values()[id - 1];
    }

    static Market of(final String symbol) {
        return Stream.of(values()).filter(market -> market.compactSymbol().equals(symbol.replace("_", ""))).findFirst()
            .orElseThrow();
    }

    static String price(final long ticks) {
        return BigDecimal.valueOf(ticks, PRICE_DECIMALS).toPlainString();
    }

    static String quantity(final long lots) {
        return BigDecimal.valueOf(lots, QUANTITY_DECIMALS).toPlainString();
    }

    static String amount(final long units) {
        return BigDecimal.valueOf(units, DECIMALS).toPlainString();
    }

    /** The ticks of a price; null for null. */
    static Long ticks(final String price) {
        return parse(price, PRICE_DECIMALS);
    }

    /** The lots of a quantity; null for null. */
    static Long lots(final String quantity) {
        return parse(quantity, QUANTITY_DECIMALS);
    }

    /** The minor units of an amount; null for null. */
    static Long units(final String amount) {
        return parse(amount, DECIMALS);
    }

    private static Long parse(final String text, final int decimals) {
        return text == null ? null : new BigDecimal(text).movePointRight(decimals).longValueExact();
    }
}
