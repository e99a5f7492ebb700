package io.bourse.gateway.api.binance;

import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.transport.http.HttpResponse;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.StrictJson;
import io.bourse.gateway.transport.websocket.SessionCommands;
import io.bourse.gateway.transport.websocket.SocketClient;
import io.bourse.gateway.transport.websocket.Update;
import io.bourse.gateway.transport.websocket.WebSocketLimits;
import io.bourse.gateway.transport.websocket.WebSocketSession;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * {@code /ws-api/v3}: the requests of {@code /api/v3} as messages {@code {"id":..,"method":..,"params":{..}}}, whose response is
 * {@code status} and {@code result} or {@code error}. Also the login of a connection, and the events of its user.
 */
public final class ApiCommands extends SessionCommands {
    /** A method may name the version of the API. */
    private static final String VERSION = "v3/";

    private final CompatibleApi api;
    private final AccountEvents accountEvents;
    private final Authenticator authenticator;
    private final SocketClient client;
    private final ClientSessions clients;
    private final long connectedMs = System.currentTimeMillis();
    /** Login by session.logon; null for none. */
    private CompatibleApi.Login login;
    /** Null until session.cancelOnDisconnect. */
    private CancelOnDisconnect cancelOnDisconnect;
    /** Accounts of the subscriptions, by their names. */
    private final Map<String, Long> accountIds = new ConcurrentHashMap<>();
    /** Subscriptions that end with the login. */
    private final Set<String> ofLogin = new HashSet<>();
    private int subscriptionCount;

    /** Serves one connection. */
    public ApiCommands(
        final WebSocketSession session, final SocketClient client, final CompatibleApi api, final AccountEvents accountEvents,
        final Authenticator authenticator, final ClientSessions clients) {
        super(session);
        this.api = api;
        this.accountEvents = accountEvents;
        this.authenticator = authenticator;
        this.client = client;
        this.clients = clients;
    }

    @Override
    protected void execute(final String text) {
        Object id = null;
        try {
            final Map<String, Object> message = StrictJson.object(text);
            id = echo(message.get("id"));
            if (!(message.get("method") instanceof final String sentMethod)) {
                throw RequestCode.MISSING_FIELD.error("Mandatory parameter 'method' was not sent.");
            }
            final Object params = Objects.requireNonNullElse(message.get("params"), Map.of());
            if (!(params instanceof final Map<?, ?> fields)) {
                throw RequestCode.BAD_TYPE.error("The field params must be an object.");
            }
            final String method = sentMethod.startsWith(VERSION) ? sentMethod.substring(VERSION.length()) : sentMethod;
            execute(method,
                new SocketRequest(method, Form.of(fields), login, cancelOnDisconnect, client.address(), client.network()), id);
        } catch (final RequestError error) {
            reply(id, CompatibleApi.errorResponse(error), true);
        }
    }

    private void execute(final String method, final SocketRequest request, final Object id) {
        switch (method) {
            case "session.logon" -> respondAfter(id, request, api.logIn(request, Scope.READ), found -> {
                login = found;
                return HttpResponse.ok(status());
            });
            case "session.cancelOnDisconnect" -> cancelOnDisconnect(id, request);
            case "session.status" -> reply(id, HttpResponse.ok(status()), true);
            case "session.logout" -> {
                login = null;
                final List<String> ended = unsubscribe(ofLogin);
                reply(id, HttpResponse.ok(status()), true);
                tellEnd(ended);
            }
            case "session.subscriptions" -> reply(id, HttpResponse.ok(session().subscriptions().stream()
                .map(name -> Json.object("subscriptionId", Integer.parseInt(name))).toList()), true);
            case "userDataStream.subscribe", "userDataStream.subscribe.signature" -> subscribe(id, request);
            case "userDataStream.unsubscribe" -> {
                final String one = request.text("subscriptionId");
                final List<String> ended = unsubscribe(one == null ? session().subscriptions() : Set.of(one));
                reply(id, HttpResponse.ok(Map.of()), true);
                tellEnd(ended);
            }
            default -> respondAfter(id, request, api.respond(request, product()), Function.identity());
        }
    }

    @Override
    protected void onShutdown() {
        session().reply(Json.object("event", Json.object("e", "serverShutdown", "E", System.currentTimeMillis())));
    }

    @Override
    protected void onEnd() {
        if (cancelOnDisconnect != null) {
            cancelOnDisconnect.leave();
        }
    }

