package io.bourse.persistence;

import io.bourse.persistence.jooq.enums.UserRole;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

import static io.bourse.persistence.jooq.Tables.USERS;

/** Sub-accounts. Each is a user without a log-in that belongs to a master user. The engine limits their number. */
public final class SubAccounts {
    private final DSLContext dsl;

    SubAccounts(final DSLContext dsl) {
        this.dsl = dsl;
    }

    /** Whether a text is a valid name. */
    public static boolean isName(final String name) {
        return name.matches("[A-Za-z0-9_-]{1,32}");
    }

    /** The user id of a sub-account. It is derived, so that a repeated request creates no second account. */
    public static UUID userId(final UUID masterUserId, final String name) {
        return UUID.nameUUIDFromBytes((masterUserId + "/" + name).getBytes(StandardCharsets.UTF_8));
    }

    /** Stores a sub-account that the engine has created. Does nothing if it is stored already. */
    public void add(final UUID masterUserId, final String name, final long accountId) {
        dsl.insertInto(USERS)
            .set(USERS.USER_ID, userId(masterUserId, name))
            .set(USERS.MASTER_USER_ID, masterUserId)
            .set(USERS.SUB_ACCOUNT_NAME, name)
            .set(USERS.ACCOUNT_ID, accountId)
            .set(USERS.ROLE, UserRole.USER)
            .set(USERS.DEMO, false)
            .onConflictDoNothing()
            .execute();
    }

    /** Whether two existing users are a master and its sub-account, have the same master, or are the same. */
    public boolean isFamily(final UUID userId, final UUID otherUserId) {
        return dsl.fetchCount(dsl.selectDistinct(DSL.coalesce(USERS.MASTER_USER_ID, USERS.USER_ID)).from(USERS)
            .where(USERS.USER_ID.in(userId, otherUserId))) == 1;
    }

    /** The names of a user's sub-accounts, sorted. */
    public List<String> names(final UUID masterUserId) {
        return dsl.select(USERS.SUB_ACCOUNT_NAME).from(USERS).where(USERS.MASTER_USER_ID.eq(masterUserId))
            .orderBy(USERS.SUB_ACCOUNT_NAME).fetch(USERS.SUB_ACCOUNT_NAME);
    }
}
