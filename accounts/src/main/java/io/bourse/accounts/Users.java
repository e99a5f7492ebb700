package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Command.Block.Kind;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.User;
import io.bourse.engine.AccountBlock;
import io.bourse.engine.Funds;
import io.bourse.engine.RejectReason;
import io.bourse.engine.SelfTradePrevention;

import java.util.List;
import java.util.UUID;

/** Users, sub-accounts, operators and passwords. */
final class Users {
    private static final List<String> ROLES = List.of(User.TRADER, "OPERATOR", "CUSTODIAN", "VIEWER");
    /** Longest name in characters, also in its normal form. */
    private static final int NAME_LENGTH_MAX = 512;

    private final Rows rows;
    private final Owners owners;
    private final Credentials credentials;
    private final Sessions sessions;
    private final Addresses addresses;
    private final Mailboxes mailboxes;
    private final Levels levels;
    private final Notices notices;

    Users(
        final Rows rows, final Owners owners, final Credentials credentials, final Sessions sessions, final Addresses addresses,
        final Mailboxes mailboxes, final Levels levels, final Notices notices) {
        this.notices = notices;
        this.mailboxes = mailboxes;
        this.levels = levels;
        this.rows = rows;
        this.owners = owners;
        this.credentials = credentials;
        this.sessions = sessions;
        this.addresses = addresses;
    }

    void create(final Command.CreateUser it, final Funds funds) {
        requireValid(it);
        requireNew(it.userId());
        if (it.key() != null) {
            credentials.requireNew(it.key());
        }
        if (it.role().equals(User.TRADER)) {
            owners.requireRoom();
            openAccount(it.userId(), 0, funds);
        }
        rows.put(new User(it.userId(), it.username(), it.usernameKey(), it.passwordHash(), funds.result().subjectId, it.role(),
            it.isDemo(), rows.now(), 0, null, null));
        if (it.key() != null) {
            credentials.add(it.key());
        }
        addMailbox(it);
    }

    /** Gives an erased trader a name, a password and an email address again. */
    void recreate(final Command.CreateUser it) {
        requireValid(it);
        final User erased = owners.trader(it.userId());
        rows.put(new User(it.userId(), it.username(), it.usernameKey(), it.passwordHash(), erased.accountId(), User.TRADER,
            it.isDemo(), rows.now(), erased.sessionEpoch(), null, null));
        addMailbox(it);
    }

    void rehash(final Command.RehashPassword it) {
        final User was = owners.user(it.userId());
        Refused.require(it.formerHash().equals(was.passwordHash()), Refusal.USED);
        rows.put(new User(was.userId(), was.username(), was.usernameKey(), it.passwordHash(), was.accountId(), was.role(),
            was.demo(), was.created(), was.sessionEpoch(), was.masterUserId(), was.subAccountName()));
    }

    void createSubAccount(final Command.CreateSubAccount it, final Funds funds) {
        Refused.require(it.name().length() <= NAME_LENGTH_MAX, RejectReason.MALFORMED);
        final User master = owners.user(it.masterUserId());
        Refused.require(master.accountId() > 0 && master.masterUserId() == null, Refusal.NO_MASTER);
        final User known = rows.get(User.class, Index.SUB_ACCOUNT.path(it.masterUserId(), it.name()));
        if (known != null) {
            funds.result().subjectId = known.accountId();
            return;
        }
        requireNew(it.userId());
        owners.requireRoom(master);
        openAccount(it.userId(), master.accountId(), funds);
        rows.put(new User(it.userId(), null, null, null, funds.result().subjectId, User.TRADER, false, rows.now(), 0,
            it.masterUserId(), it.name()));
    }

    void returnOperator(final Command.ReturnOperator it) {
        Refused.require(ROLES.indexOf(it.role()) > 0, RejectReason.MALFORMED);
        final User user = owners.operator(it.userId());
        Refused.require(user.passwordHash() == null, Refusal.ALREADY_KNOWN);
        rows.put(new User(user.userId(), user.username(), user.usernameKey(), it.passwordHash(), 0, it.role(), user.demo(),
            user.created(), user.sessionEpoch(), null, null));
    }

    void removeOperator(final Command.RemoveOperator it) {
        final User user = owners.operator(it.userId());
        sessions.endAll(user, null);
        credentials.removeAll(user);
    }

