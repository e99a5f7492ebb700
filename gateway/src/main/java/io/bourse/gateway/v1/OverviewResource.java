package io.bourse.gateway.v1;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.core.ReadYourWrites;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.users.Users;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.Overview;
import io.bourse.persistence.query.Overview.Person;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Supplier;

import static io.bourse.gateway.identity.Access.INSPECT;

/** What the operator's page shows beyond {@code /api/v1}. These routes change nothing, and only the operator's port has them. */
public final class OverviewResource {
    private static final int ROWS_MAX = 100;

    private final Services services;
    private final Overview overview;
    private final Supplier<Map<String, Object>> cluster;
    private final IntFunction<List<Map<String, Object>>> connections;

    /**
     * @param cluster     describes members and gateways; may block
     * @param connections describes at most so many sessions of FIX and the binary protocol
     */
    public OverviewResource(
        final Services services, final Supplier<Map<String, Object>> cluster,
        final IntFunction<List<Map<String, Object>>> connections) {
        this.services = services;
        this.overview = services.overview();
        this.cluster = cluster;
        this.connections = connections;
    }

    List<Route> routes() {
        return List.of(
            Route.get("/overview/role", INSPECT, call -> HttpAnswer.ok(
                Json.object("role", call.principal().user().role(), "scopes", call.principal().scopes()))),
            Route.get("/overview/cluster", INSPECT, this::cluster),
            Route.get("/overview/sessions", INSPECT, this::sessions),
            Route.get("/overview/fees", INSPECT, this::fees),
            Route.get("/overview/users", INSPECT, this::users, Field.text("search"), Field.id("before")),
            Route.get("/overview/users/{id}", INSPECT, this::user),
            Route.get("/overview/withdrawals", INSPECT, call ->
                HttpAnswer.ok(Json.object("to_approve", withdrawals(true), "to_pay", withdrawals(false)))),
            Route.get("/overview/operators", INSPECT, this::operators));
    }

    private HttpAnswer cluster(final HttpCall call) {
        final Map<String, Object> answer = Json.object("health", new StatusResource(services).health(call).json());
        answer.putAll(cluster.get());
        return HttpAnswer.ok(answer);
    }

    private HttpAnswer sessions(final HttpCall call) {
        ReadYourWrites.awaitAll(services);
        return HttpAnswer.ok(Json.object("gateway", services.cluster().gatewayId(), "connections", connections.apply(ROWS_MAX),
            "log_ins", overview.logIns(ROWS_MAX).stream().map(each -> text(each.person(), each.session())).toList()));
    }

    private HttpAnswer fees(final HttpCall call) {
        return HttpAnswer.ok(overview.feeTiers().stream().map(row -> Json.object("symbol", row.symbol(), "fee_tier", row.tier(),
            "maker_fee_ppm", row.makerFeePpm(), "taker_fee_ppm", row.takerFeePpm())).toList());
    }

    private HttpAnswer users(final HttpCall call) {
        final String search = call.parameters().text("search");
        if (search != null && search.chars().anyMatch(Character::isISOControl)) {
            throw RequestError.badRequest("BAD_USERNAME", "The search must not contain control characters.");
        }
        ReadYourWrites.awaitAll(services);
        return HttpAnswer.ok(overview.traders(search, OrdersResource.id(call, "before", Long.MAX_VALUE), ROWS_MAX).stream()
            .map(OverviewResource::text).toList());
    }

    private HttpAnswer user(final HttpCall call) {
        final Users.User user = UserLookup.byId(services, UserLookup.id(call.parameters().required("id")));
        final Person person = new Person(user.userId(), user.username(), user.accountId(), user.blocked(), user.tradingBlocked());
        final Map<String, Object> answer = text(person);
        services.history().accountSettings(user.accountId()).ifPresent(settings -> answer.putAll(Json.object(
            "fee_tier", settings.feeTier(), "trade_group", Long.toString(settings.tradeGroup()),
            "max_open_orders", settings.maxOpenOrders(), "max_open_notional", Long.toString(settings.maxOpenNotional()))));
        answer.put("balances", new FundsResource(services).balancesOf(user.accountId()).json());
        answer.put("keys", services.users().apiKeys().keys(user.userId()).stream().map(KeyResource::entry).toList());
        answer.put("log_ins", services.users().sessions().list(user.userId()).stream().map(each -> text(person, each)).toList());
        return HttpAnswer.ok(answer);
    }

    private List<Map<String, Object>> withdrawals(final boolean needsApproval) {
        ReadYourWrites.awaitAll(services);
        final List<History.TransferRow> rows = services.history().pendingWithdrawals(0, ROWS_MAX, needsApproval);
        final Map<UUID, String> names = overview.usernames(rows.stream().map(row -> row.userId()).toList());
        final Map<Long, List<String>> approvers = overview.approvers(rows.stream().map(row -> row.withdrawalId()).toList());
        return rows.stream().map(row -> {
            final Map<String, Object> text = CustodyResource.withdrawal(services, row);
            text.put("username", names.get(row.userId()));
            text.put("approved_by", approvers.getOrDefault(row.withdrawalId(), List.of()));
            return text;
        }).toList();
    }

    private HttpAnswer operators(final HttpCall call) {
        final Users users = services.users();
        return HttpAnswer.ok(users.operators().list().stream().map(each -> Json.object(
            "user_id", each.userId(), "username", each.username(), "role", each.role(), "has_password", each.hasPassword(),
            "has_second_factor", users.secondFactors().isSet(each.userId()), "keys", users.apiKeys()
                .keys(each.userId()).size())).toList());
    }

    private static Map<String, Object> text(final Person user, final Row.Session session) {
        final Map<String, Object> text = text(user);
        text.putAll(SecurityResource.text(session));
        return text;
    }

    private static Map<String, Object> text(final Person user) {
        return Json.object(
            "user_id", user.userId(), "username", user.username(), "account_id", user.accountId(),
            "blocked", user.blocked() || user.tradingBlocked(), "trading_only", user.tradingBlocked());
    }
}
