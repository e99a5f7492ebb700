package io.bourse.gateway.api.admin;

import io.bourse.gateway.trading.feed.EventFeed;
import io.bourse.gateway.trading.feed.FeedEvent;
import io.bourse.gateway.transport.http.HttpCall;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.Responder;
import io.bourse.gateway.transport.http.Route;
import io.bourse.gateway.transport.request.Field;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import static io.bourse.gateway.transport.identity.Access.INSPECT;

/** The route of the event feed. */
public final class FeedResource {
    private static final int PAGE_EVENTS = 1_000;

    private final EventFeed feed;

    public FeedResource(final EventFeed feed) {
        this.feed = feed;
    }

    public List<Route> routes() {
        return List.of(Route.get("/api/v1/admin/events", INSPECT,
            new Responder(EventFeed.Page.class, Responder.Form.OBJECT, this::page), Field.text("cursor"),
            Field.text("event_types"), Field.integer("limit"), Field.integer("wait_ms")));
    }

    private HttpResponse page(final HttpCall call) {
        final Parameters parameters = call.parameters();
        final long waitMs = parameters.number("wait_ms", 0);
        if (waitMs > EventFeed.WAIT_MS_MAX) {
            throw RequestCode.OUT_OF_RANGE.error("The field wait_ms must be 0 to " + EventFeed.WAIT_MS_MAX + ".");
        }
        final String owner = Objects.requireNonNullElse(call.principal().apiKey(), call.principal().userId());
        return HttpResponse.jsonBytes(feed.read(new EventFeed.Query(owner, parameters.text("cursor"),
            types(parameters.text("event_types")), parameters.count("limit", PAGE_EVENTS, EventFeed.PAGE_EVENTS_MAX), waitMs))
            .join());
    }

    private static Set<FeedEvent.Type> types(final String text) {
        final Set<FeedEvent.Type> all = EnumSet.allOf(FeedEvent.Type.class);
        if (text == null) {
            return all;
        }
        final Set<FeedEvent.Type> types = EnumSet.noneOf(FeedEvent.Type.class);
        for (final String name : text.split(",", -1)) {
            types.add(all.stream().filter(type -> type.name().equalsIgnoreCase(name.trim())).findFirst().orElseThrow(() ->
                RequestCode.OUT_OF_RANGE.error("The event_types must be some of " + all + ", separated by commas.")));
        }
        return types;
    }
}
