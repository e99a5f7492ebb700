package io.bourse.gateway.v3;

import io.bourse.client.Instrument;
import io.bourse.client.InstrumentRule;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.NewOrder;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.core.OpenOrders;
import io.bourse.gateway.core.OrderEntry;
import io.bourse.gateway.core.OrderForm;
import io.bourse.gateway.core.ReadYourWrites;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.RateLimits;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.Parameters;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.request.RequestErrors;
import io.bourse.gateway.users.Users.Scope;
import io.bourse.gateway.v3.CompatibleApi.Endpoint;
import io.bourse.persistence.query.History;
import io.bourse.schema.OrderType;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import static io.bourse.gateway.request.RequestErrors.awaitOk;

/** Orders and own trades. */
final class OrderEndpoints {
    private static final List<OrderParameters> ONE = List.of(OrderParameters.SINGLE);

    private final Services services;
    private final RateLimits limits;

    OrderEndpoints(final Services services, final RateLimits limits) {
        this.services = services;
        this.limits = limits;
    }

    void addTo(final Map<String, Endpoint> endpoints) {
        endpoints.put("POST /api/v3/order", Endpoint.trading(1, OrderParameters.allowed(ONE), call -> create(call, form(call))));
        endpoints.put("POST /api/v3/order/test",
            Endpoint.trading(1, OrderParameters.allowed(ONE, "computeCommissionRates"), this::test));
        endpoints.put("GET /api/v3/order", new Endpoint(4, Scope.READ, this::show));
        // The client order id of a cancel names only the request.
        endpoints.put("DELETE /api/v3/order", Endpoint.trading(
            1, Set.of("symbol", "orderId", "origClientOrderId", "newClientOrderId", "cancelRestrictions"), this::cancel));
        endpoints.put("GET /api/v3/openOrders", new Endpoint(6, Scope.READ, this::open));
        endpoints.put("DELETE /api/v3/openOrders", Endpoint.trading(1, Set.of("symbol"), this::cancelAll));
        endpoints.put("POST /api/v3/order/cancelReplace", Endpoint.trading(1, OrderParameters.allowed(ONE, "cancelReplaceMode",
            "cancelOrderId", "cancelOrigClientOrderId", "cancelNewClientOrderId", "cancelRestrictions",
            "orderRateLimitExceededMode"), this::cancelReplace));
        endpoints.put("PUT /api/v3/order/amend/keepPriority", Endpoint.trading(
            4, Set.of("symbol", "orderId", "origClientOrderId", "newClientOrderId", "newQty"), this::amend));
        endpoints.put("GET /api/v3/rateLimit/order", new Endpoint(40, Scope.READ, call ->
            HttpAnswer.ok(LimitTexts.of(limits.withCounts(HttpAnswer.ok(List.of()), call.principal()).headers()))));
    }

    private Instrument instrument(final Call call) {
        return services.catalogue().instrument(call.form().required("symbol"));
    }

    private OrderForm form(final Call call) {
        call.form().required("type");
        call.form().required("side");
        return OrderParameters.SINGLE.read(call.form(), instrument(call));
    }

