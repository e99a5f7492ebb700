package io.bourse.engine;

import io.bourse.engine.collection.HashTable;
import io.bourse.engine.collection.Hashing;
import io.bourse.engine.collection.IntrusiveList;
import io.bourse.engine.collection.Keyed;

/**
 * The accepted requests that may be retried, see {@link OrderRequest#mayBeRetry}. None is forgotten before its time, because its
 * retry would be executed. A crowded table rejects new requests instead.
 */
final class Retries {
    /** In place of the key of a request that cannot be a retry. */
    static final long NO_KEY = 0;
    private static final long RETENTION_NS = 60_000_000_000L;
    /** Each request needs only one nonce, but a batch has many orders. */
    private static final int ENTRIES_PER_NONCE = 2;
    /** More than one, so that the table shrinks after a burst. */
    private static final int DROPS_PER_COMMAND = 2;

    static final class Entry extends Keyed {
        final IntrusiveList.Link<Entry> link = new IntrusiveList.Link<>();
        Account account;
        long requestKey;
        long orderId;
        long acceptedNs;
        private Entry nextFree;
    }

    private final HashTable<Entry> byKey = new HashTable<>();
    private final IntrusiveList<Entry> byAge = new IntrusiveList<>();
    private final Limits limits;
    private final Shares shares;
    private final Hashing hashing;
    private final Expiries clock;
    private Entry free;

    Retries(final Limits limits, final Shares shares, final Hashing hashing, final Expiries clock) {
        this.limits = limits;
        this.shares = shares;
        this.hashing = hashing;
        this.clock = clock;
    }

    /** Returns null if the request is new and can be remembered. The subject of a retry is the order of its first attempt. */
    RejectReason check(final Account account, final long key, final CommandResult result) {
        if (key == NO_KEY) {
            return null;
        }
        for (Entry it = byKey.first(hashing.hash(account.accountId, key, 0)); it != null; it = byKey.next(it)) {
            if (it.account == account && it.requestKey == key && !hasExpired(it)) {
                result.subjectId = it.orderId;
                return RejectReason.DUPLICATE_CLIENT_ORDER_ID;
            }
        }
        final boolean hasRoom = shares.allows(byAge.size(), ENTRIES_PER_NONCE * limits.of(Limit.NONCES),
            account.master.recentOrderCount, limits.of(Limit.NONCES_PER_ACCOUNT));
        return hasRoom || hasExpired(byAge.first()) ? null : RejectReason.LIMIT_REACHED;
    }

    void onAccepted(final Account account, final long key, final long orderId) {
        if (key != NO_KEY) {
            add(account, key, orderId, clock.nowNs);
            for (int i = 0; i < DROPS_PER_COMMAND && hasExpired(byAge.first()); i++) {
                drop(byAge.first());
            }
        }
    }

    /** The oldest entry, whose link leads to the others, or null. */
    Entry oldest() {
        return byAge.first();
    }

    int size() {
        return byAge.size();
    }

    private boolean hasExpired(final Entry entry) {
        return clock.nowNs - entry.acceptedNs > RETENTION_NS;
    }

    void add(final Account account, final long key, final long orderId, final long acceptedNs) {
        final Entry entry = free == null ? new Entry() : free;
        free = entry.nextFree;
        entry.account = account;
        entry.requestKey = key;
        entry.orderId = orderId;
        entry.acceptedNs = acceptedNs;
        account.master.recentOrderCount++;
        byAge.append(entry, entry.link);
        byKey.add(entry, hashing.hash(account.accountId, key, 0));
    }

    private void drop(final Entry entry) {
        entry.account.master.recentOrderCount--;
        byAge.remove(entry.link);
        byKey.remove(entry);
        entry.nextFree = free;
        free = entry;
    }
}
