package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import org.apache.commons.codec.digest.DigestUtils;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Codes with which users reset a forgotten password. A code has 128 random bits, so a fast hash protects it. */
public final class RecoveryCodes {
    private static final int CODE_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Registry registry;
    private final long delayMs;

    RecoveryCodes(final Registry registry, final long delayMs) {
        this.registry = registry;
        this.delayMs = delayMs;
    }

    /** Replaces the codes of a user. The new ones cannot be read again. */
    public List<String> renew(final UUID userId) {
        final List<String> codes = Stream.generate(RecoveryCodes::newCode).limit(Row.RecoveryCode.PER_USER_MAX).toList();
        registry.execute(new Command.SetRecoveryCodes(userId, codes.stream().map(RecoveryCodes::hash).toList()));
        return codes;
    }

    /** Whether a user has a code that has not been used. */
    public boolean isSet(final UUID userId) {
        return !registry.list(Row.RecoveryCode.class, Index.RECOVERY_CODE.path(userId)).isEmpty();
    }

    /** Uses up a code, sets the password and ends all sessions. Returns the user; empty if the name or the code is wrong. */
    public Optional<UUID> resetPassword(final String username, final String code, final String passwordHash) {
        final String key = Row.User.keyOf(username);
        return Users.isUsername(username) &&
            registry.executeUnless(Refusal.USED, new Command.ResetPassword(key, hash(code), passwordHash, delayMs))
            ? registry.get(Row.User.class, Index.USER_BY_NAME.path(key)).map(Row.User::userId) : Optional.empty();
    }

    private static String newCode() {
        final byte[] code = new byte[CODE_BYTES];
        RANDOM.nextBytes(code);
        return HexFormat.of().formatHex(code).replaceAll("(.{8})(?!$)", "$1-");
    }

    private static byte[] hash(final String code) {
        return DigestUtils.sha256(code.replaceAll("[- ]", "").toLowerCase(Locale.ROOT));
    }
}
