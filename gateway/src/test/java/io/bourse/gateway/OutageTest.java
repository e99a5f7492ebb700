package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.FixClient;
import io.bourse.gateway.testing.TestExchange;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import quickfix.field.Text;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What clients are told while the cluster or its consumers are down, and afterwards. */
@Timeout(120)
@Tag("protocols")
class OutageTest {
    private static TestExchange exchange;
    private static Gateway gateway;
    private static RestClient anybody;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        exchange.defineAssets("OUT", "QUO");
        exchange.defineMarket("OUT", "QUO");
        gateway = exchange.gateway(2, "--fix-port", "0", "--identity", "signed", "--address-delay", "0");
        anybody = TestExchange.client(exchange.port());
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @BeforeEach
    void awaitHealth() throws Exception {
        for (final int port : List.of(exchange.port(), gateway.port())) {
            TestExchange.await(() -> TestExchange.client(port).get("/api/v1/health").status() == 200);
        }
    }

    @Test
    @Tag("gate")
    void shouldNotServeStaleDataAsFresh() throws Exception {
        final List<String> paths = List.of("/api/v1/depth?symbol=OUT_QUO", "/api/v1/tickers", "/api/v1/trades?symbol=OUT_QUO",
            "/api/v1/klines?symbol=OUT_QUO&interval=1m", "/api/v3/depth?symbol=OUTQUO", "/api/v3/avgPrice?symbol=OUTQUO",
            "/api/v3/ticker/price?symbol=OUTQUO", "/api/v3/klines?symbol=OUTQUO&interval=1m");
        exchange.trade("OUT", "QUO", "5");
        exchange.stopConsumers();
        try {
            exchange.trade("OUT", "QUO", "5.1");
            for (final String path : paths) {
                TestExchange.await(() -> anybody.get(path).status() == 503);
            }
            // Bars from before the outage are final.
            ok(anybody.get("/api/v3/klines?symbol=OUTQUO&interval=1m&endTime=1000"));
        } finally {
            exchange.startConsumers();
        }
        for (final String path : paths) {
            TestExchange.await(() -> anybody.get(path).status() == 200);
        }
    }

    /** The order expires in the gateway, which then logs the client out and forgets its requests. */
    @Test
    void shouldAnswerEveryFixOrderThatWaitedForALeader(@TempDir final Path store) throws Exception {
        final RestClient user = exchange.trader("OUT", "QUO");
        final String order = " 55=OUT_QUO 54=1 38=1 40=2 44=1 59=1";
        try (FixClient desk = new FixClient(gateway.fixPort(), user, 7, store, FixClient.noReports())) {
            desk.send("D", "11=before" + order);
            desk.await("150=0 11=before");
            exchange.stopMember();
            try {
                awaitNoLeader();
                desk.send("D", "11=late" + order);
                TestExchange.await(() -> desk.logoutText().startsWith("NO_LEADER"));
            } finally {
                exchange.startMember();
            }
            assertTrue(FixClient.text(desk.await("35=j 372=D"), Text.FIELD).startsWith("NOT_EXECUTED"));
            desk.send("D", "11=after" + order);
            desk.await("150=0 11=after");
        }
        assertEquals(List.of("after", "before"),
            ok(user.get("/api/v1/orders")).json().findValuesAsString("client_order_id").stream().sorted().toList());
    }

    @Test
    void shouldNotCountAWithdrawalThatWasNeverSent() throws Exception {
        final Map<String, String> logIn = Map.of("username", "payee", "password", "correct horse");
        final RestClient signed = TestExchange.client(gateway.port());
        final String userId = ok(signed.post("/api/v1/users", logIn)).text("user_id");
        final RestClient session = signed.withToken(ok(signed.post("/api/v1/session", logIn)).text("token"));
        final String path = "/api/v1/user/withdraw?asset=QUO&quantity=10&address_id=" +
            ok(session.post("/api/v1/user/addresses", Map.of("asset", "QUO", "address", "mine"))).text("address_id");
        ok(exchange.operator().post("/api/v1/admin/assets/QUO/withdrawal-limit", Map.of("per_day", "10")));
        ok(exchange.operator().post("/api/v1/admin/users/" + userId + "/deposit",
            Map.of("asset", "QUO", "quantity", "100", "reference", "first")));
        exchange.stopMember();
        try {
            awaitNoLeader();
            assertEquals("NO_LEADER", session.post(path, Map.of("idempotency_key", "first")).text("code"));
        } finally {
            exchange.startMember();
        }
        awaitHealth();

        ok(session.post(path, Map.of("idempotency_key", "second")));
        assertEquals("DAILY_LIMIT", session.post(path, Map.of("idempotency_key", "first")).text("code"));
    }

    private static void awaitNoLeader() throws Exception {
        TestExchange.await(() -> "no leader".equals(TestExchange.client(gateway.port()).get("/api/v1/health").text("cluster")));
    }
}
