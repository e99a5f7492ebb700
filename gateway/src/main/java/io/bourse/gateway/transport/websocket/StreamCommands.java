package io.bourse.gateway.transport.websocket;

import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.identity.Access;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.identity.Principal;
import io.bourse.gateway.transport.identity.RequestSignature;
import io.bourse.gateway.transport.request.Json;
import io.bourse.gateway.transport.request.RequestCode;
import io.bourse.gateway.transport.request.RequestError;
import io.bourse.gateway.transport.request.RequestErrors;
import io.bourse.gateway.transport.request.StrictJson;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The messages of a client that subscribes to streams: {@code {"method":..,"params":..,"id":..}}. Each gets a
 * result or an error, and with its id unchanged. An error changes nothing and leaves the connection open. Streams have the
 * names of our API or those of published client libraries.
 */
final class StreamCommands extends SessionCommands {
    private static final String KNOWN =
        "Valid streams are depth, depth_100ms, depth_1s, trade, ticker, bookTicker, market, mark, liquidation and " +
        "kline_<interval> of a market, " +
            "and user after AUTH.";
    private static final String COMBINED = "combined";
    private static final String NEXT_REPORT = "next_report";
    /** Method and path in the signed content of AUTH; the body is empty. */
    private static final String AUTH_METHOD = "GET";
    private static final String AUTH_TARGET = "/ws";

    private final Catalogue catalogue;
    private final Authenticator authenticator;
    private final List<Streams> protocols;
    private final SocketClient client;
    private final List<String> firstNames;
    private Principal principal;
    private Supplier<CompletableFuture<Principal>> principalRenewal;

    /**
     * @param firstNames texts in the URL that may be names of streams
     */
    StreamCommands(
        final WebSocketSession session, final Catalogue catalogue, final Authenticator authenticator,
        final List<Streams> protocols, final SocketClient client, final List<String> firstNames) {
        super(session);
        this.catalogue = catalogue;
        this.authenticator = authenticator;
        this.protocols = protocols;
        this.client = client;
        this.firstNames = firstNames;
    }

    /**
     * Completes when the markets in a URL have been looked up. The handshake waits for it, because its response tells the client
     * that no update is missing from then on.
     */
    static CompletableFuture<Void> lookUp(final Catalogue catalogue, final List<Streams> protocols, final List<String> names) {
        final boolean isAnyUnknown = protocols.stream()
            .anyMatch(streams -> names.stream().filter(streams::isName).anyMatch(name -> streams.canonical(name) == null));
        return isAnyUnknown ? catalogue.refreshSoon() : CompletableFuture.completedFuture(null);
    }

    /** Subscribes before the handshake, so that every later event arrives. */
    @Override
    protected CompletableFuture<Void> onOpen() {
        if (firstNames.stream().anyMatch(this::mayExistUnread)) {
            // A client that subscribes by the URL expects no response, and would wait for updates for ever.
            session().close(StreamFanout.RESTART, "this gateway has not read the markets yet: reconnect");
            return CompletableFuture.completedFuture(null);
        }
        // Some clients put a connection number into the URL: texts that do not look like stream names are ignored.
        if (firstNames.stream().anyMatch(name -> name.contains("@") && canonical(name) == null)) {
            fail(catalogue.unknown(RequestCode.UNKNOWN_STREAM, "The URL names an unknown stream or market."), null);
        }
        final CompletableFuture<Void> subscribed = new CompletableFuture<>();
        subscribeAll(firstNames.stream().map(this::canonical).filter(Objects::nonNull).toList(), () -> subscribed.complete(null),
            error -> {
                session().close(WebSocketCloseStatus.POLICY_VIOLATION, error.code().name());
                subscribed.complete(null);
            });
        return subscribed;
    }

    @Override
    protected void execute(final String text) {
        Object id = null;
        try {
            final Map<String, Object> message = StrictJson.object(text);
            id = echo(message.get("id"));
            execute(message, id);
        } catch (final RequestError error) {
            fail(error, id);
        }
    }