    void setPassword(final Command.SetPassword it) {
        final User user = owners.user(it.userId());
        Refused.require(user.username() != null, Refusal.UNKNOWN_USER);
        addresses.delay(user.userId(), it.delayMs());
        sessions.endAll(user, it.passwordHash());
        // A thief of the former password may know them.
        credentials.removeRecoveryCodes(user.userId());
        mailboxes.removeCodes(user.userId());
        if (it.removesFactors()) {
            // Whoever has taken over the account may have set a mail address of its own, too.
            mailboxes.onAccountReset(user.userId());
            credentials.removeFactors(user.userId());
        } else {
            notices.announce(user.userId(), Row.Notice.Kind.PASSWORD);
        }
    }

    void resetPassword(final Command.ResetPassword it) {
        final User user = Refused.found(rows.get(User.class, Index.USER_BY_NAME.path(it.usernameKey())), Refusal.USED);
        rows.remove(Refused.found(
            rows.get(Row.RecoveryCode.class, Index.RECOVERY_CODE.path(user.userId(), it.codeHash())), Refusal.USED));
        addresses.delay(user.userId(), it.delayMs());
        sessions.endAll(user, it.passwordHash());
        notices.announce(user.userId(), Row.Notice.Kind.PASSWORD);
    }

    void resetByMail(final Command.ResetByMail it) {
        final User user = Refused.found(rows.get(User.class, Index.USER_BY_NAME.path(it.usernameKey())), Refusal.USED);
        mailboxes.use(user.userId(), Row.Notice.Kind.RESET, it.codeId());
        setPassword(new Command.SetPassword(user.userId(), it.passwordHash(), false, it.delayMs()));
    }

    void block(final Command.Block it, final Funds funds) {
        final User user = owners.trader(it.userId());
        final Message.Standing standing = owners.standing(user);
        final Kind present = standing.isFrozen() ? Kind.FROZEN : standing.isTradingBlocked() ? Kind.TRADING : Kind.NONE;
        Refused.require(present.compareTo(it.kind()) <= 0 || present.compareTo(it.lifted()) <= 0, Refusal.STRICTER_BLOCK);
        Refused.requireDone(funds.block(user.accountId(), AccountBlock.valueOf(it.kind().name())));
    }

    /** The id and the account stay, because the ledger refers to them. */
    void erase(final Command.Erase it) {
        final User master = owners.user(it.userId());
        final List<User> family = owners.family(master);
        Refused.require(master.masterUserId() == null && owners.standing(master).isFrozen() &&
            family.stream().noneMatch(owners::hasMoney), Refusal.NOT_ERASABLE);
        for (final User user : family) {
            sessions.endAll(user, null);
            credentials.removeAll(user);
            addresses.removeAll(user.userId());
            mailboxes.erase(user.userId());
            levels.erase(user);
            for (final Index index : List.of(Index.ORIGIN, Index.PREFERENCE, Index.REJECTION)) {
                rows.list(Row.class, index.path(user.userId())).forEach(rows::remove);
            }
            // While the history still has the name, by which it finds the attempts to log in.
            rows.put(new Row.Erasure(user.userId(), rows.now()));
            rows.put(new User(user.userId(), null, null, null, user.accountId(), user.role(), user.demo(), user.created(),
                user.sessionEpoch() + 1, user.masterUserId(), user == master ? null : "erased " + user.accountId()));
        }
    }

    /** The account is the subject of the result. */
    private void openAccount(final UUID userId, final long masterAccountId, final Funds funds) {
        Refused.requireDone(
            funds.createAccount(userId.getMostSignificantBits(), userId.getLeastSignificantBits(), masterAccountId));
        if (owners.preventsSelfTrades()) {
            Refused.requireDone(funds.setSelfTradePrevention(funds.result().subjectId, SelfTradePrevention.EXPIRE_MAKER));
        }
    }

    private void requireValid(final Command.CreateUser it) {
        Refused.require(ROLES.contains(it.role()) && (it.username() == null) == (it.usernameKey() == null) &&
            (it.usernameKey() == null || it.usernameKey().length() <= NAME_LENGTH_MAX) &&
            (it.key() == null || it.key().userId().equals(it.userId())), RejectReason.MALFORMED);
        Refused.require(it.mailAddress() == null || it.mailAddress().length() <= Row.Mailbox.LENGTH_MAX &&
            it.username() != null && it.role().equals(User.TRADER), RejectReason.MALFORMED);
        Refused.require(it.usernameKey() == null || rows.get(User.class, Index.USER_BY_NAME.path(it.usernameKey())) == null,
            Refusal.USERNAME_TAKEN);
    }

    private void addMailbox(final Command.CreateUser it) {
        if (it.mailAddress() != null) {
            rows.put(new Row.Mailbox(it.userId(), it.mailAddress(), rows.now()));
        }
    }

    private void requireNew(final UUID userId) {
        Refused.require(rows.get(User.class, Index.USER.path(userId)) == null, Refusal.ALREADY_KNOWN);
    }
}
