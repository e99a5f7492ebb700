package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.PaymentRows.Correction;
import io.bourse.accounts.data.PaymentRows.Limit;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Result;
import io.bourse.accounts.data.Row;
import io.bourse.engine.Funds;
import io.bourse.engine.RejectReason;

import java.util.Objects;
import java.util.stream.Stream;

/** The terms on which an asset enters and leaves the exchange. They begin and end with the asset. */
class Assets {
    private final Rows rows;
    private final Owners owners;

    Assets(final Rows rows, final Owners owners) {
        this.rows = rows;
        this.owners = owners;
    }

    void define(final Command.DefineAsset it, final Funds funds) {
        Refused.require(it.transferStep() >= 1, RejectReason.INVALID_DEFINITION);
        Refused.requireDone(funds.defineAsset(it.symbol0(), it.symbol1(), it.decimals()));
        final Long approvalAbove = firstApprovalAbove();
        final Long step = it.transferStep() > 1 ? it.transferStep() : null;
        if (approvalAbove != null || step != null) {
            rows.put(new Limit(owners.symbol((int) funds.result().subjectId), null, approvalAbove, null, step));
        }
    }

    /** Real money leaves only with two operators, until they agree on a threshold. */
    Long firstApprovalAbove() {
        return owners.isReal() ? 0L : null;
    }

    /** A payment that waits for a second operator is a use: its amount would mean another quantity with other decimals. */
    void remove(final Command.RemoveAsset it, final Funds funds) {
        final String asset = owners.symbol(it.assetId());
        Refused.require(rows.from(Index.SPELLING.path(Command.Pay.kind(false), asset), null).findAny().isEmpty() &&
            rows.list(Correction.class, Index.CORRECTION.path()).stream().noneMatch(each -> each.asset().equals(asset)),
            RejectReason.INVALID_STATE);
        Refused.require(rows.list(Row.Payee.class, Index.PAYEE.path()).stream().noneMatch(each -> each.asset().equals(asset)),
            RejectReason.INVALID_STATE);
        Refused.require(rows.first(Row.class, Index.BANK_DAY.path(asset)) == null, RejectReason.INVALID_STATE);
        Refused.requireDone(funds.removeAsset(it.assetId()));
        rows.list(Limit.class, Index.LIMIT.path(asset)).forEach(rows::remove);
        rows.list(Row.class, Index.BANK_COLUMNS.path(asset)).forEach(rows::remove);
        rows.list(Row.class, Index.BANK_TERMS.path(asset)).forEach(rows::remove);
        rows.list(Row.class, Index.POSTAL_ADDRESS.path(asset)).forEach(rows::remove);
        rows.list(Row.LevelLimit.class, Index.LEVEL_LIMIT.path()).stream().filter(each -> each.asset().equals(asset))
            .forEach(rows::remove);
        rows.list(Row.Network.class, Index.NETWORK.path()).stream().filter(each -> each.asset().equals(asset))
            .forEach(rows::remove);
        rows.list(Row.Statement.class, Index.STATEMENT.path()).stream().filter(each -> each.asset().equals(asset))
            .forEach(rows::remove);
    }

    static Result.Fees moveFees(final Command.MoveFeesToQuote it, final Funds funds) {
        final Result.Fees fees = new Result.Fees(funds.hasUnsafeFeesInBase(it.instrumentId()));
        if (!it.isTrial()) {
            funds.moveFeesToQuote(it.instrumentId());
        }
        return fees;
    }

    void setLimit(final Command.SetLimit it) {
        final Limit was = limit(owners.symbol(it.assetId()));
        Refused.require(Stream.of(it.perDay(), it.approvalAbove(), it.depositApprovalAbove())
            .allMatch(amount -> amount == null || amount >= 0) && or(it.transferStep(), 1L) >= 1, RejectReason.INVALID_AMOUNT);
        rows.put(new Limit(was.asset(), or(it.perDay(), was.perDay()), or(it.approvalAbove(), was.approvalAbove()),
            or(it.depositApprovalAbove(), was.depositApprovalAbove()), or(it.transferStep(), was.transferStep())));
    }

    Limit limit(final String asset) {
        return Objects.requireNonNullElse(rows.get(Limit.class, Index.LIMIT.path(asset)), Limit.none(asset));
    }

    /** What one operator may credit in 24 hours under the strict controls. Only earlier rules return null, for no limit. */
    Long creditedAloneMax(final String asset) {
        return or(limit(asset).depositApprovalAbove(), 0L);
    }

    /** The largest balance that may be imported; null for no limit. */
    Long importedMax(final String asset) {
        return limit(asset).importedMax(owners.isStrict(), () -> rows.list(Limit.class, Index.LIMIT.path()));
    }

    /** What a user of a level may send out in 24 hours; null for no limit. */
    Long perDay(final long level, final String asset) {
        final Row.LevelLimit ofLevel = rows.get(Row.LevelLimit.class, Index.LEVEL_LIMIT.path(level, asset));
        return ofLevel == null ? limit(asset).perDay() : Long.valueOf(ofLevel.perDay());
    }

    /** The sum of two amounts that are not negative, or the largest number if it would overflow. */
    static long sum(final long amount, final long other) {
        return amount > Long.MAX_VALUE - other ? Long.MAX_VALUE : amount + other;
    }

    /** Refuses an amount that the chain or the bank of the asset cannot move. */
    void requireStep(final String asset, final long amount) {
        Refused.require(amount % limit(asset).step() == 0, Refusal.OFF_STEP);
    }

    private static Long or(final Long given, final Long otherwise) {
        return given == null ? otherwise : given;
    }
}
