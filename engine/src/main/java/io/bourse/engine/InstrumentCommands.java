package io.bourse.engine;

/** Changes the state, the reference price and the rules of instruments, by command or when their time has come. */
class InstrumentCommands implements DueTask {
    private final EngineListener listener;
    private final InstrumentTable instruments;
    private final Misfits misfits;
    private final Delistings delistings;
    private final Expiries expiries;
    private final Auctions auctions;
    /** The change that is being reported, with a value for every rule. */
    private final InstrumentChange complete = new InstrumentChange();

    InstrumentCommands(
        final EngineListener listener, final InstrumentTable instruments, final Misfits misfits, final Delistings delistings,
        final Expiries expiries, final Auctions auctions) {
        this.listener = listener;
        this.instruments = instruments;
        this.misfits = misfits;
        this.delistings = delistings;
        this.expiries = expiries;
        this.auctions = auctions;
    }

    RejectReason setState(final int instrumentId, final int stateCode, final CommandResult result) {
        final Instrument instrument = instruments.get(instrumentId);
        final InstrumentState state = InstrumentState.of(stateCode);
        final RejectReason reason = checkListed(instrument);
        if (reason != null) {
            return reason;
        }
        if (state == null) {
            return RejectReason.INVALID_STATE;
        }
        result.subjectId = instrumentId;
        // AUCTION during an interruption leaves its end to the operator.
        if (state != instrument.state || instrument.auctionEndNs != 0) {
            enter(instrument, state);
        }
        return null;
    }

    RejectReason setReferencePrice(final int instrumentId, final long priceTicks, final CommandResult result) {
        final Instrument instrument = instruments.get(instrumentId);
        final RejectReason reason = checkListed(instrument);
        if (reason != null) {
            return reason;
        }
        if (instrument.clearing.setsReferencePrice()) {
            return RejectReason.NOT_ALLOWED_ON_PERPETUAL;
        }
        if (priceTicks <= 0) {
            return RejectReason.INVALID_PRICE;
        }
        if (priceTicks > instrument.maxPriceTicks) {
            return RejectReason.PRICE_ABOVE_MAXIMUM;
        }
        result.subjectId = instrumentId;
        instrument.reference.restart(priceTicks);
        return null;
    }

    /** Changes rules, and the maximum price unless that is {@link InstrumentChange#KEEP}. */
    RejectReason change(final InstrumentChange change, final long newMaxPriceTicks, final CommandResult result) {
        final Instrument instrument = instruments.get(change.instrumentId);
        final RejectReason reason = checkListed(instrument);
        if (reason != null) {
            return reason;
        }
        final boolean keepsMaxPrice = newMaxPriceTicks == InstrumentChange.KEEP;
        final long maxPriceTicks = keepsMaxPrice ? instrument.maxPriceTicks : newMaxPriceTicks;
        if (!change.isValid(instrument, maxPriceTicks) || !keepsMaxPrice && change.effectiveNs > expiries.nowNs) {
            return RejectReason.INVALID_DEFINITION;
        }
        final RejectReason unsuited = instrument.clearing.checkChange(instrument, change, maxPriceTicks);
        if (unsuited != null) {
            return unsuited;
        }
        if (!areFunded(instrument, Fees.defaultTiers(instrument),
            (int) change.after(InstrumentRule.MAKER_FEE_PPM, instrument),
            (int) change.after(InstrumentRule.TAKER_FEE_PPM, instrument))) {
            return RejectReason.UNFUNDED_REBATE;
        }
        final boolean isLowered = maxPriceTicks < instrument.maxPriceTicks;
        final long currentTicks = Math.max(instrument.lastTradePriceTicks, PriceBand.reference(instrument));
        if (isLowered && maxPriceTicks < currentTicks) {
            result.subjectId = currentTicks;
            return RejectReason.PRICE_ABOVE_MAXIMUM;
        }
        result.subjectId = change.instrumentId;
        if (isLowered) {
            // The sum of the current window may hold higher prices.
            instrument.reference.restart(instrument.reference.ticks());
        }
        if (maxPriceTicks != instrument.maxPriceTicks) {
            instrument.maxPriceTicks = maxPriceTicks;
            listener.onMaxPriceChanged(instrument);
        }
        instrument.announced.effectiveNs = Math.max(change.effectiveNs, expiries.nowNs);
        for (final InstrumentRule rule : InstrumentRule.ALL) {
            instrument.announced.set(rule, change.get(rule));
        }
        if (change.effectiveNs > expiries.nowNs) {
            listener.onInstrumentChanged(completeAnnounced(instrument), false);
        } else {
            applyAnnounced(instrument);
        }
        if (isLowered) {
            misfits.cancel(instrument, Misfits.Kind.ABOVE_MAX_PRICE, CloseReason.INSTRUMENT_CHANGED);
        }
        instruments.updateDeadline();
        return null;
    }

