package io.bourse.gateway.api.admin;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.LimitState;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.OrNull;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.schema.Limit;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

import static io.bourse.gateway.transport.http.Responder.many;
import static io.bourse.gateway.transport.http.Responder.one;
import static io.bourse.gateway.transport.identity.Access.INSPECT;
import static io.bourse.gateway.transport.identity.Access.OPERATE;

/** Shows and changes the limits of the engine. */
public final class LimitResource {
    private static final String PATH = "/api/v1/admin/limits";
    private static final List<Limit> LIMITS =
        Arrays.stream(Limit.values()).filter(limit -> limit != Limit.NULL_VAL && limit != Limit.SBE_UNKNOWN).toList();

    private final ClusterRequests cluster;

    public LimitResource(final ClusterRequests cluster) {
        this.cluster = cluster;
    }

    public List<Route> routes() {
        return List.of(
            Route.get(PATH, INSPECT, many(Shown.class, call -> LIMITS.stream().map(this::text).toList())),
            Route.post(PATH + "/{name}", OPERATE, one(Shown.class, this::set), Field.integer("value")));
    }

    private Shown set(final HttpCall call) {
        final String name = call.parameters().required("name");
        final Limit limit = LIMITS.stream().filter(each -> each.name().equalsIgnoreCase(name)).findFirst()
            .orElseThrow(() -> RequestCode.UNKNOWN_LIMIT.error("There is no such limit; " + PATH + " lists all."));
        call.parameters().required("value");
        final int value = (int) Math.min(call.parameters().number("value", 0), Integer.MAX_VALUE);
        call.was("value", cluster.limit(limit).join().value());
        if (!cluster.operator().setLimit(limit, value).join().isOk()) {
            final LimitState state = cluster.limit(limit).join();
            throw RequestCode.OUT_OF_RANGE.error("The value must be " + Math.max(1, state.used()) + " to " + state.max() +
                (state.used() > 1 ? ", because so many are in use." : "."));
        }
        return text(limit);
    }

    private Shown text(final Limit limit) {
        final LimitState state = cluster.limit(limit).join();
        return new Shown(limit.name().toLowerCase(Locale.ROOT), state.value(), state.max(),
            state.used() < 0 ? null : (long) state.used());
    }

    record Shown(String name, long value, long maxValue, @OrNull Long inUse) {
    }
}
