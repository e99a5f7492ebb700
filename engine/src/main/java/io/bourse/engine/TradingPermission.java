package io.bourse.engine;

/** A rule of the application about who may enter orders: see {@link AccountOperations#restrictTrading}. */
public interface TradingPermission {
    /** Whether an account that is no sub-account, and its family, may. It must be deterministic, and should not allocate. */
    boolean allows(long masterAccountId);
}
