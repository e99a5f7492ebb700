package io.bourse.simulator.client;

import io.bourse.gateway.transport.request.Json;
import io.bourse.simulator.client.WebClient.Outcome;
import io.bourse.simulator.client.WebClient.Reply;
import io.bourse.simulator.truth.Attempts;
import org.agrona.CloseHelper;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The way of one thread of a {@link WebClient} to the gateways. It signs requests, and changes the gateway after a failure. */
final class Line implements AutoCloseable {
    private static final int SERVER_ERROR = 500;
    /** The error codes of {@code /api/v3} that the checks know under their names in {@code /api/v1}. */
    private static final Map<Integer, String> V3_CODES = Map.of(-1121, "UNKNOWN_SYMBOL", -2011, "UNKNOWN_ORDER",
        -2013, "UNKNOWN_ORDER", -2015, "NOT_AUTHENTICATED", -1022, "NOT_AUTHENTICATED", -1102, "MISSING_FIELD",
        -1104, "UNKNOWN_FIELD", -1106, "UNEXPECTED_FIELD");

    private final ModelClient client;
    private final HmacUtils hmac;
    private HttpConnection http;
    private HttpConnection socket;

    Line(final ModelClient client) {
        this.client = client;
        hmac = new HmacUtils(HmacAlgorithms.HMAC_SHA_256, client.customer.apiSecret());
    }

    Reply unsigned(final String target) {
        return exchange("GET", target, "", "", this::v1Reply);
    }

    /** Sends a signed request to {@code /api/v1}. The body may be null. */
    Reply v1(final String method, final String route, final Object body) {
        final String target = "/api/v1" + route;
        final String text = body == null ? "" : HttpConnection.json(body);
        final long nowMs = client.host.timeMs();
        final String signature = sign(nowMs + "\n" + method + "\n" + target + "\n" + text);
        return exchange(method, target, "Content-Type: application/json\r\nX-API-KEY: " + client.customer.apiKey() +
            "\r\nX-TIMESTAMP: " + nowMs + "\r\nX-SIGNATURE: " + signature + "\r\n", text, this::v1Reply);
    }

    /** Sends a signed request to {@code /api/v3}, by HTTP or under its other name by the WebSocket API. */
    Reply v3(final String method, final String route, final String socketMethod, final Map<String, Object> parameters) {
        if (client.scheduler.chance(0.5)) {
            return signed(method, "/api/v3" + route, parameters);
        }
        final long sentNs = client.scheduler.nowNs();
        try {
            if (socket == null) {
                openSocket();
            }
            return checked(call(socket, socketMethod, parameters, message -> { }));
        } catch (final HttpConnection.ClosedException closed) {
            // Another thread of the client may take over the session, also during a drain. That leaves the outcome open.
            final Reply ofLoss = lost(sentNs);
            return closed.isTakenOver() ? Reply.lost(sentNs) : ofLoss;
        } catch (final IOException lost) {
            return lost(sentNs);
        }
    }

    /** Sends a signed HTTP request to {@code /api/v3} or {@code /fapi}. */
    Reply signed(final String method, final String path, final Map<String, Object> parameters) {
        final String query = query(parameters);
        return keyed(method, path + "?" + query + "&signature=" + sign(query));
    }

    Reply keyed(final String method, final String target) {
        return exchange(method, target, "X-MBX-APIKEY: " + client.customer.apiKey() + "\r\n", "", this::v3Reply);
    }

    /** Sends a signed request on a connection of the WebSocket API. */
    Reply call(
        final HttpConnection connection, final String method, final Map<String, Object> parameters,
        final Consumer<JsonNode> others) throws IOException {
        final long sentNs = client.scheduler.nowNs();
        final Map<String, Object> signed = new TreeMap<>(parameters);
        signed.put("apiKey", client.customer.apiKey());
        signed.put("signature", sign(query(signed)));
        final JsonNode response = connection.call(Json.object("id", sentNs, "method", method, "params", signed), others);
        client.witness.note(() -> "has sent " + method + " " + parameters + ", and receives " + response);
        final Map<String, String> headers = new HashMap<>();
        headers.put("x-deadline", WebClient.text(response, "deadline"));
        headers.put("x-as-of", WebClient.text(response, "asOf"));
        return v3Reply(new HttpConnection.Response(response.path("status").asInt(), headers,
            response.has("error") ? response.get("error") : response.path("result")), sentNs);
    }

