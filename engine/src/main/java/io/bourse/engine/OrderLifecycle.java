package io.bourse.engine;

/** Opens and ends orders: updates indexes and lists, reports the event and releases the money. */
final class OrderLifecycle implements DueTask {
    private final EngineListener listener;
    private final OpenOrders orders;
    private final Expiries expiries;
    private final TriggeredStops triggered;
    private final TouchedBooks touched;
    private final OrderLists lists;
    final Exits exits;
    private long cancelledCount;

    OrderLifecycle(
        final EngineListener listener, final OpenOrders orders, final Expiries expiries,
        final TriggeredStops triggered, final TouchedBooks touched, final OrderLists lists) {
        this.listener = listener;
        this.orders = orders;
        this.expiries = expiries;
        this.triggered = triggered;
        this.touched = touched;
        this.lists = lists;
        exits = new Exits(orders, lists, triggered, this);
    }

    @Override
    public long nextDeadlineNs() {
        return expiries.hasEndedSessions() ? expiries.nowNs : expiries.firstExpiryNs();
    }

    /** Expires the orders that are due. */
    @Override
    public int runDue(final long nowNs, final int budget) {
        int count = 0;
        for (Order order = expiries.firstDue(); order != null && count < budget; order = expiries.firstDue()) {
            expire(order, Expiries.reason(order));
            count++;
        }
        return count;
    }

    /** Assigns the next report number. Must be called before the listener is notified of an event about the order. */
    void report(final Order order) {
        order.reportNumber = ++order.account.reportCount;
        order.updatedNs = expiries.nowNs;
    }

    /** Number of orders ever cancelled. Callers use the difference between two values. */
    long cancelledCount() {
        return cancelledCount;
    }

    /** Registers a new open order. The caller puts it into the book or a queue. */
    void register(final Order order) {
        order.check(!order.open, "is opened twice");
        order.open = true;
        orders.add(order);
        order.instrument.clearing.onOpened(order);
        if (order.mayExpire()) {
            expiries.add(order);
        }
    }

    /** Removes an order that is in no book or queue any more from the open orders. */
    void unregister(final Order order) {
        order.check(order.open, "ends twice");
        order.open = false;
        orders.remove(order);
        order.instrument.clearing.onClosed(order);
        if (order.mayExpire()) {
            expiries.remove(order);
        }
    }

    /** Removes an open order from its book or queue and from the open orders. */
    void remove(final Order order) {
        final Instrument instrument = order.instrument;
        if (order.location == OrderLocation.RESTING) {
            touched.touch(instrument);
            instrument.book.cancel(order.slot);
        } else {
            triggered.remove(order);
        }
        unregister(order);
    }

    /** Cancels an open order. The object is valid until the next order enters. */
    void cancel(final Order order, final CloseReason reason) {
        remove(order);
        report(order);
        listener.onOrderCancelled(order, reason);
        release(order, order.locked);
        cancelledCount++;
        endList(order, reason);
        retire(order);
    }

    /** Expires an open order that is not being matched. */
    void expire(final Order order, final CloseReason reason) {
        remove(order);
        expired(order, reason);
    }

    /** Reports the expiry of an order that has already been removed, and releases its money. */
    void expired(final Order order, final CloseReason reason) {
        report(order);
        listener.onOrderExpired(order, reason);
        release(order, order.locked);
        endList(order, null);
        retire(order);
    }

    /** Expires an order that is being matched. The caller retires it. */
    void expireTaker(final Order order, final CloseReason reason) {
        if (order.open) {
            unregister(order);
        }
        report(order);
        listener.onOrderExpired(order, reason);
        release(order, order.locked);
        endList(order, null);
    }

    /** Ends a filled order that is being matched, without an event, and releases its remaining money. */
    void fillTaker(final Order order) {
        if (order.open) {
            unregister(order);
        }
        release(order, order.locked);
        endList(order, null);
    }

    /** Ends a filled maker that has left the book. */
    void fillMaker(final Order order) {
        unregister(order);
        endList(order, null);
        retire(order);
    }

