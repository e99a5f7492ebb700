package io.bourse.gateway.api.binance;

import io.bourse.client.Instrument;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.request.Json;
import io.bourse.persistence.query.History;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Orders, trades and prevented matches of an account, from PostgreSQL. */
public final class PastEndpoints {
    private static final int ROWS = 500;
    private static final int ROWS_MAX = 1_000;
    private static final long TO_MS_MAX = Long.MAX_VALUE / TimeUnit.MILLISECONDS.toNanos(1);

    private final Catalogue catalogue;
    private final History history;
    private final ReadYourWrites readYourWrites;

    public PastEndpoints(final Catalogue catalogue, final History history, final ReadYourWrites readYourWrites) {
        this.catalogue = catalogue;
        this.history = history;
        this.readYourWrites = readYourWrites;
    }

    public void addTo(final Map<String, Endpoint> endpoints) {
        endpoints.put("GET /api/v3/allOrders", new Endpoint(20, Scope.READ, this::all));
        endpoints.put("GET /api/v3/myTrades", new Endpoint(20, Scope.READ, this::trades));
        endpoints.put("GET /api/v3/myPreventedMatches", new Endpoint(20, Scope.READ, this::preventedMatches));
        // Allocations come from other venues; there are none.
        endpoints.put("GET /api/v3/myAllocations", new Endpoint(4, Scope.READ, call -> HttpResponse.ok(List.of())));
    }

    private Instrument instrument(final Call call) {
        return call.instrument(catalogue);
    }

    /** Orders from an id or a time on, else the newest; always oldest first. */
    private HttpResponse all(final Call call) {
        final int limit = call.form().limit(ROWS, ROWS_MAX);
        final boolean isFromStart = call.form().text("orderId") != null || call.form().text("startTime") != null;
        final long fromNs = fromNs(call);
        final long toNs = toNs(call);
        final long orderId = call.form().number("orderId", 0);
        final Instrument instrument = instrument(call);
        readYourWrites.awaitAccount(call.accountId());
        return HttpResponse.ok(history.orders().inOrder(
            call.accountId(), instrument.instrumentId(), orderId, fromNs, toNs, isFromStart, limit).stream()
            .map(row -> OrderTexts.order(instrument, OrderState.of(row))).toList());
    }

    private HttpResponse trades(final Call call) {
        final Instrument instrument = instrument(call);
        readYourWrites.awaitAccount(call.accountId());
        return HttpResponse.ok(trades(history, call, instrument).stream().map(row -> OrderTexts.trade(instrument, row)).toList());
    }

    /** The caller's trades, oldest first. */
    static List<History.OwnTradeRow> trades(final History history, final Call call, final Instrument instrument) {
        final boolean isFromStart = call.form().text("fromId") != null || call.form().text("startTime") != null;
        final History.OwnTradesQuery query = new History.OwnTradesQuery(call.accountId(), instrument.instrumentId(), call.form()
            .number("orderId", 0), call.form().number("fromId", 0), Long.MAX_VALUE, fromNs(call), toNs(call), isFromStart);
        final List<History.OwnTradeRow> rows = history.ownTrades(query, call.form().limit(ROWS, ROWS_MAX));
        return isFromStart ? rows : rows.reversed();
    }

    /** Prevented matches by id, by order, or from an id on; oldest first. */
    private HttpResponse preventedMatches(final Call call) {
        final int limit = call.form().limit(ROWS, ROWS_MAX);
        final long one = call.form().number("preventedMatchId", 0);
        final long orderId = call.form().number("orderId", 0);
        final long fromId = one == 0 ? call.form().number("fromPreventedMatchId", 0) : one;
        final Instrument instrument = instrument(call);
        readYourWrites.awaitAccount(call.accountId());
        return HttpResponse.ok(history.preventedMatches(
            call.accountId(), instrument.instrumentId(), orderId, fromId, one == 0 ? limit : 1).stream()
            .filter(row -> one == 0 || row.preventedMatchId() == one)
            .map(row -> Json.object(
                "symbol", MarketEndpoints.symbol(instrument), "preventedMatchId", row.preventedMatchId(),
                "takerOrderId", row.takerOrderId(), "makerSymbol", MarketEndpoints.symbol(instrument),
                "makerOrderId", row.makerOrderId(), "selfTradePreventionMode", row.selfTradePrevention(),
                "price", Spelling.price(instrument, row.priceTicks()),
                "makerPreventedQuantity", Spelling.quantity(instrument, row.makerPreventedLots()),
                "takerPreventedQuantity", Spelling.quantity(instrument, row.takerPreventedLots()),
                "transactTime", TimeUnit.NANOSECONDS.toMillis(row.timestampNs()))).toList());
    }

    static long fromNs(final Call call) {
        return TimeUnit.MILLISECONDS.toNanos(Math.min(call.form().timeMs("startTime", 0), TO_MS_MAX));
    }

    /** End of the time range, including its last millisecond. */
    static long toNs(final Call call) {
        final long toMs = call.form().timeMs("endTime", TO_MS_MAX);
        return toMs >= TO_MS_MAX ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(toMs + 1) - 1;
    }
}
