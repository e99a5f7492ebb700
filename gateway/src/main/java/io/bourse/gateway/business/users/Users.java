package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message.Page;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.config.SecretFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Users and their credentials. Every call may wait for the cluster, so call it on worker threads; it fails like those of
 * {@link Registry}. Passwords enter the log as argon2id hashes, secrets encrypted with the master key of the instance.
 */
public final class Users {
    /** Maximum length of a username in characters. */
    public static final int USERNAME_LENGTH_MAX = 64;
    /** Maximum length of a password in characters. */
    public static final int PASSWORD_LENGTH_MAX = Passwords.LENGTH_MAX;
    /** The names that traders can choose. Greek and Cyrillic letters would let one name look like another. */
    private static final Pattern TRADER_NAME = Pattern.compile("[A-Za-zÀ-ÖØ-öø-žẞ\\p{IsHan}0-9_.@+-]{3,64}|\\p{IsHan}{2}");
    /** The same in words. */
    public static final String TRADER_NAME_RULE = "3 to 64 Latin letters, Chinese characters, digits or one of _.@+-";

    private static final KeyTerms SIGN_UP = new KeyTerms("sign-up", Role.USER.scopes(), null);

    /** Role of a user. */
    public enum Role {
        /** A trader. All other roles are those of {@link Operators}. */
        USER(EnumSet.of(Scope.READ, Scope.TRADE, Scope.WITHDRAW)),
        OPERATOR(EnumSet.range(Scope.READ, Scope.VERIFY)),
        CUSTODIAN(EnumSet.of(Scope.READ, Scope.CUSTODY)),
        VIEWER(EnumSet.of(Scope.READ));

        private final Set<Scope> scopes;

        Role(final Set<Scope> scopes) {
            this.scopes = Collections.unmodifiableSet(scopes);
        }

        /** What its sessions may do, and its keys at most. */
        public Set<Scope> scopes() {
            return scopes;
        }
    }

    /** Permissions of an API key. {@code CUSTODY}, {@code OPERATE} and {@code VERIFY} apply to operators only. */
    public enum Scope {
        /** Read orders, balances and reports. */
        READ,
        /** Enter, amend and cancel orders. */
        TRADE,
        /** Withdraw and transfer. */
        WITHDRAW,
        /** Credit deposits and settle or reject withdrawals. */
        CUSTODY,
        /** All other operator functions. */
        OPERATE,
        /** Set the verification levels of users, which {@code OPERATE} also may. */
        VERIFY,
        /** Report index prices. No role has it, so such a key can only be made on a host of the exchange. */
        INDEX
    }

    /**
     * A user.
     *
     * @param username        null for none
     * @param demo            whether requests on a demo instance may identify the user by user_id without a signature
     * @param blocked         whether an operator has frozen its account
     * @param tradingBlocked  whether an operator has blocked only its orders
     * @param masterAccountId the account whose limits apply: the master of a sub-account, otherwise {@code accountId}
     * @param sessionEpoch    sessions opened with another value are invalid
     * @param level           its verification level; null for an operator
     */
    public record User(
        UUID userId, String username, long accountId, Role role, boolean demo, boolean blocked, boolean tradingBlocked,
        long masterAccountId, int sessionEpoch, Row.Level level) {
    }

    /** Signature algorithm of an API key. */
    public enum Algorithm { HMAC, ED25519 }

    /**
     * Terms of use of an API key.
     *
     * @param name      may be empty
     * @param expires   expiry time; null for none
     * @param addresses networks from which the key may be used, such as {@code 192.0.2.0/24}; empty for all
     */
    public record KeyTerms(String name, Set<Scope> scopes, Instant expires, List<String> addresses) {
        /** All permissions of the user's role, without expiry. */
        public static final KeyTerms ALL = new KeyTerms("", Role.OPERATOR.scopes(), null);

        /** Creates terms without address restrictions. */
        public KeyTerms(final String name, final Set<Scope> scopes, final Instant expires) {
            this(name, scopes, expires, List.of());
        }
    }

    /** An active key as shown to its owner, without its secret. */
    public record KeyEntry(String apiKey, Algorithm algorithm, KeyTerms terms, Instant created) {
    }

    /**
     * A new API key with its secret, which cannot be read again. The characters of the secret are the HMAC key. A key
     * with a public key has no secret.
     */
    public record NewKey(String apiKey, String apiSecret) {
        @Override
        public String toString() {
            return "NewKey[apiKey=" + apiKey + "]";
        }
    }

