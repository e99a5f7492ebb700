package io.bourse.gateway.transport.http;

import io.bourse.client.cluster.RequestDeadline;
import io.bourse.gateway.transport.cache.ResponseCache;
import io.bourse.gateway.transport.limits.Work;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Calls the handlers of an API, each on a worker and within a deadline, unless the cache has the response. Never blocks. */
public final class Calls {
    private final Timeouts timeouts = new Timeouts();
    private final Workers workers;
    private final ResponseCache cache;

    public Calls(final Workers workers, final ResponseCache cache) {
        this.workers = workers;
        this.cache = cache;
    }

    /**
     * Responds to a request. The future never completes exceptionally.
     *
     * @param network   of the client
     * @param sharedKey under which all readers share the response; null if they do not
     * @param failed    converts an error, with its cause, to a response
     */
    public CompletableFuture<HttpResponse> respond(
        final Work work, final String network, final String sharedKey, final Supplier<HttpResponse> handler,
        final BiFunction<RequestError, Throwable, HttpResponse> failed) {
        final RequestDeadline deadline = new RequestDeadline(TimeUnit.MILLISECONDS.toNanos(HttpLimits.RESPONSE_DEADLINE_MS));
        final Function<Throwable, HttpResponse> error = failure -> failed.apply(RequestErrors.of(failure, deadline), failure);
        if (sharedKey == null) {
            return submit(work, network, deadline, handler).exceptionally(error);
        }
        return cache.get(sharedKey, () -> handler.get().body(), task -> submit(work, network, deadline, task))
            .thenApply(HttpResponse::jsonBytes).exceptionally(wrapped -> error.apply(wrapped.getCause()));
    }

    private <T> CompletableFuture<T> submit(
        final Work work, final String network, final RequestDeadline deadline, final Supplier<T> task) {
        return timeouts.watch(workers.submit(work, network, () -> deadline.during(task)), deadline);
    }
}
