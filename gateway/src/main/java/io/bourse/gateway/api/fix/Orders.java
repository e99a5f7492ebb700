package io.bourse.gateway.api.fix;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.QuoteRequests;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OpenOrders;
import io.bourse.gateway.trading.orders.PastOrders;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.trading.reports.OrderChange;
import io.bourse.gateway.trading.reports.OrderReport;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.persistence.query.StoredOrders;
import io.bourse.wire.PackedAscii;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The open orders of an account and those that have ended lately, as the reports of a connection have left them. Others are
 * looked up in the engine or, if they have ended, in PostgreSQL.
 */
final class Orders {
    /** Maximum number of cached orders; dropped ones are looked up again. */
    private static final int KNOWN_MAX = 10_000;
    /** The same for open orders, which lose their references once they are dropped: an account's default limit. */
    static final int OPEN_MAX = 100_000;
    /** How long a message waits for its order, and how long messages do not wait after that was in vain. */
    private static final long LOOKUP_WAIT_MS = 700;
    private static final long LOOKUP_PAUSE_NS = TimeUnit.SECONDS.toNanos(30);

    private final Map<Long, FixOrder> known = new Newest<>(OPEN_MAX);
    private final Map<Long, FixOrder> ended = new Newest<>();
    /** The newest order that has had a ClOrdID. */
    private final Map<String, Long> entered = new Newest<>();
    private final Map<String, Long> replacements = new Newest<>();
    private final Set<String> rejected = Collections.newSetFromMap(new Newest<>());
    /** The lists that were entered on this connection, by ListID. */
    private final Map<String, FixList> lists = new Newest<>();
    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final StoredOrders storedOrders;
    private final Workers workers;
    private final Executor executor;
    private final long accountId;
    private volatile long lookupsResumeNs = System.nanoTime();

