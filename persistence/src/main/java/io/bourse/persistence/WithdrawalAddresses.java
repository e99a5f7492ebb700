package io.bourse.persistence;

import io.bourse.persistence.jooq.enums.TransferStatus;
import io.bourse.persistence.jooq.tables.records.WithdrawalAddressesRecord;
import io.bourse.persistence.jooq.tables.records.WithdrawalLimitsRecord;
import io.bourse.persistence.jooq.tables.records.WithdrawalTargetsRecord;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.TRANSFERS;
import static io.bourse.persistence.jooq.Tables.USERS;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_ADDRESSES;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_LIMITS;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_TARGETS;

/** Withdrawal addresses of users, with a waiting period for new ones, and limits of withdrawals. */
public final class WithdrawalAddresses {
    /** Maximum number of addresses of a user. */
    public static final int ADDRESSES_MAX = 50;

    private static final Duration DAY = Duration.ofDays(1);

    private final DSLContext dsl;

    WithdrawalAddresses(final DSLContext dsl) {
        this.dsl = dsl;
    }

    /** An address of a user, valid for withdrawals from {@code usable} on. */
    public record Address(long addressId, String asset, String address, String name, Instant usable) {
    }

    /** Result of the check of a withdrawal before it is sent to the engine. The first two allow it. */
    public enum Verdict { OK, APPROVAL_NEEDED, IDEMPOTENCY_MISMATCH, UNKNOWN_ADDRESS, ADDRESS_TOO_NEW, DAILY_LIMIT }

    /**
     * Limits of an asset in minor units; null for none.
     *
     * @param perDay               maximum that one user may withdraw in 24 hours
     * @param approvalAbove        a larger withdrawal needs the approval of two operators
     * @param depositApprovalAbove a larger deposit needs two operators
     */
    public record Limit(String asset, Long perDay, Long approvalAbove, Long depositApprovalAbove) {
    }

    /** The addresses of a user. */
    public List<Address> list(final UUID userId) {
        return dsl.selectFrom(WITHDRAWAL_ADDRESSES)
            .where(WITHDRAWAL_ADDRESSES.USER_ID.eq(userId)).and(WITHDRAWAL_ADDRESSES.REMOVED.isNull())
            .orderBy(WITHDRAWAL_ADDRESSES.ADDRESS_ID).fetch(WithdrawalAddresses::address);
    }

    /** Adds an address that becomes usable after a delay; empty if the user already has {@link #ADDRESSES_MAX}. */
    public Optional<Address> add(
        final UUID userId, final String asset, final String address, final String name, final Duration delay) {
        return dsl.transactionResult(transaction -> {
            lock(transaction.dsl(), userId);
            if (transaction.dsl().fetchCount(WITHDRAWAL_ADDRESSES,
                WITHDRAWAL_ADDRESSES.USER_ID.eq(userId), WITHDRAWAL_ADDRESSES.REMOVED.isNull()) >= ADDRESSES_MAX) {
                return Optional.empty();
            }
            return Optional.of(transaction.dsl().insertInto(WITHDRAWAL_ADDRESSES)
                .set(WITHDRAWAL_ADDRESSES.USER_ID, userId)
                .set(WITHDRAWAL_ADDRESSES.ASSET, asset)
                .set(WITHDRAWAL_ADDRESSES.ADDRESS, address)
                .set(WITHDRAWAL_ADDRESSES.NAME, name)
                .set(WITHDRAWAL_ADDRESSES.USABLE, OffsetDateTime.now(ZoneOffset.UTC).plus(delay))
                .returning().fetchSingle(WithdrawalAddresses::address));
        });
    }

    /** Makes all addresses of a user unusable for at least this time. */
    public void suspend(final UUID userId, final Duration delay) {
        final OffsetDateTime usable = OffsetDateTime.now(ZoneOffset.UTC).plus(delay);
        dsl.update(WITHDRAWAL_ADDRESSES).set(WITHDRAWAL_ADDRESSES.USABLE, usable)
            .where(WITHDRAWAL_ADDRESSES.USER_ID.eq(userId)).and(WITHDRAWAL_ADDRESSES.USABLE.lt(usable)).execute();
    }

