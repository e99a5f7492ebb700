package io.bourse.gateway.v1;

import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.identity.PasskeyVerifier;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.users.Passkeys;
import io.bourse.gateway.users.Users;

import java.util.List;
import java.util.UUID;

import static io.bourse.gateway.identity.Access.LOGIN;

/** Lists, creates and removes passkeys of the caller. Requires a recent log-in. */
final class PasskeyResource {
    private static final String PATH = "/api/v1/user/passkeys";

    private final Services services;
    private final PasskeyVerifier verifier;

    PasskeyResource(final Services services) {
        this.services = services;
        this.verifier = new PasskeyVerifier(services.users(), System::currentTimeMillis);
    }

    List<Route> routes() {
        return List.of(
            Route.get(PATH, LOGIN, this::list)
                .answering(AnswerSchema.listOf("passkey_id", "name", "created").optional("used")),
            Route.get(PATH + "/options", LOGIN, this::offer)
                .answering(AnswerSchema.of("rp", "user", "challenge", "pubKeyCredParams[]", "timeout", "excludeCredentials[]",
                    "authenticatorSelection", "attestation")),
            Route.post(PATH, LOGIN, this::create, Field.text("name"), Field.data("client_data"), Field.data("attestation"))
                .answering(AnswerSchema.of("status", "passkey_id", "name")),
            Route.delete(PATH + "/{id}", LOGIN, this::remove).answering(AnswerSchema.of("status", "passkey_id")));
    }

    private HttpAnswer list(final HttpCall call) {
        return HttpAnswer.ok(
            services.users().passkeys().list(user(call)).stream().map(PasskeyResource::text).toList());
    }

    private HttpAnswer offer(final HttpCall call) {
        return HttpAnswer.ok(verifier.creationOptions(user(call), services.users().passkeys().list(user(call))));
    }

    private HttpAnswer create(final HttpCall call) {
        final String name = KeyResource.checkedName(call.parameters().text("name", ""));
        final byte[] clientData = call.parameters().data("client_data");
        final byte[] attestation = call.parameters().data("attestation");
        final String host = call.request().header("Host");
        final UUID passkeyId = verifier.create(user(call), name, host, clientData, attestation);
        return HttpAnswer.ok(Json.object("status", "Created Passkey", "passkey_id", passkeyId.toString(), "name", name));
    }

    private HttpAnswer remove(final HttpCall call) {
        final String id = call.parameters().required("id");
        if (!UserLookup.isUuid(id) ||
            !services.users().passkeys().remove(user(call).userId(), UUID.fromString(id))) {
            throw RequestError.notFound("UNKNOWN_PASSKEY", "There is no such passkey of this user.");
        }
        return HttpAnswer.ok(Json.object("status", "Removed Passkey", "passkey_id", id));
    }

    private static Users.User user(final HttpCall call) {
        return call.principal().user();
    }

    private static Object text(final Passkeys.Passkey passkey) {
        return Json.object("passkey_id", passkey.passkeyId().toString(), "name", passkey.name(),
            "created", passkey.created().toEpochMilli(),
            "used", passkey.used() == null ? null : passkey.used().toEpochMilli());
    }
}
