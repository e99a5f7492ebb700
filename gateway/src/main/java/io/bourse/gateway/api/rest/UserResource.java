package io.bourse.gateway.api.rest;

import io.bourse.accounts.data.Row;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.Outcome;
import io.bourse.gateway.business.consent.Logins;
import io.bourse.gateway.business.users.AuditLog;
import io.bourse.gateway.business.users.UserSessions;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Audit;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.PasskeyVerifier;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.TradingCode;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;
import static io.bourse.gateway.transport.identity.Access.READ;
import static io.bourse.gateway.transport.identity.Access.TRADE;
import static io.bourse.gateway.transport.request.RequestErrors.awaitOk;

/** Log-in, log-out and the countdown of users. */
public final class UserResource {
    private static final String SESSION = "/api/v1/session";
    private static final long COUNTDOWN_MS_MAX = TimeUnit.DAYS.toMillis(1);

    private final ClusterRequests cluster;
    private final Users users;
    private final Authenticator authenticator;
    private final Audit audit;
    private final Logins logins;

    public UserResource(
        final ClusterRequests cluster, final Users users, final Authenticator authenticator, final Audit audit,
        final Logins logins) {
        this.cluster = cluster;
        this.users = users;
        this.authenticator = authenticator;
        this.audit = audit;
        this.logins = logins;
    }

    public List<Route> routes() {
        return List.of(
            Route.post(SESSION, PUBLIC, one(Opened.class, this::logIn), Field.text("username"), Field.secret("password"),
                Field.secret("code"), Field.data("credential_id"), Field.data("client_data"), Field.data("authenticator_data"),
                Field.data("signature"), Field.data("user_handle")),
            Route.get(SESSION + "/options", PUBLIC, one(PasskeyVerifier.LogInOptions.class, call -> logins.passkeyOptions())),
            Route.delete(SESSION, READ, one(Done.class, this::logOut)),
            Route.post("/api/v1/user/countdown", TRADE, one(Countdown.class, this::countDown), Field.integer("timeout_ms")));
    }

    private Opened logIn(final HttpCall call) {
        final PasskeyVerifier.Assertion passkey = call.parameters().text("credential_id") == null ? null :
            new PasskeyVerifier.Assertion(call.parameters().data("credential_id"), call.parameters().data("client_data"),
                call.parameters().data("authenticator_data"), call.parameters().data("signature"),
                call.parameters().text("user_handle") == null ? null : call.parameters().data("user_handle"));
        final Logins.Login login = logins.logIn(call, passkey);
        return new Opened(login.token(), login.user().userId().toString(), login.user().username(), Row.Session.IDLE.toMillis(),
            Row.Session.LIFE.toMillis(), UserSessions.FRESH.toMillis());
    }

    private Done logOut(final HttpCall call) {
        final String authorization = call.request().header("Authorization");
        final Done closed = new Done("Closed Session");
        if (authorization == null) {
            return closed;
        }
        final UUID userId = call.principal().user().userId();
        final Supplier<Done> work = () -> {
            users.sessions().end(authorization.substring(authorization.indexOf(' ') + 1));
            authenticator.forgetUser(userId);
            return closed;
        };
        // Every request of an operator is audited already.
        return call.principal().isOperator() ? work.get() : audit.around(new Audit.Demand(
            new AuditLog.Actor(userId, null, call.request().remoteAddress()), "DELETE " + SESSION, userId.toString(), Map.of()),
            Map.of(), work);
    }

    /** Sets the dead man's timer: it cancels all orders of the user unless the client restarts it in time. */
    private Countdown countDown(final HttpCall call) {
        call.parameters().required("timeout_ms");
        final long timeoutMs = call.parameters().number("timeout_ms", 0);
        if (timeoutMs > COUNTDOWN_MS_MAX) {
            throw TradingCode.INVALID_TIMEOUT.error("The timeout_ms must be 0 to " + COUNTDOWN_MS_MAX + ".");
        }
        final Outcome outcome = awaitOk(cluster
            .setDeadManTimer(call.principal().accountId(), TimeUnit.MILLISECONDS.toNanos(timeoutMs)));
        final long nowMs = TimeUnit.NANOSECONDS.toMillis(outcome.timestampNs());
        return new Countdown(timeoutMs == 0 ? "Stopped Countdown" : "Started Countdown", call.principal().userId(), timeoutMs,
            timeoutMs == 0 ? null : nowMs + timeoutMs);
    }

    record Opened(String token, String userId, String username, long idleMs, long lifeMs, long freshMs) {
    }

    record Countdown(String status, String userId, long timeoutMs, @OrNull Long cancelTime) {
    }
}