    private void execute(final Map<String, Object> message, final Object id) {
        if (!(message.get("method") instanceof final String method)) {
            throw RequestCode.MISSING_FIELD.error("The field method must be a string.");
        }
        switch (method) {
            case "SUBSCRIBE" -> {
                if (message.containsKey(NEXT_REPORT)) {
                    resume(names(message), text(message.get(NEXT_REPORT)), id);
                } else {
                    subscribe(names(message), id);
                }
            }
            case "UNSUBSCRIBE" -> {
                session().unsubscribe(names(message).stream().map(this::canonical).toList());
                succeed(null, id);
            }
            case "LIST", "LIST_SUBSCRIPTIONS" -> succeed(session().subscriptions().stream().map(Update::shown).toList(), id);
            case "SET_PROPERTY" -> {
                if (!(message.get("params") instanceof final List<?> params) || params.size() != 2 ||
                    !COMBINED.equals(params.getFirst()) || !(params.getLast() instanceof final Boolean isCombined)) {
                    throw RequestCode.BAD_TYPE.error("The field params must be [\"combined\", true or false].");
                }
                session().isWrapped = isCombined;
                succeed(null, id);
            }
            case "GET_PROPERTY" -> {
                if (!List.of(COMBINED).equals(message.get("params"))) {
                    throw RequestCode.BAD_TYPE.error("The field params must be [\"combined\"].");
                }
                succeed(session().isWrapped, id);
            }
            case "AUTH" -> authenticate(message.get("params"), id);
            default -> throw RequestCode.UNKNOWN_METHOD.error("Known methods are SUBSCRIBE, UNSUBSCRIBE, LIST and AUTH.");
        }
    }

    private void subscribe(final List<String> names, final Object id) {
        if (names.contains(WebSocketSession.USER_STREAM) && principal == null) {
            throw RequestError.notAuthenticated();
        }
        if (names.stream().anyMatch(name -> streamsOf(name).isEmpty())) {
            throw RequestCode.UNKNOWN_STREAM.error(KNOWN);
        }
        await(catalogueOf(names), (nothing, failure) -> responding(id, failure, () -> {
            final List<String> streams = names.stream().map(this::canonical).distinct().toList();
            if (streams.contains(null)) {
                throw catalogue.unknown(RequestCode.UNKNOWN_STREAM, KNOWN);
            }
            subscribeAll(streams, () -> succeed(null, id), error -> fail(error, id));
        }));
    }

    /** Subscribes to the reports of the user from a number on. */
    private void resume(final List<String> names, final String nextReport, final Object id) {
        if (!names.equals(List.of(WebSocketSession.USER_STREAM))) {
            throw RequestCode.UNEXPECTED_FIELD.error("With next_report, the field params must name only the stream user.");
        }
        if (nextReport == null || !nextReport.matches("[1-9][0-9]{0,17}")) {
            throw RequestCode.BAD_NUMBER.error("The field next_report must be a report number, from 1.");
        }
        if (principal == null) {
            throw RequestError.notAuthenticated();
        }
        if (session().subscriptions().contains(WebSocketSession.USER_STREAM)) {
            throw RequestCode.ALREADY_SUBSCRIBED.error("Unsubscribe from the stream user before you resume it.");
        }
        await(catalogueOf(names), (nothing, failure) -> responding(id, failure, () ->
            await(subscribe(WebSocketSession.USER_STREAM, Long.parseLong(nextReport)), (begun, missing) -> {
                if (missing == null) {
                    succeed(null, id);
                } else {
                    session().unsubscribe(names);
                    fail(RequestErrors.of(missing), id);
                }
            })));
    }

    /** Refreshes the catalogue if a name is unknown: the market may be new, or the gateway may have just started. */
    private CompletableFuture<Void> catalogueOf(final List<String> names) {
        if (names.contains(WebSocketSession.USER_STREAM)) {
            // Reports of a user can only be written with the definitions of all markets.
            return catalogue.whenRead();
        }
        return names.stream().noneMatch(name -> canonical(name) == null) ?
            CompletableFuture.completedFuture(null) : catalogue.refreshSoon();
    }

    /** Adds subscriptions. After the client has received the response, no update is missing. */
    private void subscribeAll(final List<String> streams, final Runnable onDone, final Consumer<RequestError> onError) {
        final List<String> added = streams.stream().filter(stream -> !session().subscriptions().contains(stream)).toList();
        if (session().subscriptions().size() + added.size() > WebSocketLimits.SUBSCRIPTIONS_MAX) {
            onError.accept(RequestCode.TOO_MANY_SUBSCRIPTIONS.error(
                "One connection may have " + WebSocketLimits.SUBSCRIPTIONS_MAX + " subscriptions."));
            return;
        }
        final CompletableFuture<Void> all =
            CompletableFuture.allOf(added.stream().map(this::subscribe).toArray(CompletableFuture<?>[]::new));
        if (all.state() == Future.State.SUCCESS) {
            onDone.run();
            return;
        }
        await(all, (nothing, failure) -> {
            if (failure == null) {
                onDone.run();
            } else {
                onError.accept(RequestErrors.of(failure));
            }
        });
    }

