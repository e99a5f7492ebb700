package io.bourse.persistence.write;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Row;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.OrderTypes;
import io.bourse.persistence.database.CheckpointTable;
import io.bourse.persistence.database.Layout;
import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import io.bourse.schema.InstrumentState;
import io.bourse.schema.OrderListType;
import io.bourse.schema.OrderType;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.OrderLabel;
import io.bourse.wire.PackedAscii;
import org.jooq.BatchBindStep;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.exception.DataAccessException;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static io.bourse.persistence.jooq.Tables.ACCOUNTS;
import static io.bourse.persistence.jooq.Tables.ARCHIVED_LEDGER;
import static io.bourse.persistence.jooq.Tables.ARCHIVED_TRADES;
import static io.bourse.persistence.jooq.Tables.ASSETS;
import static io.bourse.persistence.jooq.Tables.BALANCES;
import static io.bourse.persistence.jooq.Tables.BLOCKED_SESSIONS;
import static io.bourse.persistence.jooq.Tables.FEE_RATES;
import static io.bourse.persistence.jooq.Tables.FUTURES_WALLETS;
import static io.bourse.persistence.jooq.Tables.INSTRUMENTS;
import static io.bourse.persistence.jooq.Tables.MONTHS;
import static io.bourse.persistence.jooq.Tables.ORDER_LISTS;
import static io.bourse.persistence.jooq.Tables.ORDER_ROWS;
import static io.bourse.persistence.jooq.Tables.POSITIONS;
import static io.bourse.persistence.jooq.Tables.TRANSFERS;

/**
 * Fills an empty database from the state of the members, in one transaction, so that persistence can continue without the earlier
 * events. These count as one archived month that begins in 1970: its totals are the opening balances.
 */
public final class FirstState {
    private static final int BATCH_ROWS = 10_000;
    private static final int TIERS = 8;
    private static final long MONTH_NS = 0;
    private static final long FEE_ACCOUNT = 0;

    private final DSLContext dsl;
    private final long eventSequence;
    private final Consumer<String> progress;
    private final AccountChanges accountRows = new AccountChanges();
    /** Each table comes after those that it references. */
    private final Map<Table<?>, List<Object[]>> batches = new LinkedHashMap<>();
    private final Map<Long, Row.Target> pendingTargets = new HashMap<>();
    private final Set<Long> listIds = new HashSet<>();
    private long timestampNs;
    private long rowCount;
    private long transferCount;
    private BigDecimal executedLots = BigDecimal.ZERO;

    /** A record of docs/reference/snapshot-records.md. */
    public interface Fields {
        /** The value of the field that is the nth with this name, from 0; null if there is none. */
        Long find(String name, int nth);

        /** The value of a field that it has. */
        default long get(final String name) {
            return find(name, 0);
        }
    }

    private FirstState(final DSLContext dsl, final long eventSequence, final Consumer<String> progress) {
        this.dsl = dsl;
        this.eventSequence = eventSequence;
        this.progress = progress;
        List.of(ASSETS, INSTRUMENTS, ACCOUNTS).forEach(table -> batches.put(table, new ArrayList<>()));
    }

    /**
     * Writes the state after an event, and returns the number of rows.
     *
     * @param state calls {@link #onRow} for all rows, then {@link #onRecord} for all records
     * @throws IllegalStateException if the database has events
     */
    public static long write(
        final Postgres postgres, final EventCheckpoint event, final Consumer<FirstState> state, final Consumer<String> progress)
        throws SQLException {
        Migrations.run(postgres);
        try (Connection connection = postgres.openForLongWork("bourse-rebuild")) {
            connection.setAutoCommit(false);
            final FirstState first = new FirstState(Postgres.dsl(connection), event.eventSequence(), progress);
            if (!CheckpointTable.move(first.dsl, new EventCheckpoint(), event, 0)) {
                throw new IllegalStateException(
                    "the database has events, and nothing was changed. Keep it for its history, and " +
                    "provide an empty one");
            }
            state.accept(first);
            first.add(MONTHS, null, "start_ns", MONTH_NS, "is_archived", true,
                "archived_executed_lots", first.executedLots.negate());
            first.flush();
            connection.commit();
            return first.rowCount;
        } catch (final DataAccessException failure) {
            throw Postgres.plain(failure);
        }
    }

