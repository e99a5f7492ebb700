package io.bourse.service;

import io.bourse.schema.snapshot.MessageHeaderDecoder;
import io.bourse.schema.snapshot.MessageHeaderEncoder;
import io.bourse.schema.snapshot.SnapshotPlaceholderDecoder;
import io.bourse.schema.snapshot.SnapshotPlaceholderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The one message that the service writes in place of a large state. It follows the messages of Aeron's container. */
public final class SnapshotPlaceholder {
    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + SnapshotPlaceholderEncoder.BLOCK_LENGTH;

    private SnapshotPlaceholder() {
    }

    /** Whether a snapshot has a placeholder instead of a state. It reads up to the first message of the service. */
    public static boolean isIn(final Iterable<DirectBuffer> messages) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        for (final DirectBuffer message : messages) {
            header.wrap(message, 0);
            if (header.schemaId() == MessageHeaderDecoder.SCHEMA_ID) {
                return header.templateId() == SnapshotPlaceholderDecoder.TEMPLATE_ID;
            }
        }
        return false;
    }

    static void write(final SnapshotSink sink, final long sampleHash) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[LENGTH]);
        new SnapshotPlaceholderEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder()).sampleHash(sampleHash);
        sink.write(message, LENGTH);
    }

    static long sampleHash(final DirectBuffer message) {
        return new SnapshotPlaceholderDecoder().wrapAndApplyHeader(message, 0, new MessageHeaderDecoder()).sampleHash();
    }
}
