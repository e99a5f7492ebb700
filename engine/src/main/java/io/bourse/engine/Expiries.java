package io.bourse.engine;

import io.bourse.engine.collection.IndexedHeap;

/**
 * Open orders that expire: GTD orders at their own time, DAY orders when the session of their instrument has ended. Knows
 * engine time, because an order that is due is ignored from then on, even if it has not been expired yet.
 */
final class Expiries {
    private final IndexedHeap<Order> byTime = new IndexedHeap<>();
    /** The first order of each ended session. */
    private final IndexedHeap<Order> endedSessions = new IndexedHeap<>();
    private DayOrders free;
    /** Engine time, ns; set by the engine at the start of each command. */
    long nowNs;
    final Alarm alarm = new Alarm();

    /** Adds an order that has become open. */
    void add(final Order order) {
        if (order.timeInForce == TimeInForce.GTD) {
            order.details.dueNs = order.details.expireTimeNs;
            byTime.add(order, order.details.expiryEntry, order.details.dueNs, order.orderId);
            alarm.include(order.details.dueNs);
        } else if (order.timeInForce == TimeInForce.DAY) {
            append(order, DayOrders.OPEN);
        }
    }

    /** Like {@link #add}, when a snapshot is loaded, in order of id. dueNs has the end of the session. */
    void restore(final Order order) {
        if (order.timeInForce == TimeInForce.DAY) {
            append(order, order.details.dueNs);
        } else {
            add(order);
        }
    }

    /** Removes an order that has ended. */
    void remove(final Order order) {
        final DayOrders day = order.details.day;
        if (day == null) {
            if (order.timeInForce == TimeInForce.GTD) {
                byTime.remove(order.details.expiryEntry);
            }
            return;
        }
        final boolean queued = day.endNs != DayOrders.OPEN && day.orders.first() == order;
        if (queued) {
            endedSessions.remove(order.details.expiryEntry);
        }
        day.orders.remove(order.details.dayLink);
        order.details.day = null;
        if (queued && day.orders.first() != null) {
            queue(day);
        } else if (queued) {
            giveBack(day, order.instrument);
        }
    }

    /** Ends the session of an instrument: its DAY orders are due from now on. */
    void endSession(final Instrument instrument) {
        final DayOrders day = instrument.day;
        if (day != null && day.endNs == DayOrders.OPEN && day.orders.first() != null) {
            day.endNs = nowNs;
            instrument.day = null;
            queue(day);
        }
    }

    /** Whether an open order is due. It must not trade any more. */
    boolean isDue(final Order order) {
        return order.mayExpire() && dueTimeNs(order) <= nowNs;
    }

    /** The next order to expire: GTD by (expiry, id), then DAY by (end of the session, id); null if none is due. */
    Order firstDue() {
        final Order first = byTime.first();
        return first != null && first.details.dueNs <= nowNs ? first : endedSessions.first();
    }

    /** Whether DAY orders of ended sessions are still to be expired. */
    boolean hasEndedSessions() {
        return endedSessions.first() != null;
    }

    /** Expiry of the first GTD order, ns; Long.MAX_VALUE when there is none. */
    long firstExpiryNs() {
        final Order first = byTime.first();
        return first == null ? Long.MAX_VALUE : first.details.dueNs;
    }

    /** Why a due order expires. */
    static CloseReason reason(final Order order) {
        return order.timeInForce == TimeInForce.GTD ? CloseReason.EXPIRY_TIME : CloseReason.SESSION_END;
    }

    private static long dueTimeNs(final Order order) {
        return order.details.day == null ? order.details.dueNs : order.details.day.endNs;
    }

    private void append(final Order order, final long endNs) {
        final Instrument instrument = order.instrument;
        // The sessions of an instrument are consecutive, and so are the ids of their orders.
        if (instrument.day == null || instrument.day.endNs != endNs) {
            instrument.day = take(endNs);
        }
        order.details.day = instrument.day;
        instrument.day.orders.append(order, order.details.dayLink);
        if (endNs != DayOrders.OPEN && instrument.day.orders.first() == order) {
            queue(instrument.day);
        }
    }

    private void queue(final DayOrders day) {
        final Order first = day.orders.first();
        first.details.dueNs = day.endNs;
        endedSessions.add(first, first.details.expiryEntry, day.endNs, first.orderId);
        alarm.include(nowNs);
    }

    private DayOrders take(final long endNs) {
        final DayOrders day = free == null ? new DayOrders() : free;
        free = day.nextFree;
        day.nextFree = null;
        day.endNs = endNs;
        return day;
    }

    private void giveBack(final DayOrders day, final Instrument instrument) {
        if (instrument.day == day) {
            instrument.day = null;
        }
        day.nextFree = free;
        free = day;
    }
}
