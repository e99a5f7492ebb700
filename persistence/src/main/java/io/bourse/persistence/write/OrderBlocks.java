package io.bourse.persistence.write;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import static io.bourse.persistence.jooq.Tables.ORDER_BLOCKS;
import static io.bourse.persistence.jooq.Tables.ORDER_KEYS;

/** The rows of the blocks of orders that a batch seals, and the keys by which their orders are found. */
final class OrderBlocks {
    private static final int SUFFIX_LENGTH = 3;

    private final CopyRows blocks = CopyRows.of(ORDER_BLOCKS);
    private final CopyRows keyRows = CopyRows.of(ORDER_KEYS);
    private final List<Key> keys = new ArrayList<>();
    private final BlockEncoder encoder = new BlockEncoder();
    private final MessageDigest md5;

    private record Key(long orderId, int distance, Integer nameKey) {
    }

    OrderBlocks() {
        try {
            md5 = MessageDigest.getInstance("MD5");
        } catch (final NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }

    /** Adds a block of one account's ended orders. */
    void add(final List<OrderChange> orders) {
        final PackedBlock block = encoder.encode(orders);
        block.addTo(blocks, orders.getFirst().accountId, 0);
        for (final OrderChange order : orders) {
            keys.add(new Key(order.orderId, Math.toIntExact(order.orderId - block.firstId()), nameKey(order)));
        }
    }

    void write(final Connection connection) throws SQLException {
        keys.sort(Comparator.comparingLong(Key::orderId));
        keys.forEach(key -> keyRows.add(new Object[] {key.orderId, key.distance, key.nameKey}));
        keys.clear();
        blocks.write(connection);
        blocks.clear();
        keyRows.write(connection);
        keyRows.clear();
    }

    /** The value of the SQL function {@code order_name_key}, or null. */
    private Integer nameKey(final OrderChange order) {
        final String name = order.clientOrderId;
        if (name == null) {
            return null;
        }
        final int stemLength = Math.max(0, name.length() - SUFFIX_LENGTH);
        int suffix = 0;
        for (int i = stemLength; i < name.length(); i++) {
            suffix = suffix << Byte.SIZE | name.charAt(i);
        }
        final String stem = order.accountId + ":" + name.substring(0, stemLength);
        return ByteBuffer.wrap(md5.digest(stem.getBytes(StandardCharsets.US_ASCII))).getInt() ^ suffix;
    }
}
