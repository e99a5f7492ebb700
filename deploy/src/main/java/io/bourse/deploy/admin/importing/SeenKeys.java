package io.bourse.deploy.admin.importing;

import io.bourse.gateway.business.sheets.Column;
import io.bourse.gateway.business.sheets.Sheet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/** Finds lines that repeat a key. Its hash table is in a temporary file, so that the heap does not grow with the lines. */
final class SeenKeys implements AutoCloseable {
    /** The two halves of the key's hash, and the number of the line. */
    private static final int WORDS = 3;

    private final Arena arena = Arena.ofConfined();
    private final long slots;
    private final MemorySegment table;

    SeenKeys(final long keysMax) {
        slots = 2 * keysMax + 1;
        try (FileChannel file = FileChannel.open(Files.createTempFile("bourse-import-", ".keys"), StandardOpenOption.READ,
            StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            table = file.map(FileChannel.MapMode.READ_WRITE, 0, slots * WORDS * Long.BYTES, arena);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Refuses a line whose key an earlier one has. */
    void requireNew(final Sheet.Line line, final Column column, final String key, final String what) {
        final UUID hash = UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
        long index = Math.floorMod(hash.getLeastSignificantBits(), slots) * WORDS;
        while (word(index + 2) != 0) {
            if (word(index) == hash.getMostSignificantBits() && word(index + 1) == hash.getLeastSignificantBits()) {
                throw line.wrong(column, "line " + word(index + 2) + " has the same " + what);
            }
            index = (index + WORDS) % (slots * WORDS);
        }
        table.setAtIndex(ValueLayout.JAVA_LONG, index, hash.getMostSignificantBits());
        table.setAtIndex(ValueLayout.JAVA_LONG, index + 1, hash.getLeastSignificantBits());
        table.setAtIndex(ValueLayout.JAVA_LONG, index + 2, line.number());
    }

    private long word(final long index) {
        return table.getAtIndex(ValueLayout.JAVA_LONG, index);
    }

    @Override
    public void close() {
        arena.close();
    }
}
