package io.bourse.persistence;

import org.apache.commons.codec.digest.DigestUtils;
import org.jooq.DSLContext;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import static io.bourse.persistence.jooq.Tables.RECOVERY_CODES;
import static io.bourse.persistence.jooq.Tables.USERS;

/** Codes with which users reset a forgotten password. A code has 128 random bits, so a fast hash protects it. */
public final class RecoveryCodes {
    private static final int CODES = 5;
    private static final int CODE_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final DSLContext dsl;

    RecoveryCodes(final DSLContext dsl) {
        this.dsl = dsl;
    }

    /** Replaces the codes of a user. The new ones cannot be read again. */
    public List<String> renew(final UUID userId) {
        final List<String> codes = Stream.generate(RecoveryCodes::newCode).limit(CODES).toList();
        dsl.transaction(transaction -> {
            // Locks the user, so that concurrent calls leave one set of codes.
            transaction.dsl().selectOne().from(USERS).where(USERS.USER_ID.eq(userId)).forUpdate().fetch();
            removeAll(transaction.dsl(), userId);
            codes.forEach(code -> transaction.dsl().insertInto(RECOVERY_CODES).values(userId, hash(code)).execute());
        });
        return codes;
    }

    /** Uses up a code, sets the password and ends all sessions. Returns the user; empty if the name or the code is wrong. */
    public Optional<UUID> resetPassword(final String username, final String code, final String passwordHash) {
        return dsl.transactionResult(transaction -> {
            final Optional<UUID> userId = transaction.dsl().deleteFrom(RECOVERY_CODES).using(USERS)
                .where(USERS.USERNAME_KEY.eq(Users.usernameKey(username))).and(RECOVERY_CODES.USER_ID.eq(USERS.USER_ID))
                .and(RECOVERY_CODES.CODE_HASH.eq(hash(code)))
                .returning(RECOVERY_CODES.USER_ID).fetchOptional(RECOVERY_CODES.USER_ID);
            userId.ifPresent(id -> Users.setPassword(transaction.dsl(), id, passwordHash));
            return userId;
        });
    }

    static void removeAll(final DSLContext transaction, final UUID userId) {
        transaction.deleteFrom(RECOVERY_CODES).where(RECOVERY_CODES.USER_ID.eq(userId)).execute();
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
