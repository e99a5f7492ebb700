package io.bourse.accounts.data;

/**
 * Why the rules of accounts refuse a {@link Command}. Its result has the code NOT_AUTHORISED and the position in this list as
 * the count, so values are only added at the end.
 */
public enum Refusal {
    /** The import has not ended, or an import comes after its end. */
    NOT_OPEN,
    /** The members hold too many rows, and this user has more than its share. */
    STORE_FULL,
    UNKNOWN_USER,
    /** The id of a user, key or session, or a passkey, is in use. */
    ALREADY_KNOWN,
    USERNAME_TAKEN,
    /** The user has as many keys, passkeys, addresses or recent withdrawals as a user may have. */
    TOO_MANY,
    /** There is no such key, session or passkey of this user. */
    UNKNOWN,
    /** The code or challenge is wrong or was used before, or the session epoch is over. */
    USED,
    /** Operators and sub-accounts have no sub-accounts. */
    NO_MASTER,
    UNKNOWN_ADDRESS,
    ADDRESS_TOO_NEW,
    DAILY_LIMIT,
    /** Two operators have not approved the withdrawal, or a transfer is too large to go without them. */
    APPROVAL_NEEDED,
    /** The withdrawal needs no approval, or no further one. */
    NO_APPROVAL_NEEDED,
    /** The withdrawal is from before addresses, and can only be rejected. */
    NO_ADDRESS,
    /** The owner of the withdrawal or the booking is frozen. */
    FROZEN,
    /** The withdrawal is not to be reported now. */
    NOT_DUE,
    OTHER_SPELLING,
    /** The reference belongs to another account. */
    OTHER_USER,
    /** Only a frozen trader without money can be erased. */
    NOT_ERASABLE,
    /** The amount is no multiple of {@link Row.Limit#step}. */
    OFF_STEP,
    /** The asset has no such network. */
    UNKNOWN_NETWORK,
    /** The wallet has supplied no unused deposit address. */
    NO_FREE_ADDRESS,
    /** The address is one of the exchange. */
    OWN_ADDRESS,
    /** The amount is below the minimum of its network, or finer than its step. */
    OFF_NETWORK_TERMS,
    /** The transaction does not replace the newest one of its payout. */
    OTHER_TRANSACTION,
    UNKNOWN_LEVEL,
    /** The verification level of the user does not allow it. */
    LEVEL_TOO_LOW,
    /** The amount is above {@link Row.WithdrawalMax}. */
    ABOVE_NETWORK_MAX,
    /** The address was saved before its asset had a network, so no wallet would pay to it. */
    ADDRESS_WITHOUT_NETWORK,
    /** One operator has sent a command that loosens a control. It needs a {@link Command.Propose} first. */
    LOOSENS,
    /** The step states what a chain shows, so only a wallet may cause it. */
    WALLET_ONLY,
    /** An operator settles a withdrawal on a network only with the transaction that has paid it. */
    TRANSACTION_NEEDED,
    /** The amount is below {@link Row.BankTerms#minWithdrawal}. */
    BELOW_BANK_MINIMUM,
    /** Somebody may have begun to pay the withdrawal. */
    NOT_CANCELLABLE,
    UNKNOWN_BOOKING,
    /** A person must look at the booking, or at a debit that may take it back. */
    BOOKING_HELD,
    /** The outcome or the direction of the booking does not allow it. */
    BOOKING_CLOSED,
    /** Release 0.10.0 has credited a payment of this day and amount to this customer, and no booking stands for it yet. */
    CREDITED_EARLIER,
    /** Bookings were added since the sender has read its statement. */
    STALE_STATEMENT,
    /** An operator has proposed to reject the withdrawal, so it may not have been paid. */
    REJECTION_WAITS,
    /** The user has got a stricter block than the sender knew. */
    STRICTER_BLOCK,
    /** The fee of the withdrawal is higher than its sender accepts. */
    FEE_CHANGED
}
