package io.bourse.engine;

import io.bourse.engine.collection.IndexedHeap;
import io.bourse.engine.collection.IntrusiveList;

/**
 * Fields that only some orders need: trigger, display quantity, expiry, quote amount, list. They are separate from {@link Order}
 * to keep that small in the cache. Pooled.
 */
final class OrderDetails {
    /** Shared by all orders without details: every field is 0 and must not be changed. */
    static final OrderDetails NONE = new OrderDetails();

    OrderDetails nextFree;
    long quoteAmount;
    long displayLots;
    /** Only for IOC orders, so it is in no snapshot. */
    long minimumLots;
    long stopPriceTicks;
    /** Trigger price of a stop at entry. A stop without a limit uses it as its price in the open notional. */
    long entryStopPriceTicks;
    int trailingDeltaBasisPoints;
    /** Best trade price since entry, for a trailing stop; 0 while it waits for its activation price. */
    long bestTradeTicks;
    /** Position in one of the lists of {@link StopBook}. */
    final IntrusiveList.Link<Order> link = new IntrusiveList.Link<>();
    /** Position among the trailing stops of its instrument that are pending orders. */
    final IntrusiveList.Link<Order> pendingTrailingLink = new IntrusiveList.Link<>();
    final IndexedHeap.Entry<Order> triggerEntry = new IndexedHeap.Entry<>();
    long expireTimeNs;
    /** When the order expires, ns; for DAY orders only set for the first one of an ended session. */
    long dueNs;
    final IndexedHeap.Entry<Order> expiryEntry = new IndexedHeap.Entry<>();
    final IntrusiveList.Link<Order> dayLink = new IntrusiveList.Link<>();
    DayOrders day;
    /** Id of the order list: the lowest id of its orders, which is that of the last one; 0: none. See {@link OrderLists}. */
    long listId;
    OrderListType listType;
    /** Quote set of a quote; 0: an order that is no quote. See {@link QuoteSets}. */
    int quoteSetId;
    int flags;
    final Labels labels = new Labels();

    /** Whether an order of this request needs details. Only orders that may expire have an expiry time. */
    static boolean areNeeded(final OrderRequest request, final TimeInForce timeInForce) {
        return timeInForce.mayExpire() || !request.labels.isEmpty() ||
            (request.quoteAmount | request.displayLots | request.stopPriceTicks | request.trailingDeltaBasisPoints |
                request.quoteSetId | request.minimumLots | request.flags) != 0;
    }

    /** Whether the order needs these details, after they have been filled in. */
    boolean areNeeded(final TimeInForce timeInForce) {
        return timeInForce.mayExpire() || !labels.isEmpty() ||
            (quoteAmount | displayLots | stopPriceTicks | trailingDeltaBasisPoints | expireTimeNs | listId |
                quoteSetId | flags) != 0;
    }

    void fill(final OrderRequest request) {
        quoteAmount = request.quoteAmount;
        displayLots = request.displayLots;
        minimumLots = request.minimumLots;
        stopPriceTicks = request.stopPriceTicks;
        entryStopPriceTicks = 0;
        trailingDeltaBasisPoints = request.trailingDeltaBasisPoints;
        bestTradeTicks = 0;
        expireTimeNs = request.expireTimeNs;
        dueNs = 0;
        listId = 0;
        listType = null;
        quoteSetId = request.quoteSetId;
        flags = request.flags;
        labels.set(request.labels);
    }

    /** Sets the trigger price of a stop. A trailing stop without an activation price starts from the last trade. */
    void trigger(final long triggerTicks, final long lastTradePriceTicks) {
        bestTradeTicks = stopPriceTicks == 0 ? lastTradePriceTicks : 0;
        stopPriceTicks = triggerTicks;
        entryStopPriceTicks = triggerTicks;
    }
}
