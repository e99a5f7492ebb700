package io.bourse.gateway.api.binance;

import io.bourse.client.Asset;
import io.bourse.client.Decimals;
import io.bourse.client.Instrument;
import io.bourse.client.cluster.Outcome;
import io.bourse.client.perpetual.DetailedAccount;
import io.bourse.client.perpetual.DetailedAccount.Course;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.client.perpetual.Holding;
import io.bourse.client.perpetual.Perpetual;
import io.bourse.client.perpetual.PerpetualTerms;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.request.FuturesCode;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.schema.MarginAction;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes of {@code /fapi} for wallets, positions, their settings and listen keys. */
public final class FuturesAccountEndpoints {
    private static final List<String> TOTALS = List.of("InitialMargin", "MaintMargin", "WalletBalance", "UnrealizedProfit",
        "MarginBalance", "PositionInitialMargin", "OpenOrderInitialMargin", "CrossWalletBalance", "CrossUnPnl");

    private final Catalogue catalogue;
    private final Futures futures;
    private final Authenticator authenticator;

    public FuturesAccountEndpoints(final Catalogue catalogue, final Futures futures, final Authenticator authenticator) {
        this.catalogue = catalogue;
        this.futures = futures;
        this.authenticator = authenticator;
    }

    private record Held(Instrument instrument, Perpetual market, FuturesAccount.Position position, Course course) {
        boolean isUsed() {
            return position.holding().lots() != 0 || position.bids() != 0 || position.asks() != 0;
        }

        String notionalMax() {
            return instrument.quoteText(market.terms().notionalMax(position.holding().leverage()));
        }
    }

    /** Adds its routes. Version 3 leaves out the markets without a position or an order. */
    public void addTo(final Map<String, Endpoint> endpoints) {
        for (final int version : List.of(2, 3)) {
            final String path = "GET /fapi/v" + version;
            endpoints.put(path + "/account", read(call -> account(call, version == 2)));
            endpoints.put(path + "/balance", read(this::balances));
            endpoints.put(path + "/positionRisk", read(version == 2 ? this::allRisks : this::rankedRisks));
        }
        endpoints.put("GET /fapi/v1/rateLimit/order", endpoints.get("GET /api/v3/rateLimit/order"));
        endpoints.put("GET /fapi/v1/symbolConfig", read(call -> held(call, futures.detailedAccount(call.accountId(), false))
            .map(FuturesAccountEndpoints::config).toList()));
        endpoints.put("GET /fapi/v1/accountConfig", read(FuturesAccountEndpoints::permissions));
        endpoints.put("GET /fapi/v1/adlQuantile", new Endpoint(50, Scope.READ, this::quantiles));
        addFixedMode(endpoints, "positionSide/dual", "dualSidePosition", () -> {
            throw FuturesCode.SAME_POSITION_MODE.error("No need to change position side.");
        });
        addFixedMode(endpoints, "feeBurn", "feeBurn", () -> ErrorCodes.success("success"));
        addFixedMode(endpoints, "multiAssetsMargin", "multiAssetsMargin", () -> ErrorCodes.success("success"));
        endpoints.put("POST /fapi/v1/leverage", Endpoint.trading(1, Set.of("symbol", "leverage"), this::setLeverage));
        endpoints.put("POST /fapi/v1/marginType", Endpoint.trading(1, Set.of("symbol", "marginType"), this::setMode));
        endpoints.put("POST /fapi/v1/positionMargin", Endpoint.trading(1, Set.of("symbol", "positionSide", "amount", "type"),
            this::adjustMargin));
        endpoints.put("POST /fapi/v1/countdownCancelAll", Endpoint.trading(10, Set.of("symbol", "countdownTime"),
            this::setCountdown));
        final Set<String> ofTransfer = Set.of("type", "asset", "amount");
        endpoints.put("POST /sapi/v1/asset/transfer", Endpoint.trading(1, ofTransfer, call -> transfer(call, "MAIN_UMFUTURE",
            "UMFUTURE_MAIN")));
        endpoints.put("POST /sapi/v1/futures/transfer", Endpoint.trading(1, ofTransfer, call -> transfer(call, "1", "2")));
        endpoints.put("POST /fapi/v1/listenKey", new Endpoint(1, Scope.READ, false, call -> {
            // At Binance this returns the key that is in use and extends it, so some clients use it as their keepalive.
            authenticator.extendListenKeys(call.apiKey());
            return HttpResponse.ok(Json.object("listenKey", authenticator.newListenKey(call.apiKey())));
        }));
        endpoints.put("PUT /fapi/v1/listenKey", endpoints.get("POST /fapi/v1/listenKey"));
        endpoints.put("DELETE /fapi/v1/listenKey", new Endpoint(1, Scope.READ, false, call -> {
            authenticator.endListenKeys(call.apiKey());
            return HttpResponse.ok(Map.of());
        }));
    }

