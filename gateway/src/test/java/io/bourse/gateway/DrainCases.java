package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.FixClient;
import io.bourse.gateway.testing.PolledClient;
import io.bourse.gateway.testing.RawClient;
import io.bourse.gateway.testing.RawFixClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.testing.FreePorts;
import io.bourse.trading.CancelOrderEncoder;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import static io.bourse.gateway.testing.BinaryClient.assertFields;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A gateway drains under the clients of each protocol, none of which has a grace period of its own. */
@Timeout(120)
abstract class DrainCases {
    private static final int DRAIN_SECONDS = 3;
    /** For what must happen without waiting for the time of the drain. It is longer than a test waits. */
    private static final int LONG_DRAIN_SECONDS = 100;
    private static final int PATIENCE_SECONDS = 30;
    private static final long PACE_NS = 100_000;
    private static final String FIX_ORDER = "55=DRAIN_DQ 54=1 40=2 44=9 38=1 18=Q 11=";
    private static final String SOCKET_ORDER = "'symbol':'DRAINDQ','side':'BUY','type':'LIMIT_MAKER','price':9,'quantity':1";
    private static final String TIME_REQUEST = "GET /api/v1/time HTTP/1.1\r\nHost: localhost\r\n";
    private static final AtomicLong TIMESTAMP_MS = new AtomicLong();

    private static TestExchange exchange;
    private static Gateway other;
    private static int instrumentId;

    private Gateway gateway;
    private RestClient user;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("DRAIN", "DQ");
        instrumentId = exchange.defineMarket("DRAIN", "DQ");
        other = exchange.gateway(3, "--binary-port", "0", "--fix-port", "0");
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    @BeforeEach
    void createUser() throws Exception {
        user = exchange.trader("DQ");
    }

    @AfterEach
    void closeGateway() {
        CloseHelper.close(gateway);
        // An order that waits for the end of a grace period would be cancelled in the middle of a later case.
        user.delete("/api/v1/orders").ok();
    }

    @Test
    void shouldWaitForTheLoadBalancerAlsoIfItWasIdle() throws Exception {
        launch(1);
        final long beginNs = System.nanoTime();
        awaitEnd(drain());
        assertTrue(secondsSince(beginNs) >= 1);
        assertThrows(ConnectException.class, () -> new RawClient(gateway.port()));
    }

    @Test
    void shouldSpareALoadBalancerNewConnectionsWhenThePortCloses() throws Exception {
        launch(DRAIN_SECONDS);
        final CompletableFuture<Void> drained = drain();
        Thread.sleep(TimeUnit.SECONDS.toMillis(1));
        int servedCount = 0;
        // A new connection may serve a request or two before it is told of the drain.
        while (servedCount < 5) {
            try (RawClient balancer = new RawClient(gateway.port())) {
                servedCount = 1;
                while (!isLast(balancer.send(TIME_REQUEST + "\r\n").response())) {
                    servedCount++;
                    LockSupport.parkNanos(100 * PACE_NS);
                }
            }
        }
        assertThrows(ConnectException.class, () -> new RawClient(gateway.port()));
        awaitEnd(drained);
    }

    @Test
    void shouldServeHttpUntilTheLoadBalancerHasNoticed() throws Exception {
        launch(DRAIN_SECONDS);
        try (RawClient keptAlive = new RawClient(gateway.port()); RawClient idle = new RawClient(gateway.port());
            RawClient slow = new RawClient(gateway.port())) {
            assertFalse(isLast(keptAlive.send(TIME_REQUEST + "\r\n").response()));
            final long beginNs = System.nanoTime();
            final CompletableFuture<Void> drained = drain();
            TestExchange.await(() -> TestExchange.client(gateway.port()).get("/api/v1/ready").status() == 503);
            assertEquals(503, TestExchange.client(gateway.port()).get("/api/v1/health").status());

            assertTrue(isLast(keptAlive.send(TIME_REQUEST + "\r\n").response()));
            assertTrue(keptAlive.isClosedByServer());
            slow.send(TIME_REQUEST);
            try (RawClient late = new RawClient(gateway.port())) {
                assertTrue(isLast(late.send(TIME_REQUEST + "\r\n").response()));
            }

            assertTrue(idle.isClosedByServer());
            assertTrue(secondsSince(beginNs) >= DRAIN_SECONDS);
            assertThrows(ConnectException.class, () -> new RawClient(gateway.port()));
            assertTrue(isLast(slow.send("\r\n").response()));
            awaitEnd(drained);
        }
    }

    @Test
    void shouldMoveTheJavaClientWithoutARefusalOrACancel() throws Exception {
        launch(DRAIN_SECONDS);
        try (PolledClient maker = new PolledClient(user, gateway.binaryPort(), other.binaryPort())) {
            maker.awaitResponses();
            maker.client.resetProtection().quoteSetId(1).windowNs(1_000_000_000).maxFills(100);
            maker.client.send();
            long sentCount = 1;
            quote(maker, sentCount++);
            maker.awaitResponses();
            final JsonNode orderId = orders().at("/0/order_id");

            final CompletableFuture<Void> drained = drain();
            while (!drained.isDone() || maker.disconnects.isEmpty()) {
                quote(maker, sentCount++);
                maker.await(() -> maker.client.unanswered() < 4);
            }
            awaitEnd(drained);
            gateway.close();
            maker.awaitResponses();
            assertEquals(1, maker.disconnects.size());
            assertEquals(sentCount, maker.executedCount());
            assertEquals(0, maker.refusedCount());
            assertEquals(1, orders().size());
            assertEquals(orderId, orders().at("/0/order_id"));
        }
    }

