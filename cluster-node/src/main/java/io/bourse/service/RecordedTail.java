package io.bourse.service;

import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import org.agrona.DirectBuffer;

/**
 * The newest event in a recording.
 *
 * @param endPosition   position after the event in the stream; -1 if the recording is empty
 * @param eventSequence sequence of the event
 * @param epoch         epoch of the event
 * @param chainHash     chain hash of the event
 * @param schemaVersion version of the schema with which it was written
 */
public record RecordedTail(long endPosition, long eventSequence, long epoch, int chainHash, int schemaVersion) {
    /** The tail of a recording without events. */
    public static final RecordedTail EMPTY = new RecordedTail(-1, 0, 0, 0, 0);

    /** The newest event of a packet that ends at a position. */
    public static RecordedTail of(final DirectBuffer packet, final int offset, final int length, final long endPosition) {
        return new RecordedTail(endPosition, EventPacketReader.lastEventSequence(packet, offset),
            EventFrame.epoch(packet, offset), EventPacketReader.lastChainHash(packet, offset, length),
            new MessageHeaderDecoder().wrap(packet, offset).version());
    }
}