    private static Endpoint read(final Function<Call, Object> body) {
        return new Endpoint(5, Scope.READ, call -> HttpResponse.ok(body.apply(call)));
    }

    private static void addFixedMode(
        final Map<String, Endpoint> endpoints, final String path, final String name, final Supplier<HttpResponse> unchanged) {
        endpoints.put("GET /fapi/v1/" + path, read(call -> Json.object(name, false)));
        endpoints.put("POST /fapi/v1/" + path, Endpoint.trading(1, Set.of(name), call -> {
            if (call.form().flag(name, true)) {
                throw RequestCode.OUT_OF_RANGE.error("The parameter '" + name + "' can only be false on this exchange.");
            }
            return unchanged.get();
        }));
    }

    private Stream<Held> held(final Call call, final DetailedAccount detailed) {
        return MarketEndpoints.instruments(catalogue, call).stream().map(it -> {
            final Perpetual market = futures.market(it);
            final FuturesAccount.Position position = detailed.account().position(market);
            return new Held(it, market, position, detailed.course(position.holding()));
        });
    }

    private static Map<String, Object> permissions(final Call call) {
        final Users.User user = call.principal().user();
        return Json.object("feeTier", 0, "canTrade", !user.blocked() && !user.tradingBlocked() && user.level().mayTrade(),
            "canDeposit", !user.blocked(), "canWithdraw", !user.blocked(), "dualSidePosition", false, "multiAssetsMargin", false,
            "feeBurn", false, "tradeGroupId", -1, "updateTime", 0);
    }

    /** Binance's totals are those of USDT alone. Here they are those of the first perpetual's quote asset. */
    private Map<String, Object> account(final Call call, final boolean showsAll) {
        final DetailedAccount detailed = futures.detailedAccount(call.accountId(), false);
        final List<Map<String, Object>> assets = assets(detailed.account());
        final Map<String, Object> first = assets.isEmpty() ? Map.of() : assets.getFirst();
        final Map<String, Object> response = permissions(call);
        TOTALS.forEach(name ->
            response.put("total" + name, first.getOrDefault(Character.toLowerCase(name.charAt(0)) + name.substring(1), "0")));
        List.of("availableBalance", "maxWithdrawAmount").forEach(name -> response.put(name, first.getOrDefault(name, "0")));
        response.put("assets", assets);
        response.put("positions", held(call, detailed).filter(it -> showsAll || it.isUsed()).map(FuturesAccountEndpoints::risk)
            .toList());
        return response;
    }

    private List<Map<String, Object>> allRisks(final Call call) {
        return held(call, futures.detailedAccount(call.accountId(), false)).map(FuturesAccountEndpoints::risk).toList();
    }

    private List<Map<String, Object>> rankedRisks(final Call call) {
        return held(call, futures.detailedAccount(call.accountId(), true)).filter(Held::isUsed).map(it -> {
            final Map<String, Object> risk = risk(it);
            risk.put("adl", it.position.quantile());
            return risk;
        }).toList();
    }