    @Test
    void shouldGiveBinaryClientsThatIgnoreTheRequestTheirTime() throws Exception {
        launch(DRAIN_SECONDS);
        try (BinaryClient moving = binarySession(1); BinaryClient vanishing = binarySession(2)) {
            final CompletableFuture<Void> drained = drain();
            assertFields("graceMs=3000", moving.await("MoveRequest"));
            assertThrows(ConnectException.class, () -> new BinaryClient(gateway.binaryPort()));
            place(moving, 2, 3);

            assertFields("code=GATEWAY_STOPS", moving.await("Logout"));
            assertFields("code=GATEWAY_STOPS", vanishing.await("Logout"));
            try (BinaryClient moved = new BinaryClient(other.binaryPort()).logOn(user, 1, 0)) {
                assertFields("lastRequest=2", moved.await("LogonAck"));
                assertEquals(List.of("1", "2", "3"), openOrders());
                awaitEnd(drained);
                assertEquals(List.of("1", "3"), openOrders());
            }
        }
    }

    @Test
    void shouldRespondToEveryBinaryRequestThatItHasAccepted() throws Exception {
        launch(1);
        try (BinaryClient client = binarySession(1)) {
            final CompletableFuture<Void> drained = drain();
            final CompletableFuture<Void> flow = CompletableFuture.runAsync(() -> cancelUntilClosed(client));
            long respondedRequest = 1;
            BinaryClient.Message message = client.read().orElseThrow();
            while (!"Logout".equals(message.name())) {
                respondedRequest = "RequestDone".equals(message.name()) ? message.number("request") : respondedRequest;
                message = client.read().orElseThrow();
            }
            assertTrue(respondedRequest > 1);
            try (BinaryClient moved = new BinaryClient(other.binaryPort()).logOn(user, 1, 0)) {
                assertEquals(respondedRequest, moved.await("LogonAck").number("lastRequest"));
                awaitEnd(drained);
            }
            awaitEnd(flow);
        }
    }

