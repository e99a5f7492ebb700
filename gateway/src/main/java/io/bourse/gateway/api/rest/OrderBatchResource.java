package io.bourse.gateway.api.rest;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.gateway.api.rest.OrderResource.Sent;
import io.bourse.gateway.api.rest.OrderResponses.Refused;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OrderEntry;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.TRADE;

/** Several orders, amends or cancels in one request. They are executed in order, and each has its own result. */
public final class OrderBatchResource {
    /** Maximum number of orders, amends or cancels in one request. */
    private static final int ORDERS_MAX = 100;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final OrderEntry orderEntry;

    public OrderBatchResource(final ClusterRequests cluster, final Catalogue catalogue, final OrderEntry orderEntry) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.orderEntry = orderEntry;
    }

    public List<Route> routes() {
        return List.of(
            Route.post("/api/v1/orders", TRADE, one(EnteredOrders.class, this::create), Field.text("market"), OrderFields.LIST,
            Route.FIRST_SENT)
                .failing("Failed to Create Orders"),
            Route.put("/api/v1/orders", TRADE, one(AmendedOrders.class, this::amend), Field.objects("orders",
                Field.id("order_id"), Field.text("client_order_id"), Field.decimal("price"), Field.decimal("quantity")))
                .failing("Failed to Amend Orders"),
            Route.post("/api/v1/orders/cancel", TRADE, one(CancelledOrders.class, this::cancel),
                Field.objects("orders", Field.id("order_id"), Field.text("client_order_id"))).failing("Failed to Cancel Orders"));
    }

    private EnteredOrders create(final HttpCall call) {
        final List<Parameters> orders = orders(call);
        final Instrument instrument = catalogue.instrument(call.parameters().required("market"));
        return new EnteredOrders(each(orders, error -> Refused.of("Failed to Create Order", error),
            order -> OrderResource.enter(orderEntry, call, instrument, order)));
    }

    /** Looks all orders up at once, because their markets define the units. Then it sends all amends at once. */
    private AmendedOrders amend(final HttpCall call) {
        final List<Parameters> amends = orders(call);
        final Map<Parameters, Sent<OpenOrder>> lookups = new IdentityHashMap<>();
        amends.forEach(amend -> lookups.put(amend, lookUp(call, amend)));
        return new AmendedOrders(each(amends, error -> Refused.of("Failed to Amend Order", error), amend -> {
            final OpenOrder order = lookups.get(amend).await();
            final Instrument instrument = catalogue.requiredInstrument(order.instrumentId());
            return OrderResource.amend(cluster, call, amend, instrument, order.side(), new OrderId(order.orderId(), ""));
        }));
    }

    private Sent<OpenOrder> lookUp(final HttpCall call, final Parameters amend) {
        try {
            final OrderId id = OrderResource.amendedId(amend);
            final CompletableFuture<OrderPage> query =
                cluster.openOrder(call.principal().accountId(), id.orderId(), id.clientOrderId());
            return () -> query.join().orders().stream().findFirst().orElseThrow(OrderId::unknown);
        } catch (final RequestError malformed) {
            return () -> {
                throw malformed;
            };
        }
    }

    private CancelledOrders cancel(final HttpCall call) {
        return new CancelledOrders(each(orders(call), error -> Refused.of("Failed to Cancel Order", error),
            order -> OrderResource.cancel(cluster, catalogue, call, OrderId.of(order))));
    }

    private static List<Parameters> orders(final HttpCall call) {
        final List<Parameters> orders = call.parameters().objects("orders");
        if (orders.isEmpty() || orders.size() > ORDERS_MAX) {
            throw RequestCode.OUT_OF_RANGE.error("The field orders must have 1 to " + ORDERS_MAX + " entries.");
        }
        return orders;
    }

    /** Sends all of them before the first response arrives. */
    private static <A> List<A> each(
        final List<Parameters> orders, final Function<RequestError, A> refusal,
        final Function<Parameters, Sent<? extends A>> action) {
        final List<Sent<? extends A>> commands = new ArrayList<>();
        for (final Parameters order : orders) {
            try {
                commands.add(action.apply(order));
            } catch (final RequestError | CompletionException notSent) {
                commands.add(() -> refusal.apply(RequestErrors.of(notSent)));
            }
        }
        final List<A> responses = new ArrayList<>();
        for (final Sent<? extends A> command : commands) {
            try {
                responses.add(command.await());
            } catch (final RequestError | CompletionException failure) {
                responses.add(refusal.apply(RequestErrors.of(failure)));
            }
        }
        return responses;
    }

    record EnteredOrders(List<OrderResponses.OfEntry> orders) {
    }

    record AmendedOrders(List<OrderResponses.OfAmend> orders) {
    }

    record CancelledOrders(List<OrderResponses.OfCancel> orders) {
    }
}
