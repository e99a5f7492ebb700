package io.bourse.service;

import io.bourse.schema.LivePacketDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Decodes the live feed for tests. */
public final class LiveEvents {
    private LiveEvents() {
    }

    /** The event frames in a message of the leader. A reply has none. */
    public static List<UnsafeBuffer> of(final DirectBuffer message) {
        final List<UnsafeBuffer> frames = new ArrayList<>();
        if (EventFrame.templateId(message, 0) == LivePacketDecoder.TEMPLATE_ID) {
            final LivePacketDecoder live = new LivePacketDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder());
            final EventPacketReader packet = new EventPacketReader();
            packet.wrap(message, live.limit() + LivePacketDecoder.packetHeaderLength(), live.packetLength());
            while (packet.next()) {
                frames.add(new UnsafeBuffer(Arrays.copyOf(packet.frame().byteArray(), packet.length())));
            }
        }
        return frames;
    }
}