    private List<Map<String, Object>> balances(final Call call) {
        final List<Map<String, Object>> assets = assets(futures.account(call.accountId(), false));
        assets.forEach(asset -> asset.put("accountAlias", call.principal().userId()));
        return assets;
    }

    private List<Map<String, Object>> assets(final FuturesAccount account) {
        return catalogue.marginAssets().stream().map(asset -> asset(asset, account)).toList();
    }

    private Map<String, Object> asset(final Asset asset, final FuturesAccount account) {
        final FuturesAccount.Wallet wallet = account.wallet(asset.assetId());
        final List<FuturesAccount.Position> all = account.positions().stream().filter(it -> instrument(it).quote().equals(asset))
            .toList();
        final long balance = wallet.balance() + all.stream().mapToLong(it -> it.holding().isolatedBalance()).sum();
        final long profit = all.stream().mapToLong(it -> it.holding().profit(instrument(it))).sum();
        final long ofPositions = all.stream().mapToLong(FuturesAccount.Position::positionMargin).sum();
        final long ofOrders = all.stream().mapToLong(FuturesAccount.Position::orderMargin).sum();
        final Map<String, Object> amounts = Json.object("walletBalance", balance, "balance", balance, "unrealizedProfit", profit,
            "marginBalance", balance + profit, "maintMargin", all.stream().mapToLong(it -> it.holding().maintenance()).sum(),
            "initialMargin", ofPositions + ofOrders, "positionInitialMargin", ofPositions, "openOrderInitialMargin", ofOrders,
            "crossWalletBalance", wallet.balance(), "crossUnPnl", wallet.equity() - wallet.balance(),
            "availableBalance", Math.max(0, wallet.available()), "maxWithdrawAmount", wallet.withdrawable());
        amounts.replaceAll((name, units) -> Spelling.amount(asset, (Long) units));
        amounts.putAll(Json.object("asset", asset.symbol(), "marginAvailable", true, "updateTime", System.currentTimeMillis()));
        return amounts;
    }

    private Instrument instrument(final FuturesAccount.Position position) {
        return catalogue.requiredInstrument(position.holding().instrumentId());
    }

    /** The fields that account and positionRisk have in either version. */
    private static Map<String, Object> risk(final Held held) {
        final Instrument it = held.instrument;
        final FuturesAccount.Position position = held.position;
        final Holding holding = position.holding();
        final long profit = holding.profit(it);
        final Map<String, Object> risk = Json.object("unRealizedProfit", profit, "unrealizedProfit", profit,
            "notional", holding.value(it), "isolatedWallet", holding.isolatedBalance(),
            "isolatedMargin", holding.isIsolated() ? holding.isolatedBalance() + profit : 0,
            "initialMargin", position.positionMargin() + position.orderMargin(), "maintMargin", holding.maintenance(),
            "positionInitialMargin", position.positionMargin(), "openOrderInitialMargin", position.orderMargin(),
            "bidNotional", position.bids(), "askNotional", position.asks());
        risk.replaceAll((name, units) -> it.quoteText((Long) units));
        risk.putAll(Json.object("symbol", MarketEndpoints.symbol(it), "positionSide", "BOTH", "marginAsset", it.quote().symbol(),
            "positionAmt", it.quantityText(holding.lots()), "entryPrice", holding.entryPriceText(it),
            "markPrice", Spelling.price(it, holding.markTicks()), "liquidationPrice", position.liquidationPriceText(it),
            "leverage", Integer.toString(holding.leverage()), "marginType", holding.isIsolated() ? "isolated" : "cross",
            "isolated", holding.isIsolated(), "isAutoAddMargin", "false", "maxNotionalValue", held.notionalMax(),
            "maxNotional", held.notionalMax(), "updateTime", Spelling.ms(held.course.filledNs()),
            "breakEvenPrice", Holding.meanPriceText(it, held.course.breakEvenValue(), holding.lots())));
        return risk;
    }

