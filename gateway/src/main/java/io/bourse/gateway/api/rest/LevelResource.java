package io.bourse.gateway.api.rest;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.client.Asset;
import io.bourse.gateway.business.consent.StrictControls;
import io.bourse.gateway.business.custody.AssetTerms;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.TradingCode;

import java.util.List;
import java.util.stream.Stream;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.OPERATE;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;
import static io.bourse.gateway.transport.identity.Access.READ;
import static io.bourse.gateway.transport.identity.Access.VERIFY;

/** Verification levels, and the level of each user. */
public final class LevelResource {
    private static final String LEVEL = "/api/v1/admin/levels/{level}";
    private static final String OF_USER = "/api/v1/admin/users/{id}/level";

    private final Catalogue catalogue;
    private final Registry registry;
    private final Users users;
    private final Authenticator authenticator;
    private final StrictControls controls;

    public LevelResource(
        final Catalogue catalogue, final Registry registry, final Users users, final Authenticator authenticator,
        final StrictControls controls) {
        this.catalogue = catalogue;
        this.registry = registry;
        this.users = users;
        this.authenticator = authenticator;
        this.controls = controls;
    }

    public List<Route> routes() {
        return List.of(
            Route.get("/api/v1/levels", PUBLIC, many(Level.class, call -> levels().stream().map(this::text).toList())),
            Route.get("/api/v1/user/level", READ, one(Level.class, call -> text(trader(call.principal().userId()).level()))),
            Route.post(LEVEL, OPERATE, one(Level.class, this::define), Field.text("name"), Field.flag("may_trade"),
                Field.flag("may_deposit"), Field.flag("may_withdraw")),
            Route.post(LEVEL + "/limit", OPERATE, one(Level.class, this::limit), Field.text("asset"), Field.decimal("per_day")),
            Route.get(OF_USER, INSPECT, one(Verified.class, call -> verified(trader(call.parameters().required("id"))))),
            Route.post(OF_USER, VERIFY, one(Verified.class, this::verify), Field.integer("level"), Field.text("case_id")));
    }

    private Level define(final HttpCall call) {
        final Parameters given = call.parameters();
        final Row.Level level = new Row.Level(number(call), shortText(given.required("name"), "name"),
            Boolean.parseBoolean(given.required("may_trade")), Boolean.parseBoolean(given.required("may_deposit")),
            Boolean.parseBoolean(given.required("may_withdraw")));
        controls.execute(call, new Command.SetLevel(level));
        return text(level);
    }

    private Level limit(final HttpCall call) {
        final long number = number(call);
        final Asset asset = catalogue.asset(call.parameters().required("asset"));
        controls.execute(call,
            new Command.SetLevelLimit(number, asset.assetId(), AssetTerms.amount(call.parameters(), asset, "per_day")));
        return text(levels().stream().filter(each -> each.level() == number).findFirst().orElseThrow());
    }

    private Verified verify(final HttpCall call) {
        final Users.User user = trader(call.parameters().required("id"));
        call.was("level", user.level().level());
        final Command.Verify command =
            new Command.Verify(user.userId(), number(call), shortText(call.parameters().text("case_id", ""), "case_id"));
        final boolean isProvider = StrictControls.isService(call.principal(), Users.Scope.VERIFY);
        Refusals.explain(Refusal.NO_MASTER, () -> TradingCode.INVALID_STATE.error("A sub-account has its master's level."),
            () -> isProvider ? registry.execute(command) : controls.execute(call, command));
        authenticator.forgetFamily(user);
        return verified(user);
    }

    private Verified verified(final Users.User user) {
        final String userId = user.userId().toString();
        return registry.get(Row.Verification.class, Index.VERIFICATION.path(user.masterAccountId()))
            .map(row -> new Verified(userId, row.level(), row.reference(), row.changed().toEpochMilli()))
            .orElse(new Verified(userId, 0, "", null));
    }

    private List<Row.Level> levels() {
        final List<Row.Level> defined = registry.list(Row.Level.class, Index.LEVEL.path());
        return !defined.isEmpty() && defined.getFirst().level() == 0 ? defined
            : Stream.concat(Stream.of(Row.Level.FIRST), defined.stream()).toList();
    }

    private Level text(final Row.Level row) {
        return new Level(row.level(), row.name(), row.mayTrade(), row.mayDeposit(), row.mayWithdraw(),
            registry.list(Row.LevelLimit.class, Index.LEVEL_LIMIT.path(row.level())).stream()
                .map(it -> new PerDay(it.asset(), catalogue.asset(it.asset()).amountText(it.perDay()))).toList());
    }

    private Users.User trader(final String userId) {
        return UserLookup.byId(users, UserLookup.id(userId));
    }

    private static long number(final HttpCall call) {
        final String text = call.parameters().required("level");
        if (!text.matches("[0-9]{1,9}") || Long.parseLong(text) > Row.Level.MAX) {
            throw RequestCode.OUT_OF_RANGE.error("The level must be 0 to " + Row.Level.MAX + ".");
        }
        return Long.parseLong(text);
    }

    private static String shortText(final String text, final String field) {
        if (!text.matches("\\P{C}{0,64}")) {
            throw RequestCode.OUT_OF_RANGE.error("The " + field + " has up to 64 characters, and no control ones.");
        }
        return text;
    }

    record PerDay(String asset, String perDay) {
    }

    record Level(long level, String name, boolean mayTrade, boolean mayDeposit, boolean mayWithdraw, List<PerDay> dailyLimits) {
    }

    record Verified(String userId, long level, String caseId, @OrNull Long timestamp) {
    }
}
