package io.bourse.gateway.api.binance;

import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.perpetual.FuturesEntry;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.trading.reports.OrderState;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.request.Json;
import io.bourse.persistence.query.FeeRates;
import io.bourse.persistence.query.FuturesHistory;
import io.bourse.persistence.query.FuturesHistory.Window;
import io.bourse.persistence.query.History;
import io.bourse.schema.PositionCause;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The routes of {@code /fapi} that read an account's history. */
public final class FuturesPastEndpoints {
    private static final int ROWS_MAX = 1_000;

    private final Catalogue catalogue;
    private final History history;
    private final ReadYourWrites readYourWrites;

    public FuturesPastEndpoints(final Catalogue catalogue, final History history, final ReadYourWrites readYourWrites) {
        this.catalogue = catalogue;
        this.history = history;
        this.readYourWrites = readYourWrites;
    }

    /** Binance's kinds of income, by the causes whose amounts and whose fees they are. */
    private enum Income {
        TRANSFER(Set.of(PositionCause.TRANSFER), Set.of()),
        REALIZED_PNL(Set.of(PositionCause.TRADE, PositionCause.LIQUIDATION, PositionCause.TAKEOVER, PositionCause.DELEVERAGING,
            PositionCause.SETTLEMENT), Set.of()),
        FUNDING_FEE(Set.of(PositionCause.FUNDING), Set.of()),
        COMMISSION(Set.of(), Set.of(PositionCause.TRADE)),
        INSURANCE_CLEAR(Set.of(PositionCause.INSURANCE), FuturesEntry.LIQUIDATIONS);

        private final Set<PositionCause> amounts;
        private final Set<PositionCause> fees;

        Income(final Set<PositionCause> amounts, final Set<PositionCause> fees) {
            this.amounts = amounts;
            this.fees = fees;
        }

        long of(final FuturesEntry it) {
            return (amounts.contains(it.cause()) ? it.amount() : 0) - (fees.contains(it.cause()) ? it.fee() : 0);
        }
    }

    /** Adds its routes. */
    public void addTo(final Map<String, Endpoint> endpoints) {
        endpoints.put("GET /fapi/v1/allOrders", read(call -> orders(call, "orderId", false)));
        endpoints.put("GET /fapi/v1/allAlgoOrders", read(call -> orders(call, "algoId", true)));
        endpoints.put("GET /fapi/v1/userTrades", read(this::trades));
        endpoints.put("GET /fapi/v1/income", read(this::income));
        endpoints.put("GET /fapi/v1/forceOrders", read(this::forceOrders));
        endpoints.put("GET /fapi/v1/commissionRate", read(this::commission));
    }

    private Endpoint read(final Function<Call, Object> body) {
        return new Endpoint(20, Scope.READ, call -> {
            call.form().choice("page", "1");
            readYourWrites.awaitAccount(call.accountId());
            return HttpResponse.ok(body.apply(call));
        });
    }

    private Object orders(final Call call, final String idName, final boolean onlyStops) {
        final Instrument it = call.instrument(catalogue);
        final Window window = FuturesMarketEndpoints.window(call, 500, ROWS_MAX);
        final long fromId = call.form().number(idName, 0);
        return history.orders().inOrder(call.accountId(), it.instrumentId(), fromId, window.fromNs(), window.toNs(),
            window.isOldestFirst() || fromId != 0, window.limit(), onlyStops).stream()
            .map(OrderState::of)
            .map(order -> onlyStops ? FuturesOrderTexts.algo(it, order) : FuturesOrderTexts.order(it, order)).toList();
    }

    private Object trades(final Call call) {
        final Instrument it = call.instrument(catalogue);
        final List<History.OwnTradeRow> rows = PastEndpoints.trades(history, call, it);
        final Function<History.OwnTradeRow, FuturesHistory.Result> results = history.futures().results(call.accountId(), rows);
        return rows.stream().map(row -> Json.object("symbol", MarketEndpoints.symbol(it), "id", row.tradeId(),
            "orderId", row.orderId(), "side", row.isBuyer() ? "BUY" : "SELL", "positionSide", "BOTH",
            "price", it.priceText(row.priceTicks()), "qty", it.quantityText(row.quantityLots()),
            "quoteQty", it.quoteText(row.quoteAmount()), "realizedPnl", it.quoteText(results.apply(row).profit()),
            "commission", it.quoteText(results.apply(row).fee()),
            "pair", MarketEndpoints.symbol(it), "baseQty", it.quantityText(row.quantityLots()),
            "commissionAsset", it.quote().symbol(), "marginAsset", it.quote().symbol(),
            "time", Spelling.ms(row.timestampNs()), "buyer", row.isBuyer(), "maker", row.isMaker())).toList();
    }

