package io.bourse.gateway.api.fix;

import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import quickfix.MessageUtils;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgSeqNum;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.Password;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.SenderCompID;
import quickfix.field.TargetCompID;
import quickfix.field.Username;

import java.util.Objects;

/**
 * The fields of a Logon message.
 *
 * @param compId           SenderCompID (49)
 * @param msgSeqNum        of the message
 * @param nextExpected     NextExpectedMsgSeqNum (789); 0 for none
 * @param heartbeatSeconds HeartBtInt (108)
 * @param graceMs          time for which orders with cancel on disconnect outlast the connection
 * @param requestTimeoutMs default for the deadline of requests, see {@link Deadlines#of}; 0 for none
 * @param username         API key
 * @param password         its secret
 * @param sessionName      the SenderCompID, unless the key can only read
 * @param sessionId        the client session that numbers the requests: the name if it is such a number, else a hash of it
 */
record Logon(
    String compId, int msgSeqNum, int nextExpected, int heartbeatSeconds, int graceMs, int requestTimeoutMs, String username,
    String password, String sessionName, int sessionId) {
    /** User-defined fields, because FIX 4.4 has none for these settings. */
    static final int GRACE_MS = 20_005;
    static final int REQUEST_TIMEOUT_MS = 20_007;
    /** Higher session numbers are reserved for the gateways, see {@link FixSession#positionSession}. */
    static final int SESSION_ID_MAX = (1 << 30) - 1;

    private static final String COMP_ID = "[A-Za-z0-9_.:/-]{1,64}";
    private static final int HEARTBEAT_SECONDS_MAX = 300;
    private static final int GRACE_MS_MAX = 300_000;

    /**
     * Parses a Logon.
     *
     * @throws RequestError if a field is missing or out of range
     */
    static Logon of(final String text) {
        if (!compId(text).matches(COMP_ID)) {
            throw wrong("SenderCompID (49) must have 1 to 64 letters, digits or one of _.:/-");
        }
        final String compId = compId(text);
        final Logon logon = new Logon(compId,
            number(text, MsgSeqNum.FIELD, "MsgSeqNum", 1, Integer.MAX_VALUE),
            field(text, NextExpectedMsgSeqNum.FIELD) == null ? 0
                : number(text, NextExpectedMsgSeqNum.FIELD, "NextExpectedMsgSeqNum", 1, Integer.MAX_VALUE),
            number(text, HeartBtInt.FIELD, "HeartBtInt", 1, HEARTBEAT_SECONDS_MAX), graceMs(text, 0), requestTimeoutMs(text, 0),
            field(text, Username.FIELD), field(text, Password.FIELD), compId,
            isNumber(compId) ? Integer.parseInt(compId) : ClientSessions.sessionId(compId));
        if (!FixSession.COMP_ID.equals(field(text, TargetCompID.FIELD))) {
            throw wrong("TargetCompID (56) must be " + FixSession.COMP_ID);
        }
        if (logon.username == null || logon.password == null) {
            throw wrong("Username (553) must be an API key and Password (554) its secret");
        }
        if ("Y".equals(field(text, ResetSeqNumFlag.FIELD)) && logon.msgSeqNum != 1) {
            throw wrong("With ResetSeqNumFlag (141) MsgSeqNum (34) must be 1");
        }
        return logon;
    }

    /**
     * Parses a Logon that resets the sequence numbers of this session. It need not have the credentials again.
     *
     * @throws RequestError if it has other credentials, or if a field is missing or out of range
     */
    Logon repeatedBy(final String text) {
        if (!username.equals(Objects.requireNonNullElse(field(text, Username.FIELD), username))) {
            throw wrong("Username (553) cannot change within a session");
        }
        if (!password.equals(Objects.requireNonNullElse(field(text, Password.FIELD), password))) {
            throw wrong("Password (554) cannot change within a session");
        }
        return new Logon(compId, number(text, MsgSeqNum.FIELD, "MsgSeqNum", 1, 1), 0,
            number(text, HeartBtInt.FIELD, "HeartBtInt", 1, HEARTBEAT_SECONDS_MAX), graceMs(text, graceMs),
            requestTimeoutMs(text, requestTimeoutMs), username, password, sessionName, sessionId);
    }

    private static int requestTimeoutMs(final String text, final int otherwise) {
        return field(text, REQUEST_TIMEOUT_MS) == null ? otherwise
            : number(text, REQUEST_TIMEOUT_MS, "RequestTimeoutMs", 0, Integer.MAX_VALUE);
    }

    private static int graceMs(final String text, final int otherwise) {
        return field(text, GRACE_MS) == null ? otherwise : number(text, GRACE_MS, "DisconnectGraceMs", 0, GRACE_MS_MAX);
    }

    /** The SenderCompID of any message, to which a response is addressed. */
    static String compId(final String text) {
        final String compId = field(text, SenderCompID.FIELD);
        return compId == null || compId.isEmpty() ? "?" : compId;
    }

    /** The same for a key that cannot trade. */
    Logon readOnly() {
        final String name = ClientSessions.sessionOfReader(username, "FIX");
        return new Logon(compId, msgSeqNum, nextExpected, heartbeatSeconds, graceMs, requestTimeoutMs, username, password, name,
            ClientSessions.sessionId(name));
    }

    boolean isReadOnly() {
        return !sessionName.equals(compId);
    }

    boolean isNumber() {
        return isNumber(sessionName);
    }

    private static boolean isNumber(final String name) {
        return name.matches("[1-9][0-9]{0,9}") && Long.parseLong(name) <= SESSION_ID_MAX;
    }

    /** The client session that keeps the {@link SentNumbers}. */
    int numbersSessionId() {
        return ClientSessions.sessionId(sessionName + " numbers");
    }

    /**
     * Whether the client has restarted its sequence numbers since its last request. A client that has lost its store restarts
     * with 1. That Logon may have been lost, so a number below the expected one is a restart, too.
     */
    boolean restartsAfter(final long lastRequest) {
        return msgSeqNum == 1 || msgSeqNum < RequestNumber.nextMsgSeqNum(lastRequest);
    }

    /** How often the client has restarted its sequence numbers. */
    int numbering(final long lastRequest) {
        return RequestNumber.numbering(lastRequest) + (restartsAfter(lastRequest) ? 1 : 0);
    }

    /** A client with a number takes that client session only when it resumes, so that an account can have eight of them. */
    boolean needsSentNumbers() {
        return nextExpected == 0 && (msgSeqNum != 1 || !isNumber());
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return "Logon[compId=" + compId + ", msgSeqNum=" + msgSeqNum + "]";
    }

    private static String field(final String text, final int tag) {
        return MessageUtils.getStringField(text, tag);
    }

    private static int number(final String text, final int tag, final String name, final int least, final int most) {
        final String value = field(text, tag);
        if (value != null && value.matches("[0-9]{1,10}")) {
            final long number = Long.parseLong(value);
            if (number >= least && number <= most) {
                return (int) number;
            }
        }
        throw wrong(name + " (" + tag + ") must be a number from " + least + " to " + most);
    }

    private static RequestError wrong(final String text) {
        return RequestCode.INVALID_LOGON.error(text);
    }
}
