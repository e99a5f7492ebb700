package io.bourse.engine;

import io.bourse.engine.book.OrderBook;
import io.bourse.engine.book.OrderBooks;
import io.bourse.engine.collection.Hashing;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Compares the list of an account's order ids with a JDK set. */
class OrderIdListTest {
    private static final int STEPS = 50_000;

    private final long seed = Seeds.seed();
    private final Random random = new Random(seed);

    @Test
    void shouldKeepAllThatAreOpenInOrderAndForgetTheOthers() {
        final OrderBooks index = new OrderBooks(new Hashing());
        final OrderIdList ids = new OrderIdList();
        final TreeSet<Long> expected = new TreeSet<>();
        long lastId = 0;
        int mostOpen = 0;
        for (int i = 0; i < STEPS; i++) {
            if (random.nextInt(10) < (i / 10_000 % 2 == 0 ? 7 : 3)) {
                lastId += 1 + random.nextInt(3);
                index.allocate(lastId);
                ids.append(lastId, (int) OrderFilter.instrument(1 + (int) lastId % 3), index);
                expected.add(lastId);
            } else if (!expected.isEmpty()) {
                final Long any = expected.floor(random.nextLong(lastId + 1));
                final long id = any == null ? expected.first() : random.nextInt(4) == 0 ? expected.last() : any;
                index.free(index.slot(id));
                ids.remove(id);
                expected.remove(id);
            }
            mostOpen = Math.max(mostOpen, expected.size());
            if (i % 50 == 0 || i < 2_000) {
                check(ids, index, expected, random.nextLong(lastId + 2));
            }
        }
        assertTrue(ids.size() <= 4 * mostOpen, ids.size() + " ids for at most " + mostOpen + " open orders, -Dseed=" + seed);
    }

    private void check(final OrderIdList ids, final OrderBooks index, final TreeSet<Long> expected, final long after) {
        final List<Long> open = new ArrayList<>();
        for (int i = ids.above(after); i < ids.size(); i++) {
            if (index.slot(ids.get(i)) != OrderBook.NONE) {
                open.add(ids.get(i));
            }
        }
        assertEquals(new ArrayList<>(expected.tailSet(after, false)), open, "-Dseed=" + seed);

        final List<Long> passed = new ArrayList<>();
        final long filter = OrderFilter.instrument(2);
        for (int i = ids.next(ids.above(after), filter); i < ids.size(); i = ids.next(i + 1, filter)) {
            passed.add(ids.get(i));
        }
        passed.retainAll(expected);
        assertEquals(open.stream().filter(id -> id % 3 == 1).toList(), passed, "-Dseed=" + seed);
    }
}
