package io.bourse.gateway.transport.http;

import io.bourse.client.cluster.RequestDeadline;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Ends the calls that are late. They share one timer, because setting and cancelling one each wakes a thread. Thread-safe. */
final class Timeouts {
    /** A call ends at most this long after its deadline, and never before it. */
    static final long CHECK_INTERVAL_MS = 50;

    /** The budgets of the workers limit their number. */
    private final Map<CompletableFuture<?>, RequestDeadline> open = new LinkedHashMap<>();
    private boolean isChecking;

    /** Fails a call with a {@link TimeoutException} unless it completes in time. */
    <T> CompletableFuture<T> watch(final CompletableFuture<T> call, final RequestDeadline deadline) {
        synchronized (this) {
            open.put(call, deadline);
            if (!isChecking) {
                checkLater();
            }
        }
        call.handle((result, failure) -> forget(call));
        return call;
    }

    private synchronized RequestDeadline forget(final CompletableFuture<?> call) {
        return open.remove(call);
    }

    private void checkLater() {
        isChecking = true;
        final CompletableFuture<Void> due = new CompletableFuture<>();
        due.thenRun(() -> takeLate().forEach(call -> call.completeExceptionally(new TimeoutException())));
        due.completeOnTimeout(null, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private synchronized List<CompletableFuture<?>> takeLate() {
        isChecking = false;
        if (!open.isEmpty()) {
            checkLater();
        }
        return open.keySet().stream().filter(call -> open.get(call).leftNs() <= 0).toList();
    }
}
