package io.bourse.gateway.testing;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.api.fix.Dictionary;
import quickfix.ApplicationAdapter;
import quickfix.DefaultMessageFactory;
import quickfix.FieldMap;
import quickfix.FileStoreFactory;
import quickfix.Group;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.MsgType;
import quickfix.field.PossResend;
import quickfix.field.TransactTime;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** An unmodified QuickFIX/J initiator with a file message store. It tracks execution reports by ExecID. */
public final class FixClient extends ApplicationAdapter implements AutoCloseable {
    private static final int PATIENCE_SECONDS = 30;
    /**
     * QuickFIX/J's session names must be unique within the JVM, and they name the files of a store. So a client that continues
     * with a store needs the name of the one that wrote it.
     */
    private static final Map<Path, UUID> NAMES = new ConcurrentHashMap<>();

    /** The tags that count the entries of groups, by message type and the tag that begins an entry. */
    private static final Map<String, Integer> GROUPS =
        Map.of("E 11", 73, "i 302", 296, "i 299", 295, "Z 55", 295, "V 269", 267, "V 55", 146, "AD 75", 580);

    private final BlockingQueue<Message> messages = new LinkedBlockingQueue<>();
    private final Map<Long, String> reports;
    private final SocketInitiator initiator;
    private final SessionID session;
    private volatile String logout = "";
    private volatile boolean isLoggedOn;

    /**
     * Connects and logs on, and again when the connection is lost.
     *
     * @param store   folder of its messages
     * @param reports reports received by earlier clients of the session, by ExecID
     */
    public FixClient(
        final int port, final RestClient user, final int sessionId, final Path store, final Map<Long, String> reports)
        throws Exception {
        this(port, user, Integer.toString(sessionId), store, reports, "EnableNextExpectedMsgSeqNum=Y");
    }

    private FixClient(
        final int port, final RestClient user, final String compId, final Path store, final Map<Long, String> reports,
        final String setting) throws Exception {
        this.reports = reports;
        final UUID name = NAMES.computeIfAbsent(store, unnamed -> UUID.randomUUID());
        final SessionSettings settings = new SessionSettings(new ByteArrayInputStream("""
            [default]
            ConnectionType=initiator
            ValidateUnorderedGroupFields=N
            BeginString=FIX.4.4
            TargetCompID=BOURSE
            SocketConnectHost=127.0.0.1
            HeartBtInt=10
            ReconnectInterval=1
            NonStopSession=Y
            ResendRequestChunkSize=2500
            %s
            [session]
            SenderCompID=%s
            SessionQualifier=%s
            SocketConnectPort=%d
            FileStorePath=%s
            LogonTag=553=%s
            LogonTag1=554=%s
            """.formatted(setting, compId, name, port, store, user.apiKey(), user.apiSecret())
            .getBytes(StandardCharsets.US_ASCII)));
        initiator = new SocketInitiator(
            this, new FileStoreFactory(settings), settings, id -> null, new DefaultMessageFactory());
        initiator.start();
        session = initiator.getSessions().getFirst();
        try {
            awaitLogon();
        } catch (final AssertionError failure) {
            close();
            throw new AssertionError("no logon, logout=" + logout, failure);
        }
    }

    /** A client that knows a second gateway, and tries it when it cannot reach the first. */
    public static FixClient withSecondGateway(final int port, final int secondPort, final RestClient user, final Path store)
        throws Exception {
        return new FixClient(port, user, "1", store, noReports(),
            "SocketConnectHost1=127.0.0.1\nSocketConnectPort1=" + secondPort);
    }

    /** A client that recovers by ResendRequests, as QuickFIX/J does by default. It asks for 2,500 numbers at a time. */
    public static FixClient withDefaults(
        final int port, final RestClient user, final String compId, final Path store, final Map<Long, String> reports)
        throws Exception {
        return new FixClient(port, user, compId, store, reports, "");
    }

    /** A client that validates messages with the dictionary of the gateway. */
    public static FixClient withDictionary(final int port, final RestClient user, final Path store) throws Exception {
        final Path file = Files.write(store.resolve("FIX44.xml"), Dictionary.xml());
        return new FixClient(port, user, "7", store, noReports(), "DataDictionary=" + file);
    }

    /** Returns an empty report map for a new client. */
    public static Map<Long, String> noReports() {
        return new ConcurrentSkipListMap<>();
    }

    @Override
    public void fromApp(final Message message, final SessionID id) {
        final boolean isReport = "8".equals(type(message)) && !"I".equals(text(message, ExecType.FIELD)) &&
            text(message, ExecID.FIELD).matches("[0-9]+");
        if (!isReport || reports.put(Long.parseLong(text(message, ExecID.FIELD)), told(message)) == null) {
            messages.add(message);
        }
    }

