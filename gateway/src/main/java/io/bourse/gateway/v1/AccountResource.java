package io.bourse.gateway.v1;

import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.RequestError;
import io.bourse.gateway.users.SubAccounts;

import java.util.List;
import java.util.UUID;

import static io.bourse.gateway.identity.Access.READ;
import static io.bourse.gateway.identity.Access.TRADE;
import static io.bourse.gateway.request.RequestErrors.awaitOk;

/** Sub-accounts and the fee asset of the caller. */
final class AccountResource {
    private final Services services;

    AccountResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        return List.of(
            Route.post("/api/v1/sub-accounts", TRADE, this::create, Field.text("name"))
                .answering(AnswerSchema.of("status", "name", "user_id")),
            Route.get("/api/v1/sub-accounts", READ, this::list).answering(AnswerSchema.listOf("name", "user_id")),
            Route.post("/api/v1/user/fee-asset", TRADE, this::setFeeAsset, Field.flag("in_quote"))
                .answering(AnswerSchema.of("status")));
    }

    private HttpAnswer create(final HttpCall call) {
        final String name = call.parameters().required("name");
        if (!SubAccounts.isName(name)) {
            throw RequestError.badRequest("BAD_NAME", "The name of a sub-account must have 1 to 32 letters, digits, _ or -.");
        }
        final UUID master = call.principal().user().userId();
        final UUID userId = SubAccounts.userId(master, name);
        services.users().subAccounts().add(master, name);
        return HttpAnswer.ok(Json.object("status", "Created Sub-Account", "name", name, "user_id", userId.toString()));
    }

    private HttpAnswer list(final HttpCall call) {
        final UUID master = call.principal().user().userId();
        return HttpAnswer.ok(services.users().subAccounts().names(master).stream()
            .map(name -> Json.object("name", name, "user_id", SubAccounts.userId(master, name).toString())).toList());
    }

    private HttpAnswer setFeeAsset(final HttpCall call) {
        final boolean isInQuote = Boolean.parseBoolean(call.parameters().required("in_quote"));
        awaitOk(services.cluster().setFeeAsset(call.principal().accountId(), isInQuote));
        return HttpAnswer.ok(Json.object("status", "Set Fee Asset"));
    }
}
