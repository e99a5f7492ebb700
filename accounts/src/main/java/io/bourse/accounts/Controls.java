package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;

/** The setting for strict controls, and which commands loosen a control. */
class Controls {
    private final Rows rows;
    private final Owners owners;
    private final Register register;
    private final Assets assets;

    Controls(final Rows rows, final Owners owners, final Register register, final Assets assets) {
        this.rows = rows;
        this.owners = owners;
        this.register = register;
        this.assets = assets;
    }

    /** A real exchange that has imported no user is new. */
    void onOpening() {
        final boolean isNew = rows.count(Index.USER) == 0;
        if (isNew && owners.isReal()) {
            rows.put(new Row.Controls(true));
        }
    }

    void set(final Command.SetControls it) {
        rows.put(new Row.Controls(it.isStrict()));
    }

    boolean loosens(final Command.Controlled command) {
        return switch (command) {
            case final Command.SetLimit it -> isLooser(it);
            case final Command.SetLevel it -> isLooser(it);
            case final Command.SetLevelLimit it -> isLooser(it);
            case final Command.Verify it -> isLooser(it);
            case final Command.ResumeWithdrawals _ -> register.areWithdrawalsPaused();
            case final Command.SetControls it -> !it.isStrict();
            case final Command.SetBankTerms it -> isRedirected(it);
            case final Command.SetBank it -> isRedirected(it.terms());
            case final Command.Pay _, final Command.Finish _, final Command.Reject _, final Command.ExportPayouts _,
                final Command.ExportBatch _ -> false;
        };
    }

    /** One operator could otherwise have the customers pay into an account of its own. */
    private boolean isRedirected(final Command.SetBankTerms it) {
        final Row.BankTerms was = rows.get(Row.BankTerms.class, Index.BANK_TERMS.path(owners.symbol(it.assetId())));
        return was == null || !was.destination().equals(it.terms().destination());
    }

    private boolean isLooser(final Command.SetLimit it) {
        final Row.Limit was = assets.limit(owners.symbol(it.assetId()));
        return isRaised(was.perDay(), it.perDay()) || isRaised(was.approvalAbove(), it.approvalAbove()) ||
            isRaised(assets.creditedAloneMax(was.asset()), it.depositApprovalAbove());
    }

    /** Nobody has a level that is not defined yet. */
    private boolean isLooser(final Command.SetLevel it) {
        final Row.Level was = owners.level(it.level().level());
        return was != null && permitsMore(it.level(), was);
    }

    private boolean isLooser(final Command.SetLevelLimit it) {
        Refused.found(owners.level(it.level()), Refusal.UNKNOWN_LEVEL);
        final String asset = owners.symbol(it.assetId());
        return exceeds(it.perDay() == null ? assets.limit(asset).perDay() : it.perDay(), assets.perDay(it.level(), asset));
    }

    private boolean isLooser(final Command.Verify it) {
        final Row.User user = owners.trader(it.userId());
        Refused.require(user.masterUserId() == null, Refusal.NO_MASTER);
        final Row.Level was = owners.standing(user).level();
        final Row.Level next = Refused.found(owners.level(it.level()), Refusal.UNKNOWN_LEVEL);
        return permitsMore(next, was) || rows.list(Row.LevelLimit.class, Index.LEVEL_LIMIT.path()).stream()
            .map(Row.LevelLimit::asset)
            .anyMatch(asset -> exceeds(assets.perDay(next.level(), asset), assets.perDay(was.level(), asset)));
    }

    private static boolean permitsMore(final Row.Level next, final Row.Level was) {
        return next.mayTrade() && !was.mayTrade() || next.mayDeposit() && !was.mayDeposit() ||
            next.mayWithdraw() && !was.mayWithdraw();
    }

    /** @param given null keeps the limit */
    private static boolean isRaised(final Long was, final Long given) {
        return given != null && exceeds(given, was);
    }

    /** Compares two limits, of which null is none. */
    private static boolean exceeds(final Long next, final Long was) {
        return was != null && (next == null || next > was);
    }
}
