package io.bourse.accounts.data;

/**
 * The state of a deposit on a network. The wallet causes every transition with a report of what the chain shows, except that a
 * second operator credits one that is {@link #HELD}. The names are part of the API, the log and the database, and the positions
 * are results of {@link Command.NoteDeposit}.
 */
public enum DepositState {
    /** It has too few confirmations. */
    PENDING,
    /** The user has the money. */
    CREDITED,
    /** It is recorded and is not credited. */
    BELOW_MINIMUM,
    /** It has left the chain before it was credited. */
    DROPPED,
    /** It is final, and so large that it needs a second operator. */
    HELD,
    /** It has left the chain after it was credited. The account is frozen. */
    REVERSED;

    /** Whether a wallet can report it. The members derive the other states. */
    public boolean isReportable() {
        return this != HELD && this != REVERSED;
    }

    /** Whether the user has received the money. That is never undone, except by a correction. */
    public boolean wasCredited() {
        return this == CREDITED || this == REVERSED;
    }

    /**
     * The state after a report. A report of {@link #CREDITED} asks for the credit, and leads to {@link #HELD} instead while an
     * operator is missing.
     */
    public static DepositState after(final DepositState report, final boolean wasCredited) {
        if (!wasCredited) {
            return report;
        }
        return report == DROPPED ? REVERSED : CREDITED;
    }
}
