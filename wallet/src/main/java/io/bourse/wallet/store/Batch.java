package io.bourse.wallet.store;

import java.math.BigDecimal;
import java.util.List;

/**
 * The open payments that share a slot, and therefore a transaction. On an EVM chain there is one, unless lost records have led to
 * a second, which is then left out.
 *
 * @param payments oldest first
 */
public record Batch(String slot, List<Payment> payments) {
    /** The number of the address that pays. */
    public long sender() {
        return payments.getFirst().order().sender();
    }

    /** The transaction that was signed last. */
    public Payment.Version newest() {
        return payments.getFirst().newest();
    }

    /** The highest fee that one of its transactions is known to pay. */
    public BigDecimal fee() {
        return payments.stream().map(payment -> payment.newest().fee()).reduce(BigDecimal.ZERO, BigDecimal::max);
    }

    /** Whether it pays users, and does not only move the wallet's own coins. */
    public boolean hasWithdrawals() {
        return payments.stream().anyMatch(payment -> payment.withdrawalId() != null);
    }

    /** Whether the wallet has the bytes of the newest transaction, and that makes exactly these payments. */
    public boolean isSignedFor(final List<Payment> wanted) {
        return newest().bytes() != null && payments.stream().allMatch(payment ->
            payment.newest().transactionId().equals(newest().transactionId()) &&
            payment.newest().isCancel() != wanted.contains(payment));
    }
}
