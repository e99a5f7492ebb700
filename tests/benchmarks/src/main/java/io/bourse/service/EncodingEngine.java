package io.bourse.service;

import io.bourse.engine.Engine;
import io.bourse.engine.EngineLimits;
import org.agrona.DirectBuffer;

/** An engine whose events are encoded as in a member, and then dropped. The encoders are private to this package. */
public final class EncodingEngine {
    private EncodingEngine() {
    }

    /** Creates one with the default limits and the compact format of events. */
    public static Engine create() {
        final EventFrames events = new EventFrames(new EventStream(null) {
            @Override
            void append(
                final DirectBuffer packet, final int length, final int eventCount, final long eventSequence, final long epoch,
                final int chainHash) {
            }
        }, new Egress(null));
        final Engine engine = new Engine(EngineLimits.defaults(), new EventPublisher(events));
        events.engine(engine);
        events.onLogEntry(1);
        return engine;
    }
}
