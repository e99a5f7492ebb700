package io.bourse.gateway;

import ch.qos.logback.classic.Level;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Answer;
import io.bourse.gateway.testing.LogRecorder;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.v1.KindOfExchange;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;

class RealExchangeTest {
    /** The exchange has no user when the demo gateway starts, so only the replicated state says that it is real. */
    @Test
    void shouldNotServeUsersAtADemoGateway() throws Exception {
        try (LogRecorder log = new LogRecorder(Level.INFO); TestExchange exchange = TestExchange.startAs("signed")) {
            TestExchange.await(() -> log.text().contains("the kind of the exchange is REAL"));
            exchange.defineAssets("BTC");
            try (Gateway demo = Gateway.launch(GatewayOptions.parse(exchange.gatewayOptions(
                "--gateway-id", "2", "--principal-key-file", exchange.keyFile("gw-2"), "--identity", "demo")))) {
                TestExchange.await(() -> log.text().contains(KindOfExchange.REFUSAL));
                final RestClient user = TestExchange.client(exchange.port()).newUser();
                ok(exchange.operator().post("/api/v1/admin/users/" + user.userId() + "/deposit",
                    Map.of("asset", "BTC", "quantity", "5", "reference", "paid")));
                final RestClient anybody = TestExchange.client(demo.port());
                final RestClient same = anybody.signedBy(user.apiKey(), user.apiSecret());
                final Map<String, String> money = Map.of("asset", "BTC", "quantity", "1", "idempotency_key", "k");

                for (final Answer answer : List.of(anybody.post("/api/v1/users", Map.of()),
                    same.post("/api/v1/user/deposit", money), same.post("/api/v1/user/withdraw", money))) {
                    assertEquals("503 WRONG_EXCHANGE_KIND", answer.status() + " " + answer.text("code"), answer.body());
                }
                TestExchange.await(() -> "WRONG_EXCHANGE_KIND".equals(anybody.get("/api/v1/health").text("code")));
                assertEquals(List.of("5"), ok(user.get("/api/v1/user/balances")).json().findValuesAsText("available"));
            }
        }
    }
}
