package io.bourse.node.pause;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

/** Times the steps of a service, which must not read a clock itself. */
public final class TimedService implements ClusteredService {
    private final MessageNames messageNames = new MessageNames();
    private final String name;
    private final ClusteredService service;

    /** The name identifies the member in log lines. */
    public TimedService(final String name, final ClusteredService service) {
        this.name = name;
        this.service = service;
    }

    @Override
    public void onSessionMessage(
        final ClientSession session, final long timestamp, final DirectBuffer buffer, final int offset, final int length,
        final Header header) {
        final long beginNs = System.nanoTime();
        service.onSessionMessage(session, timestamp, buffer, offset, length, header);
        final long durationNs = count(PauseCause.COMMAND, beginNs);
        if (Pauses.isLogged(durationNs)) {
            Pauses.log(name, durationNs, "a log entry with " + messageNames.of(buffer, offset, length));
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        final long beginNs = System.nanoTime();
        service.onTimerEvent(correlationId, timestamp);
        final long durationNs = count(PauseCause.TIMER, beginNs);
        if (Pauses.isLogged(durationNs)) {
            Pauses.log(name, durationNs, "a timer for expiries, auctions, funding or liquidations");
        }
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        final long beginNs = System.nanoTime();
        service.onTakeSnapshot(snapshotPublication);
        final long durationNs = count(PauseCause.SNAPSHOT, beginNs);
        if (Pauses.isLogged(durationNs)) {
            Pauses.log(name, durationNs, "a snapshot");
        }
    }

    @Override
    public void onStart(final Cluster cluster, final Image snapshotImage) {
        service.onStart(cluster, snapshotImage);
        // Nobody waits for the collections of a member that still loads its snapshot.
        Pauses.watchCollections();
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        service.onSessionOpen(session, timestamp);
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
        service.onSessionClose(session, timestamp, closeReason);
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        service.onRoleChange(newRole);
    }

    @Override
    public void onNewLeadershipTermEvent(
        final long leadershipTermId, final long logPosition, final long timestamp, final long termBaseLogPosition,
        final int leaderMemberId, final int logSessionId, final TimeUnit timeUnit, final int appVersion) {
        service.onNewLeadershipTermEvent(
            leadershipTermId, logPosition, timestamp, termBaseLogPosition, leaderMemberId, logSessionId, timeUnit, appVersion);
    }

    @Override
    public int doBackgroundWork(final long nowNs) {
        return service.doBackgroundWork(nowNs);
    }

    @Override
    public void onTerminate(final Cluster cluster) {
        service.onTerminate(cluster);
    }

    private static long count(final PauseCause cause, final long beginNs) {
        final long durationNs = System.nanoTime() - beginNs;
        if (durationNs >= Pauses.COUNTED_NS_MIN) {
            Pauses.count(cause, durationNs);
        }
        return durationNs;
    }
}
