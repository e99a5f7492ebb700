package io.bourse.simulator.client;

import io.bourse.schema.MarginAction;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.schema.Side;
import io.bourse.schema.TimeInForce;
import io.bourse.simulator.client.WebClient.Reply;
import io.bourse.simulator.truth.Attempts;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.simulator.truth.ReportKind;
import io.bourse.wire.OrderFlag;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import static io.bourse.gateway.transport.request.OrderField.PRICE;
import static io.bourse.gateway.transport.request.OrderField.QUANTITY;

/** A program that was written for Binance's futures: limit and market orders under {@code /fapi}, with a listen key. */
public final class FuturesClient extends WebClient {
    private static final String ORDER = "/fapi/v1/order";
    private static final long RECEIVE_WINDOW_MS = 5_000;

    /** Creates the client. */
    public FuturesClient(final String name, final Customer customer, final Surroundings world) {
        super(name, customer, world, Market.PERPETUAL);
    }

    @Override
    void execute(final Request request, final Line line) {
        switch (request) {
            case Request.Enter it -> enter(it.order(), line);
            case Request.Cancel it -> change("DELETE", it.order(), timed(), cancellation(it.order(), Attempts.NO_DEADLINE), line);
            case Request.Amend it -> change("PUT", it.order(), timed().with("side", it.order().get(Fact.SIDE))
                .with("price", it.price(), Market::price).with("quantity", it.quantity(), Market::quantity),
                amendment(it.order(), it.terms(), host.timeMs() + RECEIVE_WINDOW_MS), line);
            case Request.CancelAll _ -> view.openOrders().forEach(order -> execute(new Request.Cancel(order), line));
            case Request.Margin it when it.action() == MarginAction.SET_LEVERAGE ->
                line.signed("POST", "/fapi/v1/leverage", timed().with("leverage", it.value()));
            case Request.Protect _ -> line.signed("POST", "/fapi/v1/countdownCancelAll",
                timed().with("countdownTime", scheduler.pick(List.of(0, 300, 5_000))));
            default -> readOpenOrders(line);
        }
    }

    @Override
    Reply lookUp(final Terms order, final Line line) {
        return line.signed("GET", ORDER, timed().with("origClientOrderId", order.clientOrderId));
    }

    @Override
    Facts facts(final JsonNode order) {
        return facts(order, "orderId", "side", "status", "price", "executedQty");
    }

    @Override
    String privateStreamPath() throws IOException {
        try (Line line = new Line(this)) {
            return "/private/ws?listenKey=" + text(bodyOf(line.keyed("POST", "/fapi/v1/listenKey")), "listenKey");
        }
    }

    @Override
    Consumer<JsonNode> subscribe(final HttpConnection socket, final Line line, final List<JsonNode> early) throws IOException {
        socket.call(new Fields().with("id", 1).with("method", "LIST_SUBSCRIPTIONS"), early::add);
        witness.skipReports();
        final JsonNode orders = bodyOf(readOpenOrders(line));
        view.forgetOrders();
        orders.forEach(order -> view.onOrder(facts(order)));
        view.onPosition(Market.lots(bodyOf(line.signed("GET", "/fapi/v2/positionRisk", timed())).at("/0/positionAmt")
            .asString()));
        return this::onEvent;
    }

    @Override
    HttpConnection subscribeDepth(final Market market) throws IOException {
        return HttpConnection.webSocket(world, witness, "/public/stream?streams=solusdc@depth");
    }

    @Override
    String depthTarget(final Market market) {
        return "/fapi/v1/depth?limit=1000&symbol=SOLUSDC";
    }

    private void onEvent(final JsonNode event) {
        event.at("/a/P").forEach(position -> view.onPosition(Market.lots(text(position, "pa"))));
        if ("ORDER_TRADE_UPDATE".equals(text(event, "e"))) {
            final Facts told = facts(event.get("o"), "i", "S", "X", "p", "z");
            if ("TRADE".equals(event.at("/o/x").asString())) {
                told.with(Fact.REPORT, ReportKind.FILL).with(Fact.TRADE_ID, event.at("/o/t").asLong())
                    .with(Fact.LAST_QUANTITY, Market.lots(event.at("/o/l").asString()));
            }
            witness.onUnnumberedReport(told);
            view.onOrder(told);
        }
    }

    private void enter(final Terms wanted, final Line line) {
        final Terms order = new Terms(wanted.clientOrderId, wanted.market, wanted.side);
        order.set(PRICE, wanted.get(PRICE));
        order.set(QUANTITY, Math.max(1, wanted.get(QUANTITY)));
        order.type = order.get(PRICE) == 0 ? OrderType.MARKET : OrderType.LIMIT;
        order.timeInForce = order.get(PRICE) == 0 ? TimeInForce.IOC : TimeInForce.GTC;
        order.flags = wanted.flags.isEmpty() ? Set.of() : Set.of(OrderFlag.REDUCE_ONLY);
        final long deadlineMs = host.timeMs() + RECEIVE_WINDOW_MS;
        final Attempts.Attempt attempt = entry(order, deadlineMs);
        final Reply reply = line.signed("POST", ORDER, timed().with("newClientOrderId", order.clientOrderId)
            .with("side", order.side).with("type", order.type)
            .with("timeInForce", order.get(PRICE) == 0 ? null : order.timeInForce)
            .with("price", order.spelled(PRICE)).with("quantity", order.spelled(QUANTITY)).with("reduceOnly",
            !order.flags.isEmpty()));
        onOrder(reply, reply.body());
        settleEntry(attempt, order, reply, deadlineMs, line);
    }

    private void change(
        final String method, final Facts order, final Fields fields, final Attempts.Attempt attempt, final Line line) {
        final Reply reply = line.signed(method, ORDER, fields.with("orderId", order.get(Fact.ORDER_ID)));
        onOrder(reply, reply.body());
        settle(attempt, order, reply);
    }

    private Reply readOpenOrders(final Line line) {
        final Reply reply = line.signed("GET", "/fapi/v1/openOrders", timed());
        reply.body().forEach(order -> onOrder(reply, order));
        return reply;
    }

    private Fields timed() {
        return new Fields().with("timestamp", host.timeMs()).with("recvWindow", RECEIVE_WINDOW_MS).with("symbol", "SOLUSDC");
    }

    private static Facts facts(
        final JsonNode order, final String id, final String side, final String status, final String price,
        final String executed) {
        return new Facts().with(Fact.ORDER_ID, number(order, id)).with(Fact.MARKET, Market.PERPETUAL.id()).with(Fact.SIDE,
            Side.valueOf(text(order, side))).with(Fact.STATUS,
            OrderStatus.valueOf(text(order, status).replace("CANCELED", "CANCELLED"))).with(Fact.PRICE,
            Market.ticks(text(order, price))).with(Fact.EXECUTED, Market.lots(text(order, executed)));
    }
}
