package io.bourse.client;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.bourse.schema.OrderRecordDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import io.bourse.wire.OrderRecordLayout;
import io.bourse.wire.RestoreGap;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

/** Hands the events of packets to a handler, once and in order, and checks that each continues the ones before it. */
final class EventCursor implements MemberEvents.PacketHandler {
    private final EventPacketReader packet = new EventPacketReader();
    private final EventCheckpoint next = new EventCheckpoint();
    private final EventCheckpoint taken;
    private final EventHandler handler;
    /** Null if the handler needs single events. */
    private final RecordHandler recordHandler;
    private boolean isVerified;
    private long skippedPosition;
    private int limit;
    private int count;
    private String mismatch;
    private Throwable handlerFailure;

    EventCursor(final EventCheckpoint taken, final EventHandler handler) {
        this.taken = taken;
        this.handler = handler;
        recordHandler = handler instanceof final RecordHandler records ? records : null;
    }

    /** Whether the source is known to have the history of the events that were taken. */
    boolean isVerified() {
        return isVerified;
    }

    /** A replay begins with the newest event that was taken, and has to repeat it exactly. */
    void onReplay() {
        isVerified = false;
    }

    /** The live feed repeats nothing. The chain hash of its first packet shows its history. */
    void onLiveFeed() {
        isVerified = true;
    }

    /** Passes over the packets that end at this position or before it. */
    void skipThrough(final long position) {
        skippedPosition = position;
    }

    void beginPoll(final int eventLimit) {
        limit = eventLimit;
        count = 0;
        mismatch = null;
        handlerFailure = null;
    }

    /** The number of events that were handed over in this poll. */
    int count() {
        return count;
    }

    /** Why the source does not continue the stream, or null. */
    String mismatch() {
        return mismatch;
    }

    void rethrowHandlerFailure() {
        if (handlerFailure != null) {
            LangUtil.rethrowUnchecked(handlerFailure);
        }
    }

    long packetPosition() {
        return next.startPosition();
    }

    @Override
    public boolean onPacket(final DirectBuffer buffer, final int offset, final int length, final long endPosition) {
        if (endPosition <= skippedPosition) {
            return true;
        }
        try {
            if (packet.wrap(buffer, offset, length)) {
                final int frameLength =
                    BitUtil.align(DataHeaderFlyweight.HEADER_LENGTH + length, FrameDescriptor.FRAME_ALIGNMENT);
                return takeEvents(endPosition - frameLength, endPosition);
            }
            mismatch = "no events at position=" + endPosition + " length=" + length;
        } catch (final IllegalArgumentException damage) {
            mismatch = damage.getMessage();
        }
        return false;
    }

    private boolean takeEvents(final long startPosition, final long endPosition) {
        boolean isTaken = true;
        while (isTaken && !packet.isLast()) {
            final OrderRecordDecoder order = mayTakeOrder() ? packet.takeOrder() : null;
            if (order == null) {
                packet.next();
            }
            // The next event begins after the packet or, if this is not the last one, in the same packet.
            next.set(EventFrame.epoch(packet.frame(), 0), packet.eventSequence(), startPosition,
                packet.isLast() ? endPosition : startPosition, packet.chainHash());
            isTaken = order == null ? takeEvent() : handOver(order, OrderRecordLayout.EVENT_COUNT);
        }
        return isTaken;
    }

    private boolean mayTakeOrder() {
        final boolean isWanted = recordHandler != null && limit - count >= OrderRecordLayout.EVENT_COUNT;
        return isWanted && isVerified && packet.eventSequence() == taken.eventSequence() && packet.isAtOrder();
    }

    private boolean takeEvent() {
        if (!taken.isBeginning()) {
            if (next.startPosition() == taken.startPosition() && next.eventSequence() < taken.eventSequence()) {
                return true;
            }
            if (!isVerified || next.eventSequence() == taken.eventSequence()) {
                return verify();
            }
        }
        return count < limit && handOver(null, 1);
    }

    /** Passes a record to the handler, or the current event if it is null. Returns false if they were not taken. */
    private boolean handOver(final OrderRecordDecoder order, final int eventCount) {
        if (!isSuccessor(next.eventSequence() - eventCount + 1)) {
            mismatch = "it continues with " + next + " after " + taken;
            return false;
        }
        try {
            if (order == null) {
                handler.onEvent(packet.frame(), 0, packet.length(), next);
            } else {
                recordHandler.onOrder(order, EventFrame.timestampNs(packet.frame(), 0), next);
            }
        } catch (final Throwable failure) {
            handlerFailure = failure;
            return false;
        }
        count += eventCount;
        taken.set(next);
        isVerified = true;
        return true;
    }

    private boolean isSuccessor(final long firstSequence) {
        final boolean isChained = RestoreGap.isNext(taken.eventSequence(), firstSequence) && packet.follows(taken.chainHash());
        // A reader without a checkpoint may join anywhere.
        return taken.isBeginning() ? isChained || next.startPosition() > 0 : isChained && next.epoch() == taken.epoch();
    }

    private boolean verify() {
        isVerified = next.epoch() == taken.epoch() && next.eventSequence() == taken.eventSequence() &&
            next.chainHash() == taken.chainHash() && next.nextPosition() == taken.nextPosition();
        mismatch = isVerified ? null : "it has " + next + " where " + taken + " was taken";
        return isVerified;
    }
}
