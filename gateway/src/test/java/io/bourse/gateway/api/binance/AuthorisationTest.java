package io.bourse.gateway.api.binance;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.Wiring;
import io.bourse.gateway.api.binance.CompatibleApi.Endpoint;
import io.bourse.gateway.business.users.Users.Scope;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Sends every request of {@code /api/v3} and of its WebSocket API with the ids of one user, as everybody else. */
@Tag("gate")
class AuthorisationTest {
    private static final String ORDER = "symbol=AAAQQQ&side=BUY&type=LIMIT&timeInForce=GTC&quantity=2&price=3";
    /** Part of each name and amount of the owner. */
    private static final String SECRET = "4711";
    private static final Set<String> NOT_FOUND = Set.of("GET /api/v3/order", "DELETE /api/v3/order",
        "PUT /api/v3/order/amend/keepPriority", "POST /api/v3/order/cancelReplace", "GET /api/v3/orderList",
        "DELETE /api/v3/orderList", "PUT /api/v3/userDataStream", "DELETE /api/v3/userDataStream");

    private final List<String> wrong = new ArrayList<>();
    private int count;

    @Test
    void shouldGiveNobodyWhatIsAnothers() throws Exception {
        try (TestExchange exchange = TestExchange.start()) {
            exchange.defineAssets("AAA", "QQQ");
            exchange.defineMarket("AAA", "QQQ");
            ok(exchange.operator().post("/api/v1/admin/perpetuals?base=AAA&quote=QQQ&tick_size=1&step_size=1&price=9", Map.of()));
            // All routes together weigh more than one gateway allows in a minute.
            final String second = "http://127.0.0.1:" + exchange.gateway(2).port();
            final RestClient anybody = TestExchange.client(exchange.port());
            TestExchange.await(() -> anybody.get("/api/v3/depth?symbol=AAAQQQ").status() == 200);
            final RestClient owner = exchange.trader("AAA");
            final List<String> ids = enterOrders(owner);
            final RestClient session = exchange.session();
            final Response key = ok(session.post("/api/v1/keys", Map.of("scopes", "READ")));
            final Map<String, RestClient> callers = Map.of("nobody", anybody.signedBy("!", "none"),
                "forger", anybody.signedBy(owner.apiKey(), "a guess"), "other", exchange.trader("AAA", "QQQ"),
                "reader", anybody.signedBy(key.text("api_key"), key.text("api_secret")), "operator", exchange.operator());

            final Wiring wiring = Wiring.withoutBackends(null, null, null);
            final Map<String, Endpoint> endpoints = wiring.compatibleApi(wiring.accountEvents(null)).endpoints();
            for (final String caller : callers.keySet()) {
                final RestClient client = callers.get(caller);
                try (WebSocketClient socket = new WebSocketClient(exchange.port(), "/ws-api/v3")) {
                    for (final String values : ids) {
                        for (final String name : endpoints.keySet()) {
                            if (isAsked(caller, endpoints.get(name))) {
                                final Response response =
                                    send(name.contains("/fapi/") ? client.at(second) : client, name, values);
                                check(caller, name, endpoints.get(name), response.status(), response.json());
                            }
                        }
                        for (final Map.Entry<String, String> message : CompatibleApi.MESSAGES.entrySet()) {
                            if (isAsked(caller, endpoints.get(message.getValue()))) {
                                socket.send(message(client, message.getKey(), values));
                                final JsonNode reply = socket.awaitReply();
                                check(caller, message.getValue(), endpoints.get(message.getValue()), reply.path("status").asInt(),
                                    reply.path(reply.has("error") ? "error" : "result"));
                            }
                        }
                    }
                }
            }
            assertEquals(List.of(), wrong);
            assertTrue(count > 400, "only " + count + " cases");
            assertEquals(3, ok(send(owner, "GET /api/v3/openOrders", "symbol=AAAQQQ")).json().size());
            // The ids were right.
            for (final String values : ids) {
                for (final String name : List.of("GET /api/v3/order", "GET /api/v3/orderList", "PUT /api/v3/userDataStream")) {
                    ok(send(owner, name, values));
                }
            }
        }
    }

    /** Returns the parameters that name the owner's resources: by the ids of the exchange, and by those of the client. */
    private static List<String> enterOrders(final RestClient owner) {
        ok(owner.post("/api/v1/user/deposit", Map.of("asset", "QQQ", "quantity", SECRET, "idempotency_key", "QQQ")));
        final String orderId = ok(send(owner, "POST /api/v3/order", ORDER + "&newClientOrderId=own" + SECRET)).text("orderId");
        final String listId = ok(send(owner, "POST /api/v3/order/oco",
            "symbol=AAAQQQ&side=SELL&quantity=1&price=900&stopPrice=1&listClientOrderId=own" + SECRET)).text("orderListId");
        final String common = ORDER + "&newQty=1&cancelReplaceMode=STOP_ON_FAILURE&listenKey=" +
            ok(send(owner, "POST /api/v3/userDataStream", ORDER)).text("listenKey");
        return List.of(common + "&orderId=%s&cancelOrderId=%<s&orderListId=%s".formatted(orderId, listId),
            common + "&origClientOrderId=own%s&cancelOrigClientOrderId=own%<s&listClientOrderId=own%<s".formatted(SECRET));
    }

    /** Requests for listen keys name a key and are not signed, so there is nothing to forge. */
    private static boolean isAsked(final String caller, final Endpoint endpoint) {
        return endpoint.scope() != null && (endpoint.isSigned() || !"forger".equals(caller));
    }

    private void check(final String caller, final String name, final Endpoint endpoint, final int status, final JsonNode body) {
        final int code = body.path("code").asInt();
        final boolean isRight = switch (caller) {
            case "nobody" -> status == 401;
            case "forger" -> code == -1022;
            default -> "reader".equals(caller) && endpoint.scope() != Scope.READ ? code == -2015 :
                status < 500 && status != 429 && (status != 200 || !NOT_FOUND.contains(name));
        };
        if (!isRight || body.toString().matches("(?s).*\"(own)?" + SECRET + "[.\"].*") ||
            body.findValuesAsString("orderId").contains("1")) {
            wrong.add(name + " by " + caller + ": " + status + ' ' + body);
        }
        count++;
    }

    private static Response send(final RestClient client, final String name, final String values) {
        final String query = values + "&timestamp=" + System.currentTimeMillis();
        return client.send(client.request(name.split(" ")[0],
            name.split(" ")[1] + '?' + query + "&signature=" + RestClient.sign(client.apiSecret(), query), "")
            .header("X-MBX-APIKEY", client.apiKey()));
    }

    private static String message(final RestClient client, final String method, final String values) throws Exception {
        final Map<String, String> all = new TreeMap<>();
        all.putAll(Map.of("apiKey", client.apiKey(), "timestamp", Long.toString(System.currentTimeMillis())));
        for (final String pair : values.split("&")) {
            all.put(pair.split("=")[0], pair.split("=")[1]);
        }
        all.put("signature",
            RestClient.sign(client.apiSecret(), all.entrySet().stream().map(Object::toString).collect(Collectors.joining("&"))));
        return RestClient.JSON.writeValueAsString(Map.of("id", 1, "method", method, "params", all));
    }
}
