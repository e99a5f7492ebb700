package io.bourse.persistence.admin;

import io.bourse.persistence.database.KlineInterval;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.OwnTradesQuery;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.TransferHistory.TransferRow;
import io.bourse.persistence.write.GeneratedOrders;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The queries of the APIs with random arguments, on a {@link GeneratedHistory}. Each name starts with the name of the
 * method of {@link History} that it calls.
 */
public final class HistoryQueries {
    private static final int PAGE_ROWS = 100;
    private static final int LARGE_PAGE_ROWS = 1_000;
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final Map<String, Runnable> queries = new LinkedHashMap<>();
    private final History history;
    private final GeneratedHistory past;
    private final RandomGenerator random;

    private HistoryQueries(final History history, final GeneratedHistory past, final RandomGenerator random) {
        this.history = history;
        this.past = past;
        this.random = random;
    }

    /** Returns all queries by name. */
    public static Map<String, Runnable> of(final History history, final GeneratedHistory past, final RandomGenerator random) {
        final HistoryQueries all = new HistoryQueries(history, past, random);
        all.addTrades();
        all.addOrders();
        all.addMoney();
        all.addBars();
        return all.queries;
    }

    /** All queries of each page of the back office, one after the other. */
    public static Map<String, Runnable> ofBackOffice(
        final History history, final Overview overview, final GeneratedHistory past, final RandomGenerator random) {
        final HistoryQueries any = new HistoryQueries(history, past, random);
        final long fromMs = past.timeNs(0) / 1_000_000;
        final long toMs = fromMs + TimeUnit.DAYS.toMillis(366);
        final Map<String, Runnable> pages = new LinkedHashMap<>();
        pages.put("page: search by name", () -> overview.traders("u" + any.account(), Long.MAX_VALUE, PAGE_ROWS));
        pages.put("page: search by order", () -> {
            final long orderId = any.id();
            overview.traders(Long.toString(orderId), Long.MAX_VALUE, PAGE_ROWS);
            overview.accountOfOrder(orderId).ifPresent(account -> history.orders().find(account, orderId, null));
        });
        pages.put("page: customer's orders", () -> history.orders().newest(any.account(), 0, Long.MAX_VALUE, PAGE_ROWS));
        pages.put("page: customer's trades", () -> {
            final long account = any.account();
            overview.reports().tradedInstruments(account).forEach(instrument ->
                history.ownTrades(OwnTradesQuery.before(account, instrument, Long.MAX_VALUE), PAGE_ROWS));
        });
        pages.put("page: customer's ledger", () -> history.ledger(any.account(), 0, Long.MAX_VALUE, PAGE_ROWS));
        pages.put("page: customer's transfers", () -> history.transfers().newest(any.account(), Long.MAX_VALUE, PAGE_ROWS));
        pages.put("page: payments", () -> {
            overview.people(overview.credits(PAGE_ROWS).stream().map(TransferRow::accountId).toList());
            overview.wallets().openDeposits(PAGE_ROWS);
            overview.wallets().payouts(true, PAGE_ROWS);
            overview.wallets().payouts(false, PAGE_ROWS);
        });
        pages.put("page: reports of a year", () -> {
            overview.reports().assetDays(fromMs, toMs);
            overview.reports().marketSums(0, fromMs, toMs);
            overview.reports().marketSums(any.instrument(), fromMs, toMs);
        });
        pages.put("page: related accounts", () -> overview.reports().pairs(any.instrument(), past.timeNs(any.id()), PAGE_ROWS));
        pages.put("statement of a month", () -> {
            final long fromNs = past.timeNs(any.id());
            overview.reports().statement(any.account(), fromNs, fromNs + 31 * DAY_NS);
        });
        return pages;
    }

    /** The queries of a market maker, whose orders and ledger are in blocks. */
    public static Map<String, Runnable> ofMaker(
        final History history, final GeneratedOrders maker, final RandomGenerator random) {
        final long account = maker.accountId();
        final LongSupplier id = () -> maker.firstId() + random.nextLong(maker.count());
        final Map<String, Runnable> queries = new LinkedHashMap<>();
        queries.put("maker: order by id", () -> history.orders().find(account, id.getAsLong(), null).orElseThrow());
        queries.put("maker: by client order id",
            () -> history.orders().find(account, 0, "order-" + id.getAsLong()).orElseThrow());
        queries.put("maker: unknown order", () -> history.orders().find(account, 0, "other-" + id.getAsLong()));
        queries.put("maker: a page of orders", () -> history.orders().newest(account, 0, id.getAsLong(), PAGE_ROWS));
        queries.put("maker: orders since a time",
            () -> history.orders().inOrder(account, 1, 0, maker.timeNs(id.getAsLong()), Long.MAX_VALUE, true, PAGE_ROWS));
        queries.put("maker: a page of the ledger", () -> history.ledger(account, 1, id.getAsLong(), PAGE_ROWS));
        return queries;
    }

