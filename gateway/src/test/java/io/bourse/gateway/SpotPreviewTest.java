package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.TestExchange;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The preview of a spot order agrees with its outcome. A trader has 1,100,000 CASH, and 110,000 of a base asset. */
@Tag("protocols")
class SpotPreviewTest {
    private static final String API = "/api/v1/";

    private static TestExchange exchange;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.startAs("demo");
        exchange.defineAssets("FINE", "CASH");
        ok(post(exchange.operator(), "admin/assets?symbol=COARSE&decimals=0"));
        for (final String base : List.of("FINE", "COARSE")) {
            ok(post(exchange.operator(), "admin/markets?quote=CASH&tick_size=1&step_size=1&maker_fee_ppm=1000" +
                "&taker_fee_ppm=2000&reference_price=100&base=%s&symbol=%<s_CASH".formatted(base)));
        }
    }

    @AfterAll
    static void stop() {
        CloseHelper.close(exchange);
    }

    @ParameterizedTest
    @CsvSource({"FINE, side=BUY&price=80, LIMIT, 13750, 1100000 CASH",
        "COARSE, side=BUY&price=80, LIMIT, 13722, 1099955.52 CASH",
        "FINE, side=SELL&price=120, LIMIT, 110000, 110000 FINE", "COARSE, side=SELL, MARKET, 110000, 110000 COARSE",
        "FINE, side=BUY&stop_price=125, STOP_LOSS, 8800, 1100000 CASH",
        "COARSE, side=BUY&stop_price=125, STOP_LOSS, 8782, 1099945.5 CASH"})
    void shouldAcceptTheLargestQuantityAndNoLotMore(
        final String base, final String terms, final String type, final int largest, final String cost) throws Exception {
        final RestClient user = exchange.trader(base, "CASH");
        final String order = "?market=" + base + "_CASH&" + terms;

        assertPreview(user, order, largest, cost);
        assertEquals("INSUFFICIENT_BALANCE",
            post(user, "order" + order + "&type=" + type + "&quantity=" + (largest + 1)).text("code"));
        ok(post(user, "order" + order + "&type=" + type + "&quantity=" + largest));
        ok(user.delete(API + "orders?market=" + base + "_CASH"));
    }

    /** A market buy that is too large is accepted, and buys what its money pays for. */
    @ParameterizedTest
    @CsvSource({"FINE, 10882, 1099964 CASH", "COARSE, 10860, 1099915.44 CASH"})
    void shouldFillTheLargestMarketBuyAndNoLotMore(final String base, final int largest, final String cost) throws Exception {
        final String order = "?market=" + base + "_CASH&side=BUY";
        for (final int quantity : List.of(largest, largest + 1)) {
            final RestClient seller = exchange.trader(base);
            ok(post(seller, "order?side=SELL&price=100&quantity=5000&market=" + base + "_CASH"));
            ok(post(seller, "order?side=SELL&price=102&quantity=9000&market=" + base + "_CASH"));
            final RestClient user = exchange.trader("CASH");

            assertPreview(user, order, largest, cost);
            assertEquals(Integer.toString(largest),
                plain(ok(post(user, "order" + order + "&type=MARKET&quantity=" + quantity)).text("executed_quantity")));
            ok(seller.delete(API + "orders?market=" + base + "_CASH"));
        }
    }

    @ParameterizedTest
    @CsvSource({"FINE, 1100000", "COARSE, 1097804.391217"})
    void shouldAcceptTheLargestAmountAndNoUnitMore(final String base, final BigDecimal largest) throws Exception {
        final RestClient user = exchange.trader("CASH");
        final String order = "?market=" + base + "_CASH&side=BUY";
        final String byAmount = "order" + order + "&type=MARKET&quote_quantity=";

        assertEquals(largest.toString(), plain(ok(user.get(API + "order/preview" + order)).text("max_quote_quantity")));
        assertEquals("INSUFFICIENT_BALANCE", post(user, byAmount + largest.add(new BigDecimal("0.000001"))).text("code"));
        ok(post(user, byAmount + largest));
    }

    @ParameterizedTest
    @CsvSource({"FINE, false, side=BUY&quantity=15, MARKET, 0.03 FINE", "COARSE, false, side=BUY&quantity=15, MARKET, 3.04 CASH",
        "FINE, true, side=BUY&quantity=15, MARKET, 3.04 CASH", "FINE, false, side=BUY&quote_quantity=1520, MARKET, 0.03 FINE",
        "COARSE, false, side=BUY&quote_quantity=1520, MARKET, 3.04 CASH",
        "COARSE, false, side=BUY&quantity=10&price=101, LIMIT, 2.02 CASH",
        "FINE, false, side=SELL&quantity=15, MARKET, 2.99 CASH",
        "COARSE, false, side=SELL&quantity=10&price=99, LIMIT, 2 CASH"})
    void shouldNameTheFeeThatTheOrderPays(
        final String base, final boolean isInQuote, final String terms, final String type, final String fee) throws Exception {
        final String market = "?market=" + base + "_CASH&";
        final RestClient maker = exchange.trader(base, "CASH");
        for (final String offer : List.of("SELL&price=101", "SELL&price=102", "BUY&price=100", "BUY&price=99")) {
            ok(post(maker, "order" + market + "quantity=10&side=" + offer));
        }
        final RestClient user = exchange.trader(base, "CASH");
        ok(post(user, "user/fee-asset?in_quote=" + isInQuote));

        final RestClient.Response preview = ok(user.get(API + "order/preview" + market + terms));
        final JsonNode fills = ok(post(user, "order" + market + terms + "&type=" + type)).json().path("fills");
        ok(maker.delete(API + "orders?market=" + base + "_CASH"));

        assertEquals(fee, plain(preview.text("fee")) + " " + preview.text("fee_asset"));
        final BigDecimal paid = fills.findValuesAsString("fee").stream().map(BigDecimal::new).reduce(BigDecimal::add).get();
        assertEquals(fee, plain(paid.toPlainString()) + " " + fills.findPath("fee_asset").asString());
    }

    @Test
    void shouldNotRevealWhatAnIcebergHides() throws Exception {
        final RestClient seller = exchange.trader("FINE");
        ok(post(seller, "order?market=FINE_CASH&side=SELL&price=100&quantity=500&display_quantity=50"));

        final RestClient.Response preview =
            ok(exchange.trader("CASH").get(API + "order/preview?market=FINE_CASH&side=BUY&quantity=400"));
        ok(seller.delete(API + "orders?market=FINE_CASH"));

        assertEquals("50 5000", plain(preview.text("max_quantity")) + " " + plain(preview.text("cost")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"side=SELL", "side=BUY&quantity=1", "side=BUY&price=1", "side=BUY&stop_price=1"})
    void shouldTakeAnAmountOnlyForAMarketBuy(final String terms) throws Exception {
        assertEquals("UNEXPECTED_FIELD",
            exchange.trader("CASH").get(API + "order/preview?market=FINE_CASH&quote_quantity=5&" + terms).text("code"));
    }

    private static void assertPreview(final RestClient user, final String order, final int largest, final String cost) {
        final String preview = API + "order/preview" + order;
        assertEquals(Integer.toString(largest), plain(ok(user.get(preview)).text("max_quantity")));
        final RestClient.Response fitting = ok(user.get(preview + "&quantity=" + largest));
        assertEquals(cost, plain(fitting.text("cost")) + " " + fitting.text("cost_asset"));
        assertEquals("", fitting.json().path("code").asString(""));
        assertEquals("INSUFFICIENT_BALANCE", ok(user.get(preview + "&quantity=" + (largest + 1))).text("code"));
    }

    private static String plain(final String decimal) {
        return new BigDecimal(decimal).stripTrailingZeros().toPlainString();
    }

    private static RestClient.Response post(final RestClient client, final String request) {
        return client.post(API + request, Map.of());
    }
}
