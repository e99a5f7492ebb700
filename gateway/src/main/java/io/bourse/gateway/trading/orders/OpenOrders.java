package io.bourse.gateway.trading.orders;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.gateway.transport.request.RequestErrors;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** Reads the open orders of an account, which the cluster returns in pages. Instrument 0 stands for all instruments. */
public final class OpenOrders {
    private OpenOrders() {
    }

    /** All open orders, in order of id. */
    public static CompletableFuture<List<OpenOrder>> all(
        final ClusterRequests cluster, final long accountId, final int instrumentId) {
        final List<OpenOrder> orders = new ArrayList<>();
        return read(cluster, accountId, instrumentId, 0, page -> orders.addAll(page.orders())).thenApply(last -> orders);
    }

    /** Passes page after page to a reader, for as long as it returns true. Completes with the last page that it got. */
    public static CompletableFuture<OrderPage> read(
        final ClusterRequests cluster, final long accountId, final int instrumentId, final long afterOrderId,
        final Predicate<OrderPage> reader) {
        return read(after -> cluster.openOrders(accountId, instrumentId, after), afterOrderId, reader);
    }

    /** The same for any query of the page after an order id. */
    public static CompletableFuture<OrderPage> read(
        final LongFunction<CompletableFuture<OrderPage>> query, final long afterOrderId, final Predicate<OrderPage> reader) {
        return query.apply(afterOrderId).thenCompose(page -> {
            RequestErrors.requireOk(page.code());
            return reader.test(page) && page.more() ?
                read(query, page.orders().getLast().orderId(), reader) : CompletableFuture.completedFuture(page);
        });
    }
}
