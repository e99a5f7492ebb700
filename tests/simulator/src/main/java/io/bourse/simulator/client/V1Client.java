package io.bourse.simulator.client;

import io.bourse.gateway.transport.request.OrderField;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.OrderType;
import io.bourse.schema.Pricing;
import io.bourse.schema.Side;
import io.bourse.simulator.client.WebClient.Outcome;
import io.bourse.simulator.client.WebClient.Reply;
import io.bourse.simulator.truth.Attempts;
import io.bourse.simulator.truth.Fact;
import io.bourse.simulator.truth.Facts;
import io.bourse.simulator.truth.Previews;
import io.bourse.simulator.truth.ReportKind;
import io.bourse.wire.OrderLabel;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.util.stream.Collectors.joining;

/** A program that uses {@code /api/v1} and its WebSocket. */
public final class V1Client extends WebClient {
    /** The newest report that the open orders include. */
    private long appliedReport;

    /** Creates the client. */
    public V1Client(final String name, final Customer customer, final Surroundings world) {
        super(name, customer, world, Market.values());
    }

    @Override
    void execute(final Request request, final Line line) {
        switch (request) {
            case Request.Enter it when hasPreview(it.order()) && scheduler.chance(0.3) -> previewAndEnter(it.order(), line);
            case Request.Enter it -> enter(it.order(), line);
            case Request.EnterBatch it -> enterBatch(it.orders(), line);
            case Request.EnterList it -> enterList(it, line);
            case Request.Cancel it -> cancel(it.order(), line);
            case Request.CancelBatch it -> cancelBatch(it.orders(), line);
            case Request.CancelList it -> line.v1("DELETE", "/order/list?order_list_id=" + it.order().get(Fact.LIST_ID), null);
            case Request.CancelAll it -> line.v1("DELETE", "/orders?market=" + it.market(), null);
            case Request.Amend it -> amend(List.of(it), line);
            case Request.AmendBatch it -> amend(it.amends(), line);
            case Request.Replace it -> replace(it, line);
            case Request.Protect it -> line.v1("POST", "/quotes/protection",
                new Fields().with("window_ms", 10_000).with("max_fills", it.maxFills()).with("max_net_lots", it.maxNetLots()));
            case Request.CancelQuote it ->
                line.v1("POST", "/quotes", new Fields().with("quotes", List.of(new Fields().with("market", it.market()))));
            case Request.Review _ -> line.v1("GET", "/quotes/protection", null);
            case Request.Quote it -> line.v1("POST", "/quotes", new Fields().with("quotes", List.of(new Fields()
                .with("market", it.market()).with("bid_price", it.bidPrice(), Market::price)
                .with("bid_quantity", it.quantity(), Market::quantity).with("ask_price", it.askPrice(), Market::price)
                .with("ask_quantity", it.quantity(), Market::quantity))));
            case Request.Margin it -> changeMargin(it, line);
            case Request.Status it -> {
                final Reply reply = line.v1("GET", "/order?order_id=" + it.order().get(Fact.ORDER_ID), null);
                onOrder(reply, reply.body());
                if (reply.isUnknownOrder()) {
                    witness.fail("was told that order " + it.order().get(Fact.ORDER_ID) + " does not exist");
                }
            }
        }
    }

    @Override
    Reply lookUp(final Terms order, final Line line) {
        return line.v1("GET", "/order?client_order_id=" + order.clientOrderId, null);
    }

    /** An order that has ended is shown without the quantity that was open. */
    @Override
    Facts facts(final JsonNode order) {
        final Facts facts = new Facts().with(Fact.ORDER_ID, number(order, "order_id"))
            .with(Fact.CLIENT_ORDER_ID, text(order, "client_order_id"))
            .with(Fact.MARKET, order.has("market") ? Market.of(text(order, "market")).id() : null)
            .with(Fact.SIDE, order.has("side") ? Side.valueOf(text(order, "side")) : null)
            .with(Fact.STATUS, order.has("order_status") ? OrderStatus.valueOf(text(order, "order_status")) : null)
            .with(Fact.PRICE, Market.ticks(text(order, "price"))).with(Fact.QUANTITY, Market.lots(text(order, "quantity")))
            .with(Fact.EXECUTED, Market.lots(text(order, "executed_quantity")))
            .with(Fact.EXECUTED_QUOTE, Market.units(text(order, "executed_quote_quantity")))
            .with(Fact.LIST_ID, number(order, "order_list_id")).with(Fact.LABELS, labels(order));
        return facts.with(Fact.REMAINING, facts.isOpen() ? Market.lots(text(order, "remaining_quantity")) : null);
    }

    @Override
    String privateStreamPath() {
        return "/ws";
    }

