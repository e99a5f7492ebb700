package io.bourse.service;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ClientSessionDecoder;
import io.aeron.cluster.codecs.ClusterAction;
import io.aeron.cluster.codecs.ClusterActionRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import io.bourse.derivatives.PerpetualViews;
import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Replays a log through the engine without a cluster, as {@link ExchangeService} does within one. It is used to check whether
 * recordings match what the log produces, and to write the snapshots of a large state.
 */
public final class LogReplay implements StateAuditListener {
    /** Receives the output of the replay. */
    public interface Listener {
        /**
         * Called for each packet of events.
         *
         * @param buffer buffer that holds the packet at offset 0
         * @param length length of the packet
         * @param begin  position of its frame in the recorded stream
         * @param end    position after its frame
         */
        void onEvents(DirectBuffer buffer, int length, long begin, long end);

        /** Called before each message of a batch. False leaves the rest of the batch out; the replay must end then. */
        default boolean goesOn() {
            return true;
        }

        /** False saves the traversal of the state at each snapshot in the log, and {@link #onSnapshot} is not called. */
        default boolean hashesSnapshots() {
            return true;
        }

        /** Called where the members have taken a snapshot. */
        default void onSnapshot(final long logPosition, final long stateHash) {
        }

        /** Called if members have reported a state that differs from the replayed one. */
        void onDifference(String what);
    }

    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int NO_MEMBER = -1;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder sessionMessage = new SessionMessageHeaderDecoder();
    private final SessionOpenEventDecoder sessionOpen = new SessionOpenEventDecoder();
    private final SessionCloseEventDecoder sessionClose = new SessionCloseEventDecoder();
    private final TimerEventDecoder timerEvent = new TimerEventDecoder();
    private final NewLeadershipTermEventDecoder newTerm = new NewLeadershipTermEventDecoder();
    private final ClusterActionRequestDecoder action = new ClusterActionRequestDecoder();
    private final Long2ObjectHashMap<RecordedSession> sessions = new Long2ObjectHashMap<>();
    private final Listener listener;
    private final Stream stream = new Stream();
    private final Engine engine;
    private final EventFrames events;
    private final IngressAdapter ingress;
    private final StateAudit audit;
    private long entryCount;

    /**
     * @param memberCount   number of members of the cluster
     * @param auditInterval {@code --audit-interval} of the cluster
     */
    public LogReplay(final int memberCount, final long auditInterval, final Listener listener) {
        this.listener = listener;
        final ServiceCounters counters = ServiceCounters.unpublished();
        final Egress egress = new Egress(counters.droppedReplies);
        events = new EventFrames(stream, egress);
        engine = events.newEngine(EngineLimits.defaults());
        ingress = new IngressAdapter(engine, events, new ReplyPublisher(engine, events, stream, egress), egress, counters,
            new HousekeepingView());
        audit = new StateAudit(NO_MEMBER, memberCount, auditInterval, engine, events, this);
    }

    /** A replay whose only results are its state and its positions, as for {@link #completeSnapshot}. */
    public static LogReplay forSnapshot() {
        // Reports change no state, so it accepts those of as many members as an audit can tell apart.
        return new LogReplay(Long.SIZE, Long.MAX_VALUE, new StateOnly());
    }

    /**
     * Writes a snapshot of the replayed state.
     *
     * @param placeholder the messages that a member has recorded at the same log position
     * @throws IllegalStateException if that member had other events or another state
     */
    public void completeSnapshot(final List<DirectBuffer> placeholder, final SnapshotSink sink) {
        if (SnapshotPlaceholder.sampleHash(placeholder.getLast()) != new StateSamples(engine, ingress.accounts(), audit).hash()) {
            throw new IllegalStateException("the log does not lead to the member's live state; run bourse check members");
        }
        placeholder.subList(0, placeholder.size() - 1).forEach(message -> sink.write(message, message.capacity()));
        new SnapshotPublisher(sink).publish(engine, ingress.accounts(), events, stream);
    }

    /**
     * Starts from a snapshot of the service instead of the empty state. Takes all messages of its recording.
     *
     * @throws DamagedSnapshotException if the snapshot is invalid
     */
    public void load(final Iterable<DirectBuffer> messages) {
        final SnapshotLoader loader = new SnapshotLoader(ownMessages(messages));
        try {
            loader.load(engine, ingress.accounts());
        } catch (final IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException damage) {
            throw new DamagedSnapshotException(damage);
        }
        events.restore(loader.epoch(), loader.eventSequence(), loader.chainHash());
        events.format(loader.eventFormat());
        stream.position = loader.eventPosition();
        audit.onStart();
    }

