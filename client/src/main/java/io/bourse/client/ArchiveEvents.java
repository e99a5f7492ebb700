package io.bourse.client;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.archive.client.ArchiveProxy;
import io.aeron.archive.client.ControlResponsePoller;
import io.aeron.archive.client.RecordingDescriptorPoller;
import io.aeron.archive.codecs.ControlResponseCode;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.PrincipalKey;
import io.bourse.media.BackgroundResolver;
import io.bourse.wire.EventFrame;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.concurrent.TimeUnit;

/**
 * Reads events from the Aeron Archive of a member: connects to it, finds its recording of the event stream, queries the end of
 * the recording, then replays and follows it. Each step sends a request and polls for the response, so that the calling thread
 * never blocks.
 */
final class ArchiveEvents implements MemberEvents {
    private enum Step {
        /** Connecting to the archive. */
        CONNECTING,
        /** Listing the recordings. */
        LISTING,
        /** Waiting for the end position of the recording. */
        ASKING_POSITION,
        /** The recording and its end position are known; no replay has been requested. */
        READY,
        /** Waiting for the response to a replay request. */
        ASKING_REPLAY,
        /** The replay has started; waiting for its image. */
        AWAITING_IMAGE,
        /** Receiving events. */
        FOLLOWING,
        /** The attempt has ended. */
        FAILED
    }

    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long PING_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int CONTROL_STREAM_ID = 720;
    private static final int REPLAY_STREAM_ID = 721;
    private static final int CONTROL_TERM_LENGTH = 64 * 1024;
    private static final int RECORDINGS_MAX = 100;
    private static final int FRAGMENT_LIMIT = 10;

    private final Aeron aeron;
    private final PrincipalKey key;
    private final String endpoint;
    private final long wantedPosition;
    private final ControlledFragmentHandler fragmentHandler = this::onFragment;
    private AeronArchive.AsyncConnect connecting;
    private AeronArchive archive;
    private ArchiveProxy proxy;
    private ControlResponsePoller responses;
    private RecordingDescriptorPoller descriptors;
    private Subscription subscription;
    private Image image;
    private PacketHandler packetHandler;
    private Step step = Step.CONNECTING;
    private String failure = "";
    private boolean isPlaceUnknown;
    private long correlationId = NONE;
    private long responseDeadlineNs;
    private long nextPingNs;
    private long pingCorrelationId = NONE;
    private long recordingId = NONE;
    private long startPosition = NONE;
    private long stopPosition = NONE;
    private long oldestStartPosition = NONE;
    private long endPosition = NONE;
    private long replayPosition;
    private long replaySessionId;

    /** @param wantedPosition position that the recording must contain; -1 for the newest recording */
    ArchiveEvents(
        final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key, final int memberId,
        final long wantedPosition) {
        this.aeron = aeron;
        this.key = key;
        this.wantedPosition = wantedPosition;
        final String channel = endpoints.archiveControlChannel(memberId);
        endpoint = localEndpoint(channel);
        connecting = AeronArchive.asyncConnect(new AeronArchive.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .controlRequestChannel(channel)
            .controlResponseChannel("aeron:udp?endpoint=" + endpoint)
            .controlResponseStreamId(CONTROL_STREAM_ID)
            .controlTermBufferLength(CONTROL_TERM_LENGTH)
            .controlTermBufferSparse(true)
            .messageTimeoutNs(CONNECT_TIMEOUT_NS)
            .credentialsSupplier(new PrincipalCredentials(key))
            .clientName("bourse-events"));
    }

    /** The archives of all members of a cluster. */
    static Source source(final Aeron aeron, final ClusterEndpoints endpoints, final PrincipalKey key) {
        return new Source() {
            @Override
            public int memberCount() {
                return endpoints.memberCount();
            }

            @Override
            public MemberEvents events(final int memberId, final long wantedPosition) {
                return new ArchiveEvents(aeron, endpoints, key, memberId, wantedPosition);
            }
        };
    }

    @Override
    public State state() {
        return switch (step) {
            case CONNECTING, LISTING, ASKING_POSITION, ASKING_REPLAY, AWAITING_IMAGE -> State.WAITING;
            case READY -> State.READY;
            case FOLLOWING -> State.FOLLOWING;
            case FAILED -> State.FAILED;
        };
    }