    /**
     * An active API key with the data needed to verify its signatures.
     *
     * @param secret the characters of the secret as bytes, or an Ed25519 public key in X.509 format
     * @param listenEpoch listen keys that were created with another value are invalid
     */
    public record ApiKey(String apiKey, Algorithm algorithm, byte[] secret, KeyTerms terms, User user, int listenEpoch) {
        @Override
        public String toString() {
            return "ApiKey[apiKey=" + apiKey + ", user=" + user + "]";
        }
    }

    private final Passwords passwords = new Passwords();
    private final Registry registry;
    private final SecretBox secrets;
    private final long delayMs;
    private final ApiKeys apiKeys;
    private final UserSessions sessions;
    private final SecondFactors secondFactors;

    /**
     * Does not ask the cluster yet.
     *
     * @param masterKeyFile see {@link #createMasterKey}
     * @param addressDelay  time for which the addresses of a user are unusable after a change of the ways to log in
     * @throws UncheckedIOException if the file is missing, readable by others or malformed; the message says which
     */
    public Users(final Registry registry, final Path masterKeyFile, final Duration addressDelay) {
        try {
            secrets = new SecretBox(registry, masterKeyFile);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
        this.registry = registry;
        delayMs = addressDelay.toMillis();
        apiKeys = new ApiKeys(registry, secrets);
        sessions = new UserSessions(registry);
        secondFactors = new SecondFactors(registry, secrets, delayMs);
    }

    /** API keys of users. */
    public ApiKeys apiKeys() {
        return apiKeys;
    }

    /** Sessions of users. */
    public UserSessions sessions() {
        return sessions;
    }

    /** Second factors of users. */
    public SecondFactors secondFactors() {
        return secondFactors;
    }

    /** Recovery codes of users. */
    public RecoveryCodes recoveryCodes() {
        return new RecoveryCodes(registry, delayMs);
    }

    /** Mail addresses of users. */
    public Mailboxes mailboxes() {
        return new Mailboxes(registry, this, delayMs);
    }

    /** Replacement of the master key, which also rewrites these copies of the key file. */
    public MasterKeyRotation masterKeyRotation(final List<Path> copies) {
        return new MasterKeyRotation(registry, secrets, copies);
    }

    /**
     * Compares the master key with the log, and returns its fingerprint.
     *
     * @throws WrongMasterKeyException if the log names another one
     */
    public String checkMasterKey() {
        return secrets.requireExpected().getFirst();
    }

    /** Empty if the master key is known to be the one that the log names. It does not block. */
    public Optional<String> masterKeyProblem() {
        return secrets.problem();
    }

    /** Begins to compare the master key with the log in the background. */
    public MasterKeyWatch watchMasterKey() {
        return new MasterKeyWatch(registry, secrets);
    }

    /** Sub-accounts of users. */
    public SubAccounts subAccounts() {
        return new SubAccounts(registry);
    }

    /** Passkeys of users. */
    public Passkeys passkeys() {
        return new Passkeys(registry, delayMs);
    }

    /** The users who run the exchange. */
    public Operators operators() {
        return new Operators(registry, this);
    }

    /**
     * Creates a master key of 32 random bytes in a file that only its owner may read. An existing file is never
     * overwritten: without it the secrets of all API keys are lost.
     *
     * @return whether a file was created
     */
    public static boolean createMasterKey(final Path masterKeyFile) throws IOException {
        final byte[] key = new byte[SecretBox.KEY_LENGTH];
        new SecureRandom().nextBytes(key);
        return SecretFile.createIfAbsent(masterKeyFile, key);
    }

    /**
     * Adds a user, and for a trader an account. Usernames that differ only in case or character width are equal. Refusals:
     * USERNAME_TAKEN, ALREADY_KNOWN for the id.
     *
     * @throws IllegalArgumentException if the username is empty, longer than {@link #USERNAME_LENGTH_MAX} or contains
     *                                  control characters, the password is empty or longer than
     *                                  {@link #PASSWORD_LENGTH_MAX}, or only one of them is null
     */
    public void create(final UUID userId, final String username, final String password, final Role role) {
        if ((username == null) != (password == null)) {
            throw new IllegalArgumentException("username and password are given together or not at all");
        }
        registry.execute(creation(userId, username, password == null ? null : hash(password), role, false, null));
    }

    /**
     * Adds a trader with its account and a first API key, in one command. Refused with USERNAME_TAKEN.
     *
     * @param username     null for none
     * @param passwordHash result of {@link #hash}; null for none
     */
    public NewKey signUp(final UUID userId, final String username, final String passwordHash, final boolean demo) {
        return apiKeys.newKey(userId, SIGN_UP, null,
            key -> registry.execute(creation(userId, username, passwordHash, Role.USER, demo, key)));
    }

    /** Like {@link #signUp}, without a key. */
    public void signUpWithoutKey(final UUID userId, final String username, final String passwordHash, final boolean demo) {
        registry.execute(creation(userId, username, passwordHash, Role.USER, demo, null));
    }

    /** Whether this username, or one that counts as equal, is taken. */
    public boolean isTaken(final String username) {
        return registry.get(Row.User.class, Index.USER_BY_NAME.path(Row.User.keyOf(username))).isPresent();
    }

    /**
     * Hashes a password. Uses one core for about 20 ms and 19 MiB of memory.
     *
     * @throws IllegalArgumentException if the password is empty or longer than {@link #PASSWORD_LENGTH_MAX}
     */
    public String hash(final String password) {
        if (!isPassword(password)) {
            throw new IllegalArgumentException("a password has 1 to " + PASSWORD_LENGTH_MAX + " characters");
        }
        return passwords.hash(password);
    }

    /**
     * Changes the password, ends all sessions, removes the recovery codes and delays withdrawals.
     *
     * @param removesFactors whether also to remove the second factor and all passkeys
     */
    public void changePassword(final UUID userId, final String passwordHash, final boolean removesFactors) {
        registry.execute(new Command.SetPassword(userId, passwordHash, removesFactors, delayMs));
    }

    /**
     * Returns a message authentication code of the text, as 43 characters, that only gateways of this instance can
     * compute. Does not ask the cluster.
     */
    public String tag(final String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secrets.tag(text));
    }

