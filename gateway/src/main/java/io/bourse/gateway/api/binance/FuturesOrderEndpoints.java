package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.OrderResult;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OpenOrders;
import io.bourse.gateway.trading.orders.OrderEntry;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.RateLimits;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.FuturesCode;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.StrictJson;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.StoredOrders;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The routes of {@code /fapi} for orders and algo orders. */
public final class FuturesOrderEndpoints {
    private static final int BATCH_MAX = 10;
    private static final Set<String> AMEND = Set.of("symbol", "side", "orderId", "origClientOrderId", "quantity", "price", "type",
        "timeInForce", "newClientOrderId", "newOrderRespType", "priceMatch", "modifyId");

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final StoredOrders storedOrders;
    private final OrderEntry orderEntry;
    private final RateLimits limits;
    private final MarketDataView marketData;
    private final RequestIds modifyIds;

    public FuturesOrderEndpoints(
        final ClusterRequests cluster, final Catalogue catalogue, final StoredOrders storedOrders, final OrderEntry orderEntry,
        final RateLimits limits, final MarketDataView marketData, final AccountEvents events) {
        modifyIds = events.modifyIds();
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.storedOrders = storedOrders;
        this.orderEntry = orderEntry;
        this.limits = limits;
        this.marketData = marketData;
    }

    /** Adds its routes. */
    public void addTo(final Map<String, Endpoint> endpoints) {
        final Set<String> ofOrder = FuturesOrderParameters.allowed();
        endpoints.put("POST /fapi/v1/order", Endpoint.trading(1, ofOrder, call -> create(call, FuturesOrderParameters.ORDER)));
        endpoints.put("POST /fapi/v1/order/test", Endpoint.trading(1, ofOrder, this::test));
        endpoints.put("PUT /fapi/v1/order", Endpoint.trading(1, AMEND, call -> limits.counting(call.principal(), 1, () ->
            amend(call))));
        endpoints.put("DELETE /fapi/v1/order", Endpoint.trading(1, Set.of("symbol", "orderId", "origClientOrderId"), call ->
            order(cancel(call, name(call)))));
        endpoints.put("GET /fapi/v1/order", new Endpoint(1, Scope.READ, call -> order(find(call, name(call)))));
        endpoints.put("GET /fapi/v1/openOrder", new Endpoint(1, Scope.READ, call ->
            order(OrderState.of(findOpen(call, name(call))))));
        endpoints.put("GET /fapi/v1/openOrders", new Endpoint(6, Scope.READ, call -> open(call, true)));
        endpoints.put("DELETE /fapi/v1/allOpenOrders", Endpoint.trading(1, Set.of("symbol"), call -> cancelAll(call, true)));
        endpoints.put("POST /fapi/v1/algoOrder", Endpoint.trading(1, ofOrder, call ->
            create(call, FuturesOrderParameters.ALGO)));
        endpoints.put("GET /fapi/v1/algoOrder", new Endpoint(1, Scope.READ, call ->
            HttpResponse.ok(text(find(call, algoName(call)), true))));
        endpoints.put("DELETE /fapi/v1/algoOrder", Endpoint.trading(1, Set.of("symbol", "algoId", "clientAlgoId"),
            this::cancelAlgo));
        endpoints.put("GET /fapi/v1/openAlgoOrders", new Endpoint(6, Scope.READ, call -> open(call, false)));
        endpoints.put("DELETE /fapi/v1/algoOpenOrders", Endpoint.trading(1, Set.of("symbol"), call -> cancelAll(call, false)));
        for (final String method : List.of("POST", "PUT")) {
            final Endpoint single = endpoints.get(method + " /fapi/v1/order");
            endpoints.put(method + " /fapi/v1/batchOrders", Endpoint.trading(5, Set.of("batchOrders"), call ->
                batch(call, single, "batchOrders", FuturesOrderEndpoints::fields)));
        }
        final Endpoint cancel = endpoints.get("DELETE /fapi/v1/order");
        endpoints.put("DELETE /fapi/v1/batchOrders", Endpoint.trading(5,
            Set.of("symbol", "orderIdList", "orderidlist", "origClientOrderIdList", "origclientorderidlist"), call ->
                cancelBatch(call, cancel)));
    }