    /** Takes an encoded row of users or custody. */
    public void onRow(final byte[] encoded) {
        final Row row = Codec.decode(encoded, Row.class);
        if (row instanceof final Row.Target target && target.status() == Row.Target.State.PENDING) {
            pendingTargets.put(target.withdrawalId(), target);
        }
        accountRows.onRow(row, false);
        count();
    }

    /** Takes a record of the engine, by the name of its kind. */
    public void onRecord(final String kind, final Fields it) {
        switch (kind) {
            case "ENGINE" -> timestampNs = it.get("timestampNs");
            case "ASSET" -> asset(it);
            case "INSTRUMENT" -> instrument(it);
            case "ACCOUNT" -> add(ACCOUNTS, it, "external_id", new UUID(it.get("externalIdHigh"), it.get("externalIdLow")),
                "created_ns", timestampNs, "blocked", it.get("blocked") == 1, "trading_blocked", it.get("blocked") == 2,
                "master_account_id", orNull(it.get("masterAccountId")), "self_trade_prevention", prevention(it));
            case "BALANCE" -> balance(it.get("accountId"), it.get("assetId"), it.get("available"), it.get("locked"));
            case "ORDER" -> order(it);
            case "WITHDRAWAL" -> withdrawal(it);
            case "BLOCKED_SESSION" -> add(BLOCKED_SESSIONS, it, "since_ns", timestampNs);
            default -> {
                // No table has them.
            }
        }
    }

    /** Adds a futures wallet. */
    public void onFuturesWallet(final long accountId, final int assetId, final long balance) {
        add(FUTURES_WALLETS, null, "account_id", accountId, "asset_id", assetId, "balance", balance);
    }

    /** Adds a position or an insurance fund. */
    public void onPosition(
        final long accountId, final int instrumentId, final long lots, final long cost, final long isolatedBalance) {
        add(POSITIONS, null, "account_id", accountId, "instrument_id", instrumentId, "lots", lots, "cost", cost,
            "isolated_balance", isolatedBalance);
    }

    private void asset(final Fields it) {
        final long held = it.get("depositsTotal") - it.get("withdrawalsTotal");
        add(ASSETS, it, "symbol", PackedAscii.unpack(it.get("symbol0"), it.get("symbol1")), "created_ns", timestampNs);
        if (held > 0) {
            balance(FEE_ACCOUNT, it.get("assetId"), it.get("feesCollected"), 0);
            balance(Layout.CUSTODY_ACCOUNT_ID, it.get("assetId"), -held, 0);
            add(TRANSFERS, it, "event_sequence", ++transferCount, "kind", "DEPOSIT", "idempotency_id", UUID.randomUUID(),
                "account_id", Layout.CUSTODY_ACCOUNT_ID, "amount", held, "status", "SETTLED", "requested_ns", timestampNs,
                "finished_ns", timestampNs);
        }
    }

    private void instrument(final Fields it) {
        add(INSTRUMENTS, it, "symbol", PackedAscii.unpack(it.get("symbol0"), it.get("symbol1")), "created_ns", timestampNs,
            "state", InstrumentState.get((short) it.get("state")).name());
        for (int tier = 1; tier < TIERS; tier++) {
            final long maker = it.find("makerFeePpm", tier);
            final long taker = it.find("takerFeePpm", tier);
            if (maker != it.get("makerFeePpm") || taker != it.get("takerFeePpm")) {
                add(FEE_RATES, it, "fee_tier", tier, "maker_fee_ppm", maker, "taker_fee_ppm", taker, "updated_ns", timestampNs);
            }
        }
        if (it.get("lastTradeId") > 0) {
            add(ARCHIVED_TRADES, it, "month_ns", MONTH_NS, "trade_count", it.get("tradeCount"), "quantity_lots", 0);
        }
    }

    private void balance(final long accountId, final long assetId, final long available, final long locked) {
        add(BALANCES, null, "account_id", accountId, "asset_id", assetId, "available", available, "locked", locked,
            "event_sequence", eventSequence);
        add(ARCHIVED_LEDGER, null, "month_ns", MONTH_NS, "account_id", accountId, "asset_id", assetId,
            "available_delta", available, "locked_delta", locked);
    }

