package io.bourse.engine;

import java.util.Arrays;

/** Cancels the orders that an instrument allows no longer. They could trade, so this cannot be left to later commands. */
final class Misfits {
    private static final int INITIAL_OWNERS = 64;

    private final Ledger ledger;
    private final OpenOrders orders;
    private final OrderLifecycle lifecycle;
    private final OrderSearch search;
    private Kind kind;
    /** The account of each order that was found. */
    private long[] owners = new long[INITIAL_OWNERS];
    private int ownerCount;

    /** Which orders a change cancels. */
    enum Kind { ANY, OFF_RULES, OFF_RULES_OR_STEP, ABOVE_MAX_PRICE }

    Misfits(final Ledger ledger, final OpenOrders orders, final OrderLifecycle lifecycle) {
        this.ledger = ledger;
        this.orders = orders;
        this.lifecycle = lifecycle;
        search = new OrderSearch(orders, this::noteOwner);
    }

    /** Cancels by account and id. It visits the orders of the instrument, and those of the accounts that lose one. */
    void cancel(final Instrument instrument, final Kind which, final CloseReason reason) {
        kind = which;
        ownerCount = 0;
        search.search(instrument);
        Arrays.sort(owners, 0, ownerCount);
        for (int i = 0; i < ownerCount; i++) {
            if (i == 0 || owners[i] != owners[i - 1]) {
                cancel(ledger.account(owners[i]).orderIds, instrument, reason);
            }
        }
    }

    private void cancel(final OrderIdList ids, final Instrument instrument, final CloseReason reason) {
        for (int i = 0; i < ids.size(); i++) {
            final Order order = orders.get(ids.get(i));
            if (order != null && order.instrument == instrument && isMisfit(order, kind)) {
                lifecycle.cancel(order, reason);
            }
        }
    }

    private boolean noteOwner(final Order order) {
        if (isMisfit(order, kind)) {
            if (ownerCount == owners.length) {
                owners = Arrays.copyOf(owners, 2 * ownerCount);
            }
            owners[ownerCount] = order.account.accountId;
            ownerCount++;
        }
        return false;
    }

    private static boolean isMisfit(final Order order, final Kind misfit) {
        final Instrument instrument = order.instrument;
        return switch (misfit) {
            case ANY -> true;
            case OFF_RULES -> order.quantityLots > instrument.maxQuantityLots ||
                RequestChecks.isOffStep(order.priceTicks, instrument.priceStepTicks);
            case OFF_RULES_OR_STEP ->
                isMisfit(order, Kind.OFF_RULES) || !OrderFlags.onlyReduces(order.flags()) &&
                RequestChecks.isOffStep(order.remainingLots, instrument.quantityStepLots);
            // What an order has executed must fit, too: it could grow beyond 63 bits under a higher maximum quantity.
            case ABOVE_MAX_PRICE -> order.priceTicks > instrument.maxPriceTicks ||
                (order.location == OrderLocation.PARKED || order.isPending()) &&
                    order.details.stopPriceTicks > instrument.maxPriceTicks ||
                order.executedQuote > order.executedLots * instrument.maxPriceTicks * instrument.quoteUnitsPerTickLot;
        };
    }
}
