package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.OrderResult;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OpenOrders;
import io.bourse.gateway.trading.orders.OrderEntry;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.RateLimits;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.History.OrderListRow;
import io.bourse.persistence.query.StoredOrders;
import io.bourse.schema.OrderListType;
import io.bourse.schema.OrderType;
import io.bourse.wire.OrderLabel;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.request.RequestErrors.awaitOk;

/** Order lists: entry, cancel and queries. */
public final class OrderListEndpoints {
    private static final int LISTS = 500;
    private static final int LISTS_MAX = 1_000;
    /** Limit and stop of the older OCO request. */
    private static final OrderParameters OLDER_LIMIT = older("limit", Map.of("price", "price"));
    private static final OrderParameters OLDER_STOP = older("stop", Map.of("price", "stopLimitPrice", "stopPrice", "stopPrice",
        "trailingDelta", "trailingDelta", "timeInForce", "stopLimitTimeInForce"));
    private static final String LIST_ID = "listClientOrderId";

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final StoredOrders storedOrders;
    private final History history;
    private final ReadYourWrites readYourWrites;
    private final OrderEntry orderEntry;
    private final RateLimits limits;
    private final RequestIds cancelIds;

    public OrderListEndpoints(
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
        endpoints.put("POST /api/v3/orderList/oco", creating(OrderListType.OCO, "above", "below"));
        endpoints.put("POST /api/v3/orderList/oto", creating(OrderListType.OTO, "working", "pending"));
        endpoints.put("POST /api/v3/orderList/otoco", creating(OrderListType.OTOCO, "working", "pendingAbove", "pendingBelow"));
        endpoints.put("POST /api/v3/order/oco",
            Endpoint.trading(1, OrderParameters.allowed(List.of(OLDER_LIMIT, OLDER_STOP), LIST_ID), this::createOlder));
        endpoints.put("DELETE /api/v3/orderList",
            Endpoint.trading(1, Set.of("symbol", "orderListId", LIST_ID, "newClientOrderId"), this::cancel));
        endpoints.put("GET /api/v3/orderList", new Endpoint(4, Scope.READ, this::show));
        endpoints.put("GET /api/v3/allOrderList", new Endpoint(20, Scope.READ, this::all));
        endpoints.put("GET /api/v3/openOrderList", new Endpoint(6, Scope.READ, this::open));
    }

    private Instrument instrument(final Call call) {
        return call.instrument(catalogue);
    }

    /** Enters a list. The parameters of each order have a prefix, such as {@code working}. */
    private Endpoint creating(final OrderListType type, final String... words) {
        final List<OrderParameters> orders = Stream.of(words).map(word -> new OrderParameters(name -> switch (name) {
            // Both orders of a pair have the same side and quantity.
            case "side", "quantity" -> named(word.replaceAll("(?i)(above|below)$", ""), name);
            case "selfTradePreventionMode" -> name;
            default -> named(word, name);
        })).toList();
        return Endpoint.trading(1, OrderParameters.allowed(orders, LIST_ID), call -> {
            final Instrument instrument = instrument(call);
            return enter(call, type, new ArrayList<>(orders.stream().map(order -> order.read(call.form(), instrument)).toList()));
        });
    }

    private static OrderParameters older(final String word, final Map<String, String> own) {
        final List<String> labels = Stream.of(OrderLabel.values()).map(OrderLabel::binanceName).toList();
        return new OrderParameters(name -> switch (name) {
            case "side", "quantity", "selfTradePreventionMode" -> name;
            case "icebergQty", "newClientOrderId" -> named(word, name);
            default -> labels.contains(name) ? named(word, name) : own.get(name);
        });
    }

    private HttpResponse createOlder(final Call call) {
        final Form form = call.form();
        final Instrument instrument = instrument(call);
        final OrderType stop = form.text("stopLimitPrice") == null ? OrderType.STOP_LOSS : OrderType.STOP_LOSS_LIMIT;
        return enter(call, OrderListType.OCO, new ArrayList<>(List.of(
            OLDER_LIMIT.read(form, instrument, OrderType.LIMIT_MAKER.name()), OLDER_STOP.read(form, instrument, stop.name()))));
    }

