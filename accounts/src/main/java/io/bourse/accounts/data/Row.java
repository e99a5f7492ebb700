package io.bourse.accounts.data;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * A fact about users or custody. The state consists of rows, a snapshot lists them, and an event carries one. The components
 * are named like the columns of its table in PostgreSQL. Assets are symbols, amounts are minor units.
 *
 * <p>The kinds are declared by subject in the interfaces that this one extends, and are used as in {@code Row.User}.
 */
public sealed interface Row extends Message, LoginRows, UserRows, PaymentRows, NetworkRows, ExchangeRows, BankRows
    permits BankRows.Booking, BankRows.BankBook, BankRows.BankDay, BankRows.BankColumns, PaymentRows.PostalAddress,
    LoginRows.Key, LoginRows.Factor, LoginRows.Passkey, LoginRows.Listening, LoginRows.Challenge,
    LoginRows.RecoveryCode, LoginRows.Session, LoginRows.CodeAttempts, LoginRows.MasterKeys, UserRows.User, UserRows.Erasure,
    UserRows.Level, UserRows.LevelLimit, UserRows.Verification, UserRows.Mailbox, UserRows.MailCode, UserRows.Notice,
    UserRows.Origin, UserRows.Preference, UserRows.Told, PaymentRows.Address, PaymentRows.Limit, PaymentRows.Target,
    PaymentRows.Approval, PaymentRows.Reference, PaymentRows.Spelling, PaymentRows.DepositApproval, PaymentRows.Correction,
    PaymentRows.Payee, PaymentRows.CreditedAlone, PaymentRows.RecentReference, PaymentRows.Fingerprints, PaymentRows.BankTerms,
    PaymentRows.Rejection, NetworkRows.Network, NetworkRows.DepositAddress, NetworkRows.Deposit, NetworkRows.Payout,
    NetworkRows.Statement, NetworkRows.WithdrawalMax, NetworkRows.WalletReport, NetworkRows.WalletInstructions,
    ExchangeRows.Status, ExchangeRows.Restore, ExchangeRows.Counters, ExchangeRows.AuditEntry, ExchangeRows.AuditOutcome,
    ExchangeRows.Controls, ExchangeRows.Proposal, ExchangeRows.Backups {
    /** The paths that lead to it. The first one identifies it. */
    List<byte[]> paths();

    /** The user who owns it; null for none. */
    default UUID userId() {
        return null;
    }

    /** Whether the members hold it. Other rows only pass through the log into the history. */
    default boolean isHeld() {
        return true;
    }

    /** When the members drop it; null for never. */
    default Instant expires() {
        return null;
    }

    /** Whether the history keeps it when it has expired. */
    default boolean isHistory() {
        return true;
    }
}
