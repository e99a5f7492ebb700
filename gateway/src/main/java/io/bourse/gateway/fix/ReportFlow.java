package io.bourse.gateway.fix;

import io.bourse.gateway.session.ReportReader;
import io.bourse.trading.SessionCode;
import quickfix.Message;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Sends the reports of the account in order, starting with the first one that the client has not confirmed. A client confirms
 * reports by its answers to TestRequests, whose id is the number of the next report. Runs on the event loop of the connection.
 */
final class ReportFlow {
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
    private final byte[] frame = new byte[ReportReader.LENGTH_MAX];
    private final FixSession session;
    private final ReportReader reader;
    private final Reports reports;
    private final Start start;
    /** Earlier connections have confirmed the reports below this one. */
    private final long firstReport;
    /** Length of a report that was read and not sent yet; 0 for none. */
    private int frameLength;
    private boolean isLoading;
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
     * @param reports      creates what converts the reports in a buffer
     */
    ReportFlow(
        final FixSession session, final ReportReader reader, final long newestReport, final Start start,
        final BiFunction<ReportFlow, byte[], Reports> reports) {
        this.session = session;
        this.reader = reader;
        this.start = start;
        this.reports = reports.apply(this, frame);
        unconfirmedReport = reader.nextNumber();
        resentReport = newestReport;
        lastSentReport = unconfirmedReport - 1;
        firstReport = unconfirmedReport;
        if (start == Start.OLDER_STORE) {
            reader.seek(Math.max(1, firstReport - LOOK_BACK_REPORTS));
        }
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
        testedReport = reader.nextNumber() - (frameLength > 0 ? 1 : 0);
        return testedReport;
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
        reports.release();
        resentReport = Math.max(resentReport, lastSentReport);
        frameLength = 0;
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
        while (!isLoading && session.hasRoom()) {
            if (frameLength == 0) {
                frameLength = reader.read(frame);
            }
            if (frameLength == 0) {
                break;
            }
            final CompletableFuture<?> missing = reader.nextNumber() <= firstReport && !reports.isFill() ? null
                : reports.onReport(frameLength, reader.textLength());
            if (missing == null) {
                frameLength = 0;
            } else {
                isLoading = true;
                session.whenComplete(missing, (found, failure) -> onLoaded(found != null));
            }
        }
        if (reader.failure() != null) {
            onReportsMissing();
        }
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

    private void onLoaded(final boolean isThere) {
        if (isThere) {
            isLoading = false;
            session.pump();
        } else {
            session.schedule(() -> onLoaded(true), RETRY_MS);
        }
    }

    /** Sends the result of a lookup, if it has one. Later reports wait, so that a client cannot pile up lookups. */
    <T> void sendWhenFound(final CompletableFuture<T> lookup, final Function<T, Message> answer, final long report) {
        isLoading = true;
        session.whenComplete(lookup, (found, failure) -> {
            if (found != null) {
                send(answer.apply(found), report);
            }
            onLoaded(true);
        });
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
