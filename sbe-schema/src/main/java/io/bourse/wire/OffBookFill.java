package io.bourse.wire;

import io.bourse.schema.MessageHeaderEncoder;
import io.bourse.schema.OffBookFillDecoder;
import io.bourse.schema.OrderExpiredDecoder;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * The one fill of an order with which the exchange changes a position outside the book. It is no public trade. In the events, the
 * order is accepted and ends with an OrderExpired that has nothing left, and whose block also has the quote amount and asset.
 * Readers of release 0.10 therefore meet no unknown event and no gap in report numbers or trade ids.
 */
public final class OffBookFill {
    /** The ids of these fills lie above all trade ids, even after a {@link RestoreGap}, and are exact in JavaScript. */
    public static final long FIRST_ID = 3_000_000_000_000_000L;
    private static final long END_ID = 3 * FIRST_ID;

    private static final int QUOTE_AMOUNT = OrderExpiredDecoder.BLOCK_LENGTH + OffBookFillDecoder.quoteAmountEncodingOffset();
    private static final int ASSET = OrderExpiredDecoder.BLOCK_LENGTH + OffBookFillDecoder.quoteAssetIdEncodingOffset();
    private static final int BLOCK_LENGTH = OrderExpiredDecoder.BLOCK_LENGTH + OffBookFillDecoder.BLOCK_LENGTH;

    private OffBookFill() {
    }

    /** The id of an order's fill. It is even, so that the next number can stand for the place behind it in a list of trades. */
    public static long id(final long orderId) {
        return FIRST_ID + 2 * orderId;
    }

    /** Whether a number is such an id, or the place behind one. */
    public static boolean isId(final long tradeId) {
        return tradeId >= FIRST_ID && tradeId < END_ID;
    }

    /** Turns the OrderExpired whose message header is at the offset 0 into a fill. */
    public static void append(final MutableDirectBuffer frame, final long quoteAmount, final int quoteAssetId) {
        frame.putShort(0, (short) BLOCK_LENGTH, ByteOrder.LITTLE_ENDIAN);
        frame.putLong(MessageHeaderEncoder.ENCODED_LENGTH + QUOTE_AMOUNT, quoteAmount, ByteOrder.LITTLE_ENDIAN);
        frame.putInt(MessageHeaderEncoder.ENCODED_LENGTH + ASSET, quoteAssetId, ByteOrder.LITTLE_ENDIAN);
    }

    /** Whether an event is a fill of its executed lots at its price. */
    public static boolean isIn(final OrderExpiredDecoder event) {
        return event.offset() + BLOCK_LENGTH <= event.limit() && quoteAssetId(event) != 0;
    }

    /** The value of that fill in minor units. */
    public static long quoteAmount(final OrderExpiredDecoder event) {
        return event.buffer().getLong(event.offset() + QUOTE_AMOUNT, ByteOrder.LITTLE_ENDIAN);
    }

    /** The asset of that value. */
    public static int quoteAssetId(final OrderExpiredDecoder event) {
        return event.buffer().getInt(event.offset() + ASSET, ByteOrder.LITTLE_ENDIAN);
    }
}
