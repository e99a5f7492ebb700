package io.bourse.engine;

import static io.bourse.engine.RecordReader.require;

/** The records of instruments and of their announced changes. */
final class MarketRecords implements StatePart {
    private final InstrumentTable instruments;
    private final Ledger ledger;

    MarketRecords(final InstrumentTable instruments, final Ledger ledger) {
        this.instruments = instruments;
        this.ledger = ledger;
    }

    @Override
    public void write(final RecordKind kind, final StateVisitor visitor) {
        switch (kind) {
            case INSTRUMENT -> writeInstruments(visitor);
            case INSTRUMENT_CHANGE -> writeInstrumentChanges(visitor);
            default -> throw new IllegalArgumentException("kind=" + kind);
        }
    }

    @Override
    public void read(final RecordKind kind, final RecordReader in) {
        switch (kind) {
            case INSTRUMENT -> readInstrument(in);
            case INSTRUMENT_CHANGE -> readInstrumentChange(in);
            default -> throw new IllegalArgumentException("kind=" + kind);
        }
    }

    @Override
    public void sample(final long round, final StateVisitor visitor) {
        final int count = instruments.count();
        for (int i = Sampling.DEFINITIONS.first(round, count); i < count; i += Sampling.DEFINITIONS.stride(count)) {
            final Instrument instrument = instruments.get(i + 1);
            if (instrument != null) {
                writeInstrument(instrument, visitor);
                writeInstrumentChange(instrument, visitor);
            }
        }
    }

    @Override
    public long recordCount() {
        return instruments.count();
    }

    private void writeInstruments(final StateVisitor visitor) {
        for (final Instrument instrument : instruments.listed()) {
            writeInstrument(instrument, visitor);
        }
    }

    private void writeInstrument(final Instrument instrument, final StateVisitor visitor) {
        visitor.record(RecordKind.INSTRUMENT);
        visitor.field("instrumentId", instrument.instrumentId);
        visitor.field("symbol0", instrument.symbol0);
        visitor.field("symbol1", instrument.symbol1);
        visitor.field("baseAssetId", instrument.baseAssetId);
        visitor.field("quoteAssetId", instrument.quoteAssetId);
        visitor.field("tickQuoteUnits", instrument.tickQuoteUnits);
        visitor.field("lotBaseUnits", instrument.lotBaseUnits);
        visitor.field("quoteUnitsPerTickLot", instrument.quoteUnitsPerTickLot);
        visitor.field("minQuantityLots", instrument.minQuantityLots);
        visitor.field("maxQuantityLots", instrument.maxQuantityLots);
        visitor.field("maxPriceTicks", instrument.maxPriceTicks);
        visitor.field("minNotional", instrument.minNotional);
        visitor.field("maxNotional", instrument.maxNotional);
        for (int tier = 0; tier < Fees.TIERS; tier++) {
            visitor.field("makerFeePpm", instrument.makerFeesPpm[tier]);
            visitor.field("takerFeePpm", instrument.takerFeesPpm[tier]);
        }
        visitor.field("priceRangeBasisPoints", instrument.priceRangeBasisPoints);
        visitor.field("priceBandBasisPoints", instrument.priceBandBasisPoints);
        visitor.field("priceBandMode", instrument.priceBandMode);
        visitor.field("referencePriceTicks", instrument.referencePriceTicks);
        visitor.field("state", instrument.state.code());
        visitor.field("lastTradePriceTicks", instrument.lastTradePriceTicks);
        visitor.field("lastTradeId", instrument.lastTradeId);
        visitor.field("lastUpdateId", instrument.lastUpdateId);
        visitor.field("lastPreventedMatchId", instrument.lastPreventedMatchId);
        visitor.field("priceStepTicks", instrument.priceStepTicks);
        visitor.field("quantityStepLots", instrument.quantityStepLots);
        visitor.field("interruptionMs", instrument.interruptionMs);
        visitor.field("auctionEndNs", instrument.auctionEndNs);
        visitor.field("indicationNs", instrument.indicationNs);
        visitor.field("referenceWindowMs", instrument.reference.windowMs);
        visitor.field("referenceLastTicks", instrument.reference.lastTicks);
        visitor.field("referenceWindowTicks", instrument.reference.windowTicks);
        visitor.field("referenceStartMs", instrument.reference.startMs);
        visitor.field("referenceSummedMs", instrument.reference.summedMs);
        visitor.field("referenceSumQuotient", instrument.reference.sumQuotient);
        visitor.field("referenceSumRemainder", instrument.reference.sumRemainder);
        visitor.field("isUnused", instrument.isUnused ? 1 : 0);
        visitor.field("tradeCount", instrument.tradeCount);
        if (instrument.hasFeesInQuote) {
            visitor.field("hasFeesInQuote", 1);
        }
    }

