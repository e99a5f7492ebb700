package io.bourse.accounts.data;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * A change of users or custody. The sender has authenticated the caller and hashed or encrypted all secrets. A command ends
 * with a {@link Result} or none, a {@link Refusal}, or a reject of the engine. {@code delayMs} is the time for which all
 * addresses of the user become unusable, so that the owner can react if a thief has changed the ways to log in.
 */
public sealed interface Command extends Message {
    /** A command that has a result. */
    sealed interface Returning<R extends Result> extends Command {
    }

    /** Takes over rows that an earlier release kept in PostgreSQL. Only before {@link Open}. */
    record Import(List<Row> rows) implements Command {
    }

    /** Ends the import. Before it, no other command is accepted. */
    record Open() implements Command {
    }

    /** Adds a user, and for a trader an account. */
    record CreateUser(
        UUID userId, @Nullable String username, @Nullable String usernameKey, @Nullable String passwordHash, String role,
        boolean isDemo, @Nullable CreateKey key, @Nullable String mailAddress) implements Command {
        /** Only an imported user begins with a mail address, which its former exchange has confirmed. */
        public CreateUser(
            final UUID userId, final String username, final String usernameKey, final String passwordHash, final String role,
            final boolean isDemo, final CreateKey key) {
            this(userId, username, usernameKey, passwordHash, role, isDemo, key, null);
        }
    }

    /** Adds a sub-account unless it exists. */
    record CreateSubAccount(UUID masterUserId, UUID userId, String name) implements Command {
    }

    /** Gives an operator who was removed a password and a role again. */
    record ReturnOperator(UUID userId, String passwordHash, String role) implements Command {
    }

    /** Ends password, sessions, keys and second factor of an operator. */
    record RemoveOperator(UUID userId) implements Command {
    }

    /** Sets a password, and ends all sessions and recovery codes; on request also second factor, passkeys and mail address. */
    record SetPassword(UUID userId, String passwordHash, boolean removesFactors, long delayMs) implements Command {
    }

    /** Uses up a recovery code, sets a password and ends all sessions. */
    record ResetPassword(String usernameKey, byte[] codeHash, String passwordHash, long delayMs) implements Command {
    }

    /** Replaces the recovery codes. */
    record SetRecoveryCodes(UUID userId, List<byte[]> codeHashes) implements Command {
    }

    /** Erases the personal data of a frozen user without money. */
    record Erase(UUID userId) implements Command {
    }

    /**
     * Sets the block of a user's family. The count of its result is the number of cancelled orders.
     *
     * @param lifted the block that the sender may replace by a weaker one. A stricter block stays, and refuses the command.
     */
    record Block(UUID userId, Kind kind, Kind lifted) implements Returning<Result.Blocked> {
        /** Each is stricter than the one before it. */
        public enum Kind { NONE, TRADING, FROZEN }
    }

    /** Adds an API key. */
    record CreateKey(
        String apiKey, UUID userId, byte[] secretNonce, byte[] secretCiphertext, String name, List<String> scopes,
        @Nullable Instant expires, String algorithm, List<String> addresses) implements Command {
    }

    /** Revokes a key, or without one all keys of a user and its sub-accounts. */
    record RevokeKeys(UUID userId, @Nullable String apiKey) implements Returning<Result.Revoked> {
    }

    /** Ends the listen keys of an API key. */
    record EndListenKeys(String apiKey) implements Command {
    }

    /** Keeps the listen keys that an API key has created on a day, counted from 1970 in UTC, valid until the end of tomorrow. */
    record ExtendListenKeys(String apiKey, long createdDay) implements Command {
    }

    /** Replaces the encryption of a key, or without one of a second factor, if it still has the former nonce. */
    record Reseal(UUID userId, @Nullable String apiKey, byte[] formerNonce, byte[] secretNonce, byte[] secretCiphertext)
        implements Command {
    }

    /** Sets the secret of an authenticator app, whose code of this period was right. */
    record SetFactor(UUID userId, byte[] secretNonce, byte[] secretCiphertext, long step, long delayMs) implements Command {
    }

