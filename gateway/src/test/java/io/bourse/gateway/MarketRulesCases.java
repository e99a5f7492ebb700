package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.FixClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.trading.InstrumentsRequestEncoder;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.Pricing;
import io.bourse.trading.ReplaceOrderEncoder;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static io.bourse.gateway.testing.TestExchange.await;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Auctions, changes of markets, pegs, quotes, fee assets and sub-accounts, through the protocols of a whole exchange. */
@Timeout(120)
abstract class MarketRulesCases {
    private static TestExchange exchange;
    private static Gateway gateway;
    private static RestClient anybody;
    private static int marketCount;

    private String market;
    private RestClient user;
    private RestClient other;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        anybody = TestExchange.client(exchange.port());
        exchange.defineAssets("AAA", "QQQ");
        gateway = exchange.gateway(2, "--binary-port", "0", "--fix-port", "0");
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    @BeforeEach
    void defineMarket() throws Exception {
        market = "M" + ++marketCount + "_QQQ";
        ok(post(exchange.operator(), "admin/markets",
            "symbol=" + market + " base=AAA quote=QQQ tick_size=0.01 step_size=0.001 taker_fee_ppm=1000" +
            " price_range_bps=0 price_band_bps=0"));
        await(() -> anybody.get("/api/v1/depth?symbol=" + market).status() == 200);
        user = anybody.newUser();
        other = anybody.newUser();
    }

