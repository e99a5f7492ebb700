package io.bourse.gateway.v1;

import io.bourse.client.cluster.ClusterRequests.LimitState;
import io.bourse.gateway.core.Services;
import io.bourse.gateway.http.AnswerSchema;
import io.bourse.gateway.http.HttpAnswer;
import io.bourse.gateway.http.HttpCall;
import io.bourse.gateway.http.Route;
import io.bourse.gateway.request.Field;
import io.bourse.gateway.request.Json;
import io.bourse.gateway.request.RequestError;
import io.bourse.schema.Limit;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import static io.bourse.gateway.identity.Access.INSPECT;
import static io.bourse.gateway.identity.Access.OPERATE;

/** Shows and changes the limits of the engine. */
final class LimitResource {
    private static final String PATH = "/api/v1/admin/limits";
    private static final List<Limit> LIMITS =
        Arrays.stream(Limit.values()).filter(limit -> limit != Limit.NULL_VAL && limit != Limit.SBE_UNKNOWN).toList();
    private static final AnswerSchema LIMIT = AnswerSchema.of("name", "value", "max_value").optional("in_use");

    private final Services services;

    LimitResource(final Services services) {
        this.services = services;
    }

    List<Route> routes() {
        return List.of(
            Route.get(PATH, INSPECT, call -> HttpAnswer.ok(LIMITS.stream().map(this::text).toList()))
                .answering(LIMIT.as(AnswerSchema.Form.LIST)),
            Route.post(PATH + "/{name}", OPERATE, this::set, Field.integer("value")).answering(LIMIT));
    }

    private HttpAnswer set(final HttpCall call) {
        final String name = call.parameters().required("name");
        final Limit limit = LIMITS.stream().filter(each -> each.name().equalsIgnoreCase(name)).findFirst()
            .orElseThrow(() -> RequestError.notFound("UNKNOWN_LIMIT", "There is no such limit; " + PATH + " lists all."));
        call.parameters().required("value");
        final int value = (int) Math.min(call.parameters().number("value", 0), Integer.MAX_VALUE);
        call.was("value", services.cluster().limit(limit).join().value());
        if (!services.cluster().operator().setLimit(limit, value).join().isOk()) {
            final LimitState state = services.cluster().limit(limit).join();
            throw RequestError.badRequest("OUT_OF_RANGE",
                "The value must be " + Math.max(1, state.used()) + " to " + state.max() +
                (state.used() > 1 ? ", because so many are in use." : "."));
        }
        return HttpAnswer.ok(text(limit));
    }

    private Map<String, Object> text(final Limit limit) {
        final LimitState state = services.cluster().limit(limit).join();
        return Json.object("name", limit.name().toLowerCase(Locale.ROOT), "value", state.value(), "max_value", state.max(),
            "in_use", state.used() < 0 ? null : state.used());
    }
}
