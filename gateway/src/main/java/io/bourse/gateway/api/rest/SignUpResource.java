package io.bourse.gateway.api.rest;

import io.bourse.accounts.data.Refusal;
import io.bourse.client.Asset;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.business.custody.PlayMoney;
import io.bourse.gateway.business.users.AuditLog;
import io.bourse.gateway.business.users.CommonPasswords;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.IdempotencyIds;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Audit;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.limits.SignUpLimit;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestCode;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;

/** Creates users. A user, its account and its first key are one command. */
public final class SignUpResource {
    private static final int PASSWORD_LENGTH_MIN = 8;

    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final Users users;
    private final Workers workers;
    private final Audit audit;
    private final SignUpLimit signUpLimit;
    private final boolean isDemo;

    public SignUpResource(
        final ClusterRequests cluster, final Catalogue catalogue, final Users users, final Workers workers, final Audit audit,
        final SignUpLimit signUpLimit, final boolean isDemo) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.users = users;
        this.workers = workers;
        this.audit = audit;
        this.signUpLimit = signUpLimit;
        this.isDemo = isDemo;
    }

    public List<Route> routes() {
        return List.of(Route.post("/api/v1/users", PUBLIC, one(Created.class, this::create), Field.text("username"),
            Field.secret("password"), Field.flag("with_key")).optionalBody());
    }

    /** Checks a new password. */
    static String checkedPassword(final String password) {
        if (password.length() < PASSWORD_LENGTH_MIN || password.length() > Users.PASSWORD_LENGTH_MAX) {
            throw AccountCode.BAD_PASSWORD.error("A password must have " + PASSWORD_LENGTH_MIN + " to " +
                Users.PASSWORD_LENGTH_MAX + " characters.");
        }
        if (CommonPasswords.contains(password)) {
            throw AccountCode.COMMON_PASSWORD.error("This password is one of the most common ones. Choose another.");
        }
        return password;
    }

    private Created create(final HttpCall call) {
        final String username = call.parameters().text("username");
        final String password = call.parameters().text("password");
        if ((username == null) != (password == null)) {
            throw RequestCode.MISSING_FIELD.error("Give both username and password, or neither.");
        }
        if (username == null && !wantsKey(call)) {
            throw RequestCode.MISSING_FIELD.error("A user without a key needs a username and a password.");
        }
        if (isDemo && call.request().isForwarded()) {
            throw Authenticator.notThroughProxy();
        }
        final String network = call.request().network();
        if (username == null) {
            signUpLimit.onSignUp(network);
            return signUp(call, null, null);
        }
        if (!Users.isTraderName(username)) {
            throw AccountCode.BAD_USERNAME.error("A username must have " + Users.TRADER_NAME_RULE + ".");
        }
        checkedPassword(password);
        signUpLimit.onSignUp(network);
        if (users.isTaken(username)) {
            throw Refusals.of(Refusal.USERNAME_TAKEN);
        }
        return signUp(call, username, workers.hashPassword(network, () -> users.hash(password)));
    }

    private Created signUp(final HttpCall call, final String username, final String passwordHash) {
        final UUID userId = UUID.randomUUID();
        return audit.around(new Audit.Demand(new AuditLog.Actor(null, null, call.request().remoteAddress()),
            "POST /api/v1/users", userId.toString(), username == null ? Map.of() : Map.of("username", username)),
            Map.of(), () -> createUser(userId, username, passwordHash, wantsKey(call)));
    }

    private static boolean wantsKey(final HttpCall call) {
        return Boolean.parseBoolean(call.parameters().text("with_key", "true"));
    }

    private Created createUser(final UUID userId, final String username, final String passwordHash, final boolean withKey) {
        Users.NewKey key = new Users.NewKey(null, null);
        if (withKey) {
            key = users.signUp(userId, username, passwordHash, isDemo);
        } else {
            users.signUpWithoutKey(userId, username, passwordHash, isDemo);
        }
        if (isDemo) {
            depositPlayMoney(userId, UserLookup.byId(users, userId).accountId());
        }
        return new Created("Created User", userId.toString(), key.apiKey(), key.apiSecret());
    }

    /** Rejects are ignored: a user can be created even if the engine accepts no more of an asset. */
    private void depositPlayMoney(final UUID userId, final long accountId) {
        catalogue.whenRead().join();
        final List<Asset> quotes = catalogue.instruments().stream().map(i -> i.quote()).toList();
        for (final Asset asset : catalogue.assets()) {
            cluster.depositPlayMoney(accountId, asset.assetId(), PlayMoney.ofNewUser(asset, quotes.contains(asset)),
                IdempotencyIds.of("demo", userId.toString(), asset.symbol())).join();
        }
    }

    record Created(String status, String userId, @OrMissing String apiKey, @OrMissing String apiSecret) {
    }
}