    @Override
    Consumer<JsonNode> subscribe(final HttpConnection socket, final Line line, final List<JsonNode> early) throws IOException {
        final long nowMs = host.timeMs();
        call(socket, new Fields().with("method", "AUTH").with("params", new Fields().with("api_key", customer.apiKey())
            .with("timestamp", nowMs).with("signature", line.sign(nowMs + "\nGET\n/ws\n"))), early);
        final boolean resumes = appliedReport > 0 && scheduler.chance(0.5);
        call(socket, new Fields().with("method", "SUBSCRIBE").with("params", List.of("user"))
            .with("next_report", resumes ? appliedReport + 1 : null), early);
        if (resumes) {
            witness.skipReportsThrough(appliedReport);
        } else {
            witness.skipReports();
            readOrders(line);
        }
        readBalances(line);
        view.onPosition(Market.lots(bodyOf(line.v1("GET", "/futures/account", null)).at("/positions/0/position_quantity")
            .asString("0")));
        return message -> onMessage(message.path("data"));
    }

    private void changeMargin(final Request.Margin change, final Line line) {
        final Fields fields = new Fields().with("market", Market.PERPETUAL);
        switch (change.action()) {
            case TRANSFER -> transfer(change.value(), line);
            case SET_LEVERAGE -> line.v1("POST", "/futures/leverage", fields.with("leverage", change.value()));
            case ADJUST_ISOLATED -> line.v1("POST", "/futures/margin", fields.with("amount", Market.amount(change.value())));
            default -> line.v1("POST", "/futures/margin-mode", fields.with("margin_mode", change.action().name().replace("USE_",
                "")));
        }
    }

    /** It pays in, which no rule rejects, and repeats the request with the same key until it has succeeded. */
    private void transfer(final long value, final Line line) {
        final long amount = Math.abs(value) + 1;
        final Fields fields = new Fields().with("asset", Market.ASSETS.getFirst()).with("amount", Market.amount(amount))
            .with("idempotency_key", world.workload().nextId());
        while (line.v1("POST", "/futures/transfer", fields).outcome() != Outcome.SUCCESS) {
            host.sleep(scheduler.durationNs(50, 2_000));
        }
        view.onTransfer(amount, false);
    }

    private void readOrders(final Line line) throws IOException {
        final Reply open = line.v1("GET", "/orders", null);
        final JsonNode orders = bodyOf(open);
        view.forgetOrders();
        for (final JsonNode order : orders) {
            onOrder(open, order);
            view.onOrder(facts(order));
        }
        appliedReport = Long.parseLong(open.headers().get("x-report-number"));
    }

    @Override
    HttpConnection subscribeDepth(final Market market) throws IOException {
        final HttpConnection socket = HttpConnection.webSocket(world, witness, "/ws");
        try {
            call(socket, new Fields().with("method", "SUBSCRIBE").with("params", List.of("depth." + market)), new ArrayList<>());
            return socket;
        } catch (final IOException failure) {
            socket.close();
            throw failure;
        }
    }

    @Override
    String depthTarget(final Market market) {
        return "/api/v1/depth?limit=1000&symbol=" + market;
    }

    private void call(final HttpConnection socket, final Fields request, final List<JsonNode> early) throws IOException {
        final JsonNode response = socket.call(request.with("id", 1), early::add);
        if (response.has("error")) {
            witness.onRejected(text(response.get("error"), "code"));
            throw new IOException(request.get("method") + " is rejected: " + response);
        }
    }

    private void onMessage(final JsonNode data) {
        if ("balance".equals(text(data, "e"))) {
            view.onBalance(text(data, "asset"), text(data, "available"), text(data, "locked"));
        } else if (data.has("position_after")) {
            view.onPosition(Market.lots(data.at("/position_after/position_quantity").asString()));
        } else if (data.has("report_number")) {
            final Facts told = report(data);
            witness.onReport(number(data, "report_number"), told);
            if (number(data, "report_number") > appliedReport && told.has(Fact.ORDER_ID)) {
                view.onOrder(withDerived(told));
            }
            appliedReport = Math.max(appliedReport, number(data, "report_number"));
        }
    }

    private Facts report(final JsonNode data) {
        final Facts told = facts(data).with(Fact.REMAINING, Market.lots(text(data, "remaining_quantity")));
        return switch (text(data, "e")) {
            case "order" -> told.with(Fact.REPORT, told.isOpen() ? ReportKind.ACCEPTED : ReportKind.CLOSED);
            case "amended" -> told.with(Fact.REPORT, ReportKind.AMENDED);
            case "triggered" -> told.with(Fact.REPORT, ReportKind.TRIGGERED);
            case "prevented" -> told.with(Fact.REPORT, ReportKind.PREVENTED).without(Fact.PRICE)
                .with(Fact.LAST_QUANTITY, Market.lots(text(data, "prevented_quantity")));
            case "fill" -> told.with(Fact.REPORT, ReportKind.FILL).with(Fact.LAST_PRICE, told.get(Fact.PRICE))
                .with(Fact.LAST_QUANTITY, told.get(Fact.QUANTITY)).without(Fact.PRICE, Fact.QUANTITY)
                .with(Fact.TRADE_ID, number(data, "trade_id")).with(Fact.FEE, Market.units(text(data, "fee")))
                .with(Fact.LAST_QUOTE, Market.units(text(data, "quote_quantity")))
                .with(Fact.IS_MAKER, data.get("is_maker").asBoolean());
            default -> told.with(Fact.REPORT, ReportKind.RESULT);
        };
    }

