package io.bourse.wallet.chain;

import io.bourse.wallet.store.Block;
import io.bourse.wallet.store.Payment;
import io.bourse.wallet.store.Transfer;

import java.math.BigDecimal;
import java.util.List;

/** What differs between kinds of chains. Every method may throw {@link Problem}. */
public interface Chain {
    /** Each replacement pays at least this many times the fee before it. Nodes ask for 1.1. */
    BigDecimal FEE_STEP = new BigDecimal("1.25");

    /**
     * A signed transaction.
     *
     * @param fee   the most that it pays to the network
     * @param slots all that it uses; the first is that of its payment
     */
    record Signed(String transactionId, String bytes, BigDecimal fee, List<String> slots) {
    }

    /** The height of the node, if it is on the right chain, fits the settings and is not catching up. */
    long height();

    /** The hash of the node's block at a height. */
    String hash(long height);

    /** What concerns the wallet in the node's block at a height. All blocks before it are in the holdings. */
    Block block(long height);

    /** The deposits that are in no block yet. */
    List<Transfer> unconfirmed();

    /** An address that was never used, for the next number. */
    String newAddress(long number);

    /** Whether the wallet has the key of an address. */
    boolean owns(long number, String address);

    /** What the node says that an address has, at the tip of the holdings. */
    BigDecimal balance(long number, String asset);

    /** What new payments from the hot wallet can use. */
    BigDecimal spendable(String asset);

    /** Signs the first version of a payment; null if the sender has too little. */
    Signed sign(Payment.Order order);

    /** Signs a version with the same slot and a higher fee; null if the sender has too little or the fee is at its limit. */
    Signed replace(Payment payment, boolean isCancel);

    /** Gives a transaction to the node. It is no error if the node has it, or another one with its slot. */
    void broadcast(String bytes);

    /** The payments between the wallet's own addresses that are due. */
    List<Payment.Order> chores();
}
