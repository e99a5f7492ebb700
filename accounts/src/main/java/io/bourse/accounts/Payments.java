package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.PaymentRows.Correction;
import io.bourse.accounts.data.PaymentRows.CreditedAlone;
import io.bourse.accounts.data.PaymentRows.DepositApproval;
import io.bourse.accounts.data.PaymentRows.Reference;
import io.bourse.accounts.data.PaymentRows.Spelling;
import io.bourse.accounts.data.PersonalReference;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result.Approval;
import io.bourse.accounts.data.Row;
import io.bourse.engine.Funds;
import io.bourse.engine.RejectReason;
import io.bourse.engine.RuleLevel;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Money that operators move: deposits, payments of fees and corrections. */
final class Payments {
    /** Longest plain form of a reference, in characters. The history has an index of them. */
    private static final int PLAIN_LENGTH_MAX = 512;
    private static final long FEE_ACCOUNT = 0;

    private final Rows rows;
    private final Owners owners;
    private final Assets assets;
    private final Notices notices;
    private final Bookings bookings;
    private final References references;

    Payments(
        final Rows rows, final Owners owners, final Assets assets, final Notices notices, final Bookings bookings,
        final References references) {
        this.bookings = bookings;
        this.notices = notices;
        this.rows = rows;
        this.owners = owners;
        this.assets = assets;
        this.references = references;
    }

    /** Who has sent a payment, which decides when it needs a second operator. */
    enum Sender {
        /** A wallet, for what it has seen on a chain. Each deposit is compared with the threshold. */
        WALLET,
        /** An operator without the strict controls. Each deposit is compared with the threshold. */
        OPERATOR,
        /** An operator under the strict controls. The sum of deposits and fees in 24 hours is compared with the threshold. */
        STRICT_OPERATOR
    }

