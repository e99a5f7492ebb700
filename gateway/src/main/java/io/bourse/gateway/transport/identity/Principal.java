package io.bourse.gateway.transport.identity;

import io.bourse.gateway.business.users.UserSessions;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.TradingCode;

import java.util.Set;

/**
 * The authenticated caller. What a client says about accounts is never trusted.
 *
 * @param user         of the signature or session
 * @param scopes       what the key or session may be used for
 * @param isFreshLogin whether the user has recently logged in
 * @param apiKey       null for a session
 */
public record Principal(Users.User user, Set<Scope> scopes, boolean isFreshLogin, String apiKey) {
    /** A user with a session, or a demo user that the request names. */
    static Principal person(final Users.User user, final boolean isFreshLogin) {
        return new Principal(user, user.role().scopes(), isFreshLogin, null);
    }

    /** A user with an API key. */
    static Principal of(final Users.ApiKey key) {
        return new Principal(key.user(), key.terms().scopes(), false, key.apiKey());
    }

    /**
     * Checks that the caller has an access.
     *
     * @throws RequestError 403 that says what is missing
     */
    public void check(final Access access) {
        switch (access) {
            case READ -> require(Scope.READ);
            // Operators have no orders; they cancel those of others.
            case TRADE -> require(isOperator() ? Scope.OPERATE : Scope.TRADE);
            case WITHDRAW -> {
                requireUnblocked();
                require(Scope.WITHDRAW);
            }
            case LOGIN -> {
                requireUnblocked();
                if (!isFreshLogin) {
                    throw AccessCode.FRESH_LOGIN_NEEDED.error("Only a session that was opened in " +
                        "the last " + UserSessions.FRESH.toMinutes() + " minutes may do this: POST /api/v1/session.");
                }
            }
            case INSPECT -> requireOperator(scopes.contains(Scope.OPERATE) ? Scope.OPERATE : Scope.READ);
            case CUSTODY -> requireOperator(Scope.CUSTODY);
            case VERIFY -> requireOperator(scopes.contains(Scope.OPERATE) ? Scope.OPERATE : Scope.VERIFY);
            case OPERATE -> requireOperator(Scope.OPERATE);
            case INDEX -> {
                if (!scopes.contains(Scope.INDEX)) {
                    throw AccessCode.SCOPE_MISSING.error("This needs the key of a feeder, from ./bourse operator add --feeder.");
                }
            }
            default -> {
                // Everybody may.
            }
        }
    }

    /** Whether the caller is an operator of any role, who has no account. */
    public boolean isOperator() {
        return user.role() != Users.Role.USER;
    }

    /** Account id in the engine. */
    public long accountId() {
        return user.accountId();
    }

    /** User id in the API. */
    public String userId() {
        return user.userId().toString();
    }

    private void requireUnblocked() {
        if (user.blocked()) {
            throw TradingCode.ACCOUNT_BLOCKED.error("The account is blocked.");
        }
    }

    private void requireOperator(final Scope scope) {
        if (!isOperator()) {
            throw AccessCode.OPERATOR_ONLY.error("Only an operator may do this.");
        }
        require(scope);
    }

    private void require(final Scope scope) {
        if (!user.role().scopes().contains(scope)) {
            throw AccessCode.SCOPE_MISSING.error("The role " + user.role() + " does not have the scope " + scope + ".");
        }
        if (!scopes.contains(scope)) {
            throw AccessCode.SCOPE_MISSING.error("The API key does not have the scope " + scope + ".");
        }
    }
}
