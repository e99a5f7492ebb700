package io.bourse.client.cluster;

import io.bourse.schema.CancelOrderEncoder;
import io.bourse.schema.ListedOrderEncoder;
import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.NewOrderEncoder;
import io.bourse.schema.NewOrderListEncoder;
import io.bourse.schema.ReplaceOrderEncoder;
import io.bourse.schema.SelfTradePrevention;
import io.bourse.schema.SkipWhileConnectedEncoder;
import io.bourse.schema.WithNonceEncoder;
import io.bourse.wire.EventFrame;
import org.agrona.MutableDirectBuffer;

/**
 * Converts orders for a leader of release 0.9, which rejects the self-trade prevention ALLOW. Its accounts have no default, so
 * NONE means the same there. It does not know SkipWhileConnected either, and gets the unconditional {@link Skip}.
 */
final class OrdersForRelease09 {
    private OrdersForRelease09() {
    }

    /** Converts the command at an offset in place. Other commands stay as they are. */
    static void convert(final MutableDirectBuffer buffer, final int offset) {
        final int block = offset + MessageHeaderEncoder.ENCODED_LENGTH;
        switch (EventFrame.templateId(buffer, offset)) {
            case WithNonceEncoder.TEMPLATE_ID -> convert(buffer, block + WithNonceEncoder.BLOCK_LENGTH);
            case NewOrderEncoder.TEMPLATE_ID -> convertMode(buffer, block + NewOrderEncoder.selfTradePreventionEncodingOffset());
            case ReplaceOrderEncoder.TEMPLATE_ID ->
                convertMode(buffer, block + ReplaceOrderEncoder.selfTradePreventionEncodingOffset());
            case NewOrderListEncoder.TEMPLATE_ID -> {
                final int mode = block + ListedOrderEncoder.selfTradePreventionEncodingOffset();
                convertMode(buffer, mode + NewOrderListEncoder.firstEncodingOffset());
                convertMode(buffer, mode + NewOrderListEncoder.secondEncodingOffset());
                convertMode(buffer, mode + NewOrderListEncoder.thirdEncodingOffset());
            }
            case SkipWhileConnectedEncoder.TEMPLATE_ID ->
                new MessageHeaderEncoder().wrap(buffer, offset).templateId(CancelOrderEncoder.TEMPLATE_ID);
            default -> {
                // The command has no mode.
            }
        }
    }

    private static void convertMode(final MutableDirectBuffer buffer, final int index) {
        if (buffer.getByte(index) == SelfTradePrevention.ALLOW.value()) {
            buffer.putByte(index, (byte) SelfTradePrevention.NONE.value());
        }
    }
}
