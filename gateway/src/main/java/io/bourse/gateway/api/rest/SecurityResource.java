package io.bourse.gateway.api.rest;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.consent.PasswordChanges;
import io.bourse.gateway.business.consent.PasswordChanges.Proof;
import io.bourse.gateway.business.consent.PresentCredentials;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.http.Brand;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.RequestCode;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.LOGIN;
import static io.bourse.gateway.transport.identity.Access.PUBLIC;

/** Passwords, second factors and sessions of the caller. Requires a recent log-in or a recovery code. */
public final class SecurityResource {
    private final Users users;
    private final Authenticator authenticator;
    private final PasswordChanges passwords;
    private final Brand brand;
    private final PresentCredentials credentials;

    public SecurityResource(
        final Users users, final Authenticator authenticator, final PasswordChanges passwords,
        final PresentCredentials credentials, final Brand brand) {
        this.users = users;
        this.authenticator = authenticator;
        this.passwords = passwords;
        this.brand = brand;
        this.credentials = credentials;
    }

    public List<Route> routes() {
        return List.of(
            Route.post("/api/v1/user/password", LOGIN, one(Done.ForUser.class, this::changePassword), Field.secret("password"),
                Field.secret("new_password")),
            Route.get("/api/v1/user/recovery-codes", LOGIN, one(HasCodes.class,
                call -> new HasCodes(users.recoveryCodes().isSet(call.principal().user().userId())))),
            Route.post("/api/v1/user/recovery-codes", LOGIN, one(Codes.class, this::renewRecoveryCodes),
                Field.secret("password")),
            Route.post("/api/v1/password-reset", PUBLIC, one(Done.ForUser.class, this::resetPassword), Field.text("username"),
                Field.secret("recovery_code"), Field.secret("mail_code"), Field.secret("new_password")),
            Route.get("/api/v1/user/second-factor", LOGIN, one(SecondFactor.class, this::offerSecondFactor)),
            Route.post("/api/v1/user/second-factor", LOGIN, one(Done.ForUser.class, this::setSecondFactor),
                Field.secret("secret"), Field.secret("code"), PresentCredentials.CODE, PresentCredentials.PASSWORD),
            Route.delete("/api/v1/user/second-factor", LOGIN, one(Done.ForUser.class, this::removeSecondFactor),
                PresentCredentials.CODE).optionalBody(),
            Route.get("/api/v1/sessions", LOGIN, many(Session.class, this::listSessions)),
            Route.delete("/api/v1/sessions", LOGIN, one(Done.ForUser.class, this::endSessions)),
            Route.delete("/api/v1/sessions/{id}", LOGIN, one(Done.ForUser.class, this::endSession)));
    }

    private Done.ForUser changePassword(final HttpCall call) {
        final String newPassword = SignUpResource.checkedPassword(call.parameters().required("new_password"));
        credentials.requirePassword(call);
        passwords.set(call, call.principal().user().userId(), newPassword, false);
        return done("Changed Password", call);
    }

    private Codes renewRecoveryCodes(final HttpCall call) {
        credentials.requirePassword(call);
        return new Codes("Created Recovery Codes", users.recoveryCodes().renew(call.principal().user().userId()));
    }

    private Done.ForUser resetPassword(final HttpCall call) {
        final String given = call.parameters().required("username");
        final String mailCode = call.parameters().text("mail_code");
        final String code = mailCode == null ? call.parameters().required("recovery_code") : mailCode;
        if (mailCode != null && call.parameters().text("recovery_code") != null) {
            throw RequestCode.UNKNOWN_FIELD.error("Give recovery_code or mail_code, not both.");
        }
        final String newPassword = SignUpResource.checkedPassword(call.parameters().required("new_password"));
        final Proof proof = mailCode == null ? Proof.RECOVERY_CODE : Proof.MAIL_CODE;
        final UUID userId = passwords.reset(call, given, proof, code, newPassword);
        return new Done.ForUser("Reset Password", userId.toString());
    }

    /** Creates a secret for an authenticator app. It takes effect when it is sent back with a code of the app. */
    private SecondFactor offerSecondFactor(final HttpCall call) {
        final String secret = users.secondFactors().newSecret();
        final String issuer = URLEncoder.encode(brand.name(), StandardCharsets.UTF_8).replace("+", "%20");
        return new SecondFactor(users.secondFactors().isSet(call.principal().user().userId()), secret,
            "otpauth://totp/" + issuer + ":" + call.principal().user().username() + "?secret=" + secret + "&issuer=" + issuer);
    }

    private Done.ForUser setSecondFactor(final HttpCall call) {
        final String secret = call.parameters().required("secret");
        final String code = call.parameters().required("code");
        if (!credentials.hasApp(call) || call.parameters().text("password") != null) {
            credentials.confirmPassword(call);
        }
        credentials.requireCode(call);
        if (!users.secondFactors().set(
            call.principal().user().userId(), secret, code, System.currentTimeMillis())) {
            throw AccountCode.WRONG_CODE.error("The code does not match the secret at the current time.");
        }
        return done("Set Second Factor", call);
    }

    private Done.ForUser removeSecondFactor(final HttpCall call) {
        credentials.requireCode(call);
        users.secondFactors().remove(call.principal().user().userId());
        return done("Removed Second Factor", call);
    }

    private List<Session> listSessions(final HttpCall call) {
        return users.sessions().list(call.principal().user().userId()).stream().map(SecurityResource::text).toList();
    }

    private Done.ForUser endSessions(final HttpCall call) {
        users.sessions().endAll(call.principal().user().userId());
        authenticator.forgetUser(call.principal().user().userId());
        return done("Closed All Sessions", call);
    }

    private Done.ForUser endSession(final HttpCall call) {
        final String id = call.parameters().required("id");
        if (!UserLookup.isUuid(id) ||
            !users.sessions().end(call.principal().user().userId(), UUID.fromString(id))) {
            throw AccountCode.UNKNOWN_SESSION.error("There is no such open session of this user.");
        }
        authenticator.forgetUser(call.principal().user().userId());
        return done("Closed Session", call);
    }

    public static Session text(final Row.Session session) {
        return new Session(session.sessionId().toString(), session.opened().toEpochMilli(), session.used().toEpochMilli(),
            session.address(), session.client());
    }

    private static Done.ForUser done(final String status, final HttpCall call) {
        return new Done.ForUser(status, call.principal().userId());
    }

    record HasCodes(boolean hasRecoveryCodes) {
    }

    record Codes(String status, List<String> recoveryCodes) {
    }

    record SecondFactor(boolean isSet, String secret, String uri) {
    }

    public record Session(String sessionId, long opened, long used, String address, String client) {
    }
}
