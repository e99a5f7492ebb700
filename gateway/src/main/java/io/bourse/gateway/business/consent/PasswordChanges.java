package io.bourse.gateway.business.consent;

import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.users.AuditLog;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.identity.Audit;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.UserRequest;
import io.bourse.gateway.transport.limits.LoginDelays;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.AccessCode;

import java.util.Map;
import java.util.UUID;

/** Replaces passwords, and decides who may reset a forgotten one. Every change ends all sessions and delays withdrawals. */
public final class PasswordChanges {
    private static final String RESET = "POST /api/v1/password-reset";

    private final Users users;
    private final Workers workers;
    private final Authenticator authenticator;
    private final Audit audit;
    private final LoginDelays loginDelays;

    /** The kind of code with which a user resets a password. */
    public enum Proof { RECOVERY_CODE, MAIL_CODE }

    public PasswordChanges(
        final Users users, final Workers workers, final Authenticator authenticator, final Audit audit,
        final LoginDelays loginDelays) {
        this.users = users;
        this.workers = workers;
        this.authenticator = authenticator;
        this.audit = audit;
        this.loginDelays = loginDelays;
    }

    /** Sets a password for a caller whose right to do so has been checked. */
    public void set(final UserRequest call, final UUID userId, final String password, final boolean removesFactors) {
        users.changePassword(userId, hash(call, password), removesFactors);
        authenticator.forgetUser(userId);
    }

    /** Mails a code if the user has an address. It counts like a wrong password, so that no client can have all users mailed. */
    public void offerReset(final UserRequest call, final String name) {
        loginDelays.onAttempt("mail " + name, call.network());
        users.mailboxes().offerReset(users.mailboxes().username(name));
    }

    /** Returns the id of the user. A code replaces only the password, so the next login still needs the second factor. */
    public UUID reset(final UserRequest call, final String name, final Proof proof, final String code, final String password) {
        // Counted apart from logins, because a user who has forgotten the password has usually tried several.
        final String attempt = "reset " + name;
        loginDelays.onAttempt(attempt, call.network());
        final String username = users.mailboxes().username(name);
        final Audit.Demand demand = new Audit.Demand(
            new AuditLog.Actor(null, null, call.address()), RESET, Row.User.keyOf(username), Map.of("username", username));
        return audit.around(demand, Map.of(), () -> {
            final String hash = hash(call, password);
            final UUID userId = (proof == Proof.MAIL_CODE ? users.mailboxes().resetPassword(username, code, hash)
                : users.recoveryCodes().resetPassword(username, code, hash))
                .orElseThrow(() -> AccessCode.WRONG_RECOVERY_CODE.error(
                    "The username or the code is wrong, or the code was used before."));
            authenticator.forgetUser(userId);
            loginDelays.onSuccess(attempt, call.network());
            return userId;
        });
    }

    private String hash(final UserRequest call, final String password) {
        return workers.hashPassword(call.network(), () -> users.hash(password));
    }
}
