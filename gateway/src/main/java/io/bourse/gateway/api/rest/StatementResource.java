package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.client.Asset;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.persistence.query.FeeRates;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.identity.Access.READ;

/** The books of the caller: ledger, statements and fees. */
public final class StatementResource {
    private static final int ENTRIES = 100;
    private static final int ENTRIES_MAX = 1_000;
    private static final int DAYS_MAX = 367;
    /** A statement reads all entries of its period, so it must leave connections to the other queries. */
    private static final int STATEMENTS_AT_ONCE = 2;

    private final Semaphore statements = new Semaphore(STATEMENTS_AT_ONCE);
    private final Set<Long> waitingAccounts = ConcurrentHashMap.newKeySet();
    private final Catalogue catalogue;
    private final History history;
    private final Overview overview;
    private final ReadYourWrites readYourWrites;

    public StatementResource(
        final Catalogue catalogue, final History history, final Overview overview, final ReadYourWrites readYourWrites) {
        this.catalogue = catalogue;
        this.history = history;
        this.overview = overview;
        this.readYourWrites = readYourWrites;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/api/v1/user/ledger", READ, many(Entry.class, this::ledger), Field.text("asset"), Field.id("before"),
                Field.integer("limit")),
            Route.get("/api/v1/user/statement", READ, many(Line.class, call -> ofPeriod(call, this::statement)),
                Field.integer("from_time"), Field.integer("before_time")),
            Route.get("/api/v1/user/markets", READ, many(Market.class, this::markets), CatalogueResource.WITH_PERPETUALS),
            Route.get("/api/v1/futures/statement", READ, many(FuturesLine.class, this::futuresStatement),
                Field.integer("from_time"), Field.integer("before_time")));
    }

    /** A period of a request, in ms since 1970. */
    public record Period(long fromMs, long beforeMs) {
        /** In the year 2255; ns of a little later would overflow. */
        private static final long TIME_MS_MAX = 9_000_000_000_000L;

        public static Period of(final Parameters parameters) {
            List.of("from_time", "before_time").forEach(parameters::required);
            final Period period = new Period(parameters.number("from_time", 0), parameters.number("before_time", 0));
            if (period.beforeMs <= period.fromMs || period.beforeMs > TIME_MS_MAX ||
                period.beforeMs - period.fromMs > TimeUnit.DAYS.toMillis(DAYS_MAX)) {
                throw RequestCode.BAD_PERIOD.error("A period ends after its start, and lasts at most a year.");
            }
            return period;
        }
    }

    /** Sums may exceed the range of an amount. */
    public static String coins(final Asset asset, final BigDecimal units) {
        return units.movePointLeft(asset.decimals()).stripTrailingZeros().toPlainString();
    }

    private List<Entry> ledger(final HttpCall call) {
        final String symbol = call.parameters().text("asset");
        final long before = OrdersResource.id(call, "before", Long.MAX_VALUE);
        final int limit = call.parameters().count("limit", ENTRIES, ENTRIES_MAX);
        final int assetId = symbol == null ? 0 : catalogue.asset(symbol).assetId();
        readYourWrites.awaitAccount(call.principal().accountId());
        final List<History.LedgerRow> rows = history.ledger(call.principal().accountId(), assetId, before, limit);
        final Predicate<History.LedgerRow> isPaid = row -> "WITHDRAWAL_SETTLED".equals(row.cause());
        final Map<Long, Long> fees =
            history.transfers().withdrawalFees(rows.stream().filter(isPaid).map(History.LedgerRow::referenceId).toList());
        return rows.stream().map(row -> {
            final Asset asset = catalogue.requiredAsset(row.assetId());
            return new Entry(Long.toString(row.eventSequence()), asset.symbol(), row.cause(),
                coins(asset, BigDecimal.valueOf(row.availableDelta())), coins(asset, BigDecimal.valueOf(row.lockedDelta())),
                asset.amountText(row.available()), asset.amountText(row.locked()),
                row.referenceId() == 0 ? null : Long.toString(row.referenceId()),
                TimeUnit.NANOSECONDS.toMillis(row.timestampNs()), WithdrawalCost.of(asset,
                    -row.availableDelta() - row.lockedDelta(), isPaid.test(row) ? fees.get(row.referenceId()) : null));
        }).toList();
    }

    /** The ledger debits a withdrawal together with its fee, and a statement counts that part as a fee. */
    private List<Line> statement(final long accountId, final long fromNs, final long toNs) {
        // The fees are read first, so that the sums include each withdrawal that has one.
        final Map<Integer, BigDecimal> fees = history.transfers().withdrawalFees(accountId, fromNs, toNs);
        return overview.reports().statement(accountId, fromNs, toNs).stream().map(row -> {
            final Asset it = catalogue.requiredAsset(row.assetId());
            final BigDecimal fee = fees.getOrDefault(row.assetId(), BigDecimal.ZERO);
            return new Line(it.symbol(), coins(it, row.opening()), coins(it, row.deposits()),
                coins(it, row.withdrawals().add(fee)), coins(it, row.transfers()), coins(it, row.trades()),
                coins(it, row.fees().subtract(fee)), coins(it, row.closing()), coins(it, fee.negate()));
        }).toList();
    }

    private List<FuturesLine> futuresStatement(final HttpCall call) {
        return ofPeriod(call, history.futures()::statement).stream().map(row -> {
            final Asset it = catalogue.requiredAsset(row.assetId());
            return new FuturesLine(it.symbol(), coins(it, row.opening()), coins(it, row.transfers()), coins(it, row.profit()),
                coins(it, row.funding()), coins(it, row.fees()), coins(it, row.liquidation()), coins(it, row.closing()));
        }).toList();
    }

    private interface StatementQuery<T> {
        List<T> read(long accountId, long fromNs, long toNs);
    }

    private <T> List<T> ofPeriod(final HttpCall call, final StatementQuery<T> query) {
        final Period period = Period.of(call.parameters());
        final long fromNs = TimeUnit.MILLISECONDS.toNanos(period.fromMs);
        final long accountId = call.principal().accountId();
        readYourWrites.awaitAccount(accountId);
        if (overview.reports().isArchived(fromNs)) {
            throw RequestCode.ARCHIVED.error("The start of this period has been archived: choose a later one.");
        }
        return inTurn(accountId, () -> query.read(accountId, fromNs, TimeUnit.MILLISECONDS.toNanos(period.beforeMs)));
    }

    private <T> T inTurn(final long accountId, final Supplier<T> query) {
        final boolean isFirst = waitingAccounts.add(accountId);
        final boolean hasTurn = isFirst && statements.tryAcquire();
        try {
            if (!hasTurn) {
                throw ServerCode.BUSY.error("Other statements are being made. Try again.");
            }
            return query.get();
        } finally {
            statements.release(hasTurn ? 1 : 0);
            if (isFirst) {
                waitingAccounts.remove(accountId);
            }
        }
    }

    private List<Market> markets(final HttpCall call) {
        final long accountId = call.principal().accountId();
        readYourWrites.awaitAccount(accountId);
        final Map<Integer, FeeRates> rates = history.feeRates(accountId);
        final List<Integer> traded = overview.reports().tradedInstruments(accountId);
        return (CatalogueResource.wantsPerpetuals(call) ? catalogue.all() : catalogue.instruments()).stream()
            .filter(each -> rates.containsKey(each.instrumentId()))
            .map(each -> new Market(each.symbol(), rates.get(each.instrumentId()).makerPpm(),
                rates.get(each.instrumentId()).takerPpm(), traded.contains(each.instrumentId()))).toList();
    }

    record Entry(
        String ledgerId, String asset, String cause, String availableChange, String lockedChange, String available, String locked,
        @OrNull String causeId, long timestamp, @JsonUnwrapped WithdrawalCost cost) {
    }

    record Line(
        String asset, String opening, String deposited, String withdrawn, String transferred, String traded, String feesPaid,
        String closing, String withdrawalFees) {
    }

    record Market(String market, int makerFeePpm, int takerFeePpm, boolean hasTraded) {
    }

    record FuturesLine(
        String asset, String opening, String transferred, String realisedProfit, String funding, String feesPaid,
        String insurance, String closing) {
    }
}
