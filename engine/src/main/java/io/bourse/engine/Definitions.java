package io.bourse.engine;

import java.util.Arrays;

/** Commands of the operator that define and remove assets and instruments. */
class Definitions {
    private static final int DECIMALS_MAX = 18;

    private final EngineListener listener;
    private final Ledger ledger;
    private final InstrumentTable instruments;

    Definitions(final EngineListener listener, final Ledger ledger, final InstrumentTable instruments) {
        this.listener = listener;
        this.ledger = ledger;
        this.instruments = instruments;
    }

    RejectReason defineAsset(final long symbol0, final long symbol1, final int decimals, final CommandResult result) {
        if (!PackedText.isSymbol(symbol0, symbol1) || decimals < 0 || decimals > DECIMALS_MAX) {
            return RejectReason.INVALID_DEFINITION;
        }
        final Asset same = ledger.assetBySymbol(symbol0, symbol1);
        if (same != null) {
            result.subjectId = same.assetId;
            return RejectReason.DUPLICATE_SYMBOL;
        }
        if (ledger.isFullOfAssets()) {
            return RejectReason.LIMIT_REACHED;
        }
        final Asset asset = ledger.addAsset(symbol0, symbol1, decimals);
        result.subjectId = asset.assetId;
        listener.onAssetDefined(asset);
        return null;
    }

    RejectReason defineInstrument(final InstrumentDefinition definition, final CommandResult result) {
        if (!PackedText.isSymbol(definition.symbol0, definition.symbol1)) {
            return RejectReason.INVALID_DEFINITION;
        }
        return define(definition, instruments.spot, result);
    }

    /** Defines an instrument whose symbol has been checked. */
    RejectReason define(final InstrumentDefinition definition, final Clearing clearing, final CommandResult result) {
        final Asset base = ledger.asset(definition.baseAssetId);
        if (base == null || ledger.asset(definition.quoteAssetId) == null) {
            return RejectReason.UNKNOWN_ASSET;
        }
        final long quoteUnitsPerTickLot = quoteUnitsPerTickLot(definition, base.decimals);
        if (!isConsistent(definition) || quoteUnitsPerTickLot < 1 || !fits(definition, quoteUnitsPerTickLot)) {
            return RejectReason.INVALID_DEFINITION;
        }
        if (!isFunded(definition)) {
            return RejectReason.UNFUNDED_REBATE;
        }
        final InstrumentState state = InstrumentState.of(definition.initialState);
        if (state == null || state == InstrumentState.DELISTED) {
            return RejectReason.INVALID_STATE;
        }
        final Instrument same = instruments.bySymbol(definition.symbol0, definition.symbol1);
        if (same != null) {
            result.subjectId = same.instrumentId;
            return RejectReason.DUPLICATE_SYMBOL;
        }
        if (instruments.isFull()) {
            return RejectReason.LIMIT_REACHED;
        }
        final Instrument instrument = instrumentOf(definition, quoteUnitsPerTickLot, state);
        if (!clearing.allows(instrument, instrument.maxPriceTicks, instrument.maxQuantityLots)) {
            return RejectReason.OVERFLOW;
        }
        instrument.isUnused = true;
        instrument.hasFeesInQuote = clearing == instruments.spot && needsFeesInQuote(definition, base);
        instruments.add(instrument);
        instrument.referenceWindow(definition.referenceWindowMs);
        result.subjectId = instrument.instrumentId;
        listener.onInstrumentDefined(instrument);
        return null;
    }

    RejectReason removeAsset(final int assetId, final CommandResult result) {
        final Asset asset = ledger.asset(assetId);
        if (asset == null) {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (asset.depositsTotal != 0 || instruments.trades(assetId)) {
            return RejectReason.INVALID_STATE;
        }
        ledger.removeAsset(asset);
        result.subjectId = assetId;
        listener.onAssetRemoved(asset);
        return null;
    }

    RejectReason removeInstrument(final int instrumentId, final CommandResult result) {
        final Instrument instrument = instruments.get(instrumentId);
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!instrument.isUnused) {
            return RejectReason.INVALID_STATE;
        }
        final boolean isReleased = instrument.clearing.remove(instrument);
        if (!isReleased) {
            return RejectReason.INVALID_STATE;
        }
        instruments.remove(instrument);
        result.subjectId = instrumentId;
        listener.onInstrumentRemoved(instrument);
        return null;
    }

