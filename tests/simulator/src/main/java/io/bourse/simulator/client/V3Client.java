package io.bourse.simulator.client;

import io.bourse.gateway.transport.request.OrderField;
import io.bourse.schema.OrderListType;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.simulator.client.WebClient.Outcome;
import io.bourse.simulator.client.WebClient.Reply;
import io.bourse.simulator.truth.Attempts;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import static io.bourse.gateway.transport.request.OrderField.PRICE;
import static io.bourse.gateway.transport.request.OrderField.QUANTITY;
import static io.bourse.gateway.transport.request.OrderField.STOP_PRICE;

/** A program that was written for Binance: {@code /api/v3} by HTTP and by the WebSocket API, with its streams. */
public final class V3Client extends WebClient {
    static final String SOCKET_API = "/ws-api/v3";

    private static final List<Long> RECEIVE_WINDOWS_MS = List.of(500L, 2_000L, 5_000L, 10_000L);

    /** Creates the client. */
    public V3Client(final String name, final Customer customer, final Surroundings world) {
        super(name, customer, world, Market.SOL_USDC, Market.ETH_USDC);
    }

    /** This API has no batches and no quotes. */
    @Override
    void execute(final Request request, final Line line) {
        switch (request) {
            case Request.Enter it -> enter(it.order(), line);
            case Request.EnterBatch it -> it.orders().forEach(order -> enter(order, line));
            case Request.EnterList it -> enterList(it, line);
            case Request.Cancel it -> cancel(it.order(), line);
            case Request.CancelBatch it -> it.orders().forEach(order -> cancel(order, line));
            case Request.CancelList it -> line.v3("DELETE", "/orderList", "orderList.cancel",
                timed(Market.of(it.order())).with("orderListId", it.order().get(Fact.LIST_ID)));
            case Request.CancelAll it -> {
                final Reply reply = line.v3("DELETE", "/openOrders", "openOrders.cancelAll", timed(it.market()));
                reply.body().valueStream().filter(each -> each.has("orderId")).forEach(order -> onOrder(reply, order));
            }
            case Request.Amend it -> amend(it, line);
            case Request.AmendBatch it -> it.amends().forEach(amend -> amend(amend, line));
            case Request.Replace it -> replace(it, line);
            case Request.Status it -> {
                final Reply reply = line.v3("GET", "/order", "order.status", about(it.order()));
                onOrder(reply, reply.body());
            }
            case Request.Protect _, Request.Quote _, Request.CancelQuote _, Request.Review _, Request.Margin _ ->
                readOpenOrders(line);
        }
    }

    @Override
    Reply lookUp(final Terms order, final Line line) {
        return line.v3("GET", "/order", "order.status", timed(order.market).with("origClientOrderId", order.clientOrderId));
    }

    /** The response to a cancel names the order in {@code origClientOrderId}. An order by amount shows what it has traded. */
    @Override
    Facts facts(final JsonNode order) {
        final boolean isByAmount = order.has("origQuoteOrderQty") && Market.units(text(order, "origQuoteOrderQty")) != 0;
        return facts(number(order, "orderId"), text(order, "symbol"), text(order, "side"), text(order, "status"))
            .with(Fact.CLIENT_ORDER_ID, text(order, order.has("origClientOrderId") ? "origClientOrderId" : "clientOrderId"))
            .with(Fact.PRICE, Market.ticks(text(order, "price")))
            .with(Fact.QUANTITY, isByAmount ? null : Market.lots(text(order, "origQty")))
            .with(Fact.EXECUTED, Market.lots(text(order, "executedQty")))
            .with(Fact.EXECUTED_QUOTE, Market.units(text(order, "cummulativeQuoteQty")))
            .with(Fact.LIST_ID, Math.max(0, number(order, "orderListId")));
    }

    @Override
    String privateStreamPath() {
        return SOCKET_API;
    }

    @Override
    Consumer<JsonNode> subscribe(final HttpConnection socket, final Line line, final List<JsonNode> early) throws IOException {
        bodyOf(line.call(socket, "userDataStream.subscribe.signature", timed(null), early::add));
        witness.skipReports();
        readBalances(line);
        final JsonNode orders = bodyOf(readOpenOrders(line));
        view.forgetOrders();
        orders.forEach(order -> view.onOrder(facts(order)));
        return message -> onEvent(message.path("event"));
    }

    @Override
    HttpConnection subscribeDepth(final Market market) throws IOException {
        return HttpConnection.webSocket(
            world, witness, "/stream?streams=" + market.compactSymbol().toLowerCase(Locale.ROOT) + "@depth");
    }

