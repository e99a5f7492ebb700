package io.bourse.accounts;

import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Message.Standing;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.accounts.data.UserRows.User;
import io.bourse.engine.Account;
import io.bourse.engine.AccountBlock;
import io.bourse.engine.Asset;
import io.bourse.engine.Engine;
import io.bourse.engine.ExchangeKind;
import io.bourse.engine.Limit;
import io.bourse.engine.RejectReason;
import io.bourse.engine.Rules;

import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the users that commands name, with their accounts and their share of the memory. */
class Owners {
    /** Bytes that a user may hold while the last third of the memory is in use. */
    static final int CROWDED_SHARE = 4_096;

    /** The rows of users may take this many bytes for each account that the engine allows. */
    private static final long LENGTH_PER_ACCOUNT = 1_600;
    /** Past payments may take this many bytes for each id that users may add in 30 days. */
    private static final long PAYMENTS_LENGTH_PER_ID = 64;
    /** Bytes that the engine needs at most for the id of an old payment. */
    private static final int USED_ID_LENGTH_MAX = 16;
    private static final String FIRST_LOGIN = "operator:admin";
    private static final List<Index> OWNED = List.of(Index.KEY_OF_USER, Index.PASSKEY_OF_USER, Index.ADDRESS);

    final Rules rules;
    private final Rows rows;
    private final Engine engine;

    Owners(final Rows rows, final Engine engine) {
        this.rows = rows;
        this.engine = engine;
        rules = engine.rules();
    }

    User user(final UUID userId) {
        return Refused.found(rows.get(User.class, Index.USER.path(userId)), Refusal.UNKNOWN_USER);
    }

    /** A user with an account. */
    User trader(final UUID userId) {
        final User user = user(userId);
        Refused.require(user.accountId() > 0, RejectReason.UNKNOWN_ACCOUNT);
        return user;
    }

    User operator(final UUID userId) {
        final User user = user(userId);
        Refused.require(user.accountId() == 0, Refusal.UNKNOWN_USER);
        return user;
    }

    /** Whether what an operator has proposed still counts. A removed operator has a name, but no password. */
    boolean isInOffice(final UUID operatorId) {
        final User user = rows.get(User.class, Index.USER.path(operatorId));
        return user == null || user.username() == null || user.passwordHash() != null;
    }

    /** Whoever sets up an exchange gets the first login and the keys of the shared operator, so they are one person. */
    UUID person(final UUID operatorId) {
        final User user = rows.get(User.class, Index.USER.path(operatorId));
        final boolean isFirstLogin = user != null && FIRST_LOGIN.equals(user.usernameKey());
        return isFirstLogin && isStrict() ? User.SHARED_OPERATOR_ID : operatorId;
    }

    boolean isSamePerson(final UUID operatorId, final UUID otherId) {
        return person(operatorId).equals(person(otherId));
    }

    boolean isStrict() {
        final Row.Controls controls = rows.get(Row.Controls.class, Index.CONTROLS.path());
        return controls != null && controls.isStrict();
    }

    /** The user and its sub-accounts. */
    List<User> family(final User user) {
        return Stream.concat(Stream.of(user), rows.list(User.class, Index.SUB_ACCOUNT.path(user.userId())).stream()).toList();
    }

    Standing standing(final User user) {
        final Account account = engine.account(user.accountId());
        if (account == null) {
            return new Standing(false, false, user.accountId(), null);
        }
        final long master = account.masterAccountId() == 0 ? account.accountId() : account.masterAccountId();
        final Row.Verification verified = rows.get(Row.Verification.class, Index.VERIFICATION.path(master));
        return new Standing(account.block() == AccountBlock.FROZEN, account.block() == AccountBlock.TRADING, master,
            level(verified == null ? 0 : verified.level()));
    }

    /** Null if it is not defined. */
    Row.Level level(final long level) {
        final Row.Level defined = rows.get(Row.Level.class, Index.LEVEL.path(level));
        return defined == null && level == 0 ? Row.Level.FIRST : defined;
    }

    boolean hasMoney(final User user) {
        return engine.extensions().hasHoldings(user.accountId()) || IntStream.rangeClosed(1, engine.assetCount())
            .anyMatch(assetId ->
            engine.available(user.accountId(), assetId) != 0 || engine.locked(user.accountId(), assetId) != 0);
    }

    String symbol(final int assetId) {
        final Asset asset = engine.asset(assetId);
        Refused.require(asset != null, RejectReason.UNKNOWN_ASSET);
        return asset.symbol();
    }

    /** An amount in coins. */
    String coins(final int assetId, final long amount) {
        return BigDecimal.valueOf(amount, engine.asset(assetId).decimals()).stripTrailingZeros().toPlainString();
    }

    /** The same for an asset that somebody holds. */
    String coins(final String symbol, final long amount) {
        return coins(IntStream.rangeClosed(1, engine.assetCount()).filter(assetId -> engine.asset(assetId) != null)
            .filter(assetId -> symbol(assetId).equals(symbol)).findFirst().orElseThrow(), amount);
    }

    boolean isReal() {
        return engine.exchangeKind() == ExchangeKind.REAL;
    }

    /** Whether a new account does. */
    boolean preventsSelfTrades() {
        return isReal();
    }

    boolean isDemo() {
        return engine.exchangeKind() == ExchangeKind.DEMO;
    }

    boolean isCrowded() {
        return rows.length() >= lengthMax() / 3 * 2;
    }

    boolean isFull() {
        return rows.length() >= lengthMax();
    }

    /** Refuses a new user while the memory is full. */
    void requireRoom() {
        Refused.require(!isFull(), Refusal.STORE_FULL);
    }

    /** Keeps the last third of the memory for users who hold little. Operators always have room. */
    void requireRoom(final User user) {
        if (user.accountId() > 0 && isCrowded()) {
            requireRoom();
            final User master = user.masterUserId() == null ? user : user(user.masterUserId());
            Refused.require(family(master).stream().mapToLong(this::length).sum() < CROWDED_SHARE, Refusal.STORE_FULL);
        }
    }

    long accountsMax() {
        return engine.limit(Limit.ACCOUNTS);
    }

    long lengthMax() {
        return accountsMax() * LENGTH_PER_ACCOUNT;
    }

    /** The memory for the ids and references of past payments, in bytes. */
    long paymentsLength() {
        return engine.usedTransferIdCount() * USED_ID_LENGTH_MAX + rows.memory(Index.REFERENCE) + rows.memory(Index.SPELLING) +
            rows.memory(Index.RECENT_REFERENCE) + rows.memory(Index.FINGERPRINTS) + rows.memory(Index.CORRECTION);
    }

    long paymentsLengthMax() {
        return engine.limit(Limit.TRANSFER_IDS) * PAYMENTS_LENGTH_PER_ID;
    }

    boolean hasRoomForPayments() {
        return paymentsLength() < paymentsLengthMax();
    }

    private long length(final Row owner) {
        return Stream.concat(Stream.of(Index.USER), OWNED.stream()).flatMap(index -> rows.from(index.path(owner.userId()), null))
            .mapToLong(entry -> Rows.lengthOf(owner, entry.getValue())).sum();
    }
}
