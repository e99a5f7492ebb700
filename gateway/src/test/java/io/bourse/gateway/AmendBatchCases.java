package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.PolledClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.schema.ResultCode;
import io.bourse.trading.AmendOrderBatchEncoder;
import io.bourse.trading.RequestDoneDecoder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Several amends in one message. Each test begins with the bids 1 and 2, of 1 at 10, in markets with different ticks. */
@Timeout(120)
abstract class AmendBatchCases {
    private static TestExchange exchange;
    private static Gateway gateway;

    private RestClient user;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("A", "B", "Q");
        exchange.defineMarket("A", "Q");
        ok(exchange.operator().post(TestExchange.UNPROTECTED_MARKETS,
            Map.of("symbol", "B_Q", "base", "B", "quote", "Q", "tick_size", "1", "step_size", "1")));
        gateway = exchange.gateway(2, "--binary-port", "0");
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    @BeforeEach
    void bid() throws Exception {
        user = exchange.trader("Q");
        ok(user.post("/api/v1/order?market=A_Q&side=BUY&price=10&quantity=1", Map.of("client_order_id", "1")));
        ok(user.post("/api/v1/order?market=B_Q&side=BUY&price=10&quantity=1", Map.of("client_order_id", "2")));
    }

    @Test
    void shouldGiveEachAmendOfARestRequestItsOwnOutcome() {
        final JsonNode outcomes = ok(user.send("PUT", "/api/v1/orders", """
            {"orders":[{"client_order_id":"1","price":"9.5"},{"client_order_id":"3","price":"9"},{"client_order_id":"2"},
            {"client_order_id":"2","price":"9.5"},{"client_order_id":"2","price":"8","quantity":"3"}]}""")).json().path("orders");

        assertEquals(List.of("NEW", "UNKNOWN_ORDER", "MISSING_FIELD", "INVALID_PRICE", "NEW"),
            outcomes.valueStream().map(outcome -> outcome.path("code").asString(outcome.path("order_status").asString()))
                .toList());
        assertEquals(List.of("1@9.5", "3@8"), openOrders());
    }

    @Test
    void shouldGiveEachAmendOfABinaryMessageItsOwnRequestNumber() {
        final List<String> outcomes = new ArrayList<>();
        try (PolledClient polled = new PolledClient(user, gateway.binaryPort()) {
            @Override
            public void onRequestDone(final RequestDoneDecoder report, final boolean isOwn) {
                outcomes.add(report.request() + " " + ResultCode.get(report.code()));
            }
        }) {
            polled.awaitResponses();
            final AmendOrderBatchEncoder.AmendsEncoder amends = polled.client.amendOrderBatch().amendsCount(3);
            amends.next().clientOrderId(1).price(950).quantity(1_000);
            amends.next().clientOrderId(3).price(950).quantity(1_000);
            amends.next().clientOrderId(2).price(8).quantity(3);
            final long first = polled.client.send();
            polled.awaitResponses();

            assertEquals(List.of(first + " OK", first + 1 + " UNKNOWN_ORDER", first + 2 + " OK"), outcomes);
        }
        assertEquals(List.of("1@9.5", "3@8"), openOrders());
    }

    private List<String> openOrders() {
        return ok(user.get("/api/v1/orders")).json().valueStream()
            .map(order -> order.path("quantity").asString() + "@" + order.path("price").asString()).toList();
    }
}
