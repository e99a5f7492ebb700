package io.bourse.engine;

/** The commands of an {@link Engine} with which the operator defines and controls assets, instruments and limits. */
public final class MarketOperations {
    private final CommandCycle cycle;
    private final Definitions definitions;
    private final InstrumentCommands instrumentCommands;
    private final LimitCommands limitCommands;
    private final CommandResult result;

    MarketOperations(
        final CommandCycle cycle, final Definitions definitions, final InstrumentCommands instrumentCommands,
        final LimitCommands limitCommands) {
        this.limitCommands = limitCommands;
        this.cycle = cycle;
        this.definitions = definitions;
        this.instrumentCommands = instrumentCommands;
        result = cycle.result;
    }

    /**
     * Defines an asset; for the operator. Symbols consist of A-Z, 0-9 and underscore. Outcomes: subject asset id;
     * NOT_AUTHORISED, INVALID_DEFINITION, DUPLICATE_SYMBOL (subject: the asset that has it), LIMIT_REACHED.
     */
    public void defineAsset(final CommandHeader header, final long symbol0, final long symbol1, final int decimals) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0
            ? RejectReason.NOT_AUTHORISED : definitions.defineAsset(symbol0, symbol1, decimals, result));
    }

    /**
     * Defines an instrument; for the operator. Tick x lot must be a whole number of quote minor units, maximum price x
     * maximum quantity must fit into 63 bits, maxNotional is at least 1. Outcomes: subject instrument id; NOT_AUTHORISED,
     * UNKNOWN_ASSET, INVALID_DEFINITION, UNFUNDED_REBATE, INVALID_STATE, DUPLICATE_SYMBOL (subject: the one that has it),
     * LIMIT_REACHED.
     */
    public void defineInstrument(final CommandHeader header, final InstrumentDefinition definition) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0
            ? RejectReason.NOT_AUTHORISED : definitions.defineInstrument(definition, result));
    }

    /**
     * Sets the state of an instrument; for the operator. There is no event if the state stays the same. Outcomes: subject
     * instrument id; NOT_AUTHORISED, UNKNOWN_INSTRUMENT, INVALID_STATE.
     */
    public void setInstrumentState(final CommandHeader header, final int instrumentId, final int instrumentState) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0
            ? RejectReason.NOT_AUTHORISED : instrumentCommands.setState(instrumentId, instrumentState, result));
    }

    /**
     * Sets the reference price of an instrument; for the operator. Outcomes: subject instrument id; NOT_AUTHORISED,
     * UNKNOWN_INSTRUMENT, INVALID_STATE (delisted), INVALID_PRICE, PRICE_ABOVE_MAXIMUM.
     */
    public void setReferencePrice(final CommandHeader header, final int instrumentId, final long priceTicks) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0
            ? RejectReason.NOT_AUTHORISED : instrumentCommands.setReferencePrice(instrumentId, priceTicks, result));
    }

    /**
     * Changes rules of an instrument, in place of any change announced before; for the operator. Outcomes: subject instrument
     * id; NOT_AUTHORISED, UNKNOWN_INSTRUMENT, INVALID_STATE (delisted), INVALID_DEFINITION, UNFUNDED_REBATE. See
     * docs/clients/matching.md#changes-of-a-market.
     */
    public void changeInstrument(final CommandHeader header, final InstrumentChange change) {
        changeInstrument(header, change, InstrumentChange.KEEP);
    }

    /**
     * Changes rules of an instrument together with its maximum price, unless that is {@link InstrumentChange#KEEP}. Further
     * outcomes: INVALID_DEFINITION (the change is not at once), PRICE_ABOVE_MAXIMUM (the last or the reference price is above
     * the new maximum; subject: the higher of them).
     */
    public void changeInstrument(final CommandHeader header, final InstrumentChange change, final long maxPriceTicks) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0
            ? RejectReason.NOT_AUTHORISED : instrumentCommands.change(change, maxPriceTicks, result));
    }

    /** Sets the rates of a fee tier of an instrument; for the operator. See docs/contribute/engine.md#account-settings. */
    public void setFeeRates(
        final CommandHeader header, final int instrumentId, final int feeTier, final int makerFeePpm, final int takerFeePpm) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0 ? RejectReason.NOT_AUTHORISED : instrumentCommands.setFeeRates(
            instrumentId, feeTier, makerFeePpm, takerFeePpm, result));
    }

    /**
     * Removes an asset that was never deposited and that no instrument names; for the operator. Its symbol is free again, its id
     * is not. Outcomes: subject asset id; NOT_AUTHORISED, UNKNOWN_ASSET, INVALID_STATE (in use).
     */
    public void removeAsset(final CommandHeader header, final int assetId) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0 ? RejectReason.NOT_AUTHORISED : definitions.removeAsset(assetId, result));
    }

    /** The same for an instrument that has never accepted an order, with UNKNOWN_INSTRUMENT. */
    public void removeInstrument(final CommandHeader header, final int instrumentId) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0
            ? RejectReason.NOT_AUTHORISED : definitions.removeInstrument(instrumentId, result));
    }

    /**
     * Sets the {@link Limit} of a code; for the operator. What the engine already holds stays. There is no event. Outcomes:
     * NOT_AUTHORISED, INVALID_SETTING (unknown code; below 1 or {@link Engine#used}; above {@link Limit#max}).
     */
    public void setLimit(final CommandHeader header, final int limit, final int value) {
        cycle.begin(header);
        cycle.end(header, header.accountId != 0 ? RejectReason.NOT_AUTHORISED : limitCommands.set(limit, value));
    }
}
