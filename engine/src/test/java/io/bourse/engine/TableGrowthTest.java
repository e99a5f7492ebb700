package io.bourse.engine;

import com.sun.management.ThreadMXBean;
import io.bourse.engine.book.BookListener;
import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.OrderBooks;
import io.bourse.engine.book.Side;
import io.bourse.engine.collection.Hashing;
import io.bourse.engine.collection.IdTable;
import io.bourse.engine.collection.IndexedHeap;
import io.bourse.engine.collection.Keyed;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.function.IntConsumer;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A table that copies or rehashes itself at once must allocate its new size at once, which can be counted exactly. */
class TableGrowthTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    /** Above 2^19, so that the last fifth includes a doubling. */
    private static final int COUNT = 600_000;
    private static final int STEP = 100;
    /** Less than one doubled array of ints. Several small tables and pages may grow in the same step. */
    private static final long STEP_BYTES_MAX = 4_000_000;

    @Test
    void shouldGrowAHashTableAndAHeapInSmallSteps() {
        final IdTable<Item> table = new IdTable<>();
        final IndexedHeap<Item> heap = new IndexedHeap<>();
        grow(id -> {
            final Item item = new Item();
            item.id = id;
            table.add(id, item);
            heap.add(item, item.entry, id, id);
        });
        for (int id = COUNT; id > 0; id--) {
            final Item item = table.remove(id);
            assertEquals(id, item.id);
            assertEquals(1, heap.first().id);
            heap.remove(item.entry);
            assertNull(table.get(id));
        }
    }

    @Test
    void shouldGrowABookOfLargeIcebergsInSmallSteps() {
        final OrderBooks books = new OrderBooks(new Hashing());
        final OrderBook book = books.newBook();
        final long lots = 1L << 40;
        grow(id -> {
            book.enter(books.allocate(id), Side.SELL, id, lots + id, id, lots);
            book.flush(BookListener.IGNORE);
        });
        for (int id = 1; id <= COUNT; id++) {
            final int slot = book.firstWithin(Side.SELL, id);
            assertEquals(books.slot(id), slot);
            assertEquals(lots + id, book.displayedLots(slot));
            assertEquals(id, book.hiddenLots(slot));
            assertEquals(lots + 2L * id, book.totalLots(book.levelOf(slot)));
            book.cancel(slot);
            books.free(slot);
            book.flush(BookListener.IGNORE);
        }
    }

    @Test
    void shouldGrowUsedIdsInSmallSteps() {
        final UsedIds ids = new UsedIds(new Hashing());
        grow(ids::add);
        assertArrayEquals(LongStream.rangeClosed(1, COUNT).toArray(), ids.sorted());
        for (int id = 1; id < 2 * COUNT; id += 7) {
            assertEquals(id <= COUNT, ids.contains(id));
        }
    }

    /** The first half fills the arrays that still double. */
    private static void grow(final IntConsumer add) {
        for (int count = 0; count < COUNT; count += STEP) {
            final long before = THREADS.getCurrentThreadAllocatedBytes();
            for (int id = count + 1; id <= count + STEP; id++) {
                add.accept(id);
            }
            final long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
            assertTrue(count < COUNT / 2 || bytes < STEP_BYTES_MAX, bytes + " bytes at " + count);
        }
    }

    private static final class Item extends Keyed {
        private final IndexedHeap.Entry<Item> entry = new IndexedHeap.Entry<>();
        private int id;
    }
}
