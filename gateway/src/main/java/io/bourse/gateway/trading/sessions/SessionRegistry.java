package io.bourse.gateway.trading.sessions;

import org.agrona.collections.Long2ObjectHashMap;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The connections of each account, and those that wait for the response to a logon. A session has one connection at a time. */
public final class SessionRegistry {
    private record Key(long accountId, int sessionId) {
    }

    /** The end of one connection. It is void once its session has had another connection here. */
    public record Disconnect(long accountId, int sessionId, long number) {
        private Key key() {
            return new Key(accountId, sessionId);
        }
    }

    /** The latest disconnect of each session, until the exchange has ended the session or the client is back. */
    private final Map<Key, Disconnect> disconnects = new HashMap<>();
    private final Long2ObjectHashMap<ClientConnection> logons = new Long2ObjectHashMap<>();
    private final SessionTable byAccount = new SessionTable();
    /** The sessions that have a connection or a disconnect here, and have since been opened at another gateway. */
    private final Set<Key> elsewhere = new HashSet<>();
    private long disconnectCount;

    /** Registers a connection, ends an earlier connection of its session here, and sends the request to open the session. */
    public synchronized boolean claim(final long logonId, final ClientConnection session, final BooleanSupplier open) {
        for (final ClientConnection other : of(session.accountId())) {
            if (other.sessionId() == session.sessionId()) {
                byAccount.remove(session.accountId(), other);
                other.onMoved();
            }
        }
        final Key key = new Key(session.accountId(), session.sessionId());
        disconnects.remove(key);
        elsewhere.remove(key);
        logons.put(logonId, session);
        byAccount.add(session.accountId(), session);
        return open.getAsBoolean();
    }

    /** Removes a connection. Returns null if it does not hold its session, for example after a takeover. */
    public synchronized Disconnect release(final ClientConnection session) {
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
    public synchronized boolean sendAsHolder(final ClientConnection session, final BooleanSupplier send) {
        if (!holds(session)) {
            return false;
        }
        return send.getAsBoolean();
    }

    private boolean holds(final ClientConnection session) {
        return List.of(of(session.accountId())).contains(session);
    }

    /** Runs an action unless a disconnect is void. No connection can be added meanwhile. */
    public synchronized void unlessVoid(final Disconnect disconnect, final Runnable action) {
        if (disconnect.equals(disconnects.get(disconnect.key()))) {
            action.run();
        }
    }

    public synchronized void forget(final Disconnect disconnect) {
        final boolean wasLatest = disconnects.remove(disconnect.key(), disconnect);
        if (wasLatest) {
            elsewhere.remove(disconnect.key());
        }
    }

    /**
     * Notes that another gateway has opened a session. Its disconnect stays valid, because this event may be older than the
     * last logon here. The exchange ignores the end of a session that is connected elsewhere.
     */
    public synchronized void onOpenedElsewhere(final long accountId, final int sessionId) {
        final Key key = new Key(accountId, sessionId);
        final boolean isOpenHere = Stream.of(of(accountId)).anyMatch(each -> each.sessionId() == sessionId);
        if (isOpenHere || disconnects.containsKey(key)) {
            elsewhere.add(key);
        }
    }

    /** The number of the latest disconnect. */
    public synchronized long disconnectCount() {
        return disconnectCount;
    }

    /** Whether no session is connected, and each that has disconnected after this number has ended or is at another gateway. */
    public synchronized boolean isSettledAfter(final long number) {
        return byAccount.isEmpty() &&
            disconnects.values().stream().allMatch(each -> each.number <= number || elsewhere.contains(each.key()));
    }

    /** Removes and returns the connection that waits for the response to a logon; null if none does any more. */
    public synchronized ClientConnection takeLogon(final long logonId) {
        final ClientConnection session = logons.remove(logonId);
        if (session != null) {
            elsewhere.remove(new Key(session.accountId(), session.sessionId()));
        }
        return session;
    }

    /** Connections of an account. The array must not be changed. */
    public ClientConnection[] of(final long accountId) {
        return byAccount.of(accountId);
    }

    public SessionTable all() {
        return byAccount;
    }
}
