package io.bourse.deploy.admin.history;

import io.bourse.accounts.data.Row;
import io.bourse.derivatives.PerpetualViews;
import io.bourse.derivatives.WalletView;
import io.bourse.engine.Engine;
import io.bourse.engine.RecordKind;
import io.bourse.gateway.business.custody.WalletHealth;
import io.bourse.marketdata.StoredBooks;
import io.bourse.persistence.admin.StoredState;
import io.bourse.persistence.admin.StoredState.Columns;
import io.bourse.persistence.admin.StoredState.Trades;
import io.bourse.persistence.query.Consistency;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the engine with PostgreSQL and Redis, and the tables of PostgreSQL with each other. */
final class Reconciliation {
    /** Maximum number of differences that are reported individually. */
    static final int EXAMPLES_MAX = 20;

    // Columns of StoredState.
    private static final int ACCOUNT = 0;
    private static final int ASSET = 1;
    private static final int AVAILABLE = 2;
    private static final int LOCKED = 3;
    private static final String[] ORDER_FIELDS =
        {"orderId", "accountId", "instrumentId", "priceTicks", "quantityLots", "executedLots"};
    private static final int FEE_ACCOUNT = 0;
    private static final int CUSTODY_ACCOUNT = -1;
    private static final int IN_BOOK = 0;
    private static final int BUY = 0;

    private final List<Check> checks = new ArrayList<>();
    private final List<String> examples = new ArrayList<>();

    /** One comparison: its name, the number of compared items and the number of differences. */
    static final class Check {
        private final String name;
        private long comparedCount;
        private long differentCount;

        private Check(final String name) {
            this.name = name;
        }

        String name() {
            return name;
        }

        long comparedCount() {
            return comparedCount;
        }

        long differentCount() {
            return differentCount;
        }
    }

    List<Check> checks() {
        return checks;
    }

    /** Descriptions of the first differences. */
    List<String> examples() {
        return examples;
    }

    boolean isEqual() {
        return checks.stream().allMatch(check -> check.differentCount == 0);
    }

    /** Checks that the tables of PostgreSQL are consistent with each other. */
    void checkTables(final Consistency tables) {
        final Check ledger = add("balances are the sums of their ledger entries");
        ledger.comparedCount = tables.ledgerEntryCount();
        ledger.differentCount = tables.balanceMismatches();
        if (tables.balanceMismatches() > 0) {
            example(tables.balanceMismatches() + " balances are not the sum of their ledger entries");
        }
        final Check money = add("money of each asset adds up to zero");
        tables.assets().forEach(asset -> compare(money, asset.addsUp(), () -> asset.symbol() + ": customers have " +
            asset.customers() + ", fees " + asset.fees() + ", held outside " + asset.custody() + ", deposits less withdrawals " +
            asset.transfers()));
        final Check executions = add("orders have executed what was traded");
        executions.comparedCount = tables.orderCount();
        if (!tables.isExecutionTraded()) {
            executions.differentCount = 1;
            example("orders have executed " + tables.executedLots() + " lots, trades moved " + tables.tradedLots() +
                ", which is not half of it");
        }
    }

    /** Compares what each wallet has last counted on its chain with the ledger at that time. A stale count proves nothing. */
    void checkChains(final Map<Row.Statement, Integer> statements, final List<WalletHealth> wallets) {
        if (statements.isEmpty()) {
            return;
        }
        final Check coins = add("coins: chains = ledger");
        statements.forEach((it, decimals) -> {
            final String subject = it.asset() + " on " + it.network() + " at block " + it.height() + ", " + it.time();
            final boolean isStale = wallets.stream().anyMatch(wallet -> wallet.isOverdue(it));
            compare(coins, !isStale && it.difference(decimals).signum() == 0, () -> isStale
                ? subject + ": this count is stale; see bourse wallet status"
                : subject + ": the chain has " + it.onChain() + ", which differs from the ledger by " + it.difference(decimals)
                .toPlainString());
        });
    }

