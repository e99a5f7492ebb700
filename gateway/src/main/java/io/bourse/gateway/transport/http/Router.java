package io.bourse.gateway.transport.http;

import io.bourse.client.cluster.RequestDeadline;
import io.bourse.gateway.transport.cache.ResponseCache;
import io.bourse.gateway.transport.identity.Access;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.limits.Work;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.AccessCode;
import io.bourse.gateway.transport.request.Parameters;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Responds to requests: finds the route, checks the syntax, authenticates the caller, calls the handler of the route, and
 * converts every failure to an error response. Requests are checked in this order: syntax, identity, semantics, engine.
 */
public final class Router {
    public static final String USER_ID = "user_id";
    /** The routes that load balancers and monitors poll. */
    public static final String HEALTH = "/api/v1/health";
    public static final String READY = "/api/v1/ready";
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);
    private static final String JSON = "application/json";
    /** Later times, such as those in microseconds by mistake, do not fit into a number of nanoseconds. */
    private static final long DEADLINE_MS_MAX = TimeUnit.NANOSECONDS.toMillis(Long.MAX_VALUE) - 1;

    private final Map<String, List<Route>> routesByPath;
    private final List<Route> templates;
    private final Map<String, WebFile> pages;
    private final Authenticator authenticator;
    private final Origins origins;
    private final Calls calls;
    private final RequestMetrics metrics = new RequestMetrics();
    private final RateLimits limits;
    private final Function<RawRequest, CompletableFuture<HttpResponse>> compatibleApi;

    /**
     * @param routes        all of them
     * @param pages         files at exact paths, read at start
     * @param authenticator of routes that are not public
     * @param origins       of web pages that may use the API
     * @param compatibleApi responds to requests for its own paths, and returns null for others
     * @param workers       run the handlers
     * @param limits        of the routes
     * @param cache         of the shared routes
     */
    public Router(
        final List<Route> routes, final Map<String, WebFile> pages, final Authenticator authenticator,
        final Origins origins, final Function<RawRequest, CompletableFuture<HttpResponse>> compatibleApi,
        final Workers workers, final RateLimits limits, final ResponseCache cache) {
        this.limits = limits;
        calls = new Calls(workers, cache);
        this.compatibleApi = compatibleApi;
        this.routesByPath = routes.stream().filter(route -> !route.isTemplate()).collect(Collectors.groupingBy(Route::path));
        this.templates = routes.stream().filter(Route::isTemplate).toList();
        this.pages = Map.copyOf(pages);
        this.authenticator = authenticator;
        this.origins = origins;
    }

    /** Responds to a request within a deadline. The future never completes exceptionally. */
    CompletableFuture<HttpResponse> respond(final RawRequest request) {
        final long startNs = System.nanoTime();
        final Map<String, Route> candidates = new HashMap<>();
        try {
            final CompletableFuture<HttpResponse> compatible = compatibleApi.apply(request);
            if (compatible != null) {
                return compatible.thenApply(response -> origins.allow(request, response));
            }
            final WebFile page = pages.get(request.path());
            if (page != null && request.isSafe()) {
                return CompletableFuture.completedFuture(page.respond(request));
            }
            final Map<String, String> pathValues = match(request, candidates);
            final Route route = candidates.get(request.routeMethod());
            if (route == null) {
                return CompletableFuture.completedFuture(withoutRoute(request, candidates, page != null));
            }
            final Work work = route.work(request.body());
            final long usedWeight = limits.weights().use(work, request.network(), route.weight());
            final Supplier<HttpResponse> handling = () -> respond(request, route, work, pathValues);
            final String sharedKey = route.isShared() && request.body().length == 0 ? request.target() : null;
            return calls.respond(work, request.network(), sharedKey,
                    route.changesOrders() ? () -> authenticator.inOneTrip(handling) : handling,
                    (error, ex) -> failed(error, ex, route))
                .thenApply(response ->
                    responded(request, route, startNs, response).with(RateLimits.WEIGHT_HEADER, Long.toString(usedWeight)));
        } catch (final RuntimeException ex) {
            final Route route = candidates.get(request.routeMethod());
            return CompletableFuture.completedFuture(responded(request, route, startNs, failed(RequestErrors.of(ex), ex, route)));
        }
    }

    private HttpResponse responded(final RawRequest request, final Route route, final long startNs, final HttpResponse response) {
        metrics.onResponse(route == null ? "" : route.method(), route == null ? "" : route.path(), response.status(), startNs);
        return origins.allow(request, response);
    }

    private HttpResponse respond(
        final RawRequest request, final Route route, final Work work, final Map<String, String> pathValues) {
        if (!request.isSafe() && origins.isForeign(request)) {
            throw AccessCode.FOREIGN_ORIGIN.error("Pages of this origin may not change anything here.");
        }
        final Parameters parameters = parameters(request, route, pathValues);
        final long deadlineNs = deadlineNs(parameters);
        if (route.access() == Access.PUBLIC) {
            return route.handler().handle(new HttpCall(request, parameters, null));
        }
        final Principal principal =
            HttpCredentials.authenticate(authenticator, request, parameters.text(USER_ID), origins.isForeign(request));
        principal.check(route.access());
        RequestDeadline.current().require(deadlineNs);
        final HttpCall call =
            new HttpCall(request, parameters, authenticator.subAccount(principal, parameters.text(Route.SUB_ACCOUNT.name())));
        if (work != Work.ORDER) {
            return route.handler().handle(call);
        }
        return limits.counting(principal, parameters.orderCount(), () -> {
            if (parameters.text(Route.FIRST_SENT.name()) != null) {
                authenticator.admitOnce(principal, parameters.number(Route.FIRST_SENT.name(), 0),
                    request.target().getBytes(StandardCharsets.UTF_8), request.body());
            }
            return route.handler().handle(call);
        });
    }

    private static long deadlineNs(final Parameters parameters) {
        if (parameters.text(Route.DEADLINE.name()) == null) {
            return RequestDeadline.NONE;
        }
        final long deadlineMs = parameters.number(Route.DEADLINE.name(), 0);
        if (deadlineMs < 1 || deadlineMs > DEADLINE_MS_MAX) {
            throw RequestCode.OUT_OF_RANGE.error("The field deadline must be a time in milliseconds since 1970.");
        }
        return TimeUnit.MILLISECONDS.toNanos(deadlineMs);
    }

    private static Parameters parameters(final RawRequest request, final Route route, final Map<String, String> pathValues) {
        final Parameters parameters = new Parameters(pathValues);
        parameters.addQuery(request.query(), route.fields());
        final boolean empty = request.body().length == 0;
        if (route.body() == Route.Body.NONE && !empty) {
            throw RequestCode.UNEXPECTED_BODY.error("This request takes no body.");
        }
        if (!empty) {
            final String type = request.header("Content-Type");
            if (type == null || !JSON.equalsIgnoreCase(type.split(";", 2)[0].trim())) {
                throw RequestCode.UNSUPPORTED_MEDIA_TYPE.error("The body must be sent as Content-Type " + JSON + ".");
            }
        }
        if (route.body() == Route.Body.REQUIRED || !empty) {
            parameters.addBody(request.body(), route.fields());
        }
        return parameters;
    }

    private Map<String, String> match(final RawRequest request, final Map<String, Route> candidates) {
        final String path = request.path();
        Map<String, String> result = Map.of();
        if (!path.startsWith("/") || !path.chars().allMatch(Router::isPathCharacter)) {
            return result;
        }
        for (final Route route : routesByPath.getOrDefault(path, List.of())) {
            candidates.put(route.method(), route);
        }
        if (!candidates.isEmpty()) {
            return result;
        }
        final List<String> segments = List.of(path.substring(1).split("/", -1));
        for (final Route route : templates) {
            final Map<String, String> values = route.match(segments);
            if (values != null) {
                candidates.put(route.method(), route);
                if (route.method().equals(request.routeMethod())) {
                    result = values;
                }
            }
        }
        return result;
    }

    private static boolean isPathCharacter(final int c) {
        return c == '/' || c == '_' || c == '-' || c == '.' ||
            c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z';
    }

    private HttpResponse withoutRoute(final RawRequest request, final Map<String, Route> candidates, final boolean isPage) {
        if (candidates.isEmpty() && !isPage) {
            return HttpErrors.response(RequestCode.NOT_FOUND.error("There is nothing at this path."));
        }
        final TreeSet<String> methods = new TreeSet<>(candidates.keySet());
        if (isPage) {
            methods.add("GET");
        }
        if (methods.contains("GET")) {
            methods.add("HEAD");
        }
        final String allow = String.join(", ", methods);
        if ("OPTIONS".equals(request.method())) {
            final HttpResponse preflight = origins.preflight(request, allow);
            if (preflight != null) {
                return preflight;
            }
        }
        return HttpErrors.response(RequestCode.METHOD_NOT_ALLOWED.error("This path allows only " + allow + "."))
            .with("Allow", allow);
    }

    private static HttpResponse failed(final RequestError error, final Throwable ex, final Route route) {
        RequestMetrics.refused(error.code());
        if (error.code() == ServerCode.INTERNAL) {
            LOG.error("{} {} failed", route == null ? "" : route.method(), route == null ? "" : route.path(), ex);
        }
        return HttpErrors.response(error, route == null ? null : route.failureStatus());
    }
}
