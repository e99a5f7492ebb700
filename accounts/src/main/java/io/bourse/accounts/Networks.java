package io.bourse.accounts;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.DepositState;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.NetworkRows.Deposit;
import io.bourse.accounts.data.NetworkRows.DepositAddress;
import io.bourse.accounts.data.NetworkRows.Network;
import io.bourse.accounts.data.NetworkRows.Statement;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.engine.Funds;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** What wallets and the exchange agree on: the terms of networks, deposit addresses, deposits and statements. */
final class Networks {
    private static final int TEXT_LENGTH_MAX = 256;

    private final Rows rows;
    private final Owners owners;
    private final Payments payments;
    private final Notices notices;

    Networks(final Rows rows, final Owners owners, final Payments payments, final Notices notices) {
        this.notices = notices;
        this.rows = rows;
        this.owners = owners;
        this.payments = payments;
    }

    static Network of(final Rows rows, final String network, final String asset) {
        return Refused.found(rows.get(Network.class, Index.NETWORK.path(network, asset)), Refusal.UNKNOWN_NETWORK);
    }

    static void requireKnown(final Rows rows, final String network) {
        Refused.require(rows.from(Index.NETWORK.path(network), null).findAny().isPresent(), Refusal.UNKNOWN_NETWORK);
    }

    /** Counts a deposit, or with a negative amount a withdrawal. */
    static void add(final Rows rows, final Network network, final long amount) {
        rows.put(network.withNetDeposits(network.netDeposits() + amount));
    }

    /** Texts are parts of paths and of keys in the history. */
    static void requireShort(final Stream<String> texts) {
        Refused.require(texts.allMatch(text -> text.length() <= TEXT_LENGTH_MAX), RejectReason.MALFORMED);
    }

    void set(final Command.SetNetwork it) {
        final Network terms = it.terms();
        requireShort(Stream.of(terms.network()));
        Refused.require(terms.asset().equals(owners.symbol(it.assetId())) && terms.step() >= 1 && terms.minDeposit() >= 0 &&
            terms.withdrawalFee() >= 0 && terms.minWithdrawal() > terms.withdrawalFee() &&
            terms.withdrawalFee() % terms.step() == 0, RejectReason.INVALID_AMOUNT);
        final Network was = rows.get(Network.class, terms.paths().getFirst());
        Refused.require(was != null || rows.from(Index.NETWORK.path(), null).count() < Network.COUNT_MAX, Refusal.TOO_MANY);
        rows.put(terms.withNetDeposits(was == null ? 0 : was.netDeposits()));
    }

    /** Nobody counts the coins of a delisted asset any more, so its last statement would only grow stale. */
    void set(final Row.WithdrawalMax max) {
        of(rows, max.network(), max.asset());
        Refused.require(max.amount() >= 0, RejectReason.INVALID_AMOUNT);
        rows.put(max);
        if (max.amount() == 0) {
            rows.list(Statement.class, Index.STATEMENT.path(max.network(), max.asset())).forEach(rows::remove);
        }
    }

    void supply(final Command.SupplyAddresses it) {
        requireKnown(rows, it.network());
        requireShort(it.addresses().stream());
        Refused.require(it.firstNumber() >= 0 && it.firstNumber() <= Integer.MAX_VALUE &&
            it.addresses().stream().distinct().count() == it.addresses().size(), RejectReason.MALFORMED);
        final List<DepositAddress> added = new ArrayList<>();
        for (int i = 0; i < it.addresses().size(); i++) {
            final DepositAddress address = new DepositAddress(it.network(), it.firstNumber() + i, it.addresses().get(i), null);
            final DepositAddress known = rows.get(DepositAddress.class, address.paths().getFirst());
            Refused.require(known == null ? rows.get(DepositAddress.class, address.paths().get(1)) == null
                : known.address().equals(address.address()), Refusal.ALREADY_KNOWN);
            if (known == null) {
                added.add(address);
            }
        }
        Refused.require(rows.from(Index.FREE_DEPOSIT_ADDRESS.path(it.network()), null).count() + added.size() <=
            DepositAddress.FREE_MAX, Refusal.TOO_MANY);
        added.forEach(rows::put);
    }