    boolean needsFeesInQuote(final InstrumentDefinition definition, final Asset base) {
        return !definition.hasUnsafeFeesInBase && Fees.isCoarse(base, definition.lotBaseUnits);
    }

    /** Whether the taker's fee pays for the maker's rebate. */
    boolean isFunded(final InstrumentDefinition definition) {
        return definition.makerFeePpm + definition.takerFeePpm >= 0;
    }

    /** Quote minor units of one lot at one tick; 0 if that is not a whole number or does not fit. */
    private static long quoteUnitsPerTickLot(final InstrumentDefinition definition, final int baseDecimals) {
        long baseUnit = 1;
        for (int i = 0; i < baseDecimals; i++) {
            baseUnit *= 10;
        }
        final long product = ExactMath.of(definition.tickQuoteUnits, definition.lotBaseUnits);
        return product < 0 || product % baseUnit != 0 ? 0 : product / baseUnit;
    }

    private static boolean isConsistent(final InstrumentDefinition definition) {
        return definition.baseAssetId != definition.quoteAssetId &&
            definition.minQuantityLots >= 1 && definition.maxQuantityLots >= definition.minQuantityLots &&
            definition.maxPriceTicks >= 1 &&
            definition.minNotional >= 0 && definition.maxNotional >= Math.max(1, definition.minNotional) &&
            Fees.isMakerRate(definition.makerFeePpm) && Fees.isTakerRate(definition.takerFeePpm) &&
            InstrumentRule.PRICE_RANGE_BASIS_POINTS.allows(definition.priceRangeBasisPoints) &&
            InstrumentRule.PRICE_BAND_BASIS_POINTS.allows(definition.priceBandBasisPoints) &&
            InstrumentRule.PRICE_BAND_MODE.allows(definition.priceBandMode) &&
            InstrumentRule.REFERENCE_WINDOW_MS.allows(definition.referenceWindowMs) &&
            definition.referencePriceTicks >= 0 && definition.referencePriceTicks <= definition.maxPriceTicks;
    }

    private static boolean fits(final InstrumentDefinition definition, final long quoteUnitsPerTickLot) {
        return ExactMath.of(definition.maxPriceTicks, definition.maxQuantityLots, quoteUnitsPerTickLot) > 0 &&
            ExactMath.of(definition.maxPriceTicks, definition.tickQuoteUnits) > 0 &&
            ExactMath.of(definition.maxQuantityLots, definition.lotBaseUnits) > 0;
    }

    private static Instrument instrumentOf(
        final InstrumentDefinition definition, final long quoteUnitsPerTickLot, final InstrumentState state) {
        final Instrument instrument = new Instrument();
        instrument.symbol0 = definition.symbol0;
        instrument.symbol1 = definition.symbol1;
        instrument.tickQuoteUnits = definition.tickQuoteUnits;
        instrument.lotBaseUnits = definition.lotBaseUnits;
        instrument.quoteUnitsPerTickLot = quoteUnitsPerTickLot;
        instrument.minQuantityLots = definition.minQuantityLots;
        instrument.maxQuantityLots = definition.maxQuantityLots;
        instrument.maxPriceTicks = definition.maxPriceTicks;
        instrument.minNotional = definition.minNotional;
        instrument.maxNotional = definition.maxNotional;
        instrument.baseAssetId = definition.baseAssetId;
        instrument.quoteAssetId = definition.quoteAssetId;
        Arrays.fill(instrument.makerFeesPpm, definition.makerFeePpm);
        Arrays.fill(instrument.takerFeesPpm, definition.takerFeePpm);
        instrument.priceRangeBasisPoints = definition.priceRangeBasisPoints;
        instrument.priceBandBasisPoints = definition.priceBandBasisPoints;
        instrument.priceBandMode = definition.priceBandMode;
        instrument.referencePriceTicks = definition.referencePriceTicks;
        instrument.state = state;
        return instrument;
    }
}
