package io.bourse.gateway.api.fix;

import io.bourse.gateway.trading.sessions.ClientConnection;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.tcp.DrainStep;
import io.netty.channel.ChannelHandlerContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.ApplicationAdapter;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.RejectLogon;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.UnsupportedMessageType;
import quickfix.field.BeginSeqNo;
import quickfix.field.EndSeqNo;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.SendingTime;
import quickfix.field.TestReqID;

import java.io.IOException;
import java.time.ZoneOffset;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;

/**
 * The session of a connection that is logged on. QuickFIX/J handles the session layer. What a client has missed of earlier
 * connections is created again from the reports of the account. Runs on the event loop of the connection.
 */
final class FixSession extends ApplicationAdapter {
    /** TargetCompID of clients. */
    static final String COMP_ID = "BOURSE";
    static final String BEGIN_STRING = "FIX.4.4";
    /** ExecID of messages that are not reports. */
    static final String NO_REPORT = "0";
    static final String RESET_TOO_OFTEN = "The session was reset too often: use another SenderCompID (49)";

    private static final Logger LOG = LoggerFactory.getLogger(FixSession.class);
    /** How far the SendingTime of a message may be from the gateway's time. */
    private static final long LATENCY_MS_MAX = 120_000;
    /** Requests that a ResendRequest counts as. */
    private static final int RESEND_WEIGHT = 20;
    private static final int TICK_MS = 1_000;

    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final EarlyMessages early = new EarlyMessages();
    private final SentMessages sent;
    private final ChannelHandlerContext context;
    private final Session session;
    private final Requests requests;
    private final ReportFlow reports;
    private final Queries queries;
    private final StoredProgress progress;
    private final Inbox inbox;
    private final LongPredicate skipWhileConnected;
    private final boolean isAnew;
    /** The newest one. */
    private Logon logon;
    private int numbering;
    /** MsgSeqNum of the response to the Logon. */
    private int firstSentNumber;
    private Outbox outbox;
    private Future<?> ticks;
    private boolean isEnding;
    private boolean isClosed;

