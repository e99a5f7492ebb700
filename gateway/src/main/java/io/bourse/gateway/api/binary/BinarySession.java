package io.bourse.gateway.api.binary;

import io.bourse.client.Instrument;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Mark;
import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.trading.books.Subscriptions;
import io.bourse.gateway.trading.reports.ReportReader;
import io.bourse.gateway.trading.sessions.ClientConnection;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.limits.RequestBudget;
import io.bourse.gateway.transport.tcp.ConnectionLimiter;
import io.bourse.gateway.transport.tcp.DrainStep;
import io.bourse.schema.ResultCode;
import io.bourse.trading.InstrumentState;
import io.bourse.trading.LogonDecoder;
import io.bourse.trading.SessionCode;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** One connection of a client: logon, heartbeats and reports. Runs on its event loop, except as a {@link ClientConnection}. */
final class BinarySession extends SimpleChannelInboundHandler<ByteBuf> implements ClientConnection {
    private enum State { CONNECTED, AUTHENTICATING, OPENING, ACTIVE, CLOSED }

    private static final Logger LOG = LoggerFactory.getLogger(BinarySession.class);
    private static final int HEARTBEAT_MS_MIN = 500;
    private static final int HEARTBEAT_MS_MAX = 30_000;
    private static final int GRACE_MS_MAX = 300_000;
    private static final int LOGON_TIMEOUT_MS = 5_000;
    /** A client that sends this many times its limit of requests is not read for a while, because refusals cost time, too. */
    private static final int FLOOD_FACTOR = 4;
    private static final int FLOOD_PAUSE_MS = 100;

    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final Runnable pump = this::pump;
    private final FrameDecoder decoder = new FrameDecoder(this::onMessage);
    private final BinaryServer server;
    private final RequestAdapter requests;
    private final RequestBudget floodBudget;
    private ResponsePublisher responses;
    private ChannelHandlerContext context;
    private ScheduledFuture<?> timer;
    private State state = State.CONNECTED;
    private long accountId;
    private int sessionId;
    private boolean mayTrade;
    private long wantedReport;
    private int heartbeatMs;
    private int graceMs;
    private long heardNs;
    private ReportReader reports;
    private RequestGate gate;
    private Queries queries;
    private Subscriptions subscriptions;
    /** Null unless the gateway drains. */
    private DrainStep drainStep;

    BinarySession(final BinaryServer server, final RequestAdapter requests) {
        this.server = server;
        this.requests = requests;
        floodBudget = new RequestBudget(FLOOD_FACTOR * server.requestsPerSecond(), System.nanoTime());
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
        return "binary";
    }

    boolean isLoggedOn() {
        return state == State.ACTIVE;
    }

    /** A client that is being sent away gets no refusals: it sends the later requests again at its next gateway. */
    boolean takesRequests() {
        return !(drainStep instanceof DrainStep.SendAway);
    }

    RequestGate gate() {
        return gate;
    }

    Queries queries() {
        return queries;
    }

    Subscriptions subscriptions() {
        return subscriptions;
    }

    long nextReport() {
        return reports.nextNumber();
    }

    // ---- the connection