    private static Map<String, Object> config(final Held held) {
        final Holding holding = held.position.holding();
        return Json.object("symbol", MarketEndpoints.symbol(held.instrument), "leverage", holding.leverage(),
            "marginType", holding.isIsolated() ? "ISOLATED" : "CROSSED", "isAutoAddMargin", false,
            "maxNotionalValue", held.notionalMax());
    }

    private HttpResponse quantiles(final Call call) {
        return HttpResponse.ok(held(call, futures.detailedAccount(call.accountId(), true))
            .filter(it -> it.position.holding().lots() != 0)
            .map(it -> Json.object("symbol", MarketEndpoints.symbol(it.instrument),
                "adlQuantile", Json.object("LONG", 0, "SHORT", 0, "BOTH", it.position.quantile()))).toList());
    }

    private HttpResponse setLeverage(final Call call) {
        final Instrument it = call.instrument(catalogue);
        final long leverage = call.form().units("leverage", text -> Decimals.parse(text, 0));
        final PerpetualTerms terms = futures.market(it).terms();
        futures.change(call.accountId(), it, MarginAction.SET_LEVERAGE, leverage);
        return HttpResponse.ok(Json.object("symbol", MarketEndpoints.symbol(it), "leverage", leverage,
            "maxNotionalValue", it.quoteText(terms.notionalMax((int) leverage))));
    }

    private HttpResponse setCountdown(final Call call) {
        final Instrument it = call.instrument(catalogue);
        final String durationMs = call.form().required("countdownTime");
        final long durationNs = TimeUnit.MILLISECONDS.toNanos(call.form().number("countdownTime", 0));
        RequestErrors.awaitOk(futures.requests().setCountdown(call.accountId(), it.instrumentId(), durationNs));
        return HttpResponse.ok(Json.object("symbol", MarketEndpoints.symbol(it), "countdownTime", durationMs));
    }

    private HttpResponse setMode(final Call call) {
        final Instrument it = call.instrument(catalogue);
        final boolean isIsolated = isFirst(call, "marginType", "ISOLATED", "CROSSED");
        final Holding holding = futures.account(call.accountId(), false).position(futures.market(it)).holding();
        if (holding.isIsolated() == isIsolated) {
            throw FuturesCode.SAME_MARGIN_MODE.error("No need to change margin type.");
        }
        try {
            futures.change(call.accountId(), it, isIsolated ? MarginAction.USE_ISOLATED : MarginAction.USE_CROSS, 0);
        } catch (final RequestError error) {
            final boolean hasOnlyOrders = error.code() == TradingCode.POSITION_NOT_EMPTY && holding.lots() == 0;
            throw hasOnlyOrders ? FuturesCode.HAS_OPEN_ORDERS.error(error.getMessage()) : error;
        }
        return ErrorCodes.success("success");
    }

    private HttpResponse adjustMargin(final Call call) {
        final Instrument it = call.instrument(catalogue);
        FuturesOrderParameters.requireOneWay(call.form());
        final long amount = call.form().units("amount", it.quote()::parseAmount);
        final boolean adds = isFirst(call, "type", "1", "2");
        futures.change(call.accountId(), it, MarginAction.ADJUST_ISOLATED, adds ? amount : -amount);
        return HttpResponse.ok(Json.object("amount", Json.raw(it.quoteText(amount)), "type", adds ? 1 : 2, "code", 200,
            "msg", "Successfully modify position margin."));
    }

    private HttpResponse transfer(final Call call, final String in, final String out) {
        final Asset asset = catalogue.asset(call.form().required("asset"));
        final long amount = call.form().units("amount", asset::parseAmount);
        final Outcome outcome = futures.transfer(call.accountId(), asset, isFirst(call, "type", in, out) ? amount : -amount,
            UUID.randomUUID());
        return HttpResponse.ok(Json.object("tranId", outcome.eventSequence()));
    }

    private static boolean isFirst(final Call call, final String name, final String first, final String second) {
        call.form().required(name);
        return first.equals(call.form().choice(name, first, second));
    }
}
