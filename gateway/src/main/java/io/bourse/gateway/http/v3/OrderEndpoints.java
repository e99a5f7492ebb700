package io.bourse.gateway.http.v3;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.http.Field;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpError;
import io.bourse.gateway.http.HttpErrors;
import io.bourse.gateway.http.Json;
import io.bourse.gateway.http.OrderCounts;
import io.bourse.gateway.http.Parameters;
import io.bourse.gateway.http.v1.InstrumentLookup;
import io.bourse.gateway.http.v1.OrderEntry;
import io.bourse.gateway.http.v1.OrderForm;
import io.bourse.gateway.http.v1.ReadYourWrites;
import io.bourse.gateway.http.v1.Services;
import io.bourse.gateway.http.v3.CompatibleApi.Endpoint;
import io.bourse.gateway.users.Users.Scope;
import io.bourse.persistence.query.History;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

import static io.bourse.gateway.http.HttpErrors.awaitOk;

/** Orders and own trades. */
final class OrderEndpoints {
    private static final int GENERATED_ID_BYTES = 15;
    private static final SecureRandom RANDOM = new SecureRandom();
    /** Parameters of an order in this API, and the fields of {@code /api/v1} that they correspond to. */
    static final Map<String, Field> TERMS = Map.ofEntries(
        Map.entry("type", Field.text("type")), Map.entry("timeInForce", Field.text("time_in_force")),
        Map.entry("quantity", Field.decimal("quantity")), Map.entry("quoteOrderQty", Field.decimal("quote_quantity")),
        Map.entry("price", Field.decimal("price")), Map.entry("stopPrice", Field.decimal("stop_price")),
        Map.entry("trailingDelta", Field.integer("trailing_delta")), Map.entry("icebergQty", Field.decimal("display_quantity")),
        Map.entry("selfTradePreventionMode", Field.text("stp_mode")), Map.entry("pegPriceType", Field.text("pricing")),
        Map.entry("pegOffsetValue", Field.integer("peg_offset")));

    private final Services services;
    private final OrderCounts counts;

    OrderEndpoints(final Services services, final OrderCounts counts) {
        this.services = services;
        this.counts = counts;
    }

    void addTo(final Map<String, Endpoint> endpoints) {
        endpoints.put("POST /api/v3/order", new Endpoint(1, Scope.TRADE, call -> create(call, form(call))));
        endpoints.put("POST /api/v3/order/test", new Endpoint(1, Scope.TRADE, call -> {
            final Instrument instrument = form(call).instrument();
            return HttpAnswer.ok("true".equals(call.form().text("computeCommissionRates")) ?
                AccountEndpoints.commission(services, call, instrument, "ForOrder") : Map.of());
        }));
        endpoints.put("GET /api/v3/order", new Endpoint(4, Scope.READ, this::show));
        endpoints.put("DELETE /api/v3/order", new Endpoint(1, Scope.TRADE, this::cancel));
        endpoints.put("GET /api/v3/openOrders", new Endpoint(6, Scope.READ, this::open));
        endpoints.put("DELETE /api/v3/openOrders", new Endpoint(1, Scope.TRADE, this::cancelAll));
        endpoints.put("POST /api/v3/order/cancelReplace", new Endpoint(1, Scope.TRADE, this::cancelReplace));
        endpoints.put("PUT /api/v3/order/amend/keepPriority", new Endpoint(4, Scope.TRADE, this::amend));
        endpoints.put("GET /api/v3/rateLimit/order", new Endpoint(40, Scope.READ, call ->
            HttpAnswer.ok(counts.limits(call.principal().user().masterAccountId()))));
    }

    private Instrument instrument(final Call call) {
        return services.catalogue().instrument(call.form().required("symbol"));
    }

    private OrderForm form(final Call call) {
        final Map<Field, String> terms = new LinkedHashMap<>();
        TERMS.forEach((name, field) -> {
            if (call.form().text(name) != null) {
                terms.put(field, call.form().text(name));
            }
        });
        if (call.form().text("pegOffsetType") != null && !"PRICE_LEVEL".equals(call.form().text("pegOffsetType"))) {
            throw HttpError.badRequest("BAD_NUMBER", "Illegal characters found in parameter 'pegOffsetType'.");
        }
        call.form().required("type");
        final Side side = OrderForm.side(call.form().required("side"));
        final String clientOrderId = call.form().text("newClientOrderId");
        final Instrument instrument = instrument(call);
        return OrderForm.of(Parameters.of(terms), instrument, side, clientOrderId == null ? generatedId() : clientOrderId);
    }