    /** Used only on the thread of the executor. */
    Orders(
        final ClusterRequests cluster, final Catalogue catalogue, final StoredOrders storedOrders, final Workers workers,
        final long accountId, final Executor executor) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.storedOrders = storedOrders;
        this.workers = workers;
        this.accountId = accountId;
        this.executor = executor;
    }

    /** The number of the account's newest report in the engine. */
    CompletableFuture<Long> newestReport() {
        return cluster.openOrders(accountId, 0, Long.MAX_VALUE - 1).thenApply(page -> {
            RequestErrors.requireOk(page.code());
            return page.reportNumber();
        });
    }

    /** The order of a report, as it was before that. The catalogue must have its instrument. */
    FixOrder of(final OrderReport report) {
        if (report.change() instanceof OrderChange.Accepted) {
            onEnter(report.order().clientOrderId());
            put(report.order());
        } else if (!isKnownAs(report.before())) {
            put(report.before());
        }
        return known.get(report.order().orderId());
    }

    /** A known order is in a later state when reports are read again. */
    private boolean isKnownAs(final OrderState state) {
        final FixOrder order = known.get(state.orderId());
        return order != null && order.state == state;
    }

    /** Adds an order, if the catalogue has its instrument. One whose reports are read again keeps its references. */
    void put(final OrderState state) {
        final Instrument instrument = catalogue.instrument(state.instrumentId());
        if (instrument == null) {
            return;
        }
        final FixOrder order = new FixOrder(state, instrument);
        final FixOrder later = reported(order.orderId, "");
        if (later != null) {
            order.references = later.references;
            known.remove(order.orderId);
        }
        known.put(order.orderId, order);
        entered.put(order.clientOrderId, order.orderId);
    }

    /** The ClOrdID belongs to a new order from now on. */
    void onEnter(final String clientOrderId) {
        replacements.remove(clientOrderId);
        entered.remove(clientOrderId);
    }

    void onRenamed(final FixOrder order, final String clientOrderId) {
        order.clientOrderId = clientOrderId;
        entered.put(clientOrderId, order.orderId);
    }

    void onEnded(final FixOrder order) {
        known.remove(order.orderId);
        if (!order.state.isImplied()) {
            ended.put(order.orderId, order);
        }
    }

    void onRejected(final String clientOrderId) {
        if (clientOrderId.length() <= PackedAscii.CLIENT_ORDER_ID_MAX_LENGTH) {
            rejected.add(clientOrderId);
        }
    }

    void onListEntered(final FixList list) {
        lists.put(list.listId(), list);
    }

    /** Reports are read again, which creates new states of the orders. The lists would keep the old ones. */
    void forgetLists() {
        lists.clear();
    }

    /** The newest list with a ListID that was entered on this connection; null for none. */
    FixList enteredList(final String listId) {
        return lists.get(listId);
    }

    /** An order by order id, or if that is 0 by ClOrdID, in its state after the reports that were sent; null if not cached. */
    FixOrder reported(final long orderId, final String clientOrderId) {
        final long id = orderId == 0 ? entered.getOrDefault(clientOrderId, 0L) : orderId;
        final FixOrder open = known.get(id);
        return open != null ? open : ended.get(id);
    }

    /** An order that was read from the engine, or its later state if that has been reported since. */
    FixOrder newest(final FixOrder read) {
        final FixOrder reported = reported(read.orderId, "");
        return reported != null && reported.state.isNewerThan(read.state) ? reported : read;
    }

    /** Whether it is worth waiting for {@link #findSoon}. */
    boolean mayFind(final long orderId, final String clientOrderId) {
        final boolean wasRejected = orderId == 0 && rejected.contains(clientOrderId);
        return !wasRejected && System.nanoTime() - lookupsResumeNs >= 0;
    }

    /** Like {@link #find}, but null if it is not found soon. Never fails. */
    CompletableFuture<FixOrder> findSoon(final long orderId, final String clientOrderId) {
        if (!mayFind(orderId, clientOrderId)) {
            return CompletableFuture.completedFuture(null);
        }
        return find(orderId, clientOrderId).orTimeout(LOOKUP_WAIT_MS, TimeUnit.MILLISECONDS).exceptionally(failure -> {
            lookupsResumeNs = System.nanoTime() + LOOKUP_PAUSE_NS;
            return null;
        });
    }

    /** Maps the ClOrdID of a replacement to its order. The engine knows only the first and the present one. */
    void onReplace(final String clientOrderId, final long orderId) {
        replacements.put(clientOrderId, orderId);
    }

    void onReplaceRefused(final String clientOrderId, final long orderId) {
        replacements.remove(clientOrderId, orderId);
    }

    /** Order id of an order that was replaced, by any of its ClOrdIDs; 0 if there is none. */
    long replaced(final String clientOrderId) {
        return replacements.getOrDefault(clientOrderId, 0L);
    }

    /** Finds an order by order id, or if that is 0 by its first or present ClOrdID. Null if there is none. */
    CompletableFuture<FixOrder> find(final long orderId, final String clientOrderId) {
        return query(orderId, clientOrderId).thenComposeAsync(page -> {
            if (!page.orders().isEmpty()) {
                return open(page);
            }
            final FixOrder reported = reported(orderId, clientOrderId);
            if (reported != null && reported.hasEnded()) {
                return CompletableFuture.completedFuture(reported);
            }
            return workers.submit(() -> {
                ReadYourWrites.await(storedOrders, page.eventSequence());
                return PastOrders.find(storedOrders, accountId, orderId, clientOrderId);
            }).thenCompose(this::past);
        }, executor);
    }

    /** The same without PostgreSQL: null also if the order has ended. An order id never becomes open again. */
    CompletableFuture<FixOrder> findOpen(final long orderId, final String clientOrderId) {
        final FixOrder order = known.get(orderId);
        if (order != null || ended.containsKey(orderId)) {
            return CompletableFuture.completedFuture(order);
        }
        return query(orderId, clientOrderId)
            .thenCompose(page -> page.orders().isEmpty() ? CompletableFuture.completedFuture(null) : open(page));
    }

    private CompletableFuture<OrderPage> query(final long orderId, final String clientOrderId) {
        return cluster.openOrder(accountId, orderId, orderId == 0 ? clientOrderId : "");
    }

    /** Prefers the cached state, so that a response agrees with the reports that the client has. */
    private CompletableFuture<FixOrder> open(final OrderPage page) {
        final OpenOrder open = page.orders().getFirst();
        return catalogue.awaited(open.instrumentId()).thenApplyAsync(instrument ->
            Objects.requireNonNullElseGet(reported(open.orderId(), ""),
                () -> new FixOrder(OrderState.of(open, page.reportNumber()), instrument)), executor);
    }

    /** The open orders that are quotes of a client session, in one instrument or for 0 in all. */
    CompletableFuture<List<OpenOrder>> findQuotes(final int sessionId, final int instrumentId) {
        final List<OpenOrder> sides = new ArrayList<>();
        final QuoteRequests requests = new QuoteRequests(cluster);
        return OpenOrders.read(after -> requests.quotes(accountId, instrumentId, after), 0, page -> sides.addAll(page.orders()))
            .thenApply(last -> sides.stream().filter(it -> it.quoteSetId() != 0 && it.terms().sessionId() == sessionId).toList());
    }

    /** Finds the newest list with a ListID; null if there is none. Only PostgreSQL has these ids. */
    CompletableFuture<FixList> findList(final String listId) {
        // The response to any query says which events PostgreSQL must have.
        return cluster.balances(accountId).thenCompose(now -> workers.submit(() -> {
            ReadYourWrites.await(storedOrders, now.eventSequence());
            return storedOrders.list(accountId, 0, listId).orElse(null);
        })).thenCompose(list -> list == null ? CompletableFuture.completedFuture(null)
            : catalogue.awaited(list.instrumentId()).thenApply(instrument -> new FixList(list.orderListId(), listId,
                list.orders().stream().map(row -> new FixOrder(OrderState.of(row), instrument)).toList())));
    }

    private CompletableFuture<FixOrder> past(final Optional<OrderRow> found) {
        return found.map(row -> catalogue.awaited(row.instrumentId())
            .thenApply(instrument -> new FixOrder(OrderState.of(row), instrument)))
            .orElse(CompletableFuture.completedFuture(null));
    }

    /** Drops the oldest entry when there are too many. */
    private static final class Newest<K, V> extends LinkedHashMap<K, V> {
        private static final long serialVersionUID = 1L;

        private final int sizeMax;

        private Newest() {
            this(KNOWN_MAX);
        }

        private Newest(final int sizeMax) {
            this.sizeMax = sizeMax;
        }

        @Override
        protected boolean removeEldestEntry(final Map.Entry<K, V> eldest) {
            return size() > sizeMax;
        }
    }
}
