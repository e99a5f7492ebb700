package io.bourse.persistence.query;

import io.bourse.accounts.data.Row;
import io.bourse.persistence.database.AccountTable;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.Table;
import org.jooq.impl.DSL;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import static io.bourse.persistence.jooq.Tables.DEPOSITS;
import static io.bourse.persistence.jooq.Tables.PAYOUTS;

/** Deposits and withdrawals on networks. Calls block and fail like those of {@link History}. */
public final class WalletHistory {
    private final DSLContext dsl;

    /**
     * Which rows of an account are wanted, newest first.
     *
     * @param asset    null for all
     * @param statuses empty for all
     * @param from     inclusive
     * @param before   exclusive
     */
    public record Query(long accountId, String asset, List<String> statuses, Instant from, Instant before, int offset,
        int limit) {
    }

    /** A batch of bank withdrawals. A null name stands for those that wait for one. */
    public record BankBatch(String asset, String name) {
    }

    WalletHistory(final DSLContext dsl) {
        this.dsl = dsl;
    }

    public List<Row.Deposit> deposits(final Query query) {
        return dsl.selectFrom(DEPOSITS).where(wanted(query, DEPOSITS, DEPOSITS.SEEN))
            .orderBy(DEPOSITS.SEEN.desc(), DEPOSITS.REFERENCE).offset(query.offset).limit(query.limit)
            .fetch(row -> AccountTable.read(Row.Deposit.class, row));
    }

    public List<Row.Payout> payouts(final Query query) {
        return dsl.selectFrom(PAYOUTS).where(wanted(query, PAYOUTS, PAYOUTS.REQUESTED))
            .orderBy(PAYOUTS.WITHDRAWAL_ID.desc()).offset(query.offset).limit(query.limit)
            .fetch(row -> AccountTable.read(Row.Payout.class, row));
    }

    /** Of all users: the oldest deposits that wait or were reversed. */
    public List<Row.Deposit> openDeposits(final int limit) {
        return dsl.selectFrom(DEPOSITS).where("status in ('PENDING', 'HELD', 'REVERSED')").orderBy(DEPOSITS.SEEN).limit(limit)
            .fetch(row -> AccountTable.read(Row.Deposit.class, row));
    }

    /** Of all users: the oldest payouts that have not ended, or the newest that have. */
    public List<Row.Payout> payouts(final boolean areOpen, final int limit) {
        return dsl.selectFrom(PAYOUTS).where("status " + (areOpen ? "not in" : "in") + " ('SETTLED', 'REJECTED')")
            .orderBy(areOpen ? PAYOUTS.WITHDRAWAL_ID.asc() : PAYOUTS.WITHDRAWAL_ID.desc()).limit(limit)
            .fetch(row -> AccountTable.read(Row.Payout.class, row));
    }

    /** The batches with open withdrawals, oldest first. */
    public List<BankBatch> bankBatches(final int limit) {
        return dsl.select(PAYOUTS.ASSET, PAYOUTS.SLOT).from(PAYOUTS)
            .where("status in ('WAITING', 'PAYING')").and(PAYOUTS.NETWORK.eq(Row.Payout.BANK))
            .groupBy(PAYOUTS.ASSET, PAYOUTS.SLOT).orderBy(DSL.min(PAYOUTS.WITHDRAWAL_ID)).limit(limit)
            .fetch(Records.mapping(BankBatch::new));
    }

    /** The payouts of those withdrawals that have one. */
    public Map<Long, Row.Payout> payoutsById(final Collection<Long> withdrawalIds) {
        return withdrawalIds.isEmpty() ? Map.of() : dsl.selectFrom(PAYOUTS).where(PAYOUTS.WITHDRAWAL_ID.in(withdrawalIds))
            .fetchMap(PAYOUTS.WITHDRAWAL_ID, row -> AccountTable.read(Row.Payout.class, row));
    }

    /** The payouts whose newest or final transaction this is. */
    public List<Row.Payout> payoutsOf(final String network, final String transactionId) {
        return dsl.selectFrom(PAYOUTS).where(PAYOUTS.TRANSACTION_ID.eq(transactionId), PAYOUTS.NETWORK.eq(network))
            .limit(History.LIMIT_MAX).fetch(row -> AccountTable.read(Row.Payout.class, row));
    }

    private static Condition wanted(final Query query, final Table<?> table, final Field<OffsetDateTime> time) {
        return table.field(DEPOSITS.ACCOUNT_ID.getName(), Long.class).eq(query.accountId)
            .and(query.asset == null ? DSL.noCondition() : table.field(DEPOSITS.ASSET.getName(), String.class).eq(query.asset))
            .and(query.statuses.isEmpty() ? DSL.noCondition() : table.field(DEPOSITS.STATUS.getName()).in(query.statuses))
            .and(time.ge(query.from.atOffset(ZoneOffset.UTC))).and(time.lt(query.before.atOffset(ZoneOffset.UTC)));
    }
}
