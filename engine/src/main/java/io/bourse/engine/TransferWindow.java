package io.bourse.engine;

import io.bourse.engine.collection.HashTable;
import io.bourse.engine.collection.Hashing;
import io.bourse.engine.collection.IntrusiveList;

/**
 * Deposits, withdrawals and transfers by (paying) account and id. The newest ones are stored with their answers, up to a limit
 * per account and a total limit. Of older ones only the id is kept, see {@link UsedIds}.
 */
class TransferWindow {
    /** Of all families. */
    final IdCount recentIds = new IdCount();

    private final Hashing hashing;
    private final HashTable<Transfer> byId = new HashTable<>();
    private final Limits limits;
    private final Expiries clock;
    private final Shares shares;
    private final IntrusiveList<Transfer> byAge = new IntrusiveList<>();
    private Transfer free;
    private long usedIdCount;

    TransferWindow(final Limits limits, final Hashing hashing, final Expiries clock, final Shares shares) {
        this.limits = limits;
        this.hashing = hashing;
        this.clock = clock;
        this.shares = shares;
    }

    /** Number of transfers that are stored with their answers. */
    int count() {
        return byId.size();
    }

    /** Number of transfers of which only the id is kept. */
    long usedIdCount() {
        return usedIdCount;
    }

    Transfer oldest() {
        return byAge.first();
    }

    Transfer find(final Account account, final long high, final long low) {
        Transfer transfer = byId.first(hashing.hash(account.accountId, high, low));
        while (transfer != null &&
            !(transfer.account == account && transfer.idempotencyHigh == high && transfer.idempotencyLow == low)) {
            transfer = byId.next(transfer);
        }
        return transfer;
    }

    boolean isUsed(final Account account, final long high, final long low) {
        return find(account, high, low) != null || isForgotten(account, high, low);
    }

    private static boolean isForgotten(final Account account, final long high, final long low) {
        return account.usedTransferIds != null && account.usedTransferIds.contains(UsedIds.of(high, low));
    }

    /**
     * Why an id that is not stored here cannot be used; null if it can. Ids are kept for ever, so the limits bound how fast users
     * add them. What an operator credits is never refused for that.
     */
    RejectReason check(final Account account, final long high, final long low, final boolean isByUser) {
        if (isForgotten(account, high, low)) {
            return RejectReason.ALREADY_EXECUTED;
        }
        return hasRoom(account, isByUser) ? null : RejectReason.LIMIT_REACHED;
    }

    boolean hasRoom(final Account account, final boolean isByUser) {
        final int recent = account.master.recentIds.at(clock.nowNs);
        final int familyLimit = limits.of(Limit.TRANSFER_IDS_PER_ACCOUNT);
        return !isByUser ||
            recent < familyLimit && shares.allows(recentIds.at(clock.nowNs), limits.of(Limit.TRANSFER_IDS), recent, familyLimit);
    }

    /** Counts a new id that a user has used. */
    void countRecent(final Account account) {
        account.master.recentIds.increment(clock.nowNs);
        recentIds.increment(clock.nowNs);
    }

    /** Stores a new id. The caller sets the other fields. */
    Transfer remember(final Account account, final long high, final long low) {
        if (account.transferCount >= limits.of(Limit.REMEMBERED_TRANSFERS_PER_ACCOUNT)) {
            forget(account.oldestTransfer);
        } else if (byId.size() >= limits.of(Limit.REMEMBERED_TRANSFERS)) {
            forget(oldest());
        }
        return add(account, high, low);
    }

    /** Stores an id beyond the limits too, which a snapshot has after they were lowered. */
    Transfer add(final Account account, final long high, final long low) {
        final Transfer transfer = free == null ? new Transfer() : free;
        free = transfer.nextFree;
        transfer.nextFree = null;
        transfer.account = account;
        transfer.idempotencyHigh = high;
        transfer.idempotencyLow = low;
        byId.add(transfer, hashing.hash(account.accountId, high, low));
        append(transfer);
        return transfer;
    }

    /** Adds an id without its answer; false if it is 0 or already there. */
    boolean addUsedId(final Account account, final long id) {
        if (account.usedTransferIds == null) {
            account.usedTransferIds = new UsedIds(hashing);
        }
        if (id == 0 || account.usedTransferIds.contains(id)) {
            return false;
        }
        account.usedTransferIds.add(id);
        usedIdCount++;
        return true;
    }

    private void append(final Transfer transfer) {
        final Account account = transfer.account;
        byAge.append(transfer, transfer.link);
        if (account.youngestTransfer == null) {
            account.oldestTransfer = transfer;
        } else {
            account.youngestTransfer.youngerOfAccount = transfer;
        }
        account.youngestTransfer = transfer;
        account.transferCount++;
    }

    /** Removes the answer of the oldest transfer of an account and keeps its id. */
    private void forget(final Transfer transfer) {
        final Account account = transfer.account;
        byId.remove(transfer);
        byAge.remove(transfer.link);
        account.oldestTransfer = transfer.youngerOfAccount;
        if (account.oldestTransfer == null) {
            account.youngestTransfer = null;
        }
        account.transferCount--;
        // Returns false only if the hashes of two ids collide.
        addUsedId(account, UsedIds.of(transfer.idempotencyHigh, transfer.idempotencyLow));
        transfer.account = null;
        transfer.youngerOfAccount = null;
        transfer.nextFree = free;
        free = transfer;
    }
}
