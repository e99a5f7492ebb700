package io.bourse.client;

import io.aeron.Aeron;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.PrincipalKey;
import org.agrona.concurrent.AgentTerminationException;

import java.util.concurrent.TimeUnit;

/** Reads the event stream from a follower if it can. Its cluster session confirms events and requests snapshots. */
public final class ClusterEventSource implements EventSource {
    /** Longer than an election takes: an event that waits for a new leader has a time from before the election. */
    private static final long QUIET_NS_MIN = TimeUnit.SECONDS.toNanos(5);
    /** Bytes of past events that a consumer without a checkpoint reads. This bounds the duration of its start. */
    private static final long RECENT_LENGTH = 1L << 30;

    private final Aeron aeron;
    private final EventStreamReader reader;
    private final ConsumerSession session;
    /** Null unless the handler is a {@link MarketLoader}. */
    private PieceRequester pieces;
    private boolean isLoading;
    private long loadingSinceNs;
    private long quietSinceNs = System.nanoTime();
    /** Where the leader's events ended when it was first asked; -1 until it has answered. */
    private long leaderEndPosition = Aeron.NULL_VALUE;

    private ClusterEventSource(
        final Aeron aeron, final EventStreamReader reader, final ConsumerSession session, final EventHandler handler) {
        this.aeron = aeron;
        this.reader = reader;
        this.session = session;
        if (handler instanceof final MarketLoader loader) {
            pieces = new PieceRequester(PieceRequester.FULL_PIECES);
            pieces.add(loader);
        }
    }

    /** For a consumer that needs every event: waits a minute for a member that has what the others have removed. */
    public static Opener opener(final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key) {
        // A member that is cut off must be noticed before its silence counts as a time without events.
        return (from, handler) -> new ClusterEventSource(aeron,
            new EventStreamReader(aeron, endpoints, key, from, handler).probingOften(),
            new ConsumerSession(aeron, endpoints, key), handler);
    }

    /** For a consumer that can do without removed events, see {@link EventStreamReader#impatient}. */
    public static Opener impatientOpener(final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key) {
        return (from, handler) -> new ClusterEventSource(aeron, from == null ?
            EventStreamReader.fromRecent(aeron, endpoints, key, RECENT_LENGTH, handler) :
            EventStreamReader.impatient(aeron, endpoints, key, from, handler),
            new ConsumerSession(aeron, endpoints, key), handler);
    }

    @Override
    public int poll(final int limit) {
        if (aeron.isClosed()) {
            throw new AgentTerminationException("the Aeron client is closed, its media driver is gone");
        }
        session.poll();
        reader.onLeader(session.leaderId());
        final int count = limit == 0 ? 0 : read(limit);
        if (leaderEndPosition == Aeron.NULL_VALUE && session.leaderId() != Aeron.NULL_VALUE) {
            leaderEndPosition = reader.pollEndPosition(session.leaderId());
        }
        if (limit == 0 || count > 0 || !isCurrent()) {
            quietSinceNs = System.nanoTime();
        }
        return count;
    }

    private int read(final int limit) {
        if (!isLoading) {
            return reader.poll(limit);
        }
        final long nowNs = System.nanoTime();
        final int eventLimit = pieces.eventLimit(limit, nowNs);
        final int count = eventLimit == 0 ? 0 : reader.poll(eventLimit);
        final EventCheckpoint taken = reader.checkpoint();
        // A consumer needs an event for its checkpoint. If none is kept and nobody trades, only a snapshot makes one.
        session.wantMarketSnapshot(taken.isBeginning() && nowNs - loadingSinceNs >= QUIET_NS_MIN);
        pieces.onEvent(taken.eventSequence());
        // A reader that is behind catches up first, because it stands still during a query.
        if (count < limit) {
            session.ask(pieces, nowNs);
        }
        return count;
    }

    @Override
    public boolean isFollowing() {
        return reader.isFollowing();
    }

    /** After a power loss, members lack their last events until they have computed them again. A leader has done so. */
    @Override
    public boolean isCurrent() {
        return reader.isCurrent() && leaderEndPosition != Aeron.NULL_VALUE && reader.hasTaken(leaderEndPosition);
    }

    @Override
    public long quietUntilNs() {
        return System.nanoTime() - quietSinceNs < QUIET_NS_MIN ?
            0 : TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - QUIET_NS_MIN;
    }

    @Override
    public void confirm(final long nextPosition) {
        session.confirm(nextPosition);
    }

    @Override
    public void wantMarketSnapshot(final boolean isWanted) {
        // A reader in the past would repeat its request until it reached the first response.
        final boolean isDue = isWanted && reader.hasReadPast();
        if (pieces == null) {
            session.wantMarketSnapshot(isDue);
        } else if (isDue != isLoading) {
            isLoading = isDue;
            loadingSinceNs = System.nanoTime();
            session.wantMarketSnapshot(false);
        }
    }

    @Override
    public void close() {
        session.close();
        reader.close();
    }
}