    private void readInstrument(final RecordReader in) {
        require(!instruments.isFull(), "more instruments than the limit");
        final int instrumentId = in.nextInt();
        instruments.skipIds(Math.max(1, Math.min(instrumentId, in.lastInstrumentId)) - 1);
        final Instrument instrument = new Instrument();
        instrument.symbol0 = in.next();
        instrument.symbol1 = in.next();
        instrument.baseAssetId = in.nextInt();
        instrument.quoteAssetId = in.nextInt();
        instrument.tickQuoteUnits = in.next();
        instrument.lotBaseUnits = in.next();
        instrument.quoteUnitsPerTickLot = in.next();
        instrument.minQuantityLots = in.next();
        instrument.maxQuantityLots = in.next();
        instrument.maxPriceTicks = in.next();
        instrument.minNotional = in.next();
        instrument.maxNotional = in.next();
        for (int tier = 0; tier < Fees.TIERS; tier++) {
            instrument.makerFeesPpm[tier] = in.nextInt();
            instrument.takerFeesPpm[tier] = in.nextInt();
            require(Fees.isMakerRate(instrument.makerFeesPpm[tier]) && Fees.isTakerRate(instrument.takerFeesPpm[tier]),
                "fees of instrumentId=" + instrumentId + " tier=" + tier + " are not possible");
        }
        instrument.priceRangeBasisPoints = in.nextInt();
        instrument.priceBandBasisPoints = in.nextInt();
        instrument.priceBandMode = in.nextInt();
        instrument.referencePriceTicks = in.next();
        instrument.state = InstrumentState.of(in.nextInt());
        instrument.lastTradePriceTicks = in.next();
        instrument.lastTradeId = in.next();
        instrument.lastUpdateId = in.next();
        instrument.lastPreventedMatchId = in.next();
        instruments.add(instrument);
        require(instrument.instrumentId == instrumentId && instrument.state != null &&
            ledger.asset(instrument.baseAssetId) != null && ledger.asset(instrument.quoteAssetId) != null,
            "instrumentId=" + instrumentId + " is out of order, or its state or assets are not known");
        readStepsAndProtection(instrument, in);
        instrument.isUnused = in.next() != 0;
        instrument.tradeCount = in.next();
        instrument.hasFeesInQuote = in.remainingFields() > 0;
        require(!instrument.hasFeesInQuote || in.next() == 1, "the fee asset of instrumentId=", instrumentId, " is not possible");
    }

    private void readStepsAndProtection(final Instrument instrument, final RecordReader in) {
        final ReferencePrice reference = instrument.reference;
        instrument.priceStepTicks = in.next();
        instrument.quantityStepLots = in.next();
        instrument.interruptionMs = in.nextInt();
        instrument.auctionEndNs = in.next();
        instrument.indicationNs = in.next();
        reference.windowMs = in.nextInt();
        reference.lastTicks = in.next();
        reference.windowTicks = in.next();
        reference.startMs = in.next();
        reference.summedMs = in.next();
        reference.sumQuotient = in.next();
        reference.sumRemainder = in.next();
        // The empty change is valid if the current rules are.
        require(instrument.announced.isValid(instrument) && reference.startMs <= in.timestampNs / ReferencePrice.NS_PER_MS,
            "rules of instrumentId=", instrument.instrumentId, " are not possible");
    }

    private void writeInstrumentChanges(final StateVisitor visitor) {
        for (final Instrument instrument : instruments.listed()) {
            writeInstrumentChange(instrument, visitor);
        }
    }

    private static void writeInstrumentChange(final Instrument instrument, final StateVisitor visitor) {
        final InstrumentChange change = instrument.announcedChange();
        if (change != null) {
            visitor.record(RecordKind.INSTRUMENT_CHANGE);
            visitor.field("instrumentId", instrument.instrumentId);
            visitor.field("effectiveNs", change.effectiveNs);
            for (final InstrumentRule rule : InstrumentRule.ALL) {
                visitor.field("value", change.get(rule));
            }
        }
    }

    private void readInstrumentChange(final RecordReader in) {
        final int instrumentId = in.nextInt();
        final Instrument instrument = instruments.get(instrumentId);
        require(instrument != null, "a change is of the unknown instrumentId=", instrumentId, "");
        instrument.announced.effectiveNs = in.next();
        for (final InstrumentRule rule : InstrumentRule.ALL) {
            instrument.announced.set(rule, in.next());
        }
        require(instrument.announced.isValid(instrument), "the change of instrumentId=", instrumentId, " is not possible");
    }
}
