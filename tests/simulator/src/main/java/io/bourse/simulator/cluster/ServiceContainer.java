package io.bourse.simulator.cluster;

import io.aeron.Aeron;
import io.aeron.DirectBufferVector;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.BufferClaim;
import io.bourse.engine.EngineLimits;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.QueryOrderPreviewDecoder;
import io.bourse.service.DeferredSnapshots;
import io.bourse.service.ExchangeService;
import io.bourse.service.HousekeepingView;
import io.bourse.service.SnapshotSchedule;
import io.bourse.service.SnapshotSink;
import io.bourse.service.StateAuditListener;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Calls the real {@link ExchangeService} with the committed entries, as Aeron's container of a clustered service does. */
final class ServiceContainer implements Cluster {
    /** Log positions only have to grow, so every entry counts as this many bytes. */
    private static final long ENTRY_LENGTH = 128;
    private static final long AUDIT_INTERVAL = 10_000;
    /** Every packet of events is compared among the members, so their own hashes are not sent. */
    private static final StateAuditListener NO_AUDIT = new StateAuditListener() {
        @Override
        public void onStateHash(final int kind, final long logPosition, final long hash) {
            // Nobody receives it.
        }

        @Override
        public void onDifference(final String what) {
            throw new IllegalStateException(what);
        }
    };

    private final Map<Long, ClientSession> sessions = new TreeMap<>();
    private final Map<Long, Long> timerDeadlinesNs = new TreeMap<>();
    /** Timers that this member has appended to the log in the present term. */
    private final Set<Long> firedTimers = new HashSet<>();
    private final DeferredSnapshots deferred = new DeferredSnapshots(0);
    private final Member member;
    private final ReplicatedLog log;
    private final Recording recording;
    private final ExchangeService service;
    private int executedCount;
    private long timeNs;
    private long termId = -1;

    /** The state of the service and of its container after a number of entries. */
    record Snapshot(int entryCount, List<DirectBuffer> messages, Map<Long, String> principals, Map<Long, Long> timers) {
        static final Snapshot NONE = new Snapshot(0, List.of(), Map.of(), Map.of());
    }

    ServiceContainer(final Member member, final ReplicatedLog log, final Recording recording, final Snapshot snapshot) {
        this.member = member;
        this.log = log;
        this.recording = recording;
        executedCount = snapshot.entryCount;
        snapshot.principals.forEach(this::open);
        timerDeadlinesNs.putAll(snapshot.timers);
        service = new ExchangeService(EngineLimits.defaults(), member.id(), ReplicatedLog.MEMBER_COUNT, AUDIT_INTERVAL, NO_AUDIT,
            new SnapshotSchedule(0, 0), log::requestSnapshot, deferred, new HousekeepingView(), null, Throwable::getMessage);
        service.start(this, recording, snapshot.messages);
    }

    void executeCommitted() {
        for (LogEntry entry = log.entry(executedCount); entry != null; entry = log.entry(executedCount)) {
            executedCount++;
            timeNs = entry.timeNs();
            execute(entry);
        }
    }

    List<Long> takeDueTimers(final long nowNs) {
        if (role() != Role.LEADER) {
            return List.of();
        }
        final List<Long> due = timerDeadlinesNs.keySet().stream()
            .filter(id -> timerDeadlinesNs.get(id) <= nowNs && !firedTimers.contains(id)).toList();
        firedTimers.addAll(due);
        return due;
    }

    private void execute(final LogEntry entry) {
        switch (entry) {
            case LogEntry.NewTerm term -> {
                termId = term.termId();
                firedTimers.clear();
                service.onNewLeadershipTermEvent(termId, logPosition(), timeNs, logPosition(), term.leaderId(), 0,
                    TimeUnit.NANOSECONDS, term.leaderVersion());
            }
            case LogEntry.SessionOpened opened -> service.onSessionOpen(open(opened.sessionId(), opened.principal()), timeNs);
            case LogEntry.SessionClosed closed -> Optional.ofNullable(sessions.remove(closed.sessionId()))
                .ifPresent(session -> service.onSessionClose(session, timeNs, CloseReason.TIMEOUT));
            case LogEntry.SessionMessage message -> onMessage(sessions.get(message.sessionId()), message.bytes());
            case LogEntry.TimerFired timer -> {
                cancelTimer(timer.correlationId());
                service.onTimerEvent(timer.correlationId(), timeNs);
            }
            case LogEntry.SnapshotTaken _ -> takeSnapshot();
        }
    }

