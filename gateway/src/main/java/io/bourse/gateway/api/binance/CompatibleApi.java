package io.bourse.gateway.api.binance;

import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.transport.cache.ResponseCache;
import io.bourse.gateway.transport.http.Calls;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.http.RateLimits;
import io.bourse.gateway.transport.http.RawRequest;
import io.bourse.gateway.transport.http.RequestMetrics;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.identity.Replays.Policy;
import io.bourse.gateway.transport.limits.Work;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.Microseconds;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.ServerCode;
import io.bourse.wire.Cancels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * {@code /api/v3}: the spot API of published client libraries, with the same commands, queries and rules as {@code /api/v1}.
 * Parameters are form-encoded in query and body, or sent as WebSocket messages. A request that changes orders
 * refuses those that it does not know.
 */
public final class CompatibleApi {
    private static final Logger LOG = LoggerFactory.getLogger(CompatibleApi.class);
    private static final Pattern PATHS = Pattern.compile("/(api/v3|[sfdep]api/v[0-9]+|futures/data)/.*");
    /** Methods of the WebSocket API and the equivalent requests. Methods that concern the connection are handled there. */
    static final Map<String, String> MESSAGES = Map.ofEntries(
        Map.entry("ping", "GET /api/v3/ping"), Map.entry("time", "GET /api/v3/time"),
        Map.entry("exchangeInfo", "GET /api/v3/exchangeInfo"), Map.entry("depth", "GET /api/v3/depth"),
        Map.entry("executionRules", "GET /api/v3/executionRules"),
        Map.entry("trades.recent", "GET /api/v3/trades"), Map.entry("trades.historical", "GET /api/v3/historicalTrades"),
        Map.entry("trades.aggregate", "GET /api/v3/aggTrades"), Map.entry("klines", "GET /api/v3/klines"),
        Map.entry("uiKlines", "GET /api/v3/uiKlines"), Map.entry("avgPrice", "GET /api/v3/avgPrice"),
        Map.entry("ticker.24hr", "GET /api/v3/ticker/24hr"),
        Map.entry("ticker.tradingDay", "GET /api/v3/ticker/tradingDay"), Map.entry("ticker", "GET /api/v3/ticker"),
        Map.entry("ticker.price", "GET /api/v3/ticker/price"), Map.entry("ticker.book", "GET /api/v3/ticker/bookTicker"),
        Map.entry("order.place", "POST /api/v3/order"), Map.entry("order.test", "POST /api/v3/order/test"),
        Map.entry("order.status", "GET /api/v3/order"), Map.entry("order.cancel", "DELETE /api/v3/order"),
        Map.entry("order.cancelReplace", "POST /api/v3/order/cancelReplace"),
        Map.entry("order.amend.keepPriority", "PUT /api/v3/order/amend/keepPriority"),
        Map.entry("orderList.place", "POST /api/v3/order/oco"), Map.entry("orderList.place.oco", "POST /api/v3/orderList/oco"),
        Map.entry("orderList.place.oto", "POST /api/v3/orderList/oto"),
        Map.entry("orderList.place.otoco", "POST /api/v3/orderList/otoco"),
        Map.entry("orderList.status", "GET /api/v3/orderList"), Map.entry("orderList.cancel", "DELETE /api/v3/orderList"),
        Map.entry("openOrders.status", "GET /api/v3/openOrders"),
        Map.entry("openOrders.cancelAll", "DELETE /api/v3/openOrders"),
        Map.entry("openOrderLists.status", "GET /api/v3/openOrderList"), Map.entry("allOrders", "GET /api/v3/allOrders"),
        Map.entry("allOrderLists", "GET /api/v3/allOrderList"), Map.entry("myTrades", "GET /api/v3/myTrades"),
        Map.entry("myAllocations", "GET /api/v3/myAllocations"),
        Map.entry("myPreventedMatches", "GET /api/v3/myPreventedMatches"),
        Map.entry("myFilters", "GET /api/v3/myFilters"),
        Map.entry("account.status", "GET /api/v3/account"), Map.entry("account.commission", "GET /api/v3/account/commission"),
        Map.entry("account.rateLimits.orders", "GET /api/v3/rateLimit/order"),
        Map.entry("userDataStream.start", "POST /api/v3/userDataStream"),
        Map.entry("userDataStream.ping", "PUT /api/v3/userDataStream"),
        Map.entry("userDataStream.stop", "DELETE /api/v3/userDataStream"));
    /** The same for {@code /ws-fapi/v1}. */
    private static final Map<String, String> FUTURES_MESSAGES = Map.ofEntries(
        Map.entry("ping", "GET /fapi/v1/ping"), Map.entry("time", "GET /fapi/v1/time"), Map.entry("depth", "GET /fapi/v1/depth"),
        Map.entry("ticker.price", "GET /fapi/v2/ticker/price"), Map.entry("ticker.book", "GET /fapi/v1/ticker/bookTicker"),
        Map.entry("order.place", "POST /fapi/v1/order"), Map.entry("order.modify", "PUT /fapi/v1/order"),
        Map.entry("order.cancel", "DELETE /fapi/v1/order"), Map.entry("order.status", "GET /fapi/v1/order"),
        Map.entry("algoOrder.place", "POST /fapi/v1/algoOrder"), Map.entry("algoOrder.cancel", "DELETE /fapi/v1/algoOrder"),
        Map.entry("account.position", "GET /fapi/v2/positionRisk"), Map.entry("v2/account.position", "GET /fapi/v3/positionRisk"),
        Map.entry("account.balance", "GET /fapi/v2/balance"), Map.entry("v2/account.balance", "GET /fapi/v3/balance"),
        Map.entry("account.status", "GET /fapi/v2/account"), Map.entry("v2/account.status", "GET /fapi/v3/account"),
        Map.entry("userDataStream.start", "POST /fapi/v1/listenKey"), Map.entry("userDataStream.ping", "PUT /fapi/v1/listenKey"),
        Map.entry("userDataStream.stop", "DELETE /fapi/v1/listenKey"));

