package io.bourse.gateway.business.consent;

import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Index;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.users.Registry;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.identity.UserRequest;
import io.bourse.gateway.transport.limits.LoginDelays;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.ErrorCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.RateCode;
import io.bourse.gateway.transport.request.RequestError;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/** Checks the credentials with which a user confirms a change, so that a stolen session is not enough to take the account. */
public final class PresentCredentials {
    public static final Field PASSWORD = Field.secret("password");
    public static final Field CODE = Field.secret("present_code");

    private final Registry registry;
    private final Users users;
    private final Workers workers;
    private final LoginDelays loginDelays;
    private final StrictControls controls;

    public PresentCredentials(
        final Registry registry, final Users users, final Workers workers, final LoginDelays loginDelays,
        final StrictControls controls) {
        this.registry = registry;
        this.users = users;
        this.workers = workers;
        this.loginDelays = loginDelays;
        this.controls = controls;
    }

    /** Checks the password, which the request must have. */
    public void requirePassword(final UserRequest call) {
        final String password = call.parameters().required(PASSWORD.name());
        final String network = call.network();
        final String username = owner(call).username();
        if (username == null) {
            throw RequestError.notAuthenticated();
        }
        loginDelays.onAttempt(username, network);
        workers.hashPassword(network, () -> users.authenticate(username, password))
            .orElseThrow(RequestError::notAuthenticated);
        loginDelays.onSuccess(username, network);
    }

    /** Checks the password. A request may lack it without the strict controls, or if its user has none, as in a demo. */
    public void confirmPassword(final UserRequest call) {
        if (call.parameters().text(PASSWORD.name()) != null) {
            requirePassword(call);
        } else if (controls.areOn() && owner(call).username() != null) {
            throw AccountCode.PASSWORD_NEEDED.error("Confirm this change with the present password.");
        }
    }

    /** Uses up a code of the authenticator app, which the request must have if the user has an app. */
    public void requireCode(final UserRequest call) {
        if (hasApp(call)) {
            final String code = call.parameters().text(CODE.name());
            if (code == null) {
                throw AccountCode.CODE_NEEDED.error("Give a code of the present authenticator app as present_code.");
            }
            useCode(call.principal().user(), code, AccountCode.WRONG_CODE);
        }
    }

    /** The same, but a request may lack the code without the strict controls. */
    public void confirmCode(final UserRequest call) {
        if (call.parameters().text(CODE.name()) != null || controls.areOn()) {
            requireCode(call);
        }
    }

    /** Uses up a code of the authenticator app, or throws an error with the given code. */
    public void useCode(final Users.User user, final String code, final ErrorCode ifWrong) {
        // Six digits could be guessed from many addresses, so the members count. Only somebody with the password gets here.
        if (!registry.executeUnless(Refusal.NOT_DUE, new Command.AttemptCode(user.userId()))) {
            throw tooManyCodes(user);
        }
        if (!users.secondFactors().use(user.userId(), code, System.currentTimeMillis())) {
            throw ifWrong.error("The code is not the present one, or it was used before.");
        }
    }

    private RequestError tooManyCodes(final Users.User user) {
        final long seconds = registry.get(Row.CodeAttempts.class, Index.CODE_ATTEMPTS.path(user.userId()))
            .map(attempts -> Math.max(0, Duration.between(Instant.now(), attempts.next()).toSeconds())).orElse(0L) + 1;
        return RateCode.TOO_MANY_LOGINS.error("Too many wrong codes; try again in " + seconds + " s.", seconds);
    }

    public boolean hasApp(final UserRequest call) {
        return users.secondFactors().isSet(call.principal().user().userId());
    }

    /** The user who has logged in. For a sub-account that is its master. */
    private Row.User owner(final UserRequest call) {
        final Row.User user = row(call.principal().user().userId());
        return user.masterUserId() == null ? user : row(user.masterUserId());
    }

    private Row.User row(final UUID userId) {
        return registry.get(Row.User.class, Index.USER.path(userId)).orElseThrow(RequestError::notAuthenticated);
    }
}
