package io.bourse.wire;

import io.bourse.testing.Seeds;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

final class WordPackingTest {
    private static final int SECOND = 300;

    @Test
    void shouldStoreOnlyTheChangedBytes() {
        final byte[] block = HexFormat.of().parseHex("0102000000000000" + "0000000000000000" + "00800003" + "00000000");
        final byte[] packed = new byte[WordPacking.lengthMax(20)];

        final int end = WordPacking.pack(block, 0, 20, 0, 0, packed, 0);

        assertEquals("05" + "030102" + "0a8003", HexFormat.of().formatHex(packed, 0, end));
    }

    @Test
    void shouldRestoreBlocksOfAnyLengthAgainstAnyReference() {
        final Random random = new Random(Seeds.seed());
        for (int round = 0; round < 20_000; round++) {
            final int length = random.nextInt(SECOND - Long.BYTES);
            final int referenceLength = random.nextInt(SECOND);
            final byte[] blocks = new byte[2 * SECOND];
            random.nextBytes(blocks);
            final int keptShare = random.nextInt(11);
            for (int i = 0; i < SECOND; i++) {
                blocks[SECOND + i] = random.nextInt(10) < keptShare ? blocks[i] : blocks[SECOND + i];
            }
            final byte[] room = new byte[WordPacking.lengthMax(length)];
            final int end = WordPacking.pack(blocks, SECOND, length, 0, referenceLength, room, 0);
            final UnsafeBuffer packed = new UnsafeBuffer(Arrays.copyOf(room, end));
            final byte[] restored = blocks.clone();
            Arrays.fill(restored, SECOND, restored.length, (byte) -1);

            assertEquals(end, WordPacking.skip(packed, 0, length));
            assertEquals(end, WordPacking.unpack(packed, 0, restored, SECOND, length, 0, referenceLength));
            assertArrayEquals(
                Arrays.copyOfRange(blocks, SECOND, SECOND + length), Arrays.copyOfRange(restored, SECOND, SECOND + length));
        }
    }
}
