package io.bourse.persistence.write;

import io.bourse.persistence.jooq.enums.SelfTradePrevention;
import io.bourse.schema.AccountChangedDecoder;
import io.bourse.schema.AccountCreatedDecoder;
import io.bourse.schema.DeadManTimerSetDecoder;
import io.bourse.schema.EventHeaderDecoder;
import io.bourse.schema.SelfTradePreventionSetDecoder;
import org.jooq.Field;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import static io.bourse.persistence.jooq.Tables.ACCOUNTS;
import static io.bourse.persistence.jooq.Tables.DEFINITION_HISTORY;

/** The engine's new accounts in a batch, and the changes of their settings. */
final class TradingAccountChanges {
    private static final List<Field<?>> SETTINGS = List.of(ACCOUNTS.SELF_TRADE_PREVENTION, ACCOUNTS.BLOCKED,
        ACCOUNTS.TRADING_BLOCKED, ACCOUNTS.PAYS_FEES_IN_QUOTE, ACCOUNTS.TRADE_GROUP, ACCOUNTS.FEE_TIER, ACCOUNTS.MAX_OPEN_ORDERS,
        ACCOUNTS.MAX_OPEN_NOTIONAL, ACCOUNTS.DEAD_MAN_DEADLINE_NS);
    private static final List<Field<?>> COLUMNS = Stream.concat(SETTINGS.stream(),
        Stream.<Field<?>>of(ACCOUNTS.ACCOUNT_ID, DEFINITION_HISTORY.EVENT_SEQUENCE, DEFINITION_HISTORY.TIMESTAMP_NS)).toList();
    private static final ArrayStatement ADD_VERSIONS = new ArrayStatement("""
        insert into definition_history
        select 'accounts', account_id, event_sequence, timestamp_ns,
            to_jsonb(stored) || jsonb_strip_nulls(to_jsonb(given) - 'event_sequence' - 'timestamp_ns')
        from %s join accounts stored using (account_id)""", COLUMNS);
    private static final ArrayStatement UPDATE = new ArrayStatement(
        "update accounts stored set " + ArrayStatement.each(SETTINGS, "%1$s = coalesce(given.%1$s, stored.%1$s)") +
            " from %s where stored.account_id = given.account_id", COLUMNS);

    private final CopyRows created =
        new CopyRows(ACCOUNTS.ACCOUNT_ID, ACCOUNTS.EXTERNAL_ID, ACCOUNTS.MASTER_ACCOUNT_ID, ACCOUNTS.CREATED_NS);
    private final Map<Long, Change> changes = new TreeMap<>();
    private final List<Object[]> versions = new ArrayList<>();

    /** All that the batch has changed in an account so far. A column that it has not changed is null. */
    private static final class Change {
        private final Object[] row = new Object[COLUMNS.size()];

        <T> Change set(final Field<T> column, final T value) {
            row[COLUMNS.indexOf(column)] = value;
            return this;
        }
    }

    void clear() {
        created.clear();
        changes.clear();
        versions.clear();
    }

    void onCreated(final AccountCreatedDecoder event, final long timestampNs) {
        // The null value of older events is negative.
        created.row().putLong(event.accountId()).putUuid(event.externalId().high(), event.externalId().low())
            .putLongOrNull(Math.max(0, event.masterAccountId())).putLong(timestampNs);
    }

    void onSelfTradePrevention(final SelfTradePreventionSetDecoder event) {
        final Change change = change(event.accountId());
        change.set(ACCOUNTS.SELF_TRADE_PREVENTION, SelfTradePrevention.valueOf(event.mode().name()));
        addVersion(event.header(), change);
    }

    void onSettings(final AccountChangedDecoder event) {
        final Change change = change(event.accountId());
        change.set(ACCOUNTS.BLOCKED, event.blocked() == 1)
            .set(ACCOUNTS.TRADING_BLOCKED, event.blocked() == 2)
            .set(ACCOUNTS.PAYS_FEES_IN_QUOTE, event.paysFeesInQuote() == 1)
            .set(ACCOUNTS.TRADE_GROUP, event.tradeGroup())
            .set(ACCOUNTS.FEE_TIER, event.feeTier())
            .set(ACCOUNTS.MAX_OPEN_ORDERS, event.maxOpenOrders())
            .set(ACCOUNTS.MAX_OPEN_NOTIONAL, event.maxOpenNotional());
        addVersion(event.header(), change);
    }

    void onDeadManTimer(final DeadManTimerSetDecoder event) {
        change(event.accountId()).set(ACCOUNTS.DEAD_MAN_DEADLINE_NS, event.deadlineNs());
    }

    /** The versions come before the update, because they take their unchanged columns from the stored row. */
    void write(final Connection connection) throws SQLException {
        created.write(connection);
        ADD_VERSIONS.changeAll(connection, versions);
        UPDATE.changeAll(connection, changes.values().stream().map(change -> change.row).toList());
    }

    private Change change(final long accountId) {
        return changes.computeIfAbsent(accountId, id -> new Change().set(ACCOUNTS.ACCOUNT_ID, id));
    }

    private void addVersion(final EventHeaderDecoder event, final Change change) {
        change.set(DEFINITION_HISTORY.EVENT_SEQUENCE, event.eventSequence())
            .set(DEFINITION_HISTORY.TIMESTAMP_NS, event.timestampNs());
        versions.add(change.row.clone());
    }
}
