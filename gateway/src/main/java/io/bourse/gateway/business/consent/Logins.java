package io.bourse.gateway.business.consent;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.users.AuditLog;
import io.bourse.gateway.business.users.Operators;
import io.bourse.gateway.business.users.Passkeys;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.identity.Audit;
import io.bourse.gateway.transport.identity.PasskeyVerifier;
import io.bourse.gateway.transport.identity.UserRequest;
import io.bourse.gateway.transport.limits.LoginDelays;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.schema.ResultCode;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides who may open a session: by a password and the second factor that the user has, or by a passkey alone. */
public final class Logins {
    private static final String ACTION = "POST /api/v1/session";

    private final Users users;
    private final Workers workers;
    private final Audit audit;
    private final LoginDelays loginDelays;
    private final PresentCredentials credentials;
    private final PasskeyVerifier passkeys;
    private final boolean isForOperators;

    /** A user with the token of a new session. */
    public record Login(Users.User user, String token) {
    }

    /** @param isForOperators whether only operators log in here, or only traders */
    public Logins(
        final Users users, final Workers workers, final Audit audit, final LoginDelays loginDelays,
        final PresentCredentials credentials, final boolean isForOperators) {
        this.users = users;
        this.workers = workers;
        this.audit = audit;
        this.loginDelays = loginDelays;
        this.credentials = credentials;
        this.isForOperators = isForOperators;
        passkeys = new PasskeyVerifier(users, System::currentTimeMillis);
    }

    /** The challenge for a login with a passkey. */
    public PasskeyVerifier.LogInOptions passkeyOptions() {
        return passkeys.logInOptions();
    }

    /** @param passkey null if the request has none */
    public Login logIn(final UserRequest call, final PasskeyVerifier.Assertion passkey) {
        final boolean hasOnlyPasskey = passkey != null && call.parameters().text("username") == null;
        return hasOnlyPasskey && !isForOperators ? withPasskey(call, passkey) : withPassword(call, passkey);
    }

    private Login withPassword(final UserRequest call, final PasskeyVerifier.Assertion passkey) {
        final String given = (isForOperators ? Operators.PREFIX : "") + call.parameters().required("username");
        final String password = call.parameters().required("password");
        final String network = call.network();
        loginDelays.onAttempt(given, network);
        final String username = users.mailboxes().username(given);
        final Map<String, Object> user = new LinkedHashMap<>();
        return audit.around(demand(call, Row.User.keyOf(username), Map.of("username", username)), user, () -> {
            final Users.User found = workers.hashPassword(
                network, () -> users.authenticate(username, password))
                .filter(each -> isForOperators || each.role() == Users.Role.USER).orElseThrow(RequestError::notAuthenticated);
            user.put("user_id", found.userId().toString());
            // The attempt counts as wrong until the second factor is right, so that guessing codes is slowed down, too.
            checkSecondFactor(call.parameters().text("code"), passkey, found);
            return open(call, found, given);
        });
    }

    private Login withPasskey(final UserRequest call, final PasskeyVerifier.Assertion passkey) {
        // A short name for the passkey: attempts are kept in memory.
        final String name = "passkey " + Arrays.hashCode(passkey.credentialId());
        loginDelays.onAttempt(name, call.network());
        final Map<String, Object> user = new LinkedHashMap<>();
        final Optional<Passkeys.Passkey> found = users.passkeys().find(passkey.credentialId());
        final Audit.Demand demand = demand(call, found.map(each -> Row.User.keyOf(each.user().username())).orElse(null),
            Map.of("passkey", found.map(each -> each.passkeyId().toString()).orElse("unknown")));
        return audit.around(demand, user, () -> {
            final Users.User owner = passkeys.logIn(passkey, found);
            user.put("user_id", owner.userId().toString());
            return open(call, owner, name);
        });
    }

    private static Audit.Demand demand(final UserRequest call, final String subject, final Map<String, String> request) {
        return new Audit.Demand(new AuditLog.Actor(null, null, call.address()), ACTION, subject, request);
    }

    /** Requires a code or a passkey from users who have an authenticator app or a passkey. */
    private void checkSecondFactor(final String code, final PasskeyVerifier.Assertion passkey, final Users.User user) {
        if (passkey != null) {
            passkeys.confirm(passkey, user);
            return;
        }
        final boolean hasApp = users.secondFactors().isSet(user.userId());
        if (hasApp && code != null) {
            credentials.useCode(user, code, AccessCode.WRONG_CODE);
            return;
        }
        final List<Passkeys.Passkey> own = users.passkeys().list(user);
        final Map<String, Object> options =
            own.isEmpty() ? Map.of() : Map.of("passkey_options", passkeys.secondFactorOptions(user, own));
        if (hasApp) {
            throw AccessCode.CODE_NEEDED.error("The current code of the second factor is required.").with(options);
        }
        if (!own.isEmpty()) {
            throw AccessCode.PASSKEY_NEEDED.error("Confirm the login with a passkey.").with(options);
        }
    }

    private Login open(final UserRequest call, final Users.User user, final String attempt) {
        loginDelays.onSuccess(attempt, call.network());
        if (user.blocked()) {
            throw RequestErrors.of(ResultCode.ACCOUNT_BLOCKED);
        }
        return new Login(user,
            users.sessions().open(user, call.address(), call.device()).orElseThrow(RequestError::notAuthenticated));
    }
}
