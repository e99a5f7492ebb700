package io.bourse.service;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The replicated service: executes the log with the engine and publishes the resulting events. Fail-stop: any throwable in a
 * callback terminates the member, because Aeron would log it and continue with a partly changed state.
 */
public final class ExchangeService implements ClusteredService, StateAuditListener {
    /** Version of the hashes that members compare. */
    public static final int HASH_VERSION = StateAudit.HASH_VERSION;
    /** Correlation id of the timer event that a restore appends to the log. Those of real timers are log positions. */
    public static final long RESTORED = -3;
    /**
     * The same from release 0.10 or earlier, which left perpetuals open. The rule level is that of the backup, so it cannot tell.
     */
    static final long RESTORED_WITHOUT_HALT = -2;

    private static final long RECORDING_CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Interval between requests for a snapshot that is due, in ns. A request fails if the leader is not ready. */
    private static final long SNAPSHOT_REQUEST_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final EngineLimits limits;
    private final int memberId;
    private final int memberCount;
    private final long auditInterval;
    private final StateAuditListener auditListener;
    private final SnapshotSchedule snapshotSchedule;
    private final Runnable snapshotRequest;
    private final DeferredSnapshots deferredSnapshots;
    private final HousekeepingView view;
    private final EventSync eventSync;
    private final ErrorHandler errorHandler;
    private final DeadlineTimer timer = new DeadlineTimer();
    private Cluster cluster;
    private ServiceCounters counters;
    private Engine engine;
    private EventStream stream;
    private EventFrames events;
    private IngressAdapter ingress;
    private StateAudit audit;
    private StateSamples samples;
    /** Null without Aeron. */
    private KeptStreams keptStreams;
    private long nextRecordingCheckNs = Long.MIN_VALUE;
    private long nextSnapshotRequestNs = Long.MIN_VALUE;

    /**
     * @param limits           limits of the engine, the same on every member
     * @param memberId         id of this member
     * @param memberCount      number of members of the cluster
     * @param auditInterval    number of events between two hashes that members compare, the same on every member
     * @param auditListener    receives these hashes
     * @param snapshotSchedule when snapshots are due, the same on every member
     * @param snapshotRequest  requests a snapshot from the consensus module; called on the leader only
     * @param deferred         says which snapshots are written in the background
     * @param view             receives the positions up to which events exist and are confirmed
     * @param eventSync        syncs the recorded events
     * @param errorHandler     receives the reason why the member terminates
     */
    public ExchangeService(
        final EngineLimits limits, final int memberId, final int memberCount, final long auditInterval,
        final StateAuditListener auditListener, final SnapshotSchedule snapshotSchedule, final Runnable snapshotRequest,
        final DeferredSnapshots deferred, final HousekeepingView view, final EventSync eventSync,
        final ErrorHandler errorHandler) {
        this.limits = limits;
        this.memberId = memberId;
        this.memberCount = memberCount;
        this.auditInterval = auditInterval;
        this.auditListener = auditListener;
        this.snapshotSchedule = snapshotSchedule;
        this.snapshotRequest = snapshotRequest;
        this.deferredSnapshots = deferred;
        this.view = view;
        this.eventSync = eventSync;
        this.errorHandler = errorHandler;
    }

    @Override
    public void onStart(final Cluster startingCluster, final Image snapshotImage) {
        try {
            start(startingCluster, new ServiceCounters(startingCluster.aeron()), new ArchiveRecording(startingCluster, eventSync),
                snapshotImage == null ? null : new SnapshotLoader(snapshotImage, startingCluster.idleStrategy()));
            keptStreams = new KeptStreams(startingCluster);
        } catch (final Throwable failure) {
            throw failStop(failure);
        }
    }

