package io.bourse.accounts;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.Message.Find;
import io.bourse.accounts.data.Message.Page;
import io.bourse.accounts.data.PackedResult;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.engine.Account;
import io.bourse.engine.CommandHeader;
import io.bourse.engine.CommandResult;
import io.bourse.engine.Engine;
import io.bourse.engine.Funds;
import io.bourse.engine.RejectReason;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Users and custody as a replicated state machine. A command runs as one command of the engine, so that its rules and its
 * movement of money are one step. The output depends only on the loaded rows, the engine and the commands. For one thread.
 */
public final class Accounts {
    /** A page ends before its rows have more bytes than this. */
    private static final int PAGE_LENGTH = 5_000;

    private final Engine engine;
    private final Rows rows;
    private final EarlierRules earlier;
    private final Register register;
    private final Owners owners;
    private final Users users;
    private final Credentials credentials;
    private final Sessions sessions;
    private final Addresses addresses;
    private final Assets assets;
    private final Clearances clearances;
    private final Withdrawals withdrawals;
    private final Payments payments;
    private final Networks networks;
    private final Wallets wallets;
    private final Levels levels;
    private final Notices notices;
    private final Mailboxes mailboxes;
    private final Controls controls;
    private final Proposals proposals;
    private final Settlements settlements;
    private final Banks banks;
    private final Bookings bookings;
    private final Imports imports;
    private final BiFunction<Command.OfFund, Funds, RejectReason> insurance;

    /** Creates the state without rows, for an exchange without perpetuals. */
    public Accounts(final Engine engine, final AccountsListener listener) {
        this(engine, listener, (_, _) -> RejectReason.UNKNOWN_INSTRUMENT);
    }

    /** @param insurance executes an approved action within the present command, and returns null or why it has changed nothing */
    public Accounts(
        final Engine engine, final AccountsListener listener, final BiFunction<Command.OfFund, Funds, RejectReason> insurance) {
        this.insurance = insurance;
        this.engine = engine;
        rows = new Rows(listener);
        register = new Register(rows);
        earlier = new EarlierRules(rows, engine);
        owners = earlier.owners;
        levels = new Levels(rows, owners);
        engine.accounts().restrictTrading(levels::mayTrade);
        notices = earlier.notices();
        addresses = new Addresses(rows, owners, register, notices);
        mailboxes = earlier.mailboxes(addresses, notices);
        assets = earlier.assets(register);
        sessions = new Sessions(rows, owners, notices);
        credentials = new Credentials(rows, owners, addresses, notices);
        users = new Users(rows, owners, credentials, sessions, addresses, mailboxes, levels, notices);
        clearances = earlier.clearances(register);
        withdrawals = new Withdrawals(rows, owners, register, addresses, assets, notices, clearances);
        bookings = earlier.bookings();
        payments = new Payments(rows, owners, assets, notices, bookings, earlier.references());
        networks = new Networks(rows, owners, payments, notices);
        wallets = new Wallets(rows);
        controls = earlier.controls(register, assets);
        proposals = earlier.proposals();
        settlements = earlier.settlements(notices, clearances);
        banks = new Banks(rows, owners, register, assets, clearances);
        imports = new Imports(rows, owners, users, levels, assets, notices);
    }

    /**
     * Executes a command, whatever its bytes are. One that is refused changes nothing, apart from what was due before it.
     *
     * @return the result that the engine's listener has received, valid until the next command
     */
    public CommandResult execute(final CommandHeader header, final byte[] encoded) {
        final Command command = decode(encoded, Command.class);
        return engine.accounts().compose(header, funds -> {
            begin();
            try {
                Refused.require(command != null, RejectReason.MALFORMED);
                Refused.require(earlier.knows(command), RejectReason.MALFORMED);
                Refused.require(register.isOpen() != command instanceof Command.Import || command instanceof Command.Open,
                    Refusal.NOT_OPEN);
                execute(command, funds);
                return null;
            } catch (final Refused refused) {
                funds.result().count = refused.count;
                return refused.reason;
            }
        });
    }

