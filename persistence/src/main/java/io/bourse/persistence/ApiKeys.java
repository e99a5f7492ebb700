package io.bourse.persistence;

import io.bourse.persistence.Users.Algorithm;
import io.bourse.persistence.Users.ApiKey;
import io.bourse.persistence.Users.KeyEntry;
import io.bourse.persistence.Users.KeyTerms;
import io.bourse.persistence.Users.NewKey;
import io.bourse.persistence.Users.Scope;
import io.bourse.persistence.Users.TooManyKeysException;
import io.bourse.persistence.Users.User;
import io.bourse.persistence.jooq.tables.records.ApiKeysRecord;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

import static io.bourse.persistence.jooq.Tables.ACCOUNTS;
import static io.bourse.persistence.jooq.Tables.API_KEYS;
import static io.bourse.persistence.jooq.Tables.USERS;

/** API keys of users. Secrets are encrypted with the master key. Calls block and fail like those of {@link Users}. */
public final class ApiKeys {
    private static final int KEY_BYTES = 16;
    private static final int SECRET_BYTES = 32;
    private static final Pattern KEY_FORM = Pattern.compile("[A-Za-z0-9_-]{22}");

    private final SecureRandom random = new SecureRandom();
    private final DSLContext dsl;
    private final SecretBox secrets;

    ApiKeys(final DSLContext dsl, final SecretBox secrets) {
        this.dsl = dsl;
        this.secrets = secrets;
    }

    /**
     * Creates an API key with all permissions of the user.
     *
     * @throws DataAccessException if the user does not exist
     */
    public NewKey createKey(final UUID userId) {
        return createKey(userId, KeyTerms.ALL, null);
    }

    /**
     * Creates an API key for a user.
     *
     * @param publicKey Ed25519 public key in X.509 format, or null to generate an HMAC secret
     * @throws DataAccessException  if the user does not exist
     * @throws TooManyKeysException if the user already has {@link Users#KEYS_MAX} active keys
     */
    public NewKey createKey(final UUID userId, final KeyTerms terms, final byte[] publicKey) {
        return dsl.transactionResult(transaction -> {
            // Locks the user, so that concurrent calls cannot exceed the limit.
            transaction.dsl().selectOne().from(USERS).where(USERS.USER_ID.eq(userId)).forUpdate().fetch();
            if (transaction.dsl().fetchCount(API_KEYS, isLive().and(API_KEYS.USER_ID.eq(userId))) >= Users.KEYS_MAX) {
                throw new TooManyKeysException();
            }
            return insertKey(transaction.dsl(), userId, terms, publicKey);
        });
    }

    /** The active keys of a user, newest first. */
    public List<KeyEntry> keys(final UUID userId) {
        return dsl.selectFrom(API_KEYS)
            .where(isLive().and(API_KEYS.USER_ID.eq(userId)))
            .orderBy(API_KEYS.CREATED.desc(), API_KEYS.API_KEY)
            .fetch(row -> new KeyEntry(
                row.getApiKey(), Algorithm.valueOf(row.getAlgorithm()), terms(row), row.getCreated().toInstant()));
    }

    /**
     * Returns a key unless it is unknown, revoked or expired.
     *
     * @throws IllegalStateException if its secret cannot be decrypted because the master key differs or the row was
     *                               tampered with
     */
    public Optional<ApiKey> key(final String apiKey) {
        if (apiKey == null || !KEY_FORM.matcher(apiKey).matches()) {
            return Optional.empty();
        }
        return dsl.select()
            .from(API_KEYS)
            .join(USERS).on(USERS.USER_ID.eq(API_KEYS.USER_ID))
            .leftJoin(ACCOUNTS).on(ACCOUNTS.ACCOUNT_ID.eq(USERS.ACCOUNT_ID))
            .where(API_KEYS.API_KEY.eq(apiKey))
            .and(isLive())
            .fetchOptional()
            .map(row -> {
                final User user = Users.user(row);
                final SecretBox.Sealed sealed =
                    new SecretBox.Sealed(row.get(API_KEYS.SECRET_NONCE), row.get(API_KEYS.SECRET_CIPHERTEXT));
                return new ApiKey(apiKey, Algorithm.valueOf(row.get(API_KEYS.ALGORITHM)),
                    secrets.open(sealed, owner(apiKey, user.userId())), terms(row.into(API_KEYS)), user,
                    row.get(API_KEYS.LISTEN_EPOCH));
            });
    }

