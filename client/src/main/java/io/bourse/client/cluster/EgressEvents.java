package io.bourse.client.cluster;

import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.EventHeaderDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderAmendedDecoder;
import io.bourse.schema.OrderCancelledDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import io.bourse.schema.OrderListAcceptedDecoder;
import io.bourse.schema.OrderTriggeredDecoder;
import io.bourse.schema.PreventedMatchDecoder;
import io.bourse.schema.QuoteRejectedDecoder;
import io.bourse.schema.TradeDecoder;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Selects the events for {@link ClientSessionListener#onEgressEvent} from the stream. They are kept until the end of their
 * command, because only its result names the gateway.
 */
final class EgressEvents implements ClusterEventListener {
    private static final int COMMAND_LENGTH_MAX = 8 * 1024;

    private final UnsafeBuffer frames = new UnsafeBuffer(new byte[COMMAND_LENGTH_MAX]);
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final EventHeaderDecoder header = new EventHeaderDecoder();
    private final CommandResultDecoder result = new CommandResultDecoder();
    private final int gatewayId;
    private final ClientSessionListener listener;
    private long lastSequence;
    private int keptLength;
    private boolean isComplete;

    EgressEvents(final int gatewayId, final ClientSessionListener listener) {
        this.gatewayId = gatewayId;
        this.listener = listener;
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        header.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
        if (header.indexInCommand() == 0) {
            keptLength = 0;
            isComplete = true;
        } else if (header.eventSequence() != lastSequence + 1) {
            isComplete = false;
        }
        lastSequence = header.eventSequence();
        switch (EventFrame.templateId(buffer, offset)) {
            case OrderAcceptedDecoder.TEMPLATE_ID, TradeDecoder.TEMPLATE_ID, PreventedMatchDecoder.TEMPLATE_ID,
                OrderAmendedDecoder.TEMPLATE_ID, OrderTriggeredDecoder.TEMPLATE_ID, OrderCancelledDecoder.TEMPLATE_ID,
                OrderExpiredDecoder.TEMPLATE_ID, OrderListAcceptedDecoder.TEMPLATE_ID, QuoteRejectedDecoder.TEMPLATE_ID ->
                keep(buffer, offset, length);
            case CommandResultDecoder.TEMPLATE_ID -> {
                result.wrapAndApplyHeader(buffer, offset, messageHeader);
                if (result.gatewayId() == gatewayId) {
                    keep(buffer, offset, length);
                    deliver();
                }
            }
            default -> {
                return;
            }
        }
    }

    private void keep(final DirectBuffer buffer, final int offset, final int length) {
        if (length > COMMAND_LENGTH_MAX - keptLength) {
            isComplete = false;
            return;
        }
        frames.putBytes(keptLength, buffer, offset, length);
        keptLength += length;
    }

    private void deliver() {
        if (!isComplete) {
            return;
        }
        for (int offset = 0; offset < keptLength; offset += EventFrame.length(frames, offset)) {
            listener.onEgressEvent(frames, offset);
        }
    }
}
