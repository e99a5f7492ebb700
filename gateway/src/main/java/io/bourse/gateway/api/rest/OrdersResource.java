package io.bourse.gateway.api.rest;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OpenOrders;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.trading.reports.OrderSnapshot;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.Responder;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestedOrder;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.OrderHistory;
import io.bourse.schema.Side;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.READ;
import static io.bourse.gateway.transport.identity.Access.TRADE;
import static io.bourse.gateway.transport.request.RequestErrors.awaitOk;

/** The caller's orders: open ones from the engine, all orders from PostgreSQL. */
public final class OrdersResource {
    private static final String PATH = "/api/v1/orders";
    private static final int ORDERS = 500;
    private static final int ORDERS_MAX = 1_000;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final ClientSessions sessions;
    private final History history;
    private final ReadYourWrites readYourWrites;

    public OrdersResource(
        final ClusterRequests cluster, final Catalogue catalogue, final History history, final ReadYourWrites readYourWrites,
        final ClientSessions sessions) {
        this.sessions = sessions;
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.history = history;
        this.readYourWrites = readYourWrites;
    }

    public List<Route> routes() {
        final Field market = Field.text("market");
        final Field beforeTime = Field.integer("before_time");
        return List.of(
            Route.get(PATH, READ, new Responder(ShownOrder.class, Responder.Form.LIST, this::list), market, Field.text("status"),
                Field.integer("limit"), Field.id("after"), Field.id("before"), beforeTime).optionalBody(),
            Route.delete(PATH, TRADE, one(Done.Counted.class, this::cancelAll), market, Field.text("side")).optionalBody()
                .failing("Failed to Cancel Orders"),
            Route.get("/api/v1/user/trades", READ, many(OwnTrade.class, this::trades), market, Field.id("before"), beforeTime,
                Field.integer("limit")));
    }

    private HttpResponse list(final HttpCall call) {
        final String status = call.parameters().text("status", "open");
        final int limit = call.parameters().count("limit", ORDERS, ORDERS_MAX);
        final long after = id(call, "after", 0);
        final long before = id(call, "before", Long.MAX_VALUE);
        if ("open".equals(status) && call.parameters().text("before_time") != null) {
            throw RequestCode.INVALID_STATUS.error("The field before_time needs the status all.");
        }
        return switch (status) {
            case "open" -> open(call, instrumentId(call), after, before, limit);
            case "all" -> all(call, instrumentId(call), after, before, limit);
            default -> throw RequestCode.INVALID_STATUS.error("The status must be open or all.");
        };
    }

    /** Orders may end while the pages are read. More are read then, because a short response means that no orders follow. */
    private HttpResponse open(final HttpCall call, final int instrumentId, final long after, final long before, final int limit) {
        final long accountId = call.principal().accountId();
        final List<OrderPage> pages = new ArrayList<>();
        long lastReadId = after;
        while (true) {
            final int firstPage = pages.size();
            final OrderPage last = OpenOrders.read(cluster, accountId, instrumentId, lastReadId, page -> {
                pages.add(page);
                return pages.stream().skip(firstPage).mapToInt(each -> each.orders().size()).sum() < limit;
            }).join();
            lastReadId = last.more() ? last.orders().getLast().orderId() : Long.MAX_VALUE;
            final long endId = Math.min(before - 1, lastReadId);
            final OrderSnapshot snapshot = new OrderSnapshot(pages);
            sessions.complete(accountId, snapshot);
            final List<OpenOrder> orders = snapshot.orders().stream()
                .filter(order -> instrumentId == 0 || order.instrumentId() == instrumentId)
                .filter(order -> order.orderId() > after && order.orderId() <= endId).limit(limit).toList();
            if (orders.size() == limit || lastReadId >= before - 1) {
                return HttpResponse.ok(orders.stream()
                    .map(order -> ShownOrder.of(call.principal(), catalogue.requiredInstrument(order.instrumentId()), order))
                    .toList()).with("X-Report-Number", Long.toString(last.reportNumber()));
            }
        }
    }

    private HttpResponse all(final HttpCall call, final int instrumentId, final long after, final long before, final int limit) {
        final long accountId = call.principal().accountId();
        readYourWrites.awaitAccount(accountId);
        final long beforeNs = beforeNs(call);
        final OrderHistory orders = history.orders();
        final List<History.OrderRow> rows = orders.newest(accountId, instrumentId,
            beforeNs == Long.MAX_VALUE ? before : Math.min(before, orders.firstOrderId(accountId, beforeNs)), limit);
        return HttpResponse.ok(rows.stream().filter(row -> row.orderId() > after).map(row -> ShownOrder.of(call.principal(),
            catalogue.requiredInstrument(row.instrumentId()), row)).toList());
    }

    private List<OwnTrade> trades(final HttpCall call) {
        final int limit = call.parameters().count("limit", ORDERS, ORDERS_MAX);
        final long before = id(call, "before", Long.MAX_VALUE);
        final long accountId = call.principal().accountId();
        final Instrument instrument = catalogue.instrument(call.parameters().required("market"));
        readYourWrites.awaitAccount(accountId);
        final long beforeNs = beforeNs(call);
        return history.ownTrades(new History.OwnTradesQuery(accountId, instrument.instrumentId(), 0, 0, before, 0,
            beforeNs == Long.MAX_VALUE ? beforeNs : beforeNs - 1, false), limit).stream()
            .map(trade -> trade(instrument, trade)).toList();
    }

    private static OwnTrade trade(final Instrument instrument, final History.OwnTradeRow trade) {
        final Asset feeAsset = instrument.feeAsset(trade.feeAssetId(), trade.isBuyer());
        return new OwnTrade(trade.tradeId(), Long.toString(trade.orderId()), instrument.symbol(),
            trade.isBuyer() ? "BUY" : "SELL", trade.isMaker(), instrument.priceText(trade.priceTicks()),
            instrument.quantityText(trade.quantityLots()), instrument.quoteText(trade.quoteAmount()),
            feeAsset.amountText(trade.fee()), feeAsset.symbol(), TimeUnit.NANOSECONDS.toMillis(trade.timestampNs()));
    }

    private Done.Counted cancelAll(final HttpCall call) {
        final String sideText = call.parameters().text("side");
        final Side side = sideText == null ? null : RequestedOrder.side(sideText);
        final int instrumentId = instrumentId(call);
        final Outcome outcome = awaitOk(cluster.cancelAll(call.principal().accountId(), instrumentId, side, 0));
        return new Done.Counted("Cancelled All Orders", call.principal().userId(), outcome.cancelledCount());
    }

    private static long beforeNs(final HttpCall call) {
        return TimeUnit.MILLISECONDS.toNanos(call.parameters().number("before_time", Long.MAX_VALUE));
    }

    private int instrumentId(final HttpCall call) {
        final String market = call.parameters().text("market");
        return market == null ? 0 : catalogue.instrument(market).instrumentId();
    }

    public static long id(final HttpCall call, final String name, final long otherwise) {
        final String text = call.parameters().text(name);
        if (text == null) {
            return otherwise;
        }
        if (!text.matches("[0-9]{1,18}")) {
            throw RequestCode.BAD_NUMBER.error("The field " + name + " must be an id.");
        }
        return Long.parseLong(text);
    }

    record OwnTrade(
        long tradeId, String orderId, String market, String side, boolean isMaker, String price, String quantity,
        String quoteQuantity, String fee, String feeAsset, long timestamp) {
    }
}