    @Override
    String depthTarget(final Market market) {
        return "/api/v3/depth?limit=1000&symbol=" + market.compactSymbol();
    }

    private Reply readOpenOrders(final Line line) {
        final Reply reply = line.v3("GET", "/openOrders", "openOrders.status", timed(null));
        reply.body().forEach(order -> onOrder(reply, order));
        return reply;
    }

    private void onEvent(final JsonNode event) {
        if ("outboundAccountPosition".equals(text(event, "e"))) {
            event.get("B").forEach(it -> view.onBalance(text(it, "a"), text(it, "f"), text(it, "l")));
        } else if ("executionReport".equals(text(event, "e"))) {
            final Facts told = facts(number(event, "i"), text(event, "s"), text(event, "S"), text(event, "X"))
                .with(Fact.CLIENT_ORDER_ID, text(event, "CANCELED".equals(text(event, "x")) ? "C" : "c"))
                .with(Fact.PRICE, Market.ticks(text(event, "p")))
                .with(Fact.QUANTITY, Market.units(text(event, "Q")) == 0 ? Market.lots(text(event, "q")) : null)
                .with(Fact.EXECUTED, Market.lots(text(event, "z"))).with(Fact.EXECUTED_QUOTE, Market.units(text(event, "Z")))
                .with(Fact.LIST_ID, Math.max(0, number(event, "g"))).with(Fact.EVENT_SEQUENCE, number(event, "I"));
            if ("TRADE".equals(text(event, "x"))) {
                told.with(Fact.TRADE_ID, number(event, "t")).with(Fact.LAST_PRICE, Market.ticks(text(event, "L")))
                    .with(Fact.LAST_QUANTITY, Market.lots(text(event, "l"))).with(Fact.FEE, Market.units(text(event, "n")))
                    .with(Fact.IS_MAKER, event.get("m").asBoolean());
            }
            witness.onUnnumberedReport(told);
            view.onOrder(told);
        }
    }

    private void enter(final Terms order, final Line line) {
        boolean isSettled = false;
        while (!isSettled) {
            final Fields fields = withTerms(timed(order.market), order);
            final Attempts.Attempt attempt = entry(order, deadlineMs(fields));
            final Reply reply = line.v3("POST", "/order", "order.place", fields);
            onOrder(reply, reply.body());
            isSettled = settleEntry(attempt, order, reply, deadlineMs(fields), line);
        }
    }

    private void enterList(final Request.EnterList list, final Line line) {
        final List<Terms> orders = list.orders();
        final Fields fields = timed(orders.getFirst().market).with("listClientOrderId", list.clientListId())
            .with("selfTradePreventionMode", orders.getFirst().selfTradePrevention);
        for (int i = 0; i < orders.size(); i++) {
            final Terms order = orders.get(i);
            final boolean isWorking = i == 0 && list.type() != OrderListType.OCO;
            final boolean isPaired = !isWorking && list.type() != OrderListType.OTO;
            final String group = isWorking ? "working" : list.type() == OrderListType.OCO ? "" : "pending";
            final boolean isAbove = (order.side == Side.SELL) == (order.type == OrderType.LIMIT_MAKER);
            final String prefix = isPaired ? name(group, isAbove ? "Above" : "Below") : group;
            fields.with(name(group, "Side"), order.side).with(name(group, "Quantity"), order.spelled(QUANTITY))
                .with(prefix + "Type", order.type).with(prefix + "ClientOrderId", order.clientOrderId)
                .with(prefix + "Price", order.spelled(PRICE)).with(prefix + "StopPrice", order.spelled(STOP_PRICE))
                .with(prefix + "TimeInForce", isWorking ? order.timeInForce : null);
        }
        final List<Attempts.Attempt> attempts = orders.stream().map(order -> entry(order, deadlineMs(fields))).toList();
        final String kind = list.type().name().toLowerCase(Locale.ROOT);
        final Reply reply = line.v3("POST", "/orderList/" + kind, "orderList.place." + kind, fields);
        reply.body().path("orderReports").forEach(order -> onOrder(reply, order));
        IntStream.range(0, orders.size())
            .forEach(i -> settleEntry(attempts.get(i), orders.get(i), reply, deadlineMs(fields), line));
    }

    private static String name(final String prefix, final String word) {
        return prefix.isEmpty() ? word.toLowerCase(Locale.ROOT) : prefix + word;
    }

