package io.bourse.gateway.api.rest;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.gateway.business.consent.PresentCredentials;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.business.users.Users.KeyTerms;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.KeySignatures;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Networks;
import io.bourse.gateway.transport.request.OrMissing;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.Refusals;
import io.bourse.gateway.transport.request.RequestCode;

import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.LOGIN;
import static io.bourse.gateway.transport.identity.Access.OPERATE;

/** Lists, creates and revokes API keys. Requires a recent log-in; API keys are refused. */
public final class KeyResource {

    private static final String PATH = "/api/v1/keys";
    private static final long DAYS_MAX = 3_650;
    private static final int NETWORKS_MAX = 10;

    private final Users users;
    private final Authenticator authenticator;
    private final PresentCredentials credentials;

    public KeyResource(final Users users, final Authenticator authenticator, final PresentCredentials credentials) {
        this.users = users;
        this.authenticator = authenticator;
        this.credentials = credentials;
    }

    public List<Route> routes() {
        return List.of(
            Route.get(PATH, LOGIN, many(Key.class, this::list), Route.SUB_ACCOUNT),
            Route.post(PATH, LOGIN, one(Created.class, this::create), Field.text("name"), Field.text("scopes"),
            Field.integer("days"),
                Field.text("addresses"), Field.text("public_key"), PresentCredentials.PASSWORD, Route.SUB_ACCOUNT).optionalBody(),
            Route.delete(PATH, LOGIN, one(RevokedAll.class, this::revokeAll), Route.SUB_ACCOUNT),
            Route.delete(PATH + "/{api_key}", LOGIN, one(Revoked.class, this::revoke), Route.SUB_ACCOUNT),
            Route.delete("/api/v1/admin/users/{id}/keys", OPERATE, one(Done.Counted.class, this::lockOut)));
    }

    private List<Key> list(final HttpCall call) {
        return users.apiKeys().keys(userId(call)).stream().map(KeyResource::entry).toList();
    }

    private Created create(final HttpCall call) {
        final KeyTerms terms = terms(call.parameters(), call.principal().user().role());
        final byte[] publicKey = publicKey(call.parameters().text("public_key"));
        credentials.confirmPassword(call);
        final Users.NewKey key = Refusals.explain(Refusal.TOO_MANY,
            () -> AccountCode.TOO_MANY_KEYS.error("A user can have at most " + Row.Key.PER_USER_MAX + " keys; revoke one first."),
            () -> users.apiKeys().createKey(userId(call), terms, publicKey));
        return new Created("Created Key", key.apiKey(), publicKey == null ? key.apiSecret() : null, texts(terms));
    }

    private Revoked revoke(final HttpCall call) {
        final String apiKey = call.parameters().required("api_key");
        if (!users.apiKeys().revokeKey(userId(call), apiKey)) {
            throw AccountCode.UNKNOWN_KEY.error("There is no such key of this user.");
        }
        authenticator.forgetKey(apiKey);
        return new Revoked("Revoked Key", apiKey);
    }

    private RevokedAll revokeAll(final HttpCall call) {
        return new RevokedAll("Revoked All Keys", revokeAll(call.principal().user()));
    }

    /** Revokes all keys and sessions of a user whose keys or password are compromised. Only another log-in gives access then. */
    private Done.Counted lockOut(final HttpCall call) {
        final UUID userId = UserLookup.id(call.parameters().required("id"));
        final Users.User user = UserLookup.byId(users, userId);
        users.sessions().endAll(userId);
        return new Done.Counted("Revoked All Keys", userId.toString(), revokeAll(user));
    }

    private int revokeAll(final Users.User user) {
        final int count = users.apiKeys().revokeKeys(user.userId());
        authenticator.forgetFamily(user);
        return count;
    }

    private static UUID userId(final HttpCall call) {
        return call.principal().user().userId();
    }

    private static byte[] publicKey(final String text) {
        final byte[] publicKey = text == null ? null : KeySignatures.publicKey(text);
        if (text != null && publicKey == null) {
            throw AccountCode.BAD_PUBLIC_KEY.error("The public_key must be an Ed25519 key in PEM format.");
        }
        return publicKey;
    }

    private static List<String> addresses(final String text) {
        final List<String> networks = text == null ? List.of() : List.of(text.replace(" ", "").split(",", -1));
        if (networks.size() > NETWORKS_MAX || !networks.stream().allMatch(Networks::isNetwork)) {
            throw AccountCode.BAD_ADDRESS.error("The addresses must be up to " + NETWORKS_MAX +
                " of the form 192.0.2.7 or 192.0.2.0/24, separated by commas.");
        }
        return networks;
    }

    /** Checks the name that a user gives to a key or passkey. */
    static String checkedName(final String name) {
        if (!name.matches(Field.VISIBLE_NAME)) {
            throw AccountCode.BAD_NAME.error("A name must have at most 64 visible characters, on one line.");
        }
        return name;
    }

    private static KeyTerms terms(final Parameters parameters, final Users.Role role) {
        final String name = checkedName(parameters.text("name", ""));
        final long days = parameters.number("days", 0);
        if (days > DAYS_MAX || parameters.text("days") != null && days == 0) {
            throw RequestCode.OUT_OF_RANGE.error("The field days must be 1 to " + DAYS_MAX + ".");
        }
        final Instant expires = days == 0 ? null :
            Instant.ofEpochMilli(System.currentTimeMillis() + TimeUnit.DAYS.toMillis(days));
        return new KeyTerms(name, scopes(parameters.text("scopes", "READ,TRADE"), role), expires,
            addresses(parameters.text("addresses")));
    }

    private static Set<Scope> scopes(final String text, final Users.Role role) {
        final Set<Scope> possible = role.scopes();
        final Set<Scope> scopes = EnumSet.noneOf(Scope.class);
        for (final String name : text.toUpperCase(Locale.ROOT).split(",", -1)) {
            scopes.add(possible.stream().filter(scope -> scope.name().equals(name.trim())).findFirst().orElseThrow(() ->
                AccountCode.UNKNOWN_SCOPE.error("The scopes must be a subset of " + possible + ", separated by commas.")));
        }
        return scopes;
    }

    public static Key entry(final Users.KeyEntry key) {
        return new Key(key.apiKey(), key.algorithm().name(), key.created().toEpochMilli(), texts(key.terms()));
    }

    private static Terms texts(final KeyTerms terms) {
        return new Terms(terms.name(), terms.scopes().stream().map(Scope::name).toList(),
            terms.expires() == null ? null : terms.expires().toEpochMilli(), terms.addresses());
    }

    record Terms(String name, List<String> scopes, @OrNull Long expires, List<String> addresses) {
    }

    public record Key(String apiKey, String algorithm, long created, @JsonUnwrapped Terms terms) {
    }

    record Created(String status, String apiKey, @OrMissing String apiSecret, @JsonUnwrapped Terms terms) {
    }

    record Revoked(String status, String apiKey) {
    }

    record RevokedAll(String status, int count) {
    }
}