    static boolean isUsed(final Funds funds, final long accountId, final UUID id) {
        return funds.isUsed(accountId, id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** The engine executes an id once per account, and a reference belongs to one account: so it is paid once in all. */
    Approval pay(final Command.Pay it, final Sender sender, final Funds funds) {
        Refused.require(it.plain().length() <= PLAIN_LENGTH_MAX, RejectReason.MALFORMED);
        owners.operator(it.operatorId());
        final long accountId = owners.trader(it.userId()).accountId();
        final String asset = owners.symbol(it.assetId());
        Refused.require(it.amount() > 0, RejectReason.INVALID_AMOUNT);
        final UUID id = it.idempotencyId();
        if (isUsed(funds, accountId, id)) {
            repeat(it, sender, accountId, funds);
            return Approval.COMPLETE;
        }
        if (!it.isOfFees()) {
            assets.requireStep(asset, it.amount());
        }
        final Spelling spelling = references.spelling(it, asset);
        Refused.require(!references.wasPaidLongAgo(it, asset), Refusal.OTHER_USER);
        Refused.require(spelling == null || spelling.reference().equals(it.reference()), Refusal.OTHER_SPELLING);
        final boolean isFirstForUser = isFirstForUser(it, accountId, funds);
        final Optional<Row.Booking> booking = bookings.creditable(it, asset);
        final boolean isLarge = isLarge(it, sender, asset);
        final boolean waits = isLarge && (isFirstForUser || !isApprovedByAnother(it, sender));
        if (!waits) {
            move(it, accountId, funds);
            booking.ifPresent(credited -> bookings.onCredited(credited, it.userId()));
        }
        if (isFirstForUser) {
            Stream.of(Index.DEPOSIT_APPROVAL, Index.REFERENCE)
                .forEach(index -> rows.list(Row.class, index.path(id)).forEach(rows::remove));
        }
        if (!waits && !it.isOfFees()) {
            notices.tell(owners.user(it.userId()), Row.Notice.Kind.DEPOSIT, owners.coins(it.assetId(), it.amount()), asset,
                booking.map(_ -> PersonalReference.of(it.userId(), accountId).text()).orElse(it.reference()));
        }
        if (isLarge) {
            rows.put(new DepositApproval(id, it.amount(), it.operatorId(), rows.now()));
        } else if (sender == Sender.STRICT_OPERATOR) {
            countAlone(it, asset);
        }
        if (waits && !bindsBeforeApproval()) {
            rows.put(new Row.Payee(id, it.userId(), it.isOfFees(), asset, it.reference(), rows.now()));
        } else {
            rows.list(Row.Payee.class, Index.PAYEE.path(id)).forEach(rows::remove);
            references.bind(it, asset, accountId);
        }
        return waits ? Approval.SECOND_OPERATOR_NEEDED : Approval.COMPLETE;
    }

    /** Release 0.8.0 paid every spelling. Each of these payments can still be repeated. */
    private void repeat(final Command.Pay it, final Sender sender, final long accountId, final Funds funds) {
        move(it, accountId, funds);
        if (sender != Sender.WALLET || bindsBeforeApproval()) {
            references.bind(it, owners.symbol(it.assetId()), accountId);
        }
    }

    /** The rules before 0.10 bind a reference to its user with the first approval, instead of with the payment. */
    private boolean bindsBeforeApproval() {
        return !owners.rules.since(RuleLevel.V0_10);
    }

    /** The first operator proposes a correction, and another one sends the same again. */
    Approval correct(final Command.Correct it, final Funds funds) {
        owners.operator(it.operatorId());
        final long accountId = owners.trader(it.userId()).accountId();
        final String asset = owners.symbol(it.assetId());
        Refused.require(it.amount() != 0 && it.amount() != Long.MIN_VALUE, RejectReason.INVALID_AMOUNT);
        final Correction first = rows.get(Correction.class, Index.CORRECTION.path(it.idempotencyId()));
        if (first == null || first.approved() == null && !owners.isInOffice(first.proposedBy())) {
            rows.put(new Correction(it.idempotencyId(), accountId, asset, it.amount(), it.reason(), it.reference(),
                it.operatorId(), rows.now(), null, null));
            return Approval.SECOND_OPERATOR_NEEDED;
        }
        Refused.require(first.accountId() == accountId && first.asset().equals(asset) && first.amount() == it.amount() &&
            first.reason().equals(it.reason()), RejectReason.IDEMPOTENCY_MISMATCH);
        if (first.approved() != null || owners.isSamePerson(first.proposedBy(), it.operatorId())) {
            return first.approved() == null ? Approval.SECOND_OPERATOR_NEEDED : Approval.COMPLETE;
        }
        final long high = it.idempotencyId().getMostSignificantBits();
        final long low = it.idempotencyId().getLeastSignificantBits();
        Refused.requireDone(it.amount() > 0 ? funds.deposit(accountId, it.assetId(), it.amount(), high, low)
            : funds.debit(accountId, it.assetId(), -it.amount(), high, low));
        rows.put(new Correction(it.idempotencyId(), accountId, asset, it.amount(), it.reason(), first.reference(),
            first.proposedBy(), first.proposed(), it.operatorId(), rows.now()));
        notices.announce(it.userId(), Row.Notice.Kind.CORRECTION, owners.coins(it.assetId(), it.amount()), asset);
        return Approval.COMPLETE;
    }

    /** Whether earlier approvals of the reference, if any, were for another user. It is refused if that user has the money. */
    private boolean isFirstForUser(final Command.Pay it, final long accountId, final Funds funds) {
        final UUID id = it.idempotencyId();
        final Reference reference = rows.get(Reference.class, Index.REFERENCE.path(id));
        if (bindsBeforeApproval()) {
            Refused.require(reference == null || reference.accountId() == accountId, Refusal.OTHER_USER);
            return false;
        }
        final Row.Deposit held = rows.get(Row.Deposit.class, Index.DEPOSIT.path(id));
        Refused.require(held == null || held.accountId() == accountId, Refusal.OTHER_USER);
        if (reference == null) {
            final Row.Payee payee = rows.get(Row.Payee.class, Index.PAYEE.path(id));
            return payee == null || !payee.toUserId().equals(it.userId());
        }
        if (reference.accountId() == accountId) {
            return false;
        }
        requireOnlyApproved(reference, id, funds);
        return true;
    }

    /** Release 0.9.0 bound a reference with its first approval. Release 0.4.0 forgot ids, but had no approvals. */
    private void requireOnlyApproved(final Reference reference, final UUID id, final Funds funds) {
        Refused.require(!isUsed(funds, reference.accountId(), id), Refusal.OTHER_USER);
        Refused.require(!rows.list(Row.class, Index.DEPOSIT_APPROVAL.path(id)).isEmpty(), Refusal.OTHER_USER);
    }

    private boolean isLarge(final Command.Pay it, final Sender sender, final String asset) {
        final Long approvalAbove =
            sender == Sender.STRICT_OPERATOR ? assets.creditedAloneMax(asset) : assets.limit(asset).depositApprovalAbove();
        if (approvalAbove == null) {
            return false;
        }
        if (sender != Sender.STRICT_OPERATOR) {
            return !it.isOfFees() && it.amount() > approvalAbove;
        }
        final long credited = rows.list(CreditedAlone.class, Index.CREDITED_ALONE.path(owners.person(it.operatorId()), asset))
            .stream().mapToLong(CreditedAlone::amount).reduce(0, Assets::sum);
        return Assets.sum(credited, it.amount()) > approvalAbove;
    }

    /** A wallet uses a key of the shared operator, but it is no person: the first login can approve what it has reported. */
    private boolean isApprovedByAnother(final Command.Pay it, final Sender sender) {
        final Row.Deposit held = rows.get(Row.Deposit.class, Index.DEPOSIT.path(it.idempotencyId()));
        final boolean isOnChain = sender == Sender.WALLET || held != null && held.amount() == it.amount();
        return rows.list(DepositApproval.class, Index.DEPOSIT_APPROVAL.path(it.idempotencyId(), it.amount())).stream()
            .map(DepositApproval::userId).filter(owners::isInOffice)
            .anyMatch(other -> isOnChain ? !other.equals(it.operatorId()) : !owners.isSamePerson(other, it.operatorId()));
    }

    /** A first threshold starts from zero, so nothing is counted for an asset without one. */
    private void countAlone(final Command.Pay it, final String asset) {
        if (assets.limit(asset).depositApprovalAbove() != null) {
            final UUID person = owners.person(it.operatorId());
            final long hour = ChronoUnit.HOURS.between(Instant.EPOCH, rows.now());
            final CreditedAlone before = rows.get(CreditedAlone.class, Index.CREDITED_ALONE.path(person, asset, hour));
            rows.put(new CreditedAlone(person, asset, hour, it.amount() + (before == null ? 0 : before.amount()), rows.now()));
        }
    }

    private static void move(final Command.Pay it, final long accountId, final Funds funds) {
        final long high = it.idempotencyId().getMostSignificantBits();
        final long low = it.idempotencyId().getLeastSignificantBits();
        Refused.requireDone(it.isOfFees() ? funds.transfer(FEE_ACCOUNT, accountId, it.assetId(), it.amount(), high, low)
            : funds.deposit(accountId, it.assetId(), it.amount(), high, low));
    }
}
