package io.bourse.gateway.api.fix;

import java.util.function.LongPredicate;

/**
 * An upper bound of the sequence numbers that gateways have sent to a client that resumes without saying which number it
 * expects. It gets the one after the bound, and asks for the gap. The bound is the last request number of a client session.
 */
final class SentNumbers {
    /** Covers a connection for which nothing was stored. QuickFIX/J needs 0.2 s for a gap fill up to here. */
    private static final int FIRST = 10_000_000;
    /** How far the bound is ahead. It is raised when half of this is used. */
    private static final int AHEAD = 10_000;
    private static final int BOUND_BITS = 31;
    /** A bound above this begins anew once the client has restarted its numbers. */
    private static final int RESTART_ABOVE = 2 * FIRST;

    private final LongPredicate store;
    private long stored;
    private long lastRaised;

    /**
     * Continues from the stored value.
     *
     * @param numbering  how often the client has restarted its sequence numbers
     * @param isComplete whether all connections of the client have stored their bound
     * @param store      returns false if it has no room
     */
    SentNumbers(final long last, final int numbering, final boolean isComplete, final LongPredicate store) {
        this.store = store;
        final boolean beginsAnew = bound(last) > RESTART_ABOVE && numbering > last >>> BOUND_BITS;
        stored = Math.max(numbering, last >>> BOUND_BITS) << BOUND_BITS | Math.max(isComplete ? 0 : FIRST, beginsAnew ? 0
            : bound(last));
    }

    /** MsgSeqNum of the response to the Logon. */
    int first() {
        return bound(stored) + 1;
    }

    /** Whether a value that the members have includes every bound that was stored. */
    boolean isCoveredBy(final long committed) {
        return committed >= lastRaised;
    }

    /** Called for each message that is sent, and once before the first. Returns false if the bound could not be raised. */
    boolean onSent(final int msgSeqNum) {
        final long raised = stored - bound(stored) + Math.min((long) msgSeqNum + AHEAD, Integer.MAX_VALUE - 1);
        if (msgSeqNum <= bound(stored) - AHEAD / 2 || raised <= stored) {
            return true;
        }
        if (!store.test(raised)) {
            return false;
        }
        stored = raised;
        lastRaised = raised;
        return true;
    }

    private static int bound(final long number) {
        return (int) number & Integer.MAX_VALUE;
    }
}
