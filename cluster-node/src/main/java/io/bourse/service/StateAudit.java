package io.bourse.service;

import io.aeron.cluster.service.ClientSession;
import io.bourse.config.Principal;
import io.bourse.engine.Engine;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.StateReportDecoder;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/**
 * Compares the states of the members while they run. At log positions that are the same for every member, each computes a
 * hash. It covers all events so far, which costs nothing because events are chained anyway; at a snapshot it also covers the
 * whole state, which is hashed for the snapshot anyway. Each member reports its hashes to the others through the log
 * ({@link StateReportDecoder}). All members therefore reach the same conclusion, and a member that replays the log is
 * compared with the reports of that time. A member whose hash differs from that of a majority must stop.
 *
 * <p>None of this is replicated state: no report changes the effect of a command, and members may keep different hashes.
 */
final class StateAudit {
    /** Kind of a report: hash of all events so far. */
    static final int EVENTS = 0;
    /** Kind of a report: hash of all events so far and of the whole state. */
    static final int SNAPSHOT = 1;
    /** Kind of a report: hash of {@link StateSamples}. */
    static final int SAMPLES = 2;
    /**
     * Version of the hashes. It must be incremented when a new version of this program computes another hash for the same
     * state, or publishes other events for the same effect, at the same level of rules.
     * Members with different hash versions do not compare their hashes.
     */
    static final int HASH_VERSION = 6;

    /** Number of hashes of each kind that are kept for later reports; a loaded member may report late. */
    static final int POINTS_MAX = 512;
    /** With few events, a hash is due when engine time reaches the next multiple of this, in ns. */
    private static final long AGE_MAX_NS = 60_000_000_000L;
    private static final String[] KIND_NAMES = {"events", "state", "samples of the state"};
    private static final int TEMPLATE_ID_OFFSET = 2;
    private static final int LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + StateReportDecoder.BLOCK_LENGTH;
    private static final long PRIME = 0x9E3779B97F4A7C15L;

    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final StateReportDecoder report = new StateReportDecoder();
    private final long[] positions = new long[KIND_NAMES.length * POINTS_MAX];
    private final long[] hashes = new long[positions.length];
    /** True for a snapshot that is still being written, whose hash covers only the events so far. */
    private final boolean[] isPending = new boolean[positions.length];
    private final long[] pointCounts = new long[KIND_NAMES.length];
    private final long[] reportedBy = new long[positions.length];
    private final long[] reportedHashes;
    private final int memberId;
    private final int memberCount;
    private final long interval;
    private final Engine engine;
    private final EventFrames events;
    private final StateAuditListener listener;
    private long comparedCount;
    private long nextEventSequence;
    private long nextTimeNs;

    /**
     * @param interval number of events between two hashes, the same on every member
     */
    StateAudit(
        final int memberId, final int memberCount, final long interval, final Engine engine, final EventFrames events,
        final StateAuditListener listener) {
        this.memberId = memberId;
        this.memberCount = memberCount;
        this.interval = interval;
        this.engine = engine;
        this.events = events;
        this.listener = listener;
        this.reportedHashes = new long[positions.length * memberCount];
    }

    /** Called when the state is complete, either empty or loaded from a snapshot. */
    void onStart() {
        setNext();
    }

    /** Number of reports that were compared with a hash of this member. */
    long comparedCount() {
        return comparedCount;
    }

    /** Called after a log entry has been executed. */
    void onApplied(final long logPosition) {
        if (events.eventSequence() >= nextEventSequence || engine.timestampNs() >= nextTimeNs) {
            setNext();
            add(EVENTS, logPosition, eventHash());
        }
    }

    /** Called after the whole state has been hashed. */
    void onSnapshot(final long logPosition, final long stateHash) {
        onSnapshotBegun(logPosition);
        onSnapshotWritten(logPosition, stateHash);
    }

    /** Keeps the reports of the members that complete this snapshot first. */
    void onSnapshotBegun(final long logPosition) {
        final int index = store(SNAPSHOT, logPosition, eventHash());
        isPending[index] = true;
    }

    /** Throws {@link DivergedException} if a majority of the members has reported another hash already. */
    void onSnapshotWritten(final long logPosition, final long stateHash) {
        final int index = indexOf(SNAPSHOT, logPosition);
        if (index < 0) {
            return;
        }
        hashes[index] = mix(hashes[index] + mix(stateHash));
        isPending[index] = false;
        listener.onStateHash(SNAPSHOT, logPosition, hashes[index]);
        for (int member = 0; member < memberCount; member++) {
            if ((reportedBy[index] & 1L << member) != 0) {
                compare(index, member);
            }
        }
    }

