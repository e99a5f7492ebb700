package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.users.Users.Algorithm;
import io.bourse.gateway.business.users.Users.ApiKey;
import io.bourse.gateway.business.users.Users.KeyEntry;
import io.bourse.gateway.business.users.Users.KeyTerms;
import io.bourse.gateway.business.users.Users.NewKey;
import io.bourse.gateway.business.users.Users.Scope;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** API keys of users. Secrets are encrypted with the master key. Calls block and fail like those of {@link Users}. */
public final class ApiKeys {
    private static final int KEY_BYTES = 16;
    private static final int SECRET_BYTES = 32;
    private static final Pattern KEY_FORM = Pattern.compile("[A-Za-z0-9_-]{22}");

    private final SecureRandom random = new SecureRandom();
    private final Registry registry;
    private final SecretBox secrets;

    ApiKeys(final Registry registry, final SecretBox secrets) {
        this.registry = registry;
        this.secrets = secrets;
    }

    /**
     * Creates an API key for a user. Refused with TOO_MANY if the user has {@link Row.Key#PER_USER_MAX} valid keys.
     *
     * @param publicKey Ed25519 public key in X.509 format, or null to generate an HMAC secret
     */
    public NewKey createKey(final UUID userId, final KeyTerms terms, final byte[] publicKey) {
        return newKey(userId, terms, publicKey, registry::execute);
    }

    /** The valid keys of a user, newest first. */
    public List<KeyEntry> keys(final UUID userId) {
        return registry.list(Row.Key.class, Index.KEY_OF_USER.path(userId)).reversed().stream()
            .map(row -> new KeyEntry(row.apiKey(), Algorithm.valueOf(row.algorithm()), terms(row), row.created())).toList();
    }

    /**
     * Returns a key unless it is unknown, revoked or expired.
     *
     * @throws IllegalStateException if its secret cannot be decrypted because the master key differs or the row was
     *                               tampered with
     */
    public Optional<ApiKey> key(final String apiKey) {
        if (!isWellFormed(apiKey)) {
            return Optional.empty();
        }
        return registry.owned(Index.KEY.path(apiKey)).map(page -> {
            final Row.Key row = (Row.Key) page.rows().getFirst();
            final SecretBox.Sealed sealed = new SecretBox.Sealed(row.secretNonce(), row.secretCiphertext());
            return new ApiKey(apiKey, Algorithm.valueOf(row.algorithm()), secrets.open(sealed, owner(apiKey, row.userId())),
                terms(row), Users.user(page), row.listenEpoch());
        });
    }

    /** Keeps the listen keys that an API key has created on a day valid until the end of tomorrow. */
    public void extendListenKeys(final String apiKey, final long createdDay) {
        registry.execute(new Command.ExtendListenKeys(apiKey, createdDay));
    }

    /** What {@link #extendListenKeys} has stored for an API key. */
    public List<Row.Listening> listenExtensions(final String apiKey) {
        return registry.list(Row.Listening.class, Index.LISTENING.path(apiKey));
    }

    /** Whether a text, which may be null, has the length and the characters of an API key. */
    public static boolean isWellFormed(final String text) {
        return text != null && KEY_FORM.matcher(text).matches();
    }

    /** Ends the listen keys of an API key. */
    public void endListenKeys(final String apiKey) {
        registry.executeUnless(Refusal.UNKNOWN, new Command.EndListenKeys(apiKey));
    }

    /** Revokes a key immediately and permanently; false if it is not a valid key of this user. */
    public boolean revokeKey(final UUID userId, final String apiKey) {
        return isWellFormed(apiKey) && registry.executeUnless(Refusal.UNKNOWN, new Command.RevokeKeys(userId, apiKey));
    }

    /** Revokes all valid keys of a user and its sub-accounts, and returns their number. */
    public int revokeKeys(final UUID userId) {
        return registry.execute(new Command.RevokeKeys(userId, null)).keyCount();
    }

    /** Generates a key, which {@code store} must bring into the log. */
    NewKey newKey(final UUID userId, final KeyTerms terms, final byte[] publicKey, final Consumer<Command.CreateKey> store) {
        final String apiKey = randomText(KEY_BYTES);
        final String apiSecret = publicKey == null ? randomText(SECRET_BYTES) : null;
        final SecretBox.Sealed sealed = secrets.seal(
            publicKey == null ? apiSecret.getBytes(StandardCharsets.US_ASCII) : publicKey, owner(apiKey, userId));
        store.accept(new Command.CreateKey(apiKey, userId, sealed.nonce(), sealed.ciphertext(), terms.name(),
            terms.scopes().stream().map(Scope::name).toList(), terms.expires(),
            (publicKey == null ? Algorithm.HMAC : Algorithm.ED25519).name(), terms.addresses()));
        return new NewKey(apiKey, apiSecret);
    }

    private String randomText(final int bytes) {
        final byte[] value = new byte[bytes];
        random.nextBytes(value);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(value);
    }

    private static KeyTerms terms(final Row.Key row) {
        final Set<Scope> scopes = EnumSet.noneOf(Scope.class);
        row.scopes().forEach(scope -> scopes.add(Scope.valueOf(scope)));
        return new KeyTerms(row.name(), scopes, row.expires(), row.addresses());
    }

    static String owner(final String apiKey, final UUID userId) {
        return apiKey + '/' + userId;
    }
}
