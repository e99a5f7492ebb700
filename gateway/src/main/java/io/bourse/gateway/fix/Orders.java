package io.bourse.gateway.fix;

import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.gateway.core.OpenOrders;
import io.bourse.gateway.core.ReadYourWrites;
import io.bourse.gateway.core.Services;
import io.bourse.persistence.query.History.OrderRow;
import io.bourse.wire.PackedAscii;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Cache of an account's newest orders. Others are looked up in the engine or, if they have ended, in PostgreSQL. */
final class Orders {
    /** Maximum number of cached orders; dropped ones are looked up again. */
    private static final int KNOWN_MAX = 10_000;
    /** How long reports wait for the order of a refused cancel, and how long they do not after that was in vain. */
    private static final long REJECT_WAIT_MS = 1_000;
    private static final long REJECT_PAUSE_NS = TimeUnit.SECONDS.toNanos(30);

    private final Map<Long, FixOrder> known = new Newest<>();
    private final Map<Long, FixOrder> ended = new Newest<>();
    /** The newest order that has had a ClOrdID. */
    private final Map<String, Long> entered = new Newest<>();
    private final Map<String, Long> replacements = new Newest<>();
    private final Set<String> rejected = Collections.newSetFromMap(new Newest<>());
    private final Services services;
    private final Executor executor;
    private final long accountId;
    private volatile long lookupsResumeNs = System.nanoTime();

    /** Used only on the thread of the executor. */
    Orders(final Services services, final long accountId, final Executor executor) {
        this.services = services;
        this.accountId = accountId;
        this.executor = executor;
    }

    /** A cached order; null if it has to be looked up. */
    FixOrder known(final long orderId) {
        return known.get(orderId);
    }

    void add(final FixOrder order) {
        onEnter(order.clientOrderId);
        known.put(order.orderId, order);
        entered.put(order.clientOrderId, order.orderId);
    }

    /** The ClOrdID belongs to a new order from now on. */
    void onEnter(final String clientOrderId) {
        replacements.remove(clientOrderId);
    }

    void onRenamed(final FixOrder order, final String clientOrderId) {
        order.clientOrderId = clientOrderId;
        entered.put(clientOrderId, order.orderId);
    }

    void onEnded(final FixOrder order) {
        known.remove(order.orderId);
        ended.put(order.orderId, order);
    }

    void onRejected(final String clientOrderId) {
        if (clientOrderId.length() <= PackedAscii.CLIENT_ORDER_ID_MAX_LENGTH) {
            rejected.add(clientOrderId);
        }
    }

    /** The order of a refused cancel or replace; null if it is not found at once, because later reports wait. Never fails. */
    CompletableFuture<FixOrder> findForReject(final long orderId, final String clientOrderId) {
        final long id = orderId == 0 ? entered.getOrDefault(clientOrderId, 0L) : orderId;
        final FixOrder order = known.getOrDefault(id, ended.get(id));
        if (order != null || id == 0 && rejected.contains(clientOrderId) || System.nanoTime() - lookupsResumeNs < 0) {
            return CompletableFuture.completedFuture(order);
        }
        return CompletableFuture.completedFuture(id).thenCompose(each -> find(each, clientOrderId))
            .orTimeout(REJECT_WAIT_MS, TimeUnit.MILLISECONDS).exceptionally(failure -> {
                lookupsResumeNs = System.nanoTime() + REJECT_PAUSE_NS;
                return null;
            });
    }

    /** Like {@link #find}, but prefers the state after the reports that were sent, which needs no lookup. */
    CompletableFuture<FixOrder> findReported(final long orderId, final String clientOrderId) {
        final long id = orderId == 0 ? entered.getOrDefault(clientOrderId, 0L) : orderId;
        return ended.containsKey(id) ? CompletableFuture.completedFuture(ended.get(id)) : find(id, clientOrderId);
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
        final FixOrder order = known.get(orderId);
        if (order != null) {
            return CompletableFuture.completedFuture(order);
        }
        return services.cluster().openOrder(accountId, orderId, orderId == 0 ? clientOrderId : "").thenCompose(page -> {
            if (!page.orders().isEmpty()) {
                final OpenOrder open = page.orders().getFirst();
                return services.catalogue().awaited(open.instrumentId())
                    .thenApply(instrument -> FixOrder.of(open, instrument, page.reportNumber()));
            }
            return services.workers().submit(() -> {
                ReadYourWrites.await(services.history(), page.eventSequence());
                return services.history().orders().find(accountId, orderId, clientOrderId);
            }).thenCompose(this::past);
        }).thenApplyAsync(found -> {
            if (found != null) {
                // A concurrent search may have finished earlier, and its order may include later trades.
                known.putIfAbsent(found.orderId, found);
                return known.get(found.orderId);
            }
            return null;
        }, executor);
    }

    /** The open orders that are quotes of a client session. */
    CompletableFuture<List<OpenOrder>> findQuotes(final int sessionId) {
        return OpenOrders.all(services.cluster(), accountId, 0).thenApply(orders ->
            orders.stream().filter(it -> it.quoteSetId() != 0 && it.terms().sessionId() == sessionId).toList());
    }

    /** Finds the newest list with a ListID; null if there is none. Only PostgreSQL has these ids. */
    CompletableFuture<FixList> findList(final String listId) {
        // The answer to any query says which events PostgreSQL must have.
        return services.cluster().balances(accountId).thenCompose(now -> services.workers().submit(() -> {
            ReadYourWrites.await(services.history(), now.eventSequence());
            return services.history().orders().list(accountId, 0, listId).orElse(null);
        })).thenCompose(list -> list == null ? CompletableFuture.completedFuture(null)
            : services.catalogue().awaited(list.instrumentId()).thenApply(instrument -> new FixList(
                list.orderListId(), listId, list.orders().stream().map(row -> FixOrder.of(row, instrument)).toList())));
    }

    private CompletableFuture<FixOrder> past(final Optional<OrderRow> found) {
        return found.map(row -> services.catalogue().awaited(row.instrumentId())
            .thenApply(instrument -> FixOrder.of(row, instrument))).orElse(CompletableFuture.completedFuture(null));
    }

    /** Drops the oldest entry when there are too many. */
    private static final class Newest<K, V> extends LinkedHashMap<K, V> {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(final Map.Entry<K, V> eldest) {
            return size() > KNOWN_MAX;
        }
    }
}