    private void cancelOnDisconnect(final Object id, final SocketRequest request) {
        request.form().allowOnly(Set.of("sessionId", "gracePeriod"));
        if (cancelOnDisconnect != null) {
            throw RequestCode.ALREADY_SUBSCRIBED.error("Cancel on disconnect is already active on this connection.");
        }
        final CompletableFuture<CancelOnDisconnect> opened = api.logIn(request, Scope.TRADE)
            .thenCompose(found -> new CancelOnDisconnect(clients, session(), found, request.form()).open());
        respondAfter(id, request, opened, session -> {
            cancelOnDisconnect = session;
            return HttpResponse.ok(Json.object("cancelOnDisconnect", true, "gracePeriod", session.graceMs()));
        });
    }

    private void subscribe(final Object id, final SocketRequest request) {
        if (session().subscriptions().size() >= WebSocketLimits.SUBSCRIPTIONS_MAX) {
            throw RequestCode.TOO_MANY_SUBSCRIPTIONS.error("This connection has too many subscriptions.");
        }
        final String name = Integer.toString(subscriptionCount);
        // Forgets those that have failed or ended. The next message is executed only after this one gets its response.
        accountIds.keySet().retainAll(session().subscriptions());
        ofLogin.retainAll(session().subscriptions());
        if (request.text("signature") == null) {
            ofLogin.add(name);
        }
        final CompletableFuture<HttpResponse> subscribed = api.logIn(request, Scope.READ).thenCompose(found -> {
            if (accountIds.containsValue(found.principal().accountId())) {
                throw RequestCode.ALREADY_SUBSCRIBED.error("User Data Stream subscription already active.");
            }
            accountIds.put(name, found.principal().accountId());
            return accountEvents.subscribe(found.principal().accountId(), new AccountReader(product(), session(), name,
                event -> Update.ofSubscription(name, event), () -> authenticator.submit(
                    client.address(), () -> authenticator.key(found.apiKey(), client.address()))));
        }).thenApply(nothing -> HttpResponse.ok(Json.object("subscriptionId", Integer.parseInt(name))));
        subscriptionCount++;
        respondAfter(id, request, subscribed, Function.identity());
    }

    /** Returns the subscriptions that existed. */
    private List<String> unsubscribe(final Set<String> names) {
        final List<String> ended = session().subscriptions().stream().filter(names::contains).toList();
        session().unsubscribe(ended);
        return ended;
    }

    private void tellEnd(final List<String> names) {
        names.forEach(name -> session().reply(Json.object("subscriptionId", Integer.parseInt(name),
            "event", Json.object("e", "eventStreamTerminated", "E", System.currentTimeMillis()))));
    }

    private <T> void respondAfter(
        final Object id, final SocketRequest request, final CompletableFuture<T> future, final Function<T,
            HttpResponse> response) {
        final boolean hasLimits = request.text("returnRateLimits") == null ? client.wantsRateLimits() :
            !"false".equalsIgnoreCase(request.text("returnRateLimits"));
        await(future, (found, failure) ->
            reply(id, failure == null ? response.apply(found) : CompatibleApi.errorResponse(failure), hasLimits));
    }

    private Map<String, Object> status() {
        return Json.object(
            "apiKey", login == null ? null : login.apiKey(), "authorizedSince", login == null ? null : login.sinceMs(),
            "connectedSince", connectedMs, "returnRateLimits", client.wantsRateLimits(),
            "serverTime", System.currentTimeMillis(),
            "userDataStream", !session().subscriptions().isEmpty());
    }

    private void reply(final Object id, final HttpResponse response, final boolean hasLimits) {
        final Map<String, Object> reply = Json.object("id", id, "status", response.status(),
            response.status() == 200 ? "result" : "error", Json.raw(new String(response.body(), StandardCharsets.UTF_8)));
        final List<Object> limits = LimitTexts.of(response.headers());
        if (hasLimits && !limits.isEmpty()) {
            reply.put("rateLimits", limits);
        }
        putTime(reply, "deadline", response.headers().get(ErrorCodes.DEADLINE_HEADER));
        putTime(reply, "asOf", response.headers().get(ErrorCodes.AS_OF_HEADER));
        session().reply(reply);
    }

    private static void putTime(final Map<String, Object> reply, final String name, final String header) {
        if (header != null) {
            reply.put(name, Long.parseLong(header));
        }
    }

    private Product product() {
        return client.isForFutures() ? Product.PERPETUAL : Product.SPOT;
    }
}
