package io.bourse.gateway.transport.limits;

import io.bourse.gateway.transport.http.HttpErrors;
import io.bourse.gateway.transport.request.RequestErrors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Timeout(60)
class WorkersTest {
    private final Workers workers = new Workers();
    private final CompletableFuture<String> database = new CompletableFuture<>();

    @AfterEach
    void stop() {
        database.complete("closed");
        workers.close();
    }

    @Test
    void shouldLetABurstWaitForItsTurn() throws InterruptedException {
        final Semaphore started = new Semaphore(0);
        final List<CompletableFuture<String>> burst = Stream.generate(() -> workers.submit(Work.LOGON, "a", () -> {
            started.release();
            return database.join();
        })).limit(500).toList();
        started.acquire(Budget.RUNNING_CALLS_PER_ADDRESS_MAX);
        assertEquals("other", workers.submit(Work.LOGON, "b", () -> "other").join());
        assertEquals(0, started.availablePermits());

        database.complete("row");
        burst.forEach(call -> assertEquals("row", call.join()));
    }

    @Test
    @Tag("protocols")
    void shouldRefuseAFloodAndStillRunCancels() {
        final CompletableFuture<String> last = flood("0");
        assertEquals(429, status(workers.submit(Work.ORDER, "0", () -> "")));
        for (int i = 1; i < Budget.CALLS_MAX / Budget.CALLS_PER_ADDRESS_MAX; i++) {
            flood(Integer.toString(i));
        }
        assertEquals(503, status(workers.submit(Work.ORDER, "other", () -> "")));
        assertEquals("cancelled", workers.submit(Work.CANCEL, "0", () -> "cancelled").join());

        assertEquals(503, status(last), "the wait is bounded");
        assertEquals("entered", workers.submit(Work.ORDER, "other", () -> "entered").join());
    }

    private CompletableFuture<String> flood(final String network) {
        return Stream.generate(() -> workers.submit(Work.ORDER, network, database::join))
            .limit(Budget.CALLS_PER_ADDRESS_MAX).toList().getLast();
    }

    private static int status(final CompletableFuture<String> call) {
        return HttpErrors.status(RequestErrors.of(assertThrows(CompletionException.class, call::join)).code());
    }
}
