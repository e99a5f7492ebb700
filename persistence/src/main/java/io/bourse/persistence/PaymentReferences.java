package io.bourse.persistence;

import io.bourse.persistence.jooq.Routines;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;

import java.util.List;
import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.DEPOSIT_APPROVALS;
import static io.bourse.persistence.jooq.Tables.PAYMENT_REFERENCES;
import static io.bourse.persistence.jooq.Tables.PAYMENT_SPELLINGS;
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
     * The spelling in which a reference is accepted. Of all references that differ only in blanks, invisible characters, dashes,
     * width or capitals, that is the first one. The choice is permanent, like that of {@link #claim}.
     *
     * @param idempotencyId of the reference as it is spelled here
     */
    public String spelling(final String kind, final String asset, final String reference, final UUID idempotencyId) {
        final Field<String> plain = Routines.plainReference(DSL.val(reference));
        dsl.insertInto(PAYMENT_SPELLINGS)
            .set(PAYMENT_SPELLINGS.KIND, kind)
            .set(PAYMENT_SPELLINGS.ASSET, asset)
            .set(PAYMENT_SPELLINGS.PLAIN, plain)
            .set(PAYMENT_SPELLINGS.REFERENCE, reference)
            .onConflictDoNothing().execute();
        final String first = dsl.select(PAYMENT_SPELLINGS.REFERENCE).from(PAYMENT_SPELLINGS)
            .where(PAYMENT_SPELLINGS.KIND.eq(kind), PAYMENT_SPELLINGS.ASSET.eq(asset), PAYMENT_SPELLINGS.PLAIN.eq(plain))
            .fetchSingle(PAYMENT_SPELLINGS.REFERENCE);
        // Release 0.8.0 paid every spelling. Each of these payments can still be repeated.
        return first.equals(reference) || dsl.fetchExists(TRANSFERS, TRANSFERS.IDEMPOTENCY_ID.eq(idempotencyId))
            ? reference : first;
    }

    /**
     * Records that an operator has sent a deposit. An operator counts once for each amount.
     *
     * @return the operators who have sent it with this amount, the first one first
     */
    public List<UUID> approve(final UUID idempotencyId, final long amount, final UUID operatorId) {
        dsl.insertInto(DEPOSIT_APPROVALS)
            .set(DEPOSIT_APPROVALS.IDEMPOTENCY_ID, idempotencyId)
            .set(DEPOSIT_APPROVALS.AMOUNT, amount)
            .set(DEPOSIT_APPROVALS.USER_ID, operatorId)
            .onConflictDoNothing().execute();
        return dsl.selectFrom(DEPOSIT_APPROVALS)
            .where(DEPOSIT_APPROVALS.IDEMPOTENCY_ID.eq(idempotencyId), DEPOSIT_APPROVALS.AMOUNT.eq(amount))
            .orderBy(DEPOSIT_APPROVALS.APPROVED).fetch(DEPOSIT_APPROVALS.USER_ID);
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
