package io.bourse.persistence.write;

import io.bourse.persistence.jooq.enums.BlockKind;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The changes of a batch to the table of the blocks that can still change. */
final class OpenBlocks {
    private final Set<Key> stored = new HashSet<>();
    private final Map<Key, PackedBlock> changes = new LinkedHashMap<>();

    private record Key(BlockKind kind, long accountId, int part) {
    }

    /** Replaces a block. {@link PackedBlock#EMPTY} removes it. */
    void put(final BlockKind kind, final long accountId, final int part, final PackedBlock block) {
        final Key key = new Key(kind, accountId, part);
        if (block != PackedBlock.EMPTY) {
            stored.add(key);
            changes.put(key, block);
        } else if (stored.contains(key)) {
            stored.remove(key);
            changes.put(key, block);
        }
    }

    /** Uses JDBC, which sends arrays in their binary form. jOOQ would send text, which PostgreSQL has to parse. */
    void write(final Connection connection) throws SQLException {
        if (changes.isEmpty()) {
            return;
        }
        final Set<Key> keys = changes.keySet();
        final Collection<PackedBlock> blocks = changes.values();
        try (PreparedStatement put = connection.prepareStatement("select put_open_blocks(?, ?, ?, ?, ?, ?, ?, ?, ?)")) {
            put.setObject(1, keys.stream().mapToLong(Key::accountId).toArray());
            put.setObject(2, blocks.stream().mapToLong(PackedBlock::firstId).toArray());
            put.setObject(3, blocks.stream().mapToLong(PackedBlock::lastId).toArray());
            put.setObject(4, blocks.stream().mapToLong(PackedBlock::timestampNs).toArray());
            put.setObject(5, keys.stream().mapToInt(Key::part).toArray());
            put.setObject(6, blocks.stream().map(PackedBlock::layout).toArray(String[]::new));
            put.setObject(7, blocks.stream().map(PackedBlock::words).toArray(String[]::new));
            put.setObject(8, blocks.stream().map(PackedBlock::records).toArray(byte[][]::new));
            put.setObject(9, keys.stream().map(key -> key.kind.getLiteral()).toArray(String[]::new));
            put.execute();
        }
        changes.clear();
    }
}
