package io.bourse.gateway.api.fix;

import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.client.perpetual.Mark;
import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.sessions.ClientConnection;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.tcp.ConnectionLimiter;
import io.bourse.gateway.transport.tcp.DrainStep;
import io.bourse.schema.ResultCode;
import io.bourse.trading.InstrumentState;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.field.BeginString;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;
import quickfix.field.Text;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One connection: authenticates the client, finds the state of its session, then hands over to {@link FixSession}. Each FIX
 * session uses two client sessions of the exchange. The first numbers the requests. The last request number of the second is
 * the number of the next report for the client. A third one may keep the {@link SentNumbers}. Runs on the event loop of the
 * connection, except for the methods of {@link ClientConnection}.
 */
final class FixConnection extends SimpleChannelInboundHandler<String> implements ClientConnection {
    private static final Logger LOG = LoggerFactory.getLogger(FixConnection.class);
    private static final int LOGON_TIMEOUT_MS = 5_000;
    private static final String CUT_OFF = "NO_LEADER: this gateway has lost the cluster; log on at another one";

    private final Backlog received = new Backlog();
    private final List<Stored> stored = new ArrayList<>();
    private final FixServer server;
    private ChannelHandlerContext context;
    private Future<?> timeout;
    private boolean isLoggingOn;
    private String compId;
    private Logon logon;
    private int sessionId;
    private long accountId;
    private long lastRequest;
    /** Newest report at the time when {@code lastRequest} was the last request. */
    private long reportAtOpen;
    /** The time that the client has to move to another gateway; 0 unless it was sent away. */
    private int moveMs;
    private volatile FixSession session;

    FixConnection(final FixServer server) {
        this.server = server;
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
        return "FIX";
    }

    // ---- the connection

