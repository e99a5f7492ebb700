package io.bourse.client.cluster;

import io.bourse.schema.CancelOrderEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.SkipWhileConnectedEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The command that only consumes a request number of a client session: a cancel that names no order. */
final class Skip {
    /** Length of the command in bytes. */
    static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + CancelOrderEncoder.BLOCK_LENGTH;

    private Skip() {
    }

    /** Returns a buffer with room for a deadline, followed by the command. */
    static MutableDirectBuffer encode(final int gatewayId, final long accountId, final int clientSessionId, final long request) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[RequestQueue.DEADLINE_LENGTH + LENGTH]);
        new CancelOrderEncoder().wrapAndApplyHeader(message, RequestQueue.DEADLINE_LENGTH, new MessageHeaderEncoder()).header()
            .inSequence(0).correlationId(request).accountId(accountId).gatewayId(gatewayId).clientSessionId(clientSessionId);
        return message;
    }

    /** The same as a SkipWhileConnected. */
    static MutableDirectBuffer encodeWhileConnected(
        final int gatewayId, final long accountId, final int clientSessionId, final long request) {
        final MutableDirectBuffer message = encode(gatewayId, accountId, clientSessionId, request);
        new MessageHeaderEncoder().wrap(message, RequestQueue.DEADLINE_LENGTH).templateId(SkipWhileConnectedEncoder.TEMPLATE_ID);
        return message;
    }
}
