package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.ImportIds;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.User;
import io.bourse.engine.AccountBlock;
import io.bourse.engine.Funds;
import io.bourse.engine.RejectReason;

import java.util.UUID;
import java.util.stream.Stream;

/** The users and balances of another exchange. Each arrives in one command, so a blocked user is never active in between. */
final class Imports {
    private static final String REFERENCE = "import";

    private final Rows rows;
    private final Owners owners;
    private final Users users;
    private final Levels levels;
    private final Assets assets;
    private final Notices notices;

    Imports(
        final Rows rows, final Owners owners, final Users users, final Levels levels, final Assets assets,
        final Notices notices) {
        this.rows = rows;
        this.owners = owners;
        this.users = users;
        this.levels = levels;
        this.assets = assets;
        this.notices = notices;
    }

    void execute(final Command.OfImport command, final Funds funds) {
        switch (command) {
            case final Command.ImportLevel it -> addLevel(it.level());
            case final Command.ImportUser it -> addUser(it, funds);
            case final Command.UndoUserImport it -> undoUser(it, funds);
            case final Command.ImportBalance it -> addBalance(it, funds);
            case final Command.UndoBalanceImport it -> undoBalance(it.balance(), funds);
        }
    }

    private void addLevel(final long level) {
        if (owners.level(level) == null) {
            final Row.Level first = owners.level(0);
            levels.define(new Row.Level(level, "Level " + level, first.mayTrade(), first.mayDeposit(), first.mayWithdraw()));
            rows.list(Row.LevelLimit.class, Index.LEVEL_LIMIT.path(0L))
                .forEach(limit -> rows.put(new Row.LevelLimit(level, limit.asset(), limit.perDay())));
        }
    }

    private void addUser(final Command.ImportUser it, final Funds funds) {
        final UUID userId = it.user().userId();
        Refused.require(it.user().role().equals(User.TRADER), RejectReason.MALFORMED);
        Refused.require(it.user().key() == null, RejectReason.MALFORMED);
        Networks.requireShort(Stream.ofNullable(it.formerId()));
        Refused.found(owners.level(it.level()), Refusal.UNKNOWN_LEVEL);
        final Row.Origin earlier = rows.get(Row.Origin.class, Index.ORIGIN.path(userId));
        if (earlier != null && earlier.isUndone()) {
            users.recreate(it.user());
            rows.remove(earlier);
        } else {
            users.create(it.user(), funds);
        }
        final User user = owners.user(userId);
        funds.block(user.accountId(), it.isFrozen() ? AccountBlock.FROZEN : AccountBlock.NONE);
        if (it.level() != owners.standing(user).level().level()) {
            levels.verify(new Command.Verify(userId, it.level(), REFERENCE));
        }
        if (it.formerId() != null) {
            rows.put(new Row.Origin(userId, it.formerId(), false));
        }
    }

    private void undoUser(final Command.UndoUserImport it, final Funds funds) {
        final User user = owners.trader(it.userId());
        Refused.require(user.username() != null, Refusal.UNKNOWN_USER);
        Refused.require(owners.family(user).stream().noneMatch(owners::hasMoney), Refusal.NOT_ERASABLE);
        funds.block(user.accountId(), AccountBlock.FROZEN);
        users.erase(new Command.Erase(user.userId()));
        rows.put(new Row.Origin(user.userId(), null, true));
    }

    /** Trading leaves balances that are finer than the step of deposits, so that step does not apply. */
    private void addBalance(final Command.ImportBalance it, final Funds funds) {
        final User user = owners.trader(it.userId());
        final String asset = owners.symbol(it.assetId());
        final UUID id = ImportIds.ofCredit(it.firstId(), it.attempt());
        final boolean isRepeat = Payments.isUsed(funds, user.accountId(), id);
        if (it.attempt() != 0) {
            final UUID undoId = ImportIds.ofUndo(it.firstId(), it.attempt() - 1);
            Refused.require(Payments.isUsed(funds, user.accountId(), undoId), Refusal.NOT_DUE);
        }
        final Long approvalAbove = assets.importedMax(asset);
        Refused.require(approvalAbove == null || it.amount() <= approvalAbove, Refusal.APPROVAL_NEEDED);
        Refused.requireDone(funds.deposit(
            user.accountId(), it.assetId(), it.amount(), id.getMostSignificantBits(), id.getLeastSignificantBits()));
        if (!isRepeat) {
            notices.tell(user, Row.Notice.Kind.DEPOSIT, owners.coins(it.assetId(), it.amount()), asset, REFERENCE);
        }
    }

    private void undoBalance(final Command.ImportBalance it, final Funds funds) {
        final User user = owners.trader(it.userId());
        final String asset = owners.symbol(it.assetId());
        final UUID creditId = ImportIds.ofCredit(it.firstId(), it.attempt());
        Refused.require(Payments.isUsed(funds, user.accountId(), creditId), Refusal.UNKNOWN);
        final UUID id = ImportIds.ofUndo(it.firstId(), it.attempt());
        if (Payments.isUsed(funds, user.accountId(), id)) {
            return;
        }
        Refused.requireDone(funds.debit(
            user.accountId(), it.assetId(), it.amount(), id.getMostSignificantBits(), id.getLeastSignificantBits()));
        // Only the history needs the row, to show a correction instead of a withdrawal.
        final Row.Correction correction = new Row.Correction(id, user.accountId(), asset, -it.amount(), "The import was undone.",
            REFERENCE + ":" + id, User.SHARED_OPERATOR_ID, rows.now(), User.SHARED_OPERATOR_ID, rows.now());
        rows.put(correction);
        rows.forget(correction);
        notices.tell(user, Row.Notice.Kind.CORRECTION, owners.coins(it.assetId(), -it.amount()), asset);
    }
}
