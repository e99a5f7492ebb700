package io.bourse.gateway.api.rest;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.OrderResult;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OrderEntry;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.OrderListType;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.TRADE;
import static io.bourse.gateway.transport.request.RequestErrors.awaitOk;

/** Orders that depend on each other, entered by one request. */
public final class OrderListResource {
    private static final String PATH = "/api/v1/order/list";

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final OrderEntry orderEntry;

    public OrderListResource(final ClusterRequests cluster, final Catalogue catalogue, final OrderEntry orderEntry) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.orderEntry = orderEntry;
    }

    public List<Route> routes() {
        return List.of(
            Route.post(PATH, TRADE, one(Entered.class, this::create), Field.text("market"), Field.text("list_type"),
            Field.text("client_list_id"),
                OrderFields.LIST, Route.FIRST_SENT)
                .failing("Failed to Create Order List"),
            Route.delete(PATH, TRADE, one(Cancelled.class, this::cancel), Field.id("order_list_id")).optionalBody()
                .failing("Failed to Cancel Order List"));
    }

    private Entered create(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final OrderListType type = type(parameters.required("list_type"));
        final String clientListId = parameters.text("client_list_id");
        OrderForm.checkClientOrderId(clientListId);
        final List<Parameters> orders = parameters.objects("orders");
        final int count = type == OrderListType.OTOCO ? 3 : 2;
        if (orders.size() != count) {
            throw TradingCode.INVALID_ORDER_LIST.error("The list_type " + type + " requires " + count + " orders.");
        }
        final Instrument instrument = catalogue.instrument(parameters.required("market"));
        final List<OrderForm> forms = orders.stream().map(order -> OrderFields.read(order, instrument)).toList();
        final OrderEntry.EnteredList list =
            orderEntry.list(call.principal().accountId(), type, clientListId, forms);
        return entered(type, list.clientListId(), list.forms(), list.first());
    }

    private static OrderListType type(final String text) {
        return switch (text) {
            case "OCO" -> OrderListType.OCO;
            case "OTO" -> OrderListType.OTO;
            case "OTOCO" -> OrderListType.OTOCO;
            default -> throw TradingCode.INVALID_ORDER_LIST.error("The list_type must be OCO, OTO or OTOCO.");
        };
    }

    /** The orders have consecutive ids; the first order has the highest. */
    private static Entered entered(
        final OrderListType type, final String clientListId, final List<OrderForm> forms, final OrderResult result) {
        final List<Listed> orders = new ArrayList<>();
        for (int i = 0; i < forms.size(); i++) {
            final OrderForm form = forms.get(i);
            final OrderState order = OrderState.entered(form, i == 0 ? result : result.listed(i, form.order().quantityLots()));
            orders.add(new Listed(Long.toString(order.orderId()), order.clientOrderId().isEmpty() ? null : order.clientOrderId(),
                order.side().name(), order.terms().type().name(), order.status().name(),
                form.instrument().quantityText(order.executedLots()), form.instrument().quoteText(order.executedQuote())));
        }
        return new Entered("Created Order List", Long.toString(result.listedOrderId(forms.size() - 1)), clientListId,
            type.name(),
            forms.getFirst().instrument().symbol(), orders, TimeUnit.NANOSECONDS.toMillis(result.timestampNs()));
    }

    private Cancelled cancel(final HttpCall call) {
        call.parameters().required("order_list_id");
        final long orderListId = OrdersResource.id(call, "order_list_id", 0);
        final Outcome outcome = awaitOk(cluster.cancelOrderList(call.principal().accountId(), orderListId));
        return new Cancelled("Cancelled Order List", Long.toString(orderListId), outcome.cancelledCount());
    }

    record Entered(
        String status, String orderListId, @OrNull String clientListId, String listType, String market, List<Listed> orders,
        long timestamp) {
    }

    record Listed(
        String orderId, @OrNull String clientOrderId, String side, String orderType, String orderStatus, String executedQuantity,
        String executedQuoteQuantity) {
    }

    record Cancelled(String status, String orderListId, long count) {
    }
}
