package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.client.perpetual.FuturesAccount;
import io.bourse.client.perpetual.Mark;
import io.bourse.client.perpetual.PerpetualControls;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.Futures;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.TradingCode;
import io.bourse.persistence.query.FuturesHistory;
import io.bourse.persistence.query.History;
import io.bourse.schema.MarginAction;
import io.bourse.schema.PositionCause;
import io.bourse.schema.ResultCode;

import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;
import static io.bourse.gateway.transport.identity.Access.READ;
import static io.bourse.gateway.transport.identity.Access.TRADE;

/** The routes of perpetuals for traders, and the operator's view of a trader. Orders use the same routes as for spot. */
public final class FuturesResource {
    private static final int ROWS = 100;
    private static final int ROWS_MAX = 1_000;

    private final Catalogue catalogue;
    private final Futures futures;
    private final History history;
    private final ReadYourWrites readYourWrites;
    private final Users users;

    public FuturesResource(
        final Catalogue catalogue, final Futures futures, final History history, final ReadYourWrites readYourWrites,
        final Users users) {
        this.catalogue = catalogue;
        this.futures = futures;
        this.history = history;
        this.readYourWrites = readYourWrites;
        this.users = users;
    }

    /** Its routes. */
    public List<Route> routes() {
        final Field market = Field.text("market");
        return List.of(
            Route.get("/api/v1/perpetuals", PUBLIC, many(FuturesResponses.Market.class, this::markets), Field.text("symbol")),
            Route.get("/api/v1/funding-rates", PUBLIC, many(Round.class, this::rounds), Field.text("symbol"),
                Field.integer("before_time"), Field.integer("limit")),
            Route.get("/api/v1/futures/account", READ, one(Account.class, this::account)),
            Route.get("/api/v1/admin/perpetuals/positions", INSPECT, one(Account.class, this::customer),
                Field.text("customer_id")),
            Route.get("/api/v1/futures/ledger", READ, many(FuturesResponses.Entry.class, this::ledger), market,
                Field.text("cause"),
                Field.id("before"), Field.integer("limit")),
            Route.post("/api/v1/futures/transfer", TRADE, one(Done.class, this::transfer), Field.text("asset"),
                Field.decimal("amount"), Field.id("idempotency_key")),
            Route.post("/api/v1/futures/leverage", TRADE, one(Done.class, this::setLeverage), market, Field.integer("leverage")),
            Route.post("/api/v1/futures/margin-mode", TRADE, one(Done.class, this::setMode), market, Field.text("margin_mode")),
            Route.get("/api/v1/futures/backstop", READ, one(BackstopOffer.class, this::backstop), market),
            Route.post("/api/v1/futures/backstop", TRADE, one(Done.class, this::offerBackstop), market,
                Field.decimal("backstop_notional")));
    }

    public static long signedAmount(final HttpCall call, final Asset asset) {
        final long size = call.parameters().units(TradingCode.INVALID_AMOUNT, "amount", text ->
            Math.abs(asset.parseAmount(text)));
        return call.parameters().text("amount").startsWith("-") ? -size : size;
    }

    public static UUID idempotencyId(final HttpCall call, final String kind, final String owner) {
        return IdempotencyIds.of(kind, owner, IdempotencyIds.checked("idempotency_key", call.parameters()
            .required("idempotency_key")));
    }

    private List<FuturesResponses.Market> markets(final HttpCall call) {
        catalogue.refreshIfIncomplete();
        final String symbol = call.parameters().text("symbol");
        final List<Instrument> wanted = symbol == null ? catalogue.perpetuals() : List.of(futures.instrument(symbol));
        return wanted.stream().map(it -> FuturesResponses.Market.of(it, futures.controlled(it))).toList();
    }

    private List<Round> rounds(final HttpCall call) {
        final Instrument instrument = futures.instrument(call.parameters().required("symbol"));
        final long beforeNs = TimeUnit.MILLISECONDS.toNanos(call.parameters().number("before_time", Long.MAX_VALUE));
        return history.futures().rounds(instrument.instrumentId(), newest(call, beforeNs)).stream()
            .map(it -> new Round(Mark.rateText(it.rate()), instrument.priceText(it.markTicks()),
            TimeUnit.NANOSECONDS.toMillis(it.timestampNs()))).toList();
    }

    private Account account(final HttpCall call) {
        return account(call.principal().accountId());
    }

    private Account customer(final HttpCall call) {
        return account(UserLookup.byId(users, UserLookup.id(call.parameters().required("customer_id"))).accountId());
    }

    private Account account(final long accountId) {
        final FuturesAccount account = futures.account(accountId, false);
        return new Account(account.wallets().stream().map(this::wallet).toList(), account.positions().stream().map(this::position)
            .toList(), account.eventSequence());
    }

