package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.Outcome;
import io.bourse.client.cluster.ReplaceResult;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OpenOrders;
import io.bourse.gateway.trading.orders.OrderEntry;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.trading.orders.PastOrders;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.RateLimits;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.StoredOrders;
import io.bourse.schema.ResultCode;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import static io.bourse.gateway.transport.request.RequestErrors.awaitOk;

/** Orders and own trades. */
public final class OrderEndpoints {
    private static final List<OrderParameters> ONE = List.of(OrderParameters.SINGLE);

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final StoredOrders storedOrders;
    private final History history;
    private final ReadYourWrites readYourWrites;
    private final OrderEntry orderEntry;
    private final RateLimits limits;
    private final RequestIds cancelIds;

    public OrderEndpoints(
        final ClusterRequests cluster, final Catalogue catalogue, final StoredOrders storedOrders, final History history,
        final ReadYourWrites readYourWrites, final OrderEntry orderEntry, final RateLimits limits, final AccountEvents events) {
        cancelIds = events.cancelIds();
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.storedOrders = storedOrders;
        this.history = history;
        this.readYourWrites = readYourWrites;
        this.orderEntry = orderEntry;
        this.limits = limits;
    }

    public void addTo(final Map<String, Endpoint> endpoints) {
        endpoints.put("POST /api/v3/order", Endpoint.trading(1, OrderParameters.allowed(ONE), call -> create(call, form(call))));
        endpoints.put("POST /api/v3/order/test",
            Endpoint.trading(1, OrderParameters.allowed(ONE, "computeCommissionRates"), this::test));
        endpoints.put("GET /api/v3/order", new Endpoint(4, Scope.READ, this::show));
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
            HttpResponse.ok(LimitTexts.of(limits.withCounts(HttpResponse.ok(List.of()), call.principal()).headers()))));
    }

    private Instrument instrument(final Call call) {
        return call.instrument(catalogue);
    }

    private OrderForm form(final Call call) {
        call.form().required("type");
        call.form().required("side");
        return call.inSession(OrderParameters.SINGLE.read(call.form(), instrument(call)));
    }

    /** Checks the filters of the market, as for an order; not the balance. */
    private HttpResponse test(final Call call) {
        final OrderForm form = form(call);
        Filters.check(cluster, form);
        return HttpResponse.ok(call.form().flag("computeCommissionRates", false) ?
            AccountEndpoints.commission(history, readYourWrites, call, form.instrument(), "ForOrder") : Map.of());
    }

    private HttpResponse create(final Call call, final OrderForm form) {
        return limits.counting(call.principal(), 1, () -> enter(call, form));
    }

    private HttpResponse enter(final Call call, final OrderForm form) {
        return HttpResponse.ok(OrderTexts.created(
            call.form().text("newOrderRespType"), form, orderEntry.order(call.accountId(), form).get()));
    }

    private HttpResponse show(final Call call) {
        final Name name = Name.of(call.form());
        final Instrument instrument = instrument(call);
        final OrderPage page = name.query(cluster, call);
        if (!page.orders().isEmpty()) {
            return HttpResponse.ok(OrderTexts.order(instrument, OrderState.of(checked(page, instrument, name))));
        }
        final History.OrderRow row = name.stored(storedOrders, call, page);
        checkMarket(instrument, row.instrumentId());
        name.check(row.clientOrderId());
        return HttpResponse.ok(OrderTexts.order(instrument, OrderState.of(row)));
    }

    private HttpResponse cancel(final Call call) {
        return cancel(call, Name.of(call.form()), instrument(call), cancelId(call, "newClientOrderId"));
    }

    /** The client order id of a cancel; null for none. */
    static String cancelId(final Call call, final String name) {
        OrderForm.checkClientOrderId(call.form().text(name));
        return call.form().text(name);
    }

    /** Cancels an order. It is looked up first, because the response contains its terms. */
    private HttpResponse cancel(final Call call, final Name name, final Instrument instrument, final String cancelId) {
        final String restriction = restriction(call);
        final OpenOrder order = checked(name.query(cluster, call), instrument, name);
        // An order that has traded never becomes new again.
        if ("ONLY_PARTIALLY_FILLED".equals(restriction) && order.executedLots() == 0) {
            throw restricted();
        }
        cancelIds.begin(List.of(order), cancelId);
        final Outcome outcome = ("ONLY_NEW".equals(restriction) ?
            cluster.cancelUnfilledOrder(call.accountId(), order.orderId()) :
            cluster.cancelOrder(call.accountId(), order.orderId(), "")).join();
        if (!outcome.isOk()) {
            cancelIds.onRefused(List.of(order));
        }
        RequestErrors.requireOk(outcome.code());
        return cancelled(instrument, OrderState.of(order).changedBy(outcome), cancelId);
    }

    private static HttpResponse cancelled(final Instrument instrument, final OrderState order, final String cancelId) {
        return HttpResponse.ok(OrderTexts.named(OrderTexts.cancelled(instrument, order), cancelId));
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

    /**
     * Cancels an order and then enters another. The filters and the order rate are checked before the cancel, and the new order
     * counts even if it is not attempted. With ALLOW_FAILURE it is entered even if the cancel fails.
     */
    private HttpResponse cancelReplace(final Call call) {
        call.form().required("cancelReplaceMode");
        final boolean goesOn =
            "ALLOW_FAILURE".equals(call.form().choice("cancelReplaceMode", "STOP_ON_FAILURE", "ALLOW_FAILURE"));
        final boolean alwaysCancels = "CANCEL_ONLY".equals(
            call.form().choice("orderRateLimitExceededMode", "DO_NOTHING", "DO_NOT_ATTEMPT", "CANCEL_ONLY"));
        final Name name = Name.of(call.form(), "cancelOrderId", "cancelOrigClientOrderId");
        final boolean isOnlyNew = "ONLY_NEW".equals(restriction(call));
        final String cancelId = cancelId(call, "cancelNewClientOrderId");
        final OrderForm form = form(call);
        Filters.check(cluster, form);
        final Supplier<HttpResponse> cancel = () -> cancel(call, name, form.instrument(), cancelId);
        try {
            limits.orders().add(call.principal().user().masterAccountId(), 1);
        } catch (final RequestError tooMany) {
            if (!alwaysCancels) {
                throw tooMany;
            }
            return Replacement.withoutRoom(Replacement.attempt(cancel), goesOn, tooMany);
        }
        final OpenOrder unfilled = isOnlyNew && !goesOn ? replaceable(call, name, form) : null;
        if (unfilled != null) {
            return limits.withCounts(replaceUnfilled(call, unfilled, form, cancelId), call.principal());
        }
        final Replacement.Step cancelled = Replacement.attempt(cancel);
        final boolean isAttempted = cancelled.isDone() || goesOn && !cancelled.isUnknown();
        final Replacement.Step created = isAttempted ? Replacement.attempt(() -> enter(call, form)) : Replacement.NOT_ATTEMPTED;
        return limits.withCounts(Replacement.response(cancelled, created), call.principal());
    }

    /** The order of a request, if one command can replace it; else null. */
    private OpenOrder replaceable(final Call call, final Name name, final OrderForm form) {
        for (final OpenOrder order : name.query(cluster, call).orders()) {
            name.check(order.terms().clientOrderId());
            if (order.instrumentId() == form.instrument().instrumentId() && order.side() == form.side() &&
                order.orderListId() == 0) {
                return order;
            }
        }
        return null;
    }

    /** One command, so that no fill can come between the check and the cancel. */
    private HttpResponse replaceUnfilled(final Call call, final OpenOrder order, final OrderForm form, final String cancelId) {
        cancelIds.begin(List.of(order), cancelId);
        final ReplaceResult result = orderEntry.replace(call.accountId(), order.orderId(), "", order.orderId(),
            ClusterRequests.REPLACE_CANCEL_REGARDLESS | ClusterRequests.REPLACE_ONLY_UNFILLED, form);
        final Function<List<Outcome.Change>, Replacement.Step> cancel = changes ->
            Replacement.attempt(() -> cancelled(form.instrument(), OrderState.of(order).cancelled(changes), cancelId));
        return switch (result) {
            case final ReplaceResult.Replaced it -> Replacement.response(cancel.apply(it.changes()), Replacement.attempt(
                () -> HttpResponse.ok(OrderTexts.created(call.form().text("newOrderRespType"), form, it.order()))));
            case final ReplaceResult.CancelledOnly it -> Replacement.response(cancel.apply(it.changes()), failed(it.reason()));
            case final ReplaceResult.Rejected it -> {
                cancelIds.onRefused(List.of(order));
                yield Replacement.response(failed(it.reason()), Replacement.NOT_ATTEMPTED);
            }
        };
    }

    private static Replacement.Step failed(final ResultCode reason) {
        return Replacement.attempt(() -> {
            throw RequestErrors.of(reason);
        });
    }

    static RequestError restricted() {
        return TradingCode.ORDER_ALREADY_TRADED.error("Order was not canceled due to cancel restrictions.");
    }

    /** Reduces the quantity of an order, which keeps its place in the queue. */
    private HttpResponse amend(final Call call) {
        final Name name = Name.of(call.form());
        call.form().required("newQty");
        final Instrument instrument = instrument(call);
        final OpenOrder order = checked(name.query(cluster, call), instrument, name);
        final long lots = OrderForm.quantity(
            new BigDecimal(Field.decimal("newQty").checked(call.form().text("newQty"))), instrument);
        final String newId = Objects.requireNonNullElse(call.form().text("newClientOrderId"), "");
        OrderForm.checkClientOrderId(call.form().text("newClientOrderId"));
        if (!newId.isEmpty() && order.quoteSetId() != 0) {
            throw RequestCode.UNEXPECTED_FIELD.error("A quote has no client order id: leave out 'newClientOrderId'.");
        }
        final Outcome outcome = cluster
            .amendAndRenameOrder(call.accountId(), order.orderId(), ClusterRequests.ONLY_LOWER, lots, newId).join();
        if (outcome.code() == ResultCode.INVALID_QUANTITY) {
            throw TradingCode.NOT_LOWER.error("The requested amendment does not reduce the quantity of the order.");
        }
        RequestErrors.requireOk(outcome.code());
        // An amend that ends the order does not rename it.
        final boolean isRenamed = !newId.isEmpty() && !outcome.change().orElseThrow().isCancelled();
        return HttpResponse.ok(
            OrderTexts.amended(instrument, OrderState.of(order).changedBy(outcome), isRenamed, outcome.eventSequence()));
    }

    private HttpResponse open(final Call call) {
        final int instrumentId = call.instrumentIdOrAll(catalogue);
        return HttpResponse.ok(OpenOrders.all(cluster, call.accountId(), instrumentId).join().stream()
            .filter(order -> !catalogue.requiredInstrument(order.instrumentId()).isPerpetual())
            .map(order -> OrderTexts.order(catalogue.requiredInstrument(order.instrumentId()), OrderState.of(order))).toList());
    }

    private HttpResponse cancelAll(final Call call) {
        final Instrument instrument = instrument(call);
        final List<OpenOrder> orders = OpenOrders.all(cluster, call.accountId(), instrument.instrumentId()).join();
        if (orders.isEmpty()) {
            throw unknown();
        }
        final Outcome outcome = awaitOk(cluster.cancelAll(call.accountId(), instrument.instrumentId(), null, 0));
        return HttpResponse.ok(cancelled(storedOrders, call, instrument, orders, outcome));
    }

    /** The orders that a command has cancelled. Those that were entered or traded after the read come from PostgreSQL. */
    static List<Map<String, Object>> cancelled(
        final StoredOrders storedOrders, final Call call, final Instrument instrument, final List<OpenOrder> read,
        final Outcome outcome) {
        final Map<Long, OpenOrder> byId = read.stream().collect(Collectors.toMap(OpenOrder::orderId, order -> order));
        final List<Map<String, Object>> texts = new ArrayList<>();
        for (final Outcome.Change change : outcome.changes()) {
            final OpenOrder order = byId.get(change.orderId());
            if (!change.isCancelled() || change.accountId() != call.accountId() ||
                change.instrumentId() != instrument.instrumentId()) {
                continue;
            }
            if (order != null && order.executedLots() == change.executedLots()) {
                texts.add(OrderTexts.cancelled(instrument, OrderState.of(order).cancelled(List.of(change))));
            } else {
                ReadYourWrites.await(storedOrders, outcome.eventSequence());
                texts.add(OrderTexts.cancelled(
                    instrument, OrderState.of(storedOrders.find(call.accountId(), change.orderId(), "").orElseThrow())));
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
        return TradingCode.UNKNOWN_ORDER.error("There is no such order.");
    }

    /** How a request names an order: by its id, or if that is 0 by its client order id. Empty if that was not sent. */
    record Name(long orderId, String clientOrderId) {
        static Name of(final Form form) {
            return of(form, "orderId", "origClientOrderId");
        }

        static Name of(final Form form, final String name, final String clientName) {
            if (form.text(name) == null && form.text(clientName) == null) {
                throw RequestCode.MISSING_FIELD.error(
                    "Param '" + clientName + "' or '" + name + "' must be sent, but both were empty/null!");
            }
            if (form.number(name, 1) == 0) {
                throw unknown();
            }
            OrderForm.checkClientOrderId(form.text(clientName));
            return new Name(form.number(name, 0), Objects.requireNonNullElse(form.text(clientName), ""));
        }

        OrderPage query(final ClusterRequests cluster, final Call call) {
            final OrderPage page = cluster.openOrder(call.accountId(), orderId, clientOrderId).join();
            if (!page.orders().isEmpty() || orderId != 0 || Spelling.orderId(clientOrderId) == 0) {
                return page;
            }
            final OrderPage byId = cluster.openOrder(call.accountId(), Spelling.orderId(clientOrderId), "").join();
            return byId.orders().stream().allMatch(order -> order.terms().clientOrderId().isEmpty()) ? byId : page;
        }

        /** The order from the history, after a query has not found it open. */
        History.OrderRow stored(final StoredOrders storedOrders, final Call call, final OrderPage page) {
            ReadYourWrites.await(storedOrders, page.eventSequence());
            return PastOrders.find(storedOrders, call.accountId(), orderId, clientOrderId)
                .or(() -> PastOrders.find(storedOrders, call.accountId(), Spelling.orderId(clientOrderId), "")
                    .filter(found -> found.clientOrderId().isEmpty()))
                .orElseThrow(() -> RequestErrors.asOf(unknown(), page));
        }

        /** If both ids were sent, they must be of the same order. */
        void check(final String found) {
            if (orderId != 0 && !clientOrderId.isEmpty() && !clientOrderId.equals(Spelling.clientOrderId(found, orderId))) {
                throw TradingCode.OTHER_CLIENT_ORDER_ID.error("Client order ID is not correct for this order ID.");
            }
        }
    }
}