    RejectReason setFeeRates(
        final int instrumentId, final int feeTier, final int makerFeePpm, final int takerFeePpm, final CommandResult result) {
        final Instrument instrument = instruments.get(instrumentId);
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (!Fees.isTier(feeTier) || !Fees.isMakerRate(makerFeePpm) || !Fees.isTakerRate(takerFeePpm)) {
            return RejectReason.INVALID_SETTING;
        }
        if (!areFunded(instrument, 1 << feeTier, makerFeePpm, takerFeePpm)) {
            return RejectReason.UNFUNDED_REBATE;
        }
        instrument.makerFeesPpm[feeTier] = makerFeePpm;
        instrument.takerFeesPpm[feeTier] = takerFeePpm;
        result.subjectId = instrumentId;
        listener.onFeeRatesChanged(instrumentId, feeTier, makerFeePpm, takerFeePpm);
        if (feeTier == 0) {
            repeatAnnouncement(instrument);
        }
        return null;
    }

    boolean areFunded(final Instrument instrument, final int tiers, final int makerFeePpm, final int takerFeePpm) {
        return Fees.areFunded(instrument, tiers, makerFeePpm, takerFeePpm);
    }

    /** An announcement is reported with the present value of each rule that it keeps, so a new value makes that report wrong. */
    void repeatAnnouncement(final Instrument instrument) {
        if (instrument.announcedChange() != null) {
            listener.onInstrumentChanged(completeAnnounced(instrument), false);
        }
    }

    /** Applies the changes, ends the interruptions and publishes the indications that are due, by instrument id. */
    @Override
    public int runDue(final long nowNs, final int budget) {
        for (int i = 1; i <= instruments.count(); i++) {
            final Instrument instrument = instruments.get(i);
            if (instrument == null) {
                continue;
            }
            if (isDue(instrument.announced.effectiveNs)) {
                applyAnnounced(instrument);
            }
            if (isDue(instrument.auctionEndNs)) {
                endInterruption(instrument);
            }
            if (isDue(instrument.indicationNs)) {
                instrument.indicationNs = 0;
                auctions.indicate(instrument);
            }
        }
        instruments.updateDeadline();
        return 0;
    }

    @Override
    public long nextDeadlineNs() {
        return instruments.nextDeadlineNs();
    }

    /** An auction has no band, so one that would end far from the reference goes on, until others or the operator react. */
    boolean extendsInterruption(final Instrument instrument) {
        return instrument.interruptionMs != 0 && auctions.wouldEndFarAway(instrument);
    }

    private void endInterruption(final Instrument instrument) {
        if (extendsInterruption(instrument)) {
            instruments.interrupt(instrument);
        } else {
            enter(instrument, InstrumentState.TRADING);
        }
    }

    private boolean isDue(final long deadlineNs) {
        return deadlineNs != 0 && deadlineNs <= expiries.nowNs;
    }

    private static RejectReason checkListed(final Instrument instrument) {
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        return instrument.state == InstrumentState.DELISTED ? RejectReason.INVALID_STATE : null;
    }