    private static final int LOG_IN_WEIGHT = 2;

    private final Map<String, Endpoint> endpoints = new LinkedHashMap<>();
    private final RequestMetrics metrics = new RequestMetrics();
    private final Calls calls;
    private final Authenticator authenticator;
    private final SignedForms signedForms;
    private final RateLimits limits;

    /** Responds to a call; may throw {@link RequestError}. */
    @FunctionalInterface
    interface Handler {
        HttpResponse handle(Call call);
    }

    /**
     * One method and path.
     *
     * @param weight   request weight, limited per minute
     * @param scope    required scope of the key; null for public data
     * @param isSigned whether the request is signed, or only names the key
     * @param handler  called on a virtual thread
     * @param isShared whether all readers get the same body from the {@link ResponseCache}
     */
    public record Endpoint(int weight, Scope scope, boolean isSigned, Handler handler, boolean isShared) {
        Endpoint(final int weight, final Scope scope, final boolean isSigned, final Handler handler) {
            this(weight, scope, isSigned, handler, false);
        }

        Endpoint(final int weight, final Scope scope, final Handler handler) {
            this(weight, scope, scope != null, handler);
        }

        /** Public data that {@link #isShared}. The handler must report what it reads. */
        static Endpoint shared(final int weight, final Handler handler) {
            return new Endpoint(weight, null, false, handler, true);
        }

        /** A request that changes orders, with all its parameters. */
        static Endpoint trading(final int weight, final Set<String> parameters, final Handler handler) {
            return new Endpoint(weight, Scope.TRADE, call -> {
                call.form().allowOnly(parameters);
                call.form().choice("newOrderRespType", "ACK", "RESULT", "FULL");
                return handler.handle(call);
            });
        }
    }

    /** A login for a connection: the key, its owner, and the time in ms since the epoch. */
    record Login(String apiKey, Principal principal, long sinceMs) {
    }

    /** Creates the API from groups of endpoints, each of which adds its own to the route table. */
    public CompatibleApi(
        final Workers workers, final Authenticator authenticator, final RateLimits limits, final ResponseCache cache,
        final List<Consumer<Map<String, Endpoint>>> groups) {
        calls = new Calls(workers, cache);
        this.authenticator = authenticator;
        this.limits = limits;
        signedForms = new SignedForms(authenticator, System::currentTimeMillis);
        groups.forEach(group -> group.accept(endpoints));
        endpoints.replaceAll((name, it) -> product(name) == Product.SPOT ? it :
            new Endpoint(it.weight, it.scope, it.isSigned, call -> it.handler.handle(call.in(Product.PERPETUAL)), it.isShared));
    }

