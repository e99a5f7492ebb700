package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.NetworkRows.Payout;
import io.bourse.accounts.data.PaymentRows.Approval;
import io.bourse.accounts.data.PaymentRows.Target;
import io.bourse.accounts.data.PaymentState;
import io.bourse.accounts.data.PaymentStep;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.User;
import io.bourse.engine.CommandResult;
import io.bourse.engine.Funds;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/** Money that leaves a user: withdrawals with their approvals and reports, and transfers to other users. */
final class Withdrawals {
    /** Time to send a report; after that another gateway may send it. */
    static final Duration SENDING = Duration.ofSeconds(30);
    /** Maximum number of recent withdrawals and transfers of a user while the memory is crowded. */
    static final int CROWDED_MAX = 10;

    private final Rows rows;
    private final Owners owners;
    private final Register register;
    private final Addresses addresses;
    private final Assets assets;
    private final Notices notices;
    private final Clearances clearances;

    Withdrawals(
        final Rows rows, final Owners owners, final Register register, final Addresses addresses, final Assets assets,
        final Notices notices, final Clearances clearances) {
        this.clearances = clearances;
        this.notices = notices;
        this.rows = rows;
        this.owners = owners;
        this.register = register;
        this.addresses = addresses;
        this.assets = assets;
    }

    Result.Withdrawn request(final Command.Withdraw it, final long feeMax, final Funds funds) {
        final User user = owners.trader(it.userId());
        final String asset = owners.symbol(it.assetId());
        final UUID id = it.idempotencyId();
        if (funds.isUsed(user.accountId(), id.getMostSignificantBits(), id.getLeastSignificantBits())) {
            final Target first = rows.get(Target.class, Index.TARGET.path(id));
            Refused.require(it.addressId() == (first == null ? 0 : first.addressId()), RejectReason.IDEMPOTENCY_MISMATCH);
            // The engine compares the other fields. Whether it was settled at once was decided here, not by the user.
            final RejectReason ofPending = withdraw(it, user, false, funds);
            return ofPending == null ? withdrawn(false, funds) : requireWithdrawn(it, user, true, funds);
        }
        Refused.require(it.addressId() != 0 || owners.isDemo(), Refusal.UNKNOWN_ADDRESS);
        assets.requireStep(asset, it.amount());
        if (it.addressId() == 0) {
            return requireWithdrawn(it, user, it.settleAtOnce(), funds);
        }
        return requestTo(addresses.external(user.userId(), it.addressId(), asset), it, feeMax, user, funds);
    }

    private Result.Withdrawn requestTo(
        final Row.Address address, final Command.Withdraw it, final long feeMax, final User user, final Funds funds) {
        final String asset = address.asset();
        final Route route = route(address, it.amount(), feeMax);
        requireWithinLimit(it.idempotencyId(), user, asset, it.amount());
        final boolean needsApproval = needsApproval(user, asset, it.amount());
        final boolean isByCustodian = route.equals(Route.CUSTODIAN);
        final boolean isSettled = it.settleAtOnce() && isByCustodian && !needsApproval && !register.areWithdrawalsPaused();
        final Result.Withdrawn result = requireWithdrawn(it, user, isSettled, funds);
        final long withdrawalId = result.withdrawalId();
        rows.put(new Target(it.idempotencyId(), user.userId(), it.addressId(), asset, it.amount(), rows.now(), needsApproval, 0,
            isByCustodian ? rows.now() : null, withdrawalId, isSettled ? Target.State.SETTLED : Target.State.PENDING));
        notices.tell(user, Row.Notice.Kind.WITHDRAWAL, owners.coins(it.assetId(), it.amount()), asset, address.address());
        if (!isByCustodian || owners.rules.since(RuleLevel.V0_10)) {
            final PaymentState pending = needsApproval ? PaymentState.HELD : PaymentState.WAITING;
            rows.put(new Payout(withdrawalId, user.accountId(), route.network, asset, it.amount(), route.fee, address.address(),
                address.memo(), rows.now(), isSettled ? PaymentState.SETTLED : pending, null, List.of(), null));
        }
        return result;
    }

