package io.bourse.wallet.store;

import java.math.BigDecimal;

/**
 * Coins that a transaction moves to or from an address of the wallet.
 *
 * @param position distinguishes the transfers of an asset in a transaction, whichever block it is in
 * @param sender   number of an address of the wallet, or {@link #OUTSIDE}
 * @param receiver the same, or {@link #FEE}
 * @param address  of the receiver
 */
public record Transfer(
    String transactionId, String position, String asset, long sender, long receiver, String address, BigDecimal quantity) {
    /** Number of the hot address. Those of users follow. */
    public static final long HOT = 0;
    /** Any address of somebody else. */
    public static final long OUTSIDE = -1;
    /** The receiver of network fees. */
    public static final long FEE = -2;

    /** The network fee of a transaction. */
    public static Transfer fee(final String transactionId, final String asset, final long payer, final BigDecimal quantity) {
        return new Transfer(transactionId, "", asset, payer, FEE, "", quantity);
    }

    /** Whether it comes from outside to the address of a user. */
    public boolean isDeposit() {
        return sender == OUTSIDE && receiver > HOT;
    }
}
