package io.bourse.gateway.trading.reports;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.gateway.trading.orders.OpenOrders;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.schema.Side;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The new reports of one account, which one {@link OrderTracker} completes for all its listeners. Reports do not wait for
 * {@link #load}, which only the sums and the events without a description need. Listeners are called with the lock of the feed.
 */
public final class AccountFeed {
    /** With more changes of orders than these while the open orders are read, the attempt fails. */
    private static final int EARLY_MAX = 100_000;

    /** Formats the reports for one protocol. */
    public interface Listener {
        void onReport(Report report);

        /** The gateway has lost events, so subscribers must begin again. */
        void onMissedEvents();
    }

    final long accountId;
    final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final ClusterRequests cluster;
    private OrderTracker tracker = newTracker();
    private CompletableFuture<Void> loading;
    private CompletableFuture<Void> severalPages = new CompletableFuture<>();

    /** The changes since the open orders were asked for; null unless they are being read. */
    private List<OrderReport> early;
    private long eventSequence;

    AccountFeed(final ClusterRequests cluster, final long accountId) {
        this.cluster = cluster;
        this.accountId = accountId;
    }

    /** Reads the orders that are open already, unless that has been done or is being done. */
    public synchronized CompletableFuture<Void> load() {
        if (loading == null || loading.isCompletedExceptionally()) {
            final List<OrderReport> changes = new ArrayList<>();
            final List<OrderPage> pages = new ArrayList<>();
            final CompletableFuture<Void> several = new CompletableFuture<>();
            severalPages = several;
            early = changes;
            loading = OpenOrders.read(cluster, accountId, 0, 0, page -> {
                if (page.more()) {
                    several.complete(null);
                }
                return pages.add(page);
            }).thenRun(() -> onLoaded(pages, changes)).whenComplete((nothing, failure) -> stopCollecting(changes));
        }
        return loading;
    }

    /** Like {@link #load}, but it completes early if the orders do not fit one response, so it never takes longer than that. */
    public synchronized CompletableFuture<Void> loadIfFew() {
        return load().acceptEither(severalPages, nothing -> { });
    }

    /** The open orders. */
    public synchronized List<OrderState> orders() {
        return tracker.orders().toList();
    }

    /** {@link OrderTracker#tickLots} in minor units of the quote asset. */
    public synchronized long notional(final Instrument instrument, final Side side) {
        return tracker.tickLots(instrument.instrumentId(), side) * instrument.quoteUnitsPerTickLot();
    }

    /** An event by which all open orders had been entered. */
    public synchronized long eventSequence() {
        return eventSequence;
    }

    synchronized void onReport(final Report report) {
        if (report instanceof final OrderReport change) {
            eventSequence = Math.max(eventSequence, change.stamp().eventSequence());
            collect(change);
        }
        tracker.onReport(report);
    }

    synchronized void onMissedEvents() {
        tracker = newTracker();
        loading = null;
        early = null;
        listeners.forEach(Listener::onMissedEvents);
    }

    private void collect(final OrderReport change) {
        if (early != null && early.size() < EARLY_MAX) {
            early.add(change);
        } else {
            early = null;
        }
    }

    private synchronized void stopCollecting(final List<OrderReport> changes) {
        if (early == changes) {
            early = null;
        }
    }

    /** The pages and the events arrive on different ways, so either can be ahead. */
    private synchronized void onLoaded(final List<OrderPage> pages, final List<OrderReport> changes) {
        if (early != changes) {
            throw ServerCode.BUSY.error("There are too many events at this moment; subscribe again.");
        }
        final OrderTracker loaded = new OrderTracker(OrderTracker.ALL_OPEN, report -> { });
        pages.forEach(loaded::add);
        changes.stream().filter(change -> loaded.order(change.order().orderId()).isPresent()).forEach(loaded::onReport);
        loaded.orders().forEach(order -> tracker.add(order, Long.MAX_VALUE));
        eventSequence = Math.max(eventSequence, pages.getLast().eventSequence());
    }

    private OrderTracker newTracker() {
        return new OrderTracker(OrderTracker.ALL_OPEN, report -> listeners.forEach(listener -> listener.onReport(report)));
    }
}