    /**
     * Marks the end of a restored log. Whatever followed it is lost, but may have reached a wallet: so withdrawals pause, and
     * ids continue above all that were ever given.
     *
     * @param others what other modules do about a restore, in the same command
     */
    public void onRestored(final CommandHeader header, final Row.Restore restore, final Runnable others) {
        engine.accounts().compose(header, funds -> {
            begin();
            register.onRestored(restore);
            networks.onRestored();
            funds.skipIds(restore.skippedId());
            others.run();
            return null;
        });
    }

    /** Mails a margin call, a liquidation or a deleveraging to the owner of an account, within the command that causes it. */
    public void warn(final long accountId, final Row.Notice.Kind kind, final String symbol) {
        final Account account = engine.account(accountId);
        rows.at(time(engine.timestampNs()));
        final Row.User user =
            rows.get(Row.User.class, Index.USER.path(new UUID(account.externalIdHigh(), account.externalIdLow())));
        if (user != null) {
            notices.warn(user, kind, symbol);
        }
    }

    /**
     * Answers a {@link Find} or a {@link Message.Review}, and changes nothing. Returns null for other bytes.
     *
     * @param timestampNs of the query in the log
     */
    public byte[] find(final byte[] encoded, final long timestampNs) {
        final Message query = decode(encoded, Message.class);
        rows.at(time(Math.max(timestampNs, engine.timestampNs())));
        return switch (query) {
            case final Find it -> Codec.encode(register.isOpen() ? page(it) : new Page(false, List.of(), null, null, null));
            case final Message.Review it when it.withdrawalIds().size() <= Message.Review.WITHDRAWALS_MAX ->
                Codec.encode(new Message.Reviewed(clearances.of(it.withdrawalIds())));
            case null, default -> null;
        };
    }

    /** Visits the encoded rows in a defined order. They must not be changed. */
    public void accept(final Consumer<byte[]> visitor) {
        rows.accept(visitor);
    }

    /**
     * Adds a row of a snapshot.
     *
     * @throws IllegalArgumentException if the bytes are not a row
     */
    public void load(final byte[] encoded) {
        final Row row = Codec.decode(encoded, Row.class);
        rows.store(row, encoded);
        levels.onRow(row);
    }

    /** A hash of all rows; 0 if there are none. It costs nothing. */
    public long stateHash() {
        return rows.hash();
    }

    /** The number of rows that {@link #accept} visits, in constant time. */
    public long rowCount() {
        return rows.count();
    }

    /** About the memory that all rows need, in bytes. */
    public long memory() {
        return rows.memory();
    }

    /** The part of {@link #memory} that belongs to users. */
    public long memoryOfUsers() {
        return rows.length();
    }

    /** The value of {@link #memoryOfUsers} at which sign-ups and transfers are rejected. */
    public long memoryOfUsersMax() {
        return owners.lengthMax();
    }

    /** About the memory for the ids and references of past payments, here and in the engine, in bytes. */
    public long memoryOfPayments() {
        return owners.paymentsLength();
    }

    /** The value of {@link #memoryOfPayments} at which transfers are rejected. */
    public long memoryOfPaymentsMax() {
        return owners.paymentsLengthMax();
    }

    /** What the tools have reported about backups. */
    public Row.Backups backups() {
        return register.backups();
    }

    /** The number of requests that operators have proposed and not executed yet. */
    public long proposalCount() {
        return rows.count(Index.PROPOSAL);
    }

    private void begin() {
        rows.at(time(engine.timestampNs()));
        rows.expire();
    }

