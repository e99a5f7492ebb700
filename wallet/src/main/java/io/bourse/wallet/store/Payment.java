package io.bourse.wallet.store;

import java.math.BigDecimal;
import java.util.List;

/**
 * An order that was signed. All its versions use the same slot, so a chain executes at most one.
 *
 * @param withdrawalId null for a payment of the wallet itself
 * @param outcome      {@link #SETTLED}, {@link #REJECTED}, or null before it was first final
 * @param versions     oldest first
 */
public record Payment(long id, String withdrawalId, Order order, String slot, String outcome, List<Version> versions) {
    /** It has paid. */
    public static final String SETTLED = "SETTLED";
    /** It has failed, or another transaction has used its slot. */
    public static final String REJECTED = "REJECTED";

    /** What to pay from the address with a number. */
    public record Order(long sender, String asset, String address, BigDecimal quantity) {
    }

    /**
     * A signed transaction.
     *
     * @param bytes     in hex; null if only the exchange has remembered the transaction
     * @param fee       the most that it pays to the network
     * @param isCancel  whether it pays the wallet itself, to use up the slot
     * @param height    of the tip when it was signed
     * @param mayBeSent false until the exchange has recorded it
     */
    public record Version(
        String transactionId, String bytes, BigDecimal fee, boolean isCancel, long height, boolean mayBeSent) {
    }

    /** The version that was signed last. */
    public Version newest() {
        return versions.getLast();
    }

    /** Whether a transaction is one of its versions. */
    public boolean has(final String transactionId) {
        return versions.stream().anyMatch(version -> version.transactionId().equals(transactionId));
    }

    /** Whether no version can have left the wallet. */
    public boolean isDraft() {
        return versions.stream().noneMatch(Version::mayBeSent);
    }
}
