package io.bourse.persistence.database;

import java.util.List;

/** Names and numbers on which all users of the database agree. */
public final class Layout {
    /** Tables derived from the engine's events, each after the tables that it references. */
    public static final List<String> TABLES = List.of(
        "months", "archived_trades", "archived_ledger", "definition_history", "order_amendments",
        "assets", "instruments", "accounts", "blocked_sessions", "fee_rates",
        "order_lists", "orders", "trades", "prevented_matches", "ledger_singles", "ledger_runs", "balances", "transfers",
        "klines", "market_days");
    /** The view of the ledger. How its entries are divided into its two tables depends on the batches. */
    public static final String LEDGER = "ledger_entries";
    /** The table of {@link CheckpointTable}. */
    public static final String CHECKPOINT = "consumer_checkpoint";
    /** Key of the advisory lock that the writing instance holds. Other locks follow it. */
    public static final long LOCK_KEY = 0x626F75727365L;
    /** The account of what the exchange holds outside, in wallets and at banks. */
    public static final long CUSTODY_ACCOUNT_ID = -1;

    private static final List<String> LEDGER_TABLES = List.of("ledger_singles", "ledger_runs");

    private Layout() {
    }

    /** The {@link #TABLES}, with the view of the ledger in place of its tables. */
    public static List<String> contents() {
        return TABLES.stream().map(Layout::contentsOf).distinct().toList();
    }

    /** What to read for the contents of a table: the table, or the view of the ledger. */
    public static String contentsOf(final String table) {
        return LEDGER_TABLES.contains(table) ? LEDGER : table;
    }
}
