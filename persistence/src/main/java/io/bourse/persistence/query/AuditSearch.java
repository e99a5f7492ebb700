package io.bourse.persistence.query;

import io.bourse.accounts.data.Row;
import io.bourse.persistence.jooq.tables.records.UsersRecord;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Result;
import org.jooq.impl.DSL;

import java.util.List;

import static io.bourse.persistence.jooq.Tables.AUDIT_LOG;
import static io.bourse.persistence.jooq.Tables.AUDIT_OUTCOMES;
import static io.bourse.persistence.jooq.Tables.PAYOUTS;
import static io.bourse.persistence.jooq.Tables.TRANSFERS;
import static io.bourse.persistence.jooq.Tables.USERS;

/** Says which entries of the audit log belong to a user. */
public final class AuditSearch {
    /** A regular expression that is found in the actions whose subject is the id of a withdrawal. */
    public static final String OF_WITHDRAWAL = "^[A-Z]+ /api/v1/(admin|user)/(approvals|withdrawals)/[{]id[}]";

    /** The fields in which a request about something else names a user. */
    private static final List<String> USER_FIELDS = List.of("customer_id", "other_user_id", "credited_to", "to_user_id");

    private AuditSearch() {
    }

    /** What these users have done, and what was done to them and to their withdrawals. */
    static Condition concerns(final Result<UsersRecord> users) {
        final List<String> userIds = users.map(user -> user.getUserId().toString());
        final List<Long> accountIds = users.getValues(USERS.ACCOUNT_ID);
        return DSL.or(AUDIT_LOG.USER_ID.in(users.getValues(USERS.USER_ID)), AUDIT_LOG.SUBJECT.in(userIds),
            AUDIT_LOG.SUBJECT.in(users.getValues(USERS.USERNAME_KEY)),
            DSL.or(USER_FIELDS.stream().map(name -> requested(name).in(userIds)).toList()),
            AUDIT_LOG.SUBJECT.in(DSL.select(TRANSFERS.WITHDRAWAL_ID.cast(String.class)).from(TRANSFERS)
                .where(TRANSFERS.ACCOUNT_ID.in(accountIds))).and(AUDIT_LOG.ACTION.likeRegex(OF_WITHDRAWAL)),
            requested("batch").isNotNull().and(isOfBatchOf(accountIds)));
    }

    /** An entry that names withdrawals belongs only to those. Any other one belongs to all of its batch. */
    private static Condition isOfBatchOf(final List<Long> accountIds) {
        final Field<String> named = DSL.jsonbGetAttributeAsText(AUDIT_OUTCOMES.BEFORE, "withdrawal_ids");
        return DSL.exists(DSL.selectOne().from(PAYOUTS).where(PAYOUTS.ACCOUNT_ID.in(accountIds),
            PAYOUTS.NETWORK.eq(Row.Payout.BANK), PAYOUTS.ASSET.eq(AUDIT_LOG.SUBJECT), PAYOUTS.SLOT.eq(requested("batch")),
            named.isNull().or("{0}::text = any(string_to_array({1}, ','))", PAYOUTS.WITHDRAWAL_ID, named)));
    }

    private static Field<String> requested(final String name) {
        return DSL.jsonbGetAttributeAsText(AUDIT_LOG.REQUEST, DSL.inline(name));
    }
}
