package io.bourse.persistence;

import org.jooq.DSLContext;

/**
 * At which kinds of gateway users have signed up. This is all that the data of releases up to 0.8.0 says about the kind of its
 * exchange.
 */
public enum SignUps {
    NONE, DEMO, REAL, BOTH;

    /** Reads the tables of every release, also before they are migrated. Sub-accounts are never marked as demo users. */
    static SignUps read(final DSLContext dsl) {
        if (!isTrue(dsl, "to_regclass('users') is not null")) {
            return NONE;
        }
        final boolean hasDemo = isTrue(dsl, "exists (select from users where demo)");
        final boolean hasReal = isTrue(dsl,
            "exists (select from users u where not demo and role = 'USER' and to_jsonb(u) ->> 'master_user_id' is null)");
        return hasDemo ? (hasReal ? BOTH : DEMO) : hasReal ? REAL : NONE;
    }

    private static boolean isTrue(final DSLContext dsl, final String condition) {
        return dsl.fetchSingle("select " + condition).get(0, Boolean.class);
    }

    /** Whether the exchange is a demo; the answer is {@code otherwise} where the users do not tell. */
    public boolean isDemo(final boolean otherwise) {
        return this == DEMO || this != REAL && otherwise;
    }
}
