package io.bourse.accounts.data;

/**
 * The state of the payment of a withdrawal. Only a {@link PaymentStep} changes it. The names are part of the API, the log and
 * the database.
 */
public enum PaymentState {
    /** It needs the approval of two operators. */
    HELD,
    /** It may be paid. */
    WAITING,
    /** It is signed or exported, so only the chain or the bank can decide the outcome. */
    PAYING,
    /** An operator has rejected it after it was signed, and the wallet tries to replace the transaction. */
    CANCELLING,
    /** The recipient has the coins. */
    SETTLED,
    /** The user has the money back. */
    REJECTED;

    /** Whether a transaction may be on its way. */
    public boolean isSigned() {
        return this == PAYING || this == CANCELLING;
    }

    /** Whether no step leaves it. */
    public boolean hasEnded() {
        return this == SETTLED || this == REJECTED;
    }
}
