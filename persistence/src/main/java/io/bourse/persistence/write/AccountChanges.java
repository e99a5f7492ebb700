package io.bourse.persistence.write;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Row;
import io.bourse.persistence.database.AccountTable;
import io.bourse.wire.RowEvents;
import org.agrona.DirectBuffer;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.TableField;
import org.jooq.impl.DSL;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

import static io.bourse.persistence.jooq.Tables.API_KEYS;
import static io.bourse.persistence.jooq.Tables.AUDIT_LOG;
import static io.bourse.persistence.jooq.Tables.USERS;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_ADDRESSES;
import static io.bourse.persistence.jooq.Tables.WITHDRAWAL_TARGETS;

/** The changes of users and custody in a batch. */
final class AccountChanges {
    private final RowEvents events = new RowEvents();
    private final List<Change> changes = new ArrayList<>();

    private record Change(Row row, boolean isRemoved) {
    }

    void onEvent(final DirectBuffer buffer, final int offset) {
        final byte[] row = events.onEvent(buffer, offset);
        if (row != null) {
            onRow(Codec.decode(row, Row.class), events.isRemoved());
        }
    }

    void onRow(final Row row, final boolean isRemoved) {
        changes.add(new Change(row, isRemoved));
    }

    /** Whether the batch must not end here: the next one could not read the rest of the row. */
    boolean isWithinRow() {
        return events.isWithinRow();
    }

    void clear() {
        events.reset();
        changes.clear();
    }

    /** The result does not depend on where batches end, so that a rebuild finds the same rows. */
    void write(final DSLContext dsl) {
        if (changes.isEmpty()) {
            return;
        }
        dsl.select(DSL.function(DSL.name("set_config"), String.class, DSL.val(AccountTable.WRITER), DSL.val("on"), DSL.val(true)))
            .execute();
        final Map<ByteBuffer, Change> newest = new LinkedHashMap<>();
        for (final Change change : changes) {
            newest.put(ByteBuffer.wrap(change.row.paths().getFirst()), change);
            if (change.row instanceof final Row.Erasure erasure) {
                write(dsl, newest.values());
                newest.clear();
                erase(dsl, erasure.userId());
            }
        }
        write(dsl, newest.values());
    }

    private static void write(final DSLContext dsl, final Collection<Change> all) {
        final Map<Class<?>, List<Change>> byType = all.stream().collect(Collectors.groupingBy(change -> change.row.getClass()));
        for (final AccountTable<?> table : AccountTable.ALL) {
            final List<Change> own = byType.get(table.type());
            if (own != null) {
                dsl.connection(connection -> replace(connection, table, own));
            }
        }
    }

    /** Deletes first, so that a name can pass from one user to another in any order. */
    private static void replace(final Connection connection, final AccountTable<?> table, final List<Change> own)
        throws SQLException {
        final List<Integer> keyIndexes =
            table.table().getPrimaryKey().getFields().stream().map(table.columns()::indexOf).toList();
        final List<Object[]> keys = new ArrayList<>();
        final CopyRows rows = new CopyRows(table.columns().toArray(TableField<?, ?>[]::new));
        for (final Change change : own) {
            final Object[] values = table.values(change.row);
            keys.add(keyIndexes.stream().map(index -> values[index]).toArray());
            if (!change.isRemoved) {
                rows.add(values);
            }
        }
        ArrayStatement.delete(table.table()).execute(connection, keys);
        rows.write(connection);
    }

    /** What operators did stays, and so do the addresses that were paid: they are part of the books. */
    private static void erase(final DSLContext dsl, final UUID userId) {
        final String name =
            dsl.select(USERS.USERNAME_KEY).from(USERS).where(USERS.USER_ID.eq(userId)).fetchOne(USERS.USERNAME_KEY);
        dsl.update(AUDIT_LOG)
            .set(AUDIT_LOG.ADDRESS, "").set(AUDIT_LOG.SUBJECT, userId.toString()).set(AUDIT_LOG.REQUEST, DSL.jsonbObject())
            .where(AUDIT_LOG.USER_ID.eq(userId)
                .or(AUDIT_LOG.USER_ID.isNull().and(AUDIT_LOG.SUBJECT.in(userId.toString(), name))))
            .execute();
        dsl.update(API_KEYS).set(API_KEYS.NAME, "").set(API_KEYS.ADDRESSES, new String[0])
            .where(API_KEYS.USER_ID.eq(userId)).execute();
        final Condition wasPaid = WITHDRAWAL_ADDRESSES.ADDRESS_ID.in(
            DSL.select(WITHDRAWAL_TARGETS.ADDRESS_ID).from(WITHDRAWAL_TARGETS).where(WITHDRAWAL_TARGETS.USER_ID.eq(userId)));
        dsl.update(WITHDRAWAL_ADDRESSES).set(WITHDRAWAL_ADDRESSES.NAME, "")
            .set(WITHDRAWAL_ADDRESSES.ADDRESS, DSL.when(wasPaid, WITHDRAWAL_ADDRESSES.ADDRESS).otherwise(""))
            .set(WITHDRAWAL_ADDRESSES.MEMO, DSL.when(wasPaid, WITHDRAWAL_ADDRESSES.MEMO))
            .where(WITHDRAWAL_ADDRESSES.USER_ID.eq(userId)).execute();
    }
}