    private void replace(final Request.Replace replace, final Line line) {
        final Terms order = replace.order();
        final Fields fields = withTerms(timed(order.market), order).with("cancelOrderId", replace.original().get(Fact.ORDER_ID))
            .with("cancelReplaceMode", scheduler.pick(List.of("STOP_ON_FAILURE", "ALLOW_FAILURE")));
        final Attempts.Attempt cancel = cancellation(replace.original(), Attempts.NO_DEADLINE);
        final Attempts.Attempt attempt = entry(order, deadlineMs(fields));
        final Reply reply = line.v3("POST", "/order/cancelReplace", "order.cancelReplace", fields);
        final Reply cancelled = part(reply, "cancelResult", "cancelResponse");
        final Reply entered = part(reply, "newOrderResult", "newOrderResponse");
        onOrder(cancelled, cancelled.body());
        onOrder(entered, entered.body());
        settle(cancel, replace.original(), cancelled);
        settleEntry(attempt, order, entered, deadlineMs(fields), line);
    }

    private static Reply part(final Reply reply, final String resultField, final String responseField) {
        final JsonNode data = reply.outcome() == Outcome.SUCCESS ? reply.body() : reply.body().path("data");
        if (reply.outcome() == Outcome.UNKNOWN || !data.has(resultField)) {
            return reply;
        }
        final Outcome outcome = "SUCCESS".equals(text(data, resultField)) ? Outcome.SUCCESS : Outcome.FAILURE;
        return reply.part(outcome, Line.v3Code(data.path(responseField)), data.path(responseField));
    }

    private void amend(final Request.Amend amend, final Line line) {
        final Fields fields = about(amend.order()).with("newQty", amend.quantity(), Market::quantity)
            .with("newClientOrderId", amend.newClientOrderId());
        final Attempts.Attempt attempt =
            amendment(amend.order(), new Facts().with(Fact.QUANTITY, amend.quantity()), deadlineMs(fields));
        final Reply reply = line.v3("PUT", "/order/amend/keepPriority", "order.amend.keepPriority", fields);
        if (reply.outcome() == Outcome.SUCCESS) {
            final JsonNode order = reply.body().get("amendedOrder");
            witness.onOrder(facts(order).with(Fact.CLIENT_ORDER_ID, text(order, "clientOrderId"))
                .with(Fact.QUANTITY, Market.lots(text(order, "qty"))), reply.sentNs());
        }
        settle(attempt, amend.order(), reply);
    }

    private void cancel(final Facts order, final Line line) {
        final Attempts.Attempt attempt = cancellation(order, Attempts.NO_DEADLINE);
        final Reply reply = line.v3("DELETE", "/order", "order.cancel", about(order));
        onOrder(reply, reply.body());
        settle(attempt, order, reply);
    }

    /** The parameters of every signed request. The market may be null. */
    private Fields timed(final Market market) {
        return new Fields().with("timestamp", host.timeMs()).with("recvWindow", scheduler.pick(RECEIVE_WINDOWS_MS))
            .with("symbol", market == null ? null : market.compactSymbol());
    }

    private Fields about(final Facts order) {
        return timed(Market.of(order)).with("orderId", order.get(Fact.ORDER_ID));
    }

    private static long deadlineMs(final Fields fields) {
        return (Long) fields.get("timestamp") + (Long) fields.get("recvWindow");
    }

    /** First removes the terms from the order that this API does not have. */
    private static Fields withTerms(final Fields fields, final Terms order) {
        order.timeInForce =
            order.timeInForce == TimeInForce.GTD || order.timeInForce == TimeInForce.DAY ? TimeInForce.GTC : order.timeInForce;
        order.pricing = order.pricing == Pricing.SLIDE ? Pricing.FIXED : order.pricing;
        fields.with("newClientOrderId", order.clientOrderId).with("side", order.side).with("type", order.type)
            .with("timeInForce", order.type.name().endsWith("LIMIT") ? order.timeInForce : null)
            .with("pegPriceType", order.pricing == Pricing.FIXED ? null : order.pricing)
            .with("selfTradePreventionMode", order.selfTradePrevention);
        OrderField.NUMBERS.stream().filter(term -> term.binanceName() != null)
            .forEach(term -> fields.with(term.binanceName(), order.spelled(term)));
        order.labels.forEach((label, value) -> fields.with(label.binanceName(), value));
        return fields;
    }

    private static Facts facts(final long orderId, final String symbol, final String side, final String status) {
        return new Facts().with(Fact.ORDER_ID, orderId).with(Fact.MARKET, Market.of(symbol).id())
            .with(Fact.SIDE, Side.valueOf(side))
            .with(Fact.STATUS, "CANCELED".equals(status) ? OrderStatus.CANCELLED : OrderStatus.valueOf(status));
    }
}