    @Test
    void shouldDrainAtTheFirstSigtermAndStopAtTheSecond() throws Exception {
        final int httpPort = FreePorts.tcp();
        final int binaryPort = FreePorts.tcp();
        final Process process = exchange.gatewayProcess("--gateway-id", "2", "--principal-key-file", exchange.keyFile("gw-2"),
            "--http-port", "" + httpPort, "--binary-port", "" + binaryPort, "--drain-seconds", "" + LONG_DRAIN_SECONDS)
            .redirectOutput(Redirect.DISCARD).start();
        try {
            TestExchange.await(() -> isReady(httpPort));
            try (BinaryClient client = new BinaryClient(binaryPort).logOn(user, 1, 0)) {
                client.await("LogonAck");
                process.destroy();
                client.await("MoveRequest");
                assertEquals(503, TestExchange.client(httpPort).get("/api/v1/ready").status());
                place(client, 1, 1);

                process.destroy();
                assertTrue(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS));
                assertEquals(143, process.exitValue());
            }
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void shouldCancelAtOnceForAClientThatDisconnectsByItself() throws Exception {
        launch(LONG_DRAIN_SECONDS);
        final CompletableFuture<Void> drained;
        try (BinaryClient client = binarySession(1)) {
            drained = drain();
            client.await("MoveRequest");
        }
        TestExchange.await(() -> openOrders().isEmpty());
        assertFalse(drained.isDone());
    }

    @Test
    void shouldLetAFixEngineMoveByItself(@TempDir final Path store) throws Exception {
        launch(2 * DRAIN_SECONDS);
        try (FixClient client = FixClient.withSecondGateway(gateway.fixPort(), other.fixPort(), user, store)) {
            client.send("D", FIX_ORDER + "kept");
            client.await("11=kept 150=0");
            awaitEnd(drain());
            gateway.close();
            assertEquals("GATEWAY_STOPS: log on at another gateway within 6 seconds to keep your orders", client.logoutText());
            client.send("D", FIX_ORDER + "later");
            client.await("11=later 150=0");
            assertEquals(List.of("kept", "later"), openOrders());
        }
    }

    @Test
    void shouldCancelForAFixClientOnlyAfterItsTime() throws Exception {
        launch(DRAIN_SECONDS);
        final CompletableFuture<Void> drained;
        final long loggedOutNs;
        try (RawFixClient client = new RawFixClient(gateway.fixPort(), user, 1)) {
            client.logOn("");
            client.send("D", FIX_ORDER + "left");
            client.await("11=left 150=0");
            drained = drain();
            client.await("35=5");
            loggedOutNs = System.nanoTime();
            client.send("D", FIX_ORDER + "ignored");
        }
        assertEquals(List.of("left"), openOrders());
        awaitEnd(drained);
        assertTrue(secondsSince(loggedOutNs) >= DRAIN_SECONDS);
        assertEquals(List.of(), openOrders());
    }

    @Test
    void shouldRespondOnAWebSocketAndKeepItsOrdersForTheMove() throws Exception {
        launch(DRAIN_SECONDS);
        try (WebSocketClient socket = socketSession(gateway.port());
            WebSocketClient stream = new WebSocketClient(gateway.port())) {
            final CompletableFuture<Void> drained = drain();
            assertEquals("serverShutdown", socket.awaitReply().at("/event/e").asString());
            IntStream.range(0, 5).forEach(i -> socket.send(message("order.place", SOCKET_ORDER)));
            assertEquals(1001, socket.awaitClose());
            assertEquals(1001, stream.awaitClose());
            for (int i = 0; i < 5; i++) {
                assertEquals(200, socket.awaitReply().path("status").asInt());
            }
            try (WebSocketClient moved = socketSession(other.port())) {
                awaitEnd(drained);
                gateway.close();
                succeed(moved, "order.place", SOCKET_ORDER);
                assertEquals(6, openOrders().size());
            }
        }
    }

    private void launch(final int drainSeconds) throws Exception {
        gateway = exchange.launchGateway(2, "--binary-port", "0", "--fix-port", "0", "--drain-seconds", "" + drainSeconds);
        TestExchange.await(() -> isReady(gateway.port()));
    }

    private static boolean isReady(final int port) throws IOException {
        try (RawClient client = new RawClient(port)) {
            return client.send("GET /api/v1/ready HTTP/1.1\r\nHost: localhost\r\n\r\n").response().status() == 200;
        } catch (final ConnectException starting) {
            return false;
        }
    }

    private CompletableFuture<Void> drain() {
        return CompletableFuture.runAsync(gateway::drain, Thread.ofVirtual()::start);
    }

    private static void awaitEnd(final CompletableFuture<Void> drained) throws Exception {
        drained.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private static long secondsSince(final long beginNs) {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beginNs);
    }

    /** Whether a successful response ends its connection. */
    private static boolean isLast(final RawClient.Response response) {
        assertEquals(200, response.status());
        return response.head().toLowerCase(Locale.ROOT).contains("connection: close");
    }

    private JsonNode orders() {
        return ok(user.get("/api/v1/orders")).json();
    }

    private List<String> openOrders() {
        return orders().findValuesAsString("client_order_id").stream().sorted().toList();
    }

    private static void quote(final PolledClient maker, final long number) {
        maker.client.massQuote().quoteSetId(1).quotesCount(1).next()
            .instrumentId(instrumentId).bidPrice(900 + number % 2).bidQuantity(1_000);
        assertTrue(maker.client.send() > 0);
    }

    /** A session with one order, which has the number of the session. */
    private BinaryClient binarySession(final int sessionId) throws Exception {
        final BinaryClient client = new BinaryClient(gateway.binaryPort()).logOn(user, sessionId, 0);
        client.await("LogonAck");
        place(client, 1, sessionId);
        return client;
    }

    private static void place(final BinaryClient client, final long request, final long clientOrderId) throws Exception {
        client.send(new NewOrderEncoder(), order -> order.request(request).clientOrderId(clientOrderId).instrumentId(instrumentId)
            .side(Side.BUY).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC).price(900).quantity(1_000)
            .cancelOnDisconnect((short) 1));
        assertFields("code=0", client.await(
            done -> "RequestDone".equals(done.name()) && done.number("clientOrderId") == clientOrderId, "its RequestDone"));
    }

    /** Keeps requests under way all the time, until the gateway has closed the connection. */
    private static void cancelUntilClosed(final BinaryClient client) {
        final AtomicLong request = new AtomicLong(1);
        assertThrows(IOException.class, () -> {
            while (true) {
                client.send(new CancelOrderEncoder(), cancel -> cancel.request(request.incrementAndGet()).clientOrderId(9));
                LockSupport.parkNanos(PACE_NS);
            }
        });
    }

    private WebSocketClient socketSession(final int port) throws Exception {
        final WebSocketClient socket = new WebSocketClient(port, "/ws-api/v3");
        final long nowMs = TIMESTAMP_MS.updateAndGet(last -> Math.max(last + 1, System.currentTimeMillis()));
        succeed(socket, "session.logon", "'apiKey':'" + user.apiKey() + "','timestamp':" + nowMs + ",'signature':'" +
            RestClient.sign(user.apiSecret(), "apiKey=" + user.apiKey() + "&timestamp=" + nowMs) + "'");
        succeed(socket, "session.cancelOnDisconnect", "");
        return socket;
    }

    private static void succeed(final WebSocketClient socket, final String method, final String params) throws Exception {
        socket.send(message(method, params));
        final JsonNode reply = socket.awaitReply();
        assertEquals(200, reply.path("status").asInt(), reply::toString);
    }

    private static String message(final String method, final String params) {
        return ("{'id':1,'method':'" + method + "','params':{" + params + "}}").replace('\'', '"');
    }
}
