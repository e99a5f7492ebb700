package io.bourse.persistence.query;

import io.bourse.accounts.data.Row;
import io.bourse.persistence.database.AccountTable;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.database.SignUps;
import org.jooq.Cursor;
import org.jooq.DSLContext;
import org.jooq.Record;
import org.jooq.ResultQuery;
import org.jooq.exception.DataAccessException;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Consumer;

import static io.bourse.persistence.jooq.Tables.ACCOUNTS_STATUS;
import static io.bourse.persistence.jooq.Tables.TRANSFERS;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_TARGETS;

/** The users and custody that releases up to 0.8.0 kept only in PostgreSQL. They are read once, for the log. */
public final class EarlierAccounts {
    private static final int FETCH_ROWS = 1_000;

    private final Postgres postgres;

    /** Does not connect yet. */
    public EarlierAccounts(final Postgres postgres) {
        this.postgres = postgres;
    }

    /** At which kinds of gateway the users have signed up. */
    public SignUps signUps() {
        return SignUps.read(postgres.dsl("bourse-import"));
    }

    /** Whether persistence has migrated the tables, so that no gateway can change them any more. */
    public boolean areFrozen() {
        return SignUps.hasColumn(postgres.dsl("bourse-import"), ACCOUNTS_STATUS.OPENED);
    }

    /** Passes on all rows. The tables must be frozen, and the history must have the withdrawals from before that. */
    public void read(final Consumer<Row> receiver) {
        try (Connection connection = postgres.openForLongWork("bourse-import")) {
            Postgres.beginSnapshot(connection);
            final DSLContext dsl = Postgres.dsl(connection);
            for (final AccountTable<?> table : AccountTable.ALL) {
                if (table.type() == Row.Target.class) {
                    read(dsl.select().from(WITHDRAWAL_TARGETS)
                        .leftJoin(TRANSFERS).on(TRANSFERS.IDEMPOTENCY_ID.eq(WITHDRAWAL_TARGETS.IDEMPOTENCY_ID)),
                        stored -> receiver.accept(table.row(withWithdrawal(stored))));
                } else if (table.type() != Row.Status.class) {
                    read(dsl.select().from(table.table()), stored -> receiver.accept(table.row(stored)));
                }
            }
        } catch (final SQLException failure) {
            throw new DataAccessException("cannot read the users in " + postgres + ": " + failure.getMessage(), failure);
        }
    }

    /** A target that the engine has not executed still counts for a day, as it did before. */
    private static Record withWithdrawal(final Record stored) {
        if (stored.get(TRANSFERS.STATUS) != null) {
            stored.set(WITHDRAWAL_TARGETS.WITHDRAWAL_ID, stored.get(TRANSFERS.WITHDRAWAL_ID));
            stored.set(WITHDRAWAL_TARGETS.STATUS, stored.get(TRANSFERS.STATUS).getLiteral());
        }
        return stored;
    }

    private static void read(final ResultQuery<Record> query, final Consumer<Record> receiver) {
        try (Cursor<Record> rows = query.fetchSize(FETCH_ROWS).fetchLazy()) {
            rows.forEach(receiver);
        }
    }
}
