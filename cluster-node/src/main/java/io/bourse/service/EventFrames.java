package io.bourse.service;

import io.bourse.engine.Engine;
import io.bourse.engine.RuleLevel;
import io.bourse.schema.EventHeaderEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.wire.ChainHash;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketWriter;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The frame into which each event is encoded, and the fields that place it in the stream: sequence, chain hash and log
 * position. The events of a command are written to the stream in packets; its private events are also sent to egress.
 * Sequence, epoch and chain hash are part of the snapshot.
 */
final class EventFrames {
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[EventFrame.MAX_LENGTH]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final EventPacketWriter packet = new EventPacketWriter();
    private final ChainHash chain = new ChainHash();
    private final EventStream stream;
    private final Egress egress;
    private Engine engine;
    private long epoch;
    private long eventSequence;
    private int chainHash;
    private long logPosition;
    private int indexInCommand;

    EventFrames(final EventStream stream, final Egress egress) {
        this.stream = stream;
        this.egress = egress;
    }

    void engine(final Engine listenedTo) {
        engine = listenedTo;
    }

    void restore(final long loadedEpoch, final long loadedEventSequence, final int loadedChainHash) {
        epoch = loadedEpoch;
        eventSequence = loadedEventSequence;
        chainHash = loadedChainHash;
    }

    void onLogEntry(final long timestampNs) {
        if (epoch == 0) {
            epoch = timestampNs;
        }
    }

    void begin(final long commandLogPosition) {
        if (packet.eventCount() != 0) {
            throw new IllegalStateException("events of the command at logPosition=" + logPosition + " are not published");
        }
        logPosition = commandLogPosition;
        indexInCommand = 0;
        egress.begin();
    }

    /** Makes the sequences of later events higher than this. The command must then publish one. */
    void skipThrough(final long lastSequence) {
        eventSequence = Math.max(eventSequence, lastSequence);
    }

    /** Ends a command: writes the pending packet to the stream. */
    void end() {
        if (packet.eventCount() != 0) {
            final int eventCount = packet.eventCount();
            stream.append(packet.buffer(), packet.finish(chainHash), eventCount, eventSequence, epoch, chainHash);
        }
    }

    long epoch() {
        return epoch;
    }

    long eventSequence() {
        return eventSequence;
    }

    int chainHash() {
        return chainHash;
    }

    MessageHeaderEncoder messageHeader() {
        return messageHeader;
    }

    /** Clears the frame. Members compare frames byte for byte, so no bytes of an earlier frame may remain. */
    UnsafeBuffer clear() {
        Arrays.fill(frame.byteArray(), 0, EventFrame.length(frame, 0), (byte) 0);
        return frame;
    }

    void head(final EventHeaderEncoder header) {
        header
            .eventSequence(eventSequence + 1)
            .epoch(epoch)
            .timestampNs(engine.timestampNs())
            .logPosition(logPosition)
            .indexInCommand(indexInCommand)
            .reserved(0);
    }

    /** Completes the frame. A private event is also sent to the gateway that sent the command. */
    void publish(final boolean isPrivate) {
        final int length = EventFrame.length(frame, 0);
        final int hashed = length - EventFrame.TRAILER_LENGTH;
        final int hash = chain.next(chainHash, frame, 0, hashed);
        frame.putInt(hashed, hash, ByteOrder.LITTLE_ENDIAN);
        final boolean hasOldRules = engine.ruleLevel() == RuleLevel.V0_8;
        if (!packet.hasRoom(frame, hasOldRules ? EventPacketWriter.MAX_LENGTH : EventPacketWriter.TUNNEL_LENGTH)) {
            end();
        }
        packet.add(frame, chainHash);
        eventSequence++;
        indexInCommand++;
        chainHash = hash;
        if (isPrivate) {
            egress.append(frame, 0, length);
        }
    }
}
