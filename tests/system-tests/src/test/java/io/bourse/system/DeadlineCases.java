package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.trading.RequestDoneDecoder;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Requests that wait in a stopped process, and reach the members long after their deadline. */
abstract class DeadlineCases {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final Duration OUTAGE = Duration.ofSeconds(21);

    private final ExchangeProcess exchange = FailoverSystemTest.exchange();
    private final RestClient user = funded();

    @Test
    void shouldExecuteOnceAnOrderThatIsSentAgainWhileItsFirstGatewayIsPaused() {
        final Map<String, String> order =
            Map.of("market", "SOL_USDC", "side", "BUY", "type", "MARKET", "quantity", "1", "client_order_id", "once");
        final RestClient seller = funded();
        seller.post("/api/v1/order", Map.of("market", "SOL_USDC", "side", "SELL", "price", "100", "quantity", "2")).ok();
        final String[] majority =
            {ClusterStatus.leader(exchange), ClusterStatus.leader(exchange).equals("member-0") ? "member-1" : "member-0"};
        exchange.signal("STOP", majority);
        final RestClient.Response unknown = user.post("/api/v1/order", order);
        assertEquals("OUTCOME_UNKNOWN", unknown.text("code"));
        exchange.signal("STOP", "gateway");
        exchange.signal("KILL", majority);

        final RestClient second = user.at("http://127.0.0.1:" + (exchange.httpPort() + 1));
        try {
            Await.until("a final 404", PATIENCE, () ->
                second.get("/api/v1/order?client_order_id=once").json().path("as_of").asLong() > unknown.json().get("deadline")
                .asLong());
            assertEquals("FILLED", second.post("/api/v1/order", order).ok().text("order_status"));
        } finally {
            exchange.signal("CONT", "gateway");
        }
        exchange.awaitReady();
        user.delete("/api/v1/orders?market=SOL_USDC").ok();
        assertEquals(1, user.get("/api/v1/user/trades?market=SOL_USDC").ok().json().size());
        seller.delete("/api/v1/orders?market=SOL_USDC").ok();
    }

    @Test
    void shouldRejectWhatTheJavaClientSendsAgainAfterALongOutageOnlyIfItHasADeadline() throws IOException {
        final List<Integer> codes = new ArrayList<>();
        final TradingListener listener = new TradingListener() {
            @Override
            public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
                codes.add(report.code());
            }
        };
        final String address =
            RestClient.JSON.readTree(exchange.data().resolve("run.json").toFile()).path("binaryAddress").asString();
        try (TradingClient client =
            new TradingClient(new TradingClientConfiguration(List.of(address), user.apiKey(), user.apiSecret(), 1, 0))) {
            poll(client, listener, client::isLoggedOn);
            exchange.signal("STOP", "gateway");
            client.newOrder().instrumentId(1).side(Side.BUY).price(10_000).quantity(10_000).timeInForce(TimeInForce.IOC)
                .deadlineNs((System.currentTimeMillis() + 5_000) * 1_000_000);
            client.send();
            client.massCancel();
            client.send();
            final CompletableFuture<Void> outage = CompletableFuture.runAsync(() -> Await.pause(OUTAGE.toNanos()));
            poll(client, listener, outage::isDone);
            exchange.kill("gateway");
            poll(client, listener, () -> client.unanswered() == 0);
        }
        assertEquals(List.of(TradingClient.DEADLINE_EXCEEDED, 0), codes);
    }

    private static void poll(final TradingClient client, final TradingListener listener, final BooleanSupplier condition) {
        Await.until("the client", PATIENCE, () -> {
            client.poll(listener);
            return condition.getAsBoolean();
        });
    }

    private RestClient funded() {
        exchange.awaitReady();
        final RestClient created = RestClient.anonymous(exchange.url()).newUser();
        Map.of("USDC", "1000", "SOL", "10").forEach((asset, quantity) ->
            created.post("/api/v1/user/deposit", Map.of("asset", asset, "quantity", quantity, "idempotency_key", asset)).ok());
        return created;
    }
}
