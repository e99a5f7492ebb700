package io.bourse.client;

import io.bourse.schema.AuctionIndicatedDecoder;
import io.bourse.schema.InstrumentChangedDecoder;
import io.bourse.schema.InstrumentDefinedDecoder;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.MarketSnapshotInstrumentDecoder;
import io.bourse.wire.PackedAscii;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * An instrument. Converts ticks and lots to decimal strings and back; no other class does this.
 *
 * @param instrumentId          from 1
 * @param symbol                such as SOL_USDC
 * @param base                  asset that is traded
 * @param quote                 asset in which prices are expressed
 * @param tickQuoteUnits        unit of prices: price of one whole base unit, in quote minor units
 * @param lotBaseUnits          unit of quantities, in base minor units
 * @param quoteUnitsPerTickLot  quote amount of one lot at one tick, in quote minor units
 * @param maxPriceTicks         highest limit price
 * @param state                 trading state
 * @param rules                 what an operator can change; a missing step is 1, any other missing rule 0
 * @param announcement          rules that take effect later; null for none
 * @param auction               indicative result of the current auction; null for none
 */
public record Instrument(
    int instrumentId,
    String symbol,
    Asset base,
    Asset quote,
    long tickQuoteUnits,
    long lotBaseUnits,
    long quoteUnitsPerTickLot,
    long maxPriceTicks,
    InstrumentState state,
    Map<InstrumentRule, Long> rules,
    Announcement announcement, Auction auction) {

    /** The end of the symbol of every perpetual. The members allow no hyphen in the symbol of a spot market. */
    public static final String PERPETUAL_SUFFIX = "-PERP";

    /** Rules that take effect at a time, in ns since the epoch. */
    public record Announcement(long effectiveNs, Map<InstrumentRule, Long> rules) {
    }

    /**
     * The result of an auction if it ended now; price and quantities are 0 if nothing would trade.
     *
     * @param surplusLots unmatched quantity at that price; positive for buyers
     * @param endNs       ns since the epoch; 0 if the operator ends the auction
     */
    public record Auction(long priceTicks, long quantityLots, long surplusLots, long endNs) {
    }

    /** Completes and copies the rules. */
    public Instrument {
        final Map<InstrumentRule, Long> all = new EnumMap<>(InstrumentRule.class);
        for (final InstrumentRule rule : InstrumentRule.values()) {
            final boolean isStep = rule == InstrumentRule.PRICE_STEP_TICKS || rule == InstrumentRule.QUANTITY_STEP_LOTS;
            all.put(rule, rules.getOrDefault(rule, isStep ? 1L : 0L));
        }
        rules = Collections.unmodifiableMap(all);
    }

    /** The instrument that an event defines. */
    public static Instrument of(final InstrumentDefinedDecoder event, final Asset base, final Asset quote) {
        final Map<InstrumentRule, Long> rules = new EnumMap<>(InstrumentRule.class);
        rules.put(InstrumentRule.MIN_QUANTITY_LOTS, event.minQuantityLots());
        rules.put(InstrumentRule.MAX_QUANTITY_LOTS, event.maxQuantityLots());
        rules.put(InstrumentRule.MIN_NOTIONAL, event.minNotional());
        rules.put(InstrumentRule.MAX_NOTIONAL, event.maxNotional());
        rules.put(InstrumentRule.MAKER_FEE_PPM, (long) event.makerFeePpm());
        rules.put(InstrumentRule.TAKER_FEE_PPM, (long) event.takerFeePpm());
        rules.put(InstrumentRule.PRICE_RANGE_BASIS_POINTS, (long) event.priceRangeBasisPoints());
        if (event.actingVersion() >= InstrumentDefinedDecoder.priceBandModeSinceVersion()) {
            rules.put(InstrumentRule.PRICE_BAND_BASIS_POINTS, (long) event.priceBandBasisPoints());
            rules.put(InstrumentRule.PRICE_BAND_MODE, (long) event.priceBandMode());
        }
        if (event.actingVersion() >= InstrumentDefinedDecoder.referenceWindowMsSinceVersion()) {
            rules.put(InstrumentRule.REFERENCE_WINDOW_MS, (long) event.referenceWindowMs());
        }
        return new Instrument(event.instrumentId(), PackedAscii.unpack(event.symbol().word0(), event.symbol().word1()),
            base, quote, event.tickQuoteUnits(), event.lotBaseUnits(), event.quoteUnitsPerTickLot(), event.maxPriceTicks(),
            event.state(), rules, null, null);
    }

    /** The instrument in a market snapshot. */
    public static Instrument ofSnapshot(final MarketSnapshotInstrumentDecoder event, final Asset base, final Asset quote) {
        final Announcement announcement =
            event.announcedNs() == 0 ? null
                : new Announcement(event.announcedNs(), InstrumentRule.decode(event.announcedRules()));
        return new Instrument(event.instrumentId(), PackedAscii.unpack(event.symbol().word0(), event.symbol().word1()), base,
            quote,
            event.tickQuoteUnits(), event.lotBaseUnits(), event.quoteUnitsPerTickLot(), event.maxPriceTicks(), event.state(),
            InstrumentRule.decode(event.rules()), announcement, null);
    }

    /** See {@link InstrumentRule#PRICE_STEP_TICKS}. */
    public long priceStepTicks() {
        return rules.get(InstrumentRule.PRICE_STEP_TICKS);
    }

    /** Whether it is a perpetual future instead of a spot market. */
    public boolean isPerpetual() {
        return symbol.endsWith(PERPETUAL_SUFFIX);
    }

    /** See {@link InstrumentRule#QUANTITY_STEP_LOTS}. */
    public long quantityStepLots() {
        return rules.get(InstrumentRule.QUANTITY_STEP_LOTS);
    }

    /** See {@link InstrumentRule#MIN_QUANTITY_LOTS}. */
    public long minQuantityLots() {
        return rules.get(InstrumentRule.MIN_QUANTITY_LOTS);
    }

    /** See {@link InstrumentRule#MAX_QUANTITY_LOTS}. */
    public long maxQuantityLots() {
        return rules.get(InstrumentRule.MAX_QUANTITY_LOTS);
    }

    /** See {@link InstrumentRule#MIN_NOTIONAL}. */
    public long minNotional() {
        return rules.get(InstrumentRule.MIN_NOTIONAL);
    }

    /** See {@link InstrumentRule#MAX_NOTIONAL}. */
    public long maxNotional() {
        return rules.get(InstrumentRule.MAX_NOTIONAL);
    }

    /** See {@link InstrumentRule#MAKER_FEE_PPM}. */
    public int makerFeePpm() {
        return rules.get(InstrumentRule.MAKER_FEE_PPM).intValue();
    }

    /** See {@link InstrumentRule#TAKER_FEE_PPM}. */
    public int takerFeePpm() {
        return rules.get(InstrumentRule.TAKER_FEE_PPM).intValue();
    }

    /** See {@link InstrumentRule#PRICE_RANGE_BASIS_POINTS}. */
    public int priceRangeBasisPoints() {
        return rules.get(InstrumentRule.PRICE_RANGE_BASIS_POINTS).intValue();
    }

    /** The asset of a fee. Trades from before schema version 2 have no id above 0: their fee is in the asset received. */
    public Asset feeAsset(final int feeAssetId, final boolean isBuyer) {
        return (feeAssetId > 0 ? feeAssetId == base.assetId() : isBuyer) ? base : quote;
    }

    /** Formats ticks as a decimal price. */
    public String priceText(final long ticks) {
        return productText(quote, ticks, tickQuoteUnits);
    }

    /** Formats lots as a decimal quantity of the base asset. */
    public String quantityText(final long lots) {
        return productText(base, lots, lotBaseUnits);
    }

    /** Formats quote minor units as a decimal amount. */
    public String quoteText(final long units) {
        return quote.amountText(units);
    }

    /** The tick size as a decimal price. */
    public String tickSizeText() {
        return priceText(priceStepTicks());
    }

    /** The lot size as a decimal quantity. */
    public String stepSizeText() {
        return quantityText(quantityStepLots());
    }

    /**
     * Parses a decimal price into ticks.
     *
     * @throws NumberFormatException if the text is not a plain decimal number, does not fit, or is not a multiple of the tick
     *                               size
     */
    public long parsePrice(final String text) {
        return onGrid(text, quote.parseAmount(text), tickQuoteUnits, "tick size", this::tickSizeText);
    }

    /**
     * Parses a decimal quantity of the base asset into lots.
     *
     * @throws NumberFormatException if the text is not a plain decimal number, does not fit, or is not a multiple of the lot
     *                               size
     */
    public long parseQuantity(final String text) {
        return onGrid(text, base.parseAmount(text), lotBaseUnits, "step size", this::stepSizeText);
    }

    /** Returns a copy with another state. */
    public Instrument withState(final InstrumentState newState) {
        return with(newState, rules, newState == InstrumentState.DELISTED ? null : announcement,
            newState == InstrumentState.AUCTION ? auction : null);
    }

    /** Returns a copy with other rates of fee tier 0, the default tier. */
    public Instrument withFees(final int newMakerFeePpm, final int newTakerFeePpm) {
        final Map<InstrumentRule, Long> newRules = new EnumMap<>(rules);
        newRules.put(InstrumentRule.MAKER_FEE_PPM, (long) newMakerFeePpm);
        newRules.put(InstrumentRule.TAKER_FEE_PPM, (long) newTakerFeePpm);
        return with(state, newRules, announcement, auction);
    }

    /** Returns a copy with rules that are announced or have taken effect. */
    public Instrument withChange(final InstrumentChangedDecoder event) {
        final Map<InstrumentRule, Long> newRules = InstrumentRule.decode(event.rules());
        return event.isEffective() == 1 ? with(state, newRules, null, auction)
            : with(state, rules, new Announcement(event.effectiveNs(), newRules), auction);
    }

    /** Returns a copy with another maximum price. */
    public Instrument withMaxPrice(final long newMaxPriceTicks) {
        return new Instrument(instrumentId, symbol, base, quote, tickQuoteUnits, lotBaseUnits, quoteUnitsPerTickLot,
            newMaxPriceTicks, state, rules, announcement, auction);
    }

    /** Returns a copy with the indicative result of its auction. */
    public Instrument withAuction(final AuctionIndicatedDecoder event) {
        return with(state, rules, announcement,
            new Auction(event.priceTicks(), event.quantityLots(), event.surplusLots(), event.endNs()));
    }

    private Instrument with(
        final InstrumentState newState, final Map<InstrumentRule, Long> newRules, final Announcement newAnnouncement,
        final Auction newAuction) {
        return new Instrument(instrumentId, symbol, base, quote, tickQuoteUnits, lotBaseUnits, quoteUnitsPerTickLot,
            maxPriceTicks, newState, newRules, newAnnouncement, newAuction);
    }

    /** The total of a price level or of a bar may exceed a long in minor units. */
    private static String productText(final Asset asset, final long count, final long unitsEach) {
        final long low = count * unitsEach;
        return Math.multiplyHigh(count, unitsEach) == low >> 63 ? asset.amountText(low) :
            Decimals.format(BigDecimal.valueOf(count, asset.decimals()).multiply(BigDecimal.valueOf(unitsEach)));
    }

    private static long onGrid(
        final String text, final long units, final long step, final String stepName, final Supplier<String> stepText) {
        if (units % step != 0) {
            throw new NumberFormatException(text + " is not a multiple of the " + stepName + " " + stepText.get());
        }
        return units / step;
    }
}
