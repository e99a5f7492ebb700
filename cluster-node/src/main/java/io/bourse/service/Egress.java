package io.bourse.service;

import io.aeron.cluster.service.ClientSession;
import io.bourse.schema.LivePacketEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.util.ArrayList;
import java.util.List;

/**
 * Sends replies to a session, and the live feed to all gateways. It never blocks and never changes the state: a message that is
 * not accepted after a few attempts is dropped. A gateway then repeats its query, or reads the gap from a recording.
 */
final class Egress {
    /** Maximum length of a message, in bytes; given by a term length of 64 KB. */
    static final int MAX_LENGTH = 8 * 1024 - 64;
    private static final int ATTEMPTS_MAX = 3;

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MAX_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final LivePacketEncoder live = new LivePacketEncoder();
    /** Open sessions, whose number the cluster limits. Gateways repeat their subscription, so no snapshot has this list. */
    private final List<ClientSession> subscribers = new ArrayList<>();
    private final AtomicCounter droppedReplies;

    Egress(final AtomicCounter droppedReplies) {
        this.droppedReplies = droppedReplies;
    }

    /** Adds a session to the live feed if it is new, and tells it where the stream ends. */
    void subscribe(final ClientSession session, final long position) {
        if (!subscribers.contains(session)) {
            subscribers.add(session);
        }
        send(session, message, encode(message, 0, position, position));
    }

    void unsubscribe(final ClientSession session) {
        subscribers.remove(session);
    }

    /** Sends a packet of events that was just recorded. */
    void publish(final DirectBuffer packet, final int length, final long startPosition, final long endPosition) {
        final int messageLength = encode(packet, length, startPosition, endPosition);
        for (int i = 0; i < subscribers.size(); i++) {
            send(subscribers.get(i), message, messageLength);
        }
    }

    /** Sends a message to all sessions of the live feed but one. */
    void sendToOthers(final ClientSession excepted, final DirectBuffer buffer, final int messageLength) {
        for (int i = 0; i < subscribers.size(); i++) {
            if (subscribers.get(i).id() != excepted.id()) {
                send(subscribers.get(i), buffer, messageLength);
            }
        }
    }

    void send(final ClientSession session, final DirectBuffer buffer, final int messageLength) {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            if (session.offer(buffer, 0, messageLength) > 0) {
                return;
            }
        }
        droppedReplies.increment();
    }

    private int encode(final DirectBuffer packet, final int length, final long startPosition, final long endPosition) {
        return live.wrapAndApplyHeader(message, 0, header).startPosition(startPosition).endPosition(endPosition)
            .putPacket(packet, 0, length).limit();
    }
}