    /** Whether a snapshot has the format that this version writes. Hashes of other formats cover other fields. */
    public static boolean isOfThisFormat(final List<DirectBuffer> messages) {
        final var messageHeader = new io.bourse.schema.snapshot.MessageHeaderDecoder();
        final var begin = new io.bourse.schema.snapshot.SnapshotBeginDecoder();
        for (final DirectBuffer message : messages) {
            messageHeader.wrap(message, 0);
            if (messageHeader.schemaId() == io.bourse.schema.snapshot.MessageHeaderDecoder.SCHEMA_ID) {
                return begin.wrapAndApplyHeader(message, 0, messageHeader).formatVersion() == SnapshotPublisher.FORMAT_VERSION;
            }
        }
        return false;
    }

    /** State hash that is stored in a snapshot. */
    public static long stateHash(final List<DirectBuffer> messages) {
        final DirectBuffer end = messages.getLast();
        final io.bourse.schema.snapshot.MessageHeaderDecoder endHeader = new io.bourse.schema.snapshot.MessageHeaderDecoder();
        return new io.bourse.schema.snapshot.SnapshotEndDecoder().wrapAndApplyHeader(end, 0, endHeader).stateHash();
    }

    /** Sequence of the newest event before a snapshot. */
    public static long eventSequence(final Iterable<DirectBuffer> messages) {
        final var messageHeader = new io.bourse.schema.snapshot.MessageHeaderDecoder();
        for (final DirectBuffer message : messages) {
            messageHeader.wrap(message, 0);
            if (messageHeader.schemaId() == io.bourse.schema.snapshot.MessageHeaderDecoder.SCHEMA_ID) {
                return new io.bourse.schema.snapshot.SnapshotBeginDecoder().wrapAndApplyHeader(message, 0, messageHeader)
                    .eventSequence();
            }
        }
        throw new DamagedSnapshotException(new IllegalStateException("snapshot without a beginning"));
    }

    /** Passes a market snapshot of the current state to a listener. It is not part of the replayed stream. */
    public void marketSnapshot(final Listener receiver) {
        final EventFrames separate = new LogReplay(1, Long.MAX_VALUE, receiver).events;
        separate.engine(engine);
        new MarketSnapshotPublisher(separate).publish(engine);
        separate.end();
    }

    /** The engine in its state after the log so far; read-only. */
    public Engine engine() {
        return engine;
    }

    /** The perpetuals of that engine. */
    public PerpetualViews perpetuals() {
        return ingress.perpetuals();
    }

    /** Visits the encoded rows of users and custody in their state after the log so far; read-only. */
    public void forEachRow(final Consumer<byte[]> visitor) {
        ingress.accounts().accept(visitor);
    }

    /** The newest event as a consumer stores it. {@code startPosition} is -1 if it is from before the loaded snapshot. */
    public record NewestEvent(long epoch, long eventSequence, long startPosition, long nextPosition, int chainHash) {
    }

    /** The newest event. */
    public NewestEvent newestEvent() {
        return new NewestEvent(events.epoch(), events.eventSequence(), stream.startPosition, stream.position, events.chainHash());
    }

    /**
     * Replays a log entry.
     *
     * @param position log position after the entry
     */
    public void onEntry(final DirectBuffer buffer, final int offset, final int length, final long position) {
        entryCount++;
        header.wrap(buffer, offset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            throw new IllegalStateException("not an entry of a log at position=" + position);
        }
        final int body = offset + HEADER_LENGTH;
        final int blockLength = header.blockLength();
        final int version = header.version();
        switch (header.templateId()) {
            case SessionMessageHeaderDecoder.TEMPLATE_ID -> {
                sessionMessage.wrap(buffer, body, blockLength, version);
                onMessage(buffer, offset + AeronCluster.SESSION_HEADER_LENGTH, length - AeronCluster.SESSION_HEADER_LENGTH,
                    position);
            }
            case TimerEventDecoder.TEMPLATE_ID -> {
                timerEvent.wrap(buffer, body, blockLength, version);
                events.onLogEntry(timerEvent.timestamp());
                ingress.onTimer(timerEvent.correlationId(), timerEvent.timestamp(), position);
                audit.onApplied(position);
            }
            case SessionOpenEventDecoder.TEMPLATE_ID -> {
                sessionOpen.wrap(buffer, body, blockLength, version);
                sessionOpen.skipResponseChannel();
                final byte[] principal = new byte[sessionOpen.encodedPrincipalLength()];
                sessionOpen.getEncodedPrincipal(principal, 0, principal.length);
                sessions.put(sessionOpen.clusterSessionId(), new RecordedSession(sessionOpen.clusterSessionId(), principal));
                events.onLogEntry(sessionOpen.timestamp());
            }
            case SessionCloseEventDecoder.TEMPLATE_ID -> {
                sessionClose.wrap(buffer, body, blockLength, version);
                final RecordedSession session = sessions.remove(sessionClose.clusterSessionId());
                ingress.onSessionClose(session, sessions.values(), sessionClose.timestamp());
                events.onLogEntry(sessionClose.timestamp());
            }
            case NewLeadershipTermEventDecoder.TEMPLATE_ID -> {
                newTerm.wrap(buffer, body, blockLength, version);
                events.onTerm(newTerm.timestamp(), newTerm.appVersion());
            }
            case ClusterActionRequestDecoder.TEMPLATE_ID -> {
                action.wrap(buffer, body, blockLength, version);
                if (action.action() == ClusterAction.SNAPSHOT && listener.hashesSnapshots()) {
                    final long stateHash = engine.stateHash() + ingress.accounts().stateHash();
                    audit.onSnapshot(action.logPosition(), stateHash);
                    listener.onSnapshot(action.logPosition(), stateHash);
                }
            }
            default -> {
                // For the consensus module only; the service does not receive it either.
            }
        }
    }

