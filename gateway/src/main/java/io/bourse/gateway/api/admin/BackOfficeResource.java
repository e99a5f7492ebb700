package io.bourse.gateway.api.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.client.Instrument;
import io.bourse.gateway.api.rest.OrdersResource;
import io.bourse.gateway.api.rest.ShownOrder;
import io.bourse.gateway.api.rest.StatementResource;
import io.bourse.gateway.api.rest.UserLookup;
import io.bourse.gateway.api.rest.WalletResponses;
import io.bourse.gateway.business.custody.Batches;
import io.bourse.gateway.business.custody.Verdict;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.Overview.Person;
import io.bourse.persistence.query.Reports;
import io.bourse.persistence.query.StoredOrders;
import io.bourse.persistence.query.TransferHistory.TransferRow;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.gateway.api.rest.StatementResource.coins;
import static io.bourse.gateway.transport.identity.Access.INSPECT;

/** What the operator's page shows of customers and money. These routes change nothing, and only the operator's port has them. */
public final class BackOfficeResource {
    private static final int ROWS_MAX = 100;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);
    private static final String API = "/api/v1";
    /** The routes that an operator reads as a customer does. */
    private static final Pattern OF_CUSTOMER =
        Pattern.compile(API + "/(orders|user/(trades|markets|ledger|transfers|deposits|withdrawals|level))");

    private final Catalogue catalogue;
    private final Users users;
    private final StoredOrders storedOrders;
    private final ReadYourWrites readYourWrites;
    private final Overview overview;
    private final Registry registry;
    private final Batches batches;

    public BackOfficeResource(
        final Catalogue catalogue, final Registry registry, final Users users, final StoredOrders storedOrders,
        final Overview overview, final ReadYourWrites readYourWrites, final Batches batches) {
        this.registry = registry;
        this.batches = batches;
        this.catalogue = catalogue;
        this.users = users;
        this.storedOrders = storedOrders;
        this.readYourWrites = readYourWrites;
        this.overview = overview;
    }

    /** @param api all routes of {@code /api/v1} */
    public List<Route> routes(final List<Route> api) {
        final Field market = Field.text("market");
        final Field before = Field.integer("before_time");
        return Stream.concat(
            api.stream().filter(route -> "GET".equals(route.method()) && OF_CUSTOMER.matcher(route.path()).matches())
                .map(this::asCustomer),
            Stream.of(
                Route.get("/overview/orders", INSPECT, call -> HttpResponse.ok(order(call)), Field.id("order_id")),
                Route.get("/overview/payments", INSPECT, call -> HttpResponse.ok(payments())),
                Route.get("/overview/bank-batches", INSPECT, call -> HttpResponse.ok(bankBatches())),
                Route.get("/overview/report", INSPECT, call -> HttpResponse.ok(report(call)), market, Field.integer("from_time"),
                    before),
                Route.get("/overview/pairs", INSPECT, call -> HttpResponse.ok(pairs(call)), market, before))).toList();
    }

    private Route asCustomer(final Route route) {
        return Route.get("/overview/users/{id}" + route.path().substring(API.length()), INSPECT, call -> {
            final Users.User user = UserLookup.byId(users, UserLookup.id(call.parameters().required("id")));
            return route.handler().handle(new HttpCall(
                call.request(), call.parameters(), new Principal(user, Set.of(Users.Scope.READ), false, null), null));
        }, route.fields().values().stream().filter(field -> field != Route.SUB_ACCOUNT).toArray(Field[]::new));
    }

    /** The order with an id, or none. */
    private List<Owned<ShownOrder>> order(final HttpCall call) {
        final long orderId = OrdersResource.id(call, "order_id", 0);
        readYourWrites.awaitAll();
        return owned(overview.accountOfOrder(orderId).flatMap(account -> storedOrders.find(account, orderId, null))
            .stream().toList(), History.OrderRow::accountId, row -> ShownOrder.of(
                new Principal(UserLookup.byId(users, overview.people(List.of(row.accountId())).get(row.accountId()).userId()),
                    Set.of(), false, null), catalogue.requiredInstrument(row.instrumentId()), row));
    }

    private Payments payments() {
        readYourWrites.awaitAll();
        return new Payments(
            owned(overview.wallets().openDeposits(ROWS_MAX), Row.Deposit::accountId,
                row -> WalletResponses.Deposit.of(catalogue.asset(row.asset()), row)),
            owned(overview.credits(ROWS_MAX), TransferRow::accountId, row -> {
                final Asset asset = catalogue.requiredAsset(row.assetId());
                return new Credit(row.idempotencyId(), asset.symbol(), asset.amountText(row.amount()),
                    TimeUnit.NANOSECONDS.toMillis(row.requestedNs()));
            }), openPayouts(), owned(overview.wallets().payouts(false, ROWS_MAX), Row.Payout::accountId, this::text));
    }

    private List<Owned<OpenPayout>> openPayouts() {
        final List<Row.Payout> rows = overview.wallets().payouts(true, ROWS_MAX);
        final LongFunction<Verdict> verdicts = Verdict.ofAll(registry, rows.stream().map(Row.Payout::withdrawalId).toList());
        final Map<Long, Verdict> ofBanks = rows.stream().filter(Row.Payout::isByBank)
            .collect(Collectors.groupingBy(Row.Payout::asset)).entrySet().stream()
            .flatMap(each -> batches.items(catalogue.asset(each.getKey()), each.getValue()).stream())
            .collect(Collectors.toMap(it -> it.payout().withdrawalId(), Batches.Item::verdict));
        return owned(rows, Row.Payout::accountId,
            row -> new OpenPayout(text(row), ofBanks.getOrDefault(row.withdrawalId(), verdicts.apply(row.withdrawalId()))));
    }

    private WalletResponses.Payout text(final Row.Payout row) {
        return WalletResponses.Payout.of(catalogue.asset(row.asset()), row);
    }

    private List<BankBatch> bankBatches() {
        readYourWrites.awaitAll();
        return overview.wallets().bankBatches(ROWS_MAX).stream().map(row -> {
            final List<Batches.Item> items =
                batches.items(catalogue.asset(row.asset()), Objects.requireNonNullElse(row.name(), Row.Payout.NO_BATCH));
            final List<BigDecimal> due = items.stream().filter(Batches.Item::mayPay).map(it -> it.payment().amount()).toList();
            return new BankBatch(row.asset(), row.name(), due.size(),
                due.stream().reduce(BigDecimal.ZERO, BigDecimal::add).stripTrailingZeros().toPlainString(), ShownTransfer.of(
                    items.stream().sorted(Comparator.comparing(Batches.Item::mayPay)).limit(Row.Payout.PER_BATCH_MAX).toList()));
        }).toList();
    }

    private <R, T> List<Owned<T>> owned(final List<R> rows, final Function<R, Long> accountId, final Function<R, T> shown) {
        final Map<Long, Person> people = overview.people(rows.stream().map(accountId).toList());
        return rows.stream().map(row -> new Owned<>(people.get(accountId.apply(row)), shown.apply(row))).toList();
    }

    private Report report(final HttpCall call) {
        final StatementResource.Period period = StatementResource.Period.of(call.parameters());
        if (period.fromMs() % DAY_MS != 0 || period.beforeMs() % DAY_MS != 0) {
            throw RequestCode.BAD_PERIOD.error("A report has whole days of UTC.");
        }
        final String market = call.parameters().text("market");
        readYourWrites.awaitAll();
        final Reports reports = overview.reports();
        final IntFunction<List<MarketSum>> sums = instrumentId ->
            reports.marketSums(instrumentId, period.fromMs(), period.beforeMs()).stream().map(this::text).toList();
        return new Report(reports.assetDays(period.fromMs(), period.beforeMs()).stream().map(this::text).toList(), sums.apply(0),
            market == null ? List.of() : sums.apply(catalogue.instrument(market).instrumentId()));
    }

    private AssetDay text(final Reports.AssetDay row) {
        final Asset it = catalogue.requiredAsset(row.assetId());
        return new AssetDay(row.dayMs(), it.symbol(), coins(it, row.revenue()), coins(it, row.volume()),
            coins(it, row.deposits()),
            coins(it, row.withdrawals()), coins(it, row.liabilities()), coins(it, row.liabilities().subtract(row.change())));
    }

    private MarketSum text(final Reports.MarketSum row) {
        final Instrument it = catalogue.requiredInstrument(row.instrumentId());
        return new MarketSum(row.dayMs(), it.symbol(), it.base().symbol(), it.quote().symbol(), row.tradeCount(),
            coins(it.base(), row.quantityLots().multiply(BigDecimal.valueOf(it.lotBaseUnits()))),
            coins(it.quote(), row.quoteAmount()), coins(it.base(), row.baseFees()), coins(it.quote(), row.quoteFees()));
    }

    private Pairs pairs(final HttpCall call) {
        final Instrument market = catalogue.instrument(call.parameters().required("market"));
        final long beforeMs = Math.min(call.parameters().number("before_time", Long.MAX_VALUE),
            Instant.now().toEpochMilli() + DAY_MS);
        readYourWrites.awaitAll();
        final List<Reports.Pair> rows =
            overview.reports().pairs(market.instrumentId(), TimeUnit.MILLISECONDS.toNanos(beforeMs), ROWS_MAX);
        final Map<UUID, String> names =
            overview.usernames(rows.stream().flatMap(row -> Stream.of(row.first(), row.second())).toList());
        return new Pairs(Reports.PAIR_TRADES, rows.stream().map(row -> new Pair(
            new Partner(row.first(), names.get(row.first()), percent(row.amount(), row.ofFirst())),
            new Partner(row.second(), names.get(row.second()), percent(row.amount(), row.ofSecond())), row.tradeCount(),
            coins(market.quote(), row.amount()))).toList());
    }

    private static int percent(final BigDecimal part, final BigDecimal whole) {
        return part.movePointRight(2).divide(whole, 0, RoundingMode.DOWN).intValueExact();
    }

    record Owned<T>(Person user, @JsonUnwrapped T row) {
    }

    /** The count and the sum are those of the withdrawals that may be paid. The list begins with the others. */
    record BankBatch(String asset, String batch, int count, String netQuantity, List<ShownTransfer> withdrawals) {
    }

    record OpenPayout(@JsonUnwrapped WalletResponses.Payout payout, @JsonUnwrapped Verdict verdict) {
    }

    record Credit(UUID id, String asset, String quantity, long timestamp) {
    }

    record Payments(
        List<Owned<WalletResponses.Deposit>> openDeposits, List<Owned<Credit>> credits,
        List<Owned<OpenPayout>> openPayouts, List<Owned<WalletResponses.Payout>> endedPayouts) {
    }

    /** The liabilities are those at the end of the day, and at its start. */
    record AssetDay(
        long day, String asset, String revenue, String volume, String deposits, String withdrawals, String liabilities,
        String liabilitiesBefore) {
    }

    record MarketSum(
        long day, String market, String base, String quote, long trades, String quantity, String value, String baseFees,
        String quoteFees) {
    }

    record Report(List<AssetDay> assetDays, List<MarketSum> markets, List<MarketSum> marketDays) {
    }

    /** @param percent the pair's share of the value of this user's trades */
    record Partner(UUID userId, String username, int percent) {
    }

    record Pair(Partner first, Partner second, long trades, String value) {
    }

    record Pairs(int tradesRead, List<Pair> pairs) {
    }
}