    /** Uses up the code of a period, and all earlier ones. */
    record UseFactor(UUID userId, long step) implements Command {
    }

    /** Removes the secret of an authenticator app. */
    record RemoveFactor(UUID userId, long delayMs) implements Command {
    }

    /** Adds a passkey and uses up the challenge. */
    record AddPasskey(
        UUID userId, UUID passkeyId, String name, byte[] credentialId, byte[] credentialData, String origin, long signCount,
        String challenge, long delayMs) implements Command {
    }

    /** Uses up a challenge, if the counter of the passkey has risen or it does not count. */
    record UsePasskey(byte[] credentialId, long signCount, String challenge) implements Command {
    }

    /** Removes a passkey. */
    record RemovePasskey(UUID userId, UUID passkeyId, long delayMs) implements Command {
    }

    /** Opens a session, unless the sessions of the user were ended since its password was checked at this epoch. */
    record OpenSession(byte[] tokenHash, UUID sessionId, UUID userId, int sessionEpoch, String address, String client)
        implements Command {
    }

    /** Resets the idle time of a session. */
    record UseSession(byte[] tokenHash) implements Command {
    }

    /** Ends a session, or without one all sessions of a user. */
    record EndSessions(UUID userId, @Nullable UUID sessionId) implements Command {
    }

    /** Saves an address that becomes usable after the delay. */
    record AddAddress(
        UUID userId, int assetId, String address, String name, long delayMs, @Nullable String network, @Nullable String memo)
        implements Returning<Result.Created> {
        /** An address without a network. */
        public AddAddress(final UUID userId, final int assetId, final String address, final String name, final long delayMs) {
            this(userId, assetId, address, name, delayMs, null, null);
        }
    }

    /** Removes an address. */
    record RemoveAddress(UUID userId, long addressId) implements Command {
    }

    /** Sets the limits of an asset; null keeps one. */
    record SetLimit(
        int assetId, @Nullable Long perDay, @Nullable Long approvalAbove, @Nullable Long depositApprovalAbove,
        @Nullable Long transferStep) implements Command, Controlled {
    }

    /** Defines an asset in the engine, with the step of its deposits and withdrawals. */
    record DefineAsset(long symbol0, long symbol1, int decimals, long transferStep) implements Returning<Result.Created> {
    }

    /**
     * Lets the buyers of a market of earlier rules pay their fees in the quote asset, if its base asset is too coarse for fees.
     * The count of its result is 1 for such a market.
     *
     * @param isTrial whether it only gives that result
     */
    record MoveFeesToQuote(int instrumentId, boolean isTrial) implements Returning<Result.Fees> {
    }

    /** Removes an asset that was never used, with its limits. */
    record RemoveAsset(int assetId) implements Command {
    }

    /**
     * Begins a withdrawal.
     *
     * @param addressId    0 for none, only in a demo
     * @param settleAtOnce whether to settle it unless it is held
     */
    record Withdraw(UUID idempotencyId, UUID userId, int assetId, long amount, long addressId, boolean settleAtOnce)
        implements Returning<Result.Withdrawn> {
    }

    /** Begins a withdrawal unless its fee is higher than this. A repeat is not compared with the present fee. */
    record WithdrawAtFee(Withdraw withdrawal, long feeMax) implements Returning<Result.Withdrawn> {
    }

    /**
     * Moves money to a user. Outside the caller's family it needs an address and counts towards the daily limit.
     *
     * @param isPlay whether a demo skips these rules
     */
    record Transfer(UUID idempotencyId, UUID userId, UUID toUserId, int assetId, long amount, boolean isPlay)
        implements Returning<Result.Balance> {
    }

    /** Approves a pending withdrawal. */
    record Approve(long withdrawalId, UUID operatorId) implements Command {
    }