    String sign(final String text) {
        return hmac.hmacHex(text);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(http, socket);
        http = null;
        socket = null;
    }

    static String v3Code(final JsonNode error) {
        final int code = error.path("code").asInt(0);
        return V3_CODES.getOrDefault(code, Integer.toString(code));
    }

    /** The orders of some connections are cancelled when these end. */
    private void openSocket() throws IOException {
        socket = HttpConnection.webSocket(client.world, client.witness, V3Client.SOCKET_API);
        if (client.scheduler.chance(0.2)) {
            call(socket, "session.logon", new Fields().with("timestamp", client.host.timeMs()), message -> { });
            socket.call(new Fields().with("id", 1).with("method", "session.cancelOnDisconnect")
                .with("params", new Fields().with("sessionId", 1).with("gracePeriod", 1_000)), message -> { });
        }
    }

    private Reply exchange(
        final String method, final String target, final String headers, final String body,
        final BiFunction<HttpConnection.Response, Long, Reply> reader) {
        final long sentNs = client.scheduler.nowNs();
        try {
            http = http == null ? new HttpConnection(client.world, client.witness, client.world.anyHttpPort()) : http;
            final int port = http.port();
            final HttpConnection.Response response = http.exchange(method, target, headers, body);
            client.witness.note(() -> "has sent " + method + " " + target + " " + body + " to port " + port + ", and receives " +
                response.status() + " " + response.body());
            if ("close".equals(response.headers().get("connection"))) {
                http.close();
                http = null;
            }
            return checked(reader.apply(response, sentNs));
        } catch (final IOException lost) {
            return lost(sentNs);
        }
    }

    private Reply lost(final long sentNs) {
        close();
        return client.world.calm().isPlanned() ? Reply.notAccepted(sentNs) : Reply.lost(sentNs);
    }

    private Reply checked(final Reply reply) {
        if (reply.outcome() == Outcome.UNKNOWN || client.scheduler.chance(0.05)) {
            close();
        }
        return reply;
    }

    /** Only the code OUTCOME_UNKNOWN leaves the outcome open. */
    private Reply v1Reply(final HttpConnection.Response response, final long sentNs) {
        final String code = response.body().path("code").asString();
        final Outcome failure = "OUTCOME_UNKNOWN".equals(code) ? Outcome.UNKNOWN : Outcome.FAILURE;
        if (response.status() >= SERVER_ERROR) {
            close();
        }
        return new Reply(response.status() == 200 ? Outcome.SUCCESS : failure, code, response.body(), response.headers(), sentNs,
            response.body().path("deadline").asLong(Attempts.NO_DEADLINE), response.body().path("as_of").asLong());
    }

    /** Every status from 500 on leaves the outcome open, as Binance documents it. */
    private Reply v3Reply(final HttpConnection.Response response, final long sentNs) {
        final Outcome failure = response.status() >= SERVER_ERROR ? Outcome.UNKNOWN : Outcome.FAILURE;
        return new Reply(response.status() == 200 ? Outcome.SUCCESS : failure, v3Code(response.body()), response.body(),
            response.headers(), sentNs, header(response, "x-deadline", Attempts.NO_DEADLINE), header(response, "x-as-of", 0));
    }

    private static long header(final HttpConnection.Response response, final String name, final long otherwise) {
        return Optional.ofNullable(response.headers().get(name)).map(Long::parseLong).orElse(otherwise);
    }

    private static String query(final Map<String, Object> parameters) {
        return parameters.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).collect(Collectors.joining("&"));
    }
}
