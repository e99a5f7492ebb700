package io.bourse.engine;

import io.bourse.engine.collection.HashTable;
import io.bourse.engine.collection.Hashing;
import io.bourse.engine.collection.IntrusiveList;
import io.bourse.engine.collection.Keyed;

/**
 * Accepts each nonce of an account once. When a nonce is dropped, its timestamp becomes the floor of the account, and requests
 * up to the floor are rejected. So a full table neither lets a replay pass nor stops a new request, such as a cancel.
 * Timestamps are only compared with each other: a wrong clock of the leader must not lock everybody out.
 */
final class Nonces {
    /** A nonce may be dropped when a request is this much newer. Gateways accept requests for about half of this time. */
    static final long RETENTION_MS = 120_000;
    /** More than one, so that the table shrinks after a burst. */
    private static final int DROPS_PER_COMMAND = 2;

    /** The nonces of an account and its sub-accounts, or of all operators. */
    static final class Window {
        final long accountId;
        /** Highest timestamp of a dropped nonce; 0 before the first. */
        long floorMs;
        private Nonce oldest;
        private Nonce newest;
        private int count;

        Window(final long accountId) {
            this.accountId = accountId;
        }
    }

    /** A used nonce. */
    static final class Nonce extends Keyed {
        final IntrusiveList.Link<Nonce> link = new IntrusiveList.Link<>();
        Window window;
        long value;
        long timestampMs;
        /** Next of its window, or of the free list. */
        private Nonce next;
    }

    final Window operators = new Window(0);
    private final HashTable<Nonce> byValue = new HashTable<>();
    private final IntrusiveList<Nonce> byAge = new IntrusiveList<>();
    private final Limits limits;
    private final Ledger ledger;
    private final Hashing hashing;
    private Nonce free;

    Nonces(final Limits limits, final Ledger ledger, final Hashing hashing) {
        this.limits = limits;
        this.ledger = ledger;
        this.hashing = hashing;
    }

    int count() {
        return byAge.size();
    }

    Nonce oldest() {
        return byAge.first();
    }

    RejectReason use(final long accountId, final long value, final long timestampMs) {
        final Window window = window(accountId);
        if (window == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (timestampMs < 1) {
            return RejectReason.MALFORMED;
        }
        if (timestampMs <= window.floorMs || contains(window, value)) {
            return RejectReason.ALREADY_EXECUTED;
        }
        add(window, value, timestampMs);
        for (int i = 0; i < DROPS_PER_COMMAND && timestampMs - oldest().timestampMs >= RETENTION_MS; i++) {
            dropOldest(oldest().window);
        }
        if (window.count > limits.of(Limit.NONCES_PER_ACCOUNT)) {
            dropOldest(window);
        }
        if (count() > limits.of(Limit.NONCES)) {
            dropOldest(oldest().window);
        }
        return null;
    }

    /** Adds a nonce of a snapshot; false if it is invalid or known. */
    boolean restore(final long accountId, final long value, final long timestampMs) {
        final Window window = window(accountId);
        if (window == null || timestampMs < 1 || contains(window, value)) {
            return false;
        }
        add(window, value, timestampMs);
        return true;
    }

    private Window window(final long accountId) {
        if (accountId == 0) {
            return operators;
        }
        final Account account = ledger.account(accountId);
        return account == null ? null : windowOf(account.master);
    }

    static Window windowOf(final Account account) {
        if (account.nonces == null) {
            account.nonces = new Window(account.accountId);
        }
        return account.nonces;
    }

    private boolean contains(final Window window, final long value) {
        Nonce nonce = byValue.first(hashing.hash(window.accountId, value, 0));
        while (nonce != null && (nonce.window != window || nonce.value != value)) {
            nonce = byValue.next(nonce);
        }
        return nonce != null;
    }

    private void add(final Window window, final long value, final long timestampMs) {
        final Nonce nonce = free == null ? new Nonce() : free;
        free = nonce.next;
        nonce.window = window;
        nonce.value = value;
        nonce.timestampMs = timestampMs;
        if (window.count++ == 0) {
            window.oldest = nonce;
        } else {
            window.newest.next = nonce;
        }
        window.newest = nonce;
        byAge.append(nonce, nonce.link);
        byValue.add(nonce, hashing.hash(window.accountId, value, 0));
    }

    private void dropOldest(final Window window) {
        final Nonce nonce = window.oldest;
        window.floorMs = Math.max(window.floorMs, nonce.timestampMs);
        window.oldest = nonce.next;
        window.count--;
        byAge.remove(nonce.link);
        byValue.remove(nonce);
        nonce.next = free;
        free = nonce;
    }
}
