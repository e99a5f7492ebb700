package io.bourse.gateway.api.binance;

import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.Balance;
import io.bourse.client.cluster.ClusterRequests.Balances;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.business.custody.NetworkTerms;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.persistence.query.FeeRates;
import io.bourse.persistence.query.History;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import static io.bourse.gateway.api.binance.MarketEndpoints.OPEN_ORDERS_MAX;

/** Balances, fees and permissions of an account. */
public final class AccountEndpoints {
    private static final int RATE_PLACES = 6;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Registry registry;
    private final History history;
    private final Authenticator authenticator;
    private final ReadYourWrites readYourWrites;

    public AccountEndpoints(
        final ClusterRequests cluster, final Catalogue catalogue, final Registry registry, final History history,
        final Authenticator authenticator, final ReadYourWrites readYourWrites) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.registry = registry;
        this.history = history;
        this.authenticator = authenticator;
        this.readYourWrites = readYourWrites;
    }

    public void addTo(final Map<String, Endpoint> endpoints) {
        endpoints.put("GET /api/v3/account", new Endpoint(20, Scope.READ, this::account));
        endpoints.put("GET /api/v3/account/commission", new Endpoint(20, Scope.READ, this::commission));
        endpoints.put("GET /api/v3/myFilters", new Endpoint(40, Scope.READ, this::filters));
        endpoints.put("POST /api/v3/userDataStream", new Endpoint(2, Scope.READ, false, call ->
            HttpResponse.ok(Json.object("listenKey", authenticator.newListenKey(call.apiKey())))));
        endpoints.put("PUT /api/v3/userDataStream", new Endpoint(2, Scope.READ, false, call -> {
            listener(call);
            authenticator.extendListenKey(call.form().required("listenKey"));
            return HttpResponse.ok(Map.of());
        }));
        endpoints.put("DELETE /api/v3/userDataStream", new Endpoint(2, Scope.READ, false, this::endListenKey));
        endpoints.put("GET /sapi/v1/system/status",
            new Endpoint(1, null, call -> HttpResponse.ok(Json.object("status", 0, "msg", "normal"))));
        endpoints.put("GET /sapi/v1/asset/tradeFee", new Endpoint(1, Scope.READ, this::fees));
        endpoints.put("GET /sapi/v1/asset/assetDetail", new Endpoint(1, Scope.READ, this::assetDetail));
        endpoints.put("GET /sapi/v1/capital/config/getall", new Endpoint(10, Scope.READ, this::assets));
        // Clients request the margin pairs when they load the markets; there are none.
        for (final String pairs : List.of("margin/allPairs", "margin/isolated/allPairs")) {
            endpoints.put("GET /sapi/v1/" + pairs, new Endpoint(1, Scope.READ, call -> HttpResponse.ok(List.of())));
        }
    }

    /** Checks a listen key; 401 unless it belongs to the caller. */
    private Principal listener(final Call call) {
        final Principal owner = authenticator.listener(call.form().required("listenKey"), call.address());
        if (owner.accountId() != call.accountId()) {
            throw AccessCode.UNKNOWN_LISTEN_KEY.error("This listenKey does not exist.");
        }
        return owner;
    }

    private HttpResponse endListenKey(final Call call) {
        authenticator.endListenKeys(listener(call).apiKey());
        return HttpResponse.ok(Map.of());
    }

    /** The filters of a market with the caller's own limit of open orders. */
    private HttpResponse filters(final Call call) {
        final Instrument instrument = call.instrument(catalogue);
        readYourWrites.awaitAccount(call.accountId());
        final int ordersMax = history.accountSettings(call.accountId()).map(History.AccountSettings::maxOpenOrders)
            .filter(own -> own > 0 && own < OPEN_ORDERS_MAX).orElse(OPEN_ORDERS_MAX);
        return HttpResponse.ok(Json.object(
            "exchangeFilters", List.of(Json.object("filterType", "EXCHANGE_MAX_NUM_ORDERS", "maxNumOrders", ordersMax)),
            "symbolFilters", MarketEndpoints.filters(instrument, ordersMax), "assetFilters", List.of()));
    }

    private HttpResponse commission(final Call call) {
        final Instrument instrument = call.instrument(catalogue);
        final Map<String, Object> response = Json.object("symbol", MarketEndpoints.symbol(instrument));
        response.putAll(commission(history, readYourWrites, call, instrument, ""));
        return HttpResponse.ok(response);
    }

    /** The caller's rates in a market. The names of the three kinds of commission end with the suffix. */
    static Map<String, Object> commission(
        final History history, final ReadYourWrites readYourWrites, final Call call, final Instrument instrument,
        final String suffix) {
        readYourWrites.awaitAccount(call.accountId());
        final Map<String, Object> none = text(new FeeRates(0, 0));
        return Json.object(
            "standardCommission" + suffix, text(feeRates(history, call).apply(instrument)),
            "specialCommission" + suffix, none, "taxCommission" + suffix, none,
            "discount", Json.object("enabledForAccount", false, "enabledForSymbol", false, "discountAsset", "", "discount", "0"));
    }

    /** The rates of the caller's tier. An account or market that PostgreSQL does not have yet has the public rates. */
    static Function<Instrument, FeeRates> feeRates(final History history, final Call call) {
        final Map<Integer, FeeRates> stored = history.feeRates(call.accountId());
        return instrument ->
            stored.getOrDefault(instrument.instrumentId(), new FeeRates(instrument.makerFeePpm(), instrument.takerFeePpm()));
    }

    private static Map<String, Object> text(final FeeRates rates) {
        return Json.object("maker", rate(rates.makerPpm()), "taker", rate(rates.takerPpm()), "buyer", "0", "seller", "0");
    }

    private HttpResponse fees(final Call call) {
        final List<Instrument> instruments = MarketEndpoints.instruments(catalogue, call);
        readYourWrites.awaitAccount(call.accountId());
        final Function<Instrument, FeeRates> rates = feeRates(history, call);
        return HttpResponse.ok(instruments.stream().map(instrument -> Json.object("symbol", MarketEndpoints.symbol(instrument),
            "makerCommission", rate(rates.apply(instrument).makerPpm()),
            "takerCommission", rate(rates.apply(instrument).takerPpm()))).toList());
    }

    /** The format has room for one network: it is the first. */
    private HttpResponse assetDetail(final Call call) {
        final Map<String, Object> details = new LinkedHashMap<>();
        final NetworkTerms networks = NetworkTerms.read(registry);
        final String wanted = call.form().text("asset");
        for (final Asset asset : wanted == null ? catalogue.assets() : List.of(catalogue.asset(wanted))) {
            final Optional<Row.Network> first = networks.of(asset).stream().findFirst();
            final boolean isOpen = first.map(Row.Network::isOpen).orElse(true);
            details.put(asset.symbol(), Json.object("depositStatus", isOpen, "withdrawStatus", isOpen,
                "minWithdrawAmount", Spelling.amount(asset, first.map(Row.Network::minWithdrawal).orElse(1L)),
                "withdrawFee", first.map(each -> Spelling.amount(asset, each.withdrawalFee())).orElse("0")));
        }
        return HttpResponse.ok(details);
    }

    private HttpResponse account(final Call call) {
        final boolean isWithoutZeros = call.form().flag("omitZeroBalances", false);
        final Balances balances = balances(call);
        final List<Map<String, Object>> texts = new ArrayList<>();
        for (final Asset asset : catalogue.assets()) {
            final Balance balance = balances.of(asset.assetId());
            if (!isWithoutZeros || balance.available() != 0 || balance.locked() != 0) {
                texts.add(Json.object("asset", asset.symbol(), "free", Spelling.amount(asset, balance.available()),
                    "locked", Spelling.amount(asset, balance.locked())));
            }
        }
        // Rates differ by market, but this response has a single rate for all: the highest.
        final List<FeeRates> rates = catalogue.instruments().stream().map(feeRates(history, call)).toList();
        final int makerPpm = rates.stream().mapToInt(FeeRates::makerPpm).max().orElse(0);
        final int takerPpm = rates.stream().mapToInt(FeeRates::takerPpm).max().orElse(0);
        final boolean isActive = !call.principal().user().blocked();
        final Row.Level level = call.principal().user().level();
        return HttpResponse.ok(Json.object(
            "makerCommission", makerPpm / 100, "takerCommission", takerPpm / 100,
            "buyerCommission", 0, "sellerCommission", 0,
            "commissionRates", text(new FeeRates(makerPpm, takerPpm)),
            "canTrade", isActive && level.mayTrade() && !call.principal().user().tradingBlocked() &&
                call.principal().scopes().contains(Scope.TRADE),
            "canWithdraw", isActive && level.mayWithdraw() && call.principal().scopes().contains(Scope.WITHDRAW),
            "canDeposit", isActive && level.mayDeposit(),
            "brokered", false, "requireSelfTradePrevention", false, "preventSor", false,
            "updateTime", System.currentTimeMillis(), "accountType", "SPOT", "balances", texts,
            "permissions", List.of("SPOT"), "uid", call.accountId()));
    }

    private HttpResponse assets(final Call call) {
        final Balances balances = balances(call);
        final NetworkTerms networks = NetworkTerms.read(registry);
        return HttpResponse.ok(catalogue.assets().stream().map(asset -> {
            final Balance balance = balances.of(asset.assetId());
            return Json.object("coin", asset.symbol(), "name", asset.symbol(), "depositAllEnable", true,
                "withdrawAllEnable", true, "free", Spelling.amount(asset, balance.available()),
                "locked", Spelling.amount(asset, balance.locked()), "freeze", "0", "withdrawing", "0", "ipoing", "0", "ipoable",
                    "0",
                "storage", "0", "isLegalMoney", false, "trading", true, "networkList",
                CapitalEndpoints.networkList(asset, networks));
        }).toList());
    }

    private Balances balances(final Call call) {
        final Balances balances = cluster.balances(call.accountId()).join();
        RequestErrors.requireOk(balances.code());
        return balances;
    }

    static String rate(final int ppm) {
        return BigDecimal.valueOf(ppm, RATE_PLACES).toPlainString();
    }
}
