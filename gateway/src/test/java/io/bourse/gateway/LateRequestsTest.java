package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.PolledClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.trading.AmendOrderEncoder;
import io.bourse.trading.CancelOrderBatchEncoder;
import io.bourse.trading.CancelOrderEncoder;
import io.bourse.trading.CancelOrderListEncoder;
import io.bourse.trading.MassCancelEncoder;
import io.bourse.trading.MassQuoteEncoder;
import io.bourse.trading.NewOrderBatchEncoder;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.NewOrderListEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.ReplaceOrderEncoder;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.ResetProtectionEncoder;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import static io.bourse.gateway.testing.BinaryClient.assertFields;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The members reject a request that reaches the log after its deadline. */
@Timeout(120)
@Tag("gate")
class LateRequestsTest {
    private static final String ORDER = "'market':'D_Q','side':'BUY','price':'10','quantity':'1'";
    private static final String FORM = "symbol=DQ&side=BUY&type=LIMIT&timeInForce=GTC&price=10&quantity=1";

    private static TestExchange exchange;
    private static Gateway gateway;
    private static String url;

    private RestClient user;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        exchange.defineAssets("D", "Q");
        exchange.defineMarket("D", "Q");
        gateway = exchange.gateway(2, "--binary-port", "0");
        url = "http://localhost:" + gateway.port();
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @BeforeEach
    void restAnOrder() throws Exception {
        user = exchange.trader("D", "Q").at(url);
        ok(send("POST", "order", ORDER + ",'client_order_id':'1','deadline':" + (System.currentTimeMillis() + 60_000)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        POST   | order             | ORDER
        PUT    | order             | 'client_order_id':'1','quantity':'2'
        PUT    | orders            | 'orders':[{'client_order_id':'1','quantity':'2'}]
        POST   | order/replace     | 'client_order_id':'1','price':'9','quantity':'2'
        POST   | order/list        | 'market':'D_Q','list_type':'OTO','orders':[{SIDE},{SIDE}]
        POST   | orders            | 'market':'D_Q','orders':[{SIDE},{SIDE}]
        POST   | quotes/protection | 'quote_set':1,'window_ms':1000
        POST   | quotes            | 'quotes':[{'market':'D_Q','bid_price':'9','bid_quantity':'1'}]
        DELETE | order             | 'client_order_id':'1'
        POST   | orders/cancel     | 'orders':[{'client_order_id':'1'}]
        POST   | user/transfer     | 'to_user_id':'OTHER','asset':'Q','quantity':'1','idempotency_key':'k'
        POST   | user/withdraw     | 'asset':'Q','quantity':'1','idempotency_key':'k'
        """)
    void shouldRejectALateRestRequestAndChangeNothing(final String method, final String path, final String fields)
        throws Exception {
        final List<JsonNode> before = ordersAndBalances();
        final String body = fields.replace("ORDER", ORDER).replace("SIDE", "'side':'BUY','price':'9','quantity':'1'")
            .replace("OTHER", exchange.trader().userId());

        final Response response = send(method, path, body + ",'deadline':" + (System.currentTimeMillis() - 1));

        assertEquals(List.of("DEADLINE_EXCEEDED"), response.json().findValuesAsString("code").stream().distinct().toList());
        assertEquals(before, ordersAndBalances());
    }

    @Test
    void shouldRejectADeadlineThatIsNoTimeInMilliseconds() {
        for (final long deadline : new long[] {0, System.currentTimeMillis() * 1_000}) {
            assertEquals("OUT_OF_RANGE", send("POST", "order", ORDER + ",'deadline':" + deadline).refused(400).text("code"));
        }
    }

    /** A connection that has logged on has no check in the gateway, so only the members can reject these messages. */
    @Test
    void shouldDeriveTheDeadlineOfAMessageFromItsWindowButNotDropACancel() throws Exception {
        try (WebSocketClient socket = new WebSocketClient(gateway.port(), "/ws-api/v3")) {
            final long nowMs = System.currentTimeMillis();
            final String signature = RestClient.sign(user.apiSecret(), "apiKey=" + user.apiKey() + "&timestamp=" + nowMs);
            final String logon = "'apiKey':'" + user.apiKey() + "','timestamp':" + nowMs + ",'signature':'" + signature + "'";
            assertEquals(200, call(socket, "session.logon", logon).path("status").asInt());
            final String late = "'symbol':'DQ','recvWindow':2000,'timestamp':" + (nowMs - 2_001) + ",";

            assertEquals(-1021, call(socket, "order.place", late + "'side':'BUY','type':'LIMIT_MAKER','price':9,'quantity':1")
                .at("/error/code").asInt());
            assertTrue(call(socket, "order.status", late + "'origClientOrderId':'none'").path("asOf").asLong() >= nowMs);
            assertEquals("CANCELED",
                call(socket, "order.cancel", late + "'origClientOrderId':'1'").at("/result/status").asString());
        }
    }

    @Test
    void shouldUseUpTheNumberOfALateBinaryRequestAndReportItsRejection() throws Exception {
        final List<JsonNode> before = ordersAndBalances();
        try (BinaryClient client = new BinaryClient(gateway.binaryPort()).logOn(user, 1, 0)) {
            client.await("LogonAck");
            client.send(new NewOrderEncoder(), order -> order.request(1).clientOrderId(7).deadlineNs(1));
            assertFields("request=1 code=75 clientOrderId=7 status=REJECTED", client.await("RequestDone"));
            client.send(new CancelOrderEncoder(), cancel -> cancel.request(2).clientOrderId(1).deadlineNs(1));
            client.send(new AmendOrderEncoder(), amend -> amend.request(3).deadlineNs(1));
            client.send(new ReplaceOrderEncoder(), replace -> replace.request(4).deadlineNs(1));
            client.send(new MassCancelEncoder(), cancel -> cancel.request(5).deadlineNs(1));
            client.send(new MassQuoteEncoder(), quote -> quote.request(6).deadlineNs(1).quotesCount(1).next());
            client.send(new ResetProtectionEncoder(), reset -> reset.request(7).deadlineNs(1));
            client.send(new NewOrderListEncoder(), list -> list.request(8).deadlineNs(1).ordersCount(2).next().next());
            client.send(new CancelOrderListEncoder(), cancel -> cancel.request(9).deadlineNs(1));
            client.send(new NewOrderBatchEncoder(), batch -> batch.request(10).deadlineNs(1).ordersCount(2).next().next());
            client.send(new CancelOrderBatchEncoder(), batch -> batch.request(12).deadlineNs(1).cancelsCount(2).next().next());
            for (int request = 2; request <= 13; request++) {
                assertFields("request=" + request + " code=75", client.await("RequestDone"));
            }
            assertEquals(before, ordersAndBalances());

            final long inAMinuteNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + 60_000);
            client.send(new NewOrderEncoder(), order -> order.request(14).deadlineNs(inAMinuteNs).instrumentId(1).side(Side.BUY)
                .orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC).price(900).quantity(1));
            assertFields("request=14 code=0 status=NEW", client.await("RequestDone"));
        }
    }

    /** The client is not polled for a while, so its requests reach the gateway as late as after a lost connection. */
    @Test
    void shouldGiveOrdersOfTheJavaClientItsDefaultDeadlineButNotCancels() throws Exception {
        final List<Integer> codes = new ArrayList<>();
        final TradingClientConfiguration configuration = new TradingClientConfiguration(
            List.of("127.0.0.1:" + gateway.binaryPort()), user.apiKey(), user.apiSecret(), 1, 0).withRequestTimeoutMs(20);
        try (PolledClient polled = new PolledClient(configuration) {
            @Override
            public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
                codes.add(report.code());
            }
        }) {
            polled.awaitResponses();
            final TradingClient client = polled.client;
            client.resetProtection().quoteSetId(1).windowNs(1_000).deadlineNs(Long.MAX_VALUE);
            client.send();
            polled.sendOrder();
            client.massQuote().quoteSetId(1).quotesCount(1).next().instrumentId(1).bidPrice(900).bidQuantity(1);
            client.send();
            client.massQuote().quoteSetId(1).quotesCount(1).next().instrumentId(1);
            client.send();
            client.cancelOrder().clientOrderId(1);
            client.send();
            final long lateMs = System.currentTimeMillis() + 2L * configuration.requestTimeoutMs();
            TestExchange.await(() -> System.currentTimeMillis() > lateMs);
            polled.awaitResponses();
        }
        assertEquals(List.of(0, TradingClient.DEADLINE_EXCEEDED, TradingClient.DEADLINE_EXCEEDED, 0, 0), codes);
    }

    /** The gateway still takes the member for its leader, sends the commands into the void, and sends them again later. */
    @Test
    void shouldNeverExecuteARequestAfterItsOutcomeWasCalledUnknown() throws Exception {
        final Response order;
        final Response form;
        final long formTimestampMs;
        exchange.stopMember();
        try {
            formTimestampMs = System.currentTimeMillis();
            final CompletableFuture<Response> compatible = inBackground(
                () -> signedForm("POST", FORM + "&newClientOrderId=form&recvWindow=2000&timestamp=" + formTimestampMs));
            final CompletableFuture<Response> cancel = inBackground(() -> send("DELETE", "order", "'client_order_id':'1'"));
            order = send("POST", "order", ORDER + ",'client_order_id':'lost'");
            form = compatible.join();
            assertEquals("OUTCOME_UNKNOWN", cancel.join().text("code"));
        } finally {
            exchange.startMember();
        }
        assertEquals("OUTCOME_UNKNOWN", order.text("code"));
        assertEquals("-1007", form.text("code"));
        assertEquals(Long.toString(formTimestampMs + 2_000), form.header("X-Deadline"));

        TestExchange.await(() -> user.get("/api/v1/orders").isOk());
        assertEquals(0, ok(user.get("/api/v1/orders")).json().size(), "only the cancel is executed");
        final RestClient elsewhere = user.at("http://localhost:" + exchange.port());
        TestExchange.await(() -> elsewhere.get("/api/v1/order?client_order_id=lost").status() != 503);
        final Response lookup = elsewhere.get("/api/v1/order?client_order_id=lost").refused(404);
        assertTrue(lookup.json().path("as_of").asLong() > order.json().required("deadline").asLong(), lookup.body());
        final Response formLookup = signedForm("GET", "symbol=DQ&origClientOrderId=form&timestamp=" + System.currentTimeMillis());
        assertEquals("-2013", formLookup.text("code"));
        assertTrue(Long.parseLong(formLookup.header("X-As-Of")) > formTimestampMs + 2_000);
    }

    private static CompletableFuture<Response> inBackground(final Supplier<Response> request) {
        return CompletableFuture.supplyAsync(request, Thread::startVirtualThread);
    }

    private List<JsonNode> ordersAndBalances() {
        return List.of(ok(user.get("/api/v1/orders")).json(), ok(user.get("/api/v1/user/balances")).json());
    }

    private Response send(final String method, final String path, final String fields) {
        return user.send(method, "/api/v1/" + path, ("{" + fields + "}").replace('\'', '"'));
    }

    private Response signedForm(final String method, final String query) {
        final String target = "/api/v3/order?" + query + "&signature=" + RestClient.sign(user.apiSecret(), query);
        return RestClient.anonymous(url).sendWith(method, target, "", Map.of("X-MBX-APIKEY", user.apiKey()));
    }

    private static JsonNode call(final WebSocketClient socket, final String method, final String params) throws Exception {
        socket.send(("{'id':1,'method':'" + method + "','params':{" + params + "}}").replace('\'', '"'));
        return socket.awaitReply();
    }
}