    @Override
    public void handlerAdded(final ChannelHandlerContext ctx) {
        context = ctx;
        responses = new ResponsePublisher(ctx);
        timer = ctx.executor().schedule(() -> logout(SessionCode.LOGON_TIMEOUT), LOGON_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext ctx, final ByteBuf bytes) {
        heardNs = System.nanoTime();
        final SessionCode fault = state == State.CLOSED ? null : decoder.decode(bytes);
        if (fault == SessionCode.VERSION_TOO_OLD && state == State.CONNECTED) {
            reject(fault.value(), 0);
        } else if (fault != null) {
            logout(fault);
        }
    }

    private void onMessage(final DirectBuffer message) {
        if (responses.isOverflowing()) {
            logout(SessionCode.TOO_SLOW);
        }
        if (state == State.CLOSED) {
            return;
        }
        requests.onMessage(this, message);
        final ChannelConfig config = context.channel().config();
        if (floodBudget.take(heardNs) > 0 && config.isAutoRead()) {
            config.setAutoRead(false);
            context.executor().schedule(() -> config.setAutoRead(true), FLOOD_PAUSE_MS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext ctx) {
        responses.flush();
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext ctx) {
        // A scheduled task waits for the loop's next round. Otherwise a fast reader of a large book would keep the thread.
        if (ctx.channel().isWritable()) {
            ctx.executor().schedule(pump, 0, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext ctx, final Throwable cause) {
        // Failures of the socket and of TLS are the client's. All others are defects.
        if (!(cause instanceof IOException || cause instanceof DecoderException)) {
            LOG.error("session {} of account {} failed", sessionId, accountId, cause);
        }
        ctx.close();
    }

    @Override
    public void channelInactive(final ChannelHandlerContext ctx) {
        close("CONNECTION_LOST");
    }

    /** Sends a Logout with the reason and closes the connection. */
    void logout(final SessionCode code) {
        responses.logout(code);
        close(code.name());
    }

    private void reject(final int code, final long oldestReport) {
        responses.logonReject(code, oldestReport);
        close("LOGON_REJECTED");
    }

    /** Cancel on disconnect begins here, and does not wait for a client that may never read its last message. */
    private void close(final String reason) {
        if (state == State.CLOSED) {
            return;
        }
        if (state == State.ACTIVE) {
            reports.close();
            queries.close();
            subscriptions.close();
        }
        state = State.CLOSED;
        timer.cancel(false);
        Counter.builder("bourse.binary.disconnects").description("Connections of the binary protocol that have ended")
            .tag("reason", reason).register(Metrics.globalRegistry).increment();
        responses.close();
        if (accountId != 0) {
            server.clients().leave(this, graceMs);
        }
    }

    // ---- the drain

    @Override
    public void userEventTriggered(final ChannelHandlerContext ctx, final Object event) {
        if (event instanceof final DrainStep step) {
            drainStep = step;
            askToMove();
        }
        if (event instanceof final DrainStep.SendAway away) {
            away.afterResponses(ctx.channel(), this::hasAllResponses, () -> {
                graceMs = Math.max(graceMs, away.moveMs());
                logout(SessionCode.GATEWAY_STOPS);
            });
        }
    }

    private void askToMove() {
        if (drainStep instanceof final DrainStep.Leave leave && state == State.ACTIVE) {
            responses.moveRequest(leave.remainingMs(), leave.moveMs());
            responses.flush();
        }
    }

    private boolean hasAllResponses() {
        return state == State.CONNECTED || state == State.ACTIVE && gate.hasAllResponses() && !queries.isQuerying();
    }

    // ---- logon

    void onLogon(final LogonDecoder logon) {
        if (state != State.CONNECTED) {
            logout(SessionCode.NOT_LOGGED_ON);
            return;
        }
        state = State.AUTHENTICATING;
        responses.onLogon(logon.actingVersion());
        sessionId = logon.sessionId();
        wantedReport = logon.nextReport();
        heartbeatMs = logon.heartbeatMs();
        graceMs = logon.disconnectGraceMs();
        if (server.plainText().refuses(context.channel())) {
            reject(SessionCode.TLS_REQUIRED.value(), 0);
            return;
        }
        if (sessionId < 1 || wantedReport < 0 || heartbeatMs < HEARTBEAT_MS_MIN || heartbeatMs > HEARTBEAT_MS_MAX ||
            graceMs < 0 || graceMs > GRACE_MS_MAX) {
            reject(SessionCode.INVALID_FIELD.value(), 0);
            return;
        }
        if (!BinaryServer.isNow(logon.timestampNs())) {
            reject(SessionCode.BAD_TIMESTAMP.value(), 0);
            return;
        }
        if (server.clients().isCutOff()) {
            reject(SessionCode.NO_LEADER.value(), 0);
            return;
        }
        final byte[] signed = new byte[LogonDecoder.signatureEncodingOffset()];
        final byte[] signature = new byte[LogonDecoder.BLOCK_LENGTH - signed.length];
        logon.buffer().getBytes(logon.offset(), signed);
        logon.buffer().getBytes(logon.offset() + signed.length, signature);
        server.authenticator().logon(logon.apiKey(), signed, signature, logon.timestampNs(), ConnectionLimiter.address(context))
            .whenCompleteAsync(this::onAuthenticated, context.executor());
    }

    private void onAuthenticated(final Principal principal, final Throwable failure) {
        if (state != State.AUTHENTICATING) {
            return;
        }
        if (failure != null) {
            reject((ClientSessions.isRefusal(failure) ? SessionCode.NOT_AUTHENTICATED : SessionCode.BUSY).value(), 0);
        } else if (!ClientSessions.mayLogOn(principal)) {
            reject(SessionCode.SCOPE_MISSING.value(), 0);
        } else if (principal.accountId() == 0) {
            // Operators have no orders.
            reject(ResultCode.UNKNOWN_ACCOUNT.value(), 0);
        } else {
            state = State.OPENING;
            accountId = principal.accountId();
            mayTrade = ClientSessions.mayTrade(principal);
            if (!mayTrade) {
                sessionId = ClientSessions.sessionId(ClientSessions.sessionOfReader(principal.apiKey(), protocol()));
            }
            ClientSessions.watchKey(
                context, server.authenticator(), principal.apiKey(), () -> logout(SessionCode.NOT_AUTHENTICATED));
            if (!server.clients().open(this)) {
                reject(SessionCode.BUSY.value(), 0);
            }
        }
    }

    @Override
    public void onOpened(final int code, final long executedRequest, final long newestReport) {
        context.executor().execute(() -> {
            if (state == State.OPENING) {
                open(code, executedRequest, newestReport);
            }
        });
    }

    private void open(final int code, final long executedRequest, final long newestReport) {
        if (code != ResultCode.OK.value()) {
            reject(code, 0);
            return;
        }
        final long nextReport = wantedReport == 0 ? newestReport + 1 : wantedReport;
        if (nextReport > newestReport + 1) {
            reject(SessionCode.INVALID_FIELD.value(), newestReport + 1);
            return;
        }
        reports = server.clients().reports(accountId, nextReport, this::wake);
        gate = new RequestGate(responses, sessionId, mayTrade, executedRequest, server.requestsPerSecond());
        subscriptions = server.clients().subscriptions(this, responses);
        queries = new Queries(this, server, gate, responses, subscriptions);
        // The client is silent while it waits for this response.
        heardNs = System.nanoTime();
        state = State.ACTIVE;
        timer.cancel(false);
        // Sessions with the same interval are watched at the same time, which wakes their event loop once.
        final long intervalNs = TimeUnit.MILLISECONDS.toNanos(heartbeatMs) / 4;
        timer = context.executor().scheduleAtFixedRate(
            this::watch, intervalNs - Math.floorMod(heardNs, intervalNs), intervalNs, TimeUnit.NANOSECONDS);
        responses.logonAck(executedRequest, nextReport, newestReport, accountId, server.requestsPerSecond(),
            server.clients().retainedSinceNs());
        askToMove();
        pump();
    }

    @Override
    public void onMoved() {
        context.executor().execute(() -> logout(SessionCode.SESSION_MOVED));
    }

    @Override
    public void onOpenedElsewhere() {
        context.executor().execute(() -> {
            if (state == State.ACTIVE) {
                logout(SessionCode.SESSION_MOVED);
            }
        });
    }

    @Override
    public void onReportsLost() {
        context.executor().execute(() -> logout(SessionCode.GATEWAY_STOPS));
    }

    @Override
    public void onCutOff() {
        context.executor().execute(() -> logout(SessionCode.NO_LEADER));
    }

    private void watch() {
        final long nowNs = System.nanoTime();
        final long heartbeatNs = TimeUnit.MILLISECONDS.toNanos(heartbeatMs);
        if (nowNs - heardNs > 2 * heartbeatNs) {
            logout(SessionCode.HEARTBEAT_MISSED);
        } else if (nowNs - responses.flushedNs() > heartbeatNs / 2 && responses.hasRoom()) {
            responses.heartbeat(nextReport() - 1);
            responses.flush();
        }
    }

    // ---- messages to the client

    @Override
    public void onNotSent(final long request) {
        responses.execute(() -> {
            if (state == State.ACTIVE) {
                gate.onNotSent(request);
            }
        });
    }

    @Override
    public void onInstrumentStatus(final long timeNs, final int instrumentId, final InstrumentState instrumentState) {
        responses.execute(() -> {
            if (follows(instrumentId)) {
                responses.instrumentStatus(timeNs, instrumentId, instrumentState);
            }
        });
    }

    @Override
    public void onFuturesEntry(final FuturesEntry entry) {
        responses.execute(() -> {
            if (responses.isOverflowing()) {
                logout(SessionCode.TOO_SLOW);
            } else if (state == State.ACTIVE) {
                queries.onFuturesEntry(entry);
            }
        });
    }

    @Override
    public void onMark(final Mark mark) {
        responses.execute(() -> {
            if (state == State.ACTIVE) {
                queries.onMark(mark);
            }
        });
    }

    @Override
    public void onRulesChanged(final int instrumentId) {
        responses.execute(() -> {
            final Instrument instrument = server.catalogue().instrument(instrumentId);
            if (instrument != null && follows(instrumentId)) {
                responses.rules(instrument);
            }
        });
    }

    private boolean follows(final int instrumentId) {
        return state == State.ACTIVE && (queries.wants(instrumentId) || subscriptions.contains(instrumentId));
    }

    @Override
    public void onAuctionIndication(final byte[] frame) {
        responses.execute(() -> {
            // A slow client misses it; the next one replaces it anyway.
            if (state == State.ACTIVE && responses.hasRoom()) {
                System.arraycopy(frame, 0, responses.frame().bytes(), 0, frame.length);
                responses.write(frame.length);
            }
        });
    }

    @Override
    public void wake() {
        if (!isWoken.get() && isWoken.compareAndSet(false, true)) {
            context.executor().execute(pump);
        }
    }

    /** Sends new reports and then market data, as long as the client reads them. */
    private void pump() {
        isWoken.set(false);
        if (state != State.ACTIVE) {
            return;
        }
        while (responses.hasRoom()) {
            final int length = reports.read(responses.frame().bytes());
            if (length == 0) {
                break;
            }
            gate.stamp(responses.frame().buffer());
            responses.report(length);
        }
        if (reports.failure() == SessionCode.REPORTS_GONE) {
            reject(SessionCode.REPORTS_GONE.value(), reports.oldestNumber());
        } else if (reports.failure() != null) {
            logout(reports.failure());
        } else {
            queries.send();
            subscriptions.send();
            responses.flush();
        }
    }
}