    private static String named(final String word, final String name) {
        final String own = name.replace("newClient", "client");
        return word.isEmpty() ? own : word + Character.toUpperCase(own.charAt(0)) + own.substring(1);
    }

    private HttpResponse enter(final Call call, final OrderListType type, final List<OrderForm> forms) {
        if (type != OrderListType.OTO && forms.getLast().order().type() == OrderType.LIMIT_MAKER) {
            // The engine expects the limit order of a pair first.
            Collections.swap(forms, forms.size() - 2, forms.size() - 1);
        }
        final String given = call.form().text(LIST_ID);
        OrderForm.checkClientOrderId(given);
        final String clientListId = given == null ? OrderParameters.generatedId() : given;
        return limits.counting(call.principal(), forms.size(), () -> {
            final OrderEntry.EnteredList list =
                orderEntry.list(call.accountId(), type, clientListId, forms.stream().map(call::inSession).toList());
            return HttpResponse.ok(
                created(call.form().text("newOrderRespType"), type, list.clientListId(), list.forms(), list.first()));
        });
    }

    /** The response to a new list: the first order in its present state, the others as they were entered. */
    private static Map<String, Object> created(
        final String kind, final OrderListType type, final String clientListId, final List<OrderForm> forms,
        final OrderResult result) {
        final long listId = result.listedOrderId(forms.size() - 1);
        final List<Map<String, Object>> reports = new ArrayList<>();
        for (int i = 0; i < forms.size(); i++) {
            final OrderForm form = forms.get(i);
            final Map<String, Object> report =
                OrderTexts.created(kind, form, i == 0 ? result : result.listed(i, form.order().quantityLots()));
            report.put("orderListId", listId);
            reports.add(report);
        }
        final Map<String, Object> list = list(forms.getFirst().instrument(), listId, type.name(), true, clientListId,
            TimeUnit.NANOSECONDS.toMillis(result.timestampNs()), reports);
        list.put("orderReports", reports);
        return list;
    }

    private static Map<String, Object> list(
        final Instrument instrument, final long listId, final String type, final boolean isOpen, final String clientListId,
        final long timeMs, final List<Map<String, Object>> orders) {
        return Json.object(
            "orderListId", listId, "contingencyType", OrderListType.OCO.name().equals(type) ? type : "OTO",
            "listStatusType", isOpen ? "EXEC_STARTED" : "ALL_DONE", "listOrderStatus", isOpen ? "EXECUTING" : "ALL_DONE",
            "listClientOrderId", clientListId, "transactionTime", timeMs, "symbol", MarketEndpoints.symbol(instrument),
            "orders", orders.stream().map(order -> Json.object("symbol", MarketEndpoints.symbol(instrument),
                "orderId", order.get("orderId"), "clientOrderId", order.get("clientOrderId"))).toList());
    }

    private static Map<String, Object> list(final Instrument instrument, final OrderListRow row) {
        return list(instrument, row.orderListId(), row.type(), isOpen(row), row.clientListId(),
            TimeUnit.NANOSECONDS.toMillis(row.timestampNs()), row.orders().stream().map(order ->
                Json.object("orderId", order.orderId(), "clientOrderId",
                    Spelling.clientOrderId(order.clientOrderId(), order.orderId()))).toList());
    }

    private static boolean isOpen(final OrderListRow row) {
        return row.orders().stream().anyMatch(History.OrderRow::isOpen);
    }

