package io.bourse.accounts;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.MailCode;
import io.bourse.accounts.data.UserRows.Mailbox;
import io.bourse.accounts.data.UserRows.Notice;
import io.bourse.engine.RejectReason;

import java.util.UUID;
import java.util.stream.Stream;

/** The mail addresses of users, and the codes that prove access to them. */
class Mailboxes {
    private final Rows rows;
    private final Owners owners;
    private final Addresses addresses;
    private final Notices notices;

    Mailboxes(final Rows rows, final Owners owners, final Addresses addresses, final Notices notices) {
        this.rows = rows;
        this.owners = owners;
        this.addresses = addresses;
        this.notices = notices;
    }

    void offer(final Command.OfferMailbox it) {
        Refused.require(it.address().length() <= Mailbox.LENGTH_MAX, RejectReason.MALFORMED);
        final Row.User user = owners.trader(it.userId());
        Refused.require(user.username() != null, Refusal.UNKNOWN_USER);
        owners.requireRoom(user);
        sendCode(new MailCode(it.userId(), Notice.Kind.CONFIRM.name(), it.codeId(), it.address(), rows.now()));
    }

    /** An address is a way to a new password, so it delays withdrawals like the others. */
    void confirm(final Command.ConfirmMailbox it) {
        final MailCode code = use(it.userId(), Notice.Kind.CONFIRM, it.codeId());
        leave(it.userId(), it.delayMs(), code.address());
        rows.put(new Mailbox(it.userId(), code.address(), rows.now()));
    }

    void remove(final Command.RemoveMailbox it) {
        final Mailbox mailbox = Refused.found(of(it.userId()), Refusal.UNKNOWN);
        leave(it.userId(), it.delayMs());
        rows.remove(mailbox);
    }

    void offerReset(final Command.OfferReset it) {
        final Row.User user = Refused.found(rows.get(Row.User.class, Index.USER_BY_NAME.path(it.usernameKey())), Refusal.UNKNOWN);
        final Mailbox mailbox = Refused.found(of(user.userId()), Refusal.UNKNOWN);
        sendCode(new MailCode(user.userId(), Notice.Kind.RESET.name(), it.codeId(), mailbox.address(), rows.now()));
    }

    void set(final Row.Preference preference) {
        owners.requireRoom(owners.trader(preference.userId()));
        rows.put(preference);
    }

    /** Uses up a code. */
    MailCode use(final UUID userId, final Notice.Kind kind, final UUID codeId) {
        final MailCode code = rows.get(MailCode.class, Index.MAIL_CODE.path(userId, kind.name()));
        Refused.require(code != null && code.codeId().equals(codeId), Refusal.USED);
        rows.remove(code);
        return code;
    }

    void removeCodes(final UUID userId) {
        rows.list(MailCode.class, Index.MAIL_CODE.path(userId)).forEach(rows::remove);
    }

    /** Removes the address of an account that operators have reset. It is told, and gets the mails that are waiting. */
    void onAccountReset(final UUID userId) {
        notices.announce(userId, Notice.Kind.ACCOUNT_RESET);
        Stream.ofNullable(of(userId)).forEach(rows::remove);
    }

    void erase(final UUID userId) {
        removeCodes(userId);
        notices.removeAll(userId);
        Stream.ofNullable(of(userId)).forEach(rows::remove);
    }

    /** The former address is told, and the codes that it got are void. */
    private void leave(final UUID userId, final long delayMs, final String... newAddress) {
        addresses.delay(userId, delayMs);
        removeCodes(userId);
        notices.tell(owners.user(userId), Notice.Kind.MAILBOX, newAddress);
    }

    private void sendCode(final MailCode code) {
        final MailCode before = rows.get(MailCode.class, code.paths().getFirst());
        Refused.require(before == null || !before.created().plus(MailCode.INTERVAL).isAfter(rows.now()), Refusal.NOT_DUE);
        notices.requireRoom(code.userId());
        rows.put(code);
        notices.add(code.userId(), code.address(), Notice.Kind.valueOf(code.kind()), code.codeId().toString());
    }

    private Mailbox of(final UUID userId) {
        return rows.get(Mailbox.class, Index.MAILBOX.path(userId));
    }
}
