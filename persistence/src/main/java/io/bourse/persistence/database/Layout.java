package io.bourse.persistence.database;

import java.util.List;

/** Names and numbers on which all users of the database agree. */
public final class Layout {
    /** Tables derived from the engine's events, each after the tables that it references. */
    public static final List<String> TABLES = List.of(
        "months", "archived_trades", "archived_ledger", "definition_history", "order_amendments",
        "assets", "instruments", "accounts", "blocked_sessions", "fee_rates",
        "order_lists", "orders", "trades", "prevented_matches", "ledger_singles", "ledger_runs", "balances", "transfers",
        "stored_klines", "open_minutes", "market_days",
        "futures_wallets", "positions", "futures_entries", "funding_rounds", "mark_candles");
    /** The views of the ledger and the candles. How each is divided into its two tables depends on the batches. */
    public static final List<String> VIEWS = List.of("ledger_entries", "klines");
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
            case "ledger_singles", "ledger_runs" -> "ledger_entries";
            case "stored_klines", "open_minutes" -> "klines";
            default -> table;
        };
    }
}
