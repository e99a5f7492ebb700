package io.bourse.persistence.database;

import java.util.List;

/** Names and numbers on which all users of the database agree. */
public final class Layout {
    /** Tables derived from the engine's events, each after the tables that it references. */
    public static final List<String> TABLES = List.of(
        "months", "archived_trades", "archived_ledger", "definition_history", "amendment_rows", "amendment_blocks",
        "assets", "instruments", "accounts", "blocked_sessions", "fee_rates",
        "order_lists", "order_rows", "order_blocks", "order_keys", "open_blocks", "open_blocks_owner",
        "trades", "prevented_matches", "ledger_singles", "ledger_runs", "ledger_blocks", "balances", "transfers",
        "stored_klines", "open_minutes", "market_days",
        "futures_wallets", "positions", "futures_entries", "funding_rounds", "mark_candles");
    /** The views that join tables whose division depends on the batches, each after the views that it reads. */
    public static final List<String> VIEWS = List.of("all_order_blocks", "all_ledger_blocks", "all_amendment_blocks",
        "unsealed_orders", "orders", "order_amendments", "ledger_entries", "klines");
    /** The table of {@link CheckpointTable}. */
    public static final String CHECKPOINT = "consumer_checkpoint";
    /** Key of the advisory lock that the writing instance holds. Other locks follow it. */
    public static final long LOCK_KEY = 0x626F75727365L;
    /** The account of what the exchange holds outside, in wallets and at banks. */
    public static final long CUSTODY_ACCOUNT_ID = -1;

    private Layout() {
    }

    /** The {@link #TABLES}, with the {@link #VIEWS} in place of their tables. */
    public static List<String> contents() {
        return TABLES.stream().map(Layout::contentsOf).distinct().toList();
    }

    /** What to read for the contents of a table: the table, or its view. */
    public static String contentsOf(final String table) {
        return switch (table) {
            case "order_rows", "order_blocks", "order_keys", "open_blocks", "open_blocks_owner" -> "orders";
            case "amendment_rows", "amendment_blocks" -> "order_amendments";
            case "ledger_singles", "ledger_runs", "ledger_blocks" -> "ledger_entries";
            case "stored_klines", "open_minutes" -> "klines";
            default -> table;
        };
    }
}