    private Wallet wallet(final FuturesAccount.Wallet it) {
        final Asset asset = catalogue.requiredAsset(it.assetId());
        return new Wallet(asset.symbol(), asset.amountText(it.balance()), asset.amountText(it.equity()),
            asset.amountText(it.available()), asset.amountText(it.withdrawable()));
    }

    private Position position(final FuturesAccount.Position it) {
        final Instrument instrument = catalogue.requiredInstrument(it.holding().instrumentId());
        return new Position(FuturesResponses.Held.of(instrument, it.holding()), it.liquidationPriceText(instrument),
            instrument.quoteText(it.positionMargin()), instrument.quoteText(it.orderMargin()));
    }

    private List<FuturesResponses.Entry> ledger(final HttpCall call) {
        final int instrumentId = call.parameters().text("market") == null ? 0 : instrument(call).instrumentId();
        final FuturesHistory.Causes causes = FuturesHistory.Causes.of(causes(call.parameters().text("cause")));
        final long beforeId = OrdersResource.id(call, "before", Long.MAX_VALUE);
        final FuturesHistory.Window window = newest(call, Long.MAX_VALUE);
        readYourWrites.awaitAccount(call.principal().accountId());
        return history.futures().entries(call.principal().accountId(), instrumentId, causes, beforeId, window).stream()
            .map(it -> FuturesResponses.Entry.of(catalogue.requiredAsset(it.assetId()),
            catalogue.instrument(it.after().instrumentId()), it)).toList();
    }

    private Done transfer(final HttpCall call) {
        final Asset asset = catalogue.asset(call.parameters().required("asset"));
        futures.transfer(call.principal().accountId(), asset, signedAmount(call, asset),
            idempotencyId(call, "futures", call.principal().userId()));
        return new Done("Transferred");
    }

    private Done setLeverage(final HttpCall call) {
        return change(call, MarginAction.SET_LEVERAGE, Long.parseLong(call.parameters().required("leverage")), "Set Leverage");
    }

    private Done setMode(final HttpCall call) {
        final MarginAction action = switch (call.parameters().required("margin_mode").toUpperCase(Locale.ROOT)) {
            case "CROSS" -> MarginAction.USE_CROSS;
            case "ISOLATED" -> MarginAction.USE_ISOLATED;
            default -> throw TradingCode.INVALID_MODE.error("The margin_mode must be CROSS or ISOLATED.");
        };
        return change(call, action, 0, "Set Margin Mode");
    }

    private BackstopOffer backstop(final HttpCall call) {
        final Instrument market = instrument(call);
        futures.forget(market);
        return new BackstopOffer(market.quoteText(futures.controlled(market).backstops().stream()
            .filter(it -> it.accountId() == call.principal().accountId()).mapToLong(PerpetualControls.Backstop::notionalMax)
            .sum()));
    }

    private Done offerBackstop(final HttpCall call) {
        final Instrument market = instrument(call);
        final long notionalMax = new BigDecimal(call.parameters().required("backstop_notional")).signum() == 0 ? 0 :
            call.parameters().units(TradingCode.INVALID_AMOUNT, "backstop_notional", market.quote()::parseAmount);
        final ResultCode code = futures.requests()
            .offerBackstop(call.principal().accountId(), market.instrumentId(), notionalMax).join().code();
        if (code == ResultCode.INVALID_AMOUNT) {
            throw TradingCode.INVALID_AMOUNT.error("The backstop_notional must be from 0 to the market's max_position_notional.");
        }
        RequestErrors.requireOk(code);
        futures.forget(market);
        return new Done("Set Backstop");
    }

    private Done change(final HttpCall call, final MarginAction action, final long value, final String status) {
        futures.change(call.principal().accountId(), instrument(call), action, value);
        return new Done(status);
    }

    private Instrument instrument(final HttpCall call) {
        return futures.instrument(call.parameters().required("market"));
    }

    private static FuturesHistory.Window newest(final HttpCall call, final long beforeNs) {
        return new FuturesHistory.Window(0, beforeNs - 1, false, call.parameters().count("limit", ROWS, ROWS_MAX));
    }

    private static Set<PositionCause> causes(final String name) {
        final Set<PositionCause> all = EnumSet.range(PositionCause.TRANSFER, PositionCause.MARGIN_CALL);
        return name == null ? all : Set.of(all.stream().filter(it -> it.name().equals(name)).findFirst()
            .orElseThrow(() -> RequestCode.OUT_OF_RANGE.error("The cause must be one of " + all + ".")));
    }

    record BackstopOffer(String backstopNotional) {
    }

    record Round(String fundingRate, String markPrice, long timestamp) {
    }

    record Wallet(String asset, String walletBalance, String equity, String available, String withdrawable) {
    }

    record Position(@JsonUnwrapped FuturesResponses.Held held, String liquidationPrice, String positionMargin,
        String orderMargin) {
    }

    record Account(List<Wallet> wallets, List<Position> positions, long eventSequence) {
    }
}