    /** Checks the filters of the market, as for an order; not the balance. */
    private HttpAnswer test(final Call call) {
        final OrderForm form = form(call);
        final Instrument instrument = form.instrument();
        final NewOrder order = form.order();
        final long priceTicks = order.priceTicks() == 0 ? order.stopPriceTicks() : order.priceTicks();
        final BigDecimal notional = form.side() == Side.BUY && order.quoteAmount() != 0 ?
            new BigDecimal(instrument.quoteText(order.quoteAmount())) :
            new BigDecimal(instrument.priceText(priceTicks))
                .multiply(new BigDecimal(instrument.quantityText(order.quantityLots())));
        if (notional.signum() != 0 && notional.compareTo(new BigDecimal(instrument.quoteText(instrument.minNotional()))) < 0) {
            throw RequestErrors.of(ResultCode.NOTIONAL_BELOW_MINIMUM);
        }
        if (notional.compareTo(new BigDecimal(instrument.quoteText(instrument.maxNotional()))) > 0) {
            throw RequestErrors.of(ResultCode.NOTIONAL_ABOVE_MAXIMUM);
        }
        if ((order.type() == OrderType.LIMIT || order.type() == OrderType.LIMIT_MAKER) && order.priceTicks() != 0 &&
            instrument.rules().get(InstrumentRule.PRICE_BAND_BASIS_POINTS) != 0) {
            RequestErrors.requireOk(services.cluster().checkPrice(instrument.instrumentId(), order.priceTicks()).join());
        }
        return HttpAnswer.ok("true".equals(call.form().text("computeCommissionRates")) ?
            AccountEndpoints.commission(services, call, instrument, "ForOrder") : Map.of());
    }

    private HttpAnswer create(final Call call, final OrderForm form) {
        return limits.counting(call.principal(), 1, () -> HttpAnswer.ok(OrderTexts.created(
            call.form().text("newOrderRespType"), form, awaitOk(new OrderEntry(services, call.accountId()).order(form)))));
    }

    private HttpAnswer show(final Call call) {
        final Name name = Name.of(call.form());
        final Instrument instrument = instrument(call);
        final OrderPage page = name.query(services, call);
        if (!page.orders().isEmpty()) {
            return HttpAnswer.ok(OrderTexts.order(instrument, checked(page, instrument, name)));
        }
        ReadYourWrites.await(services.orders(), page.eventSequence());
        final History.OrderRow row = services.orders().find(call.accountId(), name.orderId, name.clientOrderId)
            .or(() -> services.orders().find(call.accountId(), Spelling.orderId(name.clientOrderId), "")
                .filter(found -> found.clientOrderId().isEmpty()))
            .orElseThrow(() -> RequestErrors.asOf(unknown(), page));
        checkMarket(instrument, row.instrumentId());
        name.check(row.clientOrderId());
        return HttpAnswer.ok(OrderTexts.order(instrument, row));
    }

    private HttpAnswer cancel(final Call call) {
        return cancel(call, Name.of(call.form()), instrument(call));
    }

    /** Cancels an order. It is looked up first, because the answer contains its terms. */
    private HttpAnswer cancel(final Call call, final Name name, final Instrument instrument) {
        final String restriction = restriction(call);
        final OpenOrder order = checked(name.query(services, call), instrument, name);
        // An order that has traded never becomes new again.
        if ("ONLY_PARTIALLY_FILLED".equals(restriction) && order.executedLots() == 0) {
            throw restricted();
        }
        final Outcome outcome = awaitOk("ONLY_NEW".equals(restriction) ?
            services.cluster().cancelUnfilledOrder(call.accountId(), order.orderId()) :
            services.cluster().cancelOrder(call.accountId(), order.orderId(), ""));
        return HttpAnswer.ok(
            OrderTexts.cancelled(instrument, order, outcome.executedLots(), outcome.executedQuote()));
    }

    private static String restriction(final Call call) {
        return call.form().choice("cancelRestrictions", "ONLY_NEW", "ONLY_PARTIALLY_FILLED");
    }

    private static OpenOrder checked(final OrderPage page, final Instrument instrument, final Name name) {
        final OpenOrder order = page.orders().stream().findFirst().orElseThrow(OrderEndpoints::unknown);
        checkMarket(instrument, order.instrumentId());
        name.check(order.terms().clientOrderId());
        return order;
    }

