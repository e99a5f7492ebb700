package io.bourse.accounts.data;

import java.util.List;

import static io.bourse.accounts.data.PaymentState.CANCELLING;
import static io.bourse.accounts.data.PaymentState.HELD;
import static io.bourse.accounts.data.PaymentState.PAYING;
import static io.bourse.accounts.data.PaymentState.REJECTED;
import static io.bourse.accounts.data.PaymentState.SETTLED;
import static io.bourse.accounts.data.PaymentState.WAITING;

/** The transitions of a {@link PaymentState}, and who may cause each. */
public enum PaymentStep {
    /** The second operator approves. */
    APPROVE(Party.OPERATOR, List.of(HELD), WAITING),
    /** Nothing is signed, so the money can be unlocked at once. */
    REJECT(Party.EITHER, List.of(HELD, WAITING), REJECTED),
    /** It was paid without a recorded transaction, as by an operator or before a restore. */
    SETTLE_UNSIGNED(Party.EITHER, List.of(WAITING), SETTLED),
    /** The first transaction is recorded. Its replacements leave the state as it is. */
    SIGN(Party.WALLET, List.of(WAITING), PAYING),
    /** The wallet is asked to use the slot of the transaction for something else. */
    CANCEL(Party.EITHER, List.of(PAYING, CANCELLING), CANCELLING),
    /** A final transaction has paid the recipient. */
    SETTLE(Party.WALLET, List.of(PAYING, CANCELLING), SETTLED),
    /** A final transaction has used the slot without paying the recipient. */
    REFUND(Party.WALLET, List.of(PAYING, CANCELLING), REJECTED),
    /** Its owner takes it back. */
    RETRACT(Party.OWNER, List.of(HELD, WAITING), REJECTED),
    /** It is put into a batch for the bank. */
    EXPORT(Party.OPERATOR, List.of(WAITING), PAYING),
    /** The bank has paid it. */
    SETTLE_EXPORTED(Party.OPERATOR, List.of(PAYING), SETTLED),
    /** The bank has not paid it. Nothing proves that, so the strict controls ask for a second operator. */
    REFUND_EXPORTED(Party.OPERATOR, List.of(PAYING), REJECTED);

    private final Party party;
    private final List<PaymentState> sources;
    private final PaymentState target;

    /** Who may cause a step. Those of the wallet state what the chain shows, which an operator could invent. */
    public enum Party { OPERATOR, WALLET, EITHER, OWNER }

    PaymentStep(final Party party, final List<PaymentState> sources, final PaymentState target) {
        this.party = party;
        this.sources = sources;
        this.target = target;
    }

    /**
     * The step that a request to settle or reject asks for.
     *
     * @param hasTransaction whether the request names the final transaction
     */
    public static PaymentStep ofOutcome(final PaymentState state, final boolean isPaid, final boolean hasTransaction) {
        if (!state.isSigned()) {
            return isPaid ? SETTLE_UNSIGNED : REJECT;
        }
        if (isPaid) {
            return SETTLE;
        }
        return hasTransaction ? REFUND : CANCEL;
    }

    /** Who may cause it. */
    public Party party() {
        return party;
    }

    /** Whether it can be taken in a state. */
    public boolean leaves(final PaymentState state) {
        return sources.contains(state);
    }

    /** The state after it. */
    public PaymentState target() {
        return target;
    }
}