    @Override
    public void fromAdmin(final Message message, final SessionID id) {
        if (MsgType.LOGOUT.equals(type(message))) {
            logout = text(message, 58);
        } else if (MsgType.REJECT.equals(type(message))) {
            messages.add(message);
        }
    }

    /** Formats a report's ClOrdID, ExecType and quantity. */
    private static String told(final Message report) {
        return text(report, 11) + " " + text(report, ExecType.FIELD) + " " + text(report, 32);
    }

    public static String type(final Message message) {
        return message.getHeader().getOptionalString(MsgType.FIELD).orElse("");
    }

    /** A field; empty if it is not there. */
    public static String text(final Message message, final int tag) {
        return message.getOptionalString(tag).orElse("");
    }

    /** Text of the last Logout. */
    public String logoutText() {
        return logout;
    }

    /** Logs out until {@link #comeBack}. Returns the MsgSeqNum of the next message, which is only stored. */
    public int stayAway() throws Exception {
        Session.lookupSession(session).logout();
        TestExchange.await(() -> !Session.lookupSession(session).isLoggedOn());
        return Session.lookupSession(session).getExpectedSenderNum();
    }

    public void comeBack() {
        Session.lookupSession(session).logon();
    }

    public void awaitLogon() throws Exception {
        TestExchange.await(() -> isLoggedOn);
    }

    /** QuickFIX/J calls itself logged on before it has sent its gap fill, which can then cover a new message. */
    @Override
    public void onLogon(final SessionID id) {
        isLoggedOn = true;
    }

    @Override
    public void onLogout(final SessionID id) {
        isLoggedOn = false;
    }

    /** Sends a message: type, then fields as in {@code 11=a 55=BTC_USD}; orders and cancels get their TransactTime. */
    public void send(final String type, final String fields) {
        final Message message = new Message();
        message.getHeader().setString(MsgType.FIELD, type);
        FieldMap target = message;
        for (final String field : fields.split(" (?=[0-9]+=)")) {
            final int equal = field.indexOf('=');
            final int tag = Integer.parseInt(field.substring(0, equal));
            final int countTag = GROUPS.getOrDefault(type + " " + tag, 0);
            if (countTag != 0) {
                final Group entry = new Group(countTag, tag);
                (tag == 299 ? message.getGroups(296).getLast() : message).addGroupRef(entry);
                target = entry;
            }
            (tag == PossResend.FIELD ? message.getHeader() : target).setString(tag, field.substring(equal + 1));
        }
        if ("DFGqK".contains(type)) {
            message.setUtcTimeStamp(TransactTime.FIELD, LocalDateTime.now(ZoneOffset.UTC), true);
        }
        Session.lookupSession(session).send(message);
    }

    /** Skips to the next message with these fields. */
    public Message await(final String fields) throws Exception {
        return await(message -> hasAll(message, fields), fields);
    }

    /** Skips to the next message that is wanted. */
    public Message await(final Predicate<Message> wanted, final String name) throws Exception {
        final StringBuilder others = new StringBuilder();
        while (true) {
            final Message message = messages.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            if (message == null) {
                throw new AssertionError("no " + name + " but" + others + " logout=" + logout);
            }
            if (wanted.test(message)) {
                return message;
            }
            others.append('\n').append(message.toString().replace('\u0001', ' '));
        }
    }

    /** Whether a message has fields as in {@code 35=8 150=0}. */
    public static boolean hasAll(final Message message, final String fields) {
        for (final String field : fields.split(" ")) {
            final int equal = field.indexOf('=');
            final int tag = Integer.parseInt(field.substring(0, equal));
            final String value = tag == MsgType.FIELD ? type(message) : text(message, tag);
            if (!value.equals(field.substring(equal + 1))) {
                return false;
            }
        }
        return true;
    }

    /** Forgets the messages from a MsgSeqNum on, so that the next one causes a ResendRequest. */
    public void forgetFrom(final int msgSeqNum) throws Exception {
        reports.clear();
        Session.lookupSession(session).setNextTargetMsgSeqNum(msgSeqNum);
        Session.lookupSession(session).generateTestRequest("forgotten");
    }

    /** MsgSeqNums of its next message and of the gateway's. */
    public int[] numbers() {
        final Session own = Session.lookupSession(session);
        return new int[] {own.getExpectedSenderNum(), own.getExpectedTargetNum()};
    }

    /** Continues from earlier {@link #numbers}, as with an older copy of the store. */
    public void comeBackWith(final int[] numbers) throws Exception {
        reports.clear();
        Session.lookupSession(session).setNextSenderMsgSeqNum(numbers[0]);
        Session.lookupSession(session).setNextTargetMsgSeqNum(numbers[1]);
        comeBack();
    }

    /** Drops the connection without a Logout. */
    public void cut() throws Exception {
        Session.lookupSession(session).disconnect("cut by the test", false);
    }

    /** Stops the initiator without waiting for a Logout. */
    @Override
    public void close() {
        initiator.stop(true);
    }
}
