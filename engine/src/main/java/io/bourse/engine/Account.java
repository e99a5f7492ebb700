package io.bourse.engine;

import io.bourse.engine.collection.IndexedHeap;
import io.bourse.engine.collection.Keyed;

import java.util.Arrays;

/** An account with balances and orders. Ids rise from 1; 0 is the operator and, in events, the fee account. */
public final class Account extends Keyed {
    private static final int INITIAL_ASSETS = 8;
    private static final long[] NO_BALANCES = {};

    final long accountId;
    final long externalIdHigh;
    final long externalIdLow;
    final OrderIdList orderIds = new OrderIdList();
    /** Of the whole family; only that of the master is used. Null before the first nonce. */
    Nonces.Window nonces;
    /** Its master, or itself. A master and its sub-accounts are a family, which has one block and one set of limits. */
    Account master = this;
    /** Next sub-account of the family, by id. */
    Account nextOfFamily;
    /** Of the whole family; only the master counts. */
    int openOrderCount;
    /** Of the whole family; only the master counts. */
    int pendingWithdrawalCount;
    /** The family's entries in {@link Retries}; only the master counts. */
    int recentOrderCount;
    /** Oldest stored deposit, withdrawal or transfer, see {@link TransferWindow}. */
    Transfer oldestTransfer;
    Transfer youngestTransfer;
    int transferCount;
    /** Ids of older transfers; null before the first. */
    UsedIds usedTransferIds;
    /** Of the whole family; only that of the master is used. */
    final IdCount recentIds = new IdCount();
    AccountBlock block = AccountBlock.NONE;
    boolean paysFeesInQuote;
    /** The mode of the orders that name none. */
    SelfTradePrevention selfTradePrevention = SelfTradePrevention.NONE;
    long tradeGroup;
    int feeTier;
    int maxOpenOrders;
    long maxOpenNotional;
    /** Maintained while there is a limit of open notional; null before the first limit. */
    Exposures exposures;
    /** Number of reports of its orders and requests so far, see {@link Order#reportNumber()}. */
    long reportCount;
    /** First client session of the account; null before the first. */
    ClientSession firstClientSession;
    /** First quote set of the account; null before the first. */
    QuoteSet firstQuoteSet;
    long deadManDeadlineNs;
    /** Index of its timer in {@link DeadManTimers}; null before the first. */
    IndexedHeap.Entry<Account> deadManEntry;
    /** Available and locked balance of each asset, side by side because they change together. */
    private long[] balances = NO_BALANCES;

    Account(final long accountId, final long externalIdHigh, final long externalIdLow) {
        this.accountId = accountId;
        this.externalIdHigh = externalIdHigh;
        this.externalIdLow = externalIdLow;
    }

    /** Id of the account: 1, 2, 3 ..., with a gap after {@link Funds#skipIds}. */
    public long accountId() {
        return accountId;
    }

    /** First half of the external id given when the account was created. */
    public long externalIdHigh() {
        return externalIdHigh;
    }

    /** Second half of the external id given when the account was created. */
    public long externalIdLow() {
        return externalIdLow;
    }

    /** Whether the account is blocked from entering orders. */
    public boolean isBlocked() {
        return block != AccountBlock.NONE;
    }

    /** What the operator forbids the account. */
    public AccountBlock block() {
        return block;
    }

    /** Id of the master of a sub-account; 0 for all other accounts. */
    public long masterAccountId() {
        return master == this ? 0 : master.accountId;
    }

    /** The first account of its family: its master, or itself. */
    public Account master() {
        return master;
    }

    /** The next sub-account of its family, or null. */
    public Account nextOfFamily() {
        return nextOfFamily;
    }

    /** Whether its buys pay their fees in the quote asset while its available balance covers them. */
    public boolean paysFeesInQuote() {
        return paysFeesInQuote;
    }

    /** The mode of self-trade prevention of the orders that name none. */
    public SelfTradePrevention selfTradePrevention() {
        return selfTradePrevention;
    }

    /** Number of its newest report, see {@link Order#reportNumber()}. */
    public long reportCount() {
        return reportCount;
    }

    /** Trade group; 0: none. Orders with self-trade prevention do not trade with other accounts of the same group. */
    public long tradeGroup() {
        return tradeGroup;
    }

    /** Fee tier, 0 to 7. */
    public int feeTier() {
        return feeTier;
    }

    /** Maximum number of open orders; 0: the limit of the engine. */
    public int maxOpenOrders() {
        return maxOpenOrders;
    }

    /** Maximum open notional per instrument, quote minor units; 0: no limit. */
    public long maxOpenNotional() {
        return maxOpenNotional;
    }

    /** When its dead-man timer fires, ns since the epoch; 0: no timer. */
    public long deadManDeadlineNs() {
        return deadManDeadlineNs;
    }

    /** Becomes the newest sub-account of a master. */
    void join(final Account newMaster) {
        Account last = newMaster;
        while (last.nextOfFamily != null) {
            last = last.nextOfFamily;
        }
        last.nextOfFamily = this;
        master = newMaster;
    }

    void settings(final long group, final int tier, final int openOrders, final long openNotional) {
        tradeGroup = group;
        feeTier = tier;
        maxOpenOrders = openOrders;
        maxOpenNotional = openNotional;
    }

    boolean familyHasMoney() {
        for (Account member = master; member != null; member = member.nextOfFamily) {
            for (final long balance : member.balances) {
                if (balance != 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Available balance, minor units. */
    long available(final int assetId) {
        return 2 * assetId < balances.length ? balances[2 * assetId] : 0;
    }

    /** Balance reserved by orders and withdrawals, minor units. */
    long locked(final int assetId) {
        return 2 * assetId + 1 < balances.length ? balances[2 * assetId + 1] : 0;
    }

    void balance(final int assetId, final long newAvailable, final long newLocked) {
        if (2 * assetId + 1 >= balances.length) {
            balances = Arrays.copyOf(balances, 2 * Math.max(assetId + 1, Math.max(INITIAL_ASSETS, balances.length)));
        }
        balances[2 * assetId] = newAvailable;
        balances[2 * assetId + 1] = newLocked;
    }
}