    /** Number of log entries replayed so far. */
    public long entryCount() {
        return entryCount;
    }

    /** Position after the newest event in the recorded stream. */
    public long eventPosition() {
        return stream.position;
    }

    /** Sequence of the newest event. */
    public long eventSequence() {
        return events.eventSequence();
    }

    /** Number of members' reports that were compared with the replayed state. */
    public long comparedReportCount() {
        return audit.comparedCount();
    }

    @Override
    public void onStateHash(final int kind, final long logPosition, final long hash) {
        // The audit keeps the hash; the members' reports are in the log.
    }

    @Override
    public void onDifference(final String what) {
        listener.onDifference(what);
    }

    private void onMessage(final DirectBuffer buffer, final int offset, final int length, final long position) {
        final RecordedSession session = sessions.get(sessionMessage.clusterSessionId());
        events.onLogEntry(sessionMessage.timestamp());
        try {
            if (audit.onMessage(session, buffer, offset, length)) {
                return;
            }
        } catch (final DivergedException majority) {
            listener.onDifference(majority.getMessage());
            return;
        }
        ingress.onMessage(session, sessionMessage.timestamp(), position, buffer, offset, length, listener::goesOn);
        audit.onApplied(position);
    }

    /** Returns the service's messages. Those of the container come before: a begin marker, the sessions and an end marker. */
    private Iterator<DirectBuffer> ownMessages(final Iterable<DirectBuffer> messages) {
        final ClientSessionDecoder client = new ClientSessionDecoder();
        final Iterator<DirectBuffer> own = messages.iterator();
        for (final DirectBuffer message : messages) {
            header.wrap(message, 0);
            if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
                break;
            }
            if (header.templateId() == ClientSessionDecoder.TEMPLATE_ID) {
                client.wrap(message, HEADER_LENGTH, header.blockLength(), header.version());
                client.skipResponseChannel();
                final byte[] principal = new byte[client.encodedPrincipalLength()];
                client.getEncodedPrincipal(principal, 0, principal.length);
                sessions.put(client.clusterSessionId(), new RecordedSession(client.clusterSessionId(), principal));
            }
            own.next();
        }
        return own;
    }

    private static final class StateOnly implements Listener {
        @Override
        public void onEvents(final DirectBuffer buffer, final int length, final long begin, final long end) {
            // The hash of the placeholder covers them.
        }

        @Override
        public boolean hashesSnapshots() {
            return false;
        }

        @Override
        public void onDifference(final String what) {
            // The members compare their reports themselves.
        }
    }

    /** Computes positions as in the recorded stream and passes packets to the listener. */
    private final class Stream extends EventStream {
        private final UnsafeBuffer view = new UnsafeBuffer(0, 0);
        private long startPosition = -1;
        private long position;

        private Stream() {
            super(ServiceCounters.unpublished());
        }

        @Override
        long position() {
            return position;
        }

        @Override
        void append(
            final DirectBuffer packet, final int length, final int eventCount, final long eventSequence, final long epoch,
            final int chainHash) {
            final long end = EventPosition.end(position, length, EventFrame.TERM_LENGTH);
            view.wrap(packet, 0, length);
            position = end;
            startPosition = end - EventPosition.alignedLength(length);
            listener.onEvents(view, length, startPosition, end);
        }
    }
}