    /**
     * Creates the session.
     *
     * @param received     messages received so far, the Logon first
     * @param lastRequest  last request number that the exchange has executed, see {@link RequestNumber}
     * @param nextReport   first report that the client has not confirmed
     * @param newestReport of the account
     */
    FixSession(
        final FixServer server, final ChannelHandlerContext context, final Backlog received,
        final ClientConnection connection, final Logon logon, final long lastRequest, final long nextReport,
        final long newestReport) {
        final long accountId = connection.accountId();
        this.context = context;
        this.logon = logon;
        final int expected = RequestNumber.nextMsgSeqNum(lastRequest);
        isAnew = logon.restartsAfter(lastRequest);
        numbering = logon.numbering(lastRequest);
        final OrderPublisher publisher = new OrderPublisher(server.cluster(), server.transfers(), accountId, logon.sessionId());
        skipWhileConnected = number -> server.clients().skipWhileConnected(connection, number);
        final Orders orders = server.newOrders(accountId, context.executor());
        queries = server.newQueries(this, accountId, new MarketData(this, server, connection), orders);
        final SlowResponses slowResponses = new SlowResponses(this);
        requests = new Requests(this, publisher, orders, queries, slowResponses, server.catalogue(), lastRequest,
            isAnew ? logon.msgSeqNum() : expected - 1);
        reports = new ReportFlow(this, server.clients().reports(accountId, nextReport, this::wake), newestReport,
            logon.msgSeqNum() == 1 ? ReportFlow.Start.RESET : isAnew ? ReportFlow.Start.OLDER_STORE : ReportFlow.Start.RESUMED,
            requests, orders, slowResponses, server.catalogue());
        progress = new StoredProgress(this, publisher, requests, reports);
        session = QuickFixSessions.create(this, logon.compId(), context.channel().id().asLongText(),
            logon.nextExpected() != 0 || logon.msgSeqNum() == 1, early);
        sent = (SentMessages) session.getStore();
        inbox = new Inbox(this, session, context, received, server, requests, progress, early);
        session.setHeartBeatInterval(logon.heartbeatSeconds());
        try {
            session.setNextTargetMsgSeqNum(isAnew ? logon.msgSeqNum() : expected);
        } catch (final IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Number of the client session whose last request number is the next report for a client. */
    static int positionSession(final int sessionId) {
        return Logon.SESSION_ID_MAX + 1 + sessionId;
    }

    /**
     * Responds to the Logon.
     *
     * @param isFirst     the exchange has no position in the reports for this client yet
     * @param firstNumber MsgSeqNum of the response
     * @param numbers     null if they are not kept
     */
    void start(final boolean isFirst, final int firstNumber, final SentNumbers numbers) {
        outbox = new Outbox(context, session, numbers);
        session.setResponder(outbox);
        firstSentNumber = firstNumber;
        try {
            session.setNextSenderMsgSeqNum(firstSentNumber);
        } catch (final IOException impossible) {
            throw new IllegalStateException(impossible);
        }
        ticks = context.executor().scheduleAtFixedRate(this::tick, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
        if (isFirst) {
            progress.saveFirst();
        }
        if (isAnew) {
            progress.onNumbersRestarted();
        }
        readOn();
    }

    /** The connection has ended. */
    void close() {
        readAll();
        isClosed = true;
        ticks.cancel(false);
        reports.close();
        queries.close();
        progress.save();
        try {
            session.disconnect("connection closed", false);
            session.close();
        } catch (final IOException impossible) {
            throw new IllegalStateException(impossible);
        }
        outbox.discard();
    }

    /** Sends a Logout with the reason, and closes when the client has responded or after 2 s. Its other messages are ignored. */
    void end(final String reason) {
        if (!isEnding && !isClosed) {
            isEnding = true;
            if (session.isLoggedOn()) {
                session.logout(reason.replace('\u0001', ' '));
                next();
                flush();
                readOn();
            } else {
                disconnect();
            }
        }
    }

    /** Takes no more requests, and runs {@code end} when those that were taken have their responses. */
    void finish(final DrainStep.SendAway away, final Runnable end) {
        inbox.shut();
        away.afterResponses(context.channel(), requests::hasAllResponses, end);
    }

    boolean isClosed() {
        return isClosed;
    }

    boolean isEnding() {
        return isEnding;
    }

    private void next() {
        try {
            session.next();
        } catch (final IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private void tick() {
        next();
        if (session.isLoggedOn() && !isEnding) {
            final long testId = reports.beginTest(progress.needsMark());
            if (testId != 0) {
                session.generateTestRequest(Long.toString(testId));
            }
            progress.onTick();
        }
        flush();
    }

    /**
     * Consumes a request number without a request. The client may have continued on another connection when this arrives. The
     * exchange then ignores it, because it would move the numbers of that connection, and requests would be executed twice.
     */
    boolean consume(final long number) {
        return skipWhileConnected.test(number);
    }

    /** There may be messages to process, or room for them. */
    void readOn() {
        inbox.readOn();
    }

    /** No more messages will arrive, so those that have room do not wait for another turn. */
    void readAll() {
        inbox.readAll();
    }

    /** Runs an action on the event loop when a future is complete, unless the connection is closed by then. */
    <T> void whenComplete(final CompletableFuture<T> future, final BiConsumer<T, Throwable> action) {
        future.whenComplete((result, failure) -> context.executor().execute(() -> {
            try {
                if (!isClosed) {
                    action.accept(result, failure);
                    flush();
                }
            } catch (final RuntimeException defect) {
                context.pipeline().fireExceptionCaught(defect);
            }
        }));
    }

    /** Runs an action on the event loop after a delay. */
    void schedule(final Runnable action, final long delayMs) {
        context.executor().schedule(action, delayMs, TimeUnit.MILLISECONDS);
    }

    /** Runs an action on the event loop, unless the connection is closed by then. For any thread. */
    void execute(final Runnable action) {
        whenComplete(CompletableFuture.completedFuture(null), (nothing, failure) -> action.run());
    }

    /** The client session that numbers the requests. */
    int sessionId() {
        return logon.sessionId();
    }

    /** See {@link Logon#graceMs}. */
    int graceMs() {
        return logon.graceMs();
    }

    /** See {@link Logon#requestTimeoutMs}. */
    int requestTimeoutMs() {
        return logon.requestTimeoutMs();
    }

    /** Whether the reports have passed those that were sent, or were due, before the last Logon or repetition. */
    boolean hasReportedUpToLogon() {
        return reports.isPastResent();
    }

    /** How often the client has restarted its sequence numbers. */
    int numbering() {
        return numbering;
    }

    /** Request number of a message. */
    long number(final Incoming message) {
        return RequestNumber.of(numbering, message.msgSeqNum(), message.type().charAt(0));
    }

    /** A request was not sent in time. It is refused when the exchange has consumed its number. */
    void onNotSent(final long request) {
        requests.onNotSent(request);
    }

    void onMarked(final long request) {
        requests.onMarked(request);
        readOn();
    }

    Queries queries() {
        return queries;
    }

    /**
     * QuickFIX/J would reject a late request without consuming its number, so that the next Logon asks for it again and it
     * is executed after all.
     */
    private static boolean isLate(final Incoming message) throws FieldNotFound {
        final long sentMs = message.header().getUtcTimeStamp(SendingTime.FIELD).toInstant(ZoneOffset.UTC).toEpochMilli();
        return Math.abs(System.currentTimeMillis() - sentMs) > LATENCY_MS_MAX;
    }

    @Override
    public void fromApp(final Message parsed, final SessionID sessionId) throws UnsupportedMessageType, FieldNotFound {
        final Incoming message = new Incoming(parsed);
        final String type = message.type();
        if (!RequestNumber.isNumbered(type) && !Queries.isQuery(type)) {
            throw new UnsupportedMessageType();
        }
        RequestFields.rejectUnknownFields(message);
        inbox.countAs(RequestFields.weight(message));
        final boolean isForbidden = logon.isReadOnly() && RequestNumber.isNumbered(type);
        requests.onMessage(message, isLate(message) ? Responses.LATE : isForbidden ? Responses.READ_ONLY : null);
    }

    @Override
    public void fromAdmin(final Message parsed, final SessionID sessionId) throws FieldNotFound, RejectLogon {
        final Incoming message = new Incoming(parsed);
        final String type = message.type();
        if (!MsgType.LOGON.equals(type) && !MsgType.LOGOUT.equals(type)) {
            RequestFields.rejectUnknownFields(message);
        }
        if (isLate(message) && MsgType.LOGON.equals(type)) {
            throw new RejectLogon(Responses.LATE.getMessage());
        } else if (MsgType.LOGON.equals(type) && session.isLoggedOn()) {
            restartNumbers(parsed);
        } else if (isLate(message)) {
            refuse(message, NO_REPORT, Responses.LATE, 0);
        } else if (MsgType.HEARTBEAT.equals(type)) {
            if (message.getOptionalString(TestReqID.FIELD).filter(reports::onTestResponse).isPresent()) {
                progress.onConfirmed(message.msgSeqNum());
            }
        } else if (MsgType.SEQUENCE_RESET.equals(type) && message.getInt(NewSeqNo.FIELD) > session.getExpectedTargetNum()) {
            inbox.skipTo(message.getInt(NewSeqNo.FIELD));
            reports.onGapFilled();
        } else if (MsgType.RESEND_REQUEST.equals(type)) {
            // QuickFIX/J sends what is kept, and gap fills. Other reports and the books follow under new numbers.
            inbox.countAs(RESEND_WEIGHT);
            widenToThisConnection(parsed);
            reports.onGapFilled();
            if (sent.hasDropped(message.getInt(BeginSeqNo.FIELD))) {
                reports.repeat();
            }
            queries.repeatBooks();
        }
    }

    /**
     * Lets one gap fill cover all numbers before this connection. A client that asks in chunks would otherwise need thousands of
     * requests, because the first number of a connection may be far above the last one that the client has received.
     */
    private void widenToThisConnection(final Message resendRequest) throws FieldNotFound {
        final int last = resendRequest.getInt(EndSeqNo.FIELD);
        if (last != 0 && last < firstSentNumber) {
            resendRequest.setInt(EndSeqNo.FIELD, firstSentNumber - 1);
        }
    }

    /** A Logon within a session, which QuickFIX/J passes on only if it has ResetSeqNumFlag. Both sides begin with 1 again. */
    private void restartNumbers(final Message message) throws RejectLogon {
        try {
            logon = logon.repeatedBy(message.toRawString());
        } catch (final RequestError wrong) {
            throw new RejectLogon(wrong.getMessage());
        }
        if (early.areKept()) {
            // QuickFIX/J would keep the early messages, and execute them when the new numbers reach theirs.
            throw new RejectLogon("Messages are missing: reset the sequence numbers on a new connection");
        }
        if (!RequestNumber.hasNext(RequestNumber.of(numbering, 1, RequestNumber.MARK))) {
            throw new RejectLogon(RESET_TOO_OFTEN);
        }
        numbering++;
        progress.onNumbersRestarted();
        firstSentNumber = 1;
        requests.onNumbersRestarted();
        session.setHeartBeatInterval(logon.heartbeatSeconds());
        // The client may discard the messages that were on their way under the old numbers.
        reports.repeat();
        queries.repeatBooks();
    }

    /** There is something to send. Called on any thread. */
    void wake() {
        if (!isWoken.get() && isWoken.compareAndSet(false, true)) {
            context.executor().execute(this::pump);
        }
    }

    /** Whether the client is logged on and reads what it is sent. */
    boolean hasRoom() {
        return !isEnding && !isClosed && session.isLoggedOn() && context.channel().isWritable();
    }

    /** Sends new reports, then responses and market data, as long as the client reads them. */
    void pump() {
        isWoken.set(false);
        if (!isClosed) {
            final boolean hadRoom = hasRoom();
            reports.send();
            queries.send();
            if (hadRoom) {
                inbox.excuseBacklog();
            }
            flush();
            readOn();
        }
    }

    /**
     * Sends the reject of a request. A late message also ends the session.
     *
     * @param report 0 if it is not the message for a report
     */
    void refuse(final Incoming request, final String execId, final RequestError reason, final long report) {
        final Outgoing response = Responses.refusal(request, execId, reason);
        if (reason == Responses.LATE) {
            send(response);
            context.executor().execute(() -> end(reason.getMessage()));
        } else if (report == 0) {
            send(response);
        } else {
            reports.send(response, report);
        }
    }

    /** Sends a message that is not a report. */
    void send(final Outgoing message) {
        outbox.send(message);
    }

    void flush() {
        outbox.flush();
    }

    /** A Logon with NextExpectedMsgSeqNum asks for the missing messages too. */
    @Override
    public void toAdmin(final Message message, final SessionID sessionId) {
        final String type = message.getHeader().getOptionalString(MsgType.FIELD).orElseThrow();
        if (MsgType.RESEND_REQUEST.equals(type) || MsgType.LOGON.equals(type)) {
            early.onRequested(session.getExpectedTargetNum());
        }
    }

    void disconnect() {
        outbox.disconnect();
    }

    @Override
    public void onLogon(final SessionID sessionId) {
        LOG.info("FIX session {} logged on from {}", logon.compId(), context.channel().remoteAddress());
        wake();
    }

    @Override
    public void onLogout(final SessionID sessionId) {
        LOG.info("FIX session {} logged out", logon.compId());
    }
}
