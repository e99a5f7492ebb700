package io.bourse.gateway.api.fix;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Responses that may need PostgreSQL. They are looked up one at a time and sent when they are ready, so that neither reports nor
 * later requests wait for them.
 */
final class SlowResponses {
    /** At this number of waiting responses no more requests are read. */
    private static final int WAITING_MAX = 1_000;

    private record Response(Supplier<CompletableFuture<Outgoing>> lookup, Consumer<Outgoing> sender, long report) {
    }

    private final Deque<Response> waiting = new ArrayDeque<>();
    private final FixSession session;

    SlowResponses(final FixSession session) {
        this.session = session;
    }

    /**
     * Adds a response.
     *
     * @param lookup nothing is sent if its result is null or a failure
     * @param report that the response stands for; 0 for none
     */
    void add(final Supplier<CompletableFuture<Outgoing>> lookup, final Consumer<Outgoing> sender, final long report) {
        waiting.add(new Response(lookup, sender, report));
        if (waiting.size() == 1) {
            lookUp();
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    int count() {
        return waiting.size();
    }

    boolean hasRoom() {
        return waiting.size() < WAITING_MAX;
    }

    /** The first report whose response has not been sent; {@link Long#MAX_VALUE} for none. */
    long firstReport() {
        return waiting.stream().mapToLong(Response::report).filter(report -> report != 0).min().orElse(Long.MAX_VALUE);
    }

    private void lookUp() {
        session.whenComplete(waiting.element().lookup.get(), (message, failure) -> {
            final Response response = waiting.remove();
            if (message != null) {
                response.sender.accept(message);
            }
            if (!waiting.isEmpty()) {
                lookUp();
            }
            session.readOn();
        });
    }
}
