package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.Preference.Language;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** Mail addresses, and the codes that are mailed. A code is an id and its tag, so the log is not enough to know it. */
public final class Mailboxes {
    private static final int ID_LENGTH = 36;
    /** The usual ones of RFC 5321. Quotes, comments and lists would mean something in a header. */
    private static final Pattern ADDRESS = Pattern.compile(
        "[A-Za-z0-9#$&'*+/=?^_`{|}~-]+([.][A-Za-z0-9#$&'*+/=?^_`{|}~-]+)*@[A-Za-z0-9-]+([.][A-Za-z0-9-]+)+");

    private final Registry registry;
    private final Users users;
    private final long delayMs;

    Mailboxes(final Registry registry, final Users users, final long delayMs) {
        this.registry = registry;
        this.users = users;
        this.delayMs = delayMs;
    }

    /** Whether mail can be sent to it. */
    public static boolean isAddress(final String text) {
        return text.length() <= Row.Mailbox.LENGTH_MAX && ADDRESS.matcher(text).matches();
    }

    /** The language in which a user gets emails. */
    public Language language(final UUID userId) {
        return registry.get(Row.Preference.class, Index.PREFERENCE.path(userId)).map(Row.Preference::language)
            .orElse(Language.EN);
    }

    /** The username that a person means by a name or an email address. A name comes first, then the first user of the address. */
    public String username(final String given) {
        if (!isAddress(given) || users.isTaken(given)) {
            return given;
        }
        return registry.owned(Index.MAILBOX_BY_ADDRESS.path(Row.Mailbox.keyOf(given))).map(page -> page.owner().username())
            .orElse(given);
    }

    /** The code of an id. */
    public String code(final String codeId) {
        return codeId + users.tag("mail code " + codeId);
    }

    /** Mails a code to a new address. Refused with NOT_DUE soon after the last one. */
    public void offer(final UUID userId, final String address) {
        registry.execute(new Command.OfferMailbox(userId, address, UUID.randomUUID()));
    }

    /** Uses up the code, and makes its address the user's. Returns false if the code is wrong. */
    public boolean confirm(final UUID userId, final String code) {
        return id(code).filter(id -> registry.executeUnless(Refusal.USED, new Command.ConfirmMailbox(userId, id, delayMs)))
            .isPresent();
    }

    /** Returns false if the user has no address. */
    public boolean remove(final UUID userId) {
        return registry.executeUnless(Refusal.UNKNOWN, new Command.RemoveMailbox(userId, delayMs));
    }

    /** Mails a code for a new password, if the user exists, has an address and has not just got one. It does not tell. */
    public void offerReset(final String username) {
        try {
            if (Users.isUsername(username)) {
                registry.execute(new Command.OfferReset(Row.User.keyOf(username), UUID.randomUUID()));
            }
        } catch (final RefusedException refused) {
            if (refused.refusal() == null || refused.refusal() == Refusal.NOT_OPEN) {
                throw refused;
            }
        }
    }

    /** Uses up a code, sets the password and ends all sessions. Returns the user; empty if the name or the code is wrong. */
    public Optional<UUID> resetPassword(final String username, final String code, final String passwordHash) {
        final String key = Row.User.keyOf(username);
        return id(code).filter(id -> Users.isUsername(username) &&
            registry.executeUnless(Refusal.USED, new Command.ResetByMail(key, id, passwordHash, delayMs)))
            .flatMap(id -> registry.get(Row.User.class, Index.USER_BY_NAME.path(key))).map(Row.User::userId);
    }

    private Optional<UUID> id(final String given) {
        final String code = given.replaceAll("\\s", "");
        final String id = code.substring(0, Math.min(code.length(), ID_LENGTH));
        return MessageDigest.isEqual(code(id).getBytes(StandardCharsets.UTF_8), code.getBytes(StandardCharsets.UTF_8))
            ? Optional.of(UUID.fromString(id)) : Optional.empty();
    }
}
