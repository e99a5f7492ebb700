package io.bourse.engine;

import io.bourse.engine.collection.HashTable;
import io.bourse.engine.collection.Hashing;
import io.bourse.engine.collection.Pages;

import java.util.Arrays;

/** Assets, accounts and their balances. Every change of a balance is made here and reported as an entry of the ledger. */
final class Ledger {
    /** Account id of the fee account in events. */
    static final long FEE_ACCOUNT = 0;
    /** Maximum supply of one asset in the exchange, minor units, so that no sum of balances overflows. */
    static final long SUPPLY_MAX = Long.MAX_VALUE / 2;

    private final EngineListener listener;
    private final Hashing hashing;
    private final HashTable<Account> byExternalId = new HashTable<>();
    private final Limits limits;
    private final Shares shares;
    /** By id; null for one that was removed. */
    private Asset[] assets = new Asset[1];
    /** In the order of their ids, from index 1. */
    private final Pages<Account> accounts = new Pages<>();
    private int accountCount;
    /** The indexes at which the ids jump, because a restore has skipped some. */
    private int[] jumps = {};
    private long skippedId;
    private int assetCount;

    Ledger(final Limits limits, final EngineListener listener, final Hashing hashing, final Shares shares) {
        this.listener = listener;
        this.hashing = hashing;
        this.shares = shares;
        this.limits = limits;
    }

    int accountCount() {
        return accountCount;
    }

    boolean isFullOfAccounts() {
        return accountCount >= limits.of(Limit.ACCOUNTS);
    }

    boolean isFullOfSubAccounts(final Account master) {
        int count = 0;
        for (Account member = master.nextOfFamily; member != null; member = member.nextOfFamily) {
            count++;
        }
        return count >= limits.of(Limit.SUB_ACCOUNTS) ||
            !shares.allowsFree(accountCount, limits.of(Limit.ACCOUNTS), master, false);
    }

    /** The account of an id, or null. */
    Account account(final long accountId) {
        final Account atIndex = accountId > 0 && accountId <= accountCount ? accounts.get((int) accountId) : null;
        return atIndex != null && atIndex.accountId == accountId ? atIndex : accountAfterJump(accountId);
    }

    private Account accountAfterJump(final long accountId) {
        long index = accountId;
        int last = accountCount;
        for (int i = jumps.length - 1; i >= 0; i--) {
            if (accountId >= accounts.get(jumps[i]).accountId) {
                index = accountId - accounts.get(jumps[i]).accountId + jumps[i];
                break;
            }
            last = jumps[i] - 1;
        }
        return index > 0 && index <= last ? accounts.get((int) index) : null;
    }

    /** The account at a place in the order of ids, from 1 to {@link #accountCount}. */
    Account accountAt(final int index) {
        return accounts.get(index);
    }

    long lastAccountId() {
        return accountCount == 0 ? 0 : accounts.get(accountCount).accountId;
    }

    /** Makes the ids of later accounts higher than this one. */
    void skipAccountIds(final long throughId) {
        skippedId = Math.max(skippedId, throughId);
    }

    Account accountByExternalId(final long high, final long low) {
        Account account = byExternalId.first(hashing.hash(high, low, 0));
        while (account != null && (account.externalIdHigh != high || account.externalIdLow != low)) {
            account = byExternalId.next(account);
        }
        return account;
    }

    Account addAccount(final long externalIdHigh, final long externalIdLow) {
        return addAccount(Math.max(lastAccountId(), skippedId) + 1, externalIdHigh, externalIdLow);
    }

    /** Adds an account with an id above all others. */
    Account addAccount(final long accountId, final long externalIdHigh, final long externalIdLow) {
        if (accountId != lastAccountId() + 1) {
            jumps = Arrays.copyOf(jumps, jumps.length + 1);
            jumps[jumps.length - 1] = accountCount + 1;
        }
        accountCount++;
        accounts.reserve(accountCount);
        final Account account = new Account(accountId, externalIdHigh, externalIdLow);
        accounts.set(accountCount, account);
        byExternalId.add(account, hashing.hash(externalIdHigh, externalIdLow, 0));
        return account;
    }

