package io.bourse.engine;

/** Definition of an instrument, not validated; units as in the schema. Reused by the caller. */
public final class InstrumentDefinition {
    public long symbol0;
    public long symbol1;
    public long tickQuoteUnits;
    public long lotBaseUnits;
    public long minQuantityLots;
    public long maxQuantityLots;
    public long maxPriceTicks;
    public long minNotional;
    public long maxNotional;
    public int baseAssetId;
    public int quoteAssetId;
    public int makerFeePpm;
    public int takerFeePpm;
    public int priceRangeBasisPoints;
    public int priceBandBasisPoints;
    /** 0: a limit outside the band is rejected; 1: its unfilled part expires. */
    public int priceBandMode;
    /** Reference price of the band before the first trade, ticks; 0: no band until then. */
    public long referencePriceTicks;
    /** Time over which the reference price is averaged, at most an hour; 0: it is the last trade price. */
    public int referenceWindowMs;
    /** Lets buyers pay their fees in the base asset even where rounding them up can take much of what they buy. */
    public boolean hasUnsafeFeesInBase;
    /** {@link InstrumentState} code. */
    public int initialState;
}