    private static Result.Withdrawn requireWithdrawn(
        final Command.Withdraw it, final User user, final boolean isSettled, final Funds funds) {
        Refused.requireDone(withdraw(it, user, isSettled, funds));
        return withdrawn(isSettled, funds);
    }

    private static Result.Withdrawn withdrawn(final boolean isSettled, final Funds funds) {
        final CommandResult result = funds.result();
        return new Result.Withdrawn(result.subjectId, isSettled, new Result.Balance(result.available, result.locked));
    }

    void transfer(final Command.Transfer it, final Funds funds) {
        final User user = owners.trader(it.userId());
        final User payee = owners.trader(it.toUserId());
        final String asset = owners.symbol(it.assetId());
        final long high = it.idempotencyId().getMostSignificantBits();
        final long low = it.idempotencyId().getLeastSignificantBits();
        final boolean isNew = !funds.isUsed(user.accountId(), high, low);
        Refused.require(!isNew || owners.hasRoomForPayments(), Refusal.STORE_FULL);
        // Otherwise a thief would avoid the rules of withdrawals by way of an own account.
        final boolean isLimited = !(it.isPlay() && owners.isDemo()) && isNew &&
            owners.standing(user).masterAccountId() != owners.standing(payee).masterAccountId();
        final long addressId = isLimited ? addresses.ofUser(user.userId(), payee.userId(), asset).addressId() : 0;
        if (isLimited) {
            requireWithinLimit(it.idempotencyId(), user, asset, it.amount());
            Refused.require(!owners.isFull() || !owners.rules.since(RuleLevel.V0_10), Refusal.STORE_FULL);
            Refused.require(!needsApproval(user, asset, it.amount()), Refusal.APPROVAL_NEEDED);
        }
        Refused.requireDone(funds.transfer(user.accountId(), payee.accountId(), it.assetId(), it.amount(), high, low));
        if (isLimited) {
            rows.put(
                new Target(it.idempotencyId(), user.userId(), addressId, asset, it.amount(), rows.now(), false, 0, null, null,
                Target.State.SETTLED));
            notices.tell(user, Row.Notice.Kind.WITHDRAWAL, owners.coins(it.assetId(), it.amount()), asset,
                Row.Address.OF_USER + payee.userId());
            notices.announce(payee.userId(), Row.Notice.Kind.DEPOSIT, owners.coins(it.assetId(), it.amount()), asset,
                Row.Address.OF_USER + user.userId());
        }
    }

    /** An operator counts once. Operators have no account, so it is never their own withdrawal. */
    void approve(final Command.Approve it, final Funds funds) {
        owners.operator(it.operatorId());
        final Target target = target(it.withdrawalId());
        Refused.require(target != null && funds.accountOfPending(it.withdrawalId()) != null, RejectReason.UNKNOWN_WITHDRAWAL);
        final List<Approval> before = rows.list(Approval.class, Index.APPROVAL.path(target.idempotencyId()));
        if (before.stream().anyMatch(each -> owners.isSamePerson(each.userId(), it.operatorId()))) {
            return;
        }
        Refused.require(target.needsApproval(), Refusal.NO_APPROVAL_NEEDED);
        clearances.require(Clearances.Act.APPROVE, List.of(it.withdrawalId()));
        rows.put(new Approval(target.idempotencyId(), it.operatorId(), rows.now()));
        if (before.stream().filter(each -> owners.isInOffice(each.userId())).count() + 1 >= Approval.NEEDED) {
            rows.put(target.with(false, target.reportAttempts(), target.nextReport(), target.status()));
            final Payout payout = payout(it.withdrawalId());
            if (payout != null) {
                rows.put(payout.with(PaymentStep.APPROVE.target(), null, List.of(), null));
            }
        }
    }

