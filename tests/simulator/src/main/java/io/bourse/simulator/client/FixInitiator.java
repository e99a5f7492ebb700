package io.bourse.simulator.client;

import quickfix.field.BeginSeqNo;
import quickfix.field.EncryptMethod;
import quickfix.field.EndSeqNo;
import quickfix.field.GapFillFlag;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.OrigSendingTime;
import quickfix.field.Password;
import quickfix.field.PossDupFlag;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;
import quickfix.field.TestReqID;
import quickfix.field.Text;
import quickfix.field.Username;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The session layer of a FIX client: logon, heartbeats, sequence numbers, resends and resets, with a message store. */
final class FixInitiator {
    private enum State { DISCONNECTED, LOGGING_ON, LOGGED_ON, RESETTING }

    /** The application above the session. */
    interface Application {
        void onLogon();

        /** The connection has ended, or its sequence numbers have begun again. */
        void onInterrupted();

        /** A gateway that drains has given the client this time to move. Returns when the client wants to log on again. */
        long onSentAway(long statedNs);

        void onMessage(FixMessage message);
    }

    private static final int DISCONNECT_GRACE_MS = 20_005;
    private static final Pattern SENT_AWAY = Pattern.compile("GATEWAY_STOPS: .* within (\\d+) seconds.*");
    private static final int HEARTBEAT_S = 3;
    private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(HEARTBEAT_S);
    private static final long LOGON_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final NavigableMap<Integer, Sent> store = new TreeMap<>();
    private final NavigableMap<Integer, FixMessage> early = new TreeMap<>();
    private final ModelClient client;
    private final Application application;
    private final String compId;
    private final boolean sendsNextExpected;
    private Connection connection;
    private State state = State.DISCONNECTED;
    private int nextOut = 1;
    private int nextIn = 1;
    private int logonNumber;
    private boolean isResetDue;
    private long retryNs;
    /** The port that has sent the client away, until it has tried another one; else 0. */
    private int drainingPort;
    private long heardNs;
    private long saidNs;

    private record Sent(FixMessage message, long timeMs) {
    }

    FixInitiator(final ModelClient client, final Application application, final String compId, final boolean sendsNextExpected) {
        this.client = client;
        this.application = application;
        this.compId = compId;
        this.sendsNextExpected = sendsNextExpected;
    }

    boolean isLoggedOn() {
        return state == State.LOGGED_ON;
    }

    /** Sends an application message and returns its MsgSeqNum. */
    int send(final FixMessage message) {
        store.put(nextOut, new Sent(message, client.host.timeMs()));
        sendNext(message);
        return nextOut - 1;
    }

    /** Begins the sequence numbers again on the same connection. */
    void resetInSession() {
        if (isLoggedOn() && early.isEmpty()) {
            nextOut = 1;
            store.clear();
            application.onInterrupted();
            state = State.RESETTING;
            sendLogon(true);
        }
    }

    /** Reconnects with new sequence numbers. Without the flag, this is what a client does that has lost its store. */
    void resetOnLogon(final boolean withFlag) {
        disconnect("it begins its sequence numbers again");
        nextOut = 1;
        nextIn = 1;
        store.clear();
        isResetDue = withFlag;
    }

    /** Asks for messages again that it has received already. */
    void requestResend(final int count) {
        if (isLoggedOn()) {
            sendNext(new FixMessage(MsgType.RESEND_REQUEST).with(BeginSeqNo.FIELD, Math.max(1, nextIn - count))
                .with(EndSeqNo.FIELD, 0));
        }
    }

    /** Leaves out a sequence number, so that the gateway asks for everything from there on. */
    void skipNumber() {
        if (isLoggedOn()) {
            nextOut++;
        }
    }

    /** Does what is due. Returns whether something was received. */
    boolean poll() {
        final long nowNs = client.scheduler.nowNs();
        try {
            if (state == State.DISCONNECTED && nowNs >= retryNs) {
                connect();
            }
            return state != State.DISCONNECTED && exchange(nowNs);
        } catch (final IOException lost) {
            disconnect(lost.getMessage());
            return false;
        }
    }

    private void connect() throws IOException {
        final List<Integer> ports = client.world.httpPorts().stream().map(port -> port + Surroundings.FIX_OFFSET)
            .filter(port -> port != drainingPort).toList();
        drainingPort = 0;
        connection = new Connection(client.world.network(), client.scheduler.pick(ports));
        state = State.LOGGING_ON;
        heardNs = client.scheduler.nowNs();
        if (isResetDue) {
            nextOut = 1;
            nextIn = 1;
        }
        sendLogon(isResetDue);
    }

    private void sendLogon(final boolean isReset) {
        logonNumber = nextOut;
        sendNext(new FixMessage(MsgType.LOGON).with(EncryptMethod.FIELD, 0).with(HeartBtInt.FIELD, HEARTBEAT_S)
            .with(ResetSeqNumFlag.FIELD, isReset ? "Y" : null)
            .with(NextExpectedMsgSeqNum.FIELD, sendsNextExpected ? (Object) (isReset ? 1 : nextIn) : null)
            .with(DISCONNECT_GRACE_MS, client.scheduler.pick(List.of(0, 5_000)))
            .with(Username.FIELD, client.customer.apiKey()).with(Password.FIELD, client.customer.apiSecret()));
    }

