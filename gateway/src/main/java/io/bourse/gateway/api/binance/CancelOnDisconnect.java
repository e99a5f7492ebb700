package io.bourse.gateway.api.binance;

import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.trading.sessions.ClientConnection;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.gateway.transport.websocket.WebSocketSession;
import io.bourse.schema.ResultCode;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Makes a connection of the WebSocket API a client session, whose orders are cancelled when it ends. The members know the
 * session, so they also cancel the orders if this gateway fails.
 */
final class CancelOnDisconnect implements ClientConnection {
    private static final long GRACE_MS_MAX = 300_000;
    private static final long OPEN_TIMEOUT_MS = 5_000;

    private final CompletableFuture<ResultCode> opened = new CompletableFuture<>();
    private final ClientSessions clients;
    private final WebSocketSession socket;
    private final long accountId;
    private final int sessionId;
    private final long graceMs;

    /** Reads the parameters {@code sessionId}, which is the API key by default, and {@code gracePeriod}. */
    CancelOnDisconnect(
        final ClientSessions clients, final WebSocketSession socket, final CompatibleApi.Login login, final Form form) {
        this.clients = clients;
        this.socket = socket;
        accountId = login.principal().accountId();
        final String name = form.text("sessionId") == null ? login.apiKey() : Long.toString(form.number("sessionId", 0));
        sessionId = ClientSessions.sessionId(protocol() + " " + name);
        graceMs = form.number("gracePeriod", 0);
        if (graceMs > GRACE_MS_MAX) {
            throw RequestCode.OUT_OF_RANGE.error("The gracePeriod must be 0 to " + GRACE_MS_MAX + " ms.");
        }
    }

    /** Opens the session at the exchange. Unless the result fails, the caller must call {@link #leave} in the end. */
    CompletableFuture<CancelOnDisconnect> open() {
        if (!clients.open(this)) {
            opened.completeExceptionally(ServerCode.BUSY.error("The gateway is busy; nothing was sent."));
        }
        return opened.orTimeout(OPEN_TIMEOUT_MS, TimeUnit.MILLISECONDS).thenApply(code -> {
            RequestErrors.requireOk(code);
            return this;
        }).whenComplete((session, failure) -> {
            if (failure != null) {
                leave();
            }
        });
    }

    /** The connection has ended, and has sent its last order. Starts the grace period. */
    void leave() {
        clients.leave(this, Math.max(graceMs, socket.moveMs()));
    }

    long graceMs() {
        return graceMs;
    }

    @Override
    public long accountId() {
        return accountId;
    }

    @Override
    public int sessionId() {
        return sessionId;
    }

    @Override
    public String protocol() {
        return "websocket";
    }

    @Override
    public void onOpened(final int code, final long executedRequest, final long newestReport) {
        opened.complete(ResultCode.get(code));
    }

    @Override
    public void onMoved() {
        socket.disconnect(WebSocketCloseStatus.POLICY_VIOLATION, "another connection has taken over the session");
    }

    @Override
    public void onOpenedElsewhere() {
        if (opened.isDone()) {
            onMoved();
        }
    }

    @Override
    public void onReportsLost() {
        socket.onMissedEvents();
    }

    @Override
    public void onCutOff() {
        socket.disconnect(WebSocketCloseStatus.SERVICE_RESTART, "this gateway does not reach the cluster: use another one");
    }
}
