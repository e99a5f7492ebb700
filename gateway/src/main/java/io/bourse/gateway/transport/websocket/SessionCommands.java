package io.bourse.gateway.transport.websocket;

import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.StrictJson;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Executes the messages of a client in order. A message waits until the one before it is complete. */
public abstract class SessionCommands {
    private final WebSocketSession session;
    private final ArrayDeque<String> waiting = new ArrayDeque<>();
    private boolean isBusy;
    /** While the waiting messages are taken up. A response that cannot be sent closes the connection in the middle of that. */
    private boolean isResuming;
    private boolean isClosed;
    private boolean hasEnded;

    /** Executes the messages of this connection. */
    protected SessionCommands(final WebSocketSession session) {
        this.session = session;
    }

    /** The connection. */
    protected final WebSocketSession session() {
        return session;
    }

    /** Called before the handshake, which waits until the result completes on the event loop. Frames follow the handshake. */
    protected CompletableFuture<Void> onOpen() {
        return CompletableFuture.completedFuture(null);
    }

    /** Called before a planned stop of the gateway closes the connection. */
    protected void onShutdown() {
        // The close code is enough by default.
    }

    /** Called once, when the connection has ended and the last of its messages is complete. */
    protected void onEnd() {
        // Nothing to do by default.
    }

    /** Executes one message and responds to it, even if it is invalid. It may complete later, see {@link #await}. */
    protected abstract void execute(String text);

    final boolean isBusy() {
        return isBusy;
    }

    final void onClosed() {
        isClosed = true;
        endIfIdle();
    }

    private void endIfIdle() {
        if (isClosed && !isBusy && !isResuming && !hasEnded) {
            hasEnded = true;
            onEnd();
        }
    }

    void onMessage(final String text) {
        if (isBusy) {
            waiting.add(text);
            // Messages that were already read are kept, at most those of a socket buffer. No more are read from the client.
            readMoreIf(waiting.size() < WebSocketLimits.MESSAGES_WAITING_MAX);
        } else if (!hasEnded) {
            execute(text);
        }
    }

    /** Passes the result of a future to an action, and only then continues with the next message. */
    protected final <T> void await(final CompletableFuture<T> future, final BiConsumer<T, Throwable> action) {
        isBusy = true;
        future.whenCompleteAsync((found, failure) -> {
            isBusy = false;
            isResuming = true;
            try {
                action.accept(found, failure);
                while (!isBusy && !waiting.isEmpty()) {
                    execute(waiting.poll());
                }
                readMoreIf(waiting.size() < WebSocketLimits.MESSAGES_WAITING_MAX);
            } finally {
                isResuming = false;
                endIfIdle();
            }
        }, session.channel().eventLoop());
    }

    private void readMoreIf(final boolean mayRead) {
        if (session.channel().config().isAutoRead() != mayRead) {
            session.channel().config().setAutoRead(mayRead);
        }
    }

    /** The id of a message, as it is sent back. */
    protected static Object echo(final Object id) {
        return switch (id) {
            case null -> null;
            case final String text -> text;
            case final StrictJson.NumberText number -> Json.raw(number.text());
            default -> throw RequestCode.BAD_TYPE.error("The field id must be a string or a number.");
        };
    }
}
