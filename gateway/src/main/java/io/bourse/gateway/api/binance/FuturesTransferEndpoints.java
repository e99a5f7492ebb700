package io.bourse.gateway.api.binance;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.request.Json;
import io.bourse.persistence.query.FuturesHistory;
import io.bourse.persistence.query.FuturesHistory.Window;
import io.bourse.persistence.query.History;
import io.bourse.schema.PositionCause;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The past transfers between spot and futures, and between a futures wallet and an isolated position. */
public final class FuturesTransferEndpoints {
    private static final int PAGE_ROWS = 10;
    private static final int PAGE_ROWS_MAX = 100;
    /** The pages divide this many of the newest transfers in the requested period. */
    private static final int TRANSFERS_MAX = 1_000;

    private final Catalogue catalogue;
    private final History history;
    private final ReadYourWrites readYourWrites;

    public FuturesTransferEndpoints(final Catalogue catalogue, final History history, final ReadYourWrites readYourWrites) {
        this.catalogue = catalogue;
        this.history = history;
        this.readYourWrites = readYourWrites;
    }

    /** Adds its routes. */
    public void addTo(final Map<String, Endpoint> endpoints) {
        endpoints.put("GET /sapi/v1/asset/transfer", new Endpoint(10, Scope.READ, call ->
            transfers(call, "MAIN_UMFUTURE", "UMFUTURE_MAIN")));
        endpoints.put("GET /sapi/v1/futures/transfer", new Endpoint(10, Scope.READ, call -> transfers(call, "1", "2")));
        endpoints.put("GET /fapi/v1/positionMargin/history", new Endpoint(30, Scope.READ, this::marginChanges));
    }

    private HttpResponse transfers(final Call call, final String in, final String out) {
        final String type = call.form().choice("type", in, out);
        final Asset asset = call.form().text("asset") == null ? null : catalogue.asset(call.form().text("asset"));
        final long size = Math.clamp(call.form().number("size", PAGE_ROWS), 1, PAGE_ROWS_MAX);
        final long page = Math.clamp(call.form().number("current", 1), 1, Integer.MAX_VALUE);
        final Window window = new Window(PastEndpoints.fromNs(call), PastEndpoints.toNs(call), false, TRANSFERS_MAX);
        final List<Map<String, Object>> rows = entries(call, 0, PositionCause.TRANSFER, window).stream()
            .filter(entry -> asset == null || entry.assetId() == asset.assetId())
            .map(entry -> transfer(entry, entry.amount() > 0 ? in : out)).filter(ofType(type)).toList();
        return HttpResponse.ok(Json.object("total", rows.size(),
            "rows", rows.stream().skip((page - 1) * size).limit(size).toList()));
    }

    private Map<String, Object> transfer(final FuturesEntry entry, final String type) {
        final Asset asset = catalogue.requiredAsset(entry.assetId());
        return Json.object("asset", asset.symbol(), "amount", asset.amountText(Math.abs(entry.amount())), "type", type,
            "status", "CONFIRMED", "tranId", entry.eventSequence(), "timestamp", Spelling.ms(entry.timestampNs()));
    }

    private HttpResponse marginChanges(final Call call) {
        final Instrument it = call.instrument(catalogue);
        final String type = call.form().choice("type", "1", "2");
        final Window window = FuturesMarketEndpoints.window(call, PAGE_ROWS_MAX, PAGE_ROWS_MAX);
        final Window both = new Window(window.fromNs(), window.toNs(), window.isOldestFirst(), PAGE_ROWS_MAX);
        final List<Map<String, Object>> rows = entries(call, it.instrumentId(), PositionCause.ISOLATED_MARGIN, both).stream()
            .flatMap(entry -> previous(entry).map(before -> marginChange(it, before, entry))).filter(ofType(type))
            .limit(window.limit()).toList();
        return HttpResponse.ok(FuturesMarketEndpoints.oldestFirst(rows, window));
    }

    /** The money stays in the account, so the entry has no amount. It follows from the balance after the entry before. */
    private static Map<String, Object> marginChange(final Instrument it, final FuturesEntry before, final FuturesEntry entry) {
        final long amount = entry.after().isolatedBalance() - before.after().isolatedBalance();
        return Json.object("symbol", MarketEndpoints.symbol(it), "type", amount > 0 ? 1 : 2, "deltaType", "USER_ADJUST",
            "amount", it.quoteText(Math.abs(amount)), "asset", it.quote().symbol(), "time", Spelling.ms(entry.timestampNs()),
            "positionSide", "BOTH");
    }

    private Stream<FuturesEntry> previous(final FuturesEntry entry) {
        return history.futures().entries(entry.accountId(), entry.after().instrumentId(),
            FuturesHistory.Causes.of(List.of(PositionCause.values())), entry.eventSequence(),
            new Window(0, entry.timestampNs(), false, 1)).stream();
    }

    private List<FuturesEntry> entries(final Call call, final int instrumentId, final PositionCause cause, final Window window) {
        readYourWrites.awaitAccount(call.accountId());
        return history.futures().entries(call.accountId(), instrumentId, FuturesHistory.Causes.of(List.of(cause)), Long.MAX_VALUE,
            window);
    }

    private static Predicate<Map<String, Object>> ofType(final String type) {
        return row -> type == null || type.equals(row.get("type").toString());
    }
}