    /**
     * Updates the other orders of a list when one has ended. If a working order has executed something and was not cancelled,
     * its pending orders enter; in all other cases the others end, too (docs/clients/orders.md#order-lists).
     *
     * @param cancelled why it was cancelled; null: it was filled or has expired
     */
    private void endList(final Order order, final CloseReason cancelled) {
        if (order.details.listId == 0) {
            return;
        }
        if (Exits.govern(order)) {
            exits.onEnded(order, cancelled);
            return;
        }
        final Order pending = lists.pending(order);
        if (pending != null) {
            if (cancelled == null && order.executedLots != 0) {
                final Order second = lists.other(pending);
                letIn(pending, order.executedLots);
                if (second != null) {
                    letIn(second, order.executedLots);
                }
            } else {
                endOther(pending, cancelled);
            }
            return;
        }
        final Order other = lists.other(order);
        if (other != null) {
            endOther(other, cancelled);
        }
        final Order working = lists.working(order);
        if (working != null) {
            endOther(working, cancelled);
        }
    }

    void endOther(final Order order, final CloseReason cancelled) {
        if (cancelled == null) {
            expire(order, CloseReason.ORDER_LIST);
        } else {
            cancel(order, cancelled);
        }
    }

    /**
     * Lets a pending order enter, with at most the quantity that its working order has executed. The event reports that it is
     * no longer pending.
     */
    private void letIn(final Order order, final long executedLots) {
        lower(order, Math.min(executedLots, order.remainingLots));
        triggered.onWorkingEnded(order);
    }

    /** Gives an open order a client order id that no other one has. The caller reports an amend. */
    void rename(final Order order, final ClientOrderId id) {
        listener.onOrderRenaming(order);
        orders.rename(order, id);
    }

    /** Reduces the open quantity of an order that is in no book; it may stay the same. */
    void lower(final Order order, final long remainingLots) {
        order.quantityLots -= order.remainingLots - remainingLots;
        order.remainingLots = remainingLots;
        Exposures.update(order);
        report(order);
        listener.onOrderAmended(order, true);
    }

    /** Gives a stop that waits another trigger price. */
    void moveTrigger(final Order stop, final long triggerTicks) {
        triggered.remove(stop);
        stop.details.stopPriceTicks = triggerTicks;
        stop.instrument.stops.park(stop);
        report(stop);
        listener.onOrderAmended(stop, false);
    }

    /** Lowers the open quantity of a reduce-only order, or cancels it at 0. */
    void cut(final Order order, final long remainingLots) {
        if (remainingLots == 0) {
            cancel(order, CloseReason.REDUCE_ONLY);
        } else {
            resize(order, remainingLots);
        }
    }

    /** Changes the open quantity and the reservation. A resting order may only shrink, and keeps its priority. */
    void resize(final Order order, final long remainingLots) {
        if (order.location == OrderLocation.RESTING) {
            touched.touch(order.instrument);
            order.instrument.book.reduce(order.slot, order.remainingLots - remainingLots);
        }
        lower(order, remainingLots);
        changeLock(order, order.reservation(remainingLots) - order.locked);
    }

    /** Gives an order that is in no book a limit that its reservation covers, and releases the difference. */
    void reprice(final Order order, final long priceTicks) {
        order.priceTicks = priceTicks;
        report(order);
        listener.onOrderAmended(order, false);
        release(order, order.locked - order.reservation(order.remainingLots));
    }

    /** Gives a triggered stop of a perpetual, which is in no book, a limit. Its clearing counts it anew as a limit order. */
    void setLimit(final Order order, final long priceTicks) {
        release(order, order.locked);
        order.orderType = order.orderType.withLimit();
        order.priceTicks = priceTicks;
        report(order);
        listener.onOrderAmended(order, false);
        lock(order, order.reservation(order.remainingLots));
    }

    /** Increases the reservation of an order. */
    void lock(final Order order, final long amount) {
        order.locked += amount;
        order.instrument.clearing.reserve(order, amount);
    }

    /** Locks a positive amount and releases a negative one. */
    void changeLock(final Order order, final long amount) {
        if (amount > 0) {
            lock(order, amount);
        } else {
            release(order, -amount);
        }
    }

    /** Releases a part of the reservation. There is no event if the amount is 0. */
    void release(final Order order, final long amount) {
        order.check(amount <= order.locked, "releases more than its reservation");
        order.locked -= amount;
        order.instrument.clearing.release(order, amount);
    }

    /** Returns the order to the pool. */
    void retire(final Order order) {
        order.check(!order.open, "is reused while it is open");
        orders.giveBack(order);
    }
}
