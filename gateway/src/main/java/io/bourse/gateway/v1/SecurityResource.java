package io.bourse.gateway.v1;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.identity.Audit;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.users.AuditLog;
import io.bourse.gateway.users.Users;

import java.util.List;
import java.util.Map;
import java.util.UUID;

import static io.bourse.gateway.identity.Access.LOGIN;
import static io.bourse.gateway.identity.Access.PUBLIC;

/** Passwords, second factors and sessions of the caller. Requires a recent log-in or a recovery code. */
final class SecurityResource {
    private static final String RESET = "/api/v1/password-reset";
    private static final AnswerSchema DONE = AnswerSchema.of("status", "user_id");

    private final Services services;

    SecurityResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        return List.of(
            Route.post("/api/v1/user/password", LOGIN, this::changePassword, Field.secret("password"),
                Field.secret("new_password")).answering(DONE),
            Route.post("/api/v1/user/recovery-codes", LOGIN, this::renewRecoveryCodes, Field.secret("password"))
                .answering(AnswerSchema.of("status", "recovery_codes[]")),
            Route.post(RESET, PUBLIC, this::resetPassword, Field.text("username"), Field.secret("recovery_code"),
                Field.secret("new_password")).answering(DONE),
            Route.get("/api/v1/user/second-factor", LOGIN, this::offerSecondFactor)
                .answering(AnswerSchema.of("is_set", "secret", "uri")),
            Route.post("/api/v1/user/second-factor", LOGIN, this::setSecondFactor, Field.secret("secret"),
                Field.secret("code")).answering(DONE),
            Route.delete("/api/v1/user/second-factor", LOGIN, this::removeSecondFactor).answering(DONE),
            Route.get("/api/v1/sessions", LOGIN, this::listSessions)
                .answering(AnswerSchema.listOf("session_id", "opened", "used", "address", "client")),
            Route.delete("/api/v1/sessions", LOGIN, this::endSessions).answering(DONE),
            Route.delete("/api/v1/sessions/{id}", LOGIN, this::endSession).answering(DONE));
    }

    private HttpAnswer changePassword(final HttpCall call) {
        final String newPassword = SignUpResource.checkedPassword(call.parameters().required("new_password"));
        final UUID userId = confirmPassword(call);
        setPassword(services, call, userId, newPassword, false);
        return done("Changed Password", call);
    }

    /** Sets a password, ends all sessions and delays withdrawals. */
    static void setPassword(
        final Services services, final HttpCall call, final UUID userId, final String password, final boolean removesFactors) {
        final String hash = services.workers().hashPassword(call.request().network(), () -> services.users().hash(password));
        services.users().changePassword(userId, hash, removesFactors);
        services.authenticator().forgetUser(userId);
    }

    private HttpAnswer renewRecoveryCodes(final HttpCall call) {
        return HttpAnswer.ok(Json.object(
            "status", "Created Recovery Codes", "recovery_codes", services.users().recoveryCodes().renew(confirmPassword(call))));
    }

    /** A code replaces only the password: the next log-in still needs the second factor. */
    private HttpAnswer resetPassword(final HttpCall call) {
        final String username = call.parameters().required("username");
        final String code = call.parameters().required("recovery_code");
        final String newPassword = SignUpResource.checkedPassword(call.parameters().required("new_password"));
        final String network = call.request().network();
        // Counted apart from log-ins: a user who has forgotten the password has usually tried several.
        final String attempt = "reset " + username;
        services.loginDelays().onAttempt(attempt, network);
        return services.audit().around(new Audit.Demand(new AuditLog.Actor(null, null, call.request().remoteAddress()),
            "POST " + RESET, Row.User.keyOf(username), Map.of("username", username)), Map.of(), () -> {
                final String hash = services.workers().hashPassword(network, () -> services.users().hash(newPassword));
                final UUID userId = services.users().recoveryCodes().resetPassword(username, code, hash).orElseThrow(() ->
                    RequestError.of(401, "WRONG_RECOVERY_CODE",
                        "The username or the code is wrong, or the code was used before."));
                services.authenticator().forgetUser(userId);
                services.loginDelays().onSuccess(attempt, network);
                return HttpAnswer.ok(Json.object("status", "Reset Password", "user_id", userId.toString()));
            });
    }

    /** Requires the password, so that an unattended browser is not enough to take over the account. */
    private UUID confirmPassword(final HttpCall call) {
        final String password = call.parameters().required("password");
        final String network = call.request().network();
        final Users.User user = call.principal().user();
        services.loginDelays().onAttempt(user.username(), network);
        services.workers().hashPassword(network, () -> services.users().authenticate(user.username(), password))
            .orElseThrow(RequestError::notAuthenticated);
        services.loginDelays().onSuccess(user.username(), network);
        return user.userId();
    }

    /** Creates a secret for an authenticator app. It takes effect when it is sent back with a code of the app. */
    private HttpAnswer offerSecondFactor(final HttpCall call) {
        final String secret = services.users().secondFactors().newSecret();
        return HttpAnswer.ok(Json.object(
            "is_set", services.users().secondFactors().isSet(call.principal().user().userId()), "secret", secret,
            "uri", "otpauth://totp/Bourse:" + call.principal().user().username() + "?secret=" + secret + "&issuer=Bourse"));
    }

    private HttpAnswer setSecondFactor(final HttpCall call) {
        final String secret = call.parameters().required("secret");
        final String code = call.parameters().required("code");
        if (!services.users().secondFactors().set(
            call.principal().user().userId(), secret, code, System.currentTimeMillis())) {
            throw RequestError.badRequest("WRONG_CODE", "The code does not match the secret at the current time.");
        }
        return done("Set Second Factor", call);
    }

    private HttpAnswer removeSecondFactor(final HttpCall call) {
        services.users().secondFactors().remove(call.principal().user().userId());
        return done("Removed Second Factor", call);
    }

    private HttpAnswer listSessions(final HttpCall call) {
        return HttpAnswer.ok(
            services.users().sessions().list(call.principal().user().userId()).stream().map(SecurityResource::text).toList());
    }

    private HttpAnswer endSessions(final HttpCall call) {
        services.users().sessions().endAll(call.principal().user().userId());
        services.authenticator().forgetUser(call.principal().user().userId());
        return done("Closed All Sessions", call);
    }

    private HttpAnswer endSession(final HttpCall call) {
        final String id = call.parameters().required("id");
        if (!UserLookup.isUuid(id) ||
            !services.users().sessions().end(call.principal().user().userId(), UUID.fromString(id))) {
            throw RequestError.notFound("UNKNOWN_SESSION", "There is no such open session of this user.");
        }
        services.authenticator().forgetUser(call.principal().user().userId());
        return done("Closed Session", call);
    }

    static Map<String, Object> text(final Row.Session session) {
        return Json.object("session_id", session.sessionId().toString(), "opened", session.opened().toEpochMilli(),
            "used", session.used().toEpochMilli(), "address", session.address(), "client", session.client());
    }

    private static HttpAnswer done(final String status, final HttpCall call) {
        return HttpAnswer.ok(Json.object("status", status, "user_id", call.principal().userId()));
    }
}
