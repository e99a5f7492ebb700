package io.bourse.persistence.query;

import com.zaxxer.hikari.HikariDataSource;
import io.bourse.accounts.data.Row;
import io.bourse.persistence.database.AccountTable;
import io.bourse.persistence.database.Postgres;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record;
import org.jooq.impl.DSL;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.ACCOUNTS;
import static io.bourse.persistence.jooq.Tables.API_KEYS;
import static io.bourse.persistence.jooq.Tables.AUDIT_LOG;
import static io.bourse.persistence.jooq.Tables.AUDIT_OUTCOMES;
import static io.bourse.persistence.jooq.Tables.CORRECTIONS;
import static io.bourse.persistence.jooq.Tables.FEE_RATES;
import static io.bourse.persistence.jooq.Tables.INSTRUMENTS;
import static io.bourse.persistence.jooq.Tables.SESSIONS;
import static io.bourse.persistence.jooq.Tables.TRANSFERS;
import static io.bourse.persistence.jooq.Tables.USERS;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_APPROVALS;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_TARGETS;

/**
 * Queries across users and markets, and of what members no longer hold. Nothing that they return decides about money or access.
 * Calls block and fail like those of {@link History}.
 */
public final class Overview implements AutoCloseable {
    /** Maximum number of entries of the audit log per call. */
    public static final int ENTRIES_MAX = 1_000;

    private static final int CONNECTIONS_MAX = 4;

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
     * @param search the start of a name, or a whole user id, account id or API key; null for all
     */
    public List<Person> traders(final String search, final long beforeAccountId, final int limit) {
        return dsl.select().from(USERS).leftJoin(ACCOUNTS).on(ACCOUNTS.ACCOUNT_ID.eq(USERS.ACCOUNT_ID))
            .where(USERS.ACCOUNT_ID.gt(DSL.inline(0L))).and(USERS.ACCOUNT_ID.lt(beforeAccountId))
            .and(search == null ? DSL.noCondition() : matches(search))
            .orderBy(USERS.ACCOUNT_ID.desc()).limit(limit).fetch(Overview::person);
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
     */
    public List<Audited> audit(final long beforeEntryId, final UUID userId, final String subject, final int limit) {
        return dsl.select().from(AUDIT_LOG)
            .leftJoin(AUDIT_OUTCOMES).on(AUDIT_OUTCOMES.ENTRY_ID.eq(AUDIT_LOG.ENTRY_ID))
            .where(AUDIT_LOG.ENTRY_ID.lt(beforeEntryId))
            .and(userId == null ? DSL.noCondition() : AUDIT_LOG.USER_ID.eq(userId))
            .and(subject == null ? DSL.noCondition() : AUDIT_LOG.SUBJECT.eq(subject))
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

    private Condition matches(final String search) {
        final boolean isUserId = search.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
        return USERS.USERNAME_KEY.startsWith(Row.User.keyOf(search))
            .or(USERS.USER_ID.eq(dsl.select(API_KEYS.USER_ID).from(API_KEYS).where(API_KEYS.API_KEY.eq(search))))
            .or(search.matches("[0-9]{1,18}") ? USERS.ACCOUNT_ID.eq(Long.parseLong(search)) : DSL.noCondition())
            .or(isUserId ? USERS.USER_ID.eq(UUID.fromString(search)) : DSL.noCondition());
    }
}
