package io.bourse.gateway.trading.reports;

import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.ClusterRequests.OrderPage;

import java.util.Comparator;
import java.util.List;

/**
 * The open orders of an account after exactly one report. The engine returns them in pages, between which orders change, so the
 * reports from the first page to the last are applied to all of them. It is used by one thread.
 */
public final class OrderSnapshot {
    private final ReportParser parser = new ReportParser();
    private final OrderTracker tracker = new OrderTracker(OrderTracker.ALL_OPEN, complete -> { });
    private final long firstReport;
    private final long newestReport;

    public OrderSnapshot(final List<OrderPage> pages) {
        pages.forEach(tracker::add);
        firstReport = pages.getFirst().reportNumber() + 1;
        newestReport = pages.getLast().reportNumber();
    }

    /** The report at which the reader of {@link #catchUp} must begin. */
    public long firstReport() {
        return firstReport;
    }

    /** The report with which it ends. */
    public long newestReport() {
        return newestReport;
    }

    /** Applies the reports that the reader has now. */
    public void catchUp(final ReportReader reader) {
        while (!isComplete(reader)) {
            final Report report = parser.next(reader);
            if (report == null) {
                return;
            }
            if (!isIncluded(report)) {
                tracker.onReport(report);
            }
        }
        tracker.onCommandEnd();
    }

    /** Whether the reader has passed the newest report. */
    public boolean isComplete(final ReportReader reader) {
        return reader.nextNumber() > newestReport;
    }

    /** The orders of a complete snapshot, in order of id. */
    public List<OpenOrder> orders() {
        return tracker.orders().sorted(Comparator.comparingLong(OrderState::orderId)).map(OrderState::asOpenOrder).toList();
    }

    private boolean isIncluded(final Report report) {
        return report instanceof final OrderReport change &&
            tracker.order(change.order().orderId()).filter(order -> order.includes(report.stamp().number())).isPresent();
    }
}