    /** Adds what follows from a report. A fill that leaves no quantity has filled its order. */
    private Facts withDerived(final Facts told) {
        final Facts known = view.order(told.number(Fact.ORDER_ID));
        return switch ((ReportKind) told.get(Fact.REPORT)) {
            case ACCEPTED -> told.with(Fact.REMAINING, told.get(Fact.QUANTITY));
            case FILL -> told.with(Fact.EXECUTED, known.number(Fact.EXECUTED) + told.number(Fact.LAST_QUANTITY))
                .with(Fact.STATUS, told.number(Fact.REMAINING) == 0 ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED);
            default -> told;
        };
    }

    /** The exchange chooses the price of a peg, and the quantity of a sell by amount. */
    private static boolean hasPreview(final Terms order) {
        return order.market != Market.PERPETUAL && order.pricing == Pricing.FIXED &&
            (order.side == Side.BUY || order.get(OrderField.QUANTITY) != 0);
    }

    private void previewAndEnter(final Terms order, final Line line) {
        final Previews previews = world.truth().previews();
        final Previews.Moment asked = previews.now(accountId(), order.market.id());
        final Reply reply = line.v1("GET", "/order/preview?market=" + order.market + "&side=" + order.side +
            Stream.of(OrderField.PRICE, OrderField.STOP_PRICE, OrderField.QUANTITY, OrderField.QUOTE_QUANTITY)
                .filter(term -> order.get(term) != 0).map(term -> "&" + term + "=" + order.spelled(term)).collect(joining()),
            null);
        enter(order, line);
        if (reply.outcome() == Outcome.SUCCESS) {
            scheduler.trace().count("preview");
            final Previews.Told told = new Previews.Told(Market.lots(text(reply.body(), "max_quantity")),
                Market.units(text(reply.body(), "cost")), Market.units(text(reply.body(), "fee")));
            asked.account().named(order.clientOrderId).flatMap(entered -> previews.difference(asked, told, entered))
                .ifPresent(witness::fail);
        } else if (reply.outcome() == Outcome.FAILURE) {
            witness.onRejected(reply.code());
        }
    }

    private void enter(final Terms order, final Line line) {
        boolean isSettled = false;
        while (!isSettled) {
            final long deadlineMs = newDeadlineMs();
            final Attempts.Attempt attempt = entry(order, deadlineMs);
            final Reply reply = post("/order", fields(order).with("market", order.market).with("deadline", deadlineMs), line);
            onOrder(reply, reply.body());
            isSettled = settleEntry(attempt, order, reply, deadlineMs, line);
        }
    }

    private void enterBatch(final List<Terms> orders, final Line line) {
        final long deadlineMs = newDeadlineMs();
        final List<Attempts.Attempt> attempts = orders.stream().map(order -> entry(order, deadlineMs)).toList();
        final Reply reply = post("/orders", new Fields().with("market", orders.getFirst().market)
            .with("deadline", deadlineMs).with("orders", orders.stream().map(V1Client::fields).toList()), line);
        for (int i = 0; i < orders.size(); i++) {
            final Reply part = part(reply, i);
            onOrder(part, part.body());
            settleEntry(attempts.get(i), orders.get(i), part, deadlineMs, line);
        }
    }

    private void enterList(final Request.EnterList list, final Line line) {
        final long deadlineMs = newDeadlineMs();
        final List<Attempts.Attempt> attempts = list.orders().stream().map(order -> entry(order, deadlineMs)).toList();
        final Reply reply = post("/order/list", new Fields().with("market", list.orders().getFirst().market)
            .with("list_type", list.type()).with("client_list_id", list.clientListId()).with("deadline", deadlineMs)
            .with("orders", list.orders().stream().map(V1Client::fields).toList()), line);
        for (int i = 0; i < attempts.size(); i++) {
            onOrder(reply, reply.body().path("orders").path(i));
            settleEntry(attempts.get(i), list.orders().get(i), reply, deadlineMs, line);
        }
    }