    /** The route table, by method and path. */
    Map<String, Endpoint> endpoints() {
        return endpoints;
    }

    /** Responds to a request within a deadline; null if the path does not belong to this API. Never completes exceptionally. */
    public CompletableFuture<HttpResponse> respond(final RawRequest request) {
        return PATHS.matcher(request.path()).matches() ? respond(request.routeMethod() + ' ' + request.path(),
            request.network(), () -> sharedKey(request), endpoint -> inTimeUnit(request, endpoint)) : null;
    }

    /** Responds to a request that was received as a message. Never completes exceptionally. */
    CompletableFuture<HttpResponse> respond(final SocketRequest request, final Product product) {
        final String name = (product == Product.SPOT ? MESSAGES : FUTURES_MESSAGES).getOrDefault(request.method(), "");
        return respond(
            name, request.network(), request.form()::sharedKey, endpoint -> handle(request, endpoint, name.startsWith("GET ")));
    }

    /**
     * Authenticates a message by its signature, or by the login of its connection, and checks the scope.
     *
     * @throws RequestError 429 or 418 if the address has used up its request weight
     */
    CompletableFuture<Login> logIn(final SocketRequest request, final Scope scope) {
        limits.weights().use(Work.ACCOUNT, request.network(), LOG_IN_WEIGHT);
        // A captured log-on would let another connection trade, and a captured session would let it cancel orders.
        final boolean isSafe = !request.method().startsWith("session.");
        return authenticator.submit(request.address(), () -> logIn(request, scope, isSafe));
    }

    private Login logIn(final SocketRequest request, final Scope scope, final boolean isSafe) {
        final Login login = request.login();
        if (login != null && request.text("signature") == null) {
            // Checked again, because the key may have been revoked.
            final Principal principal = authenticator.key(login.apiKey(), request.address());
            return new Login(login.apiKey(), SignedForms.checked(principal, scope), login.sinceMs());
        }
        final String apiKey = request.form().required("apiKey");
        final Principal principal = signedForms.authenticate(apiKey, request.form(), request.form().sorted(),
            isSafe ? Policy.QUERIES_ONLY : Policy.ONCE, request.address(), scope);
        return new Login(apiKey, principal, System.currentTimeMillis());
    }

    /** The error response for a failure. */
    static HttpResponse errorResponse(final Throwable failure) {
        return ErrorCodes.response(RequestErrors.of(failure), false, Product.SPOT);
    }

    /** It is null for a malformed request, whose handler reports the error. */
    private static String sharedKey(final RawRequest request) {
        try {
            return (wantsMicroseconds(request) ? " in microseconds" : "") + Form.of(request).sharedKey();
        } catch (final RequestError malformed) {
            return null;
        }
    }

    private static boolean wantsMicroseconds(final RawRequest request) {
        return Microseconds.areWanted("X-MBX-TIME-UNIT", request.header("X-MBX-TIME-UNIT"));
    }

    private HttpResponse inTimeUnit(final RawRequest request, final Endpoint endpoint) {
        final boolean isInMicroseconds = wantsMicroseconds(request);
        final HttpResponse response = handle(request, endpoint);
        return !isInMicroseconds ? response : new HttpResponse(response.status(), response.contentType(),
            Json.bytes(Microseconds.of(new String(response.body(), StandardCharsets.UTF_8))), response.headers());
    }

    private HttpResponse handle(final RawRequest request, final Endpoint endpoint) {
        final Form form = Form.of(request);
        if (endpoint.scope == null) {
            return endpoint.handler.handle(new Call(form, null, null, request.remoteAddress()));
        }
        final String apiKey = request.header("X-MBX-APIKEY");
        final Principal principal = endpoint.isSigned ?
            signedForms.authenticate(apiKey, form, SignedForms.payload(request),
                "GET".equals(request.routeMethod()) ? Policy.REPEATABLE : Policy.ONCE, request.remoteAddress(),
                endpoint.scope) :
            SignedForms.checked(
                authenticator.key(SignedForms.checked(apiKey), request.remoteAddress()), endpoint.scope);
        if (endpoint.isSigned) {
            SignedForms.limitToWindow(form);
        }
        return endpoint.handler.handle(new Call(form, apiKey, principal, request.remoteAddress()));
    }