    /** Whether log-ins can check this hash of another exchange: argon2, bcrypt or PBKDF2, at a cost that a gateway can bear. */
    public static boolean isUsableHash(final String hash) {
        return Passwords.isUsable(hash);
    }

    /** Finds a user by id. */
    public Optional<User> user(final UUID userId) {
        return registry.owned(Index.USER.path(userId)).map(Users::user);
    }

    /** Finds the user with this name and password. Takes the same time for unknown names. */
    public Optional<User> authenticate(final String username, final String password) {
        final Optional<Page> found = username != null && isUsername(username) ?
            registry.owned(Index.USER_BY_NAME.path(Row.User.keyOf(username))) : Optional.empty();
        final boolean possible = password != null && isPassword(password);
        final boolean matches = passwords.matches(
            possible ? password : "impossible", possible ? found.map(page -> page.owner().passwordHash()).orElse(null) : null);
        if (!matches) {
            return Optional.empty();
        }
        rehash(found.orElseThrow().owner(), password);
        return found.map(Users::user);
    }

    private void rehash(final Row.User user, final String password) {
        if (Passwords.isReplaceable(user.passwordHash(), password)) {
            registry.executeUnless(Refusal.USED, new Command.RehashPassword(user.userId(), user.passwordHash(), hash(password)));
        }
    }

    private static Command creation(
        final UUID userId, final String username, final String passwordHash, final Role role, final boolean demo,
        final Command.CreateKey key) {
        if (username != null && !isUsername(username)) {
            throw new IllegalArgumentException(
                "a username has 1 to " + USERNAME_LENGTH_MAX + " characters, no control characters, no space around it");
        }
        return new Command.CreateUser(
            userId, username, username == null ? null : Row.User.keyOf(username), passwordHash, role.name(), demo, key);
    }

    /** The owner of the rows. */
    static User user(final Page page) {
        final Row.User row = page.owner();
        return new User(row.userId(), row.username(), row.accountId(), Role.valueOf(row.role()), row.demo(),
            page.standing().isFrozen(), page.standing().isTradingBlocked(), page.standing().masterAccountId(),
            row.sessionEpoch(), page.standing().level());
    }

    /** Whether a trader may have this name. */
    public static boolean isTraderName(final String text) {
        return isUsername(text) && TRADER_NAME.matcher(Normalizer.normalize(text, Normalizer.Form.NFC)).matches();
    }

    static boolean isUsername(final String text) {
        return !text.isEmpty() && text.length() <= USERNAME_LENGTH_MAX && text.strip().equals(text) &&
            text.codePoints().noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ||
                Character.getType(c) == Character.FORMAT);
    }

    private static boolean isPassword(final String text) {
        return !text.isEmpty() && text.length() <= PASSWORD_LENGTH_MAX;
    }

    /** Throws {@link IllegalArgumentException} if this process would hash passwords as cheaply as the tests do. */
    public static void requireRealHash() {
        Passwords.requireRealHash();
    }
}
