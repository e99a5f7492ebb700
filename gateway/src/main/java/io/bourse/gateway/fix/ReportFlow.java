package io.bourse.gateway.fix;

import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.session.ReportReader;
import io.bourse.trading.SessionCode;
import quickfix.Message;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Sends the reports of the account in order, starting with the first one that the client has not confirmed. A client confirms
 * reports by its answers to TestRequests, whose id is the number of the next report. Runs on the event loop of the connection.
 */
final class ReportFlow {
    /** Pauses before the next attempt, when an instrument or the recordings are not available, and after a failed lookup. */
    private static final int PAUSE_MS = 50;
    private static final int RETRY_MS = 1_000;
    /** Confirmed reports whose fills are sent again to a client with an older store. */
    private static final int LOOK_BACK_REPORTS = 1_000;

    /** How a client begins its connection. */
    enum Start {
        /** With the numbers at which it stopped. */
        RESUMED,
        /** With MsgSeqNum 1. It accepts that reports are gone. */
        RESET,
        /** With numbers that it has used before, as a standby does. It may lack fills that were confirmed. */
        OLDER_STORE
    }

    private record Held(Message message, long report) {
    }

    private final List<Held> held = new ArrayList<>();
    private final ReportFrame frame = new ReportFrame();
    private final FixSession session;
    private final ReportReader reader;
    private final Reports reports;
    private final Orders orders;
    private final SlowAnswers slowAnswers;
    private final Catalogue catalogue;
    private final Start start;
    /** Earlier connections have confirmed the reports below this one. */
    private final long firstReport;
    /** Whether the frame has a report that was not sent yet. */
    private boolean hasFrame;
    private boolean isLoading;
    /** Null unless the reader has gone back to find an order. */
    private LookBack lookBack;
    /** See {@link LookBack#oldestOrderId}. */
    private long oldestOrderId;
    private long unconfirmedReport;
    /** Id of the pending TestRequest; 0 for none. */
    private long testedReport;
    private long lastSentReport;
    /** Reports up to this one may have been received before. */
    private long resentReport;

    /**
     * Creates the flow.
     *
     * @param newestReport of the account
     */
    ReportFlow(
        final FixSession session, final ReportReader reader, final long newestReport, final Start start,
        final Requests requests, final Orders orders, final SlowAnswers slowAnswers, final Catalogue catalogue) {
        this.session = session;
        this.reader = reader;
        this.start = start;
        this.orders = orders;
        this.slowAnswers = slowAnswers;
        this.catalogue = catalogue;
        reports = new Reports(frame, session, this, requests, orders, catalogue);
        unconfirmedReport = reader.nextNumber();
        resentReport = newestReport;
        lastSentReport = unconfirmedReport - 1;
        firstReport = unconfirmedReport;
        if (start == Start.OLDER_STORE) {
            reader.seek(Math.max(1, firstReport - LOOK_BACK_REPORTS));
        }
    }

    /** Called before the first request is sent. Reports follow when the engine has listed the open orders, or has failed to. */
    void start() {
        isLoading = true;
        session.whenComplete(orders.loadOpen(), (nothing, failure) -> resume());
    }

    void close() {
        reader.close();
    }

    /** First report that the client has not confirmed. */
    long unconfirmedReport() {
        return unconfirmedReport;
    }

    /** The id of a TestRequest to send now; 0 if one is pending, or if it is neither wanted nor needed. */
    long beginTest(final boolean isWanted) {
        if (testedReport != 0 || !held.isEmpty() || !isWanted && lastSentReport < unconfirmedReport) {
            return 0;
        }
        testedReport = Math.min(nextReport(), slowAnswers.firstReport());
        return testedReport;
    }

    /** Whether all reports are converted that may have been received before. */
    boolean isPastResent() {
        return nextReport() > resentReport;
    }

    /** The first report that has not been converted. */
    long nextReport() {
        return lookBack != null ? lookBack.report() : reader.nextNumber() - (hasFrame ? 1 : 0);
    }

    /** Returns whether the id confirms reports. */
    boolean onTestAnswered(final String id) {
        final boolean isAnswer = testedReport != 0 && id.equals(Long.toString(testedReport));
        if (isAnswer) {
            unconfirmedReport = Math.max(unconfirmedReport, testedReport);
            testedReport = 0;
        }
        return isAnswer;
    }

    /** Sends the unconfirmed reports again. */
    void repeat() {
        reports.onRepeat();
        held.clear();
        resentReport = Math.max(resentReport, lastSentReport);
        hasFrame = false;
        lookBack = null;
        seek(unconfirmedReport);
    }