    private HttpResponse create(final Call call, final FuturesOrderParameters parameters) {
        final OrderForm form = call.inSession(parameters.read(call.form(), call.instrument(catalogue)));
        return limits.counting(call.principal(), 1, () -> {
            final OrderResult result = onSide(form.side(), () -> orderEntry.order(call.accountId(), form).get());
            final OrderState order = OrderState.entered(form, result);
            if (order.terms().timeInForce() == TimeInForce.FOK && order.status() == OrderStatus.EXPIRED) {
                return rejection(FuturesCode.NOT_FILLED.error(
                    "Due to the order could not be filled immediately, the FOK order has been rejected."));
            }
            return HttpResponse.ok(text(order, parameters == FuturesOrderParameters.ALGO));
        });
    }

    private HttpResponse test(final Call call) {
        final OrderForm form = FuturesOrderParameters.ORDER.read(call.form(), call.instrument(catalogue));
        return onSide(form.side(), () -> {
            Filters.check(cluster, form);
            return order(OrderState.requested(form.instrument().instrumentId(), form.side(), form.order()));
        });
    }

    /** ccxt sends all terms of a new order, with an id of its own making. As at Binance, the order keeps its id. */
    private HttpResponse amend(final Call call) {
        final Instrument instrument = call.instrument(catalogue);
        FuturesOrderParameters.requireOnGrid(call.form(), instrument);
        final long lots = Field.units(call.form().required("quantity"), instrument::parseQuantity,
            problem -> TradingCode.INVALID_QUANTITY.error("The quantity " + problem + "."));
        final long modifyId = call.form().number("modifyId", 0);
        final OpenOrder order = findOpen(call, name(call));
        final Map<String, Object> shown = text(OrderState.of(order), false);
        call.form().choice("side", order.side().name());
        call.form().choice("type", "LIMIT");
        call.form().choice("timeInForce", "GTC", shown.get("timeInForce").toString());
        final long priceTicks = amendedTicks(call.form(), instrument, order.side());
        final Map<String, Object> amended;
        modifyIds.begin(List.of(order), call.form().text("modifyId"));
        try {
            amended = onSide(order.side(), () ->
                text(changed(order, cluster.amendOrder(call.accountId(), order.orderId(), "", priceTicks, lots)), false));
        } catch (final RuntimeException failure) {
            modifyIds.onRefused(List.of(order));
            throw failure;
        }
        if (call.form().text("modifyId") != null) {
            amended.put("modifyId", modifyId);
        }
        return HttpResponse.ok(amended);
    }

    private long amendedTicks(final Form form, final Instrument instrument, final Side side) {
        final PriceMatch match = PriceMatch.of(form);
        if (match == PriceMatch.NONE) {
            return OrderForm.price(FuturesOrderParameters.decimal(form, "price"), instrument);
        }
        FuturesOrderParameters.requireAbsent(form, List.of("price"));
        return match.priceTicks(marketData, instrument, side);
    }

    private OrderState cancel(final Call call, final OrderEndpoints.Name name) {
        final OpenOrder order = findOpen(call, name);
        return changed(order, cluster.cancelOrder(call.accountId(), order.orderId(), ""));
    }

    private HttpResponse cancelAlgo(final Call call) {
        final Map<String, Object> algo = text(cancel(call, algoName(call)), true);
        algo.putAll(Json.object("code", "200", "msg", "success"));
        return HttpResponse.ok(algo);
    }

    private static OrderState changed(final OpenOrder order, final CompletableFuture<Outcome> command) {
        final Outcome outcome = RequestErrors.awaitOk(command);
        return OrderState.of(order).changedBy(outcome);
    }

    private HttpResponse open(final Call call, final boolean isWorking) {
        final long onlyId = call.form().number("algoId", 0);
        return HttpResponse.ok(OpenOrders.all(cluster, call.accountId(), call.instrumentIdOrAll(catalogue)).join().stream()
            .filter(it -> it.isWorking() == isWorking && catalogue.requiredInstrument(it.instrumentId()).isPerpetual())
            .filter(it -> onlyId == 0 || it.orderId() == onlyId).map(it -> text(OrderState.of(it), !isWorking)).toList());
    }

    /** Orders and algo orders are cancelled apart, so that a bot which clears its quotes keeps its stop-loss. */
    private HttpResponse cancelAll(final Call call, final boolean isWorking) {
        final List<OpenOrder> all = OpenOrders.all(cluster, call.accountId(), call.instrument(catalogue).instrumentId()).join();
        all.stream().filter(it -> it.isWorking() == isWorking).gather(Gatherers.windowFixed(BATCH_MAX * BATCH_MAX))
            .flatMap(part -> part.stream().map(it -> cluster.cancelOrder(call.accountId(), it.orderId(), "")).toList().stream())
            .map(sent -> sent.join().code()).filter(code -> code != ResultCode.UNKNOWN_ORDER).forEach(RequestErrors::requireOk);
        return ErrorCodes.success("The operation of cancel all open order is done.");
    }