    /** Compares PostgreSQL with the engine at the same event. */
    void checkDatabase(final Engine engine, final StoredState stored) {
        final Check balances = add("balances: engine = PostgreSQL");
        final Check orders = add("open orders: engine = PostgreSQL");
        final Check trades = add("trades: engine = PostgreSQL");
        final Map<Long, Long> own = new HashMap<>();
        final int[] row = {0};
        final Columns held = stored.balances();
        for (; row[0] < held.rowCount() && held.get(row[0], ACCOUNT) <= FEE_ACCOUNT; row[0]++) {
            own.put(ownKey(held.get(row[0], ACCOUNT), held.get(row[0], ASSET)), held.get(row[0], AVAILABLE));
        }
        final long[] foundOrders = {0};
        StateRecords.forEach(engine, (kind, fields) -> {
            switch (kind) {
                case ASSET -> {
                    final long assetId = fields.get("assetId");
                    compareOwn(balances, own, FEE_ACCOUNT, assetId, fields.get("feesCollected"));
                    compareOwn(balances, own, CUSTODY_ACCOUNT, assetId,
                        fields.get("withdrawalsTotal") - fields.get("depositsTotal"));
                }
                case BALANCE -> row[0] = compareBalance(balances, held, row[0], fields);
                case ORDER -> foundOrders[0] += compareOrder(orders, stored.openOrders(), fields) ? 1 : 0;
                case INSTRUMENT -> {
                    final int instrumentId = (int) fields.get("instrumentId");
                    final long newest = fields.get("lastTradeId");
                    final Trades there = stored.trades().getOrDefault(instrumentId, new Trades(0, 0));
                    // The rules of 0.8 skip no ids.
                    final long count = Objects.requireNonNullElse(fields.find("tradeCount", 0), newest);
                    trades.comparedCount += count;
                    if (there.lastTradeId() != newest || there.count() != count) {
                        trades.differentCount += Math.max(1, Math.abs(count - there.count()));
                        example("instrument " + instrumentId + ": the engine has made " + count + " trades, PostgreSQL has " +
                            there.count() + ", the newest is " + there.lastTradeId());
                    }
                }
                default -> {
                    // Records that are not stored in PostgreSQL, or only as a part of others.
                }
            }
        });
        for (; row[0] < held.rowCount(); row[0]++) {
            differ(balances, "PostgreSQL has a balance that the engine does not have: " + balanceText(held, row[0]));
        }
        final long surplus = stored.openOrders().rowCount() - foundOrders[0];
        if (surplus > 0) {
            orders.differentCount += surplus;
            example(surplus + " orders are open in PostgreSQL and not in the engine");
        }
    }

    /** Compares Redis with the engine at the same event. */
    void checkBooks(final Engine engine, final StoredBooks stored) {
        final Check levels = add("price levels: engine = Redis");
        final Check trades = add("newest trades: engine = Redis");
        final Map<Integer, StoredBooks.Book> books = new HashMap<>();
        stored.books().forEach(book -> books.put(book.instrumentId(), book));
        final Map<Level, Long> expected = new HashMap<>();
        StateRecords.forEach(engine, (kind, fields) -> {
            if (kind == RecordKind.ORDER && fields.get("place") == IN_BOOK) {
                expected.merge(
                    new Level((int) fields.get("instrumentId"), fields.get("side") == BUY, fields.get("priceTicks")),
                    fields.get("remainingLots") - fields.get("hiddenLots"), Long::sum);
            } else if (kind == RecordKind.INSTRUMENT) {
                final StoredBooks.Book book = books.get((int) fields.get("instrumentId"));
                final long newest = fields.get("lastTradeId");
                // A rebuilt Redis has no trade of a market whose last one was archived.
                compare(trades, book != null && (book.lastTradeId() == newest || book.lastTradeId() == 0), () -> "instrument " +
                    fields.get("instrumentId") + ": the newest trade of the engine is " + newest + ", Redis has " +
                    (book == null ? "no such market" : book.lastTradeId()));
            }
        });
        for (final StoredBooks.Book book : stored.books()) {
            checkSide(levels, expected, book, true, book.bids());
            checkSide(levels, expected, book, false, book.asks());
        }
        expected.forEach((level, lots) -> differ(levels, "Redis lacks " + level + " with " + lots + " lots"));
    }

    /** Compares futures wallets and positions, and checks that the clearing account holds exactly their money. */
    void checkPerpetuals(final Engine engine, final PerpetualViews perpetuals, final StoredState.Futures stored) {
        if (perpetuals.clearingAccountId() == 0) {
            return;
        }
        final List<WalletView> wallets = perpetuals.allWallets().toList();
        compareRows("futures wallets", stored.wallets(), wallets.stream().filter(it -> it.balance() != 0)
            .map(it -> List.of(it.accountId(), (long) it.assetId(), it.balance())));
        compareRows("positions and funds", stored.positions(), wallets.stream().flatMap(wallet -> wallet.positions().stream()
            .filter(it -> it.lots() != 0 || it.isolatedBalance() != 0)
            .map(it -> List.of(wallet.accountId(), (long) it.instrumentId(), it.lots(), it.cost(), it.isolatedBalance()))));
        if (stored.booked() != null) {
            compareRows("futures ledger", stored.booked(), wallets.stream().filter(it -> it.money() != 0)
                .map(it -> List.of(it.accountId(), (long) it.assetId(), it.money())));
        }
        final Map<Integer, Long> owed = new HashMap<>();
        wallets.forEach(it -> owed.merge(it.assetId(), it.money() - it.positions().stream().mapToLong(WalletView.Holding::cost)
            .sum(), Long::sum));
        perpetuals.markets().forEach(it -> owed.merge(engine.instrument(it.instrumentId()).quoteAssetId(), it.rates().pool(),
            Long::sum));
        final Check money = add("money of perpetuals = clearing account");
        owed.forEach((assetId, amount) -> {
            final long held = engine.available(perpetuals.clearingAccountId(), assetId);
            compare(money, held == amount, () -> "asset " + assetId + ": perpetuals have " + amount + ", the clearing account " +
                held);
        });
    }

