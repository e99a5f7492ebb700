package io.bourse.derivatives;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;

import static io.bourse.derivatives.Desk.ok;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PositionSampleTest {
    private final Desk desk = new Desk();

    @BeforeEach
    void openPositions() {
        ok(desk.list(desk.definition(), Desk.terms(Map.of(), new Terms.Bracket(0, 20, 10_000))));
        desk.index(1_000);
        ok(desk.transfer(1, 100_000));
        ok(desk.transfer(2, 100_000));
        desk.trade(1, 2, 1, 10, 1_000);
    }

    @Test
    void shouldFindADamagedPositionWalletOrMarket() {
        for (final String field : List.of("cost", "leverage", "lossKey", "balance", "markTicks", "pool", "nextTickNs")) {
            final long before = desk.engine.sampleHash(0);
            desk.restartWithDamaged(field);
            assertNotEquals(before, desk.engine.sampleHash(0), field);
        }
    }

    @Test
    void shouldAllocateNothing() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final int rounds = 2_000;
        ok(desk.order(1, 1, 1, 990));
        desk.engine.sampleHash(0);
        final long before = threads.getCurrentThreadAllocatedBytes();
        for (int round = 0; round < rounds; round++) {
            desk.engine.sampleHash(round);
        }
        // An object has at least 16 bytes. The compiler's first use of string constants takes less than that in each round.
        assertTrue(threads.getCurrentThreadAllocatedBytes() - before < 16L * rounds);
    }
}
