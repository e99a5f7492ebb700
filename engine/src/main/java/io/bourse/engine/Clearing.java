package io.bourse.engine;

import io.bourse.engine.book.Side;

/**
 * What the orders and trades of an instrument do to money. Matching decides when an order reserves, releases and trades, and
 * keeps the sum of its reservation. Amounts are minor units of the asset that the clearing reserves. An implementation must be
 * deterministic, must not allocate, and must not keep an {@link Order} or a {@link Trade}, because both are reused.
 */
public interface Clearing {
    /** The amount that an account can still reserve for orders on a side. */
    long available(Account account, Instrument instrument, Side side);

    /** The amount that a quantity needs at a price. The price is 0 for a sell without a limit. */
    long reservation(Account account, Instrument instrument, Side side, long priceTicks, long lots);

    /** Reserves an amount that is available. It may be 0. */
    void reserve(Order order, long amount);

    /** Gives back a part of the reservation. It may be 0. */
    void release(Order order, long amount);

    /** Sets the two fees of a trade, before it is reported. */
    void chargeFees(Trade trade);

    /** Moves the money of a trade and its fees, after it is reported. */
    void settle(Trade trade);

    /**
     * Whether the reservation of an order pays for all its fills, so that matching needs no further consent. Only a
     * {@link Margining} returns false.
     */
    default boolean isPrefunded() {
        return true;
    }

    /** Whether the module sets the reference price, in place of trades and the operator. */
    default boolean setsReferencePrice() {
        return false;
    }

    /** Checks the optional terms of an order whose type is valid. Returns null if the product has them. */
    default RejectReason checkTerms(final OrderRequest request) {
        return request.flags == 0 ? null : RejectReason.INVALID_ORDER_FLAGS;
    }

    /** Whether the last trade is recent enough to hold back a stop on the mark price that has price protection. */
    default boolean hasRecentTrade(final Instrument instrument) {
        return true;
    }

    /** Returns why the product has no order lists, or null. */
    default RejectReason checkList() {
        return null;
    }

    /** Returns why the product cannot work with changed rules and this maximum price, or null. */
    default RejectReason checkChange(final Instrument instrument, final InstrumentChange change, final long maxPriceTicks) {
        return null;
    }

    /** The lots of the account's position that an order on this side would close. */
    default long closableLots(final Account account, final Instrument instrument, final Side side) {
        return 0;
    }

    /** An order stays open after its entry. */
    default void onOpened(final Order order) {
    }

    /** An order that stayed open has ended. */
    default void onClosed(final Order order) {
    }

    /** The operator has changed the state of the instrument. */
    default void onStateChanged(final Instrument instrument) {
    }

    /** Whether the amounts of the instrument would still fit with these maximums. */
    default boolean allows(final Instrument instrument, final long maxPriceTicks, final long maxQuantityLots) {
        return true;
    }

    /** Forgets an instrument that has never accepted an order. Returns false if something still depends on it. */
    default boolean remove(final Instrument instrument) {
        return true;
    }
}
