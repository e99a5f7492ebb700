package io.bourse.gateway.v1;

import io.bourse.accounts.data.Command;
import io.bourse.client.cluster.OperatorRequests.Block;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.Parameters;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.users.Users;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import static io.bourse.gateway.identity.Access.OPERATE;
import static io.bourse.gateway.request.RequestErrors.awaitOk;

/** Routes of operators for users: block, new password, settings and erasure. */
final class AdminUserResource {
    private static final int FEE_TIER_MAX = 7;
    private static final AnswerSchema DONE = AnswerSchema.of("status", "user_id", "cancelled_orders");

    private final Services services;

    AdminUserResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        // The name is not user_id, which identifies the caller.
        return List.of(
            Route.post("/api/v1/admin/users/{id}/block", OPERATE, this::block, Field.flag("blocked"), Field.flag("trading_only"))
                .answering(DONE),
            Route.post("/api/v1/admin/users/{id}/password", OPERATE, this::resetPassword, Field.flag("second_factor"))
                .optionalBody().answering(AnswerSchema.of("status", "user_id", "password")),
            Route.post("/api/v1/admin/users/{id}/settings", OPERATE, this::set, Field.integer("trade_group"),
                Field.integer("fee_tier"), Field.integer("max_open_orders"), Field.integer("max_open_notional"))
                .answering(DONE),
            Route.post("/api/v1/admin/users/{id}/erase", OPERATE, this::erase).optionalBody()
                .answering(AnswerSchema.of("status", "user_id")));
    }

    private HttpAnswer block(final HttpCall call) {
        final boolean isBlocked = Boolean.parseBoolean(call.parameters().required("blocked"));
        final Block block = Boolean.parseBoolean(call.parameters().text("trading_only")) ? Block.TRADING : Block.FROZEN;
        return forUser(call, isBlocked ? "Blocked User" : "Unblocked User", user -> {
            call.was("blocked", user.blocked() || user.tradingBlocked());
            return services.cluster().operator().blockAccount(user.accountId(), isBlocked ? block : Block.NONE);
        });
    }

    /**
     * Sets a random password for a user who has lost it. Ends all sessions and, on request, removes the second factor and
     * all passkeys.
     */
    private HttpAnswer resetPassword(final HttpCall call) {
        final boolean keepsSecondFactor = Boolean.parseBoolean(call.parameters().text("second_factor", "true"));
        final String password = services.users().secondFactors().newSecret();
        final Users.User user = UserLookup.byId(services, UserLookup.id(call.parameters().required("id")));
        if (user.username() == null) {
            throw RequestError.conflict("NO_USERNAME", "The user was made without a name, and has no password.");
        }
        SecurityResource.setPassword(services, call, user.userId(), password, !keepsSecondFactor);
        return HttpAnswer.ok(Json.object("status", "Reset Password", "user_id", user.userId().toString(), "password", password));
    }

    private HttpAnswer erase(final HttpCall call) {
        final Users.User user = UserLookup.byId(services, UserLookup.id(call.parameters().required("id")));
        services.registry().execute(new Command.Erase(user.userId()));
        services.authenticator().forgetFamily(user);
        return HttpAnswer.ok(Json.object("status", "Erased User", "user_id", user.userId().toString()));
    }

    private HttpAnswer set(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final long tradeGroup = setting(parameters, "trade_group", Long.MAX_VALUE);
        final int feeTier = (int) setting(parameters, "fee_tier", FEE_TIER_MAX);
        final int maxOpenOrders = (int) setting(parameters, "max_open_orders", Integer.MAX_VALUE);
        final long maxOpenNotional = setting(parameters, "max_open_notional", Long.MAX_VALUE);
        return forUser(call, "Set User", user -> {
            services.history().accountSettings(user.accountId()).ifPresent(before -> {
                call.was("trade_group", before.tradeGroup());
                call.was("fee_tier", before.feeTier());
                call.was("max_open_orders", before.maxOpenOrders());
                call.was("max_open_notional", before.maxOpenNotional());
            });
            return services.cluster().operator()
                .setAccountSettings(user.accountId(), tradeGroup, feeTier, maxOpenOrders, maxOpenNotional);
        });
    }

    private HttpAnswer forUser(
        final HttpCall call, final String status, final Function<Users.User, CompletableFuture<Outcome>> command) {
        final Users.User user = UserLookup.byId(services, UserLookup.id(call.parameters().required("id")));
        final Outcome outcome = awaitOk(command.apply(user));
        services.authenticator().forgetFamily(user);
        return HttpAnswer.ok(Json.object(
            "status", status, "user_id", user.userId().toString(), "cancelled_orders", outcome.count()));
    }

    /** All settings are set together, so all are required. */
    private static long setting(final Parameters parameters, final String name, final long max) {
        parameters.required(name);
        final long number = parameters.number(name, 0);
        if (number > max) {
            throw RequestError.badRequest("OUT_OF_RANGE", "The field " + name + " must be 0 to " + max + ".");
        }
        return number;
    }
}