    private static HttpResponse cancelBatch(final Call call, final Endpoint cancel) {
        final List<String> lists = Stream.of("orderIdList", "orderidlist", "origClientOrderIdList", "origclientorderidlist")
            .filter(name -> call.form().text(name) != null).toList();
        if (lists.size() != 1) {
            throw RequestCode.MISSING_FIELD.error("Send either 'orderIdList' or 'origClientOrderIdList'.");
        }
        final String name = lists.getFirst().startsWith("order") ? "orderId" : "origClientOrderId";
        return batch(call, cancel, lists.getFirst(), id -> Json.object("symbol", call.form().required("symbol"), name, id));
    }

    private static HttpResponse batch(
        final Call call, final Endpoint single, final String name, final Function<Object, Map<?, ?>> fields) {
        final Object entries = StrictJson.object("{\"entries\":" + call.form().required(name) + "}").get("entries");
        final List<Form> forms = entries instanceof List<?> list ? list.stream().map(it -> Form.of(fields.apply(it))).toList() :
            List.of();
        if (forms.isEmpty() || forms.size() > BATCH_MAX) {
            throw RequestCode.OUT_OF_RANGE.error("The parameter '" + name + "' must be a list of 1 to " + BATCH_MAX +
                " entries.");
        }
        return HttpResponse.ok(forms.stream()
            .map(form -> Json.raw(new String(attempt(single, call.with(form)).body(), StandardCharsets.UTF_8))).toList());
    }

    private static HttpResponse attempt(final Endpoint single, final Call call) {
        try {
            return single.handler().handle(call);
        } catch (final RequestError | CompletionException failure) {
            return rejection(RequestErrors.of(failure));
        }
    }

    private static HttpResponse rejection(final RequestError error) {
        return ErrorCodes.response(error, false, Product.PERPETUAL);
    }

    /** The band rejects buys above it and sells below it, for which Binance has two numbers. */
    private static <T> T onSide(final Side side, final Supplier<T> request) {
        try {
            return request.get();
        } catch (final RequestError error) {
            final boolean isBelow = error.code() == TradingCode.PRICE_OUTSIDE_BAND && side == Side.SELL;
            throw isBelow ? FuturesCode.PRICE_BELOW_BAND.error(error.getMessage()) : error;
        }
    }

    private static Map<?, ?> fields(final Object entry) {
        if (entry instanceof Map<?, ?> fields) {
            return fields;
        }
        throw RequestCode.BAD_TYPE.error("The entries of 'batchOrders' must be objects.");
    }

    private OrderState find(final Call call, final OrderEndpoints.Name name) {
        final ClusterRequests.OrderPage page = name.query(cluster, call);
        return checked(call, name, page.orders().isEmpty() ? OrderState.of(name.stored(storedOrders, call, page)) :
            OrderState.of(page.orders().getFirst()));
    }

    private OpenOrder findOpen(final Call call, final OrderEndpoints.Name name) {
        final OpenOrder order = name.query(cluster, call).orders().stream().findFirst().orElseThrow(OrderEndpoints::unknown);
        checked(call, name, OrderState.of(order));
        return order;
    }

    private OrderState checked(final Call call, final OrderEndpoints.Name name, final OrderState order) {
        final int wantedId = call.instrumentIdOrAll(catalogue);
        final boolean isWanted = wantedId == 0 ? catalogue.requiredInstrument(order.instrumentId()).isPerpetual() :
            wantedId == order.instrumentId();
        if (!isWanted) {
            throw OrderEndpoints.unknown();
        }
        name.check(order.clientOrderId());
        return order;
    }

    private HttpResponse order(final OrderState order) {
        return HttpResponse.ok(text(order, false));
    }

    private Map<String, Object> text(final OrderState order, final boolean isAlgo) {
        final Instrument instrument = catalogue.requiredInstrument(order.instrumentId());
        return isAlgo ? FuturesOrderTexts.algo(instrument, order) : FuturesOrderTexts.order(instrument, order);
    }

    private static OrderEndpoints.Name name(final Call call) {
        return OrderEndpoints.Name.of(call.form());
    }

    private static OrderEndpoints.Name algoName(final Call call) {
        return OrderEndpoints.Name.of(call.form(), "algoId", "clientAlgoId");
    }
}