    /** A preview must have no event. A change without an event would show when the snapshots are compared with the events. */
    private void onMessage(final ClientSession session, final byte[] bytes) {
        final UnsafeBuffer message = new UnsafeBuffer(bytes);
        final int packetCount = recording.packetCount();
        service.onSessionMessage(session, timeNs, message, 0, bytes.length, null);
        if (recording.packetCount() != packetCount &&
            new MessageHeaderDecoder().wrap(message, 0).templateId() == QueryOrderPreviewDecoder.TEMPLATE_ID) {
            throw new IllegalStateException("a preview has changed the state");
        }
    }

    private ClientSession open(final long sessionId, final String principal) {
        sessions.put(sessionId, new EgressSession(sessionId, principal, message -> sendEgress(sessionId, message)));
        return sessions.get(sessionId);
    }

    private long sendEgress(final long sessionId, final byte[] message) {
        if (role() != Role.LEADER) {
            return ClientSession.MOCKED_OFFER;
        }
        if (member.losesEgress()) {
            return Publication.BACK_PRESSURED;
        }
        final Session client = log.client(sessionId);
        if (client == null) {
            return Publication.NOT_CONNECTED;
        }
        client.onEgress(message, timeNs);
        return logPosition();
    }

    @Override
    public boolean closeClientSession(final long sessionId) {
        log.onServiceClose(sessionId, termId);
        return true;
    }

    static List<DirectBuffer> collect(final Consumer<SnapshotSink> writer) {
        final List<DirectBuffer> messages = new ArrayList<>();
        writer.accept((message, length) -> {
            final byte[] bytes = new byte[length];
            message.getBytes(0, bytes);
            messages.add(new UnsafeBuffer(bytes));
        });
        return messages;
    }

    private void takeSnapshot() {
        final List<DirectBuffer> messages = collect(service::takeSnapshot);
        deferred.writeNextDirectly();
        final List<DirectBuffer> liveState = collect(service::takeSnapshot);
        final Map<Long, String> principals = new TreeMap<>();
        sessions.forEach((id, session) -> principals.put(id, new String(session.encodedPrincipal(), StandardCharsets.US_ASCII)));
        member.onPlaceholder(new Snapshot(executedCount, messages, principals, new TreeMap<>(timerDeadlinesNs)), liveState);
    }

    /** A member leads only once it has executed the entries of earlier terms, so it sends no egress for them. */
    @Override
    public Role role() {
        return log.leader().orElse(null) == member && termId == log.termId() ? Role.LEADER : Role.FOLLOWER;
    }

    @Override
    public int memberId() {
        return member.id();
    }

    @Override
    public long logPosition() {
        return logPosition(executedCount);
    }

    static long logPosition(final int entryCount) {
        return entryCount * ENTRY_LENGTH;
    }

    @Override
    public long time() {
        return timeNs;
    }

    @Override
    public TimeUnit timeUnit() {
        return TimeUnit.NANOSECONDS;
    }

    @Override
    public ClientSession getClientSession(final long sessionId) {
        return sessions.get(sessionId);
    }

    @Override
    public Collection<ClientSession> clientSessions() {
        return sessions.values();
    }

    @Override
    public void forEachClientSession(final Consumer<? super ClientSession> action) {
        sessions.values().forEach(action);
    }

    @Override
    public boolean scheduleTimer(final long correlationId, final long deadlineNs) {
        timerDeadlinesNs.put(correlationId, deadlineNs);
        return true;
    }

    @Override
    public boolean cancelTimer(final long correlationId) {
        timerDeadlinesNs.remove(correlationId);
        firedTimers.remove(correlationId);
        return true;
    }

    @Override
    public IdleStrategy idleStrategy() {
        return NoOpIdleStrategy.INSTANCE;
    }

    // ---- what the service does not use

    @Override
    public Aeron aeron() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ClusteredServiceContainer.Context context() {
        throw new UnsupportedOperationException();
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long offer(final DirectBufferVector[] vectors) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long tryClaim(final int length, final BufferClaim claim) {
        throw new UnsupportedOperationException();
    }
}