    /**
     * Starts the service without Aeron, as the simulator does.
     *
     * @param snapshot the messages that {@link #takeSnapshot} has written, or none for the empty state
     */
    public void start(final Cluster startingCluster, final EventRecording recording, final List<DirectBuffer> snapshot) {
        start(startingCluster, ServiceCounters.unpublished(), recording,
            snapshot.isEmpty() ? null : new SnapshotLoader(snapshot.iterator()));
    }

    private void start(
        final Cluster startingCluster, final ServiceCounters newCounters, final EventRecording recording,
        final SnapshotLoader loader) {
        cluster = startingCluster;
        counters = newCounters;
        stream = new EventStream(counters);
        final Egress egress = new Egress(counters.droppedReplies);
        events = new EventFrames(stream, egress);
        engine = events.newEngine(limits);
        ingress = new IngressAdapter(engine, events, new ReplyPublisher(engine, events, stream, egress), egress, counters, view);
        audit = new StateAudit(memberId, memberCount, auditInterval, engine, events, this);
        samples = new StateSamples(engine, ingress.accounts(), audit);
        if (loader == null) {
            stream.start(recording, 0);
        } else {
            load(loader);
            events.restore(loader.epoch(), loader.eventSequence(), loader.chainHash());
            events.format(loader.eventFormat());
            stream.start(recording, loader.eventPosition());
            stream.verifyStart(loader.eventSequence(), loader.epoch(), loader.chainHash());
            snapshotSchedule.onSnapshot(cluster.logPosition(), engine.timestampNs());
        }
        audit.onStart();
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        try {
            AbandonedSessions.close(cluster, session);
        } catch (final Throwable failure) {
            throw failStop(failure);
        }
        onSession(timestamp);
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
        try {
            ingress.onSessionClose(session, cluster.clientSessions(), timestamp);
        } catch (final Throwable failure) {
            throw failStop(failure);
        }
        onSession(timestamp);
    }