    private boolean exchange(final long nowNs) throws IOException {
        if (state == State.LOGGED_ON && nowNs - saidNs > HEARTBEAT_NS) {
            sendNext(new FixMessage(MsgType.HEARTBEAT));
        }
        final boolean hasReceived = connection.poll();
        heardNs = hasReceived ? nowNs : heardNs;
        for (FixMessage message = FixMessage.take(connection); message != null; message = FixMessage.take(connection)) {
            receive(message);
        }
        if (nowNs - heardNs > (state == State.LOGGING_ON ? LOGON_TIMEOUT_NS : 3 * HEARTBEAT_NS)) {
            throw new SocketTimeoutException("the gateway is silent");
        }
        return hasReceived;
    }

    void disconnect(final String reason) {
        client.witness.note("is disconnected: " + reason);
        if (connection != null) {
            connection.close();
        }
        if (state == State.RESETTING) {
            isResetDue = true;
        }
        state = State.DISCONNECTED;
        early.clear();
        retryNs = Math.max(retryNs, client.scheduler.nowNs() + client.scheduler.durationNs(20, 1_000));
        application.onInterrupted();
    }

    private void receive(final FixMessage message) throws IOException {
        final int number = message.number(MsgSeqNum.FIELD);
        if (!MsgType.MARKET_DATA_INCREMENTAL_REFRESH.equals(message.type())) {
            client.witness.note(() -> "receives " + message);
        }
        if (MsgType.LOGOUT.equals(message.type())) {
            nextIn += number == nextIn && state != State.LOGGING_ON ? 1 : 0;
            final Matcher sentAway = SENT_AWAY.matcher(String.valueOf(message.text(Text.FIELD)));
            if (sentAway.matches()) {
                drainingPort = connection.port();
                retryNs = application.onSentAway(TimeUnit.SECONDS.toNanos(Long.parseLong(sentAway.group(1))));
            }
            throw new EOFException("Logout: " + message.text(Text.FIELD));
        }
        if (MsgType.LOGON.equals(message.type())) {
            onLogon(message);
        } else if (MsgType.RESEND_REQUEST.equals(message.type()) && state == State.LOGGED_ON && number >= nextIn) {
            resend(message.number(BeginSeqNo.FIELD));
        }
        if (number < nextIn && !message.isSet(PossDupFlag.FIELD)) {
            client.witness.fail("has received MsgSeqNum " + number + " where it expects " + nextIn +
                ", which ends a FIX session");
        }
        if (number > nextIn && early.isEmpty()) {
            sendNext(new FixMessage(MsgType.RESEND_REQUEST).with(BeginSeqNo.FIELD, nextIn).with(EndSeqNo.FIELD, 0));
        }
        early.put(number, message);
        while (early.containsKey(nextIn)) {
            process(early.remove(nextIn));
        }
        early.headMap(nextIn).clear();
    }

    private void onLogon(final FixMessage logon) {
        final boolean wasResetting = state == State.RESETTING;
        state = State.LOGGED_ON;
        isResetDue = false;
        if (logon.isSet(ResetSeqNumFlag.FIELD)) {
            nextIn = 1;
            early.clear();
        }
        final int expected = logon.number(NextExpectedMsgSeqNum.FIELD);
        if (sendsNextExpected && expected != 0 && expected <= logonNumber && !wasResetting) {
            resend(expected);
        }
        application.onLogon();
    }

    private void process(final FixMessage message) {
        nextIn++;
        switch (message.type()) {
            case MsgType.SEQUENCE_RESET -> nextIn = message.number(NewSeqNo.FIELD);
            case MsgType.TEST_REQUEST ->
                sendNext(new FixMessage(MsgType.HEARTBEAT).with(TestReqID.FIELD, message.text(TestReqID.FIELD)));
            case MsgType.LOGON, MsgType.HEARTBEAT, MsgType.RESEND_REQUEST -> {
                // They were handled when they arrived.
            }
            default -> application.onMessage(message);
        }
    }

    private void resend(final int first) {
        int next = first;
        for (final Map.Entry<Integer, Sent> stored : store.tailMap(first).entrySet()) {
            fillGap(next, stored.getKey());
            transmit(stored.getValue().message, stored.getKey(), stored.getValue().timeMs);
            next = stored.getKey() + 1;
        }
        fillGap(next, nextOut);
    }

    private void fillGap(final int from, final int to) {
        if (from < to) {
            transmit(new FixMessage(MsgType.SEQUENCE_RESET).with(GapFillFlag.FIELD, "Y").with(NewSeqNo.FIELD, to), from,
                client.host.timeMs());
        }
    }

    private void sendNext(final FixMessage message) {
        transmit(message, nextOut, 0);
        nextOut++;
    }

    /** {@code originalTimeMs} is 0 unless the message is sent again. */
    private void transmit(final FixMessage message, final int number, final long originalTimeMs) {
        final FixMessage header = new FixMessage("").with(MsgSeqNum.FIELD, number).with(SenderCompID.FIELD, compId)
            .with(SendingTime.FIELD, FixMessage.time(client.host.timeMs())).with(TargetCompID.FIELD, "BOURSE");
        if (originalTimeMs != 0) {
            header.with(PossDupFlag.FIELD, "Y").with(OrigSendingTime.FIELD, FixMessage.time(originalTimeMs));
        }
        final int port = connection.port();
        client.witness.note(() -> "sends to port " + port + " 34=" + number + (originalTimeMs == 0 ? " " : " again ") + message);
        saidNs = client.scheduler.nowNs();
        connection.send(message.encode(header));
    }
}
