package io.bourse.persistence.query;

import org.jooq.DSLContext;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.BALANCES;
import static io.bourse.persistence.jooq.Tables.TRANSFERS;

/** Balances and payments of many users at once, for the review of a file. Calls block and fail like those of {@link History}. */
public final class Holdings {
    private final DSLContext dsl;

    /** Names a balance. */
    public record Key(long accountId, int assetId) {
    }

    Holdings(final DSLContext dsl) {
        this.dsl = dsl;
    }

    /** The amounts of those payments that were made, by their idempotency ids. */
    public Map<UUID, Long> payments(final Collection<UUID> ids) {
        return dsl.selectDistinct(TRANSFERS.IDEMPOTENCY_ID, TRANSFERS.AMOUNT).from(TRANSFERS)
            .where(TRANSFERS.IDEMPOTENCY_ID.in(ids)).fetchMap(TRANSFERS.IDEMPOTENCY_ID, TRANSFERS.AMOUNT);
    }

    /** The available amounts of accounts. */
    public Map<Key, Long> available(final Collection<Long> accountIds) {
        return dsl.selectFrom(BALANCES).where(BALANCES.ACCOUNT_ID.in(accountIds))
            .fetchMap(row -> new Key(row.getAccountId(), row.getAssetId()), row -> row.getAvailable());
    }

    /** Those of the accounts that have any money. */
    public Set<Long> funded(final Collection<Long> accountIds) {
        return dsl.selectFrom(BALANCES).where(BALANCES.ACCOUNT_ID.in(accountIds))
            .and(BALANCES.AVAILABLE.ne(0L).or(BALANCES.LOCKED.ne(0L))).fetchSet(BALANCES.ACCOUNT_ID);
    }
}
