package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.engine.RejectReason;
import io.bourse.engine.collection.IdTable;
import io.bourse.engine.collection.Keyed;

/** Verification levels: what a user may do, and how much it may withdraw. Sub-accounts have the level of their master. */
final class Levels {
    private static final int TEXT_LENGTH_MAX = 256;

    private final Rows rows;
    private final Owners owners;
    /** Follows from the rows. Each order asks, and must not decode them. */
    private final IdTable<Verified> byAccount = new IdTable<>();
    /** A bit for each level. */
    private int levelsWithoutTrading;

    Levels(final Rows rows, final Owners owners) {
        this.rows = rows;
        this.owners = owners;
    }

    boolean mayTrade(final long masterAccountId) {
        return levelsWithoutTrading == 0 || (levelsWithoutTrading >> levelOf(masterAccountId) & 1) == 0;
    }

    /** Takes note of a row that is stored. */
    void onRow(final Row row) {
        if (row instanceof final Row.Level it) {
            final int bit = 1 << it.level();
            levelsWithoutTrading = it.mayTrade() ? levelsWithoutTrading & ~bit : levelsWithoutTrading | bit;
        } else if (row instanceof final Row.Verification it) {
            byAccount.remove(it.accountId());
            if (it.level() != 0) {
                byAccount.add(it.accountId(), new Verified(it.level()));
            }
        }
    }

    void define(final Row.Level it) {
        Refused.require(it.level() >= 0 && it.level() <= Row.Level.MAX && it.name().length() <= TEXT_LENGTH_MAX,
            RejectReason.INVALID_SETTING);
        put(it);
    }

    void setLimit(final Command.SetLevelLimit it) {
        Refused.found(owners.level(it.level()), Refusal.UNKNOWN_LEVEL);
        final String asset = owners.symbol(it.assetId());
        if (it.perDay() == null) {
            rows.list(Row.LevelLimit.class, Index.LEVEL_LIMIT.path(it.level(), asset)).forEach(rows::remove);
        } else {
            Refused.require(it.perDay() >= 0, RejectReason.INVALID_AMOUNT);
            rows.put(new Row.LevelLimit(it.level(), asset, it.perDay()));
        }
    }

    void verify(final Command.Verify it) {
        Refused.require(it.reference().length() <= TEXT_LENGTH_MAX, RejectReason.MALFORMED);
        final Row.User user = owners.trader(it.userId());
        Refused.require(user.masterUserId() == null, Refusal.NO_MASTER);
        Refused.found(owners.level(it.level()), Refusal.UNKNOWN_LEVEL);
        put(new Row.Verification(user.accountId(), user.userId(), it.level(), it.reference(), rows.now()));
    }

    /** Forgets the reference, and keeps the level. */
    void erase(final Row.User user) {
        rows.list(Row.Verification.class, Index.VERIFICATION.path(user.accountId()))
            .forEach(was -> put(new Row.Verification(was.accountId(), was.userId(), was.level(), "", was.changed())));
    }

    private void put(final Row row) {
        rows.put(row);
        onRow(row);
    }

    private long levelOf(final long accountId) {
        final Verified verified = byAccount.get(accountId);
        return verified == null ? 0 : verified.level;
    }

    /** An account whose level is not 0. */
    private static final class Verified extends Keyed {
        private final long level;

        private Verified(final long level) {
            this.level = level;
        }
    }
}