    /** Generates an id for an order or list without a client's id. */
    static String generatedId() {
        final byte[] bytes = new byte[GENERATED_ID_BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private HttpAnswer create(final Call call, final OrderForm form) {
        counts.add(call.principal().user().masterAccountId(), 1);
        final Outcome outcome = awaitOk(new OrderEntry(services, call.accountId()).order(form));
        return counts.tell(HttpAnswer.ok(
            OrderTexts.created(call.form().text("newOrderRespType"), form, outcome)), call.principal().user().masterAccountId());
    }

    private HttpAnswer show(final Call call) {
        final long orderId = orderId(call);
        final String clientOrderId = clientOrderId(call, orderId);
        final Instrument instrument = instrument(call);
        final OrderPage page = services.cluster().openOrder(call.accountId(), orderId, clientOrderId).join();
        final History.OrderRow row;
        if (page.orders().isEmpty()) {
            ReadYourWrites.await(services.history(), page.eventSequence());
            row = services.history().orders().find(call.accountId(), orderId, clientOrderId).orElseThrow(OrderEndpoints::unknown);
        } else {
            row = OrderTexts.row(call.accountId(), page.orders().getFirst());
        }
        checkMarket(instrument, row.instrumentId());
        return HttpAnswer.ok(OrderTexts.order(instrument, row));
    }

    private HttpAnswer cancel(final Call call) {
        final long orderId = orderId(call);
        final String clientOrderId = clientOrderId(call, orderId);
        final Instrument instrument = instrument(call);
        return cancel(call, instrument, orderId, clientOrderId);
    }

    /** Cancels an order. It is looked up first, because the answer contains its terms. */
    private HttpAnswer cancel(final Call call, final Instrument instrument, final long orderId, final String clientOrderId) {
        final OpenOrder order = openOrder(call, instrument, orderId, clientOrderId);
        final String restriction = call.form().text("cancelRestrictions");
        if (restriction != null && !restriction.equals(order.executedLots() == 0 ? "ONLY_NEW" : "ONLY_PARTIALLY_FILLED")) {
            throw restricted();
        }
        final Outcome outcome = awaitOk(services.cluster().cancelOrder(call.accountId(), order.orderId(), ""));
        return HttpAnswer.ok(
            OrderTexts.cancelled(instrument, order, outcome.executedLots(), outcome.executedQuote()));
    }

    private OpenOrder openOrder(final Call call, final Instrument instrument, final long orderId, final String clientOrderId) {
        final OrderPage page = services.cluster().openOrder(call.accountId(), orderId, clientOrderId).join();
        if (page.orders().isEmpty()) {
            throw unknown();
        }
        checkMarket(instrument, page.orders().getFirst().instrumentId());
        return page.orders().getFirst();
    }

    /** Cancels an order and then enters another. With ALLOW_FAILURE the new order is entered even if the cancel fails. */
    private HttpAnswer cancelReplace(final Call call) {
        final boolean goesOn = switch (call.form().required("cancelReplaceMode")) {
            case "STOP_ON_FAILURE" -> false;
            case "ALLOW_FAILURE" -> true;
            default -> throw HttpError.badRequest("BAD_NUMBER", "Illegal characters found in parameter 'cancelReplaceMode'.");
        };
        final long orderId = orderId(call, "cancelOrderId", "cancelOrigClientOrderId");
        final String clientOrderId = clientOrderId(call, orderId, "cancelOrigClientOrderId");
        final OrderForm form = form(call);
        if (!goesOn && "ONLY_NEW".equals(call.form().text("cancelRestrictions"))) {
            for (final OpenOrder order : services.cluster().openOrder(call.accountId(), orderId, clientOrderId).join().orders()) {
                if (order.instrumentId() == form.instrument().instrumentId() && order.side() == form.side() &&
                    order.orderListId() == 0) {
                    return replaceUnfilled(call, order, form);
                }
            }
        }
        final HttpAnswer cancelled = attempt(() -> cancel(call, form.instrument(), orderId, clientOrderId));
        return replaced(cancelled, cancelled.status() == 200 || goesOn ? attempt(() -> create(call, form)) : null);
    }

    /** One command, so that no fill can come between the check and the cancel. */
    private HttpAnswer replaceUnfilled(final Call call, final OpenOrder order, final OrderForm form) {
        counts.add(call.principal().user().masterAccountId(), 1);
        final Outcome outcome = new OrderEntry(services, call.accountId()).replace(order.orderId(), "", order.orderId(),
            ClusterRequests.REPLACE_CANCEL_REGARDLESS | ClusterRequests.REPLACE_ONLY_UNFILLED, form);
        if (!outcome.isOk() && outcome.count() == 0) {
            return replaced(CompatibleApi.errorAnswer(
                outcome.code() == ResultCode.ORDER_ALREADY_TRADED ? restricted() : HttpErrors.of(outcome.code())), null);
        }
        return replaced(HttpAnswer.ok(OrderTexts.cancelled(form.instrument(), order, 0, 0)), attempt(() -> {
            HttpErrors.requireOk(outcome.code());
            return HttpAnswer.ok(OrderTexts.created(call.form().text("newOrderRespType"), form, outcome));
        }));
    }

    private static HttpError restricted() {
        return HttpError.conflict("CANCEL_RESTRICTED", "Order was not canceled due to cancel restrictions.");
    }

    private static HttpAnswer attempt(final Supplier<HttpAnswer> step) {
        try {
            return step.get();
        } catch (final HttpError | CompletionException failure) {
            return CompatibleApi.errorAnswer(failure);
        }
    }

    private static HttpAnswer replaced(final HttpAnswer cancelled, final HttpAnswer created) {
        final Map<String, Object> data = Json.object(
            "cancelResult", result(cancelled), "newOrderResult", result(created),
            "cancelResponse", cancelled.json(), "newOrderResponse", created == null ? null : created.json());
        final boolean isCancelled = cancelled.status() == 200;
        final boolean isCreated = created != null && created.status() == 200;
        if (isCancelled && isCreated) {
            return HttpAnswer.ok(data);
        }
        return isCancelled || isCreated ?
            HttpAnswer.json(409, Json.object("code", -2021, "msg", "Order cancel-replace partially failed.", "data", data)) :
            HttpAnswer.json(400, Json.object("code", -2022, "msg", "Order cancel-replace failed.", "data", data));
    }

    private static String result(final HttpAnswer answer) {
        return answer == null ? "NOT_ATTEMPTED" : answer.status() == 200 ? "SUCCESS" : "FAILURE";
    }

    /** Reduces the quantity of an order, which keeps its place in the queue and its client order id. */
    private HttpAnswer amend(final Call call) {
        final long orderId = orderId(call);
        final String clientOrderId = clientOrderId(call, orderId);
        call.form().required("newQty");
        final Instrument instrument = instrument(call);
        final OpenOrder order = openOrder(call, instrument, orderId, clientOrderId);
        final long lots = OrderForm.quantity(
            Parameters.of(Map.of(Field.decimal("quantity"), call.form().text("newQty"))), instrument);
        if (lots >= order.terms().quantityLots()) {
            throw HttpError.conflict("NOT_LOWER",
                "The requested amendment does not reduce the quantity of the order.");
        }
        final Outcome outcome = awaitOk(services.cluster()
            .amendOrder(call.accountId(), order.orderId(), "", order.terms().priceTicks(), lots));
        return HttpAnswer.ok(OrderTexts.amended(instrument, order, lots, outcome));
    }

    private HttpAnswer open(final Call call) {
        final int instrumentId = call.form().text("symbol") == null ? 0 : instrument(call).instrumentId();
        return HttpAnswer.ok(openOrders(services, call, instrumentId).stream().map(order -> OrderTexts.order(
            InstrumentLookup.required(services.catalogue(), order.instrumentId()), OrderTexts.row(call.accountId(), order)))
            .toList());
    }

    /** All open orders of an account; {@code instrumentId} 0 for all instruments. */
    static List<OpenOrder> openOrders(final Services services, final Call call, final int instrumentId) {
        final List<OpenOrder> orders = new ArrayList<>();
        OrderPage page;
        do {
            page = services.cluster()
                .openOrders(call.accountId(), instrumentId, orders.isEmpty() ? 0 : orders.getLast().orderId()).join();
            HttpErrors.requireOk(page.code());
            orders.addAll(page.orders());
        } while (page.more());
        return orders;
    }

    private HttpAnswer cancelAll(final Call call) {
        final Instrument instrument = instrument(call);
        final List<OpenOrder> orders = openOrders(services, call, instrument.instrumentId());
        if (orders.isEmpty()) {
            throw unknown();
        }
        awaitOk(services.cluster().cancelAll(call.accountId(), instrument.instrumentId(), null, 0));
        return HttpAnswer.ok(orders.stream().map(order ->
            OrderTexts.cancelled(instrument, order, order.executedLots(), order.executedQuote())).toList());
    }

    private static long orderId(final Call call) {
        return orderId(call, "orderId", "origClientOrderId");
    }

    /** The order id; 0 if the order is identified by its client order id. */
    private static long orderId(final Call call, final String name, final String clientName) {
        if (call.form().text(name) == null && call.form().text(clientName) == null) {
            throw HttpError.badRequest("MISSING_FIELD",
                "Param '" + clientName + "' or '" + name + "' must be sent, but both were empty/null!");
        }
        final long orderId = call.form().number(name, 0);
        if (call.form().text(name) != null && orderId == 0) {
            throw unknown();
        }
        return orderId;
    }

    private static String clientOrderId(final Call call, final long orderId) {
        return clientOrderId(call, orderId, "origClientOrderId");
    }

    private static String clientOrderId(final Call call, final long orderId, final String name) {
        final String clientOrderId = orderId == 0 ? call.form().text(name) : "";
        if (orderId == 0) {
            OrderForm.checkClientOrderId(clientOrderId);
        }
        return clientOrderId;
    }

    private static void checkMarket(final Instrument instrument, final int instrumentId) {
        if (instrument.instrumentId() != instrumentId) {
            throw unknown();
        }
    }

    static HttpError unknown() {
        return HttpError.notFound("UNKNOWN_ORDER", "There is no such order.");
    }
}
