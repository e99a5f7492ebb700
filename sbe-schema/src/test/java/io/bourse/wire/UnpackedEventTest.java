package io.bourse.wire;

import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UnpackedEventTest {
    /** An OrderAccepted that release 0.4.0 has recorded. */
    private static final byte[] RECORDED = HexFormat.of().parseHex("""
        9d006900f50101009400000000000000baa238729cc1f4181159c2d59ec1f418802a0000000000000000000000000000010000000000000003\
        000000000000000000000000000000000000000000000000000000000000000000000000000000883a0000000000009c170000000000000000\
        0000000000000100000000010100000000000000000000000000000000000000000000000000000000000000000000000000008fb93627""");
    private static final int PREVIOUS_HASH = 0xbb9beaf0;

    private final EventPacketReader reader = new EventPacketReader();

    @Test
    void shouldReadItWithItsRecordedHashAndWithoutLaterFields() {
        final UnsafeBuffer recorded = new UnsafeBuffer(RECORDED);
        Arrays.fill(reader.frame().byteArray(), (byte) -1);
        assertTrue(reader.wrap(recorded, 0, RECORDED.length) && reader.next());
        final OrderAcceptedDecoder event =
            new OrderAcceptedDecoder().wrapAndApplyHeader(reader.frame(), 0, new MessageHeaderDecoder());
        assertEquals(List.of(148L, 1L, 3L, 14_984L, 6_044L),
            List.of(reader.eventSequence(), event.orderId(), event.accountId(), event.priceTicks(), event.quantityLots()));
        assertEquals(List.of(0L, 0L, 0L, 0L),
            List.of(event.reportNumber(), event.orderListId(), (long) event.isPending(), (long) event.quoteSetId()));
        assertEquals(0x2736b98f, EventFrame.chainHash(reader.frame(), 0));
        assertEquals(EventFrame.length(reader.frame(), 0), reader.length());
        assertEquals(148, EventPacketReader.lastEventSequence(recorded, 0));
        assertTrue(reader.follows(PREVIOUS_HASH) && reader.isLast());
        assertFalse(reader.follows(PREVIOUS_HASH + 1));
        assertFalse(reader.next());
    }

    @Test
    void shouldNoticeEveryChangedByteAndATruncation() {
        for (int i = 0; i < RECORDED.length; i++) {
            final byte[] damaged = RECORDED.clone();
            damaged[i] ^= 1;
            assertFalse(reader.wrap(new UnsafeBuffer(damaged), 0, damaged.length) && reader.next() &&
                reader.follows(PREVIOUS_HASH), "byte " + i);
            assertFalse(reader.wrap(new UnsafeBuffer(RECORDED), 0, i), "length " + i);
        }
    }
}
