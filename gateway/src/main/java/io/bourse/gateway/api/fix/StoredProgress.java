package io.bourse.gateway.api.fix;

/** Stores at the exchange what any gateway needs to continue a session: restarts of its numbers, and its confirmed reports. */
final class StoredProgress {
    /** Ticks between two updates of the confirmed reports at the exchange. */
    private static final int SAVE_TICKS = 5;

    /** Ticks for which requests wait until the exchange has stored a restart of the sequence numbers. */
    private static final int RESTART_TICKS_MAX = 10;

    private final FixSession session;
    private final OrderPublisher publisher;
    private final Requests requests;
    private final ReportFlow reports;

    private int tickCount;
    private int restartTicks;

    /** The first unconfirmed report, as it is stored at the exchange. */
    private long savedReport;

    /** MsgSeqNum of the Heartbeat with which the client has last confirmed reports. */
    private int confirmingNumber;
    private boolean needsMark;

    /** Whether a message has been received after the Logon. */
    private boolean isHeard;

    StoredProgress(final FixSession session, final OrderPublisher publisher, final Requests requests, final ReportFlow reports) {
        this.session = session;
        this.publisher = publisher;
        this.requests = requests;
        this.reports = reports;
        savedReport = reports.unconfirmedReport();
    }

    /** Stores where the reports of a new session begin. */
    void saveFirst() {
        publisher.skip(FixSession.positionSession(session.sessionId()), savedReport);
    }

    /** Whether a restart of the sequence numbers has yet to be stored. */
    boolean needsMark() {
        return needsMark;
    }

    void onNumbersRestarted() {
        needsMark = true;
        confirmingNumber = 0;
    }

    void onMessage(final boolean followsLogon) {
        isHeard = followsLogon;
    }

    void onConfirmed(final int msgSeqNum) {
        confirmingNumber = msgSeqNum;
    }

    /** Called once a second while the client is logged on. */
    void onTick() {
        tickCount++;
        if (tickCount % SAVE_TICKS == 0) {
            save();
        }
        mark();
        limitRestart();
    }

    /**
     * Consumes a number above the last request, so that no earlier request can be executed any more. This waits until the
     * client has sent a message after the Logon: otherwise a connection that the client has given up could restart the
     * sequence numbers.
     */
    void mark() {
        if (needsMark && isHeard) {
            needsMark = !requests.mark();
        }
    }

    /**
     * Stores the confirmed reports at the exchange, so that any gateway can continue there. If this is lost, the client
     * receives some reports again. The number of the confirmation is consumed, so that a Logon from an older store is below it.
     */
    void save() {
        if (reports.unconfirmedReport() > savedReport) {
            savedReport = reports.unconfirmedReport();
            requests.markThrough(confirmingNumber);
            publisher.skip(FixSession.positionSession(session.sessionId()), savedReport);
        }
    }

    /** The exchange ignores a restart if it has given up this connection, for example while the gateway was paused. */
    private void limitRestart() {
        restartTicks =
            requests.awaitsRestart() && !needsMark && reports.isPastResent() && session.hasRoom() ? restartTicks + 1 : 0;
        if (restartTicks > RESTART_TICKS_MAX) {
            session.end("The exchange has not stored the reset of the sequence numbers: log on with ResetSeqNumFlag (141)");
        }
    }
}
