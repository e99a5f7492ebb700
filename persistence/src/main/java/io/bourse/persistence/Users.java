package io.bourse.persistence;

import com.zaxxer.hikari.HikariDataSource;
import io.bourse.persistence.jooq.enums.UserRole;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record;
import org.jooq.exception.DataAccessException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.ACCOUNTS;
import static io.bourse.persistence.jooq.Tables.USERS;

/**
 * Users and API keys in PostgreSQL. Every call may block on the database, so call it on worker threads. Passwords are
 * stored as argon2id hashes, HMAC secrets encrypted with the master key of the instance. If the database does not answer,
 * a call throws {@link DataAccessException} after at most three seconds.
 */
public final class Users implements AutoCloseable {
    /** Maximum length of a username in characters. */
    public static final int USERNAME_LENGTH_MAX = 64;
    /** Maximum length of a password in characters. */
    public static final int PASSWORD_LENGTH_MAX = Passwords.LENGTH_MAX;
    /** Maximum number of active API keys of a user. */
    public static final int KEYS_MAX = 30;

    private static final int CONNECTIONS_MAX = 4;
    private static final KeyTerms SIGN_UP = new KeyTerms("sign-up", Role.USER.scopes(), null);

    /** Role of a user. */
    public enum Role {
        /** A trader. All other roles are those of {@link Operators}. */
        USER(EnumSet.of(Scope.READ, Scope.TRADE, Scope.WITHDRAW)),
        OPERATOR(EnumSet.allOf(Scope.class)),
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

    /** Permissions of an API key. {@code CUSTODY} and {@code OPERATE} apply to operators only. */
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
        OPERATE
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
     */
    public record User(
        UUID userId, String username, long accountId, Role role, boolean demo, boolean blocked, boolean tradingBlocked,
        long masterAccountId, int sessionEpoch) {
        /** Creates a user that is not blocked and has session epoch 0. */
        public User(final UUID userId, final String username, final long accountId, final Role role, final boolean demo) {
            this(userId, username, accountId, role, demo, false, false, accountId, 0);
        }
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
        public static final KeyTerms ALL = new KeyTerms("", EnumSet.allOf(Scope.class), null);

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

    /** Thrown if a username is already taken. */
    public static final class UsernameTakenException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UsernameTakenException() {
            super("the username is taken");
        }
    }

    /** Thrown if a user already has {@link #KEYS_MAX} active keys. */
    public static final class TooManyKeysException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooManyKeysException() {
            super("the user has " + KEYS_MAX + " keys");
        }
    }

    private final Passwords passwords = new Passwords();
    private final SecretBox secrets;
    private final HikariDataSource pool;
    private final DSLContext dsl;
    private final ApiKeys apiKeys;
    private final UserSessions sessions;
    private final SecondFactors secondFactors;
    private final Passkeys passkeys;
    private final WithdrawalAddresses withdrawalAddresses;
    private final PendingWithdrawals pendingWithdrawals;
    private final PaymentReferences paymentReferences;
    private final AuditLog auditLog;

    private Users(final Postgres postgres, final SecretBox secrets) {
        this.secrets = secrets;
        this.pool = postgres.pool("bourse-users", CONNECTIONS_MAX);
        this.dsl = Postgres.dsl(pool);
        this.apiKeys = new ApiKeys(dsl, secrets);
        this.sessions = new UserSessions(dsl);
        this.secondFactors = new SecondFactors(dsl, secrets);
        this.passkeys = new Passkeys(dsl);
        this.withdrawalAddresses = new WithdrawalAddresses(dsl);
        this.pendingWithdrawals = new PendingWithdrawals(dsl);
        this.paymentReferences = new PaymentReferences(dsl);
        this.auditLog = new AuditLog(dsl);
    }