    @Test
    void shouldIndicateAnAuctionAndExecuteItAtOnePrice() throws Exception {
        try (WebSocketClient socket = new WebSocketClient(exchange.port())) {
            socket.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"market." + market + "\"],\"id\":1}");
            socket.awaitReply();
            ok(operate("state", "state=AUCTION"));
            final Response buy = ok(order(user, "side=BUY price=102 quantity=2"));
            final Response sell = ok(order(other, "side=SELL price=100 quantity=3"));
            refused(409, "NOT_ALLOWED_IN_AUCTION", order(user, "side=BUY price=102 quantity=1 time_in_force=IOC"));
            final String indication = "state=AUCTION auction_price=100 auction_quantity=2 auction_surplus=-1";
            await(() -> has(indication, socket.awaitStream("market." + market)));
            await(() -> has(indication, listed()));
            ok(operate("state", "state=TRADING"));
            assertFields("order_status=FILLED executed_quote_quantity=200", show(user, buy));
            assertFields("remaining_quantity=1", show(other, sell));
            await(() -> has("state=TRADING", listed()));
            assertFalse(listed().has("auction_price"));
        }
    }

    @Test
    void shouldAnnounceAChangeApplyItAndDelist() throws Exception {
        final Response offStep = ok(order(user, "side=BUY price=99.99 quantity=1"));
        final Response onStep = ok(order(user, "side=BUY price=99.95 quantity=1"));
        refused(400, "INVALID_DEFINITION", operate("rules", "tick_size=0.005"));
        refused(400, "OUT_OF_RANGE", operate("rules", "tick_size=0.05 effective_time=" + Long.MAX_VALUE));
        ok(operate("rules", "tick_size=0.1 effective_time=" + (System.currentTimeMillis() + 3_600_000)));
        await(() -> has("tick_size=0.1 step_size=0.001", listed().path("announced_rules")));
        assertFields("tick_size=0.01 reference_window_ms=60000", listed());

        ok(operate("rules", "tick_size=0.05 price_band_bps=1000 effective_time=" + (System.currentTimeMillis() + 300)));
        await(() -> has("tick_size=0.05 price_band_bps=1000 taker_fee_ppm=1000", listed()));
        assertFalse(listed().has("announced_rules"));
        assertFields("close_reason=INSTRUMENT_CHANGED", show(user, offStep));
        refused(400, "PRICE_OFF_STEP", order(user, "side=BUY price=99.99 quantity=1"));
        ok(operate("reference-price", "price=200"));
        refused(422, "PRICE_OUTSIDE_BAND", order(user, "side=BUY price=250 quantity=1"));

        ok(operate("state", "state=DELISTED"));
        assertFields("close_reason=DELISTED", show(user, onStep));
        refused(409, "INVALID_STATE", operate("state", "state=TRADING"));
        await(() -> has("state=DELISTED", listed()));
    }

    @Test
    void shouldShowNewFeesInAnAnnouncementThatKeepsThem() throws Exception {
        ok(operate("rules", "tick_size=0.1 maker_fee_ppm=300 effective_time=" + (System.currentTimeMillis() + 3_600_000)));
        ok(operate("fees", "fee_tier=0 maker_fee_ppm=100 taker_fee_ppm=700"));
        await(() -> has("maker_fee_ppm=100 taker_fee_ppm=700", listed()));
        await(() -> has("tick_size=0.1 maker_fee_ppm=300 taker_fee_ppm=700", listed().path("announced_rules")));
    }

    @Test
    void shouldChangeTheMaximumsWithinTheArithmeticAndNameTheBound() throws Exception {
        assertFields("max_price=9603838.83 max_quantity=960383.883", listed());
        assertRefusedRules("max_quantity=2000000",
            "max_quantity must be at most 960383.883 with a max_price of 9603838.83, or max_price at most 4611686.01");
        assertRefusedRules("max_price=20000000",
            "max_price must be at most 9603838.83 with a max_quantity of 960383.883, or max_quantity at most 461168.601");
        assertRefusedRules("min_quantity=1000000", "min_quantity must be 0.001 to max_quantity, 960383.883");
        assertRefusedRules("max_price=1000 effective_time=1", "max_price changes at once");

        ok(operate("rules", "max_price=20000000 max_quantity=1000"));
        await(() -> has("max_price=20000000 max_quantity=1000", listed()));
        final Response high = ok(order(user, "side=SELL price=15000000 quantity=1"));

        ok(operate("reference-price", "price=200"));
        assertRefusedRules("max_price=199.99", "max_price must be at least 200,");
        ok(operate("rules", "max_price=1000 max_quantity=2000000"));
        await(() -> has("max_price=1000 max_quantity=2000000", listed()));
        assertFields("close_reason=INSTRUMENT_CHANGED", show(user, high));
        refused(400, "PRICE_ABOVE_MAXIMUM", order(user, "side=SELL price=1000.01 quantity=1"));

        final Response defined = post(exchange.operator(), "admin/markets",
            "symbol=X_QQQ base=AAA quote=QQQ tick_size=0.01 step_size=0.001 max_price=100 reference_price=101");
        assertTrue(defined.body().contains("reference_price must be 0 to max_price, 100."), defined.body());
    }

    private void assertRefusedRules(final String rules, final String sentence) throws Exception {
        final Response response = operate("rules", rules);
        refused(400, "INVALID_DEFINITION", response);
        assertTrue(response.body().contains(sentence), response.body());
    }

    @Test
    void shouldPriceOrdersOnEntryAndRequireAMinimum() throws Exception {
        ok(order(other, "side=SELL price=101 quantity=1"));
        ok(order(other, "side=SELL price=103 quantity=1"));
        assertFields("price=103", ok(order(user, "side=SELL pricing=PRIMARY_PEG peg_offset=1 quantity=1")).json());
        assertFields("price=100.99", ok(order(user, "side=BUY type=LIMIT_MAKER pricing=SLIDE price=105 quantity=1")).json());
        final String immediate = "side=BUY pricing=MARKET_PEG time_in_force=IOC quantity=3 minimum_quantity=";
        refused(400, "INVALID_MINIMUM_QUANTITY", order(user, immediate + 4));
        refused(400, "INVALID_PRICING", order(user, "side=BUY pricing=SLIDE price=105 quantity=1"));
        assertFields("executed_quantity=0 close_reason=MINIMUM_QUANTITY", show(user, ok(order(user, immediate + 2))));
        assertFields("executed_quantity=1 price=101", ok(order(user, immediate + 1)).json());
        assertFields("stop_price=120 trailing_delta=100",
            show(user, ok(order(user, "side=SELL type=TAKE_PROFIT stop_price=120 trailing_delta=100 quantity=1"))));
        assertFields("peggedPrice=103.00000000", ok(compatible("order", "side=SELL&quantity=1&pegPriceType=PRIMARY_PEG")).json());
        refused(400, "UNEXPECTED_FIELD", user.post("/api/v1/order/list", Map.of("market", market, "list_type", "OTO", "orders",
            List.of(fields("side=BUY pricing=PRIMARY_PEG price=99 quantity=1"), fields("side=SELL price=110 quantity=1")))));
    }

    /** The first stop is stored before its conversion. The second is accepted and converted by one command. */
    @Test
    void shouldStoreAConvertedStopAsAStopLimitOrder() throws Exception {
        ok(operate("rules", "price_range_bps=500 reference_window_ms=3600000"));
        ok(operate("reference-price", "price=100"));
        final String stop = "side=SELL type=STOP_LOSS stop_price=99 quantity=1 client_order_id=";
        ok(order(user, stop + "a"));
        ok(order(other, "side=BUY price=50 quantity=2"));
        ok(order(other, "side=SELL price=94 quantity=1"));
        ok(user.get("/api/v1/user/transfers"));
        ok(user.post("/api/v1/order/list", Map.of("market", market, "list_type", "OTO", "orders",
            List.of(fields("side=BUY price=94 quantity=1"), fields(stop + "b")))));
        ok(operate("state", "state=DELISTED"));
        for (final String id : List.of("a", "b")) {
            assertFields("order_type=STOP_LOSS_LIMIT price=95 close_reason=DELISTED",
                ok(user.get("/api/v1/order?client_order_id=" + id)).json());
        }
    }

    @Test
    void shouldReplaceWithRegardToFills() throws Exception {
        ok(order(user, "side=BUY price=99 quantity=5 client_order_id=a"));
        final String onlyNew = "side=BUY&price=100&quantity=5&cancelReplaceMode=STOP_ON_FAILURE&cancelRestrictions=ONLY_NEW";
        ok(compatible("order/cancelReplace", onlyNew + "&cancelOrigClientOrderId=a&newClientOrderId=b"));
        ok(order(other, "side=SELL price=100 quantity=2"));
        assertFields("cancelResult=FAILURE newOrderResult=NOT_ATTEMPTED",
            compatible("order/cancelReplace", onlyNew + "&cancelOrigClientOrderId=b").json().path("data"));
        final String replace = "client_order_id=b price=101 quantity=5 ";
        refused(409, "ORDER_ALREADY_TRADED", post(user, "order/replace", replace + "only_unfilled=true"));
        assertFields("remaining_quantity=3", ok(post(user, "order/replace", replace + "keep_total=true")).json());
    }

    @Test
    void shouldReportAFeeInTheChosenAsset() throws Exception {
        ok(order(other, "side=SELL price=100 quantity=3"));
        ok(post(user, "user/fee-asset", "in_quote=true"));
        assertFields("fee=0.1 fee_asset=QQQ", ok(order(user, "side=BUY price=100 quantity=1")).json().at("/fills/0"));
        assertFields("fee=0.1 fee_asset=QQQ", ok(user.get("/api/v1/user/trades?market=" + market)).json().path(0));
        assertFields("commission=0.10000000 commissionAsset=QQQ",
            ok(compatible("order", "side=BUY&price=100&quantity=1")).json().at("/fills/0"));
        ok(post(user, "user/fee-asset", "in_quote=false"));
        assertFields("fee=0.001 fee_asset=AAA", ok(order(user, "side=BUY price=100 quantity=1")).json().at("/fills/0"));
    }

    @Test
    void shouldQuoteUntilTheProtectionTriggers() throws Exception {
        refused(409, "QUOTE_SET_DISABLED", quote("bid_price=99 bid_quantity=2"));
        ok(post(user, "quotes/protection", "window_ms=60000 max_fills=1"));
        assertFields("side=SELL code=INSUFFICIENT_BALANCE",
            ok(quote("bid_price=99 bid_quantity=2 ask_price=101 ask_quantity=900000")).json().at("/rejected/0"));
        assertEquals(0, ok(quote("bid_price=99 bid_quantity=2 ask_price=101 ask_quantity=2")).json().get("rejected").size());
        assertEquals(2, ok(user.get("/api/v1/orders")).json().size());
        ok(order(other, "side=SELL price=99 quantity=1"));
        assertEquals(0, ok(user.get("/api/v1/orders")).json().size());
        refused(409, "QUOTE_SET_DISABLED", quote("bid_price=99 bid_quantity=2"));
        refused(400, "MISSING_FIELD", quote("bid_price=99"));
    }

    @Test
    void shouldSeparateTheMoneyOfASubAccountAndShareItsLimits() throws Exception {
        final String login = "username=master password=a-long-enough-password";
        final String masterId = ok(post(anybody, "users", login)).text("user_id");
        final RestClient master = anybody.withToken(ok(post(anybody, "session", login)).text("token"));
        final String subId = ok(post(master, "sub-accounts", "name=bot")).text("user_id");
        assertEquals(subId, ok(post(master, "sub-accounts", "name=bot")).text("user_id"));
        assertFields("name=bot user_id=" + subId, ok(master.get("/api/v1/sub-accounts")).json().path(0));
        refused(404, "UNKNOWN_SUB_ACCOUNT", other.get("/api/v1/user/balances?sub_account=bot"));
        refused(403, "NOT_AUTHORISED", post(master, "sub-accounts", "name=deeper sub_account=bot"));

        final Response key = ok(post(master, "keys", "sub_account=bot"));
        final RestClient bot = anybody.signedBy(key.text("api_key"), key.text("api_secret"));
        refused(422, "INSUFFICIENT_BALANCE", order(bot, "side=BUY price=10 quantity=1"));
        ok(post(master, "user/transfer", "asset=QQQ quantity=30 idempotency_key=in to_user_id=" + subId));
        ok(order(bot, "side=BUY price=10 quantity=1"));
        assertEquals(0, ok(master.get("/api/v1/orders")).json().size());
        assertEquals(1, ok(master.get("/api/v1/orders?sub_account=bot")).json().size());

        // This query waits until PostgreSQL has the sub-account.
        ok(bot.get("/api/v1/user/transfers"));
        final RestClient counting = TestExchange.client(exchange.gateway(7, "--orders-per-10-seconds", "100").port());
        final String unfilled = "side=BUY price=10 quantity=1 time_in_force=IOC";
        ok(order(counting.withToken(ok(post(anybody, "session", login)).text("token")), unfilled));
        assertEquals("2", ok(order(counting.signedBy(key.text("api_key"), key.text("api_secret")), unfilled))
            .header("X-MBX-ORDER-COUNT-1D"));

        final String admin = "admin/users/" + masterId;
        ok(post(exchange.operator(), admin + "/settings", "trade_group=0 fee_tier=0 max_open_orders=1 max_open_notional=0"));
        refused(422, "TOO_MANY_OPEN_ORDERS", order(master, "side=BUY price=10 quantity=1"));
        ok(post(exchange.operator(), admin + "/block", "blocked=true trading_only=true"));
        await(() -> {
            ok(post(exchange.operator(), admin + "/block", "blocked=true trading_only=true"));
            return exchange.operator().get("/api/v1/admin/audit?limit=1").json().findPath("before").path("blocked").asBoolean();
        });
        refused(403, "ACCOUNT_BLOCKED", order(bot, "side=BUY price=10 quantity=1"));
        assertFields("available=0 locked=0", ok(post(master, "user/transfer",
            "sub_account=bot asset=QQQ quantity=30 idempotency_key=out to_user_id=" + masterId)).json());
        ok(exchange.operator().delete("/api/v1/" + admin + "/keys"));
        assertEquals(401, bot.get("/api/v1/orders").status());
    }

    @Test
    void shouldTakeTheSameTermsOverFix(@TempDir final Path store) throws Exception {
        ok(order(other, "side=SELL price=100 quantity=1"));
        ok(post(user, "user/fee-asset", "in_quote=true"));
        try (FixClient client = new FixClient(gateway.fixPort(), user, 7, store, FixClient.noReports())) {
            final String pegged = " 55=" + market + " 54=1 38=3 40=P 18=P 59=3 110=";
            client.send("D", "11=a" + pegged + 2);
            client.await("35=8 11=a 151=0 14=0");
            client.send("D", "11=b" + pegged + 1);
            client.await("35=8 11=b 150=F 44=100 32=1 12=0.1 479=QQQ");
        }
    }

    @Test
    void shouldTakeTheSameTermsOverTheBinaryProtocol() throws Exception {
        ok(order(other, "side=SELL price=100 quantity=1"));
        ok(post(user, "user/fee-asset", "in_quote=true"));
        try (BinaryClient client = new BinaryClient(gateway.binaryPort()).logOn(user, 1, 0)) {
            client.await("LogonAck");
            client.send(new InstrumentsRequestEncoder(), request -> request.queryId(1));
            final BinaryClient.Message instrument = client.await(each -> market.equals(each.text("symbol")), market);
            assertEquals(1, instrument.number("priceStep"));
            client.send(new NewOrderEncoder(), order -> order.request(1).clientOrderId(1).side(Side.BUY).quantity(3_000)
                .instrumentId((int) instrument.number("instrumentId")).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC)
                .pricing(Pricing.MARKET_PEG));
            assertEquals(10_000, client.await("OrderAccepted").number("price"));
            assertEquals(instrument.number("quoteAssetId"), client.await("Fill").number("feeAssetId"));
            client.send(new ReplaceOrderEncoder(), replace -> replace.request(2).originalClientOrderId(1).price(9_900)
                .quantity(3_000).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC).mode((short) 2));
            assertEquals(2_000, client.await("OrderAccepted").number("quantity"));
        }
    }

    private Response order(final RestClient owner, final String terms) throws Exception {
        return post(owner, "order", "market=" + market + " " + terms);
    }

    private Response quote(final String sides) throws Exception {
        return user.post("/api/v1/quotes", Map.of("quotes", List.of(fields("market=" + market + " " + sides))));
    }

    private Response operate(final String route, final String pairs) throws Exception {
        return post(exchange.operator(), "admin/markets/" + market + "/" + route, pairs);
    }

    private Response compatible(final String route, final String terms) throws Exception {
        final String query = "symbol=" + market + "&type=LIMIT&" + terms + "&timestamp=" + System.currentTimeMillis();
        final String target = "/api/v3/" + route + "?" + query + "&signature=" + RestClient.sign(user.apiSecret(), query);
        return user.send(user.request("POST", target, "").header("X-MBX-APIKEY", user.apiKey()));
    }

    private JsonNode listed() throws Exception {
        return ok(anybody.get("/api/v1/markets")).json().valueStream()
            .filter(each -> market.equals(each.path("symbol").asString())).findFirst().orElse(MissingNode.getInstance());
    }

    private static JsonNode show(final RestClient owner, final Response entered) throws Exception {
        return ok(owner.get("/api/v1/order?order_id=" + entered.text("order_id"))).json();
    }

    private static Response post(final RestClient client, final String route, final String pairs) throws Exception {
        return client.post("/api/v1/" + route, fields(pairs));
    }

    /** Parses {@code name=value name=value}. */
    private static Map<String, Object> fields(final String pairs) {
        final Map<String, Object> fields = new HashMap<>();
        for (final String pair : pairs.split(" ")) {
            final String[] parts = pair.split("=");
            fields.put(parts[0], parts[1].matches("true|false") ? Boolean.valueOf(parts[1]) : parts[1]);
        }
        return fields;
    }

    private static boolean has(final String pairs, final JsonNode json) {
        return fields(pairs).entrySet().stream().allMatch(field -> json.path(field.getKey()).asString().equals(field.getValue()));
    }

    private static void assertFields(final String pairs, final JsonNode json) {
        fields(pairs).forEach((name, value) -> assertEquals(value, json.path(name).asString(), name + " of " + json));
    }

    private static void refused(final int status, final String code, final Response response) throws Exception {
        assertEquals(status + " " + code, response.status() + " " + response.text("code"), response.body());
    }
}
