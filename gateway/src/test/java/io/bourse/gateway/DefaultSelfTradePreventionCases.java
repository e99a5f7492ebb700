package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.FixClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.SelfTradePrevention;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static io.bourse.gateway.testing.BinaryClient.assertFields;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** In each test a user with the default EXPIRE_TAKER buys from its own offer: first without a mode, then allowing the trade. */
@Timeout(120)
abstract class DefaultSelfTradePreventionCases {
    private static final String SETTING = "/api/v1/user/self-trade-prevention";

    private static TestExchange exchange;
    private static int marketId;
    private static Gateway gateway;

    private RestClient user;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("S", "Q");
        marketId = exchange.defineMarket("S", "Q");
        gateway = exchange.gateway(2, "--binary-port", "0", "--fix-port", "0");
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    @BeforeEach
    void offer() throws Exception {
        user = exchange.trader("S", "Q");
        ok(user.post("/api/v1/order", Map.of("market", "S_Q", "side", "SELL", "price", "10", "quantity", "100")));
        ok(user.post(SETTING, Map.of("stp_mode", "EXPIRE_TAKER")));
    }

    @AfterEach
    void cancel() {
        ok(user.delete("/api/v1/orders"));
    }

    @Test
    void shouldShowTheDefaultAndKeepItInARebuild() throws Exception {
        assertEquals("INVALID_SELF_TRADE_PREVENTION", user.post(SETTING, Map.of("stp_mode", "ALLOW")).refused(400).text("code"));
        assertEquals("EXPIRE_TAKER", ok(user.get(SETTING)).text("stp_mode"));
        assertEquals("NONE", ok(exchange.trader().get(SETTING)).text("stp_mode"));
        assertEquals(List.of(), exchange.tablesThatARebuildChanges());
    }

    @Test
    void shouldApplyInApiV1() {
        final String buy = "/api/v1/order?market=S_Q&side=BUY&price=10";
        assertEquals("EXPIRED_IN_MATCH", ok(user.post(buy, Map.of("quantity", "1"))).text("order_status"));
        assertEquals("FILLED", ok(user.post(buy, Map.of("quantity", "1", "stp_mode", "NONE"))).text("order_status"));
    }

    @Test
    void shouldApplyInApiV3AndShowTheModeThatTheOrderGot() {
        final Response prevented = compatible("");
        assertEquals("EXPIRED_IN_MATCH EXPIRE_TAKER", prevented.text("status") + " " + prevented.text("selfTradePreventionMode"));
        final Response allowed = compatible("&selfTradePreventionMode=NONE");
        assertEquals("FILLED NONE", allowed.text("status") + " " + allowed.text("selfTradePreventionMode"));
    }

    @Test
    void shouldApplyInTheBinaryProtocol() throws Exception {
        try (BinaryClient client = new BinaryClient(gateway.binaryPort()).logOn(user, 1, 0)) {
            client.await("LogonAck");
            client.send(new NewOrderEncoder(), order -> buy(order).request(1));
            assertFields("selfTradePrevention=EXPIRE_TAKER", client.await("OrderAccepted"));
            assertFields("status=EXPIRED_IN_MATCH", client.await("RequestDone"));
            client.send(new NewOrderEncoder(), order -> buy(order).request(2).selfTradePrevention(SelfTradePrevention.ALLOW));
            assertFields("selfTradePrevention=NONE", client.await("OrderAccepted"));
            assertFields("status=FILLED", client.await("RequestDone"));
        }
    }

    @Test
    void shouldApplyInFix(@TempDir final Path store) throws Exception {
        try (FixClient desk = new FixClient(gateway.fixPort(), user, 7, store, FixClient.noReports())) {
            desk.send("D", "11=prevented 55=S_Q 54=1 38=1 40=2 44=10 59=1");
            desk.await("150=C 11=prevented 58=SELF_TRADE_PREVENTION");
            desk.send("D", "11=allowed 55=S_Q 54=1 38=1 40=2 44=10 59=1 20004=NONE");
            desk.await("150=F 11=allowed 39=2");
        }
    }

    private static NewOrderEncoder buy(final NewOrderEncoder order) {
        return order.instrumentId(marketId).side(Side.BUY).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC).price(1_000)
            .quantity(1_000);
    }

    private Response compatible(final String more) {
        final String query = "symbol=SQ&side=BUY&type=MARKET&quantity=1" + more + "&timestamp=" + System.currentTimeMillis();
        final String target = "/api/v3/order?" + query + "&signature=" + RestClient.sign(user.apiSecret(), query);
        return ok(TestExchange.client(gateway.port()).sendWith("POST", target, "", Map.of("X-MBX-APIKEY", user.apiKey())));
    }
}