    /** The first transaction claims the payout. Each further one replaces the newest, so two wallets cannot both pay. */
    void noteTransaction(final Command.NoteTransaction it) {
        final Payout payout = payout(it.withdrawalId());
        Refused.require(payout != null, RejectReason.UNKNOWN_WITHDRAWAL);
        Refused.require(payout.isOnChain(), RejectReason.UNKNOWN_WITHDRAWAL);
        Networks.requireShort(Stream.of(it.transactionId(), it.slot()));
        if (payout.transactionIds().contains(it.transactionId())) {
            return;
        }
        Refused.require(Objects.equals(it.replaces(), payout.transactionId()), Refusal.OTHER_TRANSACTION);
        final List<String> ids = Stream.concat(payout.transactionIds().stream(), Stream.of(it.transactionId())).toList();
        if (payout.status().isSigned()) {
            Refused.require(payout.slot().equals(it.slot()), Refusal.OTHER_TRANSACTION);
            Refused.require(ids.size() <= Payout.TRANSACTIONS_MAX, Refusal.TOO_MANY);
            rows.put(payout.with(payout.status(), it.slot(), ids, it.transactionId()));
            return;
        }
        Refused.require(PaymentStep.SIGN.leaves(payout.status()), Refusal.NOT_DUE);
        Refused.require(clearances.allowing(Clearances.Act.SIGN).test(it.withdrawalId()), Refusal.NOT_DUE);
        rows.put(payout.with(PaymentStep.SIGN.target(), it.slot(), ids, it.transactionId()));
    }

    /** The history proposes reports, and it may be behind: only here it is known that a withdrawal is still to be paid. */
    int beginReport(final Command.BeginReport it, final Funds funds) {
        final Target target = target(it.withdrawalId());
        Refused.require(funds.accountOfPending(it.withdrawalId()) != null, Refusal.NOT_DUE);
        Refused.require(target != null, Refusal.NOT_DUE);
        Refused.require(clearances.allowing(Clearances.Act.PAY).test(it.withdrawalId()), Refusal.NOT_DUE);
        Refused.require(target.nextReport() != null, Refusal.NOT_DUE);
        Refused.require(!target.nextReport().isAfter(rows.now()), Refusal.NOT_DUE);
        rows.put(target.with(false, target.reportAttempts() + 1, rows.now().plus(SENDING), target.status()));
        return target.reportAttempts() + 1;
    }

    void endReport(final Command.EndReport it) {
        final Target target = target(it.withdrawalId());
        if (target != null && target.nextReport() != null) {
            rows.put(target.with(target.needsApproval(), target.reportAttempts(),
                it.pauseMs() == null ? null : Addresses.after(rows.now(), it.pauseMs()), target.status()));
        }
    }

    /** Who pays a withdrawal, and for which fee. */
    private record Route(String network, long fee) {
        static final Route CUSTODIAN = new Route(Payout.CUSTODIAN, 0);
    }

    /** Refuses an amount that cannot be paid to the address. The fee comes first, because the minimum rises with it. */
    private Route route(final Row.Address address, final long amount, final long feeMax) {
        final String asset = address.asset();
        if (address.network() != null) {
            final Row.Network network = Networks.of(rows, address.network(), asset);
            Refused.require(network.withdrawalFee() <= feeMax, Refusal.FEE_CHANGED);
            return onChain(network, asset, amount);
        }
        final boolean hasNetwork =
            rows.list(Row.Network.class, Index.NETWORK.path()).stream().anyMatch(each -> each.asset().equals(asset));
        Refused.require(!hasNetwork || !owners.rules.since(RuleLevel.V0_10), Refusal.ADDRESS_WITHOUT_NETWORK);
        final Row.BankTerms bank = rows.get(Row.BankTerms.class, Index.BANK_TERMS.path(asset));
        if (bank == null) {
            return Route.CUSTODIAN;
        }
        Refused.require(bank.withdrawalFee() <= feeMax, Refusal.FEE_CHANGED);
        Refused.require(amount >= bank.minWithdrawal(), Refusal.BELOW_BANK_MINIMUM);
        return new Route(Payout.BANK, bank.withdrawalFee());
    }

