package io.bourse.gateway.fix;

import io.bourse.gateway.limits.RequestBudget;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.session.ClientConnection;
import io.bourse.gateway.session.ClientSessions;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.ApplicationAdapter;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageSessionUtils;
import quickfix.RejectLogon;
import quickfix.Responder;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.UnsupportedMessageType;
import quickfix.field.BeginSeqNo;
import quickfix.field.EndSeqNo;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.SendingTime;
import quickfix.field.TestReqID;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Deque;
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
final class FixSession extends ApplicationAdapter implements Responder {
    /** TargetCompID of clients. */
    static final String COMP_ID = "BOURSE";
    static final String BEGIN_STRING = "FIX.4.4";
    /** ExecID of messages that are not reports. */
    static final String NO_REPORT = "0";
    static final String RESET_TOO_OFTEN = "The session was reset too often: use another SenderCompID (49)";

    private static final Logger LOG = LoggerFactory.getLogger(FixSession.class);
    private static final String MESSAGE_BEGIN = "8=" + BEGIN_STRING + '\u0001';
    /** How far the SendingTime of a message may be from the gateway's time. */
    private static final Duration LATENCY_MAX = Duration.ofSeconds(120);
    /** Requests that a ResendRequest counts as. */
    private static final int RESEND_WEIGHT = 20;
    private static final int TICK_MS = 1_000;
    /** Ticks between two updates of the confirmed reports at the exchange. */
    private static final int SAVE_TICKS = 5;
    /** Ticks for which requests wait until the exchange has stored a restart of the sequence numbers. */
    private static final int RESTART_TICKS_MAX = 10;
    /** Bytes that may wait for a client beyond the socket's buffer. Reports pause much earlier, but answers cannot. */
    private static final int UNREAD_BYTES_MAX = 1024 * 1024;

    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final EarlyMessages early = new EarlyMessages();
    private final SentMessages sent;
    private final Deque<String> received;
    private final ChannelHandlerContext context;
    private final Session session;
    private final RequestBudget budget;
    private final OrderPublisher publisher;
    private final Requests requests;
    private final ReportFlow reports;
    private final Queries queries;
    private final LongPredicate skipWhileConnected;
    private final boolean isAnew;
    /** The newest one. */
    private Logon logon;
    private int numbering;
    /** Null if the client says which number it expects. */
    private SentNumbers sentNumbers;
    /** MsgSeqNum of the answer to the Logon. */
    private int firstSentNumber;
    private Future<?> ticks;
    private int tickCount;
    private int restartTicks;
    /** Orders or quotes of the last message. The next message waits until the budget has room for them. */
    private int weight = 1;
    private boolean isHandling;
    private boolean isThrottled;
    private boolean isEnding;
    private boolean isClosed;
    /** The first unconfirmed report, as it is stored at the exchange. */
    private long savedReport;
    /** MsgSeqNum of the Heartbeat with which the client has last confirmed reports. */
    private int confirmingNumber;
    private boolean needsMark;
    /** Whether the message that is being sent is a possible duplicate. */
    private boolean isDuplicate;
    /** Whether a message has been received after the Logon. */
    private boolean isHeard;

