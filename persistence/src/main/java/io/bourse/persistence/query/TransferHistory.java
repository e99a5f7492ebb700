package io.bourse.persistence.query;

import io.bourse.accounts.data.NetworkRows.Payout;
import io.bourse.persistence.jooq.enums.TransferStatus;
import io.bourse.persistence.jooq.tables.records.TransfersRecord;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.ACCOUNTS;
import static io.bourse.persistence.jooq.Tables.ACCOUNTS_STATUS;
import static io.bourse.persistence.jooq.Tables.CORRECTIONS;
import static io.bourse.persistence.jooq.Tables.PAYOUTS;
import static io.bourse.persistence.jooq.Tables.TRANSFERS;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_ADDRESSES;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_TARGETS;
import static io.bourse.persistence.query.History.bounded;

/** Reads deposits, withdrawals and transfers. Calls block and fail like those of {@link History}. */
public final class TransferHistory {
    /** Narrows a search down. Only the members decide whether a withdrawal may be paid. */
    private static final Condition HELD = WITHDRAWAL_TARGETS.NEEDS_APPROVAL.isNotDistinctFrom(true).or(ACCOUNTS.BLOCKED)
        .orExists(DSL.selectOne().from(ACCOUNTS_STATUS).where(ACCOUNTS_STATUS.WITHDRAWALS_PAUSED.isNotNull()));

    private final DSLContext dsl;

    /**
     * A deposit, a withdrawal or a transfer to another account. {@code withdrawalId} and {@code toAccountId} are 0 if not
     * applicable. {@code userId} and {@code target}, the external address, are null unless they were queried.
     */
    public record TransferRow(
        UUID idempotencyId, long withdrawalId, long accountId, UUID userId, long toAccountId, int assetId, long amount,
        long requestedNs, String target) {
    }

    /**
     * An entry in the list of an account's deposits, withdrawals and transfers.
     *
     * @param transferId sequence number of the event that began it, plus the ids that the last restore before it skipped
     * @param isOfMargin whether the other side is the account of the futures wallets
     */
    public record TransferEntry(long transferId, String kind, String status, TransferRow transfer, boolean isOfMargin) {
    }

    TransferHistory(final DSLContext dsl) {
        this.dsl = dsl;
    }

    /** Finds the deposit, withdrawal or transfer with this idempotency id. */
    public Optional<TransferRow> find(final UUID idempotencyId) {
        return dsl.selectFrom(TRANSFERS).where(TRANSFERS.IDEMPOTENCY_ID.eq(idempotencyId)).limit(1)
            .fetchOptional(row -> transferRow(row, null, null));
    }

    /** Deposits, withdrawals and transfers from and to an account, with ids below {@code beforeId}, newest first. */
    public List<TransferEntry> newest(final long accountId, final long beforeId, final int limit) {
        final var pages = List.of(TRANSFERS.ACCOUNT_ID, TRANSFERS.TO_ACCOUNT_ID).stream().map(side -> dsl
            .select(TRANSFERS.fields()).from(TRANSFERS)
            .where(side.eq(accountId)).and(TRANSFERS.EVENT_SEQUENCE.lt(beforeId))
            .orderBy(TRANSFERS.EVENT_SEQUENCE.desc()).limit(bounded(limit))).toList();
        final var rows =
            pages.getFirst().union(pages.getLast()).orderBy(TRANSFERS.EVENT_SEQUENCE.desc()).limit(bounded(limit)).fetch();
        final Map<UUID, Long> corrections = dsl.selectFrom(CORRECTIONS)
            .where(CORRECTIONS.IDEMPOTENCY_ID.in(rows.getValues(TRANSFERS.IDEMPOTENCY_ID)))
            .fetchMap(CORRECTIONS.IDEMPOTENCY_ID, CORRECTIONS.AMOUNT);
        // That account belongs to no user.
        final Long clearingId = dsl.select(ACCOUNTS.ACCOUNT_ID).from(ACCOUNTS).where(ACCOUNTS.EXTERNAL_ID.eq(new UUID(0, 0)))
            .and(ACCOUNTS.ACCOUNT_ID.gt(0L)).fetchAny(ACCOUNTS.ACCOUNT_ID);
        return rows.map(row -> new TransferEntry(row.get(TRANSFERS.EVENT_SEQUENCE),
            switch (Long.signum(corrections.getOrDefault(row.get(TRANSFERS.IDEMPOTENCY_ID), 0L))) {
                case 0 -> row.get(TRANSFERS.KIND).getLiteral();
                case 1 -> "CORRECTION_CREDIT";
                default -> "CORRECTION_DEBIT";
            }, row.get(TRANSFERS.STATUS).getLiteral(), transferRow(row.into(TRANSFERS), null, null),
            clearingId != null &&
                (clearingId.equals(row.get(TRANSFERS.ACCOUNT_ID)) || clearingId.equals(row.get(TRANSFERS.TO_ACCOUNT_ID)))));
    }