    /** Removes an address; false if the user has no such address. */
    public boolean remove(final UUID userId, final long addressId) {
        return dsl.update(WITHDRAWAL_ADDRESSES).set(WITHDRAWAL_ADDRESSES.REMOVED, DSL.currentOffsetDateTime())
            .where(WITHDRAWAL_ADDRESSES.USER_ID.eq(userId)).and(WITHDRAWAL_ADDRESSES.ADDRESS_ID.eq(addressId))
            .and(WITHDRAWAL_ADDRESSES.REMOVED.isNull()).execute() > 0;
    }

    /** Limits of all assets that have one. */
    public List<Limit> limits() {
        return dsl.selectFrom(WITHDRAWAL_LIMITS).orderBy(WITHDRAWAL_LIMITS.ASSET).fetch(WithdrawalAddresses::limit);
    }

    /** Limits of an asset. */
    public Limit limit(final String asset) {
        return limit(dsl, asset);
    }

    private static Limit limit(final DSLContext context, final String asset) {
        return context.selectFrom(WITHDRAWAL_LIMITS).where(WITHDRAWAL_LIMITS.ASSET.eq(asset)).fetchOptional()
            .map(WithdrawalAddresses::limit).orElse(new Limit(asset, null, null, null));
    }

    private static Limit limit(final WithdrawalLimitsRecord row) {
        return new Limit(row.getAsset(), row.getPerDay(), row.getApprovalAbove(), row.getDepositApprovalAbove());
    }

    /** Sets limits of an asset; what is null in {@code limit} stays as it is. */
    public void set(final Limit limit) {
        final Map<Field<?>, Object> changes = new HashMap<>();
        if (limit.perDay != null) {
            changes.put(WITHDRAWAL_LIMITS.PER_DAY, limit.perDay);
        }
        if (limit.approvalAbove != null) {
            changes.put(WITHDRAWAL_LIMITS.APPROVAL_ABOVE, limit.approvalAbove);
        }
        if (limit.depositApprovalAbove != null) {
            changes.put(WITHDRAWAL_LIMITS.DEPOSIT_APPROVAL_ABOVE, limit.depositApprovalAbove);
        }
        dsl.insertInto(WITHDRAWAL_LIMITS).set(WITHDRAWAL_LIMITS.ASSET, limit.asset).set(changes)
            .onConflict(WITHDRAWAL_LIMITS.ASSET).doUpdate().set(changes).execute();
    }

    /** The id of the address that {@link #reserve} has recorded for a withdrawal. */
    public Optional<Long> addressOf(final UUID idempotencyId) {
        return dsl.select(WITHDRAWAL_TARGETS.ADDRESS_ID).from(WITHDRAWAL_TARGETS)
            .where(WITHDRAWAL_TARGETS.IDEMPOTENCY_ID.eq(idempotencyId)).fetchOptional(WITHDRAWAL_TARGETS.ADDRESS_ID);
    }

