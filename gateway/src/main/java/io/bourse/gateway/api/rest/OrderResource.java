package io.bourse.gateway.api.rest;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OrderPage;
import io.bourse.client.cluster.OrderResult;
import io.bourse.client.cluster.Outcome;
import io.bourse.client.cluster.ReplaceResult;
import io.bourse.gateway.api.rest.OrderResponses.Amended;
import io.bourse.gateway.api.rest.OrderResponses.Cancelled;
import io.bourse.gateway.api.rest.OrderResponses.Entered;
import io.bourse.gateway.api.rest.OrderResponses.Replaced;
import io.bourse.gateway.api.rest.OrderResponses.State;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.OrderEntry;
import io.bourse.gateway.trading.orders.OrderForm;
import io.bourse.gateway.trading.orders.PastOrders;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.StoredOrders;
import io.bourse.schema.Side;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.READ;
import static io.bourse.gateway.transport.identity.Access.TRADE;
import static io.bourse.gateway.transport.request.RequestErrors.awaitOk;

/** Enters, shows, amends, replaces and cancels single orders. */
public final class OrderResource {
    private static final String PATH = "/api/v1/order";

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final StoredOrders storedOrders;
    private final OrderEntry orderEntry;

    public OrderResource(
        final ClusterRequests cluster, final Catalogue catalogue, final StoredOrders storedOrders, final OrderEntry orderEntry) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.storedOrders = storedOrders;
        this.orderEntry = orderEntry;
    }

    public List<Route> routes() {
        final Field orderId = Field.id("order_id");
        final Field clientOrderId = Field.text("client_order_id");
        final Field market = Field.text("market");
        return List.of(
            Route.post(PATH, TRADE, one(Entered.class, this::create),
                with(OrderFields.TERMS, market, Field.text("side"), clientOrderId, Route.FIRST_SENT))
                .failing("Failed to Create Order"),
            Route.get(PATH, READ, one(ShownOrder.class, this::show), orderId, clientOrderId, market).optionalBody(),
            Route.put(PATH, TRADE, one(Amended.class, this::amend), orderId, clientOrderId, market, Field.decimal("price"),
                Field.decimal("quantity")).failing("Failed to Amend Order"),
            Route.post(PATH + "/replace", TRADE, one(Replaced.class, this::replace),
                with(OrderFields.TERMS, orderId, clientOrderId, market,
                Field.text("mode"), Field.flag("keep_total"), Field.flag("only_unfilled"), Field.text("new_client_order_id"),
                Route.FIRST_SENT))
                .failing("Failed to Replace Order"),
            Route.delete(PATH, TRADE, one(Cancelled.class, this::cancel), orderId, clientOrderId, market).optionalBody()
                .failing("Failed to Cancel Order"));
    }

    private Entered create(final HttpCall call) {
        final Instrument instrument = catalogue.instrument(call.parameters().required("market"));
        return enter(orderEntry, call, instrument, call.parameters()).await();
    }

    /** Sends a new order. */
    static Sent<Entered> enter(
        final OrderEntry orderEntry, final HttpCall call, final Instrument instrument, final Parameters parameters) {
        final OrderForm form = OrderFields.read(parameters, instrument);
        final Supplier<OrderResult> result = orderEntry.order(call.principal().accountId(), form);
        return () -> Entered.of("Created Order", call, form, result.get());
    }

    private ShownOrder show(final HttpCall call) {
        return find(call, OrderId.of(call.parameters()),
            open -> ShownOrder.of(call.principal(), instrument(open.instrumentId()), open),
            past -> ShownOrder.of(call.principal(), instrument(past.instrumentId()), past));
    }

    /** Looks the order up first, because its market defines the units of price and quantity. */
    private Amended amend(final HttpCall call) {
        final OrderId id = amendedId(call.parameters());
        final Original original = original(call, id);
        return amend(cluster, call, call.parameters(), original.instrument, original.side, id).await();
    }

    /** The order that an amend names. */
    static OrderId amendedId(final Parameters parameters) {
        final OrderId id = OrderId.of(parameters);
        if (parameters.text("price") == null && parameters.text("quantity") == null) {
            throw RequestCode.MISSING_FIELD.error("Give a price, a quantity or both.");
        }
        return id;
    }

    /** Sends the amend of an order with this market and side. The engine validates it. */
    static Sent<Amended> amend(
        final ClusterRequests cluster, final HttpCall call, final Parameters parameters, final Instrument instrument,
        final Side side, final OrderId id) {
        final long priceTicks = parameters.text("price") == null ?
            ClusterRequests.UNCHANGED : OrderForm.price(new BigDecimal(parameters.required("price")), instrument);
        final long quantityLots = parameters.text("quantity") == null ?
            ClusterRequests.UNCHANGED : OrderForm.quantity(new BigDecimal(parameters.required("quantity")), instrument);
        final CompletableFuture<Outcome> command = cluster
            .amendOrder(call.principal().accountId(), id.orderId(), id.clientOrderId(), priceTicks, quantityLots);
        return () -> {
            final Outcome outcome = awaitOk(command);
            final OrderState order = OrderState.amended(instrument.instrumentId(), side, outcome);
            // A quantity that is already executed closes the order, which keeps its terms.
            return new Amended(State.of("Amended Order", call, instrument, order, outcome.fills()),
                instrument.priceText(order.priceTicks()), instrument.quantityText(order.quantityLots()));
        };
    }

    private Replaced replace(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final OrderId id = OrderId.of(parameters);
        final int mode = mode(parameters);
        final Original original = original(call, id);
        final OrderForm form =
            OrderFields.read(parameters, original.instrument, original.side, parameters.text("new_client_order_id"));
        final ReplaceResult result =
            orderEntry.replace(call.principal().accountId(), id.orderId(), id.clientOrderId(), original.orderId, mode, form);
        return switch (result) {
            case final ReplaceResult.Replaced it ->
                new Replaced(Entered.of("Replaced Order", call, form, it.order()), Long.toString(original.orderId));
            case final ReplaceResult.CancelledOnly it -> {
                final RequestError error = RequestErrors.of(it.reason());
                throw error.code().error(error.getMessage() + " The original order is cancelled.");
            }
            case final ReplaceResult.Rejected it -> throw RequestErrors.of(it.reason());
        };
    }

    private static int mode(final Parameters parameters) {
        final int mode = switch (parameters.text("mode", "ATOMIC")) {
            case "ATOMIC" -> ClusterRequests.REPLACE_ATOMIC;
            case "CANCEL_REGARDLESS" -> ClusterRequests.REPLACE_CANCEL_REGARDLESS;
            default -> throw TradingCode.INVALID_MODE.error("The mode must be ATOMIC or CANCEL_REGARDLESS.");
        };
        return mode | (Boolean.parseBoolean(parameters.text("keep_total")) ? ClusterRequests.REPLACE_KEEP_TOTAL : 0) |
            (Boolean.parseBoolean(parameters.text("only_unfilled")) ? ClusterRequests.REPLACE_ONLY_UNFILLED : 0);
    }

    private Cancelled cancel(final HttpCall call) {
        return cancel(cluster, catalogue, call, OrderId.of(call.parameters())).await();
    }

    /** Sends a cancel. */
    static Sent<Cancelled> cancel(
        final ClusterRequests cluster, final Catalogue catalogue, final HttpCall call, final OrderId id) {
        final CompletableFuture<Outcome> command =
            cluster.cancelOrder(call.principal().accountId(), id.orderId(), id.clientOrderId());
        return () -> {
            final Outcome outcome = awaitOk(command);
            final Optional<Instrument> market =
                outcome.change().map(change -> catalogue.instrument(change.instrumentId()));
            return new Cancelled(Long.toString(outcome.order().orderId()), "Cancelled Order",
                market.map(it -> it.quantityText(outcome.executedLots())).orElse(null),
                market.map(it -> it.quoteText(outcome.executedQuote())).orElse(null));
        };
    }

    /** The order to be changed. It may have ended meanwhile: then a repeated request still gets its response. */
    private Original original(final HttpCall call, final OrderId id) {
        return find(call, id,
            open -> new Original(open.orderId(), instrument(open.instrumentId()), open.side()),
            past -> new Original(past.orderId(), instrument(past.instrumentId()), Side.valueOf(past.side())));
    }

    private Instrument instrument(final int instrumentId) {
        return catalogue.requiredInstrument(instrumentId);
    }

    /** Finds an order: open ones in the engine, past ones in PostgreSQL. */
    private <T> T find(
        final HttpCall call, final OrderId id, final Function<ClusterRequests.OpenOrder, T> open,
        final Function<History.OrderRow, T> past) {
        final long accountId = call.principal().accountId();
        final OrderPage page = cluster.openOrder(accountId, id.orderId(), id.clientOrderId()).join();
        if (!page.orders().isEmpty()) {
            return open.apply(page.orders().getFirst());
        }
        ReadYourWrites.await(storedOrders, page.eventSequence());
        return past.apply(PastOrders.find(storedOrders, accountId, id.orderId(), id.clientOrderId())
            .orElseThrow(() -> RequestErrors.asOf(OrderId.unknown(), page)));
    }

    private static Field[] with(final Field[] fields, final Field... more) {
        return Stream.concat(Stream.of(more), Stream.of(fields)).toArray(Field[]::new);
    }

    /** A command on its way to the cluster. */
    @FunctionalInterface
    interface Sent<A> {
        /** Waits for the outcome and returns the response; throws if the command was rejected. */
        A await();
    }

    private record Original(long orderId, Instrument instrument, Side side) {
    }
}