    @Override
    public String failure() {
        return failure;
    }

    @Override
    public boolean isPlaceUnknown() {
        return isPlaceUnknown;
    }

    @Override
    public long endPosition() {
        return endPosition;
    }

    @Override
    public long startPosition() {
        return startPosition;
    }

    @Override
    public long oldestStartPosition() {
        return oldestStartPosition;
    }

    @Override
    public long position() {
        return image.position();
    }

    @Override
    public boolean hasReplayEnded() {
        return image.isClosed();
    }

    @Override
    public void pollPackets(final PacketHandler handler, final int limit) {
        packetHandler = handler;
        image.controlledPoll(fragmentHandler, limit);
    }

    private Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        return packetHandler.onPacket(buffer, offset, length, header.position()) ? Action.CONTINUE : Action.ABORT;
    }

    @Override
    public void poll(final long nowNs) {
        try {
            switch (step) {
                case CONNECTING -> connect(nowNs);
                case LISTING -> list(nowNs);
                case ASKING_POSITION -> awaitPosition(nowNs);
                case ASKING_REPLAY -> awaitReplay(nowNs);
                case AWAITING_IMAGE -> awaitImage(nowNs);
                case READY, FOLLOWING -> ping(nowNs);
                default -> { }
            }
        } catch (final ArchiveException refusal) {
            final boolean isRejected = refusal.errorCode() == ArchiveException.AUTHENTICATION_REJECTED;
            isPlaceUnknown = refusal.errorCode() == ArchiveException.INVALID_POSITION;
            fail(isRejected ? "it does not accept the " + key + ": does it belong to another cluster, or was it " +
                "replaced?" : refusal.toString());
        } catch (final RuntimeException trouble) {
            fail(trouble.toString());
        }
    }

    @Override
    public void replayFrom(final long position, final long nowNs) {
        replayPosition = position;
        subscription = aeron.addSubscription("aeron:udp?endpoint=" + endpoint, REPLAY_STREAM_ID);
        correlationId = NONE;
        await(Step.ASKING_REPLAY, nowNs);
    }

    @Override
    public void fail(final String reason) {
        failure = reason;
        step = Step.FAILED;
    }

    /** Closes the connection. The replay is not stopped explicitly: it ends when it has no subscriber. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(subscription, connecting, archive);
        connecting = null;
        step = Step.FAILED;
    }

    private void connect(final long nowNs) {
        final AeronArchive connected = connecting.poll();
        if (connected != null) {
            archive = connected;
            connecting = null;
            proxy = archive.archiveProxy();
            responses = archive.controlResponsePoller();
            descriptors = new RecordingDescriptorPoller(
                responses.subscription(), archive.context().errorHandler(), archive.controlSessionId(), FRAGMENT_LIMIT);
            correlationId = NONE;
            await(Step.LISTING, nowNs);
        }
    }

    private void list(final long nowNs) {
        if (correlationId == NONE) {
            final long id = aeron.nextCorrelationId();
            if (proxy.listRecordingsForUri(
                0, RECORDINGS_MAX, "alias=" + EventFrame.ALIAS, EventFrame.STREAM_ID, id, archive.controlSessionId())) {
                correlationId = id;
                descriptors.reset(id, RECORDINGS_MAX, (controlSessionId, listId, listedId, startTimestamp, stopTimestamp,
                    start, stop, initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId,
                    strippedChannel, originalChannel, sourceIdentity) -> onRecording(listedId, start, stop));
            }
        } else {
            descriptors.poll();
            if (descriptors.isDispatchComplete()) {
                correlationId = NONE;
                await(Step.ASKING_POSITION, nowNs);
                return;
            }
        }
        checkDeadline(nowNs, "a list of recordings");
    }

    /** Recordings are listed oldest first. Selects the newest one that contains the wanted position. */
    private void onRecording(final long id, final long start, final long stop) {
        if (oldestStartPosition == NONE || start < oldestStartPosition) {
            oldestStartPosition = start;
        }
        if (wantedPosition == NONE || start <= wantedPosition) {
            recordingId = id;
            startPosition = start;
            stopPosition = stop;
        }
    }

    private void awaitPosition(final long nowNs) {
        if (recordingId == NONE) {
            step = Step.READY;
            return;
        }
        if (correlationId == NONE) {
            final long id = aeron.nextCorrelationId();
            if (proxy.getRecordingPosition(recordingId, id, archive.controlSessionId())) {
                correlationId = id;
            }
        } else if (isAnswered(correlationId)) {
            final long running = responses.relevantId();
            endPosition = running != AeronArchive.NULL_POSITION ? running : Math.max(stopPosition, startPosition);
            nextPingNs = nowNs + PING_INTERVAL_NS;
            step = Step.READY;
            return;
        }
        checkDeadline(nowNs, "the end of the recording");
    }

    private void awaitReplay(final long nowNs) {
        if (correlationId == NONE) {
            final String channel = subscription.tryResolveChannelEndpointPort();
            final long id = aeron.nextCorrelationId();
            if (channel != null && proxy.replay(
                recordingId, replayPosition, AeronArchive.REPLAY_ALL_AND_FOLLOW, channel + "|linger=0",
                REPLAY_STREAM_ID, id, archive.controlSessionId())) {
                correlationId = id;
            }
        } else if (isAnswered(correlationId)) {
            replaySessionId = responses.relevantId();
            await(Step.AWAITING_IMAGE, nowNs);
            return;
        }
        checkDeadline(nowNs, "a replay");
    }

    private void awaitImage(final long nowNs) {
        image = subscription.imageBySessionId((int) replaySessionId);
        if (image != null) {
            pingCorrelationId = NONE;
            nextPingNs = nowNs;
            step = Step.FOLLOWING;
        } else {
            checkDeadline(nowNs, "the events");
        }
    }

    /** Queries the end position twice a second. This keeps the session alive and detects a dead member. */
    private void ping(final long nowNs) {
        if (pingCorrelationId != NONE) {
            if (isAnswered(pingCorrelationId)) {
                endPosition = Math.max(endPosition, responses.relevantId());
                pingCorrelationId = NONE;
            } else {
                checkDeadline(nowNs, "a sign of life");
            }
        } else if (nowNs - nextPingNs >= 0 && recordingId != NONE) {
            final long id = aeron.nextCorrelationId();
            if (proxy.getRecordingPosition(recordingId, id, archive.controlSessionId())) {
                pingCorrelationId = id;
            }
            nextPingNs = nowNs + PING_INTERVAL_NS;
            responseDeadlineNs = nowNs + RESPONSE_TIMEOUT_NS;
        }
    }

    private boolean isAnswered(final long id) {
        responses.poll();
        if (!responses.isPollComplete() || responses.correlationId() != id ||
            responses.controlSessionId() != archive.controlSessionId()) {
            return false;
        }
        if (responses.code() == ControlResponseCode.OK) {
            return true;
        }
        throw new ArchiveException(responses.errorMessage(), (int) responses.relevantId(), id);
    }

    private void await(final Step awaited, final long nowNs) {
        step = awaited;
        responseDeadlineNs = nowNs + RESPONSE_TIMEOUT_NS;
    }

    private void checkDeadline(final long nowNs, final String awaited) {
        if (responseDeadlineNs - nowNs < 0) {
            throw new IllegalStateException("timed out waiting for " + awaited);
        }
    }

    /** Local endpoint for the responses to a channel, with any free port. */
    static String localEndpoint(final String channel) {
        final String localHost = localHost(channel);
        return localHost.indexOf(':') >= 0 ? "[" + localHost + "]:0" : localHost + ":0";
    }

    /** The local address to which the member can respond: the source address of packets to the member. */
    private static String localHost(final String channel) {
        final String remote = channel.substring(channel.indexOf('=') + 1);
        final int colon = remote.lastIndexOf(':');
        final InetAddress member = BackgroundResolver.SHARED.address(remote.substring(0, colon));
        if (member == null) {
            return "localhost";
        }
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(member, Integer.parseInt(remote.substring(colon + 1))));
            final InetAddress local = socket.getLocalAddress();
            return local.isAnyLocalAddress() ? "localhost" : local.getHostAddress();
        } catch (final SocketException | IllegalArgumentException unreachable) {
            return "localhost";
        }
    }
}