    void onSamples(final long logPosition, final long hash) {
        add(SAMPLES, logPosition, hash);
    }

    /**
     * Handles a log message if it is a report.
     *
     * @return false if it is not a member's report
     * @throws DivergedException if a majority of the members has reported another hash
     */
    boolean onMessage(final ClientSession session, final DirectBuffer buffer, final int offset, final int length) {
        if (length < LENGTH || session == null ||
            buffer.getShort(offset + TEMPLATE_ID_OFFSET, ByteOrder.LITTLE_ENDIAN) != StateReportDecoder.TEMPLATE_ID) {
            return false;
        }
        messageHeader.wrap(buffer, offset);
        final byte[] principal = session.encodedPrincipal();
        if (messageHeader.schemaId() != MessageHeaderDecoder.SCHEMA_ID ||
            messageHeader.blockLength() < StateReportDecoder.BLOCK_LENGTH || Principal.kindOf(principal) != Principal.MEMBER) {
            return false;
        }
        final int sender = Principal.MEMBER.numberIn(principal);
        if (sender >= memberCount) {
            return false;
        }
        report.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, StateReportDecoder.BLOCK_LENGTH,
            messageHeader.version());
        if (report.hashVersion() == HASH_VERSION && sender != memberId) {
            onReport(sender, report.kind(), report.logPosition(), report.hash());
        }
        return true;
    }

    private void onReport(final int sender, final int kind, final long logPosition, final long hash) {
        final int index = kind < KIND_NAMES.length ? indexOf(kind, logPosition) : -1;
        if (index < 0) {
            return;
        }
        reportedHashes[index * memberCount + sender] = hash;
        reportedBy[index] |= 1L << sender;
        if (!isPending[index]) {
            compare(index, sender);
        }
    }

    /** Returns -1 if this member has no such hash. */
    private int indexOf(final int kind, final long logPosition) {
        for (int i = 0; i < Math.min(pointCounts[kind], POINTS_MAX); i++) {
            if (positions[kind * POINTS_MAX + i] == logPosition) {
                return kind * POINTS_MAX + i;
            }
        }
        return -1;
    }

    private void compare(final int index, final int sender) {
        final long hash = reportedHashes[index * memberCount + sender];
        comparedCount++;
        if (hash != hashes[index]) {
            onDifference(index, sender, hash);
        }
    }

    private void onDifference(final int index, final int sender, final long hash) {
        int agreeingCount = 0;
        final StringBuilder agreeing = new StringBuilder();
        for (int member = 0; member < memberCount; member++) {
            if ((reportedBy[index] & 1L << member) != 0 && reportedHashes[index * memberCount + member] == hash) {
                agreeing.append(agreeingCount++ == 0 ? "" : ", ").append(member);
            }
        }
        final String what = KIND_NAMES[index / POINTS_MAX] + " at log position=" + positions[index] +
            " hash to " + Long.toHexString(hash) + " on member " + agreeing + ", to " + Long.toHexString(hashes[index]) +
            " on this member " + memberId;
        if (2 * agreeingCount > memberCount) {
            throw new DivergedException(what + ": the majority has a different hash");
        }
        listener.onDifference(what);
    }

    /** Sets the next multiples. The positions of hashes thus depend on the state only, not on where a member started. */
    private void setNext() {
        nextEventSequence = (events.eventSequence() / interval + 1) * interval;
        nextTimeNs = (engine.timestampNs() / AGE_MAX_NS + 1) * AGE_MAX_NS;
    }

    private void add(final int kind, final long logPosition, final long hash) {
        store(kind, logPosition, hash);
        listener.onStateHash(kind, logPosition, hash);
    }

    private int store(final int kind, final long logPosition, final long hash) {
        final int index = kind * POINTS_MAX + (int) (pointCounts[kind] % POINTS_MAX);
        positions[index] = logPosition;
        hashes[index] = hash;
        reportedBy[index] = 0;
        pointCounts[kind]++;
        return index;
    }

    long eventHash() {
        return mix(mix(events.eventSequence()) + Integer.toUnsignedLong(events.chainHash()));
    }

    static long mix(final long value) {
        final long spread = (value ^ value >>> 32) * PRIME;
        return spread ^ spread >>> 29;
    }
}