    /**
     * Settles or rejects a pending withdrawal. One for which a wallet has signed is rejected only with the transaction that has
     * taken its place; without, the wallet is asked to cancel it.
     *
     * @param isPlay        whether a demo may settle one without an address
     * @param transactionId the final one on its network
     */
    record Finish(long withdrawalId, boolean isSettled, boolean isPlay, @Nullable String transactionId)
        implements Returning<Result.Finishing>, Controlled, Agreeable {
        /** Without a transaction. */
        public Finish(final long withdrawalId, final boolean isSettled, final boolean isPlay) {
            this(withdrawalId, isSettled, isPlay, null);
        }
    }

    /** Lets one gateway tell the wallet service of a withdrawal that may be paid. */
    record BeginReport(long withdrawalId) implements Returning<Result.Attempt> {
    }

    /** Ends an attempt: with the pause until the next one, or without if the wallet service has confirmed. */
    record EndReport(long withdrawalId, @Nullable Long pauseMs) implements Command {
    }

    /** Ends the pause of withdrawals that follows a restore. */
    record ResumeWithdrawals() implements Command, Controlled {
    }

    /**
     * Credits a deposit, or pays out of the collected fees.
     *
     * @param plain the reference without the differences of spelling
     */
    record Pay(
        UUID idempotencyId, boolean isOfFees, UUID userId, int assetId, long amount, String reference, String plain,
        UUID operatorId) implements Returning<Result.Approval>, Controlled {
        /** The {@link Row.Spelling#kind}. */
        public static String kind(final boolean isOfFees) {
            return isOfFees ? "fees" : "custody";
        }
    }

    /** Proposes or approves a credit, or a debit with a negative amount. */
    record Correct(UUID idempotencyId, UUID userId, int assetId, long amount, String reason, String reference, UUID operatorId)
        implements Returning<Result.Approval> {
    }

    /** Adds a request to the audit log. */
    record BeginAudit(
        @Nullable UUID userId, @Nullable String apiKey, String address, String action, @Nullable String subject, String request)
        implements Returning<Result.Created> {
    }

    /** Adds the outcome to an entry of the audit log. */
    record EndAudit(long entryId, String outcome, @Nullable String before) implements Command {
    }

    /** Sets the terms of an asset on a network; their sum of deposits is not read. */
    record SetNetwork(int assetId, Row.Network terms) implements Command {
    }

    /** Adds addresses of a wallet with consecutive numbers. Those that are known must be the same. */
    record SupplyAddresses(String network, long firstNumber, List<String> addresses) implements Command {
    }

    /** Gives a user the next deposit address of a network, unless it has one. Its number is the id. */
    record TakeAddress(UUID userId, String network) implements Returning<Result.Created> {
    }

    /** Records what a wallet sees of a payment, and credits it if that is its status. */
    record NoteDeposit(
        Pay pay, String network, String address, String transactionId, int confirmations, DepositState status, Instant seen)
        implements Returning<Result.Noted> {
    }

    /** Records a signed transaction of a payout. A wallet may broadcast it only after this. */
    record NoteTransaction(long withdrawalId, String transactionId, String slot, @Nullable String replaces) implements Command {
    }

    /** Records what a wallet has counted; its sum of deposits and its time are not read. */
    record NoteStatement(Row.Statement statement) implements Command {
    }

    /** Sets the largest withdrawal of an asset on a network. */
    record SetWithdrawalMax(Row.WithdrawalMax max) implements Command {
    }

    /** Records the report of a wallet; its time is not read. */
    record NoteWalletReport(Row.WalletReport report) implements Command {
    }

    /** Pauses or resumes the deposits and withdrawals of a network. */
    record PauseNetwork(String network, boolean isPaused) implements Command {
    }

    /** Asks the wallet of a network to read the blocks from a height on again. */
    record RescanNetwork(String network, long fromHeight) implements Command {
    }

    /** Tells the wallet of a network to do without the trace of a block. */
    record PassBlock(String network, long height) implements Command {
    }

    /** Defines or changes a verification level. */
    record SetLevel(Row.Level level) implements Command, Controlled {
    }

