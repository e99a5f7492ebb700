package io.bourse.simulator.cluster;

import io.bourse.service.ApplicationVersion;
import io.bourse.service.ExchangeService;
import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.host.Trace;
import io.bourse.simulator.net.Network;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * What Aeron Cluster promises, without Raft itself. While a majority of the members is available, one of them leads, stamps
 * entries with its clock and commits them. When it stops leading, an arbitrary first part of its uncommitted entries survives,
 * and the rest is lost.
 */
public final class ReplicatedLog {
    /** The number of members. */
    public static final int MEMBER_COUNT = 3;

    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(20);
    /** The default of {@code --leader-timeout}. */
    private static final long LEADER_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(600);
    private static final long SESSION_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    private final List<LogEntry> committed = new ArrayList<>();
    private final ArrayDeque<LogEntry> uncommitted = new ArrayDeque<>();
    /** The open sessions, with the time at which the leader has last heard of each. */
    private final Map<Long, Long> heardNs = new TreeMap<>();
    private final Map<Long, Session> clients = new HashMap<>();
    private final List<Member> members;
    private final Scheduler scheduler;
    private final RecordedEvents events;
    private Member leader;
    private long termId = -1;
    private long sessionCount;
    private long lastCommitNs;
    /** When the leader last had a majority or, without a leader, when the election began. */
    private long majorityNs;
    private long electionNs;

    /** The committed entries at one moment, and the sessions that were open after them. */
    public static final class Prefix {
        public static final Prefix NONE = new Prefix(List.of(), List.of(), -1, 0);

        private final List<LogEntry> entries;
        private final List<Long> sessionIds;
        private final long termId;
        private final long sessionCount;

        private Prefix(final List<LogEntry> entries, final List<Long> sessionIds, final long termId, final long sessionCount) {
            this.entries = entries;
            this.sessionIds = sessionIds;
            this.termId = termId;
            this.sessionCount = sessionCount;
        }
    }

    /** Starts the members, with the log of a backup unless that is empty. The first leader is elected shortly afterwards. */
    public ReplicatedLog(final Scheduler scheduler, final Prefix restored) {
        this.scheduler = scheduler;
        termId = restored.termId;
        sessionCount = restored.sessionCount;
        committed.addAll(restored.entries);
        if (!committed.isEmpty()) {
            final long timeNs = scheduler.running().timeNs();
            // The members replay the backup before they elect a leader.
            majorityNs = scheduler.nowNs();
            electionNs = LEADER_TIMEOUT_NS;
            committed.add(new LogEntry.TimerFired(timeNs, ExchangeService.RESTORED));
            restored.sessionIds.forEach(id -> committed.add(new LogEntry.SessionClosed(timeNs, id)));
        }
        events = new RecordedEvents(scheduler.trace());
        members = IntStream.range(0, MEMBER_COUNT).mapToObj(id -> new Member(id, this, scheduler)).toList();
        members.forEach(Member::start);
        scheduler.every(TICK_NS, this::tick);
    }

    /** The members, by id. */
    public List<Member> members() {
        return members;
    }

    /** The member that believes that it leads. */
    public Optional<Member> leader() {
        return Optional.ofNullable(leader);
    }

    /** The events of the committed entries. */
    public RecordedEvents events() {
        return events;
    }

    /** What a backup would have now. */
    public Prefix prefix() {
        return new Prefix(List.copyOf(committed), List.copyOf(heardNs.keySet()), termId, sessionCount);
    }

    /** Asks all members for a snapshot. Nothing happens without a leader. */
    public void requestSnapshot() {
        if (isLeaderRunning()) {
            append(new LogEntry.SnapshotTaken(leader.host().timeNs()));
        }
    }

    /** Ends the term of the leader, as a missed heartbeat does. */
    public void forceElection() {
        if (leader != null) {
            leader = null;
            majorityNs = scheduler.nowNs();
            electionNs = scheduler.durationNs(100, 1_500);
            final int surviving = scheduler.random().nextInt(uncommitted.size() + 1);
            while (uncommitted.size() > surviving) {
                uncommitted.removeLast();
            }
        }
    }

    /** Ends the term of the leader without losing an entry. Nothing happens unless it has a majority. */
    public void handOver() {
        if (canCommit()) {
            commit();
            forceElection();
            electionNs = scheduler.durationNs(20, 150);
        }
    }

    long termId() {
        return termId;
    }

    /** The committed entry at an index; null if there is none yet. */
    LogEntry entry(final int index) {
        return index < committed.size() ? committed.get(index) : null;
    }

    /** The client of a session; null if it has ended. */
    Session client(final long sessionId) {
        return clients.get(sessionId);
    }