    private void order(final Fields it) {
        final String clientOrderId = PackedAscii.unpack(
            it.get("clientOrderId0"), it.get("clientOrderId1"), it.get("clientOrderId2"), it.get("clientOrderId3"));
        final Long updatedAfterNs = it.find("updatedAfterNs", 0);
        final List<Object> labels = new ArrayList<>();
        OrderLabel.read(label -> Objects.requireNonNullElse(it.find("label", label.ordinal()), 0L))
            .forEach((label, value) -> labels.addAll(List.of(label.field(), value)));
        add(ORDER_ROWS, it,
            Stream.concat(labels.stream(), Stream.<Object>of("client_order_id", clientOrderId.isEmpty() ? null : clientOrderId,
            "side", Side.get((short) it.get("side")).name(),
            "order_type", OrderTypes.withLimit(OrderType.get((short) it.get("orderType")), it.get("priceTicks")).name(),
            "time_in_force", TimeInForce.get((short) it.get("timeInForce")).name(),
            "self_trade_prevention", prevention(it),
            "status", it.get("executedLots") == 0 ? "NEW" : "PARTIALLY_FILLED", "order_list_id", orNull(it.get("listId")),
            "triggered_ns", it.get("triggered") * timestampNs, "updated_ns",
            updatedAfterNs == null ? timestampNs : it.get("timestampNs") + updatedAfterNs)).toArray());
        executedLots = executedLots.add(BigDecimal.valueOf(it.get("executedLots")));
        if (it.get("listId") != 0 && listIds.add(it.get("listId"))) {
            add(ORDER_LISTS, it, "order_list_id", it.get("listId"),
                "list_type", OrderListType.get((short) it.get("listType")).name());
        }
    }

    /** Each asset and withdrawal had an event of its own, so the numbers of their rows are below those of later events. */
    private void withdrawal(final Fields it) {
        final Row.Target target = pendingTargets.get(it.get("withdrawalId"));
        add(TRANSFERS, it, "event_sequence", ++transferCount, "kind", "WITHDRAWAL", "status", "PENDING",
            "idempotency_id", target == null ? UUID.randomUUID() : target.idempotencyId(),
            "requested_ns", target == null ? timestampNs : ChronoUnit.NANOS.between(Instant.EPOCH, target.requested()));
    }

    /** Adds a row. A column has the value that follows its name, or else that of the field with its name, or null. */
    private void add(final Table<?> table, final Fields record, final Object... namesAndValues) {
        final Map<Object, Object> byName = new HashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            byName.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        batches.computeIfAbsent(table, _ -> new ArrayList<>()).add(table.fieldStream().map(column ->
            byName.containsKey(column.getName()) || record == null ? byName.get(column.getName())
                : record.find(camelCase(column), 0)).toArray());
        count();
    }

    private void count() {
        if (++rowCount % BATCH_ROWS == 0) {
            flush();
            progress.accept(String.format(Locale.ROOT, "%,d rows", rowCount));
        }
    }

    private void flush() {
        accountRows.write(dsl);
        accountRows.clear();
        batches.forEach((table, rows) -> {
            if (!rows.isEmpty()) {
                final BatchBindStep insert =
                    dsl.batch(dsl.insertInto(table, table.fields()).values(Collections.nCopies(table.fields().length, null)));
                rows.forEach(insert::bind);
                insert.execute();
                rows.clear();
            }
        });
    }

    private static String camelCase(final Field<?> column) {
        final StringBuilder name = new StringBuilder(column.getName());
        for (int i = name.indexOf("_"); i >= 0; i = name.indexOf("_", i)) {
            name.deleteCharAt(i).setCharAt(i, Character.toUpperCase(name.charAt(i)));
        }
        return name.toString();
    }

    /** The record of an account has no mode by the rules of 0.9. */
    private static String prevention(final Fields it) {
        final Long code = it.find("selfTradePrevention", 0);
        return (code == null ? SelfTradePrevention.NONE : SelfTradePrevention.get(code.shortValue())).name();
    }

    private static Long orNull(final long id) {
        return id == 0 ? null : id;
    }
}
