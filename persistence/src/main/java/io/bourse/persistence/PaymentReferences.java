package io.bourse.persistence;

import org.jooq.DSLContext;
import org.jooq.impl.DSL;

import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.PAYMENT_REFERENCES;
import static io.bourse.persistence.jooq.Tables.TRANSFERS;

/**
 * Assigns each reference of a payment to one account. The engine executes an id once per account, so the payment is executed
 * once in the whole exchange, even if several gateways receive it while the history is behind.
 */
public final class PaymentReferences {
    private final DSLContext dsl;

    PaymentReferences(final DSLContext dsl) {
        this.dsl = dsl;
    }

    /**
     * Assigns an id to an account, unless it has one. The assignment is permanent: even if this payment fails, another request
     * with the id may still be on its way to the engine.
     *
     * @return whether the id belongs to this account
     */
    public boolean claim(final UUID idempotencyId, final long accountId) {
        // The history has payments that this table lacks: those from before an upgrade, or from after a restored backup.
        final var payee = dsl.select(DSL.coalesce(TRANSFERS.TO_ACCOUNT_ID, TRANSFERS.ACCOUNT_ID)).from(TRANSFERS)
            .where(TRANSFERS.IDEMPOTENCY_ID.eq(idempotencyId)).limit(1);
        dsl.insertInto(PAYMENT_REFERENCES)
            .set(PAYMENT_REFERENCES.IDEMPOTENCY_ID, idempotencyId)
            .set(PAYMENT_REFERENCES.ACCOUNT_ID, DSL.coalesce(DSL.field(payee), accountId))
            .onConflictDoNothing().execute();
        return dsl.fetchExists(PAYMENT_REFERENCES,
            PAYMENT_REFERENCES.IDEMPOTENCY_ID.eq(idempotencyId).and(PAYMENT_REFERENCES.ACCOUNT_ID.eq(accountId)));
    }
}