    private void execute(final Command command, final Funds funds) {
        switch (command) {
            case final Command.BeginAudit it -> report(new Result.Created(register.beginAudit(it)), funds);
            case final Command.AddAddress it -> report(new Result.Created(addresses.add(it)), funds);
            case final Command.TakeAddress it -> report(new Result.Created(networks.take(it)), funds);
            case final Command.NoteDeposit it -> report(new Result.Noted(networks.note(it, funds)), funds);
            case final Command.RevokeKeys it -> report(new Result.Revoked(revokeKeys(it, funds)), funds);
            case final Command.BeginReport it -> report(new Result.Attempt(withdrawals.beginReport(it, funds)), funds);
            case final Command.Withdraw it -> report(withdrawals.request(it, Long.MAX_VALUE, funds), funds);
            case final Command.WithdrawAtFee it -> report(withdrawals.request(it.withdrawal(), it.feeMax(), funds), funds);
            case final Command.Correct it -> report(payments.correct(it, funds), funds);
            case final Command.Propose it -> report(proposals.propose(it), funds);
            case final Command.Agree it -> report(proposals.agree(it.proposal(), () -> executeAgreed(it.action(), funds)), funds);
            case final Command.Import it -> register.take(it);
            case final Command.Open _ -> open();
            case final Command.EndAudit it -> register.endAudit(it);
            case final Command.CreateUser it -> users.create(it, funds);
            case final Command.CreateSubAccount it -> users.createSubAccount(it, funds);
            case final Command.ReturnOperator it -> users.returnOperator(it);
            case final Command.RemoveOperator it -> removeOperator(it, funds);
            case final Command.SetPassword it -> users.setPassword(it);
            case final Command.ResetPassword it -> users.resetPassword(it);
            case final Command.Erase it -> users.erase(it);
            case final Command.Block it -> users.block(it, funds);
            case final Command.SetRecoveryCodes it -> credentials.setRecoveryCodes(it);
            case final Command.CreateKey it -> credentials.createKey(it);
            case final Command.EndListenKeys it -> credentials.endListenKeys(it);
            case final Command.ExtendListenKeys it -> credentials.extendListenKeys(it);
            case final Command.Reseal it -> credentials.reseal(it);
            case final Command.SetFactor it -> credentials.setFactor(it);
            case final Command.UseFactor it -> credentials.useFactor(it);
            case final Command.RemoveFactor it -> credentials.removeFactor(it);
            case final Command.AddPasskey it -> credentials.addPasskey(it);
            case final Command.UsePasskey it -> credentials.usePasskey(it);
            case final Command.RemovePasskey it -> credentials.removePasskey(it);
            case final Command.OpenSession it -> sessions.open(it);
            case final Command.UseSession it -> sessions.use(it);
            case final Command.EndSessions it -> sessions.end(it);
            case final Command.RemoveAddress it -> addresses.remove(it);
            case final Command.DefineAsset it -> assets.define(it, funds);
            case final Command.RemoveAsset it -> assets.remove(it, funds);
            case final Command.MoveFeesToQuote it -> report(Assets.moveFees(it, funds), funds);
            case final Command.Transfer it -> withdrawals.transfer(it, funds);
            case final Command.Approve it -> withdrawals.approve(it, funds);
            case final Command.EndReport it -> withdrawals.endReport(it);
            case final Command.SetNetwork it -> networks.set(it);
            case final Command.SupplyAddresses it -> networks.supply(it);
            case final Command.NoteTransaction it -> withdrawals.noteTransaction(it);
            case final Command.NoteStatement it -> networks.note(it.statement());
            case final Command.SetWithdrawalMax it -> networks.set(it.max());
            case final Command.NoteWalletReport it -> wallets.note(it.report());
            case final Command.PauseNetwork it -> wallets.pause(it);
            case final Command.RescanNetwork it -> wallets.rescan(it);
            case final Command.PassBlock it -> wallets.pass(it);
            case final Command.OfMail it -> executeOfMail(it);
            case final Command.Controlled it -> executeControlled(it, funds);
            case final Command.Strictly it -> executeStrictly(it.command(), funds);
            case final Command.Retract it -> proposals.retract(it, funds);
            case final Command.AttemptCode it -> credentials.attemptCode(it);
            case final Command.SetMasterKeys it -> register.setMasterKeys(it);
            case final Command.NoteBackup _ -> register.noteBackup();
            case final Command.NoteVerification it -> register.noteVerification(it);
            case final Command.OfImport it -> imports.execute(it, funds);
            case final Command.OfBookings it -> bookings.execute(it);
            case final Command.RehashPassword it -> users.rehash(it);
            case final Command.SetPreference it -> mailboxes.set(it.preference());
            case final Command.CancelWithdrawal it -> settlements.cancel(it, funds);
            case final Command.SettleBatch it -> settlements.settle(it, funds);
        }
    }

    private void executeOfMail(final Command.OfMail command) {
        switch (command) {
            case final Command.OfferMailbox it -> mailboxes.offer(it);
            case final Command.ConfirmMailbox it -> mailboxes.confirm(it);
            case final Command.RemoveMailbox it -> mailboxes.remove(it);
            case final Command.OfferReset it -> mailboxes.offerReset(it);
            case final Command.ResetByMail it -> users.resetByMail(it);
            case final Command.BeginNotice it -> notices.begin(it);
            case final Command.EndNotice it -> notices.end(it);
        }
    }