    private void compareRows(final String name, final Columns stored, final Stream<List<Long>> ofEngine) {
        final Check check = add(name + ": engine = PostgreSQL");
        final Set<List<Long>> rows = IntStream.range(0, stored.rowCount()).mapToObj(stored::row).collect(Collectors.toSet());
        ofEngine.forEach(row -> {
            final boolean isStored = rows.remove(row);
            compare(check, isStored, () -> name + ": PostgreSQL lacks the row " + row);
        });
        rows.forEach(row -> differ(check, name + ": the engine lacks the row " + row));
    }

    private void checkSide(
        final Check check, final Map<Level, Long> expected, final StoredBooks.Book book, final boolean isBid,
        final Map<Long, Long> levels) {
        levels.forEach((priceTicks, lots) -> {
            final Level level = new Level(book.instrumentId(), isBid, priceTicks);
            final Long engineLots = expected.remove(level);
            compare(check, lots.equals(engineLots),
                () -> "Redis has " + lots + " lots at " + level + ", the engine " + (engineLots == null ? "none" : engineLots));
        });
    }

    private void compareOwn(
        final Check check, final Map<Long, Long> own, final int accountId, final long assetId, final long expected) {
        final long there = own.getOrDefault(ownKey(accountId, assetId), 0L);
        compare(check, there == expected, () -> (accountId == FEE_ACCOUNT ? "fees" : "money held outside") + " of asset " +
            assetId + ": engine " + expected + ", PostgreSQL " + there);
    }

    /** Compares a balance. Both inputs are sorted by account and asset. Returns the next row to compare. */
    private int compareBalance(final Check check, final Columns held, final int from, final StateRecords fields) {
        final long accountId = fields.get("accountId");
        final long assetId = fields.get("assetId");
        int row = from;
        while (row < held.rowCount() && (held.get(row, ACCOUNT) < accountId ||
            held.get(row, ACCOUNT) == accountId && held.get(row, ASSET) < assetId)) {
            differ(check, "PostgreSQL has a balance that the engine does not have: " + balanceText(held, row));
            row++;
        }
        final boolean isThere = row < held.rowCount() && held.get(row, ACCOUNT) == accountId && held.get(row, ASSET) == assetId;
        final int found = row;
        compare(check, isThere && held.get(row, AVAILABLE) == fields.get("available") &&
            held.get(row, LOCKED) == fields.get("locked"), () -> "account " + accountId + " asset " + assetId + ": engine " +
            fields.get("available") + " available, " + fields.get("locked") + " locked; PostgreSQL " +
            (isThere ? balanceText(held, found) : "has none"));
        return isThere ? row + 1 : row;
    }

    /** Compares an order. Returns whether it is open in PostgreSQL too. */
    private boolean compareOrder(final Check check, final Columns open, final StateRecords fields) {
        final int row = open.find(fields.get("orderId"));
        boolean isSame = row >= 0;
        for (int i = 1; i < ORDER_FIELDS.length && isSame; i++) {
            isSame = open.get(row, i) == fields.get(ORDER_FIELDS[i]);
        }
        compare(check, isSame, () -> {
            final StringBuilder text = new StringBuilder("order");
            for (int i = 0; i < ORDER_FIELDS.length; i++) {
                text.append(' ').append(ORDER_FIELDS[i]).append('=').append(fields.get(ORDER_FIELDS[i]));
            }
            text.append(row < 0 ? " is not open in PostgreSQL" : "; in PostgreSQL");
            for (int i = 1; i < ORDER_FIELDS.length && row >= 0; i++) {
                text.append(' ').append(ORDER_FIELDS[i]).append('=').append(open.get(row, i));
            }
            return text.toString();
        });
        return row >= 0;
    }

    private static String balanceText(final Columns held, final int row) {
        return "account " + held.get(row, ACCOUNT) + " asset " + held.get(row, ASSET) + ": " + held.get(row, AVAILABLE) +
            " available, " + held.get(row, LOCKED) + " locked";
    }

    private static long ownKey(final long accountId, final long assetId) {
        return assetId * 2 - accountId;
    }

    private Check add(final String name) {
        final Check check = new Check(name);
        checks.add(check);
        return check;
    }

    private void compare(final Check check, final boolean isSame, final Supplier<String> difference) {
        check.comparedCount++;
        if (!isSame) {
            check.differentCount++;
            if (examples.size() < EXAMPLES_MAX) {
                examples.add(difference.get());
            }
        }
    }

    private void differ(final Check check, final String difference) {
        compare(check, false, () -> difference);
    }

    private void example(final String difference) {
        if (examples.size() < EXAMPLES_MAX) {
            examples.add(difference);
        }
    }

    private record Level(int instrumentId, boolean isBid, long priceTicks) {
        @Override
        public String toString() {
            return (isBid ? "bid " : "ask ") + priceTicks + " ticks of instrument " + instrumentId;
        }
    }
}
