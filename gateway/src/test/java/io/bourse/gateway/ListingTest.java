package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.testing.TestExchange;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An operator lists real assets and markets, mends mistakes, and changes limits. */
@Timeout(120)
@Tag("protocols")
class ListingTest {
    private static final String ASSETS = "/api/v1/admin/assets";
    private static final String MARKETS = "/api/v1/admin/markets";

    private static TestExchange exchange;
    private static RestClient anybody;
    private static RestClient operator;
    private static RestClient second;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.startAs("signed");
        anybody = TestExchange.client(exchange.gateway(2, "--address-delay", "0").port());
        operator = exchange.operator();
        second = exchange.newOperator(exchange.port());
        TestExchange.await(() -> anybody.get("/api/v1/health").status() == 200);
        for (final String asset : List.of("BTC 8 21000000", "ETH 18 120000000", "DAI 18 5000000000", "USDT 6 10000000000",
            "SHIB 18 590000000000000", "EUR 2 1000000000", "JPY 0 1000000000000")) {
            final String[] it = asset.split(" ");
            ok(operator.post(ASSETS, Map.of("symbol", it[0], "chain_decimals", it[1], "expected_supply", it[2])));
        }
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @ParameterizedTest
    @CsvSource({
        "BTC, USDT, 0.01, 0.00001, 97000.01, 20.00001, 97000000",
        "BTC, EUR, 0.01, 0.00001, 91000.01, 0.00011, 1000",
        "BTC, JPY, 1, 0.000001, 15000001, 10.000001, 2000000000",
        "ETH, DAI, 0.01, 0.0001, 3400.01, 1000.0001, 10000000",
        "ETH, BTC, 0.00001, 0.0001, 0.03501, 1000.0001, 100",
        "SHIB, USDT, 0.00000001, 1, 0.00000812, 2000000001, 100000"})
    void shouldTradeOnTheGridsOfLargeVenues(
        final String base, final String quote, final String tick, final String step, final String price, final String quantity,
        final String money) {
        final String market = base + "_" + quote;
        ok(operator.post(MARKETS, Map.of("symbol", market, "base", base, "quote", quote, "tick_size", tick, "step_size", step)));
        final RestClient seller = anybody.newUser();
        final RestClient buyer = anybody.newUser();
        ok(deposit(seller, base, base.equals("SHIB") ? "1000000000000" : "10000"));
        ok(deposit(buyer, quote, money));

        ok(seller.post("/api/v1/order", Map.of("market", market, "side", "SELL", "price", price, "quantity", quantity)));
        ok(buyer.post("/api/v1/order", Map.of("market", market, "side", "BUY", "price", price, "quantity", quantity)));

        assertEquals(0, new BigDecimal(price).multiply(new BigDecimal(quantity)).compareTo(available(seller, quote)));
        assertEquals(0, new BigDecimal(quantity).compareTo(available(buyer, base)));
    }

    @Test
    void shouldMoveOnlyWhatTheBankCanMove() {
        final Map<String, String> logIn = Map.of("username", "saver", "password", "correct horse");
        final Response user = ok(anybody.post("/api/v1/users", logIn));
        final RestClient session = anybody.withToken(ok(anybody.post("/api/v1/session", logIn)).text("token"));
        final String deposit = "/api/v1/admin/users/" + user.text("user_id") + "/deposit?asset=EUR&reference=a&quantity=";
        final String withdraw = "/api/v1/user/withdraw?asset=EUR&idempotency_key=a&address_id=" +
            ok(session.post("/api/v1/user/addresses", Map.of("asset", "EUR", "address", "DE02"))).text("address_id") +
            "&quantity=";

        assertEquals("0.01", ok(anybody.get("/api/v1/assets/EUR")).text("transfer_step"));
        assertRefused("INVALID_AMOUNT", "multiple of 0.01 EUR", operator.post(deposit + "10.001", Map.of()));
        operator.post(deposit + "10.01", Map.of()).refused(409);
        ok(second.post(deposit + "10.01", Map.of()));
        assertRefused("INVALID_AMOUNT", "multiple of 0.01 EUR", session.post(withdraw + "1.001", Map.of()));
        ok(operator.post(ASSETS + "/EUR/withdrawal-limit", Map.of("per_day", "5")));
        assertRefused("DAILY_LIMIT", "5 EUR", session.post(withdraw + "5.01", Map.of()));
        ok(session.post(withdraw + "1.01", Map.of()));
    }

