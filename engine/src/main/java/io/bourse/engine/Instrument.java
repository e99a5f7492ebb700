package io.bourse.engine;

import io.bourse.engine.book.OrderBook;

/** An instrument: a base asset traded for a quote asset. Ids are 1, 2, 3 ... */
public final class Instrument {
    long symbol0;
    long symbol1;
    long tickQuoteUnits;
    long lotBaseUnits;
    long quoteUnitsPerTickLot;
    long minQuantityLots;
    long maxQuantityLots;
    long maxPriceTicks;
    long minNotional;
    long maxNotional;
    long lastTradePriceTicks;
    long lastTradeId;
    long tradeCount;
    /** A copy of {@link InstrumentTable#skippedTradeId}. */
    long skippedTradeId;
    long lastUpdateId;
    int instrumentId;
    int baseAssetId;
    int quoteAssetId;
    /** By fee tier of the maker. */
    final int[] makerFeesPpm = new int[Fees.TIERS];
    /** By fee tier of the taker. */
    final int[] takerFeesPpm = new int[Fees.TIERS];
    int priceRangeBasisPoints;
    int priceBandBasisPoints;
    int priceBandMode;
    long referencePriceTicks;
    long lastPreventedMatchId;
    long priceStepTicks = 1;
    long quantityStepLots = 1;
    int interruptionMs;
    ReferencePrice reference;
    /** The change that waits for its time; there is none while its effectiveNs is 0. */
    final InstrumentChange announced = new InstrumentChange();
    long auctionEndNs;
    /** When the indicative price of an auction is published next; 0: nothing has changed. */
    long indicationNs;
    /** It has never accepted an order. It is false if its snapshot did not say. */
    boolean isUnused;
    /** Its buyers pay their fees in the quote asset and lock them, see {@link Fees#isCoarse}. */
    boolean hasFeesInQuote;
    InstrumentState state;
    Clearing clearing;
    OrderBook book;
    StopBook stops;
    /** DAY orders of the current session; null if there are none yet. */
    DayOrders day;
    /** Whether the current command has changed its book. */
    boolean touched;

    Instrument() {
    }

    /** First word of the packed symbol. */
    public long symbol0() {
        return symbol0;
    }

    /** Second word of the packed symbol. */
    public long symbol1() {
        return symbol1;
    }

    /** Tick size: quote minor units per whole base unit. */
    public long tickQuoteUnits() {
        return tickQuoteUnits;
    }

    /** Lot size, base minor units. */
    public long lotBaseUnits() {
        return lotBaseUnits;
    }

    /** Quote minor units of one lot at one tick; at least 1. */
    public long quoteUnitsPerTickLot() {
        return quoteUnitsPerTickLot;
    }

    /** Minimum order quantity, lots. */
    public long minQuantityLots() {
        return minQuantityLots;
    }

    /** Maximum order quantity, lots. */
    public long maxQuantityLots() {
        return maxQuantityLots;
    }

    /** Maximum price, ticks. */
    public long maxPriceTicks() {
        return maxPriceTicks;
    }

    /** Minimum price x quantity, quote minor units. */
    public long minNotional() {
        return minNotional;
    }

    /** Maximum price x quantity, quote minor units. */
    public long maxNotional() {
        return maxNotional;
    }

    /** Price of the newest trade between different owners, ticks; 0 before the first. */
    public long lastTradePriceTicks() {
        return lastTradePriceTicks;
    }

    /** Id of the instrument: 1, 2, 3 ... */
    public int instrumentId() {
        return instrumentId;
    }

    /** Base asset: the asset that is traded. */
    public int baseAssetId() {
        return baseAssetId;
    }

    /** Quote asset: the asset in which prices are expressed. */
    public int quoteAssetId() {
        return quoteAssetId;
    }

    /** Maker fee of tier 0, parts per million of the amount received; negative: a rebate. */
    public int makerFeePpm() {
        return makerFeesPpm[0];
    }

    /** Taker fee of tier 0, parts per million of the amount received. */
    public int takerFeePpm() {
        return takerFeesPpm[0];
    }

    /** Price range of market orders: maximum distance from the reference price, basis points; 0: unlimited. */
    public int priceRangeBasisPoints() {
        return priceRangeBasisPoints;
    }

    /** Price band: maximum distance of a limit from the reference price, basis points; 0: unlimited. */
    public int priceBandBasisPoints() {
        return priceBandBasisPoints;
    }

    /** 0: a limit outside the band is rejected; 1: its unfilled part expires. */
    public int priceBandMode() {
        return priceBandMode;
    }

    /** Whether the price band refuses an order that enters the market with this limit now. */
    public boolean refusesLimit(final long priceTicks) {
        return priceBandMode == PriceBand.REJECT && PriceBand.isOutside(this, priceTicks);
    }

    /** Reference price of the band before the first trade, ticks; 0: no band until then. */
    public long referencePriceTicks() {
        return referencePriceTicks;
    }

    /** Current value of a rule. */
    public long rule(final InstrumentRule rule) {
        return switch (rule) {
            case PRICE_STEP_TICKS -> priceStepTicks;
            case QUANTITY_STEP_LOTS -> quantityStepLots;
            case MIN_QUANTITY_LOTS -> minQuantityLots;
            case MAX_QUANTITY_LOTS -> maxQuantityLots;
            case MIN_NOTIONAL -> minNotional;
            case MAX_NOTIONAL -> maxNotional;
            case MAKER_FEE_PPM -> makerFeePpm();
            case TAKER_FEE_PPM -> takerFeePpm();
            case PRICE_RANGE_BASIS_POINTS -> priceRangeBasisPoints;
            case PRICE_BAND_BASIS_POINTS -> priceBandBasisPoints;
            case PRICE_BAND_MODE -> priceBandMode;
            case REFERENCE_WINDOW_MS -> reference.windowMs;
            case INTERRUPTION_MS -> interruptionMs;
        };
    }

    /** The announced change, with {@link InstrumentChange#KEEP} for rules that stay; null: none. Read only. */
    public InstrumentChange announcedChange() {
        return announced.effectiveNs == 0 ? null : announced;
    }

    /** When a volatility interruption ends, ns since the epoch; 0: there is none. */
    public long auctionEndNs() {
        return auctionEndNs;
    }

    /** Another window starts a new average from the current reference price. */
    void referenceWindow(final int windowMs) {
        if (windowMs != reference.windowMs) {
            reference.restart(PriceBand.reference(this));
            reference.windowMs = windowMs;
        }
    }

    /** Current state. */
    public InstrumentState state() {
        return state;
    }

    /** Id of the newest trade; 0 before the first. */
    public long lastTradeId() {
        return lastTradeId;
    }

    /** Id of the newest book delta; 0 before the first. */
    public long lastUpdateId() {
        return lastUpdateId;
    }

    long nextTradeId() {
        tradeCount++;
        lastTradeId = Math.max(lastTradeId, skippedTradeId) + 1;
        return lastTradeId;
    }

    long nextUpdateId() {
        lastUpdateId = Math.max(lastUpdateId, skippedTradeId) + 1;
        return lastUpdateId;
    }

    long nextPreventedMatchId() {
        lastPreventedMatchId = Math.max(lastPreventedMatchId, skippedTradeId) + 1;
        return lastPreventedMatchId;
    }

    /** The price that a stop with these flags watches; 0 if there is none yet. */
    long watchedTicks(final int flags) {
        return OrderFlags.triggersOnMark(flags) ? reference.ticks() : lastTradePriceTicks;
    }
}
