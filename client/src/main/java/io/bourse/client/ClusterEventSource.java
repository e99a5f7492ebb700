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
    private long quietSinceNs = System.nanoTime();
    /** Where the leader's events ended when it was first asked; -1 until it has answered. */
    private long leaderEndPosition = Aeron.NULL_VALUE;

    private ClusterEventSource(final Aeron aeron, final EventStreamReader reader, final ConsumerSession session) {
        this.aeron = aeron;
        this.reader = reader;
        this.session = session;
    }

    /** For a consumer that needs every event: waits a minute for a member that has what the others have removed. */
    public static Opener opener(final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key) {
        // A member that is cut off must be noticed before its silence counts as a time without events.
        return (from, handler) -> new ClusterEventSource(aeron,
            new EventStreamReader(aeron, endpoints, key, from, handler).probingOften(),
            new ConsumerSession(aeron, endpoints, key));
    }

    /** For a consumer that can do without removed events, see {@link EventStreamReader#impatient}. */
    public static Opener impatientOpener(final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key) {
        return (from, handler) -> new ClusterEventSource(aeron, from == null ?
            EventStreamReader.fromRecent(aeron, endpoints, key, RECENT_LENGTH, handler) :
            EventStreamReader.impatient(aeron, endpoints, key, from, handler), new ConsumerSession(aeron, endpoints, key));
    }

    @Override
    public int poll(final int limit) {
        if (aeron.isClosed()) {
            throw new AgentTerminationException("the Aeron client is closed, its media driver is gone");
        }
        session.poll();
        reader.onLeader(session.leaderId(), false);
        final int count = limit == 0 ? 0 : reader.poll(limit);
        if (leaderEndPosition == Aeron.NULL_VALUE && session.leaderId() != Aeron.NULL_VALUE) {
            leaderEndPosition = reader.pollEndPosition(session.leaderId());
        }
        if (limit == 0 || count > 0 || !isCurrent()) {
            quietSinceNs = System.nanoTime();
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
        // Each snapshot pauses the engine. A reader in the past would repeat its request until it reached the first answer.
        session.wantMarketSnapshot(isWanted && reader.hasReadPast());
    }

    @Override
    public void close() {
        session.close();
        reader.close();
    }
}