    /**
     * Checks a withdrawal and records its address. An idempotency id counts once towards the limit. It is checked again when it
     * is repeated, because the first request may never have been executed. A withdrawal stops counting when the history
     * shows it as rejected.
     */
    public Verdict reserve(
        final UUID idempotencyId, final UUID userId, final long addressId, final String asset, final long amount) {
        return dsl.transactionResult(transaction -> {
            // Locks the user, so that concurrent withdrawals cannot exceed the daily limit.
            lock(transaction.dsl(), userId);
            final WithdrawalTargetsRecord known = transaction.dsl().selectFrom(WITHDRAWAL_TARGETS)
                .where(WITHDRAWAL_TARGETS.IDEMPOTENCY_ID.eq(idempotencyId)).forUpdate().fetchOne();
            if (known != null &&
                (known.getAmount() != amount || !known.getAsset().equals(asset) || known.getAddressId() != addressId)) {
                return Verdict.IDEMPOTENCY_MISMATCH;
            }
            final WithdrawalAddressesRecord target = transaction.dsl().selectFrom(WITHDRAWAL_ADDRESSES)
                .where(WITHDRAWAL_ADDRESSES.ADDRESS_ID.eq(addressId)).and(WITHDRAWAL_ADDRESSES.USER_ID.eq(userId))
                .and(WITHDRAWAL_ADDRESSES.ASSET.eq(asset)).and(WITHDRAWAL_ADDRESSES.REMOVED.isNull()).fetchOne();
            if (target == null) {
                return Verdict.UNKNOWN_ADDRESS;
            }
            final OffsetDateTime now = OffsetDateTime.now(ZoneOffset.UTC);
            if (target.getUsable().isAfter(now)) {
                return Verdict.ADDRESS_TOO_NEW;
            }
            final BigDecimal before = transaction.dsl().select(DSL.sum(WITHDRAWAL_TARGETS.AMOUNT)).from(WITHDRAWAL_TARGETS)
                .where(WITHDRAWAL_TARGETS.USER_ID.eq(userId)).and(WITHDRAWAL_TARGETS.ASSET.eq(asset))
                .and(WITHDRAWAL_TARGETS.REQUESTED.gt(now.minus(DAY))).and(WITHDRAWAL_TARGETS.IDEMPOTENCY_ID.ne(idempotencyId))
                .andNotExists(DSL.selectOne().from(TRANSFERS).where(
                    TRANSFERS.IDEMPOTENCY_ID.eq(WITHDRAWAL_TARGETS.IDEMPOTENCY_ID), TRANSFERS.STATUS.eq(TransferStatus.REJECTED)))
                .fetchSingle().value1();
            final BigDecimal sum = BigDecimal.valueOf(amount).add(before == null ? BigDecimal.ZERO : before);
            final Limit limit = limit(transaction.dsl(), asset);
            if (limit.perDay != null && sum.compareTo(BigDecimal.valueOf(limit.perDay)) > 0) {
                return Verdict.DAILY_LIMIT;
            }
            if (known != null) {
                known.setRequests(known.getRequests() + 1);
                known.setRequested(now);
                known.update();
                return known.getNeedsApproval() ? Verdict.APPROVAL_NEEDED : Verdict.OK;
            }
            final boolean needsApproval = limit.approvalAbove != null && amount > limit.approvalAbove;
            transaction.dsl().insertInto(WITHDRAWAL_TARGETS)
                .set(WITHDRAWAL_TARGETS.IDEMPOTENCY_ID, idempotencyId)
                .set(WITHDRAWAL_TARGETS.USER_ID, userId)
                .set(WITHDRAWAL_TARGETS.ADDRESS_ID, addressId)
                .set(WITHDRAWAL_TARGETS.ASSET, asset)
                .set(WITHDRAWAL_TARGETS.AMOUNT, amount)
                .set(WITHDRAWAL_TARGETS.NEEDS_APPROVAL, needsApproval)
                .execute();
            return needsApproval ? Verdict.APPROVAL_NEEDED : Verdict.OK;
        });
    }

    /**
     * Undoes one {@link #reserve} after a reject. The amount counts towards the limit while another request with the same id
     * may be executed.
     */
    public void release(final UUID idempotencyId) {
        final Condition target = WITHDRAWAL_TARGETS.IDEMPOTENCY_ID.eq(idempotencyId);
        dsl.transaction(transaction -> {
            transaction.dsl().update(WITHDRAWAL_TARGETS).set(WITHDRAWAL_TARGETS.REQUESTS, WITHDRAWAL_TARGETS.REQUESTS.minus(1))
                .where(target).execute();
            transaction.dsl().deleteFrom(WITHDRAWAL_TARGETS).where(target).and(WITHDRAWAL_TARGETS.REQUESTS.eq(0)).execute();
        });
    }

    private static void lock(final DSLContext transaction, final UUID userId) {
        transaction.selectOne().from(USERS).where(USERS.USER_ID.eq(userId)).forUpdate().fetch();
    }

    private static Address address(final WithdrawalAddressesRecord row) {
        return new Address(row.getAddressId(), row.getAsset(), row.getAddress(), row.getName(), row.getUsable().toInstant());
    }
}
