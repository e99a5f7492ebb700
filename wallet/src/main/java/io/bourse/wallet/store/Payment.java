package io.bourse.wallet.store;

import io.bourse.accounts.data.PaymentState;

import java.math.BigDecimal;
import java.util.List;

/**
 * An order that was signed. All its versions use the same slot, so a chain executes at most one.
 *
 * @param withdrawalId null for a payment of the wallet itself
 * @param state        PAYING until the chain or the exchange has shown that it is SETTLED or REJECTED
 * @param versions     oldest first
 */
public record Payment(long id, String withdrawalId, Order order, String slot, PaymentState state, List<Version> versions) {
    /** What to pay from the address with a number. */
    public record Order(long sender, String asset, String address, BigDecimal quantity) {
    }

    /**
     * A signed transaction that the exchange has recorded for every withdrawal that it pays.
     *
     * @param bytes    in hex; null if only the exchange has remembered the transaction
     * @param fee      the most that it pays to the network; 0 if that is not known
     * @param isCancel whether it uses the slot without making this payment
     * @param height   of the tip when it was signed
     */
    public record Version(String transactionId, String bytes, BigDecimal fee, boolean isCancel, long height) {
    }

    /** The version that was signed last. */
    public Version newest() {
        return versions.getLast();
    }

    /** Whether a transaction is one of its versions. */
    public boolean has(final String transactionId) {
        return versions.stream().anyMatch(version -> version.transactionId().equals(transactionId));
    }

    /** Whether a transaction is one of the versions that were signed to make this payment. */
    public boolean isMadeBy(final String transactionId) {
        return versions.stream().filter(version -> !version.isCancel())
            .anyMatch(version -> version.transactionId().equals(transactionId));
    }
}
