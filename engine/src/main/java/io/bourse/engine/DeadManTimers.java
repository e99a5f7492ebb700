package io.bourse.engine;

import io.bourse.engine.collection.IndexedHeap;

/** Running dead-man timers by (deadline, account id). */
final class DeadManTimers {
    /** Deadline of an account without a timer. */
    static final long NONE = 0;

    private final IndexedHeap<Account> heap = new IndexedHeap<>();
    private final Alarm alarm;

    DeadManTimers(final Alarm alarm) {
        this.alarm = alarm;
    }

    int count() {
        return heap.size();
    }

    /** The earliest deadline, ns; Long.MAX_VALUE without a timer. */
    long nextDeadlineNs() {
        return heap.size() == 0 ? Long.MAX_VALUE : heap.first().deadManDeadlineNs;
    }

    /** (Re)starts the timer of an account, or stops it with {@link #NONE}. */
    void set(final Account account, final long deadlineNs) {
        if (account.deadManDeadlineNs != NONE) {
            heap.remove(account.deadManEntry);
        }
        account.deadManDeadlineNs = deadlineNs;
        if (deadlineNs != NONE) {
            if (account.deadManEntry == null) {
                account.deadManEntry = new IndexedHeap.Entry<>();
            }
            heap.add(account, account.deadManEntry, deadlineNs, account.accountId);
            alarm.include(deadlineNs);
        }
    }

    /** Stops the earliest timer that is due and returns its account; null if none is due. */
    Account popDue(final long nowNs) {
        if (nextDeadlineNs() > nowNs || heap.size() == 0) {
            return null;
        }
        final Account account = heap.first();
        set(account, NONE);
        return account;
    }
}