    private CompletableFuture<Void> subscribe(final String stream) {
        return subscribe(stream, Streams.Subscriber.NEW_REPORTS);
    }

    private CompletableFuture<Void> subscribe(final String stream, final long nextReport) {
        return streamsOf(Update.shown(stream)).orElseThrow()
            .subscribe(stream, new Streams.Subscriber(session(), client, principal, principalRenewal, nextReport));
    }

    /** Whether a text may name a stream of a market that this gateway has not read yet. */
    private boolean mayExistUnread(final String name) {
        return !catalogue.isRead() && streamsOf(name).isPresent() && canonical(name) == null;
    }

    /** The streams among which a text has the form of a name. */
    private Optional<Streams> streamsOf(final String name) {
        return protocols.stream().filter(streams -> streams.isName(name)).findFirst();
    }

    /** The name of the stream as it is published, or null. */
    private String canonical(final String name) {
        return streamsOf(name).map(streams -> streams.canonical(name)).orElse(null);
    }

    private CompletableFuture<Principal> submit(final Callable<Principal> authentication) {
        return authenticator.submit(client.address(), authentication);
    }

    private void authenticate(final Object params, final Object id) {
        if (!(params instanceof final Map<?, ?> fields)) {
            throw RequestCode.BAD_TYPE.error("The field params must be an object.");
        }
        final CompletableFuture<Principal> found;
        final Supplier<CompletableFuture<Principal>> renewal;
        if (fields.get("token") instanceof final String token) {
            renewal = () -> submit(() -> authenticator.token(token, client.address()));
            found = renewal.get();
        } else if (fields.get("user_id") instanceof final String userId) {
            renewal = () -> submit(() -> authenticator.demoUser(userId, client.isForwarded()));
            found = renewal.get();
        } else {
            final String apiKey = text(fields.get("api_key"));
            renewal = () -> submit(() -> authenticator.key(apiKey, client.address()));
            found = submit(() -> authenticator.signed(apiKey, text(fields.get("signature")),
                new RequestSignature(text(fields.get("timestamp")), AUTH_METHOD, AUTH_TARGET, new byte[0]), client.address()));
        }
        await(found, (newPrincipal, failure) -> responding(id, failure, () -> {
            // Operators have no reports: their account id is that of the exchange's fees.
            if (newPrincipal.isOperator() || newPrincipal.user().blocked()) {
                throw RequestError.notAuthenticated();
            }
            newPrincipal.check(Access.READ);
            principal = newPrincipal;
            principalRenewal = renewal;
            if (session().subscriptions().contains(WebSocketSession.USER_STREAM)) {
                session().unsubscribe(List.of(WebSocketSession.USER_STREAM));
                subscribe(WebSocketSession.USER_STREAM);
            }
            succeed(Json.object("user_id", newPrincipal.userId()), id);
        }));
    }

    private void responding(final Object id, final Throwable failure, final Runnable action) {
        try {
            if (failure != null) {
                throw RequestErrors.of(failure);
            }
            action.run();
        } catch (final RequestError error) {
            fail(error, id);
        }
    }

    private void succeed(final Object result, final Object id) {
        session().reply(Json.object("result", result, "id", id));
    }

    /** Published client libraries display {@code msg}. */
    private void fail(final RequestError error, final Object id) {
        session().reply(Json.object("error",
            Json.object("code", error.code().name(), "reason", error.getMessage(), "msg", error.getMessage()), "id", id));
    }

    private static List<String> names(final Map<String, Object> message) {
        if (!(message.get("params") instanceof final List<?> params)) {
            throw RequestCode.BAD_TYPE.error("The field params must be an array of stream names.");
        }
        final List<String> names = new ArrayList<>();
        for (final Object param : params) {
            if (!(param instanceof final String name)) {
                throw RequestCode.BAD_TYPE.error("The field params must be an array of stream names.");
            }
            names.add(name);
        }
        return names;
    }

    private static String text(final Object value) {
        return switch (value) {
            case final String text -> text;
            case final StrictJson.NumberText number -> number.text();
            case null, default -> null;
        };
    }
}
