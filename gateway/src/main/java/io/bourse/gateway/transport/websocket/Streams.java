package io.bourse.gateway.transport.websocket;

import io.bourse.gateway.transport.identity.Principal;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The streams of one protocol. A connection may subscribe to those of several protocols. */
public interface Streams {
    /** Whether a text has the form of a name. The market is not checked. */
    boolean isName(String name);

    /** The name as it is published, for a text of that form; null if its market is unknown. */
    String canonical(String name);

    /** Subscribes by the canonical name. After the result is complete no update is missing. */
    CompletableFuture<Void> subscribe(String name, Subscriber subscriber);

    /**
     * A connection that subscribes.
     *
     * @param principal of its AUTH; null without one
     * @param renewal   authenticates that principal again
     * @param nextReport number of the first report that the stream {@code user} is to send
     */
    record Subscriber(
        WebSocketSession session, SocketClient client, Principal principal, Supplier<CompletableFuture<Principal>> renewal,
        long nextReport) {
        /** In place of a report number: only reports that happen from now on. */
        public static final long NEW_REPORTS = 0;
    }

    /** Whether they are served at the paths of Binance's futures instead of the others. */
    default boolean areForFutures() {
        return false;
    }
}