    /** Cancels an order and then enters another. With ALLOW_FAILURE the new order is entered even if the cancel fails. */
    private HttpAnswer cancelReplace(final Call call) {
        call.form().required("cancelReplaceMode");
        final boolean goesOn =
            "ALLOW_FAILURE".equals(call.form().choice("cancelReplaceMode", "STOP_ON_FAILURE", "ALLOW_FAILURE"));
        final Name name = Name.of(call.form(), "cancelOrderId", "cancelOrigClientOrderId");
        final OrderForm form = form(call);
        if ("ONLY_NEW".equals(restriction(call)) && !goesOn) {
            for (final OpenOrder order : name.query(services, call).orders()) {
                name.check(order.terms().clientOrderId());
                if (order.instrumentId() == form.instrument().instrumentId() && order.side() == form.side() &&
                    order.orderListId() == 0) {
                    return replaceUnfilled(call, order, form);
                }
            }
        }
        final HttpAnswer cancelled = attempt(() -> cancel(call, name, form.instrument()));
        return replaced(cancelled, cancelled.status() == 200 || goesOn ? attempt(() -> create(call, form)) : null);
    }

    /** One command, so that no fill can come between the check and the cancel. */
    private HttpAnswer replaceUnfilled(final Call call, final OpenOrder order, final OrderForm form) {
        limits.orders().add(call.principal().user().masterAccountId(), 1);
        final Outcome outcome = new OrderEntry(services, call.accountId()).replace(order.orderId(), "", order.orderId(),
            ClusterRequests.REPLACE_CANCEL_REGARDLESS | ClusterRequests.REPLACE_ONLY_UNFILLED, form);
        if (!outcome.isOk() && outcome.count() == 0) {
            return replaced(CompatibleApi.errorAnswer(RequestErrors.of(outcome.code())), null);
        }
        return replaced(HttpAnswer.ok(OrderTexts.cancelled(form.instrument(), order, 0, 0)), attempt(() -> {
            RequestErrors.requireOk(outcome.code());
            return HttpAnswer.ok(OrderTexts.created(call.form().text("newOrderRespType"), form, outcome));
        }));
    }

    static RequestError restricted() {
        return RequestError.conflict("ORDER_ALREADY_TRADED", "Order was not canceled due to cancel restrictions.");
    }

