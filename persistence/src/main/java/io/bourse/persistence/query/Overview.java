package io.bourse.persistence.query;

import com.zaxxer.hikari.HikariDataSource;
import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.persistence.database.AccountTable;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.jooq.Routines;
import io.bourse.persistence.jooq.enums.TransferKind;
import io.bourse.persistence.query.TransferHistory.TransferRow;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record;
import org.jooq.Record1;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.impl.DSL;

import java.text.Normalizer;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.ACCOUNTS;
import static io.bourse.persistence.jooq.Tables.API_KEYS;
import static io.bourse.persistence.jooq.Tables.ASSETS;
import static io.bourse.persistence.jooq.Tables.AUDIT_LOG;
import static io.bourse.persistence.jooq.Tables.AUDIT_OUTCOMES;
import static io.bourse.persistence.jooq.Tables.CORRECTIONS;
import static io.bourse.persistence.jooq.Tables.DEPOSITS;
import static io.bourse.persistence.jooq.Tables.DEPOSIT_ADDRESSES;
import static io.bourse.persistence.jooq.Tables.FEE_RATES;
import static io.bourse.persistence.jooq.Tables.INSTRUMENTS;
import static io.bourse.persistence.jooq.Tables.MAILBOXES;
import static io.bourse.persistence.jooq.Tables.PAYOUTS;
import static io.bourse.persistence.jooq.Tables.SESSIONS;
import static io.bourse.persistence.jooq.Tables.TRANSFERS;
import static io.bourse.persistence.jooq.Tables.USERS;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_ADDRESSES;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_APPROVALS;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_TARGETS;

/**
 * Queries across users and markets, and of what members no longer hold. Nothing that they return decides about money or access.
 * Calls block and fail like those of {@link History}.
 */
public final class Overview implements AutoCloseable {
    /** Maximum number of entries of the audit log per call. */
    public static final int ENTRIES_MAX = 1_000;

    /** The size of its pool. */
    public static final int CONNECTIONS_MAX = 4;
    /** Text has no index, so a search of the audit log reads only so many entries. */
    private static final int SEARCHED_ENTRIES_MAX = 100_000;
    private static final int SEARCHED_USERS_MAX = 20;
    private static final int SIGN_UPS_MAX = 10_000;
    /** Inline, as in the index of the account ids. */
    private static final Condition HAS_ACCOUNT = USERS.ACCOUNT_ID.gt(DSL.inline(0L));

    private final HikariDataSource pool;
    private final DSLContext dsl;

    /** Does not connect yet. */
    public Overview(final Postgres postgres) {
        pool = postgres.pool("bourse-overview", CONNECTIONS_MAX);
        dsl = Postgres.dsl(pool);
    }

    /** A user, and whether its account is frozen or only blocked from trading. */
    public record Person(UUID userId, String username, long accountId, boolean blocked, boolean tradingBlocked) {
    }

    /** The number of customers with money in the futures of an asset, that money, and the accounts that have the most. */
    public record FuturesHolders(int count, long balance, Map<Long, Long> largestByAccountId) {
    }

    /** A session with its user. */
    public record LogIn(Person person, Row.Session session) {
    }

    /** An entry of the audit log; {@code outcome} is null if it is unknown. */
    public record Audited(Row.AuditEntry entry, Row.AuditOutcome outcome) {
    }

    /** Fees of a tier in a market, in parts per million. */
    public record FeeTier(String symbol, int tier, int makerFeePpm, int takerFeePpm) {
    }

    /**
     * Traders with an account id below {@code beforeAccountId}, newest first.
     *
     * @param search the start of a name or email address, or a whole user id, account id, order id, API key, address or
     *               transaction id; null for all
     */
    public List<Person> traders(final String search, final long beforeAccountId, final int limit) {
        return dsl.select().from(USERS).leftJoin(ACCOUNTS).on(ACCOUNTS.ACCOUNT_ID.eq(USERS.ACCOUNT_ID))
            .where(HAS_ACCOUNT).and(USERS.ACCOUNT_ID.lt(beforeAccountId))
            .and(search == null ? DSL.noCondition() : matches(search))
            .orderBy(USERS.ACCOUNT_ID.desc()).limit(limit).fetch(Overview::person);
    }

    /** The number of customers among the newest accounts who have come since a time. */
    public int signUpsSince(final Instant time) {
        final Table<?> newest = dsl.select(USERS.CREATED).from(USERS).where(HAS_ACCOUNT, USERS.MASTER_USER_ID.isNull())
            .orderBy(USERS.ACCOUNT_ID.desc()).limit(SIGN_UPS_MAX).asTable();
        return dsl.fetchCount(newest, newest.field(USERS.CREATED).ge(time.atOffset(ZoneOffset.UTC)));
    }

