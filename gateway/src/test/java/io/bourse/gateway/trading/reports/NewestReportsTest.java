package io.bourse.gateway.trading.reports;

import com.sun.management.ThreadMXBean;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class NewestReportsTest {
    private final NewestReports newest = new NewestReports();

    @Test
    void shouldGrowInSmallStepsToTwoMillionAccounts() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        newest.set(1, 1, 1);
        long largestStep = 0;
        for (long accountId = 2; accountId <= 2_000_000; accountId++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            newest.set(accountId, 1, 1);
            largestStep = Math.max(largestStep, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertTrue(largestStep < 256 * 1024, "one report allocated " + largestStep + " bytes");
    }

    @Test
    void shouldKeepAccountsApartWhoseIdsJump() {
        final long[] firstIds = {1, 1L << 32, 1L << 43, Long.MAX_VALUE - 5_000};
        final SplittableRandom random = new SplittableRandom(Seeds.seed());
        final Map<Long, Long> numbers = new HashMap<>();
        for (long number = 1; number <= 50_000; number++) {
            final long accountId = firstIds[random.nextInt(firstIds.length)] + random.nextInt(5_000);
            final long expected = numbers.getOrDefault(accountId, 0L);
            assertEquals(expected, newest.number(accountId));
            assertEquals(8 * expected, newest.position(accountId));
            newest.set(accountId, 8 * number, number);
            numbers.put(accountId, number);
        }
        assertEquals(0, newest.number(-1), "a client may name any instrument");
    }

    @Test
    void shouldShowAReaderThePositionOfEveryNumberThatItSees() {
        final long accountCount = 500_000;
        final CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (long accountId = 1; accountId <= accountCount; accountId++) {
                newest.set(accountId, 8 * accountId, 1);
            }
        });
        for (long accountId = 1; accountId <= accountCount; accountId++) {
            while (!writer.isDone() && newest.number(accountId) == 0) {
                Thread.onSpinWait();
            }
            assertEquals(8 * accountId, newest.position(accountId));
        }
    }
}