    private static HttpAnswer attempt(final Supplier<HttpAnswer> step) {
        try {
            return step.get();
        } catch (final RequestError | CompletionException failure) {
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

    /** Reduces the quantity of an order, which keeps its place in the queue. */
    private HttpAnswer amend(final Call call) {
        final Name name = Name.of(call.form());
        call.form().required("newQty");
        final Instrument instrument = instrument(call);
        final OpenOrder order = checked(name.query(services, call), instrument, name);
        final long lots = OrderForm.quantity(
            Parameters.of(Map.of(Field.decimal("quantity"), call.form().text("newQty"))), instrument);
        final String newId = Objects.requireNonNullElse(call.form().text("newClientOrderId"), "");
        OrderForm.checkClientOrderId(call.form().text("newClientOrderId"));
        if (!newId.isEmpty() && order.quoteSetId() != 0) {
            throw RequestError.badRequest("UNEXPECTED_FIELD", "A quote has no client order id: leave out 'newClientOrderId'.");
        }
        final Outcome outcome = services.cluster()
            .amendAndRenameOrder(call.accountId(), order.orderId(), ClusterRequests.ONLY_LOWER, lots, newId).join();
        if (outcome.code() == ResultCode.INVALID_QUANTITY) {
            throw RequestError.conflict("NOT_LOWER", "The requested amendment does not reduce the quantity of the order.");
        }
        RequestErrors.requireOk(outcome.code());
        // An amend that ends the order does not rename it.
        final boolean isRenamed = !newId.isEmpty() && !outcome.change().orElseThrow().isCancelled();
        return HttpAnswer.ok(OrderTexts.amended(instrument, order, lots, isRenamed ? newId : null, outcome));
    }

    private HttpAnswer open(final Call call) {
        final int instrumentId = call.form().text("symbol") == null ? 0 : instrument(call).instrumentId();
        return HttpAnswer.ok(OpenOrders.all(services.cluster(), call.accountId(), instrumentId).join().stream()
            .map(order -> OrderTexts.order(
            services.catalogue().requiredInstrument(order.instrumentId()), order)).toList());
    }

    private HttpAnswer cancelAll(final Call call) {
        final Instrument instrument = instrument(call);
        final List<OpenOrder> orders = OpenOrders.all(services.cluster(), call.accountId(), instrument.instrumentId()).join();
        if (orders.isEmpty()) {
            throw unknown();
        }
        final Outcome outcome = awaitOk(services.cluster().cancelAll(call.accountId(), instrument.instrumentId(), null, 0));
        return HttpAnswer.ok(cancelled(services, call, instrument, orders, outcome));
    }

    /** The orders that a command has cancelled. Those that changed after they were read are read again from PostgreSQL. */
    static List<Map<String, Object>> cancelled(
        final Services services, final Call call, final Instrument instrument, final List<OpenOrder> read,
        final Outcome outcome) {
        final Map<Long, OpenOrder> byId = read.stream().collect(Collectors.toMap(OpenOrder::orderId, order -> order));
        final List<Map<String, Object>> texts = new ArrayList<>();
        for (final Outcome.Change change : outcome.changes()) {
            final OpenOrder order = byId.get(change.orderId());
            if (!change.isCancelled() || change.accountId() != call.accountId() ||
                change.instrumentId() != instrument.instrumentId()) {
                continue;
            }
            if (order != null && order.executedLots() == change.executedLots() &&
                order.terms().priceTicks() == change.priceTicks() && order.terms().quantityLots() == change.quantityLots()) {
                texts.add(OrderTexts.cancelled(instrument, order, order.executedLots(), order.executedQuote()));
            } else {
                ReadYourWrites.await(services.orders(), outcome.eventSequence());
                texts.add(OrderTexts.cancelled(
                    instrument, services.orders().find(call.accountId(), change.orderId(), "").orElseThrow()));
            }
        }
        return texts;
    }

    private static void checkMarket(final Instrument instrument, final int instrumentId) {
        if (instrument.instrumentId() != instrumentId) {
            throw unknown();
        }
    }

    static RequestError unknown() {
        return RequestError.notFound("UNKNOWN_ORDER", "There is no such order.");
    }

    /** How a request names an order: by its id, or if that is 0 by its client order id. Empty if that was not sent. */
    private record Name(long orderId, String clientOrderId) {
        static Name of(final Form form) {
            return of(form, "orderId", "origClientOrderId");
        }

        static Name of(final Form form, final String name, final String clientName) {
            if (form.text(name) == null && form.text(clientName) == null) {
                throw RequestError.badRequest("MISSING_FIELD",
                    "Param '" + clientName + "' or '" + name + "' must be sent, but both were empty/null!");
            }
            if (form.number(name, 1) == 0) {
                throw unknown();
            }
            OrderForm.checkClientOrderId(form.text(clientName));
            return new Name(form.number(name, 0), Objects.requireNonNullElse(form.text(clientName), ""));
        }

        OrderPage query(final Services services, final Call call) {
            final OrderPage page = services.cluster().openOrder(call.accountId(), orderId, clientOrderId).join();
            if (!page.orders().isEmpty() || orderId != 0 || Spelling.orderId(clientOrderId) == 0) {
                return page;
            }
            final OrderPage byId = services.cluster().openOrder(call.accountId(), Spelling.orderId(clientOrderId), "").join();
            return byId.orders().stream().allMatch(order -> order.terms().clientOrderId().isEmpty()) ? byId : page;
        }

        /** If both ids were sent, they must be of the same order. */
        void check(final String found) {
            if (orderId != 0 && !clientOrderId.isEmpty() && !clientOrderId.equals(Spelling.clientOrderId(found, orderId))) {
                throw RequestError.badRequest("OTHER_CLIENT_ORDER_ID", "Client order ID is not correct for this order ID.");
            }
        }
    }
}
