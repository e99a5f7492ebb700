package io.bourse.deploy.demo;

import io.bourse.client.Decimals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A market of the demonstration.
 *
 * @param symbol             symbol, such as SOL_USDC
 * @param base               symbol of the base asset
 * @param quote              symbol of the quote asset
 * @param priceDecimals      decimals of the price: a tick is 10^-priceDecimals
 * @param quantityDecimals   decimals of the quantity: a lot is 10^-quantityDecimals
 * @param startTicks         start of the random walk, to which it reverts
 * @param quantityLotsMax    maximum quantity that the bot quotes
 * @param definition         fields of {@code POST /api/v1/admin/markets} other than symbol and assets, as decimal texts
 */
public record DemoMarket(
    String symbol,
    String base,
    String quote,
    int priceDecimals,
    int quantityDecimals,
    long startTicks,
    int quantityLotsMax,
    Map<String, String> definition) {

    /** Decimals of each asset. */
    public static final Map<String, Integer> ASSETS = Map.of("SOL", 9, "BTC", 8, "ETH", 9, "USDC", 6, "USDT", 8);

    /** The perpetual. Its definition has the fields of {@code POST /api/v1/admin/perpetuals}. */
    public static final DemoMarket PERPETUAL = new DemoMarket("BTC_USDC-PERP", "BTC", "USDC", 1, 3, 950_000, 500, Map.of(
        "base", "BTC", "quote", "USDC", "tick_size", "0.1", "step_size", "0.001", "price", "95000", "source_weights", "1",
        "resume_ms", "0", "maker_fee_ppm", "200", "taker_fee_ppm", "500", "price_band_bps", "5000"));

    private static final int MAKER_FEE_PPM = 200;
    private static final int TAKER_FEE_PPM = 500;
    private static final int PRICE_RANGE_BASIS_POINTS = 1_000;
    private static final int PRICE_BAND_BASIS_POINTS = 5_000;

    /** The spot markets of the demonstration. */
    public static List<DemoMarket> all() {
        return List.of(
            market("SOL", "USDC", 2, 3, 15_000, 20_000, "100000", "100000"),
            withBand(market("BTC", "USDT", 2, 5, 9_500_000, 50_000, "1000", "10000000")),
            withBand(market("ETH", "USDT", 2, 4, 330_000, 60_000, "10000", "1000000")));
    }

    /** Adds a price band. SOL_USDC has none: recorded order flows are replayed there and must trade at the recorded prices. */
    private static DemoMarket withBand(final DemoMarket market) {
        final Map<String, String> definition = new HashMap<>(market.definition);
        definition.put("price_band_bps", Integer.toString(PRICE_BAND_BASIS_POINTS));
        definition.put("reference_price", Decimals.format(market.startTicks, market.priceDecimals));
        return new DemoMarket(market.symbol, market.base, market.quote, market.priceDecimals, market.quantityDecimals,
            market.startTicks, market.quantityLotsMax, Map.copyOf(definition));
    }

    private static DemoMarket market(
        final String base,
        final String quote,
        final int priceDecimals,
        final int quantityDecimals,
        final long startTicks,
        final int quantityLotsMax,
        final String maxQuantity,
        final String maxPrice) {
        return new DemoMarket(base + "_" + quote, base, quote, priceDecimals, quantityDecimals, startTicks, quantityLotsMax,
            Map.ofEntries(
                Map.entry("tick_size", one(priceDecimals)),
                Map.entry("step_size", one(quantityDecimals)),
                Map.entry("min_quantity", one(quantityDecimals)),
                Map.entry("max_quantity", maxQuantity),
                Map.entry("max_price", maxPrice),
                Map.entry("min_notional", "0.00001"),
                Map.entry("max_notional", "1000000000"),
                Map.entry("maker_fee_ppm", Integer.toString(MAKER_FEE_PPM)),
                Map.entry("taker_fee_ppm", Integer.toString(TAKER_FEE_PPM)),
                Map.entry("price_range_bps", Integer.toString(PRICE_RANGE_BASIS_POINTS)),
                Map.entry("price_band_bps", "0"),
                Map.entry("state", "TRADING")));
    }

    private static String one(final int decimals) {
        return "0." + "0".repeat(decimals - 1) + "1";
    }
}