    /** The open sessions of all users, newest first. */
    public List<LogIn> logIns(final int limit) {
        final OffsetDateTime now = OffsetDateTime.now(ZoneOffset.UTC);
        return dsl.select().from(SESSIONS)
            .join(USERS).on(USERS.USER_ID.eq(SESSIONS.USER_ID))
            .leftJoin(ACCOUNTS).on(ACCOUNTS.ACCOUNT_ID.eq(USERS.ACCOUNT_ID))
            .where(SESSIONS.OPENED.gt(now.minus(Row.Session.LIFE)), SESSIONS.USED.gt(now.minus(Row.Session.IDLE)))
            .orderBy(SESSIONS.OPENED.desc()).limit(limit)
            .fetch(row -> new LogIn(person(row), AccountTable.read(Row.Session.class, row)));
    }

    /**
     * Entries of the audit log, newest first.
     *
     * @param beforeEntryId Long.MAX_VALUE to begin with the newest
     * @param userId        originator; null for all
     * @param subject       null for all
     * @param search        a customer as in {@link #traders}, or text in an entry; null for all
     */
    public List<Audited> audit(
        final long beforeEntryId, final UUID userId, final String subject, final String search, final int limit) {
        return dsl.select().from(AUDIT_LOG)
            .leftJoin(AUDIT_OUTCOMES).on(AUDIT_OUTCOMES.ENTRY_ID.eq(AUDIT_LOG.ENTRY_ID))
            .where(AUDIT_LOG.ENTRY_ID.lt(beforeEntryId))
            .and(userId == null ? DSL.noCondition() : AUDIT_LOG.USER_ID.eq(userId))
            .and(subject == null ? DSL.noCondition() : AUDIT_LOG.SUBJECT.eq(subject))
            .and(search == null ? DSL.noCondition() : mentions(search, beforeEntryId))
            .orderBy(AUDIT_LOG.ENTRY_ID.desc()).limit(Math.clamp(limit, 0, ENTRIES_MAX))
            .fetch(row -> new Audited(AccountTable.read(Row.AuditEntry.class, row),
                row.get(AUDIT_OUTCOMES.OUTCOME) == null ? null : AccountTable.read(Row.AuditOutcome.class, row)));
    }

    /** The corrections that were proposed before a time, newest first, each with the id of its user. */
    public List<Map.Entry<UUID, Row.Correction>> corrections(final Instant before, final int limit) {
        return dsl.select().from(CORRECTIONS).join(ACCOUNTS).on(ACCOUNTS.ACCOUNT_ID.eq(CORRECTIONS.ACCOUNT_ID))
            .where(CORRECTIONS.PROPOSED.lt(before.atOffset(ZoneOffset.UTC))).orderBy(CORRECTIONS.PROPOSED.desc()).limit(limit)
            .fetch(row -> Map.entry(row.get(ACCOUNTS.EXTERNAL_ID), AccountTable.read(Row.Correction.class, row)));
    }

    /** Deposits and withdrawals on networks. */
    public WalletHistory wallets() {
        return new WalletHistory(dsl);
    }

    /** Balances and payments of many users at once. */
    public Holdings holdings() {
        return new Holdings(dsl);
    }

    /** Statements, revenue and liabilities. */
    public Reports reports() {
        return new Reports(dsl);
    }

    /** Users by the ids of their accounts. */
    public Map<Long, Person> people(final Collection<Long> accountIds) {
        return dsl.select().from(USERS).join(ACCOUNTS).on(ACCOUNTS.ACCOUNT_ID.eq(USERS.ACCOUNT_ID))
            .where(HAS_ACCOUNT, USERS.ACCOUNT_ID.in(accountIds)).fetchMap(USERS.ACCOUNT_ID, Overview::person);
    }

    /** The money includes isolated wallets, but no unrealised profit. The largest comes first. */
    public FuturesHolders futuresHolders(final int assetId, final int limit) {
        final var rows = dsl.resultQuery("""
            select account_id, sum(balance)::bigint, count(*) over (), (sum(sum(balance)) over ())::bigint
            from (select account_id, balance from futures_wallets where asset_id = {0} union all
                select account_id, isolated_balance from positions join instruments using (instrument_id)
                where quote_asset_id = {0}) money
            where account_id in (select account_id from users)
            group by account_id having sum(balance) > 0 order by 2 desc, 1 limit {1}""", DSL.val(assetId), DSL.val(limit))
            .fetch();
        return rows.isEmpty() ? new FuturesHolders(0, 0, Map.of()) :
            new FuturesHolders(rows.getFirst().get(2, Integer.class), rows.getFirst().get(3, Long.class),
                rows.intoMap(row -> row.get(0, Long.class), row -> row.get(1, Long.class)));
    }