    private HttpResponse handle(final SocketRequest request, final Endpoint endpoint, final boolean isSafe) {
        final Form form = request.form();
        if (endpoint.scope == null) {
            return endpoint.handler.handle(new Call(form, null, null, request.address()));
        }
        if (!endpoint.isSigned) {
            final String apiKey = SignedForms.checked(form.required("apiKey"));
            final Principal owner = SignedForms.checked(authenticator.key(apiKey, request.address()), endpoint.scope);
            return endpoint.handler.handle(new Call(form, apiKey, owner, request.address()));
        }
        final Login login = logIn(request, endpoint.scope, isSafe);
        if (!isSafe) {
            SignedForms.limitToWindow(form);
        }
        return endpoint.handler.handle(
            new Call(form, login.apiKey(), login.principal(), request.address(), request.cancelOnDisconnect(), Product.SPOT));
    }

    private CompletableFuture<HttpResponse> respond(
        final String name, final String network, final Supplier<String> sharedKey,
        final Function<Endpoint, HttpResponse> handling) {
        final long startNs = System.nanoTime();
        final Endpoint endpoint = endpoints.get(name);
        final String[] words = endpoint == null ? new String[]{"", ""} : name.split(" ");
        final String parameters = endpoint != null && endpoint.isShared ? sharedKey.get() : null;
        return respond(name, endpoint, network, parameters == null ? null : name + parameters, handling).thenApply(response -> {
            metrics.onResponse(words[0], words[1], response.status(), startNs);
            return response;
        });
    }

    private CompletableFuture<HttpResponse> respond(
        final String name, final Endpoint endpoint, final String network, final String sharedKey,
        final Function<Endpoint, HttpResponse> handling) {
        final boolean isQuery = name.startsWith("GET ");
        try {
            final Work work = work(name, endpoint);
            final long usedWeight = limits.weights().use(work, network, endpoint == null ? 1 : endpoint.weight);
            if (endpoint == null) {
                throw RequestCode.NOT_FOUND.error(name.isEmpty() ? "There is no such method." : "There is no " + name + ".");
            }
            final Supplier<HttpResponse> handler = () -> handling.apply(endpoint);
            return calls.respond(work, network, sharedKey,
                    endpoint.scope == Scope.TRADE ? () -> authenticator.inOneTrip(handler) : handler,
                    (error, failure) -> failed(name, error, failure, isQuery))
                .thenApply(response -> response.with(RateLimits.WEIGHT_HEADER, Long.toString(usedWeight)));
        } catch (final RuntimeException failure) {
            return CompletableFuture.completedFuture(failed(name, RequestErrors.of(failure), failure, isQuery));
        }
    }

    private static Work work(final String name, final Endpoint endpoint) {
        if (endpoint == null || endpoint.scope == null) {
            return Work.PUBLIC;
        }
        if (endpoint.scope != Scope.TRADE) {
            return Work.ACCOUNT;
        }
        final String[] methodAndPath = name.split(" ");
        return Cancels.includesHttp(methodAndPath[0], methodAndPath[1], new byte[0]) ? Work.CANCEL : Work.ORDER;
    }

    private static HttpResponse failed(
        final String name, final RequestError error, final Throwable failure, final boolean isQuery) {
        if (error.code() == ServerCode.INTERNAL) {
            LOG.error("{} failed", name, failure);
        }
        RequestMetrics.refused(error.code());
        final HttpResponse response = ErrorCodes.response(error, isQuery, product(name));
        return error.retryAfterSeconds() == 0 ? response :
            response.with("Retry-After", Long.toString(error.retryAfterSeconds()));
    }

    private static Product product(final String name) {
        return name.contains(" /fapi/") || name.contains(" /futures/data/") ? Product.PERPETUAL : Product.SPOT;
    }
}