    private Object income(final Call call) {
        final String name = call.form().choice("incomeType", Stream.of(Income.values()).map(Income::name).toArray(String[]::new));
        final List<Income> kinds = name == null ? List.of(Income.values()) : List.of(Income.valueOf(name));
        final Window window = FuturesMarketEndpoints.window(call, 100, ROWS_MAX);
        final FuturesHistory.Causes wanted = new FuturesHistory.Causes(List.of(),
            kinds.stream().flatMap(it -> it.amounts.stream()).toList(), kinds.stream().flatMap(it -> it.fees.stream()).toList());
        return FuturesMarketEndpoints.oldestFirst(entries(call, wanted, window)
            .flatMap(entry -> kinds.stream().filter(kind -> kind.of(entry) != 0).map(kind -> income(kind, entry)))
            .limit(window.limit()).toList(), window);
    }

    private Map<String, Object> income(final Income kind, final FuturesEntry entry) {
        final Asset asset = catalogue.requiredAsset(entry.assetId());
        return Json.object("symbol", kind == Income.TRANSFER ? "" : MarketEndpoints.symbol(instrument(entry)),
            "incomeType", kind, "income", Spelling.amount(asset, kind.of(entry)), "asset", asset.symbol(), "info", kind,
            "time", Spelling.ms(entry.timestampNs()), "tranId", entry.eventSequence(),
            "tradeId", entry.fill().orderId() == 0 ? "" : Long.toString(entry.referenceId()));
    }

    /** The ledger names the orders, of which one can have several fills. */
    private Object forceOrders(final Call call) {
        final String type = call.form().choice("autoCloseType", "LIQUIDATION", "ADL");
        final List<PositionCause> causes = new ArrayList<>("ADL".equals(type) ? Set.of() : FuturesEntry.LIQUIDATIONS);
        if (!"LIQUIDATION".equals(type)) {
            causes.add(PositionCause.DELEVERAGING);
        }
        final Window window = FuturesMarketEndpoints.window(call, 50, 100);
        final Window fills = new Window(window.fromNs(), window.toNs(), window.isOldestFirst(), ROWS_MAX);
        final Map<Long, FuturesEntry> byOrder = new LinkedHashMap<>();
        entries(call, FuturesHistory.Causes.of(causes), fills)
            .forEach(it -> byOrder.putIfAbsent(it.fill().orderId() == 0 ? -it.eventSequence() : it.fill().orderId(), it));
        return FuturesMarketEndpoints.oldestFirst(
            byOrder.values().stream().limit(window.limit()).map(this::forceOrder).toList(), window);
    }

    private Map<String, Object> forceOrder(final FuturesEntry entry) {
        return Optional.of(entry.fill().orderId()).filter(id -> id != 0)
            .flatMap(id -> history.orders().find(entry.accountId(), id, ""))
            .map(row -> FuturesOrderTexts.order(instrument(entry), OrderState.of(row))).orElseGet(() -> fillWithoutOrder(entry));
    }

    /** Under the rules of 0.10, lots changed hands outside the book without an order. */
    private Map<String, Object> fillWithoutOrder(final FuturesEntry entry) {
        final Instrument it = instrument(entry);
        final FuturesEntry.Fill fill = entry.fill();
        final long lots = Math.abs(fill.lots());
        return Json.object("orderId", fill.orderId(), "symbol", MarketEndpoints.symbol(it), "status", "FILLED",
            "clientOrderId", entry.cause() == PositionCause.DELEVERAGING ? "adl_autoclose" : "autoclose-" + fill.orderId(),
            "price", it.priceText(fill.priceTicks()), "avgPrice", it.priceText(fill.priceTicks()),
            "origQty", it.quantityText(lots), "executedQty", it.quantityText(lots),
            "cumQuote", it.quoteText(lots * fill.priceTicks() * it.quoteUnitsPerTickLot()), "timeInForce", "IOC", "type", "LIMIT",
            "pair", MarketEndpoints.symbol(it), "cumBase", it.quantityText(lots), "closePosition", false, "stopPrice", "0",
            "workingType", "CONTRACT_PRICE",
            "origType", "LIMIT", "reduceOnly", true, "side", fill.lots() > 0 ? "BUY" : "SELL", "positionSide", "BOTH",
            "time", Spelling.ms(entry.timestampNs()), "updateTime", Spelling.ms(entry.timestampNs()));
    }

    private Object commission(final Call call) {
        final Instrument it = call.instrument(catalogue);
        final FeeRates rates = AccountEndpoints.feeRates(history, call).apply(it);
        return Json.object("symbol", MarketEndpoints.symbol(it), "makerCommissionRate", AccountEndpoints.rate(rates.makerPpm()),
            "takerCommissionRate", AccountEndpoints.rate(rates.takerPpm()), "rpiCommissionRate", "0");
    }

    private Stream<FuturesEntry> entries(final Call call, final FuturesHistory.Causes wanted, final Window window) {
        return history.futures().entries(call.accountId(), call.instrumentIdOrAll(catalogue), wanted, Long.MAX_VALUE, window)
            .stream();
    }

    private Instrument instrument(final FuturesEntry entry) {
        return catalogue.requiredInstrument(entry.after().instrumentId());
    }
}