    /** Users by the ids of their withdrawals. */
    public Map<Long, Person> ownersOfWithdrawals(final Collection<Long> withdrawalIds) {
        return dsl.select().from(TRANSFERS).join(ACCOUNTS).on(ACCOUNTS.ACCOUNT_ID.eq(TRANSFERS.ACCOUNT_ID))
            .join(USERS).on(USERS.USER_ID.eq(ACCOUNTS.EXTERNAL_ID))
            .where(TRANSFERS.WITHDRAWAL_ID.in(withdrawalIds)).fetchMap(TRANSFERS.WITHDRAWAL_ID, Overview::person);
    }

    /** PENDING, SETTLED or REJECTED. */
    public Optional<String> statusOfWithdrawal(final long withdrawalId) {
        return dsl.select(TRANSFERS.STATUS).from(TRANSFERS).where(TRANSFERS.WITHDRAWAL_ID.eq(withdrawalId))
            .fetchOptional(row -> row.value1().getLiteral());
    }

    /** All assets. */
    public List<Asset> assets() {
        return dsl.selectFrom(ASSETS).fetch(row -> new Asset(row.getAssetId(), row.getSymbol(), row.getDecimals()));
    }

    /** The account of an order. */
    public Optional<Long> accountOfOrder(final long orderId) {
        return Optional.ofNullable(Routines.accountOfOrder(dsl.configuration(), orderId));
    }

    /** The newest deposits of all users that were credited, from a network or by an operator. */
    public List<TransferRow> credits(final int limit) {
        return dsl.selectFrom(TRANSFERS).where(TRANSFERS.KIND.eq(TransferKind.DEPOSIT)).orderBy(TRANSFERS.EVENT_SEQUENCE.desc())
            .limit(limit).fetch(row -> TransferHistory.transferRow(row, null, null));
    }

    /** The id of the address of a withdrawal; 0 if it has none. */
    public long addressOf(final UUID idempotencyId) {
        return dsl.select(WITHDRAWAL_TARGETS.ADDRESS_ID).from(WITHDRAWAL_TARGETS)
            .where(WITHDRAWAL_TARGETS.IDEMPOTENCY_ID.eq(idempotencyId)).fetchOptional(WITHDRAWAL_TARGETS.ADDRESS_ID).orElse(0L);
    }

    /** Usernames by id; null for a user without one. */
    public Map<UUID, String> usernames(final List<UUID> userIds) {
        return dsl.select(USERS.USER_ID, USERS.USERNAME).from(USERS).where(USERS.USER_ID.in(userIds))
            .fetchMap(USERS.USER_ID, USERS.USERNAME);
    }

    /** Names, else ids, of the operators who have approved withdrawals, by withdrawal id. */
    public Map<Long, List<String>> approvers(final List<Long> withdrawalIds) {
        return dsl.select(TRANSFERS.WITHDRAWAL_ID, DSL.coalesce(USERS.USERNAME, USERS.USER_ID.cast(String.class))).from(TRANSFERS)
            .join(WITHDRAWAL_APPROVALS).on(WITHDRAWAL_APPROVALS.IDEMPOTENCY_ID.eq(TRANSFERS.IDEMPOTENCY_ID))
            .join(USERS).on(USERS.USER_ID.eq(WITHDRAWAL_APPROVALS.USER_ID))
            .where(TRANSFERS.WITHDRAWAL_ID.in(withdrawalIds)).orderBy(WITHDRAWAL_APPROVALS.APPROVED)
            .fetchGroups(TRANSFERS.WITHDRAWAL_ID, row -> row.value2());
    }

    /** The tiers above 0 whose fees were set. */
    public List<FeeTier> feeTiers() {
        return dsl.select(INSTRUMENTS.SYMBOL, FEE_RATES.FEE_TIER, FEE_RATES.MAKER_FEE_PPM, FEE_RATES.TAKER_FEE_PPM)
            .from(FEE_RATES).join(INSTRUMENTS).on(INSTRUMENTS.INSTRUMENT_ID.eq(FEE_RATES.INSTRUMENT_ID))
            .where(FEE_RATES.FEE_TIER.gt(0)).orderBy(FEE_RATES.INSTRUMENT_ID, FEE_RATES.FEE_TIER)
            .fetch(row -> new FeeTier(row.value1(), row.value2(), row.value3(), row.value4()));
    }

