package io.bourse.engine;

/** A minimal market for tests: base asset 1, quote asset 2, no fees and no bands. */
final class PlainMarket {
    private PlainMarket() {
    }

    /** Returns a mutable definition in state TRADING, with a tick size, lot size and minimum quantity of 1. */
    static InstrumentDefinition definition(final long symbol, final long maxQuantityLots, final long maxPriceTicks) {
        final InstrumentDefinition definition = new InstrumentDefinition();
        definition.symbol0 = symbol;
        definition.baseAssetId = 1;
        definition.quoteAssetId = 2;
        definition.tickQuoteUnits = 1;
        definition.lotBaseUnits = 1;
        definition.minQuantityLots = 1;
        definition.maxQuantityLots = maxQuantityLots;
        definition.maxPriceTicks = maxPriceTicks;
        definition.maxNotional = Long.MAX_VALUE;
        definition.initialState = InstrumentState.TRADING.code();
        return definition;
    }
}