    /** Cancels a list. Works without PostgreSQL if the list is identified only by its id. */
    private HttpResponse cancel(final Call call) {
        final String clientListId = call.form().text(LIST_ID);
        final Instrument instrument = instrument(call);
        final String cancelId = OrderEndpoints.cancelId(call, "newClientOrderId");
        final long listId = clientListId != null || call.form().text("orderListId") == null ?
            find(call, LIST_ID).orderListId() : call.form().number("orderListId", 0);
        final OrderPage page =
            cluster.openOrders(call.accountId(), instrument.instrumentId(), Math.max(0, listId - 1)).join();
        final List<OpenOrder> orders =
            page.orders().stream().filter(order -> order.orderListId() == listId).toList().reversed();
        if (listId == 0 || orders.isEmpty()) {
            throw OrderEndpoints.unknown();
        }
        cancelIds.begin(orders, cancelId);
        final Outcome outcome = awaitOk(cluster.cancelOrderList(call.accountId(), listId));
        return HttpResponse.ok(cancelled(call, instrument, listId, clientListId, orders, outcome));
    }

    private Map<String, Object> cancelled(
        final Call call, final Instrument instrument, final long listId, final String clientListId, final List<OpenOrder> orders,
        final Outcome outcome) {
        final List<Map<String, Object>> reports = OrderEndpoints.cancelled(storedOrders, call, instrument, orders, outcome)
            .stream()
            .sorted(Comparator.comparing(report -> -(Long) report.get("orderId"))).toList();
        final OrderListType type = orders.stream().anyMatch(OpenOrder::isPending) ? OrderListType.OTO : OrderListType.OCO;
        final Map<String, Object> list = list(instrument, listId, type.name(), false,
            clientListId == null ? "" : clientListId, TimeUnit.NANOSECONDS.toMillis(outcome.timestampNs()), reports);
        final String cancelId = call.form().text("newClientOrderId");
        list.put("orderReports", reports.stream().map(report -> OrderTexts.named(report, cancelId)).toList());
        return list;
    }

    private OrderListRow find(final Call call, final String clientName) {
        final long listId = call.form().number("orderListId", 0);
        final String clientListId = listId == 0 ? call.form().required(clientName) : "";
        readYourWrites.awaitAccount(call.accountId());
        final OrderListRow row =
            storedOrders.list(call.accountId(), listId, clientListId).orElseThrow(OrderEndpoints::unknown);
        if (call.form().text(clientName) != null && !call.form().text(clientName).equals(row.clientListId())) {
            throw TradingCode.OTHER_CLIENT_ORDER_ID.error("Client order ID is not correct for this order list ID.");
        }
        return row;
    }

    private HttpResponse show(final Call call) {
        final OrderListRow row = find(call, "origClientOrderId");
        final Instrument instrument = catalogue.requiredInstrument(row.instrumentId());
        return HttpResponse.ok(list(instrument, row));
    }

    /** Lists from an id or a time on, else the newest; always oldest first. */
    private HttpResponse all(final Call call) {
        final int limit = call.form().limit(LISTS, LISTS_MAX);
        final boolean isFromStart = call.form().text("fromId") != null || call.form().text("startTime") != null;
        final long fromId = call.form().number("fromId", 0);
        final long fromNs = PastEndpoints.fromNs(call);
        final long toNs = PastEndpoints.toNs(call);
        readYourWrites.awaitAccount(call.accountId());
        return texts(history.orders().lists(call.accountId(), fromId, fromNs, toNs, isFromStart, limit));
    }

    /** Open lists. The engine knows which orders are open, PostgreSQL to which lists they belong. */
    private HttpResponse open(final Call call) {
        final List<OpenOrder> orders = OpenOrders.all(cluster, call.accountId(), 0).join();
        final List<Long> ids = orders.stream().map(OpenOrder::orderListId).filter(id -> id != 0).distinct().toList();
        if (ids.isEmpty()) {
            return HttpResponse.ok(List.of());
        }
        readYourWrites.awaitAccount(call.accountId());
        return texts(history.orders()
            .lists(call.accountId(), ids).reversed().stream().filter(OrderListEndpoints::isOpen).toList());
    }

    private HttpResponse texts(final List<OrderListRow> rows) {
        return HttpResponse.ok(rows.stream().map(row ->
            list(catalogue.requiredInstrument(row.instrumentId()), row)).toList());
    }
}