    int assetCount() {
        return assetCount;
    }

    boolean isFullOfAssets() {
        return assetCount >= limits.of(Limit.ASSETS);
    }

    /** The asset of an id, or null. */
    Asset asset(final int assetId) {
        return assetId > 0 && assetId <= assetCount ? assets[assetId] : null;
    }

    Asset assetBySymbol(final long symbol0, final long symbol1) {
        for (int i = 1; i <= assetCount; i++) {
            if (assets[i] != null && assets[i].symbol0 == symbol0 && assets[i].symbol1 == symbol1) {
                return assets[i];
            }
        }
        return null;
    }

    Asset addAsset(final long symbol0, final long symbol1, final int decimals) {
        final Asset asset = new Asset();
        skipAssetIds(assetCount + 1);
        asset.assetId = assetCount;
        asset.symbol0 = symbol0;
        asset.symbol1 = symbol1;
        asset.decimals = decimals;
        assets[assetCount] = asset;
        return asset;
    }

    /** Uses up the ids of assets up to this one. */
    void skipAssetIds(final int throughId) {
        assetCount = Math.max(assetCount, throughId);
        assets = Arrays.copyOf(assets, assetCount + 1);
    }

    void removeAsset(final Asset asset) {
        assets[asset.assetId] = null;
    }

    void lock(
        final Account account, final int assetId, final long amount, final BalanceCause cause,
        final long referenceId, final int instrumentId) {
        change(account, assetId, -amount, amount, cause, referenceId, instrumentId);
    }

    void release(
        final Account account, final int assetId, final long amount, final BalanceCause cause,
        final long referenceId, final int instrumentId) {
        change(account, assetId, amount, -amount, cause, referenceId, instrumentId);
    }

    /** Changes a balance. There is no event if nothing changes. */
    void change(
        final Account account, final int assetId, final long availableDelta, final long lockedDelta,
        final BalanceCause cause, final long referenceId, final int instrumentId) {
        if (availableDelta == 0 && lockedDelta == 0) {
            return;
        }
        final long available = account.available(assetId) + availableDelta;
        final long locked = account.locked(assetId) + lockedDelta;
        if (available < 0 || locked < 0) {
            throw new IllegalStateException("negative balance: accountId=" + account.accountId + " assetId=" + assetId +
                " available=" + available + " locked=" + locked + " cause=" + cause + " referenceId=" + referenceId);
        }
        account.balance(assetId, available, locked);
        if (availableDelta != -lockedDelta) {
            assets[assetId].accountsTotal += availableDelta + lockedDelta;
        }
        listener.onBalanceChanged(
            account.accountId, assetId, available, locked, availableDelta, lockedDelta, cause, referenceId, instrumentId);
    }

    /** Takes an amount from the fee account, which must have it. */
    void payFees(final int assetId, final long amount) {
        changeFees(assetId, -amount, BalanceCause.TRANSFER_OUT, 0, 0);
    }

    /** Adds a fee to the fee account, or takes a rebate (negative) from it. */
    void collectFee(final int assetId, final long fee, final long tradeId, final int instrumentId) {
        if (fee != 0) {
            changeFees(assetId, fee, fee > 0 ? BalanceCause.FEE_COLLECTED : BalanceCause.REBATE_PAID, tradeId, instrumentId);
        }
    }

    private void changeFees(
        final int assetId, final long delta, final BalanceCause cause, final long referenceId, final int instrumentId) {
        final Asset asset = assets[assetId];
        asset.feesCollected += delta;
        if (asset.feesCollected < 0) {
            throw new IllegalStateException(
                "negative fee account: assetId=" + assetId + " cause=" + cause + " referenceId=" + referenceId);
        }
        listener.onBalanceChanged(FEE_ACCOUNT, assetId, asset.feesCollected, 0, delta, 0, cause, referenceId, instrumentId);
    }
}
