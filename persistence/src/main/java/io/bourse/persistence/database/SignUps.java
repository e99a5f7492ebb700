package io.bourse.persistence.database;

import io.bourse.persistence.jooq.enums.UserRole;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.TableField;
import org.jooq.impl.DSL;

import static io.bourse.persistence.jooq.Tables.USERS;

/**
 * At which kinds of gateway users have signed up. This is all that the data of releases up to 0.8.0 says about the kind of its
 * exchange.
 */
public enum SignUps {
    NONE, DEMO, REAL, BOTH;

    /** Reads the tables of every release, also before they are migrated. Sub-accounts are never marked as demo users. */
    public static SignUps read(final DSLContext dsl) {
        if (!hasColumn(dsl, USERS.DEMO)) {
            return NONE;
        }
        final Condition isMaster = hasColumn(dsl, USERS.MASTER_USER_ID) ? USERS.MASTER_USER_ID.isNull() : DSL.noCondition();
        final boolean hasDemo = dsl.fetchExists(USERS, USERS.DEMO.isTrue());
        final boolean hasReal = dsl.fetchExists(USERS, USERS.DEMO.isFalse(), USERS.ROLE.eq(UserRole.USER), isMaster);
        return hasDemo ? (hasReal ? BOTH : DEMO) : hasReal ? REAL : NONE;
    }

    public static boolean hasColumn(final DSLContext dsl, final TableField<?, ?> column) {
        return dsl.fetchExists(DSL.table(DSL.name("information_schema", "columns")),
            text("table_schema").eq(DSL.currentSchema()), text("table_name").eq(column.getTable().getName()),
            text("column_name").eq(column.getName()));
    }

    private static Field<String> text(final String name) {
        return DSL.field(DSL.name(name), String.class);
    }

    /** Whether the exchange is a demo; the response is {@code otherwise} where the users do not tell. */
    public boolean isDemo(final boolean otherwise) {
        return this == DEMO || this != REAL && otherwise;
    }
}
