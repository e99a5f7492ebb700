package io.bourse.persistence.database;

import java.util.List;

/** Names and numbers on which all users of the database agree. */
public final class Layout {
    /** Tables derived from the engine's events, each after the tables that it references. */
    public static final List<String> TABLES = List.of(
        "months", "archived_trades", "archived_ledger", "definition_history", "order_amendments",
        "assets", "instruments", "accounts", "blocked_sessions", "fee_rates",
        "order_lists", "orders", "trades", "prevented_matches", "ledger_entries", "balances", "transfers", "klines");
    /** The table of {@link CheckpointTable}. */
    public static final String CHECKPOINT = "consumer_checkpoint";
    /** Key of the advisory lock that the writing instance holds. Other locks follow it. */
    public static final long LOCK_KEY = 0x626F75727365L;
    /** The account of what the exchange holds outside, in wallets and at banks. */
    public static final long CUSTODY_ACCOUNT_ID = -1;

    private Layout() {
    }
}
