package io.bourse.wire;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Converts between the records of a CompactPacket and those of a PackedPacket. A packed record has its template id in one byte,
 * its length in LEB128, and its {@link WordPacking} against the previous record with that id in the same packet. Consecutive
 * amends, quotes or fills differ in few bytes, and the conversion needs to know none of their fields.
 */
final class RecordPacking {
    /** The longest packet before it is packed, in bytes. */
    static final int PLAIN_LENGTH_MAX = 16 * 1024;

    private static final int PREFIX_LENGTH = EventPacketWriter.PREFIX_LENGTH;
    private static final int PACKED_PREFIX_LENGTH_MAX = 3;
    private static final int TEMPLATE_COUNT = 256;
    private static final int LOW_BITS = 7;
    private static final int LOW_MASK = (1 << LOW_BITS) - 1;

    /** By template id, the place of the previous record in the plain packet. */
    private final short[] offsets = new short[TEMPLATE_COUNT];
    private final short[] lengths = new short[TEMPLATE_COUNT];

    static int lengthMax(final int recordLength) {
        return PACKED_PREFIX_LENGTH_MAX + WordPacking.lengthMax(recordLength);
    }

    /** Each packet can be read on its own. */
    void beginPacket() {
        Arrays.fill(lengths, (short) 0);
    }

    /** Packs the records in a range, and returns the offset behind their packed form. */
    int pack(final DirectBuffer plain, final int from, final int to, final byte[] packed, final int packedOffset) {
        int next = packedOffset;
        for (int prefix = from; prefix < to; prefix += PREFIX_LENGTH + EventFrame.blockLength(plain, prefix)) {
            final int templateId = EventFrame.templateId(plain, prefix);
            final int length = EventFrame.blockLength(plain, prefix);
            final boolean isLong = length > LOW_MASK;
            packed[next] = (byte) templateId;
            packed[next + 1] = (byte) (isLong ? length | ~LOW_MASK : length);
            packed[next + 2] = (byte) (length >> LOW_BITS);
            next = WordPacking.pack(plain.byteArray(), prefix + PREFIX_LENGTH, length, offsets[templateId], lengths[templateId],
                packed, next + (isLong ? 3 : 2));
            remember(templateId, prefix + PREFIX_LENGTH, length);
        }
        return next;
    }

    /** Restores the records in a range, and returns the offset behind them in the plain packet. */
    int unpack(final DirectBuffer packed, final int from, final int to, final MutableDirectBuffer plain, final int plainOffset) {
        int prefix = plainOffset;
        int next = from;
        while (next < to) {
            final int templateId = packed.getByte(next) & 0xFF;
            final boolean isLong = packed.getByte(next + 1) < 0;
            final int length = packed.getByte(next + 1) & LOW_MASK | (isLong ? packed.getByte(next + 2) & 0xFF : 0) << LOW_BITS;
            final int offset = prefix + PREFIX_LENGTH;
            if (offset + length > PLAIN_LENGTH_MAX) {
                throw new IllegalArgumentException("the records of a packet have more than " + PLAIN_LENGTH_MAX + " bytes");
            }
            plain.putInt(prefix, templateId << Short.SIZE | length, ByteOrder.LITTLE_ENDIAN);
            next = WordPacking.unpack(
                packed, next + (isLong ? 3 : 2), plain.byteArray(), offset, length, offsets[templateId], lengths[templateId]);
            remember(templateId, offset, length);
            prefix = offset + length;
        }
        return prefix;
    }

    private void remember(final int templateId, final int offset, final int length) {
        offsets[templateId] = (short) offset;
        lengths[templateId] = (short) length;
    }
}