    /**
     * Opens the users in a database that {@link Persistence} has prepared. Does not connect yet.
     *
     * @param url           jdbc:postgresql://...
     * @param user          role
     * @param passwordFile  file whose first line is the password of the role, readable by its owner only; null for none
     * @param masterKeyFile see {@link #createMasterKey}
     * @throws IllegalArgumentException if the URL is not a PostgreSQL URL
     * @throws UncheckedIOException     if a file is missing, readable by others or malformed; the message says which
     */
    public static Users connect(final String url, final String user, final Path passwordFile, final Path masterKeyFile) {
        try {
            return new Users(Postgres.of(url, user, passwordFile), new SecretBox(masterKeyFile));
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    /** At which kinds of gateway the users have signed up. */
    public SignUps signUps() {
        return SignUps.read(dsl);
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
        return new RecoveryCodes(dsl);
    }

    /** Replacement of the master key. */
    public MasterKeyRotation masterKeyRotation() {
        return new MasterKeyRotation(dsl, secrets);
    }

    /** Sub-accounts of users. */
    public SubAccounts subAccounts() {
        return new SubAccounts(dsl);
    }

    /** Passkeys of users. */
    public Passkeys passkeys() {
        return passkeys;
    }

    /** Withdrawal addresses and limits of users. */
    public WithdrawalAddresses withdrawalAddresses() {
        return withdrawalAddresses;
    }

    /** The accounts to which the references of payments belong. */
    public PaymentReferences paymentReferences() {
        return paymentReferences;
    }

    /** Approvals and reports of pending withdrawals. */
    public PendingWithdrawals pendingWithdrawals() {
        return pendingWithdrawals;
    }

    /** The users who run the exchange. */
    public Operators operators() {
        return new Operators(dsl, this);
    }

    /** Queries for the operator's page. */
    public Overview overview() {
        return new Overview(dsl);
    }

    /** Log of actions on accounts. */
    public AuditLog auditLog() {
        return auditLog;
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
     * Adds a user; {@code username} and {@code password} may both be null. Usernames that differ only in case or
     * character width are equal.
     *
     * @throws UsernameTakenException   if the username is taken
     * @throws IllegalArgumentException if the username is empty, longer than {@link #USERNAME_LENGTH_MAX} or contains
     *                                  control characters, the password is empty or longer than
     *                                  {@link #PASSWORD_LENGTH_MAX}, or only one of them is given
     * @throws IllegalStateException    if the user id exists or the account already has a user
     */
    public User create(
        final UUID userId, final String username, final String password, final long accountId, final Role role,
        final boolean demo) {
        if ((username == null) != (password == null)) {
            throw new IllegalArgumentException("username and password are given together or not at all");
        }
        return insert(dsl, userId, username, password == null ? null : hash(password), accountId, role, demo);
    }

    /**
     * Adds a user with a first API key, in one transaction.
     *
     * @param username     null for none
     * @param passwordHash result of {@link #hash}; null for none
     * @throws UsernameTakenException if the username is taken
     */
    public NewKey signUp(
        final UUID userId, final String username, final String passwordHash, final long accountId, final boolean demo) {
        return dsl.transactionResult(transaction -> {
            insert(transaction.dsl(), userId, username, passwordHash, accountId, Role.USER, demo);
            return apiKeys.insertKey(transaction.dsl(), userId, SIGN_UP, null);
        });
    }

    /** Whether this username, or one that counts as equal, is taken. */
    public boolean isTaken(final String username) {
        return isTaken(dsl, username);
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

    /** Changes the password and ends all sessions. Removes the recovery codes: a thief of the old password may know them. */
    public void changePassword(final UUID userId, final String passwordHash) {
        dsl.transaction(transaction -> {
            setPassword(transaction.dsl(), userId, passwordHash);
            RecoveryCodes.removeAll(transaction.dsl(), userId);
        });
    }

    static void setPassword(final DSLContext dsl, final UUID userId, final String passwordHash) {
        dsl.update(USERS).set(USERS.PASSWORD_HASH, passwordHash).set(USERS.SESSION_EPOCH, USERS.SESSION_EPOCH.plus(1))
            .where(USERS.USER_ID.eq(userId)).execute();
    }

    /** Ends all sessions of a user on all gateways. */
    public void endSessions(final UUID userId) {
        dsl.update(USERS).set(USERS.SESSION_EPOCH, USERS.SESSION_EPOCH.plus(1)).where(USERS.USER_ID.eq(userId)).execute();
    }

    /**
     * Returns a message authentication code of the text, as 43 characters, that only gateways of this instance can
     * compute. Does not use the database.
     */
    public String tag(final String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secrets.tag(text));
    }

    /** Finds a user by id. */
    public Optional<User> user(final UUID userId) {
        return find(USERS.USER_ID.eq(userId)).map(Users::user);
    }

    /** Finds a sub-account of a user by name. */
    public Optional<User> subAccount(final UUID masterUserId, final String name) {
        return !SubAccounts.isName(name) ? Optional.empty() :
            find(USERS.MASTER_USER_ID.eq(masterUserId).and(USERS.SUB_ACCOUNT_NAME.eq(name))).map(Users::user);
    }

    /** Finds the user with this name and password. Takes the same time for unknown names. */
    public Optional<User> authenticate(final String username, final String password) {
        final Optional<Record> row = username != null && isUsername(username) ?
            find(USERS.USERNAME_KEY.eq(usernameKey(username))) : Optional.empty();
        final boolean possible = password != null && isPassword(password);
        final boolean matches = passwords.matches(
            possible ? password : "impossible", possible ? row.map(found -> found.get(USERS.PASSWORD_HASH)).orElse(null) : null);
        return matches ? row.map(Users::user) : Optional.empty();
    }

    @Override
    public void close() {
        pool.close();
    }

    private static User insert(
        final DSLContext dsl, final UUID userId, final String username, final String passwordHash, final long accountId,
        final Role role, final boolean demo) {
        if (username != null && !isUsername(username)) {
            throw new IllegalArgumentException(
                "a username has 1 to " + USERNAME_LENGTH_MAX + " characters, no control characters, no space around it");
        }
        // Detects a duplicate without an exception, which would abort the transaction.
        final int count = dsl.insertInto(USERS)
            .set(USERS.USER_ID, userId)
            .set(USERS.USERNAME, username)
            .set(USERS.USERNAME_KEY, username == null ? null : usernameKey(username))
            .set(USERS.PASSWORD_HASH, passwordHash)
            .set(USERS.ACCOUNT_ID, accountId)
            .set(USERS.ROLE, UserRole.valueOf(role.name()))
            .set(USERS.DEMO, demo)
            .onConflictDoNothing()
            .execute();
        if (count == 0 && username != null && isTaken(dsl, username)) {
            throw new UsernameTakenException();
        }
        if (count == 0) {
            throw new IllegalStateException("userId=" + userId + " or accountId=" + accountId + " has a user already");
        }
        return new User(userId, username, accountId, role, demo);
    }

    private static boolean isTaken(final DSLContext dsl, final String username) {
        return dsl.fetchExists(USERS, USERS.USERNAME_KEY.eq(usernameKey(username)));
    }

    private Optional<Record> find(final Condition which) {
        return dsl.select()
            .from(USERS)
            .leftJoin(ACCOUNTS).on(ACCOUNTS.ACCOUNT_ID.eq(USERS.ACCOUNT_ID))
            .where(which)
            .fetchOptional();
    }

    static User user(final Record row) {
        return new User(row.get(USERS.USER_ID), row.get(USERS.USERNAME), row.get(USERS.ACCOUNT_ID),
            Role.valueOf(row.get(USERS.ROLE).getLiteral()), row.get(USERS.DEMO),
            Boolean.TRUE.equals(row.get(ACCOUNTS.BLOCKED)), Boolean.TRUE.equals(row.get(ACCOUNTS.TRADING_BLOCKED)),
            Objects.requireNonNullElse(row.get(ACCOUNTS.MASTER_ACCOUNT_ID), row.get(USERS.ACCOUNT_ID)),
            row.get(USERS.SESSION_EPOCH));
    }

    private static boolean isUsername(final String text) {
        return !text.isEmpty() && text.length() <= USERNAME_LENGTH_MAX && text.strip().equals(text) &&
            text.codePoints().noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ||
                Character.getType(c) == Character.FORMAT);
    }

    private static boolean isPassword(final String text) {
        return !text.isEmpty() && text.length() <= PASSWORD_LENGTH_MAX;
    }

    /** Returns the normalized form by which usernames are compared. */
    public static String usernameKey(final String username) {
        return Normalizer.normalize(username, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    }
}