    long take(final Command.TakeAddress it) {
        final Row.User user = owners.trader(it.userId());
        requireShort(Stream.of(it.network()));
        Refused.require(owners.standing(user).level().mayDeposit(), Refusal.LEVEL_TOO_LOW);
        final DepositAddress own = rows.get(DepositAddress.class, Index.DEPOSIT_ADDRESS_OF_USER.path(it.userId(), it.network()));
        if (own != null) {
            return own.number();
        }
        owners.requireRoom(user);
        final DepositAddress free = Refused.found(rows.from(Index.FREE_DEPOSIT_ADDRESS.path(it.network()), null).findFirst()
            .map(entry -> Codec.decode(entry.getValue(), DepositAddress.class)).orElse(null), Refusal.NO_FREE_ADDRESS);
        rows.put(new DepositAddress(free.network(), free.number(), free.address(), it.userId()));
        return free.number();
    }

    /** An address that is unused here may have been given to somebody in the lost part of the log. */
    void onRestored() {
        rows.list(DepositAddress.class, Index.FREE_DEPOSIT_ADDRESS.path()).forEach(rows::remove);
    }

    /** Whether it was credited is known here, even if the wallet has not seen the answer. */
    DepositState note(final Command.NoteDeposit it, final Funds funds) {
        final Command.Pay pay = it.pay();
        requireShort(Stream.of(it.network(), it.address(), it.transactionId()));
        Refused.require(!pay.isOfFees(), RejectReason.MALFORMED);
        Refused.require(pay.amount() > 0, RejectReason.MALFORMED);
        Refused.require(it.status().isReportable(), RejectReason.MALFORMED);
        final Network network = of(rows, it.network(), owners.symbol(pay.assetId()));
        final long accountId = owners.trader(pay.userId()).accountId();
        final UUID id = pay.idempotencyId();
        final boolean wasCredited = Payments.isUsed(funds, accountId, id);
        final Deposit held = rows.get(Deposit.class, Index.DEPOSIT.path(id));
        final boolean wasHeld = held != null;
        DepositState state = DepositState.after(it.status(), wasCredited);
        if (it.status() == DepositState.CREDITED) {
            final Result.Approval approval = payments.pay(pay, Payments.Sender.WALLET, funds);
            state = approval == Result.Approval.COMPLETE ? DepositState.CREDITED : DepositState.HELD;
        }
        final boolean isCreditedNow = !wasCredited && state == DepositState.CREDITED;
        final boolean wasCreditedByOperator = wasCredited && wasHeld;
        // Only a report of CREDITED is compared with what was credited. Another one may be rounded to a newer step.
        final boolean isUnchecked = it.status() != DepositState.CREDITED && owners.rules.since(RuleLevel.V0_10);
        final long amount = wasCreditedByOperator && isUnchecked ? held.amount() : pay.amount();
        if (isCreditedNow || wasCreditedByOperator) {
            add(rows, network, amount);
        }
        if (wasHeld && state != DepositState.HELD && !state.wasCredited() && owners.rules.since(RuleLevel.V0_10)) {
            // The wallet's approval said that the deposit was final.
            rows.list(Row.DepositApproval.class, Index.DEPOSIT_APPROVAL.path(id)).forEach(rows::remove);
        }
        rows.put(new Deposit(id, accountId, it.network(), network.asset(), amount, it.address(), it.transactionId(),
            pay.reference(), it.confirmations(), state, it.seen()));
        if (state == DepositState.BELOW_MINIMUM || state == DepositState.REVERSED) {
            announceFailure(it, state, network.asset());
        }
        return state;
    }

    private void announceFailure(final Command.NoteDeposit it, final DepositState state, final String asset) {
        final Row.Told told = new Row.Told(it.pay().userId(), state, rows.now());
        if (owners.rules.since(RuleLevel.V0_10) && rows.get(Row.Told.class, told.paths().getFirst()) == null) {
            rows.put(told);
            notices.announce(told.userId(), state == DepositState.REVERSED ? Row.Notice.Kind.REVERSED : Row.Notice.Kind.TOO_SMALL,
                owners.coins(it.pay().assetId(), it.pay().amount()), asset, it.transactionId());
        }
    }

    void note(final Statement it) {
        requireShort(Stream.of(it.network(), it.asset()));
        rows.put(new Statement(it.network(), it.asset(), it.height(), it.onChain(), it.operatorFloat(), it.uncredited(),
            it.networkFees(), it.unsettled(), of(rows, it.network(), it.asset()).netDeposits(), rows.now()));
    }
}
