package io.bourse.gateway.api.fix;

import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.reports.OrderChange;
import io.bourse.gateway.trading.reports.OrderReport;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.trading.reports.OrderTracker;
import io.bourse.gateway.trading.reports.Report;
import io.bourse.gateway.trading.reports.ReportParser;
import io.bourse.gateway.trading.reports.ReportReader;
import io.bourse.trading.SessionCode;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Sends the reports of the account in order, starting with the first one that the client has not confirmed. A client confirms
 * reports by its responses to TestRequests, whose id is the number of the next report. Runs on the event loop of the connection.
 */
final class ReportFlow {
    /** Pauses before the next attempt, when an instrument is not known yet, and after a failed query. */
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

    private record Held(Outgoing message, long report) {
    }

    private final List<Held> held = new ArrayList<>();
    private final ReportParser parser = new ReportParser();
    private final OrderTracker tracker = new OrderTracker(Orders.OPEN_MAX, this::onComplete);
    private final FixSession session;
    private final ReportReader reader;
    private final Reports reports;
    private final Orders orders;
    private final SlowResponses slowResponses;
    private final Catalogue catalogue;
    private final Start start;
    /** Earlier connections have confirmed the reports below this one. */
    private final long firstReport;
    /** A report that has been read, and waits for its instrument or its order; null for none. */
    private Report waiting;

    /** The newest report whose order has been looked up. */
    private long lookedUpReport;

    /** The held report for which the engine was asked where its command ends, and the response: no later than this report. */
    private long askedReport;
    private long commandEnd;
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
     */
    ReportFlow(
        final FixSession session, final ReportReader reader, final long newestReport, final Start start,
        final Requests requests, final Orders orders, final SlowResponses slowResponses, final Catalogue catalogue) {
        this.session = session;
        this.reader = reader;
        this.start = start;
        this.orders = orders;
        this.slowResponses = slowResponses;
        this.catalogue = catalogue;
        reports = new Reports(session, this, requests, orders, catalogue);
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
        if (testedReport != 0 || !held.isEmpty() || tracker.isHolding() || !isWanted && lastSentReport < unconfirmedReport) {
            return 0;
        }
        testedReport = Math.min(nextReport(), slowResponses.firstReport());
        return testedReport;
    }

    /** Whether all reports are converted that may have been received before. */
    boolean isPastResent() {
        return nextReport() > resentReport;
    }

    /** The first report that has not been converted. */
    private long nextReport() {
        return Math.min(reader.nextNumber() - (waiting == null ? 0 : 1), tracker.firstHeld());
    }

    /** Returns whether the id confirms reports. */
    boolean onTestResponse(final String id) {
        final boolean isResponse = testedReport != 0 && id.equals(Long.toString(testedReport));
        if (isResponse) {
            unconfirmedReport = Math.max(unconfirmedReport, testedReport);
            testedReport = 0;
        }
        return isResponse;
    }

    /** A gap fill may have taken the place of the pending TestRequest or of its response, so another one is needed. */
    void onGapFilled() {
        testedReport = 0;
    }

    /** Sends the unconfirmed reports again. */
    void repeat() {
        reports.onRepeat();
        held.clear();
        resentReport = Math.max(resentReport, lastSentReport);
        tracker.dropHeld();
        waiting = null;
        lookedUpReport = 0;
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
            hasMore = sendNext();
        }
    }

    /** Returns false if there is no report. */
    private boolean sendNext() {
        if (waiting == null) {
            waiting = parser.next(reader);
        }
        final Report report = waiting;
        if (report == null) {
            if (reader.failure() != null) {
                onReportsMissing();
            } else if (tracker.isHolding()) {
                findCommandEnd();
            }
            return false;
        }
        if (lacksInstrument(report)) {
            // The event that defines it follows in the stream, so the response of Redis is not awaited.
            catalogue.refreshSoon();
            pause(PAUSE_MS);
        } else if (report instanceof final OrderReport change && isWanted(change) && lacksOrder(change)) {
            findOrder(change);
        } else {
            waiting = null;
            tracker.onReport(report);
        }
        return true;
    }

    private void onComplete(final Report report) {
        reports.onReport(report, isWanted(report));
    }

    /** Of the confirmed reports, only fills are sent again. */
    private boolean isWanted(final Report report) {
        return report.stamp().number() >= firstReport ||
            report instanceof final OrderReport it && it.change() instanceof OrderChange.Fill;
    }

    private boolean lacksInstrument(final Report report) {
        return switch (report) {
            case OrderReport it -> catalogue.instrument(it.order().instrumentId()) == null;
            case Report.QuoteRejected it -> catalogue.instrument(it.instrumentId()) == null;
            default -> false;
        };
    }

    private boolean lacksOrder(final OrderReport change) {
        if (change.isExact() || change.stamp().number() == lookedUpReport) {
            return false;
        }
        return tracker.order(change.order().orderId()).filter(order -> !order.isImplied()).isEmpty();
    }

    /**
     * An event of an earlier release has no description, nor has an expiry in the expanded format. The present state of its order
     * stands in, from the engine or PostgreSQL. If that is not found soon, the client gets what the report itself says.
     */
    private void findOrder(final OrderReport change) {
        isLoading = true;
        session.whenComplete(orders.findSoon(change.order().orderId(), ""), (order, failure) -> {
            lookedUpReport = change.stamp().number();
            if (order != null) {
                add(order.state, lookedUpReport);
            }
            resume();
        });
    }

    private void add(final OrderState order, final long report) {
        final boolean isAdded = tracker.add(order, report);
        if (isAdded) {
            orders.put(order);
        }
    }

    /** All reports that have arrived are read. Only the engine can tell whether the last command has more of them. */
    private void findCommandEnd() {
        final long report = tracker.firstHeld();
        if (askedReport != report) {
            askedReport = report;
            commandEnd = Long.MAX_VALUE;
            session.whenComplete(orders.newestReport(), (newest, failure) -> onCommandEnd(report, newest));
        } else if (reader.nextNumber() > commandEnd) {
            tracker.onCommandEnd();
        }
    }

    /** {@code newest} is null if the engine has not responded. */
    private void onCommandEnd(final long report, final Long newest) {
        if (askedReport != report) {
            return;
        }
        if (newest == null) {
            askedReport = 0;
        } else {
            commandEnd = newest;
        }
        if (tracker.isHolding()) {
            session.schedule(session::pump, newest == null ? RETRY_MS : 0);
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

    private void pause(final long delayMs) {
        isLoading = true;
        session.schedule(this::resume, delayMs);
    }

    private void resume() {
        isLoading = false;
        session.pump();
    }

    /** Sends the result of a lookup, if it has one. Later reports do not wait for it. */
    void sendWhenFound(final Supplier<CompletableFuture<Outgoing>> lookup, final long report) {
        slowResponses.add(lookup, response -> send(response, report), report);
    }

    /** Keeps a message, which may still be changed, and those after it until {@link #release}. */
    void hold(final Outgoing message, final long report) {
        held.add(new Held(message, report));
    }

    void release() {
        held.forEach(each -> write(each.message, each.report));
        held.clear();
    }

    /** Sends the message for a report, or with 0 one that follows from the report before. */
    void send(final Outgoing message, final long report) {
        if (held.isEmpty()) {
            write(message, report);
        } else {
            hold(message, report);
        }
    }

    private void write(final Outgoing message, final long report) {
        message.mayBeResent = report != 0 && report <= resentReport;
        message.mayBeDuplicate = report != 0 && report < firstReport;
        lastSentReport = Math.max(lastSentReport, report);
        session.send(message);
    }
}
