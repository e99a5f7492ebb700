package io.bourse.gateway.api.admin;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Iban;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.PersonalReference;
import io.bourse.accounts.data.Row;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.api.rest.FundsResource;
import io.bourse.gateway.api.rest.KeyResource;
import io.bourse.gateway.api.rest.NetworkResource;
import io.bourse.gateway.api.rest.OrdersResource;
import io.bourse.gateway.api.rest.SecurityResource;
import io.bourse.gateway.api.rest.StatusResource;
import io.bourse.gateway.api.rest.UserLookup;
import io.bourse.gateway.business.custody.Verdict;
import io.bourse.gateway.business.custody.Withdrawal;
import io.bourse.gateway.business.listings.PriceProtection;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Json;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.Overview.Person;
import io.bourse.persistence.query.TransferHistory.TransferRow;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;

import static io.bourse.gateway.transport.identity.Access.INSPECT;

/** What the operator's page shows beyond {@code /api/v1}. These routes change nothing, and only the operator's port has them. */
public final class OverviewResource {
    private static final int ROWS_MAX = 100;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Registry registry;
    private final Users users;
    private final History history;
    private final ReadYourWrites readYourWrites;
    private final StatusResource status;
    private final FundsResource funds;
    private final Overview overview;
    private final Supplier<Map<String, Object>> survey;
    private final IntFunction<List<Map<String, Object>>> connections;