    @Override
    public void close() {
        pool.close();
    }

    private static Person person(final Record row) {
        return new Person(row.get(USERS.USER_ID), row.get(USERS.USERNAME), row.get(USERS.ACCOUNT_ID),
            Boolean.TRUE.equals(row.get(ACCOUNTS.BLOCKED)), Boolean.TRUE.equals(row.get(ACCOUNTS.TRADING_BLOCKED)));
    }

    private Condition mentions(final String search, final long beforeEntryId) {
        final long oldestId = dsl.select(AUDIT_LOG.ENTRY_ID).from(AUDIT_LOG).where(AUDIT_LOG.ENTRY_ID.lt(beforeEntryId))
            .orderBy(AUDIT_LOG.ENTRY_ID.desc()).offset(SEARCHED_ENTRIES_MAX).limit(1)
            .fetchOptional(AUDIT_LOG.ENTRY_ID).orElse(0L);
        final var users = dsl.selectFrom(USERS).where(matches(search)).limit(SEARCHED_USERS_MAX).fetch();
        users.addAll(dsl.fetch(USERS, USERS.USERNAME_KEY.eq("operator:" + Row.User.keyOf(search))));
        return AUDIT_LOG.ENTRY_ID.gt(oldestId).and(AuditSearch.concerns(users).or(
            DSL.function("concat_ws", String.class, DSL.inline(" "), AUDIT_LOG.ACTION, AUDIT_LOG.SUBJECT, AUDIT_LOG.ADDRESS,
                AUDIT_LOG.REQUEST, AUDIT_OUTCOMES.OUTCOME).containsIgnoreCase(search)));
    }

    /** Each kind of text has its own index, which one condition with "or" would not use. */
    private Condition matches(final String search) {
        final String lower = search.toLowerCase(Locale.ROOT);
        final List<Select<Record1<UUID>>> found = new ArrayList<>(List.of(
            DSL.select(USERS.USER_ID).from(USERS).where(USERS.USERNAME_KEY.like(
                DSL.inline(DSL.escape(Row.User.keyOf(search), '\\') + "%"))),
            DSL.select(MAILBOXES.USER_ID).from(MAILBOXES)
                .where(DSL.lower(MAILBOXES.ADDRESS).like(DSL.inline(DSL.escape(lower, '\\') + "%"))),
            DSL.select(API_KEYS.USER_ID).from(API_KEYS).where(API_KEYS.API_KEY.eq(search)),
            DSL.select(DEPOSIT_ADDRESSES.USER_ID).from(DEPOSIT_ADDRESSES).where(DSL.lower(DEPOSIT_ADDRESSES.ADDRESS).eq(lower)),
            DSL.select(WITHDRAWAL_ADDRESSES.USER_ID).from(WITHDRAWAL_ADDRESSES)
                .where(DSL.lower(WITHDRAWAL_ADDRESSES.ADDRESS).in(spellings(lower))),
            owners(DEPOSITS.ACCOUNT_ID, DEPOSITS.TRANSACTION_ID.in(search, lower)),
            owners(PAYOUTS.ACCOUNT_ID, PAYOUTS.TRANSACTION_ID.in(search, lower))));
        if (search.matches("[0-9]{1,18}")) {
            found.add(owners(USERS.ACCOUNT_ID, USERS.ACCOUNT_ID.eq(Long.parseLong(search)).and(HAS_ACCOUNT)));
            found.add(DSL.select(ACCOUNTS.EXTERNAL_ID).from(ACCOUNTS)
                .where(ACCOUNTS.ACCOUNT_ID.eq(DSL.select(Routines.accountOfOrder(Long.parseLong(search))))));
        }
        if (search.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            found.add(DSL.select(DSL.val(UUID.fromString(search))));
        }
        return USERS.USER_ID.in(found.stream().reduce(Select::unionAll).orElseThrow());
    }

    /** An address as it is typed, and for an IBAN also without separators and in groups of four. */
    private static List<String> spellings(final String address) {
        final String plain =
            Normalizer.normalize(address, Normalizer.Form.NFKC).replaceAll("[^\\p{L}\\p{N}]", "").replaceFirst("^iban", "");
        return Iban.hasForm(plain) ? List.of(address, plain, plain.replaceAll("(.{4})(?=.)", "$1 ")) : List.of(address);
    }

    private static Select<Record1<UUID>> owners(final TableField<?, Long> accountId, final Condition wanted) {
        return DSL.select(ACCOUNTS.EXTERNAL_ID).from(accountId.getTable()).join(ACCOUNTS).on(ACCOUNTS.ACCOUNT_ID.eq(accountId))
            .where(wanted);
    }
}
