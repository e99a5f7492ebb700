package io.bourse.engine.collection;

import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Checks that the head of the heap has the lowest (due time, order id) after any additions and removals. */
class IndexedHeapTest {
    private static final int STEPS = 20_000;
    private static final int TIMES = 50;
    private static final long SEED = Seeds.seed();

    private final IndexedHeap<Order> queue = new IndexedHeap<>();

    @Test
    void shouldKnowTheFirst() {
        final Random random = new Random(SEED);
        final TreeSet<Order> expected = new TreeSet<>(
            Comparator.<Order>comparingLong(order -> order.dueNs).thenComparingLong(order -> order.orderId));
        final List<Order> all = new ArrayList<>();
        for (int i = 1; i <= STEPS; i++) {
            // Grows to several hundred, and is empty now and then.
            if (all.isEmpty() || random.nextInt(1_000) > (i / 1_000 % 2 == 0 ? 300 : 700)) {
                final Order order = new Order(i, random.nextInt(TIMES));
                queue.add(order, order.entry, order.dueNs, order.orderId);
                expected.add(order);
                all.add(order);
            } else {
                final Order order = all.remove(random.nextInt(all.size()));
                queue.remove(order.entry);
                expected.remove(order);
            }
            assertSame(expected.isEmpty() ? null : expected.first(), queue.first(), "seed=" + SEED + " step=" + i);
        }
    }

    @Test
    void shouldEndWhenAnOrderIsNotThere() {
        final Order order = new Order(1, 0);
        assertThrows(IllegalStateException.class, () -> queue.remove(order.entry));
        queue.add(order, order.entry, order.dueNs, order.orderId);
        final Order other = new Order(2, 0);
        assertThrows(IllegalStateException.class, () -> queue.remove(other.entry));
        queue.remove(order.entry);
        assertThrows(IllegalStateException.class, () -> queue.remove(order.entry));
        assertNull(queue.first());
    }

    private record Order(long orderId, long dueNs, IndexedHeap.Entry<Order> entry) {
        Order(final long orderId, final long dueNs) {
            this(orderId, dueNs, new IndexedHeap.Entry<>());
        }
    }
}
