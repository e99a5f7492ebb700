package io.bourse.gateway.api.rest;

import io.bourse.gateway.business.consent.PresentCredentials;
import io.bourse.gateway.business.users.Passkeys;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.identity.PasskeyVerifier;
import io.bourse.gateway.transport.request.AccountCode;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrNull;

import java.util.List;
import java.util.UUID;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.LOGIN;

/** Lists, creates and removes passkeys of the caller. Requires a recent log-in. */
public final class PasskeyResource {
    private static final String PATH = "/api/v1/user/passkeys";

    private final Users users;
    private final PresentCredentials credentials;
    private final PasskeyVerifier verifier;

    public PasskeyResource(final Users users, final PresentCredentials credentials) {
        this.users = users;
        this.credentials = credentials;
        this.verifier = new PasskeyVerifier(users, System::currentTimeMillis);
    }

    public List<Route> routes() {
        return List.of(
            Route.get(PATH, LOGIN, many(Passkey.class, this::list)),
            Route.get(PATH + "/options", LOGIN, one(PasskeyVerifier.CreationOptions.class, this::offer)),
            Route.post(PATH, LOGIN, one(Created.class, this::create), Field.text("name"), Field.data("client_data"),
                Field.data("attestation"), PresentCredentials.PASSWORD, PresentCredentials.CODE),
            Route.delete(PATH + "/{id}", LOGIN, one(Removed.class, this::remove), PresentCredentials.PASSWORD).optionalBody());
    }

    private List<Passkey> list(final HttpCall call) {
        return users.passkeys().list(user(call)).stream().map(PasskeyResource::text).toList();
    }

    private PasskeyVerifier.CreationOptions offer(final HttpCall call) {
        return verifier.creationOptions(user(call), users.passkeys().list(user(call)));
    }

    private Created create(final HttpCall call) {
        final String name = KeyResource.checkedName(call.parameters().text("name", ""));
        final byte[] clientData = call.parameters().data("client_data");
        final byte[] attestation = call.parameters().data("attestation");
        final String host = call.request().header("Host");
        credentials.confirmPassword(call);
        // A passkey takes the place of the authenticator app at a login.
        credentials.confirmCode(call);
        final UUID passkeyId = verifier.create(user(call), name, host, clientData, attestation);
        return new Created("Created Passkey", passkeyId.toString(), name);
    }

    private Removed remove(final HttpCall call) {
        final String id = call.parameters().required("id");
        credentials.confirmPassword(call);
        if (!UserLookup.isUuid(id) ||
            !users.passkeys().remove(user(call).userId(), UUID.fromString(id))) {
            throw AccountCode.UNKNOWN_PASSKEY.error("There is no such passkey of this user.");
        }
        return new Removed("Removed Passkey", id);
    }

    private static Users.User user(final HttpCall call) {
        return call.principal().user();
    }

    private static Passkey text(final Passkeys.Passkey passkey) {
        return new Passkey(passkey.passkeyId().toString(), passkey.name(), passkey.created().toEpochMilli(),
            passkey.used() == null ? null : passkey.used().toEpochMilli());
    }

    record Passkey(String passkeyId, String name, long created, @OrNull Long used) {
    }

    record Created(String status, String passkeyId, String name) {
    }

    record Removed(String status, String passkeyId) {
    }
}
