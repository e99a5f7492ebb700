package io.bourse.persistence.write;

import io.bourse.persistence.database.Layout;
import io.bourse.schema.BalanceCause;
import org.jooq.DSLContext;

import java.util.HashMap;
import java.util.Map;

import static io.bourse.persistence.jooq.Tables.BALANCES;

/**
 * The assets that the exchange holds outside for its customers, in wallets and at banks. Deposits and settled withdrawals
 * are entered here with the opposite sign, so that all ledger entries add up to zero. The engine does not know this
 * account.
 */
final class Custody {
    private final Map<Integer, Long> balances = new HashMap<>();

    /** Loads the stored balances. */
    void load(final DSLContext dsl) {
        balances.clear();
        dsl.select(BALANCES.ASSET_ID, BALANCES.AVAILABLE).from(BALANCES).where(BALANCES.ACCOUNT_ID.eq(Layout.CUSTODY_ACCOUNT_ID))
            .forEach(row -> balances.put(row.value1(), row.value2()));
    }

    /** Whether the cause changes the assets held outside. */
    static boolean isConcerned(final BalanceCause cause) {
        return cause == BalanceCause.DEPOSIT || cause == BalanceCause.WITHDRAWAL_SETTLED;
    }

    /** Adds to the balance of an asset and returns the new balance. */
    long add(final int assetId, final long delta) {
        return balances.merge(assetId, delta, Long::sum);
    }
}