    private void addTrades() {
        queries.put("ownTrades: newest",
            () -> history.ownTrades(OwnTradesQuery.before(account(), instrument(), Long.MAX_VALUE), PAGE_ROWS));
        queries.put("ownTrades: a page",
            () -> history.ownTrades(OwnTradesQuery.before(account(), instrument(), id()), PAGE_ROWS));
        queries.put("ownTrades: a day", () -> {
            final long fromNs = past.timeNs(id());
            history.ownTrades(new OwnTradesQuery(
                account(), instrument(), 0, 0, Long.MAX_VALUE, fromNs, fromNs + DAY_NS, true), LARGE_PAGE_ROWS);
        });
        queries.put("ownTrades: of an order", () -> {
            final long account = account();
            final int instrument = instrument();
            // The first query finds an order with trades, the second one reads its trades.
            history.ownTrades(OwnTradesQuery.before(account, instrument, id()), 1).forEach(trade -> history.ownTrades(
                new OwnTradesQuery(account, instrument, trade.orderId(), 0, Long.MAX_VALUE, 0, Long.MAX_VALUE, true), PAGE_ROWS));
        });
        queries.put("trades: newest", () -> history.trades(instrument(), Long.MAX_VALUE, PAGE_ROWS));
        queries.put("trades: a page", () -> history.trades(instrument(), id(), LARGE_PAGE_ROWS));
        queries.put("preventedMatches", () -> history.preventedMatches(account(), instrument(), 0, 0, PAGE_ROWS));
        queries.put("tradesFrom", () -> history.tradesFrom(instrument(), id(), LARGE_PAGE_ROWS));
        queries.put("firstTradeId", () -> history.firstTradeId(instrument(), past.timeNs(id())));
    }

    private void addOrders() {
        queries.put("orders.find: by id", () -> history.orders().find(account(), id(), null));
        queries.put("orders.find: by client order id", () -> history.orders().find(account(), 0, "order-" + id() / 2 * 2));
        queries.put("orders.entry", () -> anOrder().forEach(history.orders()::entry));
        queries.put("orders.hasReplaced: by id", () -> anOrder().forEach(order -> history.orders().hasReplaced(order, id(), "")));
        queries.put("orders.hasReplaced: by client order id",
            () -> anOrder().forEach(order -> history.orders().hasReplaced(order, 0, "order-" + id() / 2 * 2)));
        queries.put("orders.firstOrderId", () -> history.orders().firstOrderId(account(), past.timeNs(id())));
        queries.put("orders.isArchived", () -> history.orders().isArchived(account(), 0, "order-" + id()));
        queries.put("orders.newest: newest", () -> history.orders().newest(account(), 0, Long.MAX_VALUE, PAGE_ROWS));
        queries.put("orders.newest: a page", () -> history.orders().newest(account(), 0, id(), PAGE_ROWS));
        queries.put("orders.newest: of a market", () -> history.orders().newest(account(), instrument(), id(), PAGE_ROWS));
        queries.put("orders.inOrder: a day", () -> {
            final long fromNs = past.timeNs(id());
            history.orders().inOrder(account(), instrument(), 0, fromNs, fromNs + DAY_NS, true, LARGE_PAGE_ROWS);
        });
        queries.put("orders.list", () -> history.orders().list(account(), 0, "list-" + id()));
        queries.put("orders.lists: by id", () -> history.orders().lists(account(), List.of(id(), id())));
        queries.put("orders.lists", () -> history.orders().lists(account(), 0, 0, Long.MAX_VALUE, false, PAGE_ROWS));
    }

    private void addMoney() {
        queries.put("transfers.newest", () -> history.transfers().newest(account(), Long.MAX_VALUE, PAGE_ROWS));
        queries.put("ledger: newest", () -> history.ledger(account(), 0, Long.MAX_VALUE, PAGE_ROWS));
        queries.put("ledger: a page", () -> history.ledger(account(), 0, 3 * id(), PAGE_ROWS));
        queries.put("ledger: of an asset", () -> history.ledger(account(), 1 + instrument(), 3 * id(), PAGE_ROWS));
        queries.put("transfers.find", () -> history.transfers().find(new UUID(random.nextLong(), random.nextLong())));
        queries.put("transfers.pendingWithdrawals", () -> history.transfers().pendingWithdrawals(0, PAGE_ROWS, false));
        queries.put("transfers.unreportedWithdrawals", () -> history.transfers().unreportedWithdrawals(1));
        queries.put("transfers.oldestUnreportedWithdrawal", history.transfers()::oldestUnreportedWithdrawal);
        queries.put("feeRates", () -> history.feeRates(account()));
        queries.put("selfTradePrevention", () -> history.selfTradePrevention(account()));
        queries.put("accountSettings", () -> history.accountSettings(account()));
        queries.put("appliedEventSequence", history::appliedEventSequence);
        queries.put("orders.appliedEventSequence", () -> history.orders().appliedEventSequence());
    }

    private void addBars() {
        queries.put("progress", history::progress);
        queries.put("barsSince: newest of all markets and intervals", () -> history.barsSince(
            IntStream.rangeClosed(1, past.instruments()).boxed().flatMap(instrument -> History.INTERVALS.stream()
                .map(interval -> new History.BarsRequest(instrument, interval, 0))).toList(),
            past.timeNs(past.trades()) / 1_000_000));
        for (final KlineInterval interval : KlineInterval.values()) {
            // One year, or its first LIMIT_MAX bars.
            queries.put("klines: a year of " + interval.text(), () -> history.klines(instrument(), interval.text(),
                past.timeNs(0) / 1_000_000, past.timeNs(past.trades()) / 1_000_000, History.LIMIT_MAX));
        }
    }

    /** A random order, unless its account has none. */
    private List<History.OrderRow> anOrder() {
        return history.orders().newest(account(), 0, id(), 1);
    }

    private long account() {
        return past.accountOf(random.nextDouble());
    }

    private int instrument() {
        return 1 + random.nextInt(past.instruments());
    }

    /** A random order or trade id. */
    private long id() {
        return 1 + random.nextLong(past.trades());
    }
}
