package io.bourse.gateway.v3;

import io.bourse.client.cluster.ClusterEventListener;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.core.Catalogue;
import io.bourse.gateway.core.Futures;
import io.bourse.gateway.core.OpenOrders;
import io.bourse.gateway.core.ReadYourWrites;
import io.bourse.gateway.core.ReportDecoder;
import io.bourse.gateway.core.ReportListener;
import io.bourse.gateway.limits.Workers;
import io.bourse.persistence.query.History.OrderListRow;
import io.bourse.persistence.query.StoredOrders;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.wire.EventFrame;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The events of accounts for published client libraries. Their reports contain all terms of an order, which most events of
 * the cluster do not, so the open orders of accounts with readers are kept here. For the first reader they are requested from
 * the engine; events that arrive before the answer are queued. Their lists are read from PostgreSQL, for which only the report
 * of the end of such a list waits. One lock guards everything here.
 */
public final class AccountEvents implements ClusterEventListener {
    private static final int RETRY_MS = 1_000;

    private final Map<Long, AccountReports> reportsByAccountId = new ConcurrentHashMap<>();
    private final Set<AccountReports> changed = new LinkedHashSet<>();
    private final ReportDecoder decoder = new ReportDecoder(new Readers());
    /** The event that is being decoded. */
    private final UnsafeBuffer event = new UnsafeBuffer(0, 0);
    private final CancelIds cancelIds = new CancelIds();
    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final StoredOrders storedOrders;
    private final Workers workers;
    private long lastEventSequence;

    /** Reads from the cluster and PostgreSQL, and formats numbers by the catalogue. */
    public AccountEvents(
        final ClusterRequests cluster, final Catalogue catalogue, final StoredOrders storedOrders, final Workers workers) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.storedOrders = storedOrders;
        this.workers = workers;
    }

    CancelIds cancelIds() {
        return cancelIds;
    }

    /** Adds a reader. Completes when the reader receives every event from now on. */
    CompletableFuture<Void> subscribe(final long accountId, final AccountReader reader) {
        final AccountReports reports = acquire(accountId);
        return reports.loading.whenComplete((nothing, failure) -> {
            if (failure != null) {
                release(reports, reader);
            }
        }).thenRun(() -> add(reports, reader));
    }

    private synchronized AccountReports acquire(final long accountId) {
        final AccountReports reports =
            reportsByAccountId.computeIfAbsent(accountId, id -> new AccountReports(id, catalogue, cancelIds));
        if (reports.loading == null) {
            reports.loading = catalogue.whenRead()
                .thenCompose(read -> Futures.account(cluster, catalogue, accountId, false)).thenAccept(reports.futures::onLoaded)
                .thenCompose(read -> OpenOrders.read(cluster, accountId, 0, 0, page -> onOpenOrders(reports, page)))
                .thenAccept(last -> onLoaded(reports, last.eventSequence()));
        }
        reports.userCount++;
        return reports;
    }

    private synchronized void release(final AccountReports reports, final AccountReader reader) {
        reports.readers.remove(reader);
        reports.userCount--;
        if (reports.userCount == 0) {
            reportsByAccountId.remove(reports.accountId);
        }
    }

    private synchronized void onLoaded(final AccountReports reports, final long eventSequence) {
        final List<Long> listIds = reports.listIds();
        reports.onLoaded();
        if (!listIds.isEmpty()) {
            loadLists(reports, listIds, eventSequence);
        }
    }

    /** Tries again for as long as the account has readers. */
    private void loadLists(final AccountReports reports, final List<Long> ids, final long eventSequence) {
        CompletableFuture.completedFuture(ids).thenCompose(wanted -> workers.submit(() -> {
            ReadYourWrites.await(storedOrders, eventSequence);
            return storedOrders.lists(reports.accountId, wanted);
        })).whenComplete((lists, failure) -> {
            if (failure == null) {
                onLists(reports, lists);
            } else if (reportsByAccountId.get(reports.accountId) == reports) {
                new CompletableFuture<Void>().completeOnTimeout(null, RETRY_MS, TimeUnit.MILLISECONDS)
                    .thenRun(() -> loadLists(reports, ids, eventSequence));
            }
        });
    }

    private synchronized void onLists(final AccountReports reports, final List<OrderListRow> lists) {
        lists.forEach(reports::onEarlierList);
    }

    private synchronized boolean onOpenOrders(final AccountReports reports, final ClusterRequests.OrderPage page) {
        page.orders().forEach(order -> reports.onOpenOrder(order, page.eventSequence()));
        return true;
    }

    private synchronized void add(final AccountReports reports, final AccountReader reader) {
        reader.onSubscribed(() -> release(reports, reader));
        reports.readers.add(reader);
    }

    @Override
    public void onEvent(final DirectBuffer buffer, final int offset, final int length) {
        final long eventSequence = EventFrame.eventSequence(buffer, offset);
        final boolean isComplete = lastEventSequence == 0 || eventSequence == lastEventSequence + 1;
        lastEventSequence = eventSequence;
        if (!reportsByAccountId.isEmpty()) {
            onEvent(buffer, offset, length, isComplete);
        }
    }

    private synchronized void onEvent(
        final DirectBuffer buffer, final int offset, final int length, final boolean isComplete) {
        if (!isComplete) {
            reportsByAccountId.values().forEach(AccountReports::onMissedEvents);
        }
        event.wrap(buffer, offset, length);
        decoder.onEvent(buffer, offset);
    }

    private final class Readers implements ReportDecoder.Readers {
        @Override
        public ReportListener of(final long accountId, final long reportNumber) {
            final AccountReports reports = reportsByAccountId.get(accountId);
            if (reports == null || reports.keepUntilLoaded(event)) {
                return ReportDecoder.NOBODY;
            }
            changed.add(reports);
            return reports;
        }

        @Override
        public void onCommandEnd(final CommandResultDecoder result) {
            changed.forEach(reports -> reports.onCommandEnd(result));
            changed.clear();
        }
    }
}
