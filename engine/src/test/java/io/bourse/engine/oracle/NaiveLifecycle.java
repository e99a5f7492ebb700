package io.bourse.engine.oracle;

import io.bourse.engine.CloseReason;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Closes orders: logs the event and releases the remaining funds. */
final class NaiveLifecycle {
    private final NaiveState state;
    private final NaiveLedger ledger;
    private int cancelled;

    NaiveLifecycle(final NaiveState state, final NaiveLedger ledger) {
        this.state = state;
        this.ledger = ledger;
    }

    void cancel(final NaiveOrder order, final CloseReason reason) {
        log(EventKind.CANCELLED, order, reason);
        end(order);
        cancelled++;
        endList(order, reason);
    }

    void expire(final NaiveOrder order, final CloseReason reason) {
        log(EventKind.EXPIRED, order, reason);
        end(order);
        endList(order, null);
    }

    /** Closes a filled order. */
    void fill(final NaiveOrder order) {
        end(order);
        endList(order, null);
    }

    /** Activates or closes the other orders of the list. {@code reason} is null unless the order was cancelled. */
    private void endList(final NaiveOrder order, final CloseReason reason) {
        final List<NaiveOrder> pending = new ArrayList<>();
        for (final NaiveOrder other : order.list) {
            if (other.working() == order && state.open.contains(other)) {
                pending.add(other);
            }
        }
        if (!pending.isEmpty() && reason == null && order.executed > 0) {
            for (final NaiveOrder next : pending) {
                amend(next, Math.min(order.executed, next.remaining));
                next.location = NaiveOrder.Location.ENTERING;
                state.instrument(next.instrumentId).waiting.add(next);
            }
            return;
        }
        if (!pending.isEmpty()) {
            endToo(pending.get(0), reason);
            return;
        }
        endToo(order.other(), reason);
        endToo(order.working(), reason);
    }

    private void endToo(final NaiveOrder order, final CloseReason reason) {
        if (order != null && state.open.contains(order)) {
            if (reason == null) {
                expire(order, CloseReason.ORDER_LIST);
            } else {
                cancel(order, reason);
            }
        }
    }

    /** Reduces an order that is not in the book to at most {@code lots}. */
    void lower(final NaiveOrder order, final long lots) {
        if (lots < order.remaining) {
            amend(order, lots);
        }
    }

    private void amend(final NaiveOrder order, final long lots) {
        order.quantity -= order.remaining - lots;
        order.remaining = lots;
        state.log.add(EventKind.AMENDED, order.id, order.price, order.quantity, lots, 1, state.report(order));
    }

    /** Returns whether the order is linked to another open order of its list. */
    boolean isLinked(final NaiveOrder order) {
        for (final NaiveOrder other : order.list) {
            if (state.open.contains(other) &&
                (other.working() == order || order.working() == other || order.other() == other)) {
                return true;
            }
        }
        return false;
    }

    /** Expires a GTD or DAY order that is due. */
    void expireDue(final NaiveOrder order) {
        expire(order, order.sessionEnded ? CloseReason.SESSION_END : CloseReason.EXPIRY_TIME);
    }

    /** Cancels the matching orders in id order and returns their number. */
    int cancelAll(final Predicate<NaiveOrder> which, final CloseReason reason) {
        final List<NaiveOrder> chosen = new ArrayList<>();
        for (final NaiveOrder order : state.open) {
            if (which.test(order)) {
                chosen.add(order);
            }
        }
        final int before = cancelled;
        for (final NaiveOrder order : chosen) {
            if (state.open.contains(order)) {
                cancel(order, reason);
            }
        }
        return cancelled - before;
    }

    private void end(final NaiveOrder order) {
        if (order.location == NaiveOrder.Location.RESTING) {
            state.touch(order);
        }
        state.instrument(order.instrumentId).waiting.remove(order);
        order.location = NaiveOrder.Location.ENDED;
        state.open.remove(order);
        if (order.locked.signum() > 0) {
            ledger.release(order, order.locked);
        }
        order.locked = BigInteger.ZERO;
    }

    private void log(final EventKind kind, final NaiveOrder order, final CloseReason reason) {
        state.log.add(kind, order.id, order.remaining, order.executed, order.prevented, reason.code(), state.report(order));
    }
}
