package io.bourse.service;

import io.bourse.engine.Asset;
import io.bourse.engine.Instrument;
import io.bourse.engine.InstrumentChange;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.MarketSnapshotAssetEncoder;
import io.bourse.schema.MarketSnapshotInstrumentEncoder;

/** Encodes assets and instruments for market snapshots and pieces. */
final class MarketDefinitions {
    private MarketDefinitions() {
    }

    static void encode(final Asset asset, final MarketSnapshotAssetEncoder encoder) {
        encoder.symbol().word0(asset.symbol0()).word1(asset.symbol1());
        encoder.assetId(asset.assetId()).decimals(asset.decimals());
    }

    static void encode(final Instrument instrument, final MarketSnapshotInstrumentEncoder encoder) {
        encoder.symbol().word0(instrument.symbol0()).word1(instrument.symbol1());
        encoder
            .tickQuoteUnits(instrument.tickQuoteUnits())
            .lotBaseUnits(instrument.lotBaseUnits())
            .quoteUnitsPerTickLot(instrument.quoteUnitsPerTickLot())
            .minQuantityLots(instrument.minQuantityLots())
            .maxQuantityLots(instrument.maxQuantityLots())
            .maxPriceTicks(instrument.maxPriceTicks())
            .minNotional(instrument.minNotional())
            .maxNotional(instrument.maxNotional())
            .updateId(instrument.lastUpdateId())
            .instrumentId(instrument.instrumentId())
            .baseAssetId(instrument.baseAssetId())
            .quoteAssetId(instrument.quoteAssetId())
            .makerFeePpm(instrument.makerFeePpm())
            .takerFeePpm(instrument.takerFeePpm())
            .priceRangeBasisPoints(instrument.priceRangeBasisPoints())
            .state(InstrumentState.get((short) instrument.state().code()));
        InstrumentRules.encode(instrument::rule, encoder.rules());
        final InstrumentChange announced = instrument.announcedChange();
        InstrumentRules.encode(rule -> announced == null || announced.get(rule) == InstrumentChange.KEEP
            ? instrument.rule(rule) : announced.get(rule), encoder.announcedRules());
        encoder.announcedNs(announced == null ? 0 : announced.effectiveNs);
    }
}