    @Override
    public void channelActive(final ChannelHandlerContext ctx) {
        context = ctx;
        timeout = ctx.executor().schedule(this::onTimeout, LOGON_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext ctx, final String message) {
        received.add(message);
        if (session != null) {
            session.readOn();
        } else if (!isLoggingOn) {
            isLoggingOn = true;
            ctx.channel().config().setAutoRead(false);
            onLogon(message);
        }
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext ctx) {
        if (session != null) {
            // Netty calls this in the middle of a write, during which no other report may be converted. A scheduled task waits
            // for the loop's next round, so a fast reader does not keep the thread.
            session.schedule(session::pump, 0);
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext ctx, final Throwable cause) {
        if (session != null && cause instanceof DecoderException) {
            session.readAll();
            session.end("Malformed message: " + cause.getMessage());
            session.disconnect();
            return;
        }
        // Failures of the socket and of TLS are the client's. All others are defects.
        if (!(cause instanceof IOException || cause instanceof DecoderException)) {
            LOG.error("the FIX connection of account {} has failed", accountId, cause);
        }
        ctx.close();
    }

    @Override
    public void channelInactive(final ChannelHandlerContext ctx) {
        // There is no timeout if the connection was over the limit.
        if (timeout != null) {
            timeout.cancel(false);
        }
        if (session != null) {
            session.close();
        }
        stored.forEach(each -> server.clients().leave(each, 0));
        if (accountId != 0) {
            server.clients().leave(this, Math.max(moveMs, session == null ? logon.graceMs() : session.graceMs()));
        }
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext ctx, final Object event) {
        if (event instanceof final DrainStep.SendAway away) {
            // A Logon that is under way gets its response first.
            away.afterResponses(ctx.channel(), () -> !isLoggingOn || session != null, () -> sendAway(ctx, away));
        }
    }

    private void sendAway(final ChannelHandlerContext ctx, final DrainStep.SendAway away) {
        if (session == null) {
            ctx.close();
            return;
        }
        session.finish(away, () -> {
            moveMs = session.isEnding() ? 0 : away.moveMs();
            session.end(away.text());
        });
    }

    // ---- logon

    private void onTimeout() {
        if (isLoggingOn) {
            refuse("The exchange is not responding");
        } else {
            context.close();
        }
    }

    private void onLogon(final String message) {
        if (!MessageUtils.isLogon(message)) {
            context.close();
            return;
        }
        compId = Logon.compId(message);
        try {
            logon = Logon.of(message);
        } catch (final RequestError wrong) {
            refuse(wrong.getMessage());
            return;
        }
        if (!server.isEncrypted() &&
            !((InetSocketAddress) context.channel().remoteAddress()).getAddress().isLoopbackAddress()) {
            refuse("A secret must not be sent in the clear: connect with TLS");
            return;
        }
        if (server.clients().isCutOff()) {
            refuse(CUT_OFF);
            return;
        }
        final Catalogue catalogue = server.catalogue();
        server.authenticator().secret(logon.username(), logon.password(), ConnectionLimiter.address(context))
            .thenCombine(catalogue.whenRead(), (principal, nothing) -> principal)
            .whenCompleteAsync(this::onAuthenticated, context.executor());
    }

    private void onAuthenticated(final Principal principal, final Throwable failure) {
        if (!context.channel().isActive()) {
            return;
        }
        if (failure != null) {
            final RequestError error = RequestErrors.of(failure);
            final boolean isWrong = error.code() == AccessCode.NOT_AUTHENTICATED || error.code() == AccessCode.BAD_TIMESTAMP;
            refuse(isWrong ? "Username (553) or Password (554) is wrong" : error.getMessage());
        } else if (!ClientSessions.mayLogOn(principal)) {
            refuse("The API key does not have the scope TRADE or READ");
        } else if (principal.accountId() == 0) {
            refuse("An operator cannot place orders");
        } else {
            logon = ClientSessions.mayTrade(principal) ? logon : logon.readOnly();
            sessionId = logon.sessionId();
            accountId = principal.accountId();
            ClientSessions.watchKey(
                context, server.authenticator(), principal.apiKey(), () -> end("The API key is no longer valid"));
            if (!server.clients().open(this)) {
                refuse("The gateway is busy");
            }
        }
    }

    @Override
    public void onOpened(final int code, final long executedRequest, final long newestReport) {
        context.executor().execute(() -> {
            lastRequest = RequestNumber.upgraded(executedRequest);
            reportAtOpen = newestReport;
            if (code != ResultCode.OK.value()) {
                refuse(RequestErrors.of(ResultCode.get(code)).getMessage());
            } else if (context.channel().isActive()) {
                open(FixSession.positionSession(sessionId), this::onPosition);
            }
        });
    }

    private void onPosition(final int code, final long savedReport, final long newestReport) {
        if (code != ResultCode.OK.value()) {
            refuse(RequestErrors.of(ResultCode.get(code)).getMessage());
        } else if (!logon.needsSentNumbers()) {
            start(savedReport, newestReport, Math.max(1, logon.nextExpected()), null);
        } else {
            open(logon.numbersSessionId(), (numbersCode, sentNumbers, newest) -> {
                if (numbersCode == ResultCode.OK.value()) {
                    reserveNumbers(savedReport, newest, sentNumbers);
                } else {
                    refuse("The account has too many sessions: send NextExpectedMsgSeqNum (789), or ResetSeqNumFlag (141)");
                }
            });
        }
    }

    /** The Logon gets its response only when the members have a bound above its number. Otherwise the next one could be lower. */
    private void reserveNumbers(final long savedReport, final long newestReport, final long lastBound) {
        final SentNumbers numbers = new SentNumbers(lastBound, logon.numbering(lastRequest), !logon.isNumber(),
            bound -> server.cluster().skip(accountId, logon.numbersSessionId(), bound));
        final int first = logon.msgSeqNum() == 1 ? 1 : numbers.first();
        if (!numbers.onSent(first)) {
            refuse("The gateway is busy");
            return;
        }
        if (numbers.isCoveredBy(lastBound)) {
            start(savedReport, newestReport, first, numbers);
            return;
        }
        open(logon.numbersSessionId(), (code, bound, newest) -> {
            if (code == ResultCode.OK.value() && numbers.isCoveredBy(bound)) {
                start(savedReport, newest, first, numbers);
            } else {
                refuse("The exchange is not responding");
            }
        });
    }

    private void open(final int storedId, final Opened opened) {
        stored.add(new Stored(storedId, opened));
        if (!server.clients().open(stored.getLast())) {
            refuse("The gateway is busy");
        }
    }

    /** See {@link ClientConnection#onOpened}. */
    @FunctionalInterface
    private interface Opened {
        void onOpened(int code, long number, long newestReport);
    }

    /** A client session whose last request number stores a number of the FIX session. */
    private final class Stored implements ClientConnection {
        private final int storedId;
        private final Opened opened;

        private Stored(final int storedId, final Opened opened) {
            this.storedId = storedId;
            this.opened = opened;
        }

        @Override
        public long accountId() {
            return accountId;
        }

        @Override
        public int sessionId() {
            return storedId;
        }

        @Override
        public String protocol() {
            return FixConnection.this.protocol();
        }

        @Override
        public void onOpened(final int code, final long executedRequest, final long newestReport) {
            context.executor().execute(() -> {
                if (context.channel().isActive()) {
                    opened.onOpened(code, executedRequest, newestReport);
                }
            });
        }
    }

    private void start(final long savedReport, final long newestReport, final int firstNumber, final SentNumbers numbers) {
        final long nextReport = savedReport == 0 ? reportAtOpen + 1 : savedReport;
        if (!RequestNumber.hasNext(lastRequest)) {
            refuse(FixSession.RESET_TOO_OFTEN);
        } else {
            timeout.cancel(false);
            session = new FixSession(server, context, received, this, logon, lastRequest, nextReport, newestReport);
            session.start(savedReport == 0, firstNumber, numbers);
        }
    }

    /** Sends a Logout with the reason and closes the connection, as long as there is no session of QuickFIX/J. */
    private void refuse(final String reason) {
        if (session != null || !context.channel().isActive()) {
            return;
        }
        final Message logout = new Message();
        logout.getHeader().setString(BeginString.FIELD, FixSession.BEGIN_STRING);
        logout.getHeader().setString(MsgType.FIELD, MsgType.LOGOUT);
        logout.getHeader().setString(SenderCompID.FIELD, FixSession.COMP_ID);
        logout.getHeader().setString(TargetCompID.FIELD, compId);
        logout.getHeader().setInt(MsgSeqNum.FIELD, logon == null ? 1 : Math.max(1, logon.nextExpected()));
        logout.getHeader().setUtcTimeStamp(SendingTime.FIELD, LocalDateTime.now(ZoneOffset.UTC), true);
        logout.setString(Text.FIELD, reason);
        context.writeAndFlush(context.alloc().buffer().writeBytes(
            logout.toString().getBytes(StandardCharsets.ISO_8859_1))).addListener(ChannelFutureListener.CLOSE);
    }

    // ---- from other threads

    @Override
    public void wake() {
        if (session != null) {
            session.wake();
        }
    }

    @Override
    public void onMoved() {
        context.executor().execute(() -> {
            refuse("The session is on another connection now");
            end("The session is on another connection now");
        });
    }

    @Override
    public void onOpenedElsewhere() {
        context.executor().execute(() -> end("The session is at another gateway now"));
    }

    @Override
    public void onReportsLost() {
        context.executor().execute(() -> end("Log on again, here or at another gateway"));
    }

    @Override
    public void onCutOff() {
        context.executor().execute(() -> {
            refuse(CUT_OFF);
            end(CUT_OFF);
        });
    }

    @Override
    public void onSkipped(final long request) {
        final FixSession current = session;
        if (current != null) {
            current.execute(() -> current.onMarked(request));
        }
    }

    @Override
    public void onNotSent(final long request) {
        context.executor().execute(() -> {
            if (session != null) {
                session.onNotSent(request);
            }
        });
    }

    @Override
    public void onInstrumentStatus(final long timeNs, final int instrumentId, final InstrumentState state) {
        tell(queries -> queries.onInstrumentStatus(instrumentId, state));
    }

    @Override
    public void onFuturesEntry(final FuturesEntry entry) {
        tell(queries -> queries.onFuturesEntry(entry));
    }

    @Override
    public void onMark(final Mark mark) {
        tell(queries -> queries.onMark(mark));
    }

    private void tell(final Consumer<Queries> event) {
        final FixSession current = session;
        if (current != null) {
            current.execute(() -> event.accept(current.queries()));
        }
    }

    private void end(final String reason) {
        if (session != null) {
            session.end(reason);
        }
    }
}
