package io.bourse.node.recording;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.RecordingState;

/**
 * A recording as described by the catalog of its archive.
 *
 * @param catalogOffset offset of its entry in the catalog
 * @param id            recording id in this archive
 * @param state         only VALID recordings are used
 * @param startPosition position of the first frame
 * @param stopPosition  position after the last frame; {@link io.aeron.archive.client.AeronArchive#NULL_POSITION} while recording
 * @param initialTermId initial term id of the stream
 * @param segmentLength length of a segment file, in bytes
 * @param termLength    term length of the stream, in bytes
 * @param mtuLength     MTU of the stream, in bytes
 * @param streamId      id of the stream
 * @param channel       channel of the stream
 */
public record Recording(
    int catalogOffset, long id, RecordingState state, long startPosition, long stopPosition, int initialTermId,
    int segmentLength, int termLength, int mtuLength, int streamId, String channel) {
    /** Whether it has the frame at a position. One that is still open, or whose process was killed, has no known end. */
    public boolean contains(final long position) {
        return startPosition <= position && (stopPosition == AeronArchive.NULL_POSITION || position < stopPosition);
    }
}