    /** A request to connect has arrived. Without a leader it gets no response. */
    void onConnect(final Session client, final String principal) {
        if (isLeaderRunning()) {
            sessionCount++;
            clients.put(sessionCount, client);
            append(new LogEntry.SessionOpened(leader.host().timeNs(), sessionCount, principal));
        }
    }

    /** A message has arrived. It is null for a keep-alive. */
    void onIngress(final long sessionId, final long sentInTermId, final byte[] message) {
        if (!accepts(sessionId, sentInTermId)) {
            return;
        }
        heardNs.put(sessionId, scheduler.nowNs());
        if (message != null) {
            append(new LogEntry.SessionMessage(leader.host().timeNs(), sessionId, message));
        }
    }

    void onClose(final long sessionId, final long sentInTermId) {
        if (accepts(sessionId, sentInTermId)) {
            close(sessionId);
        }
    }

    /** The leader's service asks for this while it executes an entry, and the request takes effect afterwards. */
    void onServiceClose(final long sessionId, final long askedInTermId) {
        scheduler.after(0, () -> onClose(sessionId, askedInTermId));
    }

    private boolean accepts(final long sessionId, final long sentInTermId) {
        return isLeaderRunning() && sentInTermId == termId && heardNs.containsKey(sessionId);
    }

    private boolean isLeaderRunning() {
        return leader != null && leader.isRunning();
    }

    private void close(final long sessionId) {
        heardNs.remove(sessionId);
        append(new LogEntry.SessionClosed(leader.host().timeNs(), sessionId));
    }

    private void append(final LogEntry entry) {
        uncommitted.addLast(entry);
        lastCommitNs = Math.max(lastCommitNs, scheduler.nowNs() + Network.latencyNs(scheduler));
        scheduler.after(lastCommitNs - scheduler.nowNs(), this::commit);
    }

    private void commit() {
        if (!canCommit()) {
            return;
        }
        while (!uncommitted.isEmpty()) {
            final LogEntry entry = uncommitted.removeFirst();
            committed.add(entry);
            onCommitted(entry);
        }
        members.forEach(Member::onCommit);
    }

    private void onCommitted(final LogEntry entry) {
        switch (entry) {
            case LogEntry.SessionOpened opened -> {
                heardNs.put(opened.sessionId(), scheduler.nowNs());
                Optional.ofNullable(clients.get(opened.sessionId()))
                    .ifPresent(client -> client.onOpened(opened.sessionId(), leader.id(), termId));
            }
            case LogEntry.SessionClosed closed -> {
                heardNs.remove(closed.sessionId());
                Optional.ofNullable(clients.remove(closed.sessionId())).ifPresent(Session::onClosedByCluster);
            }
            case LogEntry.NewTerm term -> new TreeMap<>(clients).forEach((sessionId, client) -> {
                heardNs.put(sessionId, scheduler.nowNs());
                client.onNewLeader(term.leaderId(), term.termId());
            });
            case LogEntry.SessionMessage message -> scheduler.trace().onBytes(message.bytes());
            default -> {
                // Timers and snapshots concern only the services.
            }
        }
    }

    private boolean canCommit() {
        return leader != null && leader.isAvailable() && hasMajority();
    }

    private boolean hasMajority() {
        return 2 * members.stream().filter(Member::isAvailable).count() > MEMBER_COUNT;
    }

    private void tick() {
        if (leader == null) {
            elect();
        } else if (canCommit()) {
            majorityNs = scheduler.nowNs();
            commit();
            leader.takeDueTimers().forEach(id -> append(new LogEntry.TimerFired(leader.host().timeNs(), id)));
            heardNs.keySet().stream().filter(id -> scheduler.nowNs() - heardNs.get(id) > SESSION_TIMEOUT_NS).toList()
                .forEach(this::close);
        } else if (scheduler.nowNs() - majorityNs > LEADER_TIMEOUT_NS) {
            forceElection();
        }
    }

    private void elect() {
        if (!hasMajority()) {
            majorityNs = scheduler.nowNs();
            return;
        }
        if (scheduler.nowNs() - majorityNs < electionNs) {
            return;
        }
        leader = scheduler.pick(members.stream().filter(Member::isAvailable).toList());
        termId++;
        majorityNs = scheduler.nowNs();
        scheduler.trace().note(Trace.FAULT, "member " + leader.id() + " leads term " + termId);
        // A session whose opening was lost with the last term never becomes open.
        clients.keySet().removeIf(id -> !isOpened(id));
        uncommitted.addLast(new LogEntry.NewTerm(leader.host().timeNs(), termId, leader.id(), ApplicationVersion.CURRENT));
        commit();
    }

    private boolean isOpened(final long sessionId) {
        return clients.get(sessionId).wasCommitted() || uncommitted.stream()
            .anyMatch(entry -> entry instanceof LogEntry.SessionOpened opened && opened.sessionId() == sessionId);
    }
}
