package io.bourse.wire;

import org.agrona.DirectBuffer;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Stores a block as the bytes in which it differs from a reference, which is an earlier block in the same buffer or all zeros.
 * The packed form begins with one bit for each word of eight bytes, which is set if the word differs. Each such word follows as
 * a byte with one bit for each byte that differs, and the XOR of those bytes. A buffer of blocks needs seven spare bytes.
 */
final class WordPacking {
    private static final int WORD_SHIFT = 3;
    private static final long LOW_BITS = 0x7F7F_7F7F_7F7F_7F7FL;
    /** A product with it has the highest bit of each byte in its highest byte. */
    private static final long GATHER_HIGH_BITS = 0x0002_0408_1020_4081L;
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, LITTLE_ENDIAN);

    private WordPacking() {
    }

    /** The packed length of a block that differs in every byte. */
    static int lengthMax(final int length) {
        final int wordCount = ceilEighth(length);
        return ceilEighth(wordCount) + wordCount + length;
    }

    /**
     * Packs a block, and returns the offset behind its packed form. Up to seven bytes after that are set to 0. A reference of
     * length 0 stands for zeros.
     */
    static int pack(
        final byte[] blocks, final int offset, final int length, final int referenceOffset, final int referenceLength,
        final byte[] packed, final int packedOffset) {
        final int wordCount = ceilEighth(length);
        final int comparedLength = Math.min(length, referenceLength);
        int next = packedOffset + ceilEighth(wordCount);
        for (int i = packedOffset; i < next; i++) {
            packed[i] = 0;
        }
        for (int index = 0; index < wordCount; index++) {
            final long difference = word(blocks, offset, length, index) ^ word(blocks, referenceOffset, comparedLength, index);
            if (difference != 0) {
                packed[packedOffset + (index >> WORD_SHIFT)] |= (byte) (1 << (index & 7));
                next = packWord(difference, packed, next);
            }
        }
        return next;
    }

    /** Restores a block of a known length, and returns the offset behind its packed form. */
    static int unpack(
        final DirectBuffer packed, final int packedOffset, final byte[] blocks, final int offset, final int length,
        final int referenceOffset, final int referenceLength) {
        final int comparedLength = Math.min(length, referenceLength);
        System.arraycopy(blocks, referenceOffset, blocks, offset, comparedLength);
        if (comparedLength < length) {
            Arrays.fill(blocks, offset + comparedLength, offset + length, (byte) 0);
        }
        final int maskLength = ceilEighth(ceilEighth(length));
        int next = packedOffset + maskLength;
        for (int i = 0; i < maskLength; i++) {
            int changedWords = packed.getByte(packedOffset + i) & 0xFF;
            for (; changedWords != 0; changedWords &= changedWords - 1) {
                final int at = offset + (i * Byte.SIZE + Integer.numberOfTrailingZeros(changedWords)) * Long.BYTES;
                final int changedBytes = packed.getByte(next) & 0xFF;
                WORDS.set(blocks, at, (long) WORDS.get(blocks, at) ^ unpackWord(changedBytes, packed, next + 1));
                next += 1 + Integer.bitCount(changedBytes);
            }
        }
        return next;
    }

    /** The offset behind the packed form of a block of a known length. */
    static int skip(final DirectBuffer packed, final int packedOffset, final int length) {
        final int firstWord = packedOffset + ceilEighth(ceilEighth(length));
        int next = firstWord;
        for (int i = packedOffset; i < firstWord; i++) {
            for (int left = Integer.bitCount(packed.getByte(i) & 0xFF); left > 0; left--) {
                next += 1 + Integer.bitCount(packed.getByte(next) & 0xFF);
            }
        }
        return next;
    }

    private static int packWord(final long difference, final byte[] packed, final int offset) {
        final long highBits = ((difference & LOW_BITS) + LOW_BITS | difference) & ~LOW_BITS;
        final int changedBytes = (int) (highBits * GATHER_HIGH_BITS >>> Long.SIZE - Byte.SIZE);
        packed[offset] = (byte) changedBytes;
        if (isLowest(changedBytes) && offset + Long.BYTES < packed.length) {
            WORDS.set(packed, offset + 1, difference);
            return offset + 1 + Integer.bitCount(changedBytes);
        }
        int next = offset + 1;
        for (int rest = changedBytes; rest != 0; rest &= rest - 1) {
            packed[next] = (byte) (difference >>> Integer.numberOfTrailingZeros(rest) * Byte.SIZE);
            next++;
        }
        return next;
    }

    private static long unpackWord(final int changedBytes, final DirectBuffer packed, final int offset) {
        if (isLowest(changedBytes) && offset + Long.BYTES <= packed.capacity()) {
            return packed.getLong(offset, LITTLE_ENDIAN) & -1L >>> Long.SIZE - Integer.bitCount(changedBytes) * Byte.SIZE;
        }
        long difference = 0;
        int next = offset;
        for (int rest = changedBytes; rest != 0; rest &= rest - 1) {
            difference |= (packed.getByte(next) & 0xFFL) << Integer.numberOfTrailingZeros(rest) * Byte.SIZE;
            next++;
        }
        return difference;
    }

    /** Most differences are small numbers, whose bytes can be copied as one word. */
    private static boolean isLowest(final int changedBytes) {
        return (changedBytes & changedBytes + 1) == 0;
    }

    /** The bytes beyond the end of the block count as zeros. */
    private static long word(final byte[] blocks, final int offset, final int length, final int index) {
        final int leftLength = length - (index << WORD_SHIFT);
        if (leftLength <= 0) {
            return 0;
        }
        final long word = (long) WORDS.get(blocks, offset + (index << WORD_SHIFT));
        return leftLength >= Long.BYTES ? word : word & (1L << leftLength * Byte.SIZE) - 1;
    }

    private static int ceilEighth(final int count) {
        return count + 7 >> WORD_SHIFT;
    }
}
