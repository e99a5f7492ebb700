package io.bourse.gateway.api.rest;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.OpenOrder;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.client.perpetual.Holding;
import io.bourse.engine.OrderRules;
import io.bourse.gateway.api.rest.OrderResponses.Entered;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.trading.orders.OpenOrders;
import io.bourse.gateway.trading.orders.OrderEntry;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.ErrorCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.MarginAction;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import io.bourse.wire.OrderFlag;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import static io.bourse.client.cluster.ClusterRequests.UNCHANGED;
import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.READ;
import static io.bourse.gateway.transport.identity.Access.TRADE;

/** Protects and closes positions, and moves their margin. A change may name the state that its sender has seen. */
public final class PositionResource {
    private static final Field MARKET = Field.text("market");
    private static final Field SEEN_QUANTITY = Field.decimal("position_quantity");
    private static final Field SEEN_MARGIN = Field.decimal("isolated_balance");
    private static final Field TAKE_PROFIT = Field.decimal("take_profit_price");
    private static final Field STOP_LOSS = Field.decimal("stop_loss_price");

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Futures futures;
    private final OrderEntry orderEntry;

    public PositionResource(
        final ClusterRequests cluster, final Catalogue catalogue, final Futures futures, final OrderEntry orderEntry) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.futures = futures;
        this.orderEntry = orderEntry;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/api/v1/futures/exits", READ, many(Exit.class, this::exits)),
            Route.post("/api/v1/futures/exits", TRADE, one(Done.class, this::setExits), MARKET, TAKE_PROFIT, STOP_LOSS,
                SEEN_QUANTITY),
            Route.post("/api/v1/futures/margin", TRADE, one(Done.class, this::adjustMargin), MARKET, Field.decimal("amount"),
                SEEN_MARGIN, Route.FIRST_SENT),
            Route.post("/api/v1/order/close", TRADE, one(Entered.class, this::close), MARKET, Field.text("client_order_id"),
                SEEN_QUANTITY, Route.FIRST_SENT).failing("Failed to Close Position"));
    }

    private List<Exit> exits(final HttpCall call) {
        return holdings(call).filter(held -> held.lots() != 0).flatMap(held -> {
            final List<OpenOrder> orders = OpenOrders.all(cluster, call.principal().accountId(), held.instrumentId()).join();
            return orders.stream().filter(order -> isExit(order, held)).map(exit -> exit(exit, held, orders));
        }).toList();
    }

    private static boolean isExit(final OpenOrder order, final Holding held) {
        return order.side() == closingSide(held) && !order.isPending() && OrderRules.isExit(order.terms().type().value(),
            OrderFlag.bits(order.terms().flags()), order.terms().trailingDeltaBasisPoints());
    }

    private Exit exit(final OpenOrder order, final Holding held, final List<OpenOrder> others) {
        final Instrument market = catalogue.requiredInstrument(held.instrumentId());
        final long lots = Math.abs(held.lots());
        final long coveredLots = OrderRules.coveredLots(OrderFlag.bits(order.terms().flags()), order.remainingLots(), lots);
        final Coverage coverage = order.terms().flags().contains(OrderFlag.CLOSE_POSITION) ? Coverage.POSITION :
            coveredLots == lots ? Coverage.ALL_FOR_NOW : Coverage.PART;
        final String entryId = others.stream()
            .filter(it -> it.orderListId() != 0 && it.orderListId() == order.orderListId() && it.side() != order.side())
            .map(it -> Long.toString(it.orderId())).findFirst().orElse(null);
        return new Exit(market.symbol(), Long.toString(order.orderId()), order.terms().type().name(),
            market.priceText(order.terms().stopPriceTicks()), market.quantityText(coveredLots), coverage.name(), entryId);
    }

    private Done setExits(final HttpCall call) {
        final Instrument market = market(call);
        final long profitTicks = units(call, TAKE_PROFIT.name(), TradingCode.INVALID_STOP_PRICE, market::parsePrice, UNCHANGED);
        final long lossTicks = units(call, STOP_LOSS.name(), TradingCode.INVALID_STOP_PRICE, market::parsePrice, UNCHANGED);
        if (profitTicks == UNCHANGED && lossTicks == UNCHANGED) {
            throw RequestCode.MISSING_FIELD.error("Give a take_profit_price, a stop_loss_price or both.");
        }
        final ResultCode code = futures.requests()
            .setExits(call.principal().accountId(), market.instrumentId(), seenLots(call, market), profitTicks, lossTicks)
            .join().code();
        if (code == ResultCode.INVALID_STATE) {
            throw changed(SEEN_QUANTITY, market.quantityText(holding(call, market).lots()));
        }
        RequestErrors.requireOk(code);
        return new Done("Set Exits");
    }

    private static long seenLots(final HttpCall call, final Instrument market) {
        final long lots =
            units(call, SEEN_QUANTITY.name(), TradingCode.INVALID_QUANTITY, it -> Math.abs(market.parseQuantity(it)), UNCHANGED);
        return lots != UNCHANGED && call.parameters().text(SEEN_QUANTITY.name()).startsWith("-") ? -lots : lots;
    }

    private Done adjustMargin(final HttpCall call) {
        final Instrument market = market(call);
        final long amount = FuturesResource.signedAmount(call, market.quote());
        if (call.parameters().text(SEEN_MARGIN.name()) != null) {
            requireAsSeen(call, SEEN_MARGIN, holding(call, market).isolatedBalance(), market::quoteText);
        }
        futures.change(call.principal().accountId(), market, MarginAction.ADJUST_ISOLATED, amount);
        return new Done("Adjusted Margin");
    }

    /** The order is reduce-only, so a fill between the comparison and its entry cannot make it close more than was seen. */
    private Entered close(final HttpCall call) {
        final Instrument market = market(call);
        final Holding held = holding(call, market);
        requireAsSeen(call, SEEN_QUANTITY, held.lots(), market::quantityText);
        if (held.lots() == 0) {
            throw RequestErrors.of(ResultCode.REDUCE_ONLY_REJECTED);
        }
        final Map<String, String> order = new HashMap<>(Map.of("side", closingSide(held).name(), "type", "MARKET",
            "quantity", market.quantityText(Math.abs(held.lots())), "reduce_only", "true"));
        order.computeIfAbsent("client_order_id", call.parameters()::text);
        return OrderResource.enter(orderEntry, call, market, new Parameters(order)).await();
    }

    /** Rejects a request whose field, if it has it, names another value than the present one. */
    public static void requireAsSeen(final HttpCall call, final Field field, final long units, final LongFunction<String> text) {
        final String seen = call.parameters().text(field.name());
        if (seen != null && new BigDecimal(seen).compareTo(new BigDecimal(text.apply(units))) != 0) {
            throw changed(field, text.apply(units));
        }
    }

    private static RequestError changed(final Field field, final String now) {
        return TradingCode.TERMS_CHANGED
            .error("What the request names as seen has changed. Repeat it with the value in this response if you still want it.")
            .with(Map.of(field.name(), now));
    }

    static long units(
        final HttpCall call, final String name, final ErrorCode code, final ToLongFunction<String> parser, final long missing) {
        final String text = call.parameters().text(name);
        if (text == null) {
            return missing;
        }
        return new BigDecimal(text).signum() == 0 ? 0 : call.parameters().units(code, name, parser);
    }

    private static Side closingSide(final Holding held) {
        return held.lots() > 0 ? Side.SELL : Side.BUY;
    }

    private Holding holding(final HttpCall call, final Instrument market) {
        return holdings(call).filter(it -> it.instrumentId() == market.instrumentId()).findFirst()
            .orElse(new Holding(market.instrumentId(), 0, 0, 0, 0, false, 0, 0));
    }

    private Stream<Holding> holdings(final HttpCall call) {
        return futures.account(call.principal().accountId(), false).positions().stream().map(FuturesAccount.Position::holding);
    }

    private Instrument market(final HttpCall call) {
        return futures.instrument(call.parameters().required(MARKET.name()));
    }

    /** Why an exit covers its quantity. */
    private enum Coverage { POSITION, ALL_FOR_NOW, PART }

    record Exit(
        String market, String orderId, String orderType, String stopPrice, String coveredQuantity, String coverage,
        @OrMissing String entryOrderId) {
    }
}