    /** Sets the daily limit of a level for an asset; null leaves it to the asset again. */
    record SetLevelLimit(long level, int assetId, @Nullable Long perDay) implements Command, Controlled {
    }

    /** Sets the level of a user. */
    record Verify(UUID userId, long level, String reference) implements Command, Controlled {
    }

    /** Mails a code to an address, which becomes the user's when the code comes back. */
    record OfferMailbox(UUID userId, String address, UUID codeId) implements Command, OfMail {
    }

    /** Uses up the code of {@link OfferMailbox}. */
    record ConfirmMailbox(UUID userId, UUID codeId, long delayMs) implements Command, OfMail {
    }

    /** Removes the mail address of a user. */
    record RemoveMailbox(UUID userId, long delayMs) implements Command, OfMail {
    }

    /** Mails a code for a new password to the confirmed address of a user. */
    record OfferReset(String usernameKey, UUID codeId) implements Command, OfMail {
    }

    /** Uses up the code of {@link OfferReset}, sets a password and ends all sessions. */
    record ResetByMail(String usernameKey, UUID codeId, String passwordHash, long delayMs) implements Command, OfMail {
    }

    /** Lets one gateway send a notice, if it is due. */
    record BeginNotice(UUID userId, long number) implements Command, OfMail {
    }

    /** Ends an attempt: with the pause until the next one, or without if there is to be none. */
    record EndNotice(UUID userId, long number, @Nullable Long pauseMs) implements Command, OfMail {
    }

    /** Turns the strict controls on or off. */
    record SetControls(boolean isStrict) implements Command, Controlled {
    }

    /** A command for which the strict controls limit what one operator may do. */
    sealed interface Controlled extends Message {
    }

    /** Executes a command of one operator under the strict controls. Its result is that of the command. */
    record Strictly(Controlled command) implements Command {
    }

    /**
     * Proposes a request, or agrees to it. When the approval is complete, the sender may execute it once.
     *
     * @param proposalId the same for all equal requests
     * @param mayWait    whether {@link Row.Proposal#DELAY} can take the place of the second operator
     */
    record Propose(UUID proposalId, UUID operatorId, String request, boolean mayWait) implements Returning<Result.Approval> {
    }

    /** Like {@link Propose}, and a complete approval executes the action. If that is refused, the proposal keeps waiting. */
    record Agree(Propose proposal, Agreeable action) implements Returning<Result.Approval> {
    }

    /** What moves money in the same command as its approval, so that nothing can come between the two. */
    sealed interface Agreeable extends Message {
    }

    /** What can take money from an insurance fund, or from those whom it protects. */
    sealed interface OfFund extends Agreeable {
    }

    /** Pays from an account into the insurance fund of a perpetual, or out of it if the amount is negative. */
    record PayFund(int instrumentId, long accountId, long amount, UUID idempotencyId) implements OfFund {
    }

    /** Schedules the delisting of a perpetual at a chosen price. */
    record DelistAtPrice(int instrumentId, long timeNs, long priceTicks) implements OfFund {
    }

    /** Lets transfers out of futures wallets bear the deficit of a delisted perpetual. */
    record ShareDeficit(int instrumentId) implements OfFund {
    }

    /** Cancels the proposal, correction, payment or approval of a withdrawal that waits for a second operator. */
    record Retract(UUID id) implements Command {
    }

    /** Counts an attempt at a code of an authenticator app as wrong until {@link UseFactor}, unless it has to wait. */
    record AttemptCode(UUID userId) implements Command {
    }

    /** Replaces the {@link Row.MasterKeys}. It is refused with UNKNOWN unless they are still the former ones. */
    record SetMasterKeys(List<String> former, List<String> fingerprints) implements Command {
    }

    /** A backup is complete. */
    record NoteBackup() implements Command {
    }

    /** A store of backups was verified. */
    record NoteVerification(long faultCount) implements Command {
    }

