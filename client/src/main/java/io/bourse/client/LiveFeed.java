package io.bourse.client;

import io.bourse.schema.LivePacketDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableRingBuffer;

import java.util.concurrent.TimeUnit;

/**
 * The newest packets that the leader has sent to a session without a gap. An {@link EventStreamReader} takes its events from here
 * whenever they continue at its position, and otherwise from a recording. The thread of that reader calls all methods.
 */
public final class LiveFeed {
    /** Bytes that are kept while the reader catches up. The oldest packets make room for new ones. */
    private static final int LENGTH_MAX = 8 * 1024 * 1024;
    private static final int INITIAL_LENGTH = 256 * 1024;
    /** Only a later message shows that one was lost, so a session asks for the end of a stream that is silent for this time. */
    private static final long ASK_NS = TimeUnit.MILLISECONDS.toNanos(900);
    /** It asks sooner after this many bytes, because the leader drops the end of a burst that fills the session's buffer. */
    private static final int BURST_LENGTH = 128 * 1024;
    private static final long ASK_AFTER_BURST_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SILENCE_NS_MAX = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final long NONE = MemberEvents.NONE;

    private final ExpandableRingBuffer messages = new ExpandableRingBuffer(INITIAL_LENGTH, LENGTH_MAX, false);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final LivePacketDecoder live = new LivePacketDecoder();
    private final ExpandableRingBuffer.MessageConsumer consumer = this::onKept;
    private MemberEvents.PacketHandler handler;
    private long skippedPosition;
    private long startPosition = NONE;
    private long endPosition = NONE;
    private long askedPosition;
    private int leaderId;
    private long activeSinceNs;
    private long heardNs;
    private long quietSinceNs;

    /** Takes a {@code LivePacket} message. */
    public void onMessage(final DirectBuffer buffer, final int offset, final int length, final int senderId, final long nowNs) {
        activeSinceNs = isActive(nowNs) ? activeSinceNs : nowNs;
        leaderId = senderId;
        heardNs = nowNs;
        quietSinceNs = nowNs;
        final long start = live.wrapAndApplyHeader(buffer, offset, header).startPosition();
        final long end = live.endPosition();
        if (start != endPosition) {
            dropAll();
            startPosition = start;
        }
        endPosition = end;
        if (end > start) {
            while (!messages.append(buffer, offset, length)) {
                poll(Long.MAX_VALUE, null, 1);
            }
        }
    }

    /** Whether the session should send {@code FollowEvents} again. */
    public boolean isRequestDue(final long nowNs) {
        return nowNs - quietSinceNs >= (endPosition - askedPosition > BURST_LENGTH ? ASK_AFTER_BURST_NS : ASK_NS);
    }

    /** The session has sent {@code FollowEvents}. */
    public void onRequested(final long nowNs) {
        askedPosition = endPosition;
        quietSinceNs = nowNs;
    }

    boolean isActive(final long nowNs) {
        return endPosition != NONE && nowNs - heardNs < SILENCE_NS_MAX;
    }

    long activeForNs(final long nowNs) {
        return isActive(nowNs) ? nowNs - activeSinceNs : 0;
    }

    int leaderId() {
        return leaderId;
    }

    /** Whether this feed has all that the leader has recorded after a position. */
    boolean continuesAt(final long position, final long nowNs) {
        return isActive(nowNs) && startPosition <= position && position <= endPosition;
    }

    /** Drops the packets up to a position, and passes the later ones to the handler. */
    void poll(final long position, final MemberEvents.PacketHandler packetHandler, final int limit) {
        skippedPosition = position;
        handler = packetHandler;
        messages.consume(consumer, limit);
    }

    private void dropAll() {
        poll(Long.MAX_VALUE, null, Integer.MAX_VALUE);
    }

    private boolean onKept(final DirectBuffer buffer, final int offset, final int length, final int headOffset) {
        final long end = live.wrapAndApplyHeader(buffer, offset, header).endPosition();
        final int packetOffset = live.limit() + LivePacketDecoder.packetHeaderLength();
        final boolean isDone = end <= skippedPosition || handler.onPacket(buffer, packetOffset, live.packetLength(), end);
        startPosition = isDone ? end : startPosition;
        return isDone;
    }
}
