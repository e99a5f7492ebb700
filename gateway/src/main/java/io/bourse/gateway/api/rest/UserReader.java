package io.bourse.gateway.api.rest;

import io.bourse.gateway.trading.reports.Report;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.websocket.Update;
import io.bourse.gateway.transport.websocket.WebSocketSession;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A subscription to the stream {@code user}. It holds new reports back while earlier ones are sent again. Thread-safe. */
final class UserReader {
    /** New reports that may wait for the earlier ones. */
    private static final int HELD_MAX = 10_000;

    private record Held(long number, Update update) {
    }

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final WebSocketSession session;
    /** Null once new reports are passed on at once. */
    private List<Held> held;
    /** Lower numbers have been sent again, or the client had them. */
    private long firstNewNumber;

    UserReader(final WebSocketSession session, final boolean isResuming) {
        this.session = session;
        held = isResuming ? new ArrayList<>() : null;
    }

    /** A report as it is sent. */
    static Update update(final long number, final Map<String, Object> report) {
        if (number != Report.UNNUMBERED) {
            report.put("report_number", number);
        }
        return new Update(WebSocketSession.USER_STREAM, Json.text(report));
    }

    WebSocketSession session() {
        return session;
    }

    /** A new report from the event stream. */
    synchronized void onReport(final long number, final Update update) {
        if (held == null) {
            if (number == Report.UNNUMBERED || number >= firstNewNumber) {
                send(update);
            }
        } else if (held.size() < HELD_MAX) {
            held.add(new Held(number, update));
        } else {
            fail("too slow: reconnect and resume again");
        }
    }

    /** All reports below a number have been sent again. The new ones follow. */
    synchronized void continueAt(final long number) {
        final List<Held> waiting = held;
        held = null;
        firstNewNumber = number;
        waiting.forEach(report -> onReport(report.number, report.update));
    }

    /** Sends a report, unless the subscription has ended by then. The connection may have another one in its place. */
    void send(final Update update) {
        session.channel().eventLoop().execute(() -> {
            if (!ended.isDone()) {
                session.sendPrivate(update);
            }
        });
    }

    /** Closes the connection, because reports are missing. */
    void fail(final String reason) {
        if (!ended.isDone()) {
            end();
            session.disconnect(WebSocketCloseStatus.SERVICE_RESTART, reason);
        }
    }

    void end() {
        ended.complete(null);
    }

    void whenEnded(final Runnable action) {
        ended.thenRun(action);
    }
}