    private Route onChain(final Row.Network network, final String asset, final long amount) {
        Refused.require(amount >= network.minWithdrawal(), Refusal.OFF_NETWORK_TERMS);
        Refused.require(amount % network.step() == 0, Refusal.OFF_NETWORK_TERMS);
        final Row.WithdrawalMax max = rows.get(Row.WithdrawalMax.class, Index.WITHDRAWAL_MAX.path(network.network(), asset));
        Refused.require(max == null || amount <= max.amount(), Refusal.ABOVE_NETWORK_MAX);
        return new Route(network.network(), network.withdrawalFee());
    }

    private void requireWithinLimit(final UUID id, final User user, final String asset, final long amount) {
        Refused.require(amount > 0, RejectReason.INVALID_AMOUNT);
        final Target same = rows.get(Target.class, Index.TARGET.path(id));
        Refused.require(same == null || same.userId().equals(user.userId()), RejectReason.IDEMPOTENCY_MISMATCH);
        final long heldCount = rows.from(Index.TARGET_OF_USER.path(user.userId()), null).count();
        Refused.require(heldCount < Target.PER_USER_MAX, Refusal.TOO_MANY);
        Refused.require(heldCount < room(), Refusal.STORE_FULL);
        final Row.Level level = owners.standing(user).level();
        Refused.require(level.mayWithdraw(), Refusal.LEVEL_TOO_LOW);
        final Long perDay = assets.perDay(level.level(), asset);
        if (perDay != null) {
            long left = perDay - amount;
            for (final Target other : rows.list(Target.class, Index.TARGET_OF_USER.path(user.userId(), asset))) {
                final boolean counts = !other.idempotencyId().equals(id) && other.status() != Target.State.REJECTED &&
                    other.requested().plus(Target.COUNTED).isAfter(rows.now());
                left -= counts && left >= 0 ? other.amount() : 0;
            }
            Refused.require(left >= 0, Refusal.DAILY_LIMIT);
        }
    }

    /** How many withdrawals and transfers the memory holds for a user. Even a full one lets everybody withdraw. */
    private int room() {
        if (!owners.hasRoomForPayments()) {
            return 1;
        }
        if (!owners.isCrowded() || !owners.rules.since(RuleLevel.V0_10)) {
            return Target.PER_USER_MAX;
        }
        return owners.isFull() ? 1 : CROWDED_MAX;
    }

    private boolean needsApproval(final User user, final String asset, final long amount) {
        final Long approvalAbove = assets.limit(asset).approvalAbove();
        if (approvalAbove == null) {
            return false;
        }
        return Assets.sum(amount, owners.isStrict() ? sentWithoutApproval(user, asset) : 0) > approvalAbove;
    }

    /** The sum of the last 24 hours. */
    private long sentWithoutApproval(final User user, final String asset) {
        return rows.list(Target.class, Index.TARGET_OF_USER.path(user.userId(), asset)).stream()
            .filter(each -> each.status() != Target.State.REJECTED)
            .filter(each -> each.requested().plus(Target.COUNTED).isAfter(rows.now()))
            .filter(each -> !each.needsApproval())
            .filter(each -> rows.first(Approval.class, Index.APPROVAL.path(each.idempotencyId())) == null)
            .mapToLong(Target::amount).reduce(0, Assets::sum);
    }

    private static RejectReason withdraw(final Command.Withdraw it, final User user, final boolean settles, final Funds funds) {
        return funds.requestWithdrawal(user.accountId(), it.assetId(), it.amount(), it.idempotencyId().getMostSignificantBits(),
            it.idempotencyId().getLeastSignificantBits(), settles);
    }

    private Payout payout(final long withdrawalId) {
        return rows.get(Payout.class, Index.PAYOUT.path(withdrawalId));
    }

    private Target target(final long withdrawalId) {
        return rows.get(Target.class, Index.TARGET_BY_WITHDRAWAL.path(withdrawalId));
    }
}