    private void executeControlled(final Command.Controlled command, final Funds funds) {
        switch (command) {
            case final Command.SetLimit it -> assets.setLimit(it);
            case final Command.SetLevel it -> levels.define(it.level());
            case final Command.SetLevelLimit it -> levels.setLimit(it);
            case final Command.Verify it -> levels.verify(it);
            case final Command.Finish it -> report(settlements.finish(it, funds), funds);
            case final Command.Reject it -> report(settlements.reject(it, funds), funds);
            case final Command.SetBankTerms it -> banks.setTerms(it);
            case final Command.SetBank it -> banks.set(it);
            case final Command.ExportBatch it -> banks.export(it);
            case final Command.ExportPayouts it -> banks.exportAll(it);
            case final Command.Pay it -> report(payments.pay(it, Payments.Sender.OPERATOR, funds), funds);
            case final Command.ResumeWithdrawals _ -> register.resumeWithdrawals();
            case final Command.SetControls it -> controls.set(it);
        }
    }

    private void executeAgreed(final Command.Agreeable action, final Funds funds) {
        switch (action) {
            case final Command.Finish it -> settlements.finish(it, funds);
            case final Command.Reject it -> settlements.reject(it, funds);
            case final Command.RecordPayment it -> settlements.record(it, funds);
            case final Command.OfFund it -> Refused.requireDone(insurance.apply(it, funds));
        }
    }

    private void executeStrictly(final Command.Controlled command, final Funds funds) {
        Refused.require(!controls.loosens(command), Refusal.LOOSENS);
        if (command instanceof final Command.Finish it) {
            settlements.requireOperatorMay(it);
        }
        if (command instanceof final Command.Reject it) {
            settlements.requireOperatorMay(it.finish());
        }
        if (command instanceof final Command.Pay it) {
            report(payments.pay(it, Payments.Sender.STRICT_OPERATOR, funds), funds);
        } else {
            executeControlled(command, funds);
        }
    }

    private static void report(final Result result, final Funds funds) {
        final CommandResult to = funds.result();
        final PackedResult packed = new PackedResult(to.subjectId, to.count, to.available, to.locked).with(result);
        to.subjectId = packed.subjectId();
        to.count = packed.count();
    }

    private void open() {
        if (!register.isOpen()) {
            controls.onOpening();
            register.open();
        }
    }

    private void removeOperator(final Command.RemoveOperator it, final Funds funds) {
        users.removeOperator(it);
        proposals.endAll(it.userId(), funds);
    }

    private int revokeKeys(final Command.RevokeKeys it, final Funds funds) {
        final int count = credentials.revokeKeys(it);
        proposals.endAll(it.userId(), funds);
        return count;
    }

    private Page page(final Find find) {
        final List<Row> found = new ArrayList<>();
        final Iterator<Map.Entry<byte[], byte[]>> entries = rows.from(find.path(), find.after()).iterator();
        byte[] last = null;
        int length = 0;
        boolean isFull = false;
        while (!isFull && entries.hasNext()) {
            final Map.Entry<byte[], byte[]> entry = entries.next();
            length += entry.getValue().length;
            isFull = last != null && length > PAGE_LENGTH;
            if (!isFull) {
                found.add(Codec.decode(entry.getValue(), Row.class));
                last = entry.getKey();
            }
        }
        found.removeIf(rows::hasExpired);
        final Row.User owner = !find.isWithOwner() || found.isEmpty() || found.getFirst().userId() == null ? null
            : rows.get(Row.User.class, Index.USER.path(found.getFirst().userId()));
        return new Page(true, found, isFull ? last : null, owner, owner == null ? null : owners.standing(owner));
    }

    private static <M extends Message> M decode(final byte[] encoded, final Class<M> type) {
        try {
            return encoded.length > Message.LENGTH_MAX ? null : Codec.decode(encoded, type);
        } catch (final IllegalArgumentException malformed) {
            return null;
        }
    }

    private static Instant time(final long timestampNs) {
        return Instant.EPOCH.plusNanos(timestampNs).truncatedTo(ChronoUnit.MICROS);
    }
}
