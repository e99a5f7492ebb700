package io.bourse.engine;

import io.bourse.engine.book.Side;

/**
 * The clearing of an instrument whose orders are backed by margin instead of their whole value. Besides moving the money, it
 * decides whether an order may enter and whether each fill may happen. Such an instrument has no icebergs or orders by
 * amount, and its reference price is the mark price.
 */
public interface Margining extends Clearing {
    /** The result of {@link #tryFill}. */
    enum Verdict { PASSED, MAKER_LACKS_MARGIN, TAKER_LACKS_MARGIN, OPEN_INTEREST_FULL }

    /** Checks an order without changing anything. Returns null if it may enter. */
    RejectReason check(OrderIntent intent);

    /** Checks a trade with its fees. If it passes, it counts for later checks until {@link #undoFills}. */
    Verdict tryFill(Trade trade);

    /** The reason with which the order expires that the last {@link #tryFill} has refused with this verdict. */
    default CloseReason refusal(final Verdict verdict) {
        return verdict == Verdict.OPEN_INTEREST_FULL ? CloseReason.POSITION_LIMIT : CloseReason.INSUFFICIENT_MARGIN;
    }

    /** Like {@link #tryFill}, for one order without a counterparty. Returns why its owner may not have the fill, or null. */
    default CloseReason tryOrder(final Order order, final long priceTicks, final long lots) {
        return null;
    }

    /** Tightens the limit of an order that reduces a position to a price at which its owner can afford every fill. */
    default long affordableTicks(final Order order, final long limitTicks) {
        return limitTicks;
    }

    /** A market stop has become a limit order, which the module keeps in reach with {@link MarginOperations#follow}. */
    default void onStopRests(final Order order) {
    }

    /** Whether an exit has no position to reduce, but an order that can still open one. */
    default boolean awaitsEntry(final Order exit) {
        return false;
    }

    /** Returns why an account may not add a list with this many exits, or null. */
    default RejectReason checkExits(final Account account, final Instrument instrument, final int count) {
        return RejectReason.NOT_ALLOWED_ON_PERPETUAL;
    }

    /** Forgets the trades that have passed {@link #tryFill}. */
    void undoFills();

    /** A stop has passed its check and enters the market with this reservation. */
    void onTriggered(Order order, long reservation);

    @Override
    long closableLots(Account account, Instrument instrument, Side side);

    @Override
    void onOpened(Order order);

    @Override
    void onClosed(Order order);

    @Override
    void onStateChanged(Instrument instrument);

    @Override
    boolean allows(Instrument instrument, long maxPriceTicks, long maxQuantityLots);

    @Override
    boolean remove(Instrument instrument);

    @Override
    default boolean isPrefunded() {
        return false;
    }

    @Override
    default boolean setsReferencePrice() {
        return true;
    }

    @Override
    default RejectReason checkTerms(final OrderRequest request) {
        if (!OrderFlags.suit(request.flags, OrderType.of(request.orderType), request.trailingDeltaBasisPoints != 0)) {
            return RejectReason.INVALID_ORDER_FLAGS;
        }
        return (request.quoteAmount | request.displayLots) == 0 ? null : RejectReason.NOT_ALLOWED_ON_PERPETUAL;
    }

    /** The mark price takes the place of averages and interruptions, and positions may hold any earlier price. */
    @Override
    default RejectReason checkChange(final Instrument instrument, final InstrumentChange change, final long maxPriceTicks) {
        final boolean followsMark = change.after(InstrumentRule.REFERENCE_WINDOW_MS, instrument) == 0 &&
            change.after(InstrumentRule.INTERRUPTION_MS, instrument) == 0 &&
            change.after(InstrumentRule.PRICE_RANGE_BASIS_POINTS, instrument) != 0;
        final boolean holdsPositions = maxPriceTicks >= instrument.maxPriceTicks &&
            allows(instrument, maxPriceTicks, change.after(InstrumentRule.MAX_QUANTITY_LOTS, instrument));
        return followsMark && holdsPositions ? null : RejectReason.NOT_ALLOWED_ON_PERPETUAL;
    }
}
