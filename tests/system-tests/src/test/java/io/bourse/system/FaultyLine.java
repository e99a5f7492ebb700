package io.bourse.system;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.bourse.gateway.transport.request.ServerCode;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Stands between a page and the exchange, and spoils the requests to one route and the lookups of their outcome. */
final class FaultyLine {
    /** What becomes of one request. */
    interface Fault extends Consumer<Route> {
    }

    static final Fault LOST_REQUEST = Route::abort;
    static final Fault LOST_RESPONSE = executed(Route::abort);

    private static final Pattern LOOKUPS =
        Pattern.compile("/api/v1/(order\\?|orders\\?.*status=all|futures/ledger\\?.*cause=)");

    private final Queue<Fault> faults = new ArrayDeque<>();
    private boolean areLookupsFailing;
    private int requestCount;

    FaultyLine(final Page page, final String path) {
        page.route(LOOKUPS, route -> {
            if (areLookupsFailing) {
                unavailable(ServerCode.DATABASE_UNAVAILABLE).accept(route);
            } else {
                route.resume();
            }
        });
        page.route("**/api/v1/" + path, route -> {
            final boolean isChange = !"GET".equals(route.request().method());
            if (isChange && !faults.isEmpty()) {
                faults.remove().accept(route);
            } else {
                route.resume();
            }
            requestCount += isChange ? 1 : 0;
        });
    }

    static Fault unavailable(final ServerCode code) {
        return route -> route.fulfill(new Route.FulfillOptions().setStatus(503).setContentType("application/json")
            .setBody("{\"code\":\"" + code + "\",\"reason\":\"Unavailable.\"}"));
    }

    /** The exchange executes the request, and the page gets something else than its response. */
    static Fault executed(final Fault instead) {
        return route -> {
            route.fetch();
            instead.accept(route);
        };
    }

    /** The next requests meet these faults, one each. Lookups fail until {@link #mend}. */
    void spoil(final List<Fault> next) {
        faults.addAll(next);
        areLookupsFailing = true;
    }

    void mend() {
        areLookupsFailing = false;
    }

    boolean hasFaults() {
        return !faults.isEmpty();
    }

    int requestCount() {
        return requestCount;
    }
}
