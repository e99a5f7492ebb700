package io.bourse.wire;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.nio.ByteOrder;

/**
 * Stores a block as the bytes in which it differs from a reference, which is an earlier block in the same buffer or all zeros.
 * The packed form begins with one bit for each word of eight bytes, which is set if the word differs. Each such word follows as
 * a byte with one bit for each byte that differs, and the XOR of those bytes. A buffer of blocks needs seven spare bytes.
 */
final class WordPacking {
    private static final int WORD_SHIFT = 3;

    private WordPacking() {
    }

    /** The packed length of a block that differs in every byte. */
    static int lengthMax(final int length) {
        final int wordCount = ceilEighth(length);
        return ceilEighth(wordCount) + wordCount + length;
    }

    /** Packs a block, and returns the offset behind its packed form. A reference of length 0 stands for zeros. */
    static int pack(
        final DirectBuffer blocks, final int offset, final int length, final int referenceOffset, final int referenceLength,
        final byte[] packed, final int packedOffset) {
        final int wordCount = ceilEighth(length);
        int next = packedOffset + ceilEighth(wordCount);
        int changedWords = 0;
        for (int index = 0; index < wordCount; index++) {
            final long difference =
                word(blocks, offset, length, index) ^ word(blocks, referenceOffset, Math.min(length, referenceLength), index);
            changedWords = (index & 7) == 0 ? 0 : changedWords;
            if (difference != 0) {
                changedWords |= 1 << (index & 7);
                next = packWord(difference, packed, next);
            }
            packed[packedOffset + (index >> WORD_SHIFT)] = (byte) changedWords;
        }
        return next;
    }

    /** Restores a block of a known length, and returns the offset behind its packed form. */
    static int unpack(
        final DirectBuffer packed, final int packedOffset, final MutableDirectBuffer blocks, final int offset, final int length,
        final int referenceOffset, final int referenceLength) {
        final int wordCount = ceilEighth(length);
        int next = packedOffset + ceilEighth(wordCount);
        for (int index = 0; index < wordCount; index++) {
            long word = word(blocks, referenceOffset, Math.min(length, referenceLength), index);
            if ((packed.getByte(packedOffset + (index >> WORD_SHIFT)) >> (index & 7) & 1) != 0) {
                int changedBytes = packed.getByte(next) & 0xFF;
                for (next++; changedBytes != 0; next++) {
                    word ^= (packed.getByte(next) & 0xFFL) << Integer.numberOfTrailingZeros(changedBytes) * Byte.SIZE;
                    changedBytes &= changedBytes - 1;
                }
            }
            blocks.putLong(offset + (index << WORD_SHIFT), word, ByteOrder.LITTLE_ENDIAN);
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
        int changedBytes = 0;
        int next = offset + 1;
        for (long rest = difference; rest != 0; next++) {
            final int shift = Long.numberOfTrailingZeros(rest) & -Byte.SIZE;
            packed[next] = (byte) (rest >>> shift);
            changedBytes |= 1 << (shift >> WORD_SHIFT);
            rest &= ~(0xFFL << shift);
        }
        packed[offset] = (byte) changedBytes;
        return next;
    }

    /** The bytes beyond the end of the block count as zeros. */
    private static long word(final DirectBuffer blocks, final int offset, final int length, final int index) {
        final int leftLength = length - (index << WORD_SHIFT);
        if (leftLength <= 0) {
            return 0;
        }
        final long word = blocks.getLong(offset + (index << WORD_SHIFT), ByteOrder.LITTLE_ENDIAN);
        return leftLength >= Long.BYTES ? word : word & (1L << leftLength * Byte.SIZE) - 1;
    }

    private static int ceilEighth(final int count) {
        return count + 7 >> WORD_SHIFT;
    }
}
