package io.bourse.gateway.api.binance;

import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.websocket.Update;
import io.bourse.gateway.transport.websocket.WebSocketSession;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A subscription of a connection to the events of an account. Called on the cluster agent's thread.
 *
 * @param session of the connection
 * @param name    of the subscription
 * @param frame   converts an event to a frame
 * @param renewal see {@link WebSocketSession#subscribe(String, Runnable, Supplier)}
 */
record AccountReader(
    Product product, WebSocketSession session, String name, Function<String, Update> frame,
    Supplier<CompletableFuture<Principal>> renewal) {

    /** Called before the first event. */
    void onSubscribed(final Runnable ending) {
        session.channel().eventLoop().execute(() -> session.subscribe(name, ending, renewal));
    }

    void onEvent(final String event) {
        session.onPrivate(frame.apply(event));
    }
}
