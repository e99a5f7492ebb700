package io.bourse.gateway.session;

import org.agrona.collections.Long2ObjectHashMap;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The connections of each account, and those that wait for the answer to a logon. A session has one connection at a time. */
final class SessionRegistry {
    private record Key(long accountId, int sessionId) {
    }

    /** The end of one connection. It is void once its session has had another connection here. */
    record Disconnect(long accountId, int sessionId, long number) {
        private Key key() {
            return new Key(accountId, sessionId);
        }
    }

    /** The latest disconnect of each session, until the exchange has ended the session or the client is back. */
    private final Map<Key, Disconnect> disconnects = new HashMap<>();
    private final Long2ObjectHashMap<ClientConnection> logons = new Long2ObjectHashMap<>();
    private final SessionTable byAccount = new SessionTable();
    private long disconnectCount;

    /** Registers a connection, ends an earlier connection of its session here, and sends the request to open the session. */
    synchronized boolean claim(final long logonId, final ClientConnection session, final BooleanSupplier open) {
        for (final ClientConnection other : of(session.accountId())) {
            if (other.sessionId() == session.sessionId()) {
                byAccount.remove(session.accountId(), other);
                other.onMoved();
            }
        }
        disconnects.remove(new Key(session.accountId(), session.sessionId()));
        logons.put(logonId, session);
        byAccount.add(session.accountId(), session);
        return open.getAsBoolean();
    }

    /** Removes a connection. Returns null if it does not hold its session, for example after a takeover. */
    synchronized Disconnect release(final ClientConnection session) {
        logons.values().remove(session);
        if (!holds(session)) {
            return null;
        }
        byAccount.remove(session.accountId(), session);
        final Disconnect disconnect = new Disconnect(session.accountId(), session.sessionId(), ++disconnectCount);
        disconnects.put(disconnect.key(), disconnect);
        return disconnect;
    }

    /** Sends a command, unless a later connection has taken the session. Returns whether it was sent. */
    synchronized boolean sendAsHolder(final ClientConnection session, final BooleanSupplier send) {
        if (!holds(session)) {
            return false;
        }
        return send.getAsBoolean();
    }

    private boolean holds(final ClientConnection session) {
        return List.of(of(session.accountId())).contains(session);
    }

    /** Runs an action unless a disconnect is void. No connection can be added meanwhile. */
    synchronized void unlessVoid(final Disconnect disconnect, final Runnable action) {
        if (disconnect.equals(disconnects.get(disconnect.key()))) {
            action.run();
        }
    }

    synchronized void forget(final Disconnect disconnect) {
        disconnects.remove(disconnect.key(), disconnect);
    }

    /** Removes and returns the connection that waits for the answer to a logon; null if none does any more. */
    synchronized ClientConnection takeLogon(final long logonId) {
        return logons.remove(logonId);
    }

    /** Connections of an account. The array must not be changed. */
    ClientConnection[] of(final long accountId) {
        return byAccount.of(accountId);
    }

    SessionTable all() {
        return byAccount;
    }
}
