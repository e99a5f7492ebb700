package io.bourse.engine;

import io.bourse.engine.collection.HashTable;
import io.bourse.engine.collection.Hashing;
import io.bourse.engine.collection.IntrusiveList;

/** Blocked sessions by account and session id, in the order in which they were blocked. */
final class BlockedSessions {
    private final Hashing hashing;
    private final HashTable<BlockedSession> byId = new HashTable<>();
    private final Limits limits;
    private final IntrusiveList<BlockedSession> byAge = new IntrusiveList<>();
    private BlockedSession free;

    BlockedSessions(final Limits limits, final Hashing hashing) {
        this.limits = limits;
        this.hashing = hashing;
    }

    int count() {
        return byId.size();
    }

    boolean isFull() {
        return byId.size() >= limits.of(Limit.BLOCKED_SESSIONS);
    }

    BlockedSession oldest() {
        return byAge.first();
    }

    boolean contains(final long accountId, final long sessionId) {
        // Usually no session is blocked, and every new order calls this.
        return byId.size() != 0 && find(accountId, sessionId) != null;
    }

    /** Blocks a session that is not blocked yet. The caller must have checked {@link #isFull}. */
    void add(final long accountId, final long sessionId) {
        final BlockedSession session = free == null ? new BlockedSession() : free;
        free = session.nextFree;
        session.accountId = accountId;
        session.sessionId = sessionId;
        session.nextFree = null;
        byAge.append(session, session.link);
        byId.add(session, hashing.hash(accountId, sessionId, 0));
    }

    /** Unblocks a session that is blocked. */
    void remove(final long accountId, final long sessionId) {
        final BlockedSession session = find(accountId, sessionId);
        byId.remove(session);
        byAge.remove(session.link);
        session.nextFree = free;
        free = session;
    }

    private BlockedSession find(final long accountId, final long sessionId) {
        BlockedSession session = byId.first(hashing.hash(accountId, sessionId, 0));
        while (session != null && (session.accountId != accountId || session.sessionId != sessionId)) {
            session = byId.next(session);
        }
        return session;
    }
}
