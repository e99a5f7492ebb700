package io.bourse.gateway.api.binance;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.trading.reports.AccountFeeds;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.persistence.query.StoredOrders;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The subscriptions to the user streams of the Binance API. A subscription does not wait for the open orders of a large account.
 * They are read beside it, for the sums of the futures stream and for their lists. Those are read from PostgreSQL, for which only
 * the message of a list's end waits.
 */
public final class AccountEvents {
    private static final int RETRY_MS = 1_000;

    private final Map<Long, AccountReports> reportsByAccountId = new ConcurrentHashMap<>();
    private final RequestIds cancelIds = new RequestIds();
    private final RequestIds modifyIds = new RequestIds();
    private final AccountFeeds feeds;
    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final StoredOrders storedOrders;
    private final Workers workers;

    /** Reads from the cluster and PostgreSQL, and formats numbers by the catalogue. */
    public AccountEvents(
        final AccountFeeds feeds, final ClusterRequests cluster, final Catalogue catalogue, final StoredOrders storedOrders,
        final Workers workers) {
        this.feeds = feeds;
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.storedOrders = storedOrders;
        this.workers = workers;
    }

    RequestIds cancelIds() {
        return cancelIds;
    }

    RequestIds modifyIds() {
        return modifyIds;
    }

    /** Adds a reader. Completes when the reader receives every event from now on. */
    CompletableFuture<Void> subscribe(final long accountId, final AccountReader reader) {
        final AccountReports reports = acquire(accountId);
        return load(reports).whenComplete((nothing, failure) -> {
            if (failure != null) {
                release(reports, reader);
            }
        }).thenRun(() -> add(reports, reader));
    }

    private synchronized AccountReports acquire(final long accountId) {
        final AccountReports reports =
            reportsByAccountId.computeIfAbsent(accountId, id -> new AccountReports(id, catalogue, cancelIds, modifyIds));
        if (reports.userCount == 0) {
            reports.feed = feeds.follow(accountId, reports);
        }
        reports.userCount++;
        return reports;
    }

    private synchronized CompletableFuture<Void> load(final AccountReports reports) {
        if (reports.beginning == null || reports.beginning.isCompletedExceptionally() || reports.hasMissedEvents) {
            reports.hasMissedEvents = false;
            reports.beginning = catalogue.whenRead()
                .thenCompose(read -> Futures.account(cluster, catalogue, reports.accountId, false))
                .thenCompose(account -> begin(reports, account));
        }
        return reports.beginning;
    }

    private CompletableFuture<Void> begin(final AccountReports reports, final FuturesAccount account) {
        reports.onBegun(account);
        loadOrders(reports);
        return reports.feed.loadIfFew();
    }

    private void loadOrders(final AccountReports reports) {
        reports.feed.load().whenComplete((nothing, failure) -> {
            if (failure == null) {
                onLoaded(reports);
            } else {
                retry(reports, () -> loadOrders(reports));
            }
        });
    }

    /** Tries again for as long as the account has readers. */
    private void retry(final AccountReports reports, final Runnable attempt) {
        if (reportsByAccountId.get(reports.accountId) == reports) {
            new CompletableFuture<Void>().completeOnTimeout(null, RETRY_MS, TimeUnit.MILLISECONDS).thenRun(attempt);
        }
    }

    private synchronized void release(final AccountReports reports, final AccountReader reader) {
        reports.readers.remove(reader);
        reports.userCount--;
        if (reports.userCount == 0) {
            reportsByAccountId.remove(reports.accountId);
            feeds.leave(reports.feed, reports);
        }
    }

    private void onLoaded(final AccountReports reports) {
        final List<Long> listIds = reports.onLoaded();
        if (!listIds.isEmpty()) {
            loadLists(reports, listIds, reports.feed.eventSequence());
        }
    }

    private void loadLists(final AccountReports reports, final List<Long> ids, final long eventSequence) {
        CompletableFuture.completedFuture(ids).thenCompose(wanted -> workers.submit(() -> {
            ReadYourWrites.await(storedOrders, eventSequence);
            return storedOrders.lists(reports.accountId, wanted);
        })).whenComplete((lists, failure) -> {
            if (failure == null) {
                reports.onEarlierLists(lists);
            } else {
                retry(reports, () -> loadLists(reports, ids, eventSequence));
            }
        });
    }

    private synchronized void add(final AccountReports reports, final AccountReader reader) {
        reader.onSubscribed(() -> release(reports, reader));
        reports.readers.add(reader);
    }
}