    private void replace(final Request.Replace replace, final Line line) {
        final Terms order = replace.order();
        final long deadlineMs = newDeadlineMs();
        final Attempts.Attempt attempt = entry(order, deadlineMs);
        final Fields fields = fields(order).with("order_id", replace.original().get(Fact.ORDER_ID).toString())
            .with("new_client_order_id", order.clientOrderId).with("deadline", deadlineMs);
        fields.keySet().removeAll(List.of("client_order_id", "side"));
        final Reply reply = post("/order/replace", fields, line);
        onOrder(reply, reply.body());
        settleEntry(attempt, order, reply, deadlineMs, line);
    }

    /** Sends new orders, and sometimes retries them blindly: if their outcome is unknown, or as if a success had been lost. */
    private Reply post(final String route, final Fields body, final Line line) {
        final Reply first = line.v1("POST", route, body);
        final boolean isUnknown = first.outcome() == Outcome.UNKNOWN;
        final boolean isAccepted = first.outcome() == Outcome.SUCCESS && first.body().findValue("code") == null;
        if (!scheduler.chance(isUnknown ? 0.5 : isAccepted ? 0.05 : 0)) {
            return first;
        }
        scheduler.trace().count("retried order");
        host.sleep(scheduler.durationNs(2, 200));
        line.v1("POST", route, body);
        // The deadline that the first response names does not bind the retry.
        return isUnknown ? Reply.lost(first.sentNs()) : first;
    }

    private void amend(final List<Request.Amend> amends, final Line line) {
        final long deadlineMs = newDeadlineMs();
        final List<Attempts.Attempt> attempts = amends.stream().map(it -> amendment(it.order(), it.terms(), deadlineMs)).toList();
        final List<Fields> entries = amends.stream().map(it -> new Fields().with("price", it.price(), Market::price)
            .with("order_id", it.order().get(Fact.ORDER_ID).toString()).with("quantity", it.quantity(), Market::quantity))
            .toList();
        final boolean isBatch = amends.size() > 1;
        final Fields body = isBatch ? new Fields().with("orders", entries) : entries.getFirst();
        final Reply reply = line.v1("PUT", isBatch ? "/orders" : "/order", body.with("deadline", deadlineMs));
        for (int i = 0; i < amends.size(); i++) {
            final Reply part = isBatch ? part(reply, i) : reply;
            onOrder(part, part.body());
            settle(attempts.get(i), amends.get(i).order(), part);
        }
    }

    private void cancel(final Facts order, final Line line) {
        final Attempts.Attempt attempt = cancellation(order, Attempts.NO_DEADLINE);
        onCancel(attempt, order, line.v1("DELETE", "/order?order_id=" + order.get(Fact.ORDER_ID), null));
    }

    private void cancelBatch(final List<Facts> orders, final Line line) {
        final List<Attempts.Attempt> attempts = orders.stream().map(order -> cancellation(order, Attempts.NO_DEADLINE)).toList();
        final Reply reply = line.v1("POST", "/orders/cancel", new Fields().with("orders",
            orders.stream().map(order -> new Fields().with("order_id", order.get(Fact.ORDER_ID).toString())).toList()));
        IntStream.range(0, orders.size()).forEach(i -> onCancel(attempts.get(i), orders.get(i), part(reply, i)));
    }

    private void onCancel(final Attempts.Attempt attempt, final Facts order, final Reply reply) {
        if (reply.outcome() == Outcome.SUCCESS) {
            witness.onOrder(facts(reply.body()).with(Fact.STATUS, OrderStatus.CANCELLED), reply.sentNs());
        }
        settle(attempt, order, reply);
    }

    /** The response to one entry of a batch. */
    private static Reply part(final Reply reply, final int index) {
        if (reply.outcome() != Outcome.SUCCESS) {
            return reply;
        }
        final JsonNode part = reply.body().get("orders").get(index);
        final String code = part.path("code").asString();
        final Outcome failure = "OUTCOME_UNKNOWN".equals(code) ? Outcome.UNKNOWN : Outcome.FAILURE;
        return reply.part(code.isEmpty() ? Outcome.SUCCESS : failure, code, part);
    }

    private static Fields fields(final Terms order) {
        final Fields fields = new Fields();
        OrderField.NUMBERS.forEach(term -> fields.with(term.toString(), order.spelled(term)));
        order.labels.forEach((label, value) -> fields.with(label.field(), value));
        order.flags.forEach(flag -> fields.with(flag.field(), true));
        return fields.with("client_order_id", order.clientOrderId).with("side", order.side).with("type", order.type)
            .with("time_in_force", order.type == OrderType.MARKET ? null : order.timeInForce)
            .with("pricing", order.pricing == Pricing.FIXED ? null : order.pricing)
            .with("stp_mode", order.selfTradePrevention);
    }

    /** It is null if the message shows none, because only some kinds of messages do. */
    private static Map<OrderLabel, Long> labels(final JsonNode order) {
        final Map<OrderLabel, Long> labels = OrderLabel.read(label -> order.path(label.field()).asLong());
        return labels.isEmpty() ? null : labels;
    }
}
