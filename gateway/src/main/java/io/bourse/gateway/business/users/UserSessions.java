package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import org.apache.commons.codec.digest.DigestUtils;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Sessions of users. All gateways share them. Only hashes of the session tokens are stored. */
public final class UserSessions {
    /** Time after log-in in which a session may do what an API key may not. */
    public static final Duration FRESH = Duration.ofMinutes(10);

    private static final int TOKEN_BYTES = 32;
    private static final Duration USE_PRECISION = Duration.ofMinutes(1);
    private static final int CLIENT_LENGTH_MAX = 200;

    private final SecureRandom random = new SecureRandom();
    private final Registry registry;

    UserSessions(final Registry registry) {
        this.registry = registry;
    }

    /** An open session. */
    public record Session(UUID sessionId, Users.User user, Instant opened) {
    }

    /**
     * Opens a session and returns its token, which is not stored and cannot be read again. Empty if the sessions of the user
     * were ended since it was read.
     *
     * @param address from which the user logs in
     * @param client  name of the client program, as reported by itself
     */
    public Optional<String> open(final Users.User user, final String address, final String client) {
        final byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        final String token = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        final Command open = new Command.OpenSession(DigestUtils.sha256(token), UUID.randomUUID(), user.userId(),
            user.sessionEpoch(), address, client.substring(0, Math.min(client.length(), CLIENT_LENGTH_MAX)));
        return registry.executeUnless(Refusal.USED, open) ? Optional.of(token) : Optional.empty();
    }

    /** Returns the open session of a token and resets its idle time, which is accurate to a minute. */
    public Optional<Session> find(final String token) {
        return registry.owned(Index.SESSION.path(DigestUtils.sha256(token))).map(page -> {
            final Row.Session row = (Row.Session) page.rows().getFirst();
            final boolean isOpen = row.used().plus(USE_PRECISION).isAfter(Instant.now()) ||
                registry.executeUnless(Refusal.UNKNOWN, new Command.UseSession(row.tokenHash()));
            return isOpen ? new Session(row.sessionId(), Users.user(page), row.opened()) : null;
        });
    }

    /** The open sessions of a user, newest first. */
    public List<Row.Session> list(final UUID userId) {
        return registry.list(Row.Session.class, Index.SESSION_OF_USER.path(userId)).reversed();
    }

    /** Ends the session of a token. */
    public void end(final String token) {
        registry.get(Row.Session.class, Index.SESSION.path(DigestUtils.sha256(token)))
            .ifPresent(row -> end(row.userId(), row.sessionId()));
    }

    /** Ends a session of a user; false if the user has no such session. */
    public boolean end(final UUID userId, final UUID sessionId) {
        return registry.executeUnless(Refusal.UNKNOWN, new Command.EndSessions(userId, sessionId));
    }

    /** Ends all sessions of a user. */
    public void endAll(final UUID userId) {
        registry.execute(new Command.EndSessions(userId, null));
    }
}
