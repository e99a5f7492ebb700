package io.bourse.gateway.api.admin;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Command.Block.Kind;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.api.rest.Done;
import io.bourse.gateway.api.rest.UserLookup;
import io.bourse.gateway.business.consent.Consents;
import io.bourse.gateway.business.consent.PasswordChanges;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.persistence.query.History;

import java.util.List;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.OPERATE;
import static io.bourse.gateway.transport.request.RequestErrors.awaitOk;

/** Routes of operators for users: block, new password, settings and erasure. */
public final class AdminUserResource {
    private static final int FEE_TIER_MAX = 7;

    private final ClusterRequests cluster;
    private final Registry registry;
    private final Users users;
    private final History history;
    private final Authenticator authenticator;
    private final PasswordChanges passwords;
    private final Consents consents;

    public AdminUserResource(
        final ClusterRequests cluster, final Registry registry, final Users users, final History history,
        final Authenticator authenticator, final PasswordChanges passwords, final Consents consents) {
        this.cluster = cluster;
        this.registry = registry;
        this.users = users;
        this.history = history;
        this.authenticator = authenticator;
        this.passwords = passwords;
        this.consents = consents;
    }

    public List<Route> routes() {
        // The name is not user_id, which identifies the caller.
        return List.of(
            Route.post("/api/v1/admin/users/{id}/block", OPERATE, one(Changed.class, this::block), Field.flag("blocked"),
            Field.flag("trading_only")),
            Route.post("/api/v1/admin/users/{id}/password", OPERATE, one(NewPassword.class, this::resetPassword),
            Field.flag("second_factor"))
                .optionalBody(),
            Route.post("/api/v1/admin/users/{id}/settings", OPERATE, one(Changed.class, this::set), Field.integer("trade_group"),
                Field.integer("fee_tier"), Field.integer("max_open_orders"), Field.integer("max_open_notional")),
            Route.post("/api/v1/admin/users/{id}/erase", OPERATE, one(Done.ForUser.class, this::erase)).optionalBody());
    }

    private Changed block(final HttpCall call) {
        final boolean isBlocked = Boolean.parseBoolean(call.parameters().required("blocked"));
        final boolean isOnlyTrading = Boolean.parseBoolean(call.parameters().text("trading_only"));
        final Kind next = !isBlocked ? Kind.NONE : isOnlyTrading ? Kind.TRADING : Kind.FROZEN;
        final Users.User user = UserLookup.byId(users, UserLookup.id(call.parameters().required("id")));
        final Kind present = user.blocked() ? Kind.FROZEN : user.tradingBlocked() ? Kind.TRADING : Kind.NONE;
        call.was("blocked", present != Kind.NONE);
        consents.changeBlock(call, present, next);
        final long cancelledCount = registry.execute(new Command.Block(user.userId(), next, present)).cancelledCount();
        authenticator.forgetFamily(user);
        return new Changed(isBlocked ? "Blocked User" : "Unblocked User", user.userId().toString(), cancelledCount);
    }

    /**
     * Sets a random password for a user who has lost it. Ends all sessions and, on request, removes the second factor and
     * all passkeys.
     */
    private NewPassword resetPassword(final HttpCall call) {
        final boolean keepsSecondFactor = Boolean.parseBoolean(call.parameters().text("second_factor", "true"));
        final String password = users.secondFactors().newSecret();
        final Users.User user = UserLookup.byId(users, UserLookup.id(call.parameters().required("id")));
        if (user.username() == null) {
            throw AccountCode.NO_USERNAME.error("The user was made without a name, and has no password.");
        }
        consents.resetPassword(call);
        passwords.set(call, user.userId(), password, !keepsSecondFactor);
        return new NewPassword("Reset Password", user.userId().toString(), password);
    }

    private Done.ForUser erase(final HttpCall call) {
        final Users.User user = UserLookup.byId(users, UserLookup.id(call.parameters().required("id")));
        registry.execute(new Command.Erase(user.userId()));
        authenticator.forgetFamily(user);
        return new Done.ForUser("Erased User", user.userId().toString());
    }

    private Changed set(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final long tradeGroup = setting(parameters, "trade_group", Long.MAX_VALUE);
        final int feeTier = (int) setting(parameters, "fee_tier", FEE_TIER_MAX);
        final int maxOpenOrders = (int) setting(parameters, "max_open_orders", Integer.MAX_VALUE);
        final long maxOpenNotional = setting(parameters, "max_open_notional", Long.MAX_VALUE);
        final Users.User user = UserLookup.byId(users, UserLookup.id(parameters.required("id")));
        history.accountSettings(user.accountId()).ifPresent(before -> {
            call.was("trade_group", before.tradeGroup());
            call.was("fee_tier", before.feeTier());
            call.was("max_open_orders", before.maxOpenOrders());
            call.was("max_open_notional", before.maxOpenNotional());
        });
        final Outcome outcome =
            awaitOk(cluster.operator().setAccountSettings(user.accountId(), tradeGroup, feeTier, maxOpenOrders, maxOpenNotional));
        authenticator.forgetFamily(user);
        return new Changed("Set User", user.userId().toString(), outcome.cancelledCount());
    }

    /** All settings are set together, so all are required. */
    private static long setting(final Parameters parameters, final String name, final long max) {
        parameters.required(name);
        final long number = parameters.number(name, 0);
        if (number > max) {
            throw RequestCode.OUT_OF_RANGE.error("The field " + name + " must be 0 to " + max + ".");
        }
        return number;
    }

    record Changed(String status, String userId, long cancelledOrders) {
    }

    record NewPassword(String status, String userId, String password) {
    }
}