    /** Ends the listen keys of an API key. */
    public void endListenKeys(final String apiKey) {
        dsl.update(API_KEYS).set(API_KEYS.LISTEN_EPOCH, API_KEYS.LISTEN_EPOCH.plus(1))
            .where(API_KEYS.API_KEY.eq(apiKey)).execute();
    }

    /** Revokes a key immediately and permanently; false if it is not an active key of this user. */
    public boolean revokeKey(final UUID userId, final String apiKey) {
        return apiKey != null && KEY_FORM.matcher(apiKey).matches() &&
            !revoke(API_KEYS.USER_ID.eq(userId).and(API_KEYS.API_KEY.eq(apiKey))).isEmpty();
    }

    /** Revokes all active keys of a user and its sub-accounts, and returns them. */
    public List<String> revokeKeys(final UUID userId) {
        return revoke(API_KEYS.USER_ID.in(
            DSL.select(USERS.USER_ID).from(USERS).where(USERS.USER_ID.eq(userId).or(USERS.MASTER_USER_ID.eq(userId)))));
    }

    NewKey insertKey(
        final DSLContext transaction, final UUID userId, final KeyTerms terms, final byte[] publicKey) {
        final String apiKey = randomText(KEY_BYTES);
        final String apiSecret = publicKey == null ? randomText(SECRET_BYTES) : null;
        final SecretBox.Sealed sealed = secrets.seal(
            publicKey == null ? apiSecret.getBytes(StandardCharsets.US_ASCII) : publicKey, owner(apiKey, userId));
        transaction.insertInto(API_KEYS)
            .set(API_KEYS.API_KEY, apiKey)
            .set(API_KEYS.USER_ID, userId)
            .set(API_KEYS.SECRET_NONCE, sealed.nonce())
            .set(API_KEYS.SECRET_CIPHERTEXT, sealed.ciphertext())
            .set(API_KEYS.ALGORITHM, (publicKey == null ? Algorithm.HMAC : Algorithm.ED25519).name())
            .set(API_KEYS.ADDRESSES, terms.addresses().toArray(String[]::new))
            .set(API_KEYS.NAME, terms.name())
            .set(API_KEYS.SCOPES, terms.scopes().stream().map(Scope::name).toArray(String[]::new))
            .set(API_KEYS.EXPIRES, terms.expires() == null ? null : terms.expires().atOffset(ZoneOffset.UTC))
            .execute();
        return new NewKey(apiKey, apiSecret);
    }

    private String randomText(final int bytes) {
        final byte[] value = new byte[bytes];
        random.nextBytes(value);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(value);
    }

    private List<String> revoke(final Condition which) {
        return dsl.update(API_KEYS)
            .set(API_KEYS.REVOKED, DSL.currentOffsetDateTime())
            .where(which.and(isLive()))
            .returning(API_KEYS.API_KEY)
            .fetch(API_KEYS.API_KEY);
    }

    private static Condition isLive() {
        return API_KEYS.REVOKED.isNull()
            .and(API_KEYS.EXPIRES.isNull().or(API_KEYS.EXPIRES.gt(DSL.currentOffsetDateTime())));
    }

    private static KeyTerms terms(final ApiKeysRecord row) {
        final Set<Scope> scopes = EnumSet.noneOf(Scope.class);
        for (final String scope : row.getScopes()) {
            scopes.add(Scope.valueOf(scope));
        }
        return new KeyTerms(row.getName(), scopes, row.getExpires() == null ? null : row.getExpires().toInstant(),
            List.of(row.getAddresses()));
    }

    static String owner(final String apiKey, final UUID userId) {
        return apiKey + '/' + userId;
    }
}