    private void enter(final Instrument instrument, final InstrumentState state) {
        if (state == InstrumentState.TRADING || state == InstrumentState.CLOSED && instrument.state == InstrumentState.AUCTION) {
            auctions.uncross(instrument);
        } else if (state == InstrumentState.DELISTED) {
            instrument.announced.effectiveNs = 0;
        }
        instruments.setState(instrument, state, 0);
        instrument.clearing.onStateChanged(instrument);
        if (state == InstrumentState.CLOSED) {
            expiries.endSession(instrument);
        } else if (state == InstrumentState.DELISTED) {
            onDelisted(instrument);
        }
    }

    void onDelisted(final Instrument instrument) {
        delistings.onDelisted(instrument);
    }

    private InstrumentChange completeAnnounced(final Instrument instrument) {
        complete.instrumentId = instrument.instrumentId;
        complete.effectiveNs = instrument.announced.effectiveNs;
        for (final InstrumentRule rule : InstrumentRule.ALL) {
            complete.set(rule, instrument.announced.after(rule, instrument));
        }
        return complete;
    }

    private void applyAnnounced(final Instrument instrument) {
        final InstrumentChange change = completeAnnounced(instrument);
        final boolean isNewQuantityStep = change.get(InstrumentRule.QUANTITY_STEP_LOTS) != instrument.quantityStepLots;
        final boolean affectsOrders = isNewQuantityStep ||
            change.get(InstrumentRule.PRICE_STEP_TICKS) != instrument.priceStepTicks ||
            change.get(InstrumentRule.MAX_QUANTITY_LOTS) != instrument.maxQuantityLots;
        instrument.announced.effectiveNs = 0;
        instrument.priceStepTicks = change.get(InstrumentRule.PRICE_STEP_TICKS);
        instrument.quantityStepLots = change.get(InstrumentRule.QUANTITY_STEP_LOTS);
        instrument.minQuantityLots = change.get(InstrumentRule.MIN_QUANTITY_LOTS);
        instrument.maxQuantityLots = change.get(InstrumentRule.MAX_QUANTITY_LOTS);
        instrument.minNotional = change.get(InstrumentRule.MIN_NOTIONAL);
        instrument.maxNotional = change.get(InstrumentRule.MAX_NOTIONAL);
        instrument.priceRangeBasisPoints = (int) change.get(InstrumentRule.PRICE_RANGE_BASIS_POINTS);
        instrument.priceBandBasisPoints = (int) change.get(InstrumentRule.PRICE_BAND_BASIS_POINTS);
        instrument.priceBandMode = (int) change.get(InstrumentRule.PRICE_BAND_MODE);
        instrument.referenceWindow((int) change.get(InstrumentRule.REFERENCE_WINDOW_MS));
        instrument.interruptionMs = (int) change.get(InstrumentRule.INTERRUPTION_MS);
        applyFees(instrument, (int) change.get(InstrumentRule.MAKER_FEE_PPM), (int) change.get(InstrumentRule.TAKER_FEE_PPM));
        listener.onInstrumentChanged(change, true);
        if (affectsOrders) {
            misfits.cancel(instrument, isNewQuantityStep ? Misfits.Kind.OFF_RULES_OR_STEP : Misfits.Kind.OFF_RULES,
                CloseReason.INSTRUMENT_CHANGED);
        }
    }

    /** Tiers that have rates of their own keep them. */
    private void applyFees(final Instrument instrument, final int makerFeePpm, final int takerFeePpm) {
        if (makerFeePpm == instrument.makerFeePpm() && takerFeePpm == instrument.takerFeePpm()) {
            return;
        }
        final int tiers = Fees.defaultTiers(instrument);
        for (int tier = 0; tier < Fees.TIERS; tier++) {
            if ((tiers & 1 << tier) != 0) {
                instrument.makerFeesPpm[tier] = makerFeePpm;
                instrument.takerFeesPpm[tier] = takerFeePpm;
                listener.onFeeRatesChanged(instrument.instrumentId, tier, makerFeePpm, takerFeePpm);
            }
        }
    }
}