    private void seek(final long report) {
        unconfirmedReport = report;
        testedReport = 0;
        reader.seek(report);
        session.wake();
    }

    /** Sends new reports as long as the client reads them. */
    void send() {
        boolean hasMore = true;
        while (hasMore && !isLoading && session.hasRoom()) {
            hasMore = lookBack == null ? sendNext() : lookBack();
        }
    }

    /** Returns false if there is no report. */
    private boolean sendNext() {
        if (!hasFrame) {
            hasFrame = frame.read(reader);
        }
        if (!hasFrame) {
            if (reader.failure() == null) {
                reports.onIdle();
            } else {
                onReportsMissing();
            }
            return false;
        }
        final boolean isWanted = frame.number() >= firstReport || frame.isFill();
        final FixOrder order = frame.isAccepted() ? null : orders.before(frame.orderId(), frame.number());
        final boolean lacksOrder = order == null && frame.orderId() != 0 && !frame.isAccepted();
        if (frame.instrumentId() != 0 && catalogue.instrument(frame.instrumentId()) == null) {
            // The event that defines it follows in the stream, so the answer of Redis is not awaited.
            catalogue.refreshSoon();
            pause(PAUSE_MS);
        } else if (isWanted && lacksOrder) {
            findOrder();
        } else {
            hasFrame = false;
            reports.onReport(order, isWanted);
        }
        return true;
    }

    private void findOrder() {
        if (frame.orderId() >= oldestOrderId) {
            hasFrame = false;
            lookBack = new LookBack(reader, frame, catalogue);
            return;
        }
        // The members have deleted the entry of the order. Only its present state is left, in the engine or in PostgreSQL.
        final long report = frame.number();
        isLoading = true;
        session.whenComplete(orders.find(frame.orderId(), ""), (order, failure) -> {
            if (order == null) {
                pause(RETRY_MS);
            } else {
                order.isApproximate = true;
                orders.addEarlier(order, report);
                resume();
            }
        });
    }

    /** Returns false if it has to wait. */
    private boolean lookBack() {
        final LookBack.Progress progress = lookBack.advance();
        if (progress == LookBack.Progress.DONE) {
            onLookedBack();
        } else if (progress == LookBack.Progress.MORE) {
            session.wake();
        } else if (progress == LookBack.Progress.BLOCKED) {
            pause(PAUSE_MS);
        }
        return progress == LookBack.Progress.DONE;
    }

    private void onLookedBack() {
        lookBack.openOrders().forEach(order -> orders.addEarlier(order, lookBack.report()));
        oldestOrderId = Math.max(oldestOrderId, lookBack.oldestOrderId());
        lookBack = null;
    }

    private void onReportsMissing() {
        if (reader.failure() == SessionCode.TOO_SLOW) {
            session.end("The client does not keep up with its reports: log on again");
        } else if (reader.failure() == SessionCode.BUSY) {
            session.end("The gateway cannot read older reports now: log on again");
        } else if (reader.nextNumber() < firstReport) {
            reader.seek(Math.min(firstReport, reader.oldestNumber()));
            session.wake();
        } else if (start == Start.RESET) {
            seek(reader.oldestNumber());
        } else {
            session.end("Reports " + reader.nextNumber() + " to " + (reader.oldestNumber() - 1) +
                " are not kept any more: log on with ResetSeqNumFlag (141), and fetch trades from REST");
        }
    }

    private void pause(final long delayMs) {
        isLoading = true;
        session.schedule(this::resume, delayMs);
    }

    private void resume() {
        isLoading = false;
        session.pump();
    }

    /** Sends the result of a lookup, if it has one. Later reports do not wait for it. */
    void sendWhenFound(final Supplier<CompletableFuture<Message>> lookup, final long report) {
        slowAnswers.add(lookup, answer -> send(answer, report), report);
    }

    /** Keeps a message, which may still be changed, and those after it until {@link #release}. */
    void hold(final Message message, final long report) {
        held.add(new Held(message, report));
    }

    void release() {
        held.forEach(each -> write(each.message, each.report));
        held.clear();
    }

    /** Sends the message for a report, or with 0 one that follows from the report before. */
    void send(final Message message, final long report) {
        if (held.isEmpty()) {
            write(message, report);
        } else {
            hold(message, report);
        }
    }

    private void write(final Message message, final long report) {
        if (report != 0 && report <= resentReport) {
            message.getHeader().setBoolean(PossResend.FIELD, true);
        }
        if (report != 0 && report < firstReport) {
            message.getHeader().setBoolean(PossDupFlag.FIELD, true);
        }
        lastSentReport = Math.max(lastSentReport, report);
        session.send(message);
    }
}