    /** Adds a trader of another exchange with its verification level, its block and its id there. */
    record ImportUser(CreateUser user, long level, boolean isFrozen, @Nullable String formerId) implements Command, OfImport {
    }

    /** Defines a level with the rights and limits of level 0, unless it exists. */
    record ImportLevel(long level) implements Command, OfImport {
    }

    /** Freezes and erases an imported user who has no money. The user can then be imported again. */
    record UndoUserImport(UUID userId) implements Command, OfImport {
    }

    /** Credits a balance of another exchange, once for each attempt. {@link ImportIds} explains the ids. */
    record ImportBalance(UUID firstId, int attempt, UUID userId, int assetId, long amount) implements Command, OfImport {
    }

    /** Takes an imported balance back, once, if the user still has it. */
    record UndoBalanceImport(ImportBalance balance) implements Command, OfImport {
    }

    /** Replaces the hash of an unchanged password, unless the user no longer has the former hash. */
    record RehashPassword(UUID userId, String formerHash, String passwordHash) implements Command {
    }

    /** Sets the language of a user's emails. */
    record SetPreference(Row.Preference preference) implements Command {
    }

    /** Lets an asset move through a bank. */
    record SetBankTerms(int assetId, Row.BankTerms terms) implements Command, Controlled {
    }

    /** Sets the terms together with the address of the account's holder. */
    record SetBank(SetBankTerms terms, Row.PostalAddress address) implements Command, Controlled {
    }

    /** Puts those of these bank withdrawals that may be paid into a batch, unless a batch of this name is still open. */
    record ExportBatch(int assetId, String batch, List<Long> withdrawalIds) implements Command, Controlled {
    }

    /** Settles all these withdrawals of a batch, or none. */
    record SettleBatch(int assetId, String batch, List<Long> withdrawalIds, @Nullable String transactionId) implements Command {
    }

    /** Settles a withdrawal that has been paid, although its owner may have been blocked since. */
    record RecordPayment(long withdrawalId, String transactionId) implements Agreeable {
    }

    /** Like {@link ExportBatch} for all that wait, as the gateways of release 0.12.0 send it. */
    record ExportPayouts(int assetId, String batch) implements Command, Controlled {
    }

    /** Rejects a withdrawal like {@link Finish}, with a reason for its owner. */
    record Reject(long withdrawalId, String reason) implements Returning<Result.Finishing>, Controlled, Agreeable {
        /** The same without the reason. */
        public Finish finish() {
            return new Finish(withdrawalId, false, false);
        }
    }

    /** A user takes back a withdrawal that nobody has begun to pay. */
    record CancelWithdrawal(UUID userId, long withdrawalId) implements Command {
    }

    /** A command of the import from another exchange. */
    sealed interface OfImport extends Message {
    }

    /** A command about email. */
    sealed interface OfMail extends Message {
    }

    /** A command about the bookings of a bank account. */
    sealed interface OfBookings extends Message {
        int assetId();
    }

    /** Adds bookings, or evidence and doubts to known ones. The sender has compared them with the bookings of this revision. */
    record NoteBookings(int assetId, long revision, List<Row.Booking> bookings) implements Command, OfBookings {
        public static final int BOOKINGS_MAX = 25;
    }

    /** Adds the balances of days. */
    record NoteBankDays(int assetId, List<Row.BankDay> days) implements Command, OfBookings {
    }

    /** Removes the balances that statements have shown for a day since 1970. */
    record ForgetBankDay(int assetId, long day) implements Command, OfBookings {
    }

    /** Saves the choices for a layout. */
    record SetBankColumns(int assetId, Row.BankColumns columns) implements Command, OfBookings {
    }

    /**
     * Says what has become of a booking, and moves no money.
     *
     * @param userId  for CREDITED, the customer who has got the money under another reference
     * @param partner for a debit that is SENT_BACK, the reference of the payment that it takes back
     */
    record DecideBooking(
        int assetId, String reference, Row.Booking.Outcome outcome, @Nullable UUID userId, @Nullable String partner)
        implements Command, OfBookings {
    }
}