    @Override
    public void onSessionMessage(
        final ClientSession session, final long timestamp, final DirectBuffer buffer, final int offset, final int length,
        final Header header) {
        try {
            events.onLogEntry(timestamp);
            if (!audit.onMessage(session, buffer, offset, length)) {
                ingress.onMessage(session, timestamp, cluster.logPosition(), buffer, offset, length);
                audit.onApplied(cluster.logPosition());
                samples.onApplied(cluster.logPosition());
                snapshotSchedule.onLogEntry(cluster.logPosition(), timestamp);
            }
            timer.update(cluster, engine.nextDeadlineNs());
        } catch (final Throwable failure) {
            throw failStop(failure);
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        try {
            events.onLogEntry(timestamp);
            timer.onTimerEvent(correlationId);
            ingress.onTimer(correlationId, timestamp, cluster.logPosition());
            audit.onApplied(cluster.logPosition());
            samples.onApplied(cluster.logPosition());
            timer.update(cluster, engine.nextDeadlineNs());
            snapshotSchedule.onLogEntry(cluster.logPosition(), timestamp);
        } catch (final Throwable failure) {
            throw failStop(failure);
        }
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        try {
            takeSnapshot(new PublicationSink(snapshotPublication, cluster.idleStrategy()));
            // Wakes the archive for the last messages.
            cluster.idleStrategy().idle(1);
        } catch (final Throwable failure) {
            throw failStop(failure);
        }
    }

    /** Writes the state or its placeholder. The recording of events is synced first, so that it is never behind. */
    public void takeSnapshot(final SnapshotSink sink) {
        stream.awaitRecorded();
        final long logPosition = cluster.logPosition();
        final long sampleHash = samples.hash();
        audit.onSamples(logPosition, sampleHash);
        final boolean isDeferred = deferredSnapshots.defer(logPosition, engine.recordCount() + ingress.accounts().rowCount());
        if (isDeferred) {
            SnapshotPlaceholder.write(sink, sampleHash);
            audit.onSnapshotBegun(logPosition);
        } else {
            final long stateHash = new SnapshotPublisher(sink).publish(engine, ingress.accounts(), events, stream);
            audit.onSnapshot(logPosition, stateHash);
        }
        snapshotSchedule.onSnapshot(logPosition, cluster.time());
        counters.snapshots.increment();
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        // The same code runs on leader and followers.
    }

    @Override
    public void onNewLeadershipTermEvent(
        final long leadershipTermId, final long logPosition, final long timestamp, final long termBaseLogPosition,
        final int leaderMemberId, final int logSessionId, final TimeUnit timeUnit, final int appVersion) {
        try {
            if (!ApplicationVersion.isKnown(appVersion)) {
                throw new IllegalStateException("member " + leaderMemberId + ", which leads from log position=" + logPosition +
                    " on, is of version " + ApplicationVersion.text(appVersion) + ", this member of " +
                    ApplicationVersion.text(ApplicationVersion.CURRENT) + ": start the newer version here, too");
            }
            if (ApplicationVersion.hasUnpackedEvents(appVersion) && stream.isEmpty()) {
                throw new DivergedException("it has no snapshot, and the log begins with the rules of version " +
                    ApplicationVersion.text(appVersion));
            }
            if (timeUnit != TimeUnit.NANOSECONDS) {
                throw new IllegalStateException("log is stamped in " + timeUnit + ", must be NANOSECONDS");
            }
            events.onTerm(timestamp, appVersion);
        } catch (final Throwable failure) {
            throw failStop(failure);
        }
    }

    @Override
    public int doBackgroundWork(final long nowNs) {
        if (nextRecordingCheckNs == Long.MIN_VALUE || nowNs - nextRecordingCheckNs >= 0) {
            nextRecordingCheckNs = nowNs + RECORDING_CHECK_INTERVAL_NS;
            try {
                stream.verifyRecording();
                view.eventPosition(stream.position());
                view.lowStorageMembers(engine.lowStorageMembers());
                counters.measure(ingress.accounts());
                if (keptStreams != null) {
                    keptStreams.poll(nowNs);
                }
                final DeferredSnapshots.Written written = deferredSnapshots.takeWritten();
                if (written != null) {
                    audit.onSnapshotWritten(written.logPosition(), written.stateHash());
                }
            } catch (final Throwable failure) {
                throw failStop(failure);
            }
        }
        if (snapshotSchedule.isDue() && cluster.role() == Cluster.Role.LEADER &&
            (nextSnapshotRequestNs == Long.MIN_VALUE || nowNs - nextSnapshotRequestNs >= 0)) {
            nextSnapshotRequestNs = nowNs + SNAPSHOT_REQUEST_INTERVAL_NS;
            snapshotRequest.run();
        }
        return 0;
    }

    @Override
    public void onTerminate(final Cluster endingCluster) {
        CloseHelper.quietClose(stream);
    }

    @Override
    public void onStateHash(final int kind, final long logPosition, final long hash) {
        // A member that has just started lacks a hash of samples, so operators could not compare them.
        if (kind != StateAudit.SAMPLES) {
            counters.stateHash(logPosition, hash);
        }
        auditListener.onStateHash(kind, logPosition, hash);
    }

    @Override
    public void onDifference(final String what) {
        auditListener.onDifference(what);
    }

    private void load(final SnapshotLoader loader) {
        try {
            loader.load(engine, ingress.accounts());
        } catch (final IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException damage) {
            throw new DamagedSnapshotException(damage);
        }
    }

    /** Updates the timer. After a restart, sessions may open and close before the first command. */
    private void onSession(final long timestamp) {
        try {
            events.onLogEntry(timestamp);
            timer.update(cluster, engine.nextDeadlineNs());
        } catch (final Throwable failure) {
            throw failStop(failure);
        }
    }

    private AgentTerminationException failStop(final Throwable failure) {
        errorHandler.onError(failure);
        return failure instanceof AgentTerminationException ending ? ending : new AgentTerminationException(failure);
    }
}
