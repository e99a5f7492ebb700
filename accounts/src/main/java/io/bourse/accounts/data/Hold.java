package io.bourse.accounts.data;

import java.util.Optional;

/** Why money may not move now, in the order in which operators are told. The names are part of the API. */
public enum Hold {
    FROZEN(Refusal.FROZEN, "the customer is blocked"),
    REJECTION_WAITS(Refusal.REJECTION_WAITS, "its rejection waits for consent"),
    NO_ADDRESS(Refusal.NO_ADDRESS, "it has no address"),
    APPROVAL(Refusal.APPROVAL_NEEDED, "it needs the approval of two operators"),
    PAUSED(Refusal.NOT_DUE, "withdrawals are paused after a restore"),
    NETWORK_PAUSED(Refusal.NOT_DUE, "its network is paused"),
    NETWORK_CLOSED(Refusal.NOT_DUE, "its network is closed"),
    LEVEL_TOO_LOW(Refusal.LEVEL_TOO_LOW, "the customer's level allows no deposit");

    private final Refusal refusal;
    private final String text;

    Hold(final Refusal refusal, final String text) {
        this.refusal = refusal;
        this.text = text;
    }

    /** What keeps a booking of a bank account from being credited to a customer. Unlike coins, such money can be sent back. */
    public static Optional<Hold> ofCredit(final boolean isFrozen, final Row.Level level) {
        if (isFrozen) {
            return Optional.of(FROZEN);
        }
        return level.mayDeposit() ? Optional.empty() : Optional.of(LEVEL_TOO_LOW);
    }

    /** The outcome of a command that it stops. */
    public Refusal refusal() {
        return refusal;
    }

    /** A clause that can follow "because". */
    public String text() {
        return text;
    }
}