    /**
     * @param survey      describes members and gateways; may block
     * @param connections describes at most so many sessions of FIX and the binary protocol
     */
    public OverviewResource(
        final ClusterRequests cluster, final Catalogue catalogue, final Registry registry, final Users users,
        final History history, final Overview overview, final ReadYourWrites readYourWrites, final StatusResource status,
        final FundsResource funds, final Supplier<Map<String, Object>> survey, final IntFunction<List<Map<String,
        Object>>> connections) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.registry = registry;
        this.users = users;
        this.history = history;
        this.readYourWrites = readYourWrites;
        this.status = status;
        this.funds = funds;
        this.overview = overview;
        this.survey = survey;
        this.connections = connections;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/overview/role", INSPECT, call -> HttpResponse.ok(
                Json.object("role", call.principal().user().role(), "scopes", call.principal().scopes()))),
            Route.get("/overview/cluster", INSPECT, this::cluster),
            Route.get("/overview/sign-ups", INSPECT, _ ->
                HttpResponse.ok(Json.object("today", overview.signUpsSince(Instant.now().truncatedTo(ChronoUnit.DAYS))))),
            Route.get("/overview/sessions", INSPECT, this::sessions),
            Route.get("/overview/fees", INSPECT, this::fees),
            Route.get("/overview/users", INSPECT, this::users, Field.text("search"), Field.id("before")),
            Route.get("/overview/users/{id}", INSPECT, this::user),
            Route.get("/overview/withdrawals", INSPECT, call ->
                HttpResponse.ok(Json.object("to_approve", withdrawals(true), "to_pay", withdrawals(false)))),
            Route.get("/overview/withdrawals/{id}", INSPECT, this::withdrawal),
            Route.get("/overview/listing", INSPECT, _ -> HttpResponse.ok(Json.object(PriceProtection.RANGE,
                PriceProtection.RANGE_BASIS_POINTS, PriceProtection.BAND, PriceProtection.BAND_BASIS_POINTS))),
            Route.get("/overview/operators", INSPECT, this::operators));
    }

    private HttpResponse cluster(final HttpCall call) {
        final Map<String, Object> response = Json.object("health", status.health(call).json());
        response.putAll(survey.get());
        return HttpResponse.ok(response);
    }

    private HttpResponse sessions(final HttpCall call) {
        readYourWrites.awaitAll();
        return HttpResponse.ok(Json.object("gateway", cluster.gatewayId(), "connections", connections.apply(ROWS_MAX),
            "log_ins", overview.logIns(ROWS_MAX).stream().map(each -> text(each.person(), each.session())).toList()));
    }

    private HttpResponse fees(final HttpCall call) {
        return HttpResponse.ok(overview.feeTiers().stream().map(row -> Json.object("symbol", row.symbol(), "fee_tier", row.tier(),
            "maker_fee_ppm", row.makerFeePpm(), "taker_fee_ppm", row.takerFeePpm())).toList());
    }

    private HttpResponse users(final HttpCall call) {
        final String search = call.parameters().text("search");
        if (search != null && search.chars().anyMatch(Character::isISOControl)) {
            throw AccountCode.BAD_USERNAME.error("The search must not contain control characters.");
        }
        readYourWrites.awaitAll();
        final String wanted = search == null ? null : PersonalReference.candidates(search).stream()
            .filter(each -> each.text().equals(Iban.plain(search))).map(each -> Long.toString(each.accountId())).findFirst()
            .orElse(search);
        return HttpResponse.ok(overview.traders(wanted, OrdersResource.id(call, "before", Long.MAX_VALUE), ROWS_MAX).stream()
            .map(OverviewResource::text).toList());
    }

    private HttpResponse user(final HttpCall call) {
        final Users.User user = UserLookup.byId(users, UserLookup.id(call.parameters().required("id")));
        final Person person = new Person(user.userId(), user.username(), user.accountId(), user.blocked(), user.tradingBlocked());
        return HttpResponse.ok(new Details(text(person),
            history.accountSettings(user.accountId()).map(it -> new Settings(
                it.feeTier(), Long.toString(it.tradeGroup()), it.maxOpenOrders(), Long.toString(it.maxOpenNotional())))
                .orElse(null),
            funds.balancesOf(user.accountId()),
            users.apiKeys().keys(user.userId()).stream().map(KeyResource::entry).toList(),
            users.sessions().list(user.userId()).stream().map(each -> text(person, each)).toList(),
            registry.get(Row.Mailbox.class, Index.MAILBOX.path(user.userId())).map(Row.Mailbox::address).orElse(null),
            users.secondFactors().isSet(user.userId()), users.passkeys().list(user).size(), user.level(),
            PersonalReference.of(user.userId(), user.accountId()).text()));
    }

    private List<Waiting> withdrawals(final boolean needsApproval) {
        readYourWrites.awaitAll();
        final List<TransferRow> rows = history.transfers().pendingWithdrawals(0, ROWS_MAX, needsApproval);
        final Map<UUID, String> names = overview.usernames(rows.stream().map(row -> row.userId()).toList());
        final Map<Long, List<String>> approvers = overview.approvers(rows.stream().map(row -> row.withdrawalId()).toList());
        final Map<Long, Person> people = overview.people(rows.stream().map(TransferRow::accountId).toList());
        final LongFunction<Verdict> verdicts = Verdict.ofAll(registry, rows.stream().map(TransferRow::withdrawalId).toList());
        return rows.stream().map(row -> new Waiting(Withdrawal.of(catalogue, row), names.get(row.userId()),
            people.containsKey(row.accountId()) && people.get(row.accountId()).blocked(),
            approvers.getOrDefault(row.withdrawalId(), List.of()), verdicts.apply(row.withdrawalId()))).toList();
    }

    /** Whether a withdrawal is pending, settled or rejected; null if there is none. */
    private HttpResponse withdrawal(final HttpCall call) {
        final long id = NetworkResource.withdrawalId(call);
        readYourWrites.awaitAll();
        return HttpResponse.ok(Json.object("transfer_status", overview.statusOfWithdrawal(id).orElse(null)));
    }

    private HttpResponse operators(final HttpCall call) {
        return HttpResponse.ok(users.operators().list().stream().map(each -> Json.object(
            "user_id", each.userId(), "username", each.username(), "role", each.role(), "has_password", each.hasPassword(),
            "has_second_factor", users.secondFactors().isSet(each.userId()), "keys", users.apiKeys()
                .keys(each.userId()).size())).toList());
    }

    private static LogIn text(final Person user, final Row.Session session) {
        return new LogIn(text(user), SecurityResource.text(session));
    }

    private static Trader text(final Person user) {
        return new Trader(
            user.userId(), user.username(), user.accountId(), user.blocked() || user.tradingBlocked(), user.tradingBlocked());
    }

    record Waiting(
        @JsonUnwrapped Withdrawal withdrawal, String username, boolean blocked, List<String> approvedBy,
        @JsonUnwrapped Verdict verdict) {
    }

    record LogIn(@JsonUnwrapped Trader trader, @JsonUnwrapped SecurityResource.Session session) {
    }

    record Trader(UUID userId, String username, long accountId, boolean blocked, boolean tradingOnly) {
    }

    /** The settings are null until an operator has made some. */
    record Details(
        @JsonUnwrapped Trader trader, @JsonUnwrapped Settings settings, List<FundsResource.Holding> balances,
        List<KeyResource.Key> keys, List<LogIn> logIns, String mailAddress, boolean hasApp, int passkeys, Row.Level level,
        String personalReference) {
    }

    record Settings(int feeTier, String tradeGroup, int maxOpenOrders, String maxOpenNotional) {
    }
}