    @Test
    void shouldNameTheHoldingsOfAnAssetInCoins() {
        final Response wei = ok(operator.post(ASSETS, Map.of("symbol", "WEI", "decimals", 18)));

        assertEquals("0.072057594037927935", wei.text("max_user_holding"));
        assertEquals("4.611686018427387903", wei.text("max_exchange_holding"));
        assertRefused("LIMIT_REACHED", "0.072057594037927935 WEI", deposit(anybody.newUser(), "WEI", "1"));
        assertRefused("OVERFLOW", "4.611686018427387903 WEI", deposit(anybody.newUser(), "WEI", "5"));
        assertRefused("INVALID_AMOUNT", "4.611686018427387903 WEI", deposit(anybody.newUser(), "WEI", "50"));
        assertRefused("INVALID_DEFINITION", "4.611686018427387903 GWEI",
            operator.post(ASSETS, Map.of("symbol", "GWEI", "decimals", 18, "expected_supply", "5")));
    }

    @Test
    void shouldRemoveWhatWasNeverUsedAndDefineItAgain() throws Exception {
        final Map<String, String> market =
            Map.of("symbol", "NEW_BTC", "base", "NEW", "quote", "BTC", "tick_size", "0.001", "step_size", "1");
        ok(operator.post(ASSETS, Map.of("symbol", "NEW", "chain_decimals", 2)));
        assertRefused("INVALID_DEFINITION", "BTC_NEW", operator.post(MARKETS,
            Map.of("symbol", "NEW_BTC", "base", "BTC", "quote", "NEW", "tick_size", "1", "step_size", "1")));
        ok(operator.post(MARKETS, market));
        ok(operator.post(MARKETS + "/NEW_BTC/fees", Map.of("fee_tier", 1, "maker_fee_ppm", 1, "taker_fee_ppm", 1)));
        TestExchange.await(() -> anybody.get("/api/v1/tickers").body().contains("NEW_BTC"));
        assertRefused("INVALID_STATE", "market", operator.delete(ASSETS + "/NEW"));

        ok(operator.delete(MARKETS + "/NEW_BTC"));
        ok(operator.delete(ASSETS + "/NEW"));

        TestExchange.await(() -> !anybody.get("/api/v1/tickers").body().contains("NEW"));
        assertFalse(ok(anybody.get("/api/v1/assets")).body().contains("NEW"));
        assertEquals("0.000000001", ok(operator.post(ASSETS, Map.of("symbol", "NEW", "decimals", 9))).text("transfer_step"));
        ok(operator.post(MARKETS, market));
        final RestClient seller = anybody.newUser();
        ok(deposit(seller, "NEW", "1.000000001"));
        ok(seller.post("/api/v1/order", Map.of("market", "NEW_BTC", "side", "SELL", "price", "2", "quantity", "1")));
        ok(seller.delete("/api/v1/orders"));
        assertRefused("INVALID_STATE", "DELISTED", operator.delete(MARKETS + "/NEW_BTC"));
        assertEquals(List.of("1.000000001"), ok(seller.get("/api/v1/user/transfers")).json().findValuesAsString("quantity"));
        assertEquals(List.of(), exchange.tablesThatARebuildChanges());
    }

    @Test
    void shouldChangeALimitOfARunningExchangeAndKeepIt() throws Exception {
        final String limits = "/api/v1/admin/limits";
        final RestClient user = anybody.newUser();
        assertRefused("OUT_OF_RANGE", "380", operator.post(limits + "/assets", Map.of("value", 2)));
        assertRefused("UNKNOWN_LIMIT", limits, operator.post(limits + "/patience", Map.of("value", 2)));

        ok(operator.post(limits + "/sub_accounts", Map.of("value", 1)));
        exchange.snapshot();
        exchange.stopMember();
        exchange.startMember();

        TestExchange.await(() -> operator.get(limits).status() == 200 && user.get("/api/v1/user/balances").status() == 200);
        assertTrue(ok(operator.get(limits)).body().contains("{\"name\":\"sub_accounts\",\"value\":1,"));
        ok(user.post("/api/v1/sub-accounts", Map.of("name", "first")));
        assertEquals("LIMIT_REACHED", user.post("/api/v1/sub-accounts", Map.of("name", "second")).text("code"));
    }

    private static Response deposit(final RestClient user, final String asset, final String quantity) {
        final String path = "/api/v1/admin/users/" + user.userId() + "/deposit";
        final Map<String, ?> fields = Map.of("asset", asset, "quantity", quantity, "reference", UUID.randomUUID().toString());
        operator.post(path, fields);
        return second.post(path, fields);
    }

    private static BigDecimal available(final RestClient user, final String asset) {
        for (final JsonNode balance : ok(user.get("/api/v1/user/balances")).json()) {
            if (balance.path("asset").asString().equals(asset)) {
                return new BigDecimal(balance.path("available").asString());
            }
        }
        return BigDecimal.ZERO;
    }

    private static void assertRefused(final String code, final String partOfReason, final Response response) {
        assertEquals(code, response.text("code"), response::toString);
        assertTrue(response.text("reason").contains(partOfReason), response::toString);
    }
}
