package io.bourse.gateway;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.testing.BookReader;
import io.bourse.gateway.testing.LeakWatch;
import io.bourse.gateway.testing.RawClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.gateway.transport.tcp.ListeningPort;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the gateway's client API against a complete exchange. */
@ExtendWith(LeakWatch.class)
class GatewayTest {
    private static final AtomicInteger NUMBER = new AtomicInteger();
    private static TestExchange exchange;
    private static RestClient anybody;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        anybody = TestExchange.client(exchange.port());
        exchange.defineAssets("AAA", "QQQ");
    }

    @AfterAll
    static void stop() {
        if (exchange != null) {
            exchange.close();
        }
    }

    /** A market of its own for each test, so that none sees another's orders. */
    private static String market() throws Exception {
        final String symbol = "M" + NUMBER.incrementAndGet() + "_QQQ";
        ok(exchange.operator().post(TestExchange.UNPROTECTED_MARKETS, Map.of("symbol", symbol, "base", "AAA", "quote", "QQQ",
            "tick_size", "0.01", "step_size", "0.001", "max_quantity", "1000000", "max_price", "100000",
            "taker_fee_ppm", 1000)));
        TestExchange.await(() -> anybody.get("/api/v1/depth?symbol=" + symbol).status() == 200);
        return symbol;
    }

    private static Response order(
        final RestClient user, final String market, final String side, final String price, final String quantity)
        throws Exception {
        return user.post("/api/v1/order", Map.of("market", market, "side", side, "price", price, "quantity", quantity));
    }

    private static void refused(final int status, final String code, final Response response) throws Exception {
        assertEquals(status, response.status(), response.body());
        assertEquals(code, response.text("code"), response.body());
        assertTrue(response.text("reason").endsWith("."), response.body());
    }

    private static String balance(final RestClient user, final String asset) throws Exception {
        for (final JsonNode balance : ok(user.get("/api/v1/user/balances")).json()) {
            if (asset.equals(balance.path("asset").asString())) {
                return balance.path("available").asString() + "/" + balance.path("locked").asString();
            }
        }
        return "0/0";
    }

    @Test
    void shouldTradeFromOrderToHistory() throws Exception {
        final String market = market();
        final RestClient seller = anybody.newUser();
        final RestClient buyer = anybody.newUser();
        final Response resting = ok(order(seller, market, "SELL", "10.00", "5"));
        assertEquals("Created Order", resting.text("status"));
        assertEquals("NEW", resting.text("order_status"));
        final String makerId = resting.text("order_id");
        assertEquals("0", ok(seller.get("/api/v1/order?order_id=" + makerId)).text("filled_quantity"));

        final Response taken = ok(buyer.send("POST", "/api/v1/order", "{\"market\":\"" + market +
            "\",\"side\":\"BUY\",\"price\":10.5,\"quantity\":2,\"client_order_id\":\"mine-1\"}"));
        assertEquals("FILLED", taken.text("order_status"));
        assertEquals("2", taken.text("executed_quantity"));
        assertEquals("10", taken.json().path("fills").path(0).path("price").asString());
        assertEquals("0.002", taken.json().path("fills").path(0).path("fee").asString());
        assertEquals("mine-1", taken.text("client_order_id"));
        assertEquals("999980/0", balance(buyer, "QQQ"));
        assertEquals("10001.998/0", balance(buyer, "AAA"));
        assertEquals("9995/3", balance(seller, "AAA"));

        final JsonNode open = ok(seller.get("/api/v1/order?order_id=" + makerId)).json();
        assertEquals("PARTIALLY_FILLED", open.path("order_status").asString());
        assertEquals("2", open.path("filled_quantity").asString());
        final Response past = ok(buyer.get("/api/v1/order?order_id=" + taken.text("order_id")));
        assertEquals("FILLED", past.text("order_status"));
        assertEquals("10.5", past.text("price"));
        assertEquals(past.body(), ok(buyer.get("/api/v1/order?client_order_id=mine-1")).body());
        assertEquals(1, ok(seller.get("/api/v1/orders?market=" + market)).json().size());
        assertEquals(0, ok(buyer.get("/api/v1/orders")).json().size());
        assertEquals(1, ok(buyer.get("/api/v1/orders?status=all&limit=5")).json().size());

        TestExchange.await(() -> ok(anybody.get("/api/v1/trades?symbol=" + market)).json().size() == 1);
        final JsonNode trade = anybody.get("/api/v1/trades?symbol=" + market).json().path(0);
        assertEquals("10", trade.path("price").asString());
        assertTrue(!trade.has("user_id") && !trade.has("account_id"), trade.toString());
        assertEquals(1, ok(anybody.get("/api/v1/trades?symbol=" + market + "&before=2")).json().size());
        TestExchange.await(() -> "3".equals(ok(anybody.get("/api/v1/depth?symbol=" + market)).json().at("/asks/0/1").asString()));
        TestExchange.await(() -> ok(anybody.get("/api/v1/klines?symbol=" + market)).json().size() > 0);
        for (final Map.Entry<String, Long> interval : Map.of("1m", 60_000L, "1min", 60_000L, "1M", 28L * 86_400_000).entrySet()) {
            final JsonNode bar =
                anybody.get("/api/v1/klines?interval=" + interval.getKey() + "&symbol=" + market).json().path(0);
            assertEquals("2", bar.path("volume").asString());
            final long lengthMs = bar.path("end").asLong() - bar.path("start").asLong();
            assertTrue(lengthMs >= interval.getValue() && lengthMs < 2 * interval.getValue(), interval + ": " + bar);
        }
        TestExchange.await(() -> "10".equals(ok(anybody.get("/api/v1/tickers?symbol=" + market)).text("lastPrice")));

        assertEquals("Cancelled Order", ok(seller.delete("/api/v1/order?order_id=" + makerId)).text("status"));
        refused(404, "UNKNOWN_ORDER", seller.delete("/api/v1/order?order_id=" + makerId));
        assertEquals("CANCELLED", ok(seller.get("/api/v1/order?order_id=" + makerId)).text("order_status"));
        assertEquals("9998/0", balance(seller, "AAA"));
    }

    @Test
    @Tag("protocols")
    void shouldPageTradesWithoutAHoleAtAnyMoment() throws Exception {
        final String market = market();
        final RestClient seller = anybody.newUser();
        final RestClient buyer = anybody.newUser();
        for (int count = 1; count <= 20; count++) {
            ok(order(seller, market, "SELL", "10", "1"));
            ok(order(buyer, market, "BUY", "10", "1"));
            JsonNode newest = ok(anybody.get("/api/v1/trades?limit=1&symbol=" + market)).json();
            while (newest.path(0).path("trade_id").asInt() < count) {
                newest = ok(anybody.get("/api/v1/trades?limit=1&symbol=" + market)).json();
            }
            // Request the page before a trade id one past the newest.
            final JsonNode older = ok(anybody.get("/api/v1/trades?symbol=" + market + "&before=" + (count + 1))).json();
            assertEquals(count, older.size());
            assertEquals(newest.path(0), older.path(0));
        }
        final JsonNode own = ok(buyer.get("/api/v1/user/trades?limit=2&before=20&market=" + market)).json();
        assertEquals(2, own.size());
        assertEquals(19, own.path(0).path("trade_id").asInt());
        assertEquals("0.001 AAA", own.path(0).path("fee").asString() + " " + own.path(0).path("fee_asset").asString());
        assertEquals("SELL", ok(seller.get("/api/v1/user/trades?market=" + market)).json().path(0).path("side").asString());
        assertEquals(0, ok(anybody.newUser().get("/api/v1/user/trades?market=" + market)).json().size());
    }

    /** Whatever the assets' decimals and the steps are, the required fields are enough. */
    @Test
    void shouldDefineAMarketByItsRequiredFields() throws Exception {
        for (final int[] decimals : new int[][]{{9, 6}, {8, 8}, {0, 0}, {2, 8}, {18, 2}, {0, 8}}) {
            final String base = "B" + NUMBER.incrementAndGet();
            final String quote = "Q" + NUMBER.incrementAndGet();
            ok(exchange.operator().post("/api/v1/admin/assets", Map.of("symbol", base, "decimals", decimals[0])));
            ok(exchange.operator().post("/api/v1/admin/assets", Map.of("symbol", quote, "decimals", decimals[1])));
            final String tick = decimals[1] > 1 ? "0.01" : "1";
            ok(exchange.operator().post("/api/v1/admin/markets", Map.of(
                "symbol", base + "_" + quote, "base", base, "quote", quote, "tick_size", tick, "step_size", "1")));
            final JsonNode market = market(base + "_" + quote);
            assertTrue(market.path("max_price").asDouble() >= 1, market.toString());
            assertTrue(market.path("max_quantity").asDouble() >= 1, market.toString());
        }
        ok(exchange.operator().post("/api/v1/admin/assets", Map.of("symbol", "WEI", "decimals", 18)));
        for (final String[] steps : new String[][]{{"1", "10"}, {"0.000001", "0.000000000001"}}) {
            refused(400, "INVALID_DEFINITION", exchange.operator().post("/api/v1/admin/markets", Map.of("symbol", "WEI_QQQ",
                "base", "WEI", "quote", "QQQ", "tick_size", steps[0], "step_size", steps[1])));
        }
    }

    private static JsonNode market(final String symbol) throws Exception {
        TestExchange.await(() -> ok(anybody.get("/api/v1/markets")).body().contains('"' + symbol + '"'));
        for (final JsonNode market : anybody.get("/api/v1/markets").json()) {
            if (symbol.equals(market.path("symbol").asString())) {
                return market;
            }
        }
        throw new AssertionError(symbol);
    }

    @Test
    void shouldCancelAllOrdersOfAMarket() throws Exception {
        final String market = market();
        final RestClient user = anybody.newUser();
        for (int i = 1; i <= 5; i++) {
            ok(order(user, market, "BUY", "1.0" + i, "1"));
        }
        final Response response = ok(user.send("DELETE", "/api/v1/orders", "{\"market\":\"" + market + "\"}"));
        assertEquals("Cancelled All Orders", response.text("status"));
        assertEquals(5, response.json().path("count").asInt());
        assertEquals("1000000/0", balance(user, "QQQ"));
    }

    @Test
    void shouldTradeMarketOrdersByQuantityAndByAmount() throws Exception {
        final String market = market();
        final RestClient maker = anybody.newUser();
        final RestClient taker = anybody.newUser();
        ok(order(maker, market, "SELL", "10", "10"));
        final Response byAmount = ok(taker.post("/api/v1/order",
            Map.of("market", market, "side", "BUY", "type", "MARKET", "quote_quantity", "20")));
        assertEquals("2", byAmount.text("executed_quantity"));
        final Response byQuantity = ok(taker.post("/api/v1/order",
            Map.of("market", market, "side", "BUY", "type", "MARKET", "quantity", "3")));
        assertEquals("FILLED", byQuantity.text("order_status"));
        final Response rest = ok(taker.post("/api/v1/order", Map.of("market", market, "side", "BUY", "price", "10",
            "quantity", "9", "time_in_force", "IOC")));
        assertEquals("5", rest.text("executed_quantity"));
        assertEquals("EXPIRED", rest.text("order_status"));
    }

    @Test
    void shouldRefuseFieldsThatDoNotGoTogether() throws Exception {
        final String market = market();
        final RestClient user = exchange.session();
        final String before = exchange.operator().get("/api/v1/admin/state").text("state_hash");
        final Object[][] wrong = {
            {"INVALID_ORDER_TYPE", "type", "LIMITED", "price", "1", "quantity", "1"},
            {"INVALID_ORDER_TYPE", "type", "NULL_VAL", "price", "1", "quantity", "1"},
            {"INVALID_TIME_IN_FORCE", "price", "1", "quantity", "1", "time_in_force", "GTX"},
            {"INVALID_TIME_IN_FORCE", "type", "MARKET", "quantity", "1", "time_in_force", "FOK"},
            {"INVALID_TIME_IN_FORCE", "type", "LIMIT_MAKER", "price", "1", "quantity", "1", "time_in_force", "IOC"},
            {"INVALID_TIME_IN_FORCE", "type", "STOP_LOSS", "stop_price", "1", "quantity", "1", "time_in_force", "FOK"},
            {"MISSING_FIELD", "type", "STOP_LOSS", "quantity", "1"},
            {"MISSING_FIELD", "type", "TAKE_PROFIT_LIMIT", "stop_price", "1", "quantity", "1"},
            {"MISSING_FIELD", "price", "1", "quantity", "1", "time_in_force", "GTD"},
            {"UNEXPECTED_FIELD", "price", "1", "quantity", "1", "stop_price", "1"},
            {"UNEXPECTED_FIELD", "price", "1", "quantity", "1", "trailing_delta", 5},
            {"UNEXPECTED_FIELD", "price", "1", "quantity", "1", "expire_time", 5},
            {"UNEXPECTED_FIELD", "price", "1", "quantity", "1", "quote_quantity", "5"},
            {"UNEXPECTED_FIELD", "type", "STOP_LOSS", "price", "1", "stop_price", "1", "quantity", "1"},
            {"INVALID_STOP_PRICE", "type", "STOP_LOSS", "trailing_delta", 5, "stop_price", "0", "quantity", "1"},
            {"INVALID_PRICING", "pricing", "MIDDLE", "price", "1", "quantity", "1"},
            {"INVALID_PRICING", "pricing", "PRIMARY_PEG", "peg_offset", 4_294_967_296L, "quantity", "1"},
            {"INVALID_STOP_PRICE", "type", "STOP_LOSS", "stop_price", "0", "quantity", "1"},
            {"INVALID_STOP_PRICE", "type", "STOP_LOSS", "stop_price", "1.005", "quantity", "1"},
            {"INVALID_STOP_PRICE", "type", "STOP_LOSS", "stop_price", "100000.01", "quantity", "1"},
            {"INVALID_TRAILING_DELTA", "type", "STOP_LOSS", "trailing_delta", 0, "quantity", "1"},
            {"INVALID_TRAILING_DELTA", "type", "STOP_LOSS", "trailing_delta", 10_000, "quantity", "1"},
            {"INVALID_DISPLAY_QUANTITY", "price", "1", "quantity", "1", "display_quantity", "2"},
            {"INVALID_DISPLAY_QUANTITY", "price", "1", "quantity", "1", "display_quantity", "0"},
            {"INVALID_DISPLAY_QUANTITY", "price", "1", "quantity", "1", "display_quantity", "1", "time_in_force", "IOC"},
            {"INVALID_DISPLAY_QUANTITY", "type", "MARKET", "quantity", "1", "display_quantity", "1"},
            {"INVALID_EXPIRY", "price", "1", "quantity", "1", "time_in_force", "GTD", "expire_time", Long.MAX_VALUE},
            {"INVALID_SELF_TRADE_PREVENTION", "price", "1", "quantity", "1", "stp_mode", "NEVER"},
            {"INVALID_SELF_TRADE_PREVENTION", "type", "MARKET", "quote_quantity", "1", "stp_mode", "DECREMENT"},
            {"BAD_NUMBER", "price", "1", "quantity", "1", "time_in_force", "GTD", "expire_time", "-1"}};
        for (final Object[] each : wrong) {
            final Map<String, Object> order = new HashMap<>(Map.of("market", market, "side", "BUY"));
            for (int i = 1; i < each.length; i += 2) {
                order.put((String) each[i], each[i + 1]);
            }
            refused(400, (String) each[0], user.post("/api/v1/order", order));
        }
        refused(400, "INVALID_SIDE", user.delete("/api/v1/orders?side=BOTH"));
        assertEquals(before, exchange.operator().get("/api/v1/admin/state").text("state_hash"));
    }

    @Test
    void shouldRefuseBadOrdersBeforeTheEngine() throws Exception {
        final String market = market();
        final RestClient user = exchange.session();
        final String before = exchange.operator().get("/api/v1/admin/state").text("state_hash");
        refused(400, "UNKNOWN_SYMBOL", order(user, "NO_SUCH", "BUY", "1", "1"));
        refused(400, "UNKNOWN_SYMBOL", order(user, "SOL", "BUY", "1", "1"));
        refused(400, "INVALID_PRICE", order(user, market, "BUY", "-1", "1"));
        refused(400, "INVALID_PRICE", order(user, market, "BUY", "0", "1"));
        refused(400, "INVALID_PRICE", order(user, market, "BUY", "1.005", "1"));
        refused(400, "INVALID_PRICE", order(user, market, "BUY", "9".repeat(30), "1"));
        refused(400, "PRICE_ABOVE_MAXIMUM", order(user, market, "BUY", "100000.01", "1"));
        refused(400, "BAD_NUMBER", order(user, market, "BUY", "ten", "1"));
        refused(400, "BAD_NUMBER", order(user, market, "BUY", "1e2", "1"));
        refused(400, "BAD_NUMBER", order(user, market, "BUY", "1".repeat(41), "1"));
        refused(400, "INVALID_QUANTITY", order(user, market, "BUY", "1", "-1"));
        refused(400, "INVALID_QUANTITY", order(user, market, "BUY", "1", "0"));
        refused(400, "INVALID_QUANTITY", order(user, market, "BUY", "1", "0.0001"));
        refused(400, "QUANTITY_ABOVE_MAXIMUM", order(user, market, "BUY", "1", "1000001"));
        refused(400, "INVALID_SIDE", order(user, market, "HOLD", "1", "1"));
        refused(400, "MISSING_FIELD", user.post("/api/v1/order", Map.of("market", market, "side", "BUY", "price", "1")));
        refused(400, "UNKNOWN_FIELD", user.post("/api/v1/order", Map.of("market", market, "prise", "1")));
        refused(400, "BAD_JSON", user.send("POST", "/api/v1/order", "{\"market\":"));
        for (final String id : List.of("a b", "'; DROP", "<script>", "x".repeat(37), "\ud83d\ude00")) {
            refused(400, "INVALID_CLIENT_ORDER_ID", user.post("/api/v1/order",
                Map.of("market", market, "side", "BUY", "price", "1", "quantity", "1", "client_order_id", id)));
        }
        assertEquals(before, exchange.operator().get("/api/v1/admin/state").text("state_hash"));
        final Response poor = order(user, market, "BUY", "100000", "1000");
        refused(422, "INSUFFICIENT_BALANCE", poor);
        assertEquals("Failed to Create Order", poor.text("status"));
    }

    @Test
    void shouldKeepDepositsAndWithdrawalsIdempotent() throws Exception {
        final RestClient user = anybody.newUser();
        final Map<String, String> deposit = Map.of("asset", "AAA", "quantity", "1.5", "idempotency_key", "d-1");
        final String first = ok(user.post("/api/v1/user/deposit", deposit)).body();
        assertEquals(first, ok(user.post("/api/v1/user/deposit", deposit)).body());
        assertEquals("10001.5/0", balance(user, "AAA"));
        refused(409, "IDEMPOTENCY_MISMATCH", user.post("/api/v1/user/deposit",
            Map.of("asset", "AAA", "quantity", "2", "idempotency_key", "d-1")));
        ok(anybody.newUser().post("/api/v1/user/deposit", deposit));
        for (final String quantity : List.of("0", "-1", "0.0000001")) {
            refused(400, "INVALID_AMOUNT", user.post("/api/v1/user/deposit",
                Map.of("asset", "AAA", "quantity", quantity, "idempotency_key", "d-2")));
        }
        refused(400, "UNKNOWN_ASSET", user.post("/api/v1/user/deposit",
            Map.of("asset", "ZZZ", "quantity", "1", "idempotency_key", "d-3")));

        final Response withdrawal = ok(user.post("/api/v1/user/withdraw",
            Map.of("asset", "AAA", "quantity", "1.5", "idempotency_key", "w-1")));
        assertEquals("10000/1.5", balance(user, "AAA"));
        final String path = "/api/v1/admin/withdrawals/" + withdrawal.text("withdrawal_id");
        refused(403, "OPERATOR_ONLY", user.post(path, Map.of("outcome", "settle")));
        ok(exchange.operator().post(path, Map.of("outcome", "settle")));
        assertEquals("10000/0", balance(user, "AAA"));
        refused(404, "UNKNOWN_WITHDRAWAL", exchange.operator().post(path, Map.of("outcome", "reject")));
        refused(422, "INSUFFICIENT_BALANCE", user.post("/api/v1/user/withdraw",
            Map.of("asset", "AAA", "quantity", "10000.000001", "idempotency_key", "w-2")));
        assertTrue(ok(exchange.operator().get("/api/v1/admin/totals?asset=AAA")).json().path("is_balanced").asBoolean());
    }

    @Test
    void shouldHideOrdersOfOthers() throws Exception {
        final String market = market();
        final RestClient owner = anybody.newUser();
        final RestClient other = anybody.newUser();
        final String id = ok(order(owner, market, "BUY", "1", "1")).text("order_id");
        refused(404, "UNKNOWN_ORDER", other.get("/api/v1/order?order_id=" + id));
        refused(404, "UNKNOWN_ORDER", other.delete("/api/v1/order?order_id=" + id));
        assertEquals(0, ok(other.delete("/api/v1/orders")).json().path("count").asInt());
        assertEquals("NEW", ok(owner.get("/api/v1/order?order_id=" + id)).text("order_status"));
        refused(404, "UNKNOWN_ORDER", owner.get("/api/v1/order?order_id=0"));
        refused(404, "UNKNOWN_ORDER", owner.get("/api/v1/order?order_id=xyz"));
        refused(400, "MISSING_FIELD", owner.get("/api/v1/order"));
    }

    @Test
    void shouldAnswerEveryFailureOfIdentityAlike() throws Exception {
        final RestClient user = anybody.newUser();
        final String target = "/api/v1/user/balances";
        final long nowMs = System.currentTimeMillis();
        final List<HttpRequest.Builder> requests = new ArrayList<>();
        requests.add(signed(user, target, nowMs, "/api/v1/orders"));
        requests.add(signed(user.signedBy("unknown", user.apiSecret()), target, nowMs, target));
        requests.add(signed(user.signedBy(user.apiKey(), "wrong"), target, nowMs, target));
        requests.add(anybody.request("GET", target, ""));
        requests.add(anybody.request("GET", target, "").header("Authorization", "Basic YTpi"));
        requests.add(anybody.request("GET", target, "").header("Authorization", "Bearer nothing"));
        requests.add(anybody.request("GET", target, "").header("X-API-KEY", user.apiKey()));
        requests.add(anybody.request("GET", target + "?user_id=00000000-0000-0000-0000-000000000000", ""));
        requests.add(anybody.request("GET", target + "?user_id=test_user", ""));
        requests.add(signed(user, target, nowMs, target).header("X-SIGNATURE", "0".repeat(64)));
        requests.add(signed(user, target, nowMs, target).header("Authorization", "Bearer nothing"));
        requests.add(signed(user, target, nowMs, target + "\n{}"));
        final Set<String> bodies = new HashSet<>();
        for (final HttpRequest.Builder request : requests) {
            final Response response = anybody.send(request);
            assertEquals(401, response.status(), response.body());
            bodies.add(response.body());
        }
        assertEquals(1, bodies.size(), bodies.toString());
    }

    private static HttpRequest.Builder signed(
        final RestClient user, final String target, final long timestampMs, final String signedTarget) throws Exception {
        return anybody.request("GET", target, "").header("X-API-KEY", user.apiKey())
            .header("X-TIMESTAMP", Long.toString(timestampMs)).header("X-SIGNATURE",
                RestClient.sign(user.apiSecret(), timestampMs + "\nGET\n" + signedTarget + "\n"));
    }

    @Test
    void shouldLogInWithPasswordAndRevokeKeys() throws Exception {
        final String name = "user" + System.nanoTime();
        final Map<String, String> credentials = Map.of("username", name, "password", "correct horse");
        final Response created = ok(anybody.post("/api/v1/users", credentials));
        refused(409, "USERNAME_TAKEN", anybody.post("/api/v1/users", credentials));
        refused(400, "BAD_PASSWORD", anybody.post("/api/v1/users", Map.of("username", "abc", "password", "short")));
        refused(401, "NOT_AUTHENTICATED", anybody.post("/api/v1/session", Map.of("username", name, "password", "wrong")));
        refused(403, "FRESH_LOGIN_NEEDED", anybody.newUser().post("/api/v1/keys", Map.of()));
        final RestClient session = anybody.withToken(ok(anybody.post("/api/v1/session", credentials)).text("token"));
        final Response key = ok(session.post("/api/v1/keys", Map.of()));
        final RestClient signing = anybody.signedBy(key.text("api_key"), key.text("api_secret"));
        ok(signing.get("/api/v1/orders"));
        refused(404, "UNKNOWN_KEY", session.delete("/api/v1/keys/" + anybody.newUser().apiKey()));
        ok(session.delete("/api/v1/keys/" + key.text("api_key")));
        refused(401, "NOT_AUTHENTICATED", signing.get("/api/v1/orders"));
        ok(anybody.signedBy(created.text("api_key"), created.text("api_secret")).get("/api/v1/orders"));
        ok(session.delete("/api/v1/session"));
        refused(401, "NOT_AUTHENTICATED", session.get("/api/v1/orders"));
    }

    @Test
    void shouldServeTheOriginalsFrontEndWithoutSignatures() throws Exception {
        final String market = market();
        final Response user = ok(anybody.post("/api/v1/users", Map.of()));
        assertEquals("Created User", user.text("status"));
        final String body = "{\"market\":\"" + market + "\",\"side\":\"BUY\",\"quantity\":0.5,\"price\":12.34,\"user_id\":\"" +
            user.text("user_id") + "\"}";
        ok(anybody.send(anybody.request("POST", "/api/v1/order", body).header("Origin", "http://localhost:5173")));
        final Response foreign =
            anybody.send(anybody.request("POST", "/api/v1/order", body).header("Origin", "https://evil.example"));
        refused(403, "FOREIGN_ORIGIN", foreign);
        assertEquals(1, ok(anybody.get("/api/v1/orders?user_id=" + user.text("user_id"))).json().size());
        assertTrue(ok(anybody.get("/")).body().contains("<title>Bourse</title>"));
    }

    @Test
    void shouldTellMarketsAssetsTimeAndHealth() throws Exception {
        market();
        final JsonNode markets = ok(anybody.get("/api/v1/markets")).json();
        assertEquals("0.01", markets.path(0).path("tick_size").asString());
        assertEquals("TRADING", markets.path(0).path("state").asString());
        assertEquals(2, ok(anybody.get("/api/v1/assets")).json().size());
        assertTrue(Math.abs(ok(anybody.get("/api/v1/time")).json().path("server_time").asLong() -
            System.currentTimeMillis()) < 10_000);
        TestExchange.await(() -> "fresh".equals(anybody.get("/api/v1/health").json().at("/persistence/status").asString()));
        TestExchange.await(() -> markets.size() == ok(anybody.get("/api/v1/tickers")).json().size());
        refused(400, "UNKNOWN_INTERVAL", anybody.get("/api/v1/klines?symbol=M1_QQQ&interval=7m"));
    }

    @Test
    void shouldHaltAMarket() throws Exception {
        final String market = market();
        final RestClient user = anybody.newUser();
        ok(exchange.operator().post("/api/v1/admin/markets/" + market + "/state", Map.of("state", "HALT")));
        refused(409, "INSTRUMENT_NOT_TRADING", order(user, market, "BUY", "1", "1"));
        refused(403, "OPERATOR_ONLY", user.post("/api/v1/admin/markets/" + market + "/state", Map.of("state", "TRADING")));
        refused(409, "DUPLICATE_SYMBOL", exchange.operator().post("/api/v1/admin/assets",
            Map.of("symbol", "AAA", "decimals", 6)));
    }

    @Test
    void shouldRebuildTheBookFromTheStream() throws Exception {
        final String market = market();
        final RestClient user = anybody.newUser();
        final RestClient other = anybody.newUser();
        ok(order(user, market, "BUY", "9", "1"));
        try (WebSocketClient socket = new WebSocketClient(exchange.port())) {
            final BookReader book = new BookReader();
            socket.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"depth." + market + "\",\"trade." + market +
                "\"],\"id\":\"a\"}");
            assertEquals("a", socket.awaitReply().path("id").asString());
            final JsonNode snapshot = ok(anybody.get("/api/v1/depth?symbol=" + market)).json();
            book.snapshot(snapshot);
            for (int i = 0; i < 20; i++) {
                ok(order(user, market, "BUY", "8." + (10 + i), "1"));
                ok(order(user, market, "SELL", "10." + (10 + i), "2"));
            }
            ok(order(other, market, "BUY", "10.14", "7"));
            ok(user.delete("/api/v1/orders?market=" + market));
            ok(order(user, market, "BUY", "5", "1"));
            final long last = awaitLastUpdateId(market, 5);
            while (book.lastUpdateId() < last) {
                book.update(socket.awaitStream("depth." + market));
            }
            assertEquals(BookReader.of(anybody.get("/api/v1/depth?symbol=" + market + "&limit=1000").json()), book.levels());
            assertNotNull(socket.awaitStream("trade." + market));
        }
    }

    @Test
    void shouldReadABookInPagesAndShowItsBestPrices() throws Exception {
        final String market = market();
        final RestClient user = anybody.newUser();
        for (final String price : List.of("2", "3", "4")) {
            ok(order(user, market, "SELL", "1" + price, "2"));
            ok(order(user, market, "BUY", price, "1"));
        }
        awaitLastUpdateId(market, 4);
        final String depth = "/api/v1/depth?limit=1&symbol=" + market;

        final JsonNode page = ok(anybody.get(depth + "&bids_below=4&asks_above=13")).json();

        assertEquals("[[\"3\",\"1\"]][[\"14\",\"2\"]]", page.path("bids").toString() + page.path("asks"));
        assertEquals(0, ok(anybody.get(depth + "&bids_below=2")).json().path("bids").size());
        refused(400, "INVALID_PRICE", anybody.get(depth + "&bids_below=2.001"));
        final Response ticker = ok(anybody.get("/api/v1/tickers?symbol=" + market));
        assertEquals(List.of("4", "1", "12", "2"),
            Stream.of("bidPrice", "bidQuantity", "askPrice", "askQuantity").map(ticker::text).toList());
    }

    private static long awaitLastUpdateId(final String market, final int bestBid) throws Exception {
        TestExchange.await(() -> anybody.get("/api/v1/depth?symbol=" + market).json().path("bids").path(0).path(0).asString()
            .equals(Integer.toString(bestBid)));
        return anybody.get("/api/v1/depth?symbol=" + market).json().path("lastUpdateId").asLong();
    }

    @Test
    void shouldReportToTheUserAlone() throws Exception {
        final String market = market();
        final RestClient user = anybody.newUser();
        try (WebSocketClient socket = new WebSocketClient(exchange.port())) {
            socket.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"user\"],\"id\":1}");
            assertEquals("NOT_AUTHENTICATED", socket.awaitReply().path("error").path("code").asString());
            final long nowMs = System.currentTimeMillis();
            socket.send("{\"method\":\"AUTH\",\"params\":{\"api_key\":\"" + user.apiKey() + "\",\"timestamp\":" + nowMs +
                ",\"signature\":\"" + RestClient.sign(user.apiSecret(), nowMs + "\nGET\n/ws\n") + "\"},\"id\":2}");
            assertTrue(socket.awaitReply().path("result").has("user_id"));
            socket.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"user\"],\"id\":3}");
            assertEquals(3, socket.awaitReply().path("id").asInt());
            ok(order(anybody.newUser(), market, "SELL", "3", "1"));
            // A second AUTH of the same user, such as for a new key, keeps the subscription.
            final long laterMs = System.currentTimeMillis();
            socket.send("{\"method\":\"AUTH\",\"params\":{\"api_key\":\"" + user.apiKey() + "\",\"timestamp\":" + laterMs +
                ",\"signature\":\"" + RestClient.sign(user.apiSecret(), laterMs + "\nGET\n/ws\n") + "\"},\"id\":4}");
            assertTrue(socket.awaitReply().path("result").has("user_id"));
            final String id = ok(order(user, market, "BUY", "3", "2")).text("order_id");
            ok(user.delete("/api/v1/order?order_id=" + id));
            final List<String> kinds = new ArrayList<>();
            while (!kinds.contains("CANCELLED")) {
                final JsonNode report = socket.awaitStream("user");
                kinds.add(report.path(report.path("e").asString().equals("order") ? "order_status" : "e").asString());
            }
            kinds.removeIf("balance"::equals);
            assertEquals(List.of("NEW", "fill", "CANCELLED"), kinds);
        }
    }

    @Test
    void shouldNotLetAStuckReaderDelayAnother() throws Exception {
        final String market = market();
        final RestClient user = anybody.newUser();
        final String subscribe = "{\"method\":\"SUBSCRIBE\",\"params\":[\"depth." + market + "\"],\"id\":1}";
        try (RawClient stuck = WebSocketClient.raw(exchange.port(), subscribe);
            WebSocketClient reader = new WebSocketClient(exchange.port())) {
            reader.send(subscribe);
            reader.awaitReply();
            for (int i = 0; i < 50; i++) {
                ok(order(user, market, "BUY", "1." + (10 + i), "1"));
                assertNotNull(reader.awaitStream("depth." + market));
            }
            assertTrue(stuck.socket().isConnected());
        }
    }

    @Test
    @Tag("gate")
    void shouldRefuseCommandsButServePublicDataWithoutALeader() throws Exception {
        final String market = market();
        final RestClient user = anybody.newUser();
        try (Gateway lonely = Gateway.launch(GatewayOptions.parse(exchange.gatewayOptions(
            "--gateway-id", "3", "--principal-key-file", exchange.keyFile("gw-3"),
            "--cluster-port-base", Integer.toString(FreePorts.clusterBlock(1)))))) {
            final RestClient client = TestExchange.client(lonely.port());
            ok(client.get("/api/v1/depth?symbol=" + market));
            final RestClient same = client.signedBy(user.apiKey(), user.apiSecret());
            // Each request waits seconds for a leader, so they wait together.
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                final Future<Response> command = threads.submit(() -> order(same, market, "BUY", "1", "1"));
                final Future<Response> query = threads.submit(() -> same.get("/api/v1/user/balances"));
                final Response health = client.get("/api/v1/health");
                assertEquals(503, health.status());
                assertEquals("no leader", health.text("cluster"));
                refused(503, "NO_LEADER", command.get());
                refused(503, "NO_LEADER", query.get());
            }
        }
    }

    @Test
    void shouldSubscribeAtAGatewayThatHasJustStarted() throws Exception {
        final String market = market();
        try (Gateway fresh = Gateway.launch(GatewayOptions.parse(exchange.gatewayOptions(
            "--gateway-id", "3", "--principal-key-file", exchange.keyFile("gw-3"),
            "--cluster-port-base", Integer.toString(FreePorts.clusterBlock(1)))));
            WebSocketClient client = new WebSocketClient(fresh.port())) {
            client.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"depth." + market + "\"],\"id\":1}");
            assertEquals("{\"result\":null,\"id\":1}", client.awaitReply().toString());
            client.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"trade." + market + "\",\"depth.NO_SUCH\"],\"id\":2}");
            // This gateway has never reached the cluster, so it cannot know that Redis has every market.
            assertEquals("MARKET_DATA_UNAVAILABLE", client.awaitReply().path("error").path("code").asString());
            client.send("{\"method\":\"LIST\",\"id\":3}");
            assertEquals("{\"result\":[\"depth." + market + "\"],\"id\":3}", client.awaitReply().toString());
        }
    }

    @Test
    @Tag("gate")
    void shouldTakeSignedOrdersWhilePostgresIsSilent() throws Exception {
        final String market = market();
        final RestClient user = anybody.newUser();
        ok(order(user, market, "BUY", "1", "1"));
        exchange.pausePostgres();
        try {
            final long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
            for (int count = 0; count <= 10 || System.nanoTime() - untilNs < 0; count++) {
                ok(order(user, market, "BUY", "1", "0.001"));
            }
        } finally {
            exchange.resumePostgres();
        }
        TestExchange.await(() -> user.get("/api/v1/orders?status=all").status() == 200);
    }

    @Test
    void shouldSayWhenItsWayToTheClusterIsGoneForGood(@TempDir final Path folder) throws Exception {
        final CountDownLatch lost = new CountDownLatch(1);
        final MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(folder.resolve("aeron").toString()).threadingMode(ThreadingMode.SHARED));
        final String[] options = exchange.gatewayOptions("--gateway-id", "3", "--principal-key-file",
            exchange.keyFile("gw-3"), "--aeron-dir", driver.aeronDirectoryName());
        try (Gateway gateway = Gateway.launch(GatewayOptions.parse(options), lost::countDown)) {
            final RestClient client = TestExchange.client(gateway.port());
            TestExchange.await(() -> client.get("/api/v1/health").status() == 200);
            assertEquals(1, lost.getCount());
            driver.close();
            assertTrue(lost.await(20, TimeUnit.SECONDS));
        }
        final CountDownLatch closed = new CountDownLatch(1);
        Gateway.launch(GatewayOptions.parse(exchange.gatewayOptions(
            "--gateway-id", "3", "--principal-key-file", exchange.keyFile("gw-3"))), closed::countDown).close();
        assertEquals(1, closed.getCount(), "an orderly end is no loss");
    }

    @Test
    void shouldRefuseTheCheapPasswordHashOfTheTestsInProduction() throws Exception {
        final GatewayOptions production = GatewayOptions.parse(exchange.gatewayOptions(
            "--gateway-id", "3", "--principal-key-file", exchange.keyFile("gw-3"), "--identity", "signed"));
        final String refusal = assertThrows(IllegalArgumentException.class, () -> Gateway.launchRole(production)).getMessage();
        assertTrue(refusal.contains("cheap-hash.txt"), refusal);
    }

    @Test
    void shouldSayWhatIsWrongWithTheOptions() {
        final ListeningPort.PortInUseException inUse = assertThrows(ListeningPort.PortInUseException.class, () ->
            Gateway.launch(GatewayOptions.parse(exchange.gatewayOptions(
                "--gateway-id", "2", "--principal-key-file", exchange.keyFile("gw-2"),
                "--http-port", Integer.toString(exchange.port())))));
        final IllegalArgumentException anothersKey = assertThrows(IllegalArgumentException.class, () ->
            Gateway.launch(GatewayOptions.parse(exchange.gatewayOptions("--gateway-id", "2"))));
        assertTrue(anothersKey.getMessage().contains("belongs to gw-1"), anothersKey.getMessage());
        assertTrue(inUse.getMessage().contains(Integer.toString(exchange.port())), inUse.getMessage());
        final IllegalArgumentException notLoopback = assertThrows(IllegalArgumentException.class, () ->
            Gateway.launch(GatewayOptions.parse(exchange.gatewayOptions("--http-host", "0.0.0.0"))));
        assertTrue(notLoopback.getMessage().contains("loopback"), notLoopback.getMessage());
        for (final String[] wrong : List.of(new String[]{"--nonsense", "1"}, new String[]{"--http-port", "70000"},
            new String[]{"--gateway-id", "0"}, new String[]{"--identity", "none"})) {
            assertTrue(assertThrows(IllegalArgumentException.class,
                () -> GatewayOptions.parse(exchange.gatewayOptions(wrong))).getMessage().contains(wrong[0].substring(2)));
        }
    }
}
