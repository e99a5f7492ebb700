package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.Row.Approval;
import io.bourse.accounts.data.Row.Correction;
import io.bourse.accounts.data.Row.DepositApproval;
import io.bourse.accounts.data.Row.Reference;
import io.bourse.accounts.data.Row.Spelling;
import io.bourse.engine.Funds;
import io.bourse.engine.RejectReason;

import java.util.List;
import java.util.UUID;

/** Money that operators move: deposits, payments of fees and corrections. Each returns the number of operators still needed. */
final class Payments {
    /** Longest plain form of a reference, in characters. The history has an index of them. */
    private static final int PLAIN_LENGTH_MAX = 512;
    private static final long FEE_ACCOUNT = 0;

    private final Rows rows;
    private final Owners owners;
    private final Assets assets;
    private final Notices notices;

    Payments(final Rows rows, final Owners owners, final Assets assets, final Notices notices) {
        this.notices = notices;
        this.rows = rows;
        this.owners = owners;
        this.assets = assets;
    }

    /** The engine executes an id once per account, and a reference belongs to one account: so it is paid once in all. */
    int pay(final Command.Pay it, final Funds funds) {
        Refused.require(it.plain().length() <= PLAIN_LENGTH_MAX, RejectReason.MALFORMED);
        owners.operator(it.operatorId());
        final long accountId = owners.trader(it.userId()).accountId();
        final String asset = owners.symbol(it.assetId());
        Refused.require(it.amount() > 0, RejectReason.INVALID_AMOUNT);
        final long high = it.idempotencyId().getMostSignificantBits();
        final long low = it.idempotencyId().getLeastSignificantBits();
        // Release 0.8.0 paid every spelling. Each of these payments can still be repeated.
        final boolean isRepeat = funds.isUsed(accountId, high, low);
        if (!isRepeat && !it.isOfFees()) {
            assets.requireStep(asset, it.amount());
        }
        final String kind = Command.Pay.kind(it.isOfFees());
        final Spelling spelling = rows.get(Spelling.class, Index.SPELLING.path(kind, asset, it.plain()));
        Refused.require(isRepeat || spelling == null || spelling.reference().equals(it.reference()), Refusal.OTHER_SPELLING);
        final Reference reference = rows.get(Reference.class, Index.REFERENCE.path(it.idempotencyId()));
        Refused.require(isRepeat || reference == null || reference.accountId() == accountId, Refusal.OTHER_USER);
        final Long approvalAbove = assets.limit(asset).depositApprovalAbove();
        final boolean isLarge = !isRepeat && !it.isOfFees() && approvalAbove != null && it.amount() > approvalAbove;
        final List<UUID> others = rows.list(DepositApproval.class, Index.DEPOSIT_APPROVAL.path(it.idempotencyId(), it.amount()))
            .stream().map(DepositApproval::userId).filter(each -> !each.equals(it.operatorId())).toList();
        final int needed = isLarge ? Math.max(0, Approval.NEEDED - 1 - others.size()) : 0;
        if (needed == 0) {
            Refused.requireDone(it.isOfFees() ? funds.transfer(FEE_ACCOUNT, accountId, it.assetId(), it.amount(), high, low)
                : funds.deposit(accountId, it.assetId(), it.amount(), high, low));
        }
        if (needed == 0 && !isRepeat && !it.isOfFees()) {
            notices.tell(owners.user(it.userId()), Row.Notice.Kind.DEPOSIT, owners.coins(it.assetId(), it.amount()), asset,
                it.reference());
        }
        if (isLarge) {
            rows.put(new DepositApproval(it.idempotencyId(), it.amount(), it.operatorId(), rows.now()));
        }
        if (spelling == null) {
            rows.put(new Spelling(kind, asset, it.plain(), it.reference()));
        }
        if (reference == null) {
            rows.put(new Reference(it.idempotencyId(), accountId));
        }
        return needed;
    }

    /** The first operator proposes a correction, and another one sends the same again. */
    int correct(final Command.Correct it, final Funds funds) {
        owners.operator(it.operatorId());
        final long accountId = owners.trader(it.userId()).accountId();
        final String asset = owners.symbol(it.assetId());
        Refused.require(it.amount() != 0 && it.amount() != Long.MIN_VALUE, RejectReason.INVALID_AMOUNT);
        final Correction first = rows.get(Correction.class, Index.CORRECTION.path(it.idempotencyId()));
        if (first == null) {
            rows.put(new Correction(it.idempotencyId(), accountId, asset, it.amount(), it.reason(), it.reference(),
                it.operatorId(), rows.now(), null, null));
            return 1;
        }
        Refused.require(first.accountId() == accountId && first.asset().equals(asset) && first.amount() == it.amount() &&
            first.reason().equals(it.reason()), RejectReason.IDEMPOTENCY_MISMATCH);
        if (first.approved() != null || first.proposedBy().equals(it.operatorId())) {
            return first.approved() == null ? 1 : 0;
        }
        final long high = it.idempotencyId().getMostSignificantBits();
        final long low = it.idempotencyId().getLeastSignificantBits();
        Refused.requireDone(it.amount() > 0 ? funds.deposit(accountId, it.assetId(), it.amount(), high, low)
            : funds.debit(accountId, it.assetId(), -it.amount(), high, low));
        rows.put(new Correction(it.idempotencyId(), accountId, asset, it.amount(), it.reason(), first.reference(),
            first.proposedBy(), first.proposed(), it.operatorId(), rows.now()));
        return 0;
    }
}