    /**
     * Creates the session.
     *
     * @param received     messages received so far, the Logon first
     * @param lastRequest  last request number that the exchange has executed, see {@link RequestNumber}
     * @param nextReport   first report that the client has not confirmed
     * @param newestReport of the account
     */
    FixSession(
        final FixServer server, final ChannelHandlerContext context, final Deque<String> received,
        final ClientConnection connection, final Logon logon, final long lastRequest, final long nextReport,
        final long newestReport) {
        final long accountId = connection.accountId();
        this.context = context;
        this.received = received;
        this.logon = logon;
        final int expected = RequestNumber.nextMsgSeqNum(lastRequest);
        isAnew = logon.restartsAfter(lastRequest);
        numbering = logon.numbering(lastRequest);
        budget = new RequestBudget(server.requestsPerSecond(), System.nanoTime());
        publisher = new OrderPublisher(server.cluster(), server.transfers(), accountId, logon.sessionId());
        skipWhileConnected = number -> server.clients().skipWhileConnected(connection, number);
        final Orders orders = server.newOrders(accountId, context.executor());
        queries = server.newQueries(this, accountId, new MarketData(this, server, connection));
        final SlowAnswers slowAnswers = new SlowAnswers(this);
        requests = new Requests(this, publisher, orders, queries, slowAnswers, server.catalogue(), lastRequest,
            isAnew ? logon.msgSeqNum() : expected - 1);
        reports = new ReportFlow(this, server.clients().reports(accountId, nextReport, this::wake), newestReport,
            logon.msgSeqNum() == 1 ? ReportFlow.Start.RESET : isAnew ? ReportFlow.Start.OLDER_STORE : ReportFlow.Start.RESUMED,
            requests, orders, slowAnswers, server.catalogue());
        savedReport = nextReport;
        session = QuickFixSessions.create(this, logon.compId(), context.channel().id().asLongText(),
            logon.nextExpected() != 0 || logon.msgSeqNum() == 1);
        sent = (SentMessages) session.getStore();
        session.setResponder(this);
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
     * Answers the Logon.
     *
     * @param isFirst     the exchange has no position in the reports for this client yet
     * @param firstNumber MsgSeqNum of the answer
     * @param numbers     null if they are not kept
     */
    void start(final boolean isFirst, final int firstNumber, final SentNumbers numbers) {
        sentNumbers = numbers;
        firstSentNumber = firstNumber;
        try {
            session.setNextSenderMsgSeqNum(firstSentNumber);
        } catch (final IOException impossible) {
            throw new IllegalStateException(impossible);
        }
        ticks = context.executor().scheduleAtFixedRate(this::tick, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
        if (isFirst) {
            publisher.skip(positionSession(logon.sessionId()), savedReport);
        }
        needsMark = isAnew;
        reports.start();
        readOn();
    }

    /** The connection has ended. */
    void close() {
        isClosed = true;
        ticks.cancel(false);
        reports.close();
        queries.close();
        save();
        try {
            session.disconnect("connection closed", false);
            session.close();
        } catch (final IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Sends a Logout with the reason, and closes when the client has answered or after 2 s. Its other messages are ignored. */
    void end(final String reason) {
        if (!isEnding && !isClosed) {
            isEnding = true;
            if (session.isLoggedOn()) {
                session.logout(reason.replace('\u0001', ' '));
                next();
                context.flush();
                readOn();
            } else {
                disconnect();
            }
        }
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
            final long testId = reports.beginTest(needsMark);
            if (testId != 0) {
                session.generateTestRequest(Long.toString(testId));
            }
            tickCount++;
            if (tickCount % SAVE_TICKS == 0) {
                save();
            }
            mark();
            limitRestart();
        }
        context.flush();
    }

    /** The exchange ignores a restart if it has given up this connection, for example while the gateway was paused. */
    private void limitRestart() {
        restartTicks = requests.awaitsRestart() && !needsMark && reports.isPastResent() && hasRoom() ? restartTicks + 1 : 0;
        if (restartTicks > RESTART_TICKS_MAX) {
            end("The exchange has not stored the reset of the sequence numbers: log on with ResetSeqNumFlag (141)");
        }
    }

    /**
     * Consumes a request number without a request. The client may have continued on another connection when this arrives. The
     * exchange then ignores it, because it would move the numbers of that connection, and requests would be executed twice.
     */
    boolean consume(final long number) {
        return skipWhileConnected.test(number);
    }

    /**
     * Consumes a number above the last request, so that no earlier request can be executed any more. This waits until the
     * client has sent a message after the Logon: otherwise a connection that the client has given up could restart the
     * sequence numbers.
     */
    private void mark() {
        if (needsMark && isHeard) {
            needsMark = !requests.mark();
        }
    }

    /**
     * Stores the confirmed reports at the exchange, so that any gateway can continue there. If this is lost, the client
     * receives some reports again. The number of the confirmation is consumed, so that a Logon from an older store is below it.
     */
    private void save() {
        if (reports.unconfirmedReport() > savedReport) {
            savedReport = reports.unconfirmedReport();
            requests.markThrough(confirmingNumber);
            publisher.skip(positionSession(logon.sessionId()), savedReport);
        }
    }

    // ---- messages in

    /** Processes the received messages as long as there is room. If some are left, reading from the connection stops. */
    void readOn() {
        // This method may be called again while a message is being processed.
        if (isHandling) {
            return;
        }
        isHandling = true;
        while (!received.isEmpty() && mayReceive()) {
            isHeard = session.isLoggedOn();
            weight = 1;
            receive(received.remove());
            mark();
        }
        isHandling = false;
        if (!isClosed) {
            context.channel().config().setAutoRead(received.isEmpty());
            context.flush();
        }
    }

    private boolean mayReceive() {
        if (isClosed || isThrottled || !isEnding && !requests.hasRoom()) {
            return false;
        }
        final long waitNs = budget.take(System.nanoTime(), weight);
        if (waitNs > 0) {
            isThrottled = true;
            context.executor().schedule(() -> {
                isThrottled = false;
                readOn();
            }, waitNs, TimeUnit.NANOSECONDS);
        }
        return waitNs == 0;
    }

    private void receive(final String text) {
        if (!text.startsWith(MESSAGE_BEGIN)) {
            end("Incorrect BeginString (8): it must be " + BEGIN_STRING);
            return;
        }
        try {
            final Message message = MessageSessionUtils.parse(session, text);
            if (isEnding && !MsgType.LOGOUT.equals(Answers.type(message))) {
                return;
            }
            if (message.getHeader().isSetField(MsgSeqNum.FIELD)) {
                early.onReceived(message.getHeader().getInt(MsgSeqNum.FIELD), session.getExpectedTargetNum());
            }
            if (early.areTooMany()) {
                end("Messages from " + session.getExpectedTargetNum() + " on are missing");
            } else if (context.channel().bytesBeforeWritable() > UNREAD_BYTES_MAX) {
                end("The client does not read its answers");
            } else {
                session.next(message);
                askForMissing();
            }
        } catch (final InvalidMessage garbled) {
            // The session protocol ignores it. The next message shows the gap.
            if (!session.isLoggedOn()) {
                disconnect();
            }
        } catch (final FieldNotFound | IncorrectDataFormat | IncorrectTagValue | RejectLogon | UnsupportedMessageType malformed) {
            end("Malformed message: " + malformed.getMessage());
        } catch (final FieldException unfit) {
            end("Malformed message: field " + unfit.getField() + " is not a number, or is too large");
        } catch (final IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** QuickFIX/J does not see that a gap fill has answered its ResendRequest, and never asks for a gap right behind that. */
    private void askForMissing() {
        final int expected = session.getExpectedTargetNum();
        if (early.isUnrequested(expected) && session.isLoggedOn()) {
            final Message request = Answers.of(MsgType.RESEND_REQUEST);
            request.setInt(BeginSeqNo.FIELD, expected);
            request.setInt(EndSeqNo.FIELD, 0);
            session.send(request);
        }
    }

    /** Runs an action on the event loop when a future is complete, unless the connection is closed by then. */
    <T> void whenComplete(final CompletableFuture<T> future, final BiConsumer<T, Throwable> action) {
        future.whenComplete((result, failure) -> context.executor().execute(() -> {
            try {
                if (!isClosed) {
                    action.accept(result, failure);
                    context.flush();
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
    long number(final Message message) {
        return RequestNumber.of(numbering, number(message.getHeader()), Answers.type(message).charAt(0));
    }

    private static int number(final Message.Header header) {
        return header.getOptionalString(MsgSeqNum.FIELD).map(Integer::parseInt).orElseThrow();
    }

    /** A request was not sent in time. It is refused when the exchange has consumed its number. */
    void onNotSent(final long request) {
        requests.onNotSent(request);
    }

    Queries queries() {
        return queries;
    }

    /**
     * QuickFIX/J would reject a late request without consuming its number, so that the next Logon asks for it again and it
     * is executed after all.
     */
    private static boolean isLate(final Message message) throws FieldNotFound {
        return Duration.between(message.getHeader().getUtcTimeStamp(SendingTime.FIELD), LocalDateTime.now(ZoneOffset.UTC))
            .abs().compareTo(LATENCY_MAX) > 0;
    }

    @Override
    public void fromApp(final Message message, final SessionID sessionId) throws UnsupportedMessageType, FieldNotFound {
        final String type = Answers.type(message);
        if (!RequestNumber.isNumbered(type) && !Queries.isQuery(message)) {
            throw new UnsupportedMessageType();
        }
        RequestFields.rejectUnknownFields(message);
        weight = RequestFields.weight(message);
        final boolean isForbidden = logon.isReadOnly() && RequestNumber.isNumbered(type);
        requests.onMessage(message, isLate(message) ? Answers.LATE : isForbidden ? Answers.READ_ONLY : null);
    }

    @Override
    public void fromAdmin(final Message message, final SessionID sessionId) throws FieldNotFound, RejectLogon {
        final String type = Answers.type(message);
        if (!MsgType.LOGON.equals(type) && !MsgType.LOGOUT.equals(type)) {
            RequestFields.rejectUnknownFields(message);
        }
        if (isLate(message) && MsgType.LOGON.equals(type)) {
            throw new RejectLogon(Answers.LATE.getMessage());
        } else if (MsgType.LOGON.equals(type) && session.isLoggedOn()) {
            restartNumbers(message);
        } else if (isLate(message)) {
            refuse(message, NO_REPORT, Answers.LATE, 0);
        } else if (MsgType.HEARTBEAT.equals(type)) {
            if (message.getOptionalString(TestReqID.FIELD).filter(reports::onTestAnswered).isPresent()) {
                confirmingNumber = number(message.getHeader());
            }
        } else if (MsgType.SEQUENCE_RESET.equals(type) && message.getInt(NewSeqNo.FIELD) > session.getExpectedTargetNum()) {
            skipTo(message.getInt(NewSeqNo.FIELD));
        } else if (MsgType.RESEND_REQUEST.equals(type)) {
            // QuickFIX/J sends what is kept, and gap fills. Other reports and the books follow under new numbers.
            weight = RESEND_WEIGHT;
            widenToThisConnection(message);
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
        if (early.areKept(session.getExpectedTargetNum())) {
            // QuickFIX/J would keep the early messages, and execute them when the new numbers reach theirs.
            throw new RejectLogon("Messages are missing: reset the sequence numbers on a new connection");
        }
        if (!RequestNumber.hasNext(RequestNumber.of(numbering, 1, RequestNumber.MARK))) {
            throw new RejectLogon(RESET_TOO_OFTEN);
        }
        numbering++;
        needsMark = true;
        firstSentNumber = 1;
        confirmingNumber = 0;
        early.onNumbersRestarted();
        requests.onNumbersRestarted();
        session.setHeartBeatInterval(logon.heartbeatSeconds());
        // The client may discard the messages that were on their way under the old numbers.
        reports.repeat();
        queries.repeatBooks();
    }

    /** QuickFIX/J would count from 1 to the number to drop early messages, which can block the event loop for a minute. */
    private void skipTo(final int msgSeqNum) {
        early.onSkipped();
        try {
            session.setNextTargetMsgSeqNum(msgSeqNum);
        } catch (final IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    // ---- messages out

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

    /** Sends new reports, then answers and market data, as long as the client reads them. */
    void pump() {
        isWoken.set(false);
        if (!isClosed) {
            reports.send();
            queries.send();
            context.flush();
            readOn();
        }
    }

    /**
     * Sends the reject of a request. A late message also ends the session.
     *
     * @param report 0 if it is not the message for a report
     */
    void refuse(final Message request, final String execId, final RequestError reason, final long report) {
        final Message answer = Answers.refusal(request, execId, reason);
        if (reason == Answers.LATE) {
            send(answer);
            context.executor().execute(() -> end(reason.getMessage()));
        } else if (report == 0) {
            send(answer);
        } else {
            reports.send(answer, report);
        }
    }

    /** Sends a message that is not a report. */
    void send(final Message message) {
        isDuplicate = message.getHeader().isSetField(PossDupFlag.FIELD);
        session.send(message);
        isDuplicate = false;
    }

    /** A Logon with NextExpectedMsgSeqNum asks for the missing messages too. */
    @Override
    public void toAdmin(final Message message, final SessionID sessionId) {
        if (MsgType.RESEND_REQUEST.equals(Answers.type(message)) || MsgType.LOGON.equals(Answers.type(message))) {
            early.onRequested(session.getExpectedTargetNum());
        }
    }

    /** QuickFIX/J has removed the flag from a message with a new number. */
    @Override
    public void toApp(final Message message, final SessionID sessionId) {
        if (isDuplicate) {
            message.getHeader().setBoolean(PossDupFlag.FIELD, true);
            message.getHeader().setString(
                OrigSendingTime.FIELD, message.getHeader().getOptionalString(SendingTime.FIELD).orElseThrow());
        }
    }

    @Override
    public boolean send(final String message) {
        if (sentNumbers != null) {
            sentNumbers.onSent(session.getExpectedSenderNum());
        }
        context.write(Unpooled.wrappedBuffer(message.getBytes(StandardCharsets.ISO_8859_1)), context.voidPromise());
        return true;
    }

    @Override
    public void disconnect() {
        ClientSessions.closeSoon(context);
    }

    @Override
    public String getRemoteAddress() {
        return String.valueOf(context.channel().remoteAddress());
    }

    @Override
    public void onLogon(final SessionID sessionId) {
        LOG.info("FIX session {} logged on from {}", logon.compId(), getRemoteAddress());
        wake();
    }

    @Override
    public void onLogout(final SessionID sessionId) {
        LOG.info("FIX session {} logged out", logon.compId());
    }
}
