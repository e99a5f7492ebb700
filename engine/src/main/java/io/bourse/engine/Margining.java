package io.bourse.engine;

import io.bourse.engine.book.Side;

/**
 * The clearing of an instrument whose orders are backed by margin instead of their whole value. Besides moving the money, it
 * decides whether an order may enter and whether each fill may happen. Such an instrument has no order lists, icebergs or
 * orders by amount, and its reference price is the mark price.
 */
public interface Margining extends Clearing {
    /** The result of {@link #tryFill}. */
    enum Verdict { PASSED, MAKER_LACKS_MARGIN, TAKER_LACKS_MARGIN, OPEN_INTEREST_FULL }

    /** Checks an order without changing anything. Returns null if it may enter. */
    RejectReason check(OrderIntent intent);

    /** The lots of the account's position that an order on this side would close. */
    long closableLots(Account account, Instrument instrument, Side side);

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

    /** Tightens the limit of an order that closes lots to a price at which its owner can afford every fill. */
    default long affordableTicks(final Order order, final long limitTicks) {
        return limitTicks;
    }

    /** A market stop has become a limit order, which the module keeps in reach with {@link MarginOperations#follow}. */
    default void onStopRests(final Order order) {
    }

    /** Forgets the trades that have passed {@link #tryFill}. */
    void undoFills();

    /** An order stays open after its entry. */
    void onOpened(Order order);

    /** An order that stayed open has ended. */
    void onClosed(Order order);

    /** A stop has passed its check and enters the market with this reservation. */
    void onTriggered(Order order, long reservation);

    /** The operator has changed the state of the instrument. */
    void onStateChanged(Instrument instrument);

    /** Whether the amounts of the instrument would still fit with these maximums. */
    boolean allows(Instrument instrument, long maxPriceTicks, long maxQuantityLots);

    /** Forgets an instrument that has never accepted an order. Returns false if something still depends on it. */
    boolean remove(Instrument instrument);
}