    /** The fees of those withdrawals that go to an address, by their ids. */
    public Map<Long, Long> withdrawalFees(final List<Long> withdrawalIds) {
        return withdrawalIds.isEmpty() ? Map.of() : dsl.select(PAYOUTS.WITHDRAWAL_ID, PAYOUTS.FEE).from(PAYOUTS)
            .where(PAYOUTS.WITHDRAWAL_ID.in(withdrawalIds)).fetchMap(PAYOUTS.WITHDRAWAL_ID, PAYOUTS.FEE);
    }

    /** The fees of an account's withdrawals that were settled in a period, by asset id. The end is exclusive. */
    public Map<Integer, BigDecimal> withdrawalFees(final long accountId, final long fromNs, final long toNs) {
        return dsl.select(TRANSFERS.ASSET_ID, DSL.sum(PAYOUTS.FEE)).from(PAYOUTS)
            .join(TRANSFERS).on(TRANSFERS.WITHDRAWAL_ID.eq(PAYOUTS.WITHDRAWAL_ID))
            .where(PAYOUTS.ACCOUNT_ID.eq(accountId), TRANSFERS.STATUS.eq(TransferStatus.SETTLED))
            .and(TRANSFERS.FINISHED_NS.ge(fromNs)).and(TRANSFERS.FINISHED_NS.lt(toNs))
            .groupBy(TRANSFERS.ASSET_ID).fetchMap(TRANSFERS.ASSET_ID, row -> row.value2());
    }

    /**
     * Withdrawals that are neither settled nor rejected, with ids above {@code afterWithdrawalId}, oldest first.
     *
     * @param isHeld true for those that need approval, are paused or whose account is blocked, false for those that may be paid
     */
    public List<TransferRow> pendingWithdrawals(final long afterWithdrawalId, final int limit, final boolean isHeld) {
        // A customer can cancel a bank withdrawal until it is exported, so no custodian may pay it from this list.
        final Condition isByBank = DSL.exists(DSL.selectOne().from(PAYOUTS)
            .where(PAYOUTS.WITHDRAWAL_ID.eq(TRANSFERS.WITHDRAWAL_ID), PAYOUTS.NETWORK.eq(Payout.BANK)));
        return pendingWithdrawals(TRANSFERS.WITHDRAWAL_ID.gt(afterWithdrawalId)
            .and(isHeld ? HELD : HELD.not().and(WITHDRAWAL_ADDRESSES.NETWORK.isNull()).andNot(isByBank)), limit);
    }

    /**
     * The withdrawals that may be paid and of which the custodian's wallet service has to be told now, oldest first. A first
     * report is due at once, also if the cluster's clock is ahead of this one.
     */
    public List<TransferRow> unreportedWithdrawals(final int limit) {
        final Condition isFirst = WITHDRAWAL_TARGETS.NEXT_REPORT.isNotNull().and(WITHDRAWAL_TARGETS.REPORT_ATTEMPTS.eq(0));
        return pendingWithdrawals(
            HELD.not().and(isFirst.or(WITHDRAWAL_TARGETS.NEXT_REPORT.le(OffsetDateTime.now(ZoneOffset.UTC)))), limit);
    }

    /** The oldest withdrawal that may be paid and that the custodian's wallet service has not confirmed. */
    public Optional<TransferRow> oldestUnreportedWithdrawal() {
        return pendingWithdrawals(HELD.not().and(WITHDRAWAL_TARGETS.NEXT_REPORT.isNotNull()), 1).stream().findFirst();
    }

    private List<TransferRow> pendingWithdrawals(final Condition wanted, final int limit) {
        return dsl.select()
            .from(TRANSFERS)
            .join(ACCOUNTS).on(ACCOUNTS.ACCOUNT_ID.eq(TRANSFERS.ACCOUNT_ID))
            .leftJoin(WITHDRAWAL_TARGETS).on(WITHDRAWAL_TARGETS.WITHDRAWAL_ID.eq(TRANSFERS.WITHDRAWAL_ID))
            .leftJoin(WITHDRAWAL_ADDRESSES).on(WITHDRAWAL_ADDRESSES.ADDRESS_ID.eq(WITHDRAWAL_TARGETS.ADDRESS_ID))
            .where(TRANSFERS.STATUS.eq(TransferStatus.PENDING))
            .and(wanted)
            .orderBy(TRANSFERS.WITHDRAWAL_ID)
            .limit(bounded(limit))
            .fetch(row -> transferRow(
                row.into(TRANSFERS), row.get(ACCOUNTS.EXTERNAL_ID), row.get(WITHDRAWAL_ADDRESSES.ADDRESS)));
    }

    static TransferRow transferRow(final TransfersRecord row, final UUID userId, final String target) {
        return new TransferRow(
            row.getIdempotencyId(), row.getWithdrawalId() == null ? 0 : row.getWithdrawalId(), row.getAccountId(), userId,
            row.getToAccountId() == null ? 0 : row.getToAccountId(), row.getAssetId(), row.getAmount(), row.getRequestedNs(),
            target);
    }
}
