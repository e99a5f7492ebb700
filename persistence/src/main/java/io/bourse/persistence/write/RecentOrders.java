package io.bourse.persistence.write;

import io.bourse.persistence.jooq.enums.BlockKind;
import org.agrona.collections.Long2ObjectHashMap;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides where new orders are stored. Those of a busy account wait in open blocks, because most of them soon end without a
 * trade. An order gets a row of its own if it trades, has rare terms, or is still open when its block is sealed.
 */
final class RecentOrders {
    /** Beyond either number, the blocks of the account that has been idle for longest are sealed. */
    static final int ACCOUNTS_MAX = 4_096;
    static final int ORDERS_MAX = 65_536;
    static final int BLOCKS_PER_ACCOUNT_MAX = 64;

    /** The blocks of an account are in the order of their ids. */
    private final LinkedHashMap<Long, List<Block>> blocksByAccount = new LinkedHashMap<>();
    private final Long2ObjectHashMap<Block> blockByOrderId = new Long2ObjectHashMap<>();
    private final Set<Block> changed = new LinkedHashSet<>();
    private final BlockEncoder encoder = new BlockEncoder();
    private final OrderRows rows = new OrderRows();
    private final OrderBlocks sealed = new OrderBlocks();
    private final OpenBlocks open;
    private final boolean mayPack;

    /** A row of the open blocks. It is used again after its orders are sealed, because an update needs no vacuum. */
    private static final class Block {
        private final List<OrderChange> orders = new ArrayList<>();
        private final long accountId;
        private final int part;

        private Block(final long accountId, final int part) {
            this.accountId = accountId;
            this.part = part;
        }

        private boolean hasRoomFor(final OrderChange order) {
            if (orders.size() == PackedBlock.RECORDS_MAX) {
                return false;
            }
            // A restore skips more ids than the key of an order can span.
            return orders.isEmpty() || order.orderId - orders.getFirst().orderId <= Integer.MAX_VALUE;
        }

        private OrderChange order(final long orderId) {
            int index = 0;
            while (orders.get(index).orderId != orderId) {
                index++;
            }
            return orders.get(index);
        }
    }

    RecentOrders(final OpenBlocks open, final boolean mayPack) {
        this.open = open;
        this.mayPack = mayPack;
    }

    /** Takes a new order, whose id is higher than all before it. */
    void add(final OrderChange order) {
        if (blockByOrderId.containsKey(order.orderId)) {
            throw new InconsistentEventsException("orderId=" + order.orderId + " was accepted twice");
        }
        final boolean isPacked = mayPack && order.fitsInBlock();
        if (!isPacked) {
            rows.add(order);
            return;
        }
        final List<Block> blocks = blocksByAccount.get(order.accountId);
        if (blocks == null) {
            // One order does not show that an account is busy.
            blocksByAccount.put(order.accountId, new ArrayList<>(List.of(new Block(order.accountId, 0))));
            rows.add(order);
            return;
        }
        blocksByAccount.putLast(order.accountId, blocks);
        if (!blocks.getLast().hasRoomFor(order)) {
            beginBlock(blocks);
        }
        blocks.getLast().orders.add(order);
        blockByOrderId.put(order.orderId, blocks.getLast());
        changed.add(blocks.getLast());
    }

    boolean contains(final long orderId) {
        return blockByOrderId.containsKey(orderId);
    }

    /** Changes an order that is in an open block. */
    void change(final OrderChange change) {
        final Block block = blockByOrderId.get(change.orderId);
        final OrderChange order = block.order(change.orderId);
        order.apply(change);
        changed.add(block);
        if (!order.fitsInBlock()) {
            moveToRow(order.orderId);
        }
    }

    /** Gives an order its own row, unless it has one. */
    void moveToRow(final long orderId) {
        final Block block = blockByOrderId.remove(orderId);
        if (block != null) {
            final OrderChange order = block.order(orderId);
            block.orders.remove(order);
            rows.add(order);
            changed.add(block);
        }
    }

    void write(final Connection connection, final boolean mayStayOpen) throws SQLException {
        while (blocksByAccount.size() > (mayStayOpen ? ACCOUNTS_MAX : 0) || blockByOrderId.size() > ORDERS_MAX) {
            final List<Block> idle = blocksByAccount.pollFirstEntry().getValue();
            idle.forEach(this::seal);
        }
        changed.forEach(block -> open.put(BlockKind.ORDERS, block.accountId, block.part, encoder.encode(block.orders)));
        changed.clear();
        rows.write(connection);
        rows.clear();
        sealed.write(connection);
    }

    /** Seals the oldest block that has no open order, or at the limit the oldest of all, and continues in its row. */
    private void beginBlock(final List<Block> blocks) {
        final Block next = blocks.stream().filter(block -> block.orders.stream().noneMatch(OrderChange::isOpen)).findFirst()
            .orElseGet(() -> blocks.size() == BLOCKS_PER_ACCOUNT_MAX ?
                blocks.getFirst() : new Block(blocks.getFirst().accountId, blocks.size()));
        seal(next);
        blocks.remove(next);
        blocks.add(next);
    }

    private void seal(final Block block) {
        final List<OrderChange> ended = new ArrayList<>();
        for (final OrderChange order : block.orders) {
            blockByOrderId.remove(order.orderId);
            if (order.isOpen()) {
                rows.add(order);
            } else {
                ended.add(order);
            }
        }
        if (ended.size() < PackedBlock.RECORDS_MIN) {
            ended.forEach(rows::add);
        } else {
            sealed.add(ended);
        }
        block.orders.clear();
        changed.add(block);
    }
}
