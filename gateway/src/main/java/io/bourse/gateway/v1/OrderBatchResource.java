package io.bourse.gateway.v1;

import io.bourse.client.Instrument;
import io.bourse.gateway.core.OrderForm;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.Parameters;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.request.RequestErrors;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

import static io.bourse.gateway.identity.Access.TRADE;

/** Several orders or cancels in one request. They are executed in order, and each has its own result. */
final class OrderBatchResource {
    /** Maximum number of orders or cancels in one request. */
    private static final int ORDERS_MAX = 100;

    private final Services services;

    OrderBatchResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        return List.of(
            Route.post("/api/v1/orders", TRADE, this::create, Field.text("market"), OrderForm.LIST, Route.FIRST_SENT)
                .failing("Failed to Create Orders").answering(each(OrderResource.ENTERED)),
            Route.post("/api/v1/orders/cancel", TRADE, this::cancel,
                Field.objects("orders", Field.id("order_id"), Field.text("client_order_id"))).failing("Failed to Cancel Orders")
                .answering(each(OrderResource.CANCELLED)));
    }

    /** Each order has this answer, or an error in its place. */
    private static AnswerSchema each(final AnswerSchema answer) {
        return AnswerSchema.of().with("orders", answer.orError().as(AnswerSchema.Form.LIST));
    }

    private HttpAnswer create(final HttpCall call) {
        final List<Parameters> orders = orders(call);
        final Instrument instrument = services.catalogue().instrument(call.parameters().required("market"));
        return each(orders, "Failed to Create Order", order -> OrderResource.enter(services, call, instrument, order));
    }

    private HttpAnswer cancel(final HttpCall call) {
        return each(orders(call), "Failed to Cancel Order", order ->
            OrderResource.cancel(services, call, OrderId.of(order)));
    }

    private static List<Parameters> orders(final HttpCall call) {
        final List<Parameters> orders = call.parameters().objects("orders");
        if (orders.isEmpty() || orders.size() > ORDERS_MAX) {
            throw RequestError.badRequest("OUT_OF_RANGE", "The field orders must have 1 to " + ORDERS_MAX + " entries.");
        }
        return orders;
    }

    /** Sends all of them before the first answer arrives. */
    private static HttpAnswer each(
        final List<Parameters> orders, final String failureStatus,
        final Function<Parameters, OrderResource.Sent> action) {
        final List<OrderResource.Sent> commands = new ArrayList<>();
        for (final Parameters order : orders) {
            try {
                commands.add(action.apply(order));
            } catch (final RequestError malformed) {
                commands.add(() -> refusal(malformed, failureStatus));
            }
        }
        final List<Object> answers = new ArrayList<>();
        for (final OrderResource.Sent command : commands) {
            try {
                answers.add(command.await());
            } catch (final RequestError | CompletionException failure) {
                answers.add(refusal(RequestErrors.of(failure), failureStatus));
            }
        }
        return HttpAnswer.ok(Json.object("orders", answers));
    }

    private static Map<String, Object> refusal(final RequestError error, final String status) {
        return Json.object("status", status, "code", error.code(), "reason", error.getMessage());
    }
}
