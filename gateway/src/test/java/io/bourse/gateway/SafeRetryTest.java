package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.testing.FixClient;
import io.bourse.gateway.testing.TestExchange;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two gateways with {@code --client-order-ids once}. Each test has a market of its own, with an offer of 5 at 100. */
@Tag("gate")
final class SafeRetryTest {
    /** Defined before the gateways start, which take up to a second to learn of a later market. */
    private static final int EARLY_MARKETS = 30;
    private static final AtomicLong TIMESTAMP_MS = new AtomicLong();
    private static final String BUY = "'side':'BUY','price':'100','quantity':'1','client_order_id':'a'";
    private static TestExchange exchange;
    private static String first;
    private static String second;
    private static int marketCount;

    private String base;
    private RestClient seller;
    private RestClient buyer;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        exchange.defineAssets("Q");
        for (int i = 1; i <= EARLY_MARKETS; i++) {
            defineMarket("B" + i);
        }
        first = "http://localhost:" + exchange.gateway(2, "--client-order-ids", "once").port();
        second = "http://localhost:" + exchange.gateway(3, "--client-order-ids", "once").port();
    }

    private static void defineMarket(final String base) throws Exception {
        exchange.defineAssets(base);
        exchange.defineMarket(base, "Q");
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @BeforeEach
    void offer() throws Exception {
        base = "B" + ++marketCount;
        if (marketCount > EARLY_MARKETS) {
            defineMarket(base);
        }
        seller = exchange.trader(base, "Q");
        buyer = exchange.trader(base, "Q").at(first);
        ok(post(seller, "order", "'side':'SELL','price':'100','quantity':'5'"));
        for (final String url : List.of(first, second)) {
            TestExchange.await(() -> buyer.at(url).get("/api/v1/depth?symbol=" + base + "_Q").isOk());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "'price':'100','quantity':'1'", "'price':'100','quantity':'7'", "'price':'99','quantity':'1'",
        "'price':'100','quantity':'7','time_in_force':'IOC'", "'price':'100','quantity':'7','time_in_force':'FOK'",
        "'type':'MARKET','quantity':'2'", "'type':'MARKET','quantity':'7'", "'type':'MARKET','quote_quantity':'250'",
        "'type':'MARKET','quote_quantity':'900'", "'type':'STOP_LOSS','stop_price':'120','quantity':'1'",
        "'type':'LIMIT_MAKER','pricing':'SLIDE','price':'101','quantity':'1'",
        "'price':'100','quantity':'9','display_quantity':'1'"})
    void shouldRepeatTheFirstAnswerBeforeAndAfterTheEndOfAnOrder(final String terms) {
        final String order = "'side':'BUY','client_order_id':'a'," + terms;
        final JsonNode response = withoutFills(post(buyer, "order", order));
        assertEquals(response, ok(post(buyer.at(second), "order", order)).json());
        ok(post(seller, "order", "'side':'SELL','price':'99','quantity':'0.5'"));
        ok(buyer.delete("/api/v1/orders"));
        assertEquals(response, ok(post(buyer, "order", order)).json());
        assertEquals(1, orderCount());
    }

    @Test
    void shouldNeverCallAnArchivedOrderUnknown(@TempDir final Path store) throws Exception {
        final String order = "'side':'BUY','price':'1','quantity':'100','time_in_force':'IOC','client_order_id':'gone'";
        final String orderId = ok(post(buyer, "order", order)).text("order_id");
        ok(buyer.get("/api/v1/order?client_order_id=gone"));

        // The command would keep the order for a day.
        exchange.changeRows("do $$ begin perform from consumer_checkpoint for update;" +
            " perform claim_open_blocks(gen_random_uuid()); perform archive_choose_unfilled(" + Long.MAX_VALUE + ");" +
            " perform archive_order_keys(); perform archive_unfilled(); end $$");

        assertEquals(410, buyer.get("/api/v1/order?client_order_id=gone").status());
        assertEquals(410, buyer.get("/api/v1/order?order_id=" + orderId).status());
        assertEquals(404, buyer.get("/api/v1/order?client_order_id=never").status());
        assertEquals(404, seller.get("/api/v1/order?order_id=" + orderId).status());
        assertEquals(410, post(buyer, "order", order).status());
        final String query = "symbol=" + base + "Q&origClientOrderId=gone&timestamp=" + System.currentTimeMillis();
        assertEquals(-2026, buyer.send(buyer.request("GET", "/api/v3/order?" + query + "&signature=" +
            RestClient.sign(buyer.apiSecret(), query), "").header("X-MBX-APIKEY", buyer.apiKey())).json().path("code").asInt());
        final int fixPort = exchange.gateway(9, "--fix-port", "0", "--event-loops", "4").fixPort();
        try (FixClient fix = new FixClient(fixPort, buyer, 7, store, FixClient.noReports())) {
            fix.send("H", "11=gone 54=1 55=" + base + "_Q");
            assertTrue(FixClient.text(fix.await("372=H 379=gone"), 58).contains("ORDER_ARCHIVED"));
        }
    }

    @Test
    void shouldRepeatTheFirstAnswerOfAmendedAndPreventedOrders() {
        final String resting = "'side':'BUY','price':'90','quantity':'2','client_order_id':'a'";
        final JsonNode response = withoutFills(post(buyer, "order", resting));
        ok(buyer.send("PUT", "/api/v1/order", json("'client_order_id':'a','price':'100','quantity':'6'")));
        assertEquals(response, ok(post(buyer, "order", resting)).json());
        for (final String mode : List.of("EXPIRE_TAKER", "DECREMENT")) {
            final String own =
                "'side':'SELL','price':'100','quantity':'3','stp_mode':'%s','client_order_id':'%<s'".formatted(mode);
            assertEquals(withoutFills(post(buyer, "order", own)), ok(post(buyer, "order", own)).json());
        }
        assertEquals(3, orderCount());
    }

    @Test
    void shouldEnterOneOrderForConcurrentRequestsAtTwoGateways() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            final List<Future<JsonNode>> responses = threads.invokeAll(IntStream.range(0, 8).<Callable<JsonNode>>mapToObj(i ->
                () -> withoutFills(post(buyer.at(i % 2 == 0 ? first : second), "order", BUY + " ".repeat(i)))).toList());
            for (final Future<JsonNode> response : responses) {
                assertEquals(responses.getFirst().get(), response.get());
            }
        }
        assertEquals(1, orderCount());
    }

    @Test
    void shouldRefuseOtherContentAndNotUseUpTheIdOfARefusedOrder() {
        post(buyer, "order", BUY.replace("'1'", "'99999'")).refused(422);
        assertEquals("FILLED", ok(post(buyer, "order", BUY)).text("order_status"));
        for (final String other : List.of(BUY.replace("'1'", "'2'"), BUY.replace("100", "101"), BUY.replace("BUY", "SELL"))) {
            assertEquals("DUPLICATE_CLIENT_ORDER_ID", post(buyer, "order", other).refused(409).text("code"));
        }
        assertEquals(1, orderCount());
        assertEquals("FILLED", ok(post(seller.at(first), "order", BUY)).text("order_status"), "ids belong to an account");
    }

    @Test
    void shouldEnterTheOrdersOfABatchOnce() {
        final String batch = "'orders':[{" + BUY + "},{" + BUY + "},{" + BUY.replace("'a'", "'b'") + "}]";
        final List<String> ids = ok(post(buyer, "orders", batch)).json().findValuesAsString("order_id");
        assertEquals(ids.get(0), ids.get(1));
        assertEquals(ids, ok(post(buyer.at(second), "orders", batch)).json().findValuesAsString("order_id"));
        assertEquals(2, orderCount());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void shouldReplaceOnce(final String newId) {
        final String original = ok(post(buyer, "order", BUY.replace("100", "90"))).text("order_id");
        final String replace = "'order_id':" + original + ",'price':'100','quantity':'1','new_client_order_id':'" + newId + "'";
        assertEquals(withoutFills(post(buyer, "order/replace", replace)), ok(post(buyer, "order/replace", replace)).json());
        final String another = ok(post(buyer, "order", "'side':'BUY','price':'90','quantity':'1'")).text("order_id");
        post(buyer, "order/replace", replace.replace(":" + original + ",", ":" + another + ",")).refused(409);
        assertEquals(3, orderCount());
    }

    @ParameterizedTest
    @ValueSource(strings = {"'client_list_id':'l','orders':[{", "'orders':[{'client_order_id':'a',"})
    void shouldEnterAListOnce(final String ids) {
        final String list = "'list_type':'OTO'," + ids +
            "'side':'BUY','price':'100','quantity':'1'},{'side':'SELL','price':'120','quantity':'1'}]";
        final JsonNode response = ok(post(buyer, "order/list", list)).json();
        ok(buyer.delete("/api/v1/orders"));
        assertEquals(response, ok(post(buyer.at(second), "order/list", list)).json());
        post(buyer, "order/list", list.replace("120", "121")).refused(409);
        assertEquals(2, orderCount());
    }

    @Test
    void shouldEnterOrdersAndListsOfTheCompatibleApiOnce() {
        final String order = "side=BUY&type=MARKET&quantity=1&newClientOrderId=a";
        final JsonNode response = withoutFills(compatible("order", order));
        assertEquals(response, ok(compatible("order", order)).json());
        final Response replaced =
            compatible("order/cancelReplace", order + "&cancelReplaceMode=ALLOW_FAILURE&cancelOrigClientOrderId=gone");
        assertEquals(response, replaced.json().at("/data/newOrderResponse"));
        assertEquals(-2010, compatible("order", order.replace("quantity=1", "quantity=2")).json().path("code").asInt());
        final String list = "listClientOrderId=l&newOrderRespType=RESULT&workingType=LIMIT&workingSide=BUY&workingPrice=100" +
            "&workingQuantity=1&pendingType=LIMIT&pendingSide=SELL&pendingPrice=120&pendingQuantity=1";
        assertEquals(ok(compatible("orderList/oto", list)).json(), ok(compatible("orderList/oto", list)).json());
        assertEquals(3, orderCount());
    }

    @Test
    void shouldReuseAnIdWithoutTheOptionAndRefuseOtherValuesOfIt() {
        final RestClient reusing = buyer.at("http://localhost:" + exchange.port());
        assertNotEquals(ok(post(reusing, "order", BUY)).text("order_id"),
            ok(post(reusing, "order", BUY.replace("'1'", "'2'"))).text("order_id"));
        assertEquals("--client-order-ids must be reuse or once, not twice", assertThrows(IllegalArgumentException.class,
            () -> GatewayOptions.parse(exchange.gatewayOptions("--client-order-ids", "twice"))).getMessage());
    }

    /** Signs with a timestamp that no other request has, because the exchange accepts a signature once. */
    private Response post(final RestClient client, final String path, final String fields) {
        final String target = "/api/v1/" + path;
        final String body = json(fields);
        return client.sendWith("POST", target, body, client.signatureHeaders("POST", target, body, timestampMs()));
    }

    private Response compatible(final String path, final String parameters) {
        final String query = "symbol=" + base + "Q&" + parameters + "&timestamp=" + timestampMs();
        return RestClient.anonymous(first).sendWith("POST", "/api/v3/" + path + "?" + query + "&signature=" +
            RestClient.sign(buyer.apiSecret(), query), "", Map.of("X-MBX-APIKEY", buyer.apiKey()));
    }

    private static long timestampMs() {
        return TIMESTAMP_MS.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis()));
    }

    private String json(final String fields) {
        return ("{'market':'" + base + "_Q'," + fields + "}").replace('\'', '"');
    }

    private int orderCount() {
        return ok(buyer.get("/api/v1/orders?status=all")).json().size();
    }

    private static JsonNode withoutFills(final Response response) {
        final ObjectNode json = ok(response).json().asObject().deepCopy();
        json.putArray("fills");
        return json;
    }
}
