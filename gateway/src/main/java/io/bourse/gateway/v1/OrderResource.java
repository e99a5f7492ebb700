package io.bourse.gateway.v1;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.core.OrderEntry;
import io.bourse.gateway.core.OrderForm;
import io.bourse.gateway.core.ReadYourWrites;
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
import io.bourse.persistence.query.History;
import io.bourse.schema.Pricing;
import io.bourse.schema.Side;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

import static io.bourse.gateway.identity.Access.READ;
import static io.bourse.gateway.identity.Access.TRADE;
import static io.bourse.gateway.request.RequestErrors.awaitOk;

/** Enters, shows, amends, replaces and cancels single orders. */
final class OrderResource {
    static final AnswerSchema CANCELLED =
        AnswerSchema.of("status", "order_id").optional("executed_quantity", "executed_quote_quantity");
    private static final AnswerSchema STATE = AnswerSchema.of("status", "order_id", "user_id", "market", "side", "order_status",
        "executed_quantity", "executed_quote_quantity", "remaining_quantity", "timestamp").with("fills",
        AnswerSchema.listOf("trade_id", "price", "quantity", "quote_quantity", "fee", "fee_asset"));
    static final AnswerSchema ENTERED = STATE.and("order_type", "time_in_force").optional("client_order_id", "price");

    private static final String PATH = "/api/v1/order";

    private final Services services;

    OrderResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        final Field orderId = Field.id("order_id");
        final Field clientOrderId = Field.text("client_order_id");
        final Field market = Field.text("market");
        return List.of(
            Route.post(PATH, TRADE, this::create,
                with(OrderForm.TERMS, market, Field.text("side"), clientOrderId, Route.FIRST_SENT))
                .failing("Failed to Create Order").answering(ENTERED),
            Route.get(PATH, READ, this::show, orderId, clientOrderId, market).optionalBody()
                .answering(OrderTexts.ORDER),
            Route.put(PATH, TRADE, this::amend, orderId, clientOrderId, market, Field.decimal("price"),
                Field.decimal("quantity")).failing("Failed to Amend Order").answering(STATE.and("price", "quantity")),
            Route.post(PATH + "/replace", TRADE, this::replace, with(OrderForm.TERMS, orderId, clientOrderId, market,
                Field.text("mode"), Field.flag("keep_total"), Field.flag("only_unfilled"), Field.text("new_client_order_id"),
                Route.FIRST_SENT))
                .failing("Failed to Replace Order")
                .answering(ENTERED.and("replaced_order_id")),
            Route.delete(PATH, TRADE, this::cancel, orderId, clientOrderId, market).optionalBody()
                .failing("Failed to Cancel Order").answering(CANCELLED));
    }

    private HttpAnswer create(final HttpCall call) {
        final Instrument instrument = services.catalogue().instrument(call.parameters().required("market"));
        return HttpAnswer.ok(enter(services, call, instrument, call.parameters()).await());
    }

    /** Sends a new order. */
    static Sent enter(final Services services, final HttpCall call, final Instrument instrument, final Parameters parameters) {
        final OrderForm form = OrderForm.of(parameters, instrument);
        final CompletableFuture<Outcome> command = new OrderEntry(services, call.principal().accountId()).order(form);
        return () -> entered("Created Order", call, form, awaitOk(command));
    }

    private HttpAnswer show(final HttpCall call) {
        return HttpAnswer.ok(find(call, OrderId.of(call.parameters()),
            open -> OrderTexts.open(call.principal(), instrument(open.instrumentId()), open),
            past -> OrderTexts.past(call.principal(), instrument(past.instrumentId()), past)));
    }

    /** Looks the order up first, because its market defines the units of price and quantity. The engine validates the amend. */
    private HttpAnswer amend(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final OrderId id = OrderId.of(parameters);
        if (parameters.text("price") == null && parameters.text("quantity") == null) {
            throw RequestError.badRequest("MISSING_FIELD", "Give a price, a quantity or both.");
        }
        final Original original = original(call, id);
        final Instrument instrument = original.instrument;
        final long priceTicks = parameters.text("price") == null ?
            ClusterRequests.UNCHANGED : OrderForm.price("price", parameters, instrument);
        final long quantityLots = parameters.text("quantity") == null ?
            ClusterRequests.UNCHANGED : OrderForm.quantity(parameters, instrument);
        final Outcome outcome = awaitOk(services.cluster()
            .amendOrder(call.principal().accountId(), id.orderId(), id.clientOrderId(), priceTicks, quantityLots));
        final Map<String, Object> answer = state("Amended Order", call, instrument, original.side, outcome);
        final Outcome.Change change = outcome.change().orElseThrow();
        answer.put("price", instrument.priceText(change.priceTicks()));
        // A quantity that is already executed closes the order, which keeps its terms.
        answer.put("quantity",
            instrument.quantityText(quantityLots == ClusterRequests.UNCHANGED ? change.quantityLots() : quantityLots));
        return HttpAnswer.ok(answer);
    }

    private HttpAnswer replace(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final OrderId id = OrderId.of(parameters);
        final int mode = mode(parameters);
        final Original original = original(call, id);
        final OrderForm form =
            OrderForm.of(parameters, original.instrument, original.side, parameters.text("new_client_order_id"));
        final Outcome outcome = new OrderEntry(services, call.principal().accountId())
            .replace(id.orderId(), id.clientOrderId(), original.orderId, mode, form);
        return replaced(call, original, form, outcome);
    }

    private static int mode(final Parameters parameters) {
        final int mode = switch (parameters.text("mode", "ATOMIC")) {
            case "ATOMIC" -> ClusterRequests.REPLACE_ATOMIC;
            case "CANCEL_REGARDLESS" -> ClusterRequests.REPLACE_CANCEL_REGARDLESS;
            default -> throw RequestError.badRequest("INVALID_MODE", "The mode must be ATOMIC or CANCEL_REGARDLESS.");
        };
        return mode | (Boolean.parseBoolean(parameters.text("keep_total")) ? ClusterRequests.REPLACE_KEEP_TOTAL : 0) |
            (Boolean.parseBoolean(parameters.text("only_unfilled")) ? ClusterRequests.REPLACE_ONLY_UNFILLED : 0);
    }

    private static HttpAnswer replaced(
        final HttpCall call, final Original original, final OrderForm form, final Outcome outcome) {
        if (!outcome.isOk() && outcome.count() > 0) {
            final RequestError error = RequestErrors.of(outcome.code());
            throw RequestError.of(error.status(), error.code(), error.getMessage() + " The original order is cancelled.");
        }
        RequestErrors.requireOk(outcome.code());
        final Map<String, Object> answer = entered("Replaced Order", call, form, outcome);
        answer.put("replaced_order_id", Long.toString(original.orderId));
        return HttpAnswer.ok(answer);
    }

    private HttpAnswer cancel(final HttpCall call) {
        return HttpAnswer.ok(cancel(services, call, OrderId.of(call.parameters())).await());
    }

    /** Sends a cancel. */
    static Sent cancel(final Services services, final HttpCall call, final OrderId id) {
        final CompletableFuture<Outcome> command =
            services.cluster().cancelOrder(call.principal().accountId(), id.orderId(), id.clientOrderId());
        return () -> {
            final Outcome outcome = awaitOk(command);
            final Map<String, Object> answer =
                Json.object("order_id", Long.toString(outcome.subjectId()), "status", "Cancelled Order");
            outcome.change().map(change -> services.catalogue().instrument(change.instrumentId())).ifPresent(instrument -> {
                answer.put("executed_quantity", instrument.quantityText(outcome.executedLots()));
                answer.put("executed_quote_quantity", instrument.quoteText(outcome.executedQuote()));
            });
            return answer;
        };
    }

    /** The order to be changed. It may have ended meanwhile: then a repeated request still gets its answer. */
    private Original original(final HttpCall call, final OrderId id) {
        return find(call, id,
            open -> new Original(open.orderId(), instrument(open.instrumentId()), open.side()),
            past -> new Original(past.orderId(), instrument(past.instrumentId()), Side.valueOf(past.side())));
    }

    private Instrument instrument(final int instrumentId) {
        return services.catalogue().requiredInstrument(instrumentId);
    }

    /** Finds an order: open ones in the engine, past ones in PostgreSQL. */
    private <T> T find(
        final HttpCall call, final OrderId id, final Function<ClusterRequests.OpenOrder, T> open,
        final Function<History.OrderRow, T> past) {
        final long accountId = call.principal().accountId();
        final OrderPage page = services.cluster().openOrder(accountId, id.orderId(), id.clientOrderId()).join();
        if (!page.orders().isEmpty()) {
            return open.apply(page.orders().getFirst());
        }
        ReadYourWrites.await(services.history(), page.eventSequence());
        return past.apply(services.history().orders()
            .find(accountId, id.orderId(), id.clientOrderId()).orElseThrow(OrderId::unknown));
    }

    private static Map<String, Object> entered(
        final String status, final HttpCall call, final OrderForm form, final Outcome outcome) {
        final Map<String, Object> answer = state(status, call, form.instrument(), form.side(), outcome);
        final String clientOrderId = form.order().clientOrderId();
        answer.put("client_order_id", clientOrderId.isEmpty() ? null : clientOrderId);
        if (form.order().entry().pricing() != Pricing.FIXED && outcome.priceTicks() != 0) {
            answer.put("price", form.instrument().priceText(outcome.priceTicks()));
        }
        answer.put("order_type", form.order().type().name());
        answer.put("time_in_force", form.order().timeInForce().name());
        return answer;
    }

    private static Map<String, Object> state(
        final String status, final HttpCall call, final Instrument instrument, final Side side, final Outcome outcome) {
        return Json.object(
            "status", status,
            "order_id", Long.toString(outcome.subjectId()),
            "user_id", call.principal().userId(),
            "market", instrument.symbol(),
            "side", side.name(),
            "order_status", outcome.status().name(),
            "executed_quantity", instrument.quantityText(outcome.executedLots()),
            "executed_quote_quantity", instrument.quoteText(outcome.executedQuote()),
            "remaining_quantity", instrument.quantityText(outcome.remainingLots()),
            "timestamp", TimeUnit.NANOSECONDS.toMillis(outcome.timestampNs()),
            "fills", outcome.fills().stream().map(fill -> fill(instrument, side, fill)).toList());
    }

    private static Map<String, Object> fill(final Instrument instrument, final Side side, final Outcome.Fill fill) {
        final Asset feeAsset = instrument.feeAsset(fill.feeAssetId(), side == Side.BUY);
        return Json.object(
            "trade_id", fill.tradeId(),
            "price", instrument.priceText(fill.priceTicks()),
            "quantity", instrument.quantityText(fill.quantityLots()),
            "quote_quantity", instrument.quoteText(fill.quoteAmount()),
            "fee", feeAsset.amountText(fill.fee()),
            "fee_asset", feeAsset.symbol());
    }

    private static Field[] with(final Field[] fields, final Field... more) {
        return Stream.concat(Stream.of(more), Stream.of(fields)).toArray(Field[]::new);
    }

    /** A command on its way to the cluster. */
    @FunctionalInterface
    interface Sent {
        /** Waits for the outcome and returns the answer; throws if the command was rejected. */
        Map<String, Object> await();
    }

    private record Original(long orderId, Instrument instrument, Side side) {
    }
}
