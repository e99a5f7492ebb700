package io.bourse.gateway.fix;

import io.bourse.client.Instrument;
import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.session.ReportReader;
import io.bourse.trading.SessionCode;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Rebuilds an order as it was before one of its reports, from the earlier reports of the account. It reads ever longer ranges
 * that end at that report, until one has the entry of the order. The reports come from the gateway's memory or the members'
 * recordings, so no store is involved. In the end the reader is at the report again.
 */
final class LookBack {
    /** The length of the first range, and the factor by which each further one is longer. */
    private static final int GROWTH = 64;
    /** Reports that are read before other connections of the event loop get their turn. */
    private static final int STEP_REPORTS = 4_096;

    /** What the caller does next. */
    enum Progress {
        /** It takes the orders. */
        DONE,
        /** It calls again after other work. */
        MORE,
        /** It calls again when the reader wakes the session. */
        WAITING,
        /** It calls again after a pause. */
        BLOCKED
    }

    private final Map<Long, FixOrder> open = new LinkedHashMap<>();
    private final ReportReader reader;
    private final ReportFrame frame;
    private final Catalogue catalogue;
    private final long orderId;
    private final long report;
    private long rangeBegin;
    private boolean isOldestRange;
    private long firstOrderId;

    /** Begins the search for the order of the report in the frame. */
    LookBack(final ReportReader reader, final ReportFrame frame, final Catalogue catalogue) {
        this.reader = reader;
        this.frame = frame;
        this.catalogue = catalogue;
        orderId = frame.orderId();
        report = frame.number();
        rangeBegin = report;
        widen();
    }

    long report() {
        return report;
    }

    /** The orders that were entered in the range and were open before the report. Its own is last, so a cache keeps it. */
    List<FixOrder> openOrders() {
        return open.values().stream().sorted(Comparator.comparing(order -> order.orderId == orderId)).toList();
    }

    /** The entries of orders with a lower id are not among the reports any more; 0 if the search has not shown that. */
    long oldestOrderId() {
        return open.containsKey(orderId) ? 0 : Math.max(orderId + 1, firstOrderId);
    }

    Progress advance() {
        for (int i = 0; i < STEP_REPORTS; i++) {
            if (reader.nextNumber() >= report) {
                if (isOldestRange || open.containsKey(orderId)) {
                    return Progress.DONE;
                }
                widen();
            } else if (frame.read(reader)) {
                if (!apply()) {
                    reader.seek(frame.number());
                    return Progress.BLOCKED;
                }
            } else if (reader.failure() == SessionCode.REPORTS_GONE) {
                begin(Math.clamp(reader.oldestNumber(), reader.nextNumber() + 1, report), true);
            } else if (reader.failure() != null) {
                reader.seek(reader.nextNumber());
                return Progress.BLOCKED;
            } else {
                return Progress.WAITING;
            }
        }
        return Progress.MORE;
    }

    /** All reports in memory are tried before the recordings, which are much slower. */
    private void widen() {
        final long wider = Math.max(1, report - GROWTH * Math.max(1, report - rangeBegin));
        final long inMemory = reader.oldestInMemory();
        final long next = inMemory < rangeBegin ? Math.max(wider, inMemory) : wider;
        begin(next, next == 1);
    }

    private void begin(final long number, final boolean isOldest) {
        rangeBegin = number;
        isOldestRange = isOldest;
        firstOrderId = 0;
        open.clear();
        reader.seek(number);
    }

    /** Returns false if the catalogue does not have the instrument yet. */
    private boolean apply() {
        if (frame.isAccepted()) {
            final Instrument instrument = catalogue.instrument(frame.instrumentId());
            if (instrument == null) {
                catalogue.refreshSoon();
                return false;
            }
            firstOrderId = firstOrderId == 0 ? frame.orderId() : firstOrderId;
            final FixOrder order = frame.newOrder(instrument);
            // An order by amount ends with the command that has entered it.
            if (!order.isByAmount || order.orderId == orderId) {
                open.put(order.orderId, order);
            }
        } else if (open.containsKey(frame.orderId())) {
            final FixOrder order = open.get(frame.orderId());
            frame.applyTo(order);
            if (order.hasEnded()) {
                open.remove(order.orderId);
            }
        }
        return true;
    }
}
