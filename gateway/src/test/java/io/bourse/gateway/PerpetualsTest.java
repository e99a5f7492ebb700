package io.bourse.gateway;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import io.bourse.client.rest.EventFeedClient;
import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.Query;
import io.bourse.engine.OrderFlags;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.testing.FixClient;
import io.bourse.gateway.testing.FuturesStream;
import io.bourse.gateway.testing.PolledClient;
import io.bourse.gateway.testing.RawFixClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.persistence.query.Consistency;
import io.bourse.testing.FreePorts;
import io.bourse.trading.BookBeginDecoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.BookOrderDecoder;
import io.bourse.trading.FillDecoder;
import io.bourse.trading.MarginAction;
import io.bourse.trading.MarkPriceDecoder;
import io.bourse.trading.NewOrderListEncoder;
import io.bourse.trading.OrderListType;
import io.bourse.trading.OrderType;
import io.bourse.trading.PositionDecoder;
import io.bourse.trading.SessionCode;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Perpetuals in every protocol. Each test has a market at 1,000, a user with 1,000 of margin, and an offer of 10. */
@Timeout(120)
@Tag("protocols")
final class PerpetualsTest {
    private static final AtomicInteger MARKETS = new AtomicInteger();

    private static TestExchange exchange;
    private static Gateway gateway;
    private static RestClient feeder;

    private final String base = "P" + MARKETS.incrementAndGet();
    private final String market = base + "_Q-PERP";
    private RestClient user;
    private RestClient maker;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        exchange.defineAssets("Q");
        gateway = exchange.gateway(2, "--binary-port", "0", "--fix-port", "0");
        feeder = newFeeder();
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @BeforeEach
    void list() throws Exception {
        exchange.defineAssets(base);
        ok(post(exchange.operator(), "admin/perpetuals?base=" + base + "&quote=Q&tick_size=1&step_size=1&price=1000" +
            "&brackets=0:10:50000&source_weights=1&resume_ms=0&mark_clamp_bps=0&liquidation_fee_ppm=10000"));
        user = exchange.trader("Q");
        maker = exchange.trader("Q");
        ok(post(user, "futures/transfer?asset=Q&amount=1000&idempotency_key=1"));
        ok(post(maker, "futures/transfer?asset=Q&amount=5000&idempotency_key=1"));
        moveIndex(1_000);
        ok(order(maker, "side=SELL&price=1000&quantity=10"));
    }

    @Test
    void shouldShowALiquidationInStreamsHistoryAndStatements() throws Exception {
        ok(order(user, "side=BUY&price=1000&quantity=10"));
        assertEquals("947.368421", get(user, "futures/account").at("/positions/0/liquidation_price").asString());
        ok(order(maker, "side=BUY&price=940&quantity=10&reduce_only=true"));
        final String key = ok(user.sendWith("POST", "/fapi/v1/listenKey", "", Map.of("X-MBX-APIKEY", user.apiKey())))
            .text("listenKey");
        final String forced = base.toLowerCase(Locale.ROOT) + "q@forceOrder";
        try (WebSocketClient own = new WebSocketClient(exchange.port(), "/private/stream?streams=" + key);
            WebSocketClient everybody = new WebSocketClient(exchange.port(), "/market/stream?streams=" + forced)) {
            moveIndex(950);
            assertEquals("MARGIN_CALL 10 BOTH -500 475", values(own.awaitStream(key), "e", "pa", "ps", "up", "mm"));
            assertEquals("500 475", values(get(exchange.operator(), "admin/perpetuals").get("at_risk"), "equity",
                "maintenance_margin"));
            moveIndex(940);
            assertEquals("SELL 10 940", values(everybody.awaitStream(forced), "S", "q", "ap"));
        }
        final long nowMs = System.currentTimeMillis();
        final String period = "?from_time=" + (nowMs - 600_000) + "&before_time=" + (nowMs + 1);
        assertEquals("306", values(get(user, "futures/account"), "wallet_balance"));
        assertEquals("-10 940 -600 94", values(get(user, "futures/ledger?cause=LIQUIDATION"), "quantity_change", "price",
            "amount", "fee"));
        assertEquals("0 1000 -600 -94 306", values(get(user, "futures/statement" + period),
            "opening", "transferred", "realised_profit", "insurance", "closing"));
        assertEquals("-1000 0 0", values(get(user, "user/statement" + period), "transferred", "traded", "fees_paid"));
        assertEquals("-600 94", values(fapi(user, "userTrades", "").get(1), "realizedPnl", "commission"));
        assertEquals(List.of(), exchange.tablesThatARebuildChanges());
    }

    @Test
    void shouldReportATakeoverAsAnOrderWithAFillInEveryProtocol(@TempDir final Path folder) throws Exception {
        final List<String> fills = new ArrayList<>();
        ok(admin("terms?index_jump_bps=0"));
        ok(admin("fund?amount=700&idempotency_key=1&other_user_id=" + maker.userId()));
        final long orderId = Long.parseLong(ok(order(user, "side=BUY&price=1000&quantity=10")).text("order_id")) + 1;
        final long fillId = 3_000_000_000_000_000L + 2 * orderId;
        try (FuturesStream binance = new FuturesStream(exchange.port(), user);
            WebSocketClient resumed = new WebSocketClient(exchange.port());
            FixClient fix = FixClient.withDictionary(gateway.fixPort(), user, folder);
            PolledClient binary = new PolledClient(user, gateway.binaryPort()) {
                @Override
                public void onFill(final FillDecoder it) {
                    fills.add(it.tradeId() + " " + it.side() + " " + it.quantity() + " " + it.price());
                }
            }) {
            binary.awaitResponses();
            moveIndex(850);
            binary.await(() -> fills.contains(fillId + " SELL 10 900"));
            fix.await("150=F 39=2 54=2 32=10 31=900 14=10 6=900 479=Q 20102=Y 848=strategy_type:1 527=" + fillId);
            assertEquals("NEW autoclose-" + orderId, values(binance.await("ORDER_TRADE_UPDATE"), "X", "c"));
            assertEquals("FILLED 10 -1000 " + fillId, values(binance.await("ORDER_TRADE_UPDATE"), "X", "z", "rp", "t"));
            resumed.send("{\"method\":\"AUTH\",\"params\":{\"user_id\":\"" + user.userId() + "\"},\"id\":1}");
            resumed.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"user\"],\"next_report\":3,\"id\":2}");
            TestExchange.await(() ->
                ("9000 " + fillId).equals(values(resumed.awaitStream("user"), "quote_quantity", "trade_id")));
        }
        assertEquals("FILLED 9000 true 1", values(get(user, "order?order_id=" + orderId), "order_status",
            "executed_quote_quantity", "liquidation", "strategy_type"));
        assertEquals(fapi(user, "allOrders", "&orderId=" + orderId), fapi(user, "forceOrders", ""));
        assertEquals(fillId + " SELL 9000 -1000", values(fapi(user, "userTrades", "&orderId=" + orderId), "id", "side",
            "quoteQty", "realizedPnl"));
        assertEquals(List.of("1000"), get(user, "trades?symbol=" + market).findValuesAsString("price"));
    }

    @Test
    void shouldPageThroughTradesDeleveragingAndSettlementInTheOrderOfTime() throws Exception {
        ok(admin("terms?index_jump_bps=0"));
        ok(order(user, "side=BUY&price=1000&quantity=10"));
        moveIndex(850);
        TestExchange.await(() ->
            "adl_autoclose".equals(values(fapi(maker, "forceOrders", "&autoCloseType=ADL"), "clientOrderId")));
        ok(post(user, "futures/transfer?asset=Q&amount=1000&idempotency_key=2"));
        ok(order(maker, "side=SELL&price=850&quantity=3"));
        ok(order(user, "side=BUY&price=850&quantity=3"));
        ok(post(exchange.operator(), "admin/markets/" + market + "/state?state=HALT"));
        ok(post(exchange.operator(), "admin/markets/" + market + "/state?state=DELISTED"));

        final JsonNode trades = fapi(maker, "userTrades", "");
        final List<String> ids = trades.findValuesAsString("id");
        assertEquals(List.of("SELL 10", "BUY 10", "SELL 3", "BUY 3"),
            trades.valueStream().map(trade -> values(trade, "side", "qty")).toList());
        assertEquals("2", ids.get(2));
        assertEquals("settlement_autoclose-" + values(trades.get(3), "orderId"),
            values(fapi(maker, "allOrders", "").get(3), "clientOrderId"));
        for (int i = 0; i < ids.size(); i++) {
            final long id = Long.parseLong(ids.get(i));
            assertEquals(ids.subList(i + 1, 4), fapi(maker, "userTrades", "&fromId=" + (id + 1)).findValuesAsString("id"));
            assertEquals(ids.subList(0, i).reversed(),
                get(maker, "user/trades?market=" + market + "&before=" + id).findValuesAsString("trade_id"));
        }
        try (Connection database = DriverManager.getConnection(exchange.option("--postgres-url"))) {
            assertTrue(Consistency.read(DSL.using(database)).isExecutionTraded());
        }
    }

    @Test
    void shouldRejectBadInputAndChangeNothing() {
        final String before = get(user, "futures/account").get("wallets").toString();
        final String terms = "admin/perpetuals/" + market + "/terms?";
        assertEquals("INSUFFICIENT_MARGIN", order(user, "side=BUY&price=1000&quantity=11").text("code"));
        assertEquals("REDUCE_ONLY_REJECTED", order(user, "side=BUY&price=1000&quantity=1&reduce_only=true").text("code"));
        assertEquals("INVALID_ORDER_FLAGS", order(user, "side=BUY&price=1000&quantity=1&trigger_on_mark=true").text("code"));
        assertEquals("INVALID_LEVERAGE", post(user, "futures/leverage?leverage=4294967297&market=" + market).text("code"));
        assertEquals("NO_ISOLATED_POSITION", post(user, "futures/margin?amount=1&market=" + market).text("code"));
        assertEquals("INSUFFICIENT_MARGIN", post(user, "futures/transfer?asset=Q&amount=-1001&idempotency_key=2").text("code"));
        assertEquals("IDEMPOTENCY_MISMATCH", post(user, "futures/transfer?asset=Q&amount=-1000&idempotency_key=1").text("code"));
        ok(post(user, "futures/transfer?asset=Q&amount=1000&idempotency_key=1"));
        assertEquals("INVALID_BRACKETS", post(exchange.operator(), terms + "brackets=0:10:50000,100:20:60000").text("code"));
        assertEquals("MARK_CLAMP_TOO_WIDE", post(exchange.operator(), terms + "mark_clamp_bps=300").text("code"));
        assertEquals("INVALID_PRICE", report(feeder, 0).text("code"));
        report(user, 1).refused(403);
        report(exchange.operator(), 1).refused(403);
        post(feeder, terms + "resume_ms=1").refused(403);
        assertEquals(before, get(user, "futures/account").get("wallets").toString());
        assertEquals("[]", get(user, "markets").toString());
    }

    @Test
    void shouldServeFixWithThePublishedDictionary(@TempDir final Path folder) throws Exception {
        try (FixClient fix = FixClient.withDictionary(gateway.fixPort(), user, folder)) {
            fix.send("UM", "11=a 55=" + market + " 20103=TRANSFER 20104=250");
            fix.await("11=a");
            fix.send("AN", "710=p 724=0 263=1 1=own 581=1 715=20270101 60=20270101-00:00:00");
            fix.await("710=p 727=0");
            fix.send("D", "11=b 55=" + market + " 54=1 40=2 44=1000 38=4");
            assertEquals("4", fix.await("710=p 58=TRADE 20107=200").getGroup(1, 702).getString(704));
            fix.send("D", "11=c 55=" + market + " 54=2 40=3 99=990 20100=Y 20101=Y 20120=Y 20121=Y");
            fix.await("11=c 150=0 20100=Y 20120=Y 20121=Y");
            fix.send("BB", "909=w");
            fix.await("909=w 900=1250 899=850");
            fix.send("e", "324=s 263=0 55=" + market);
            fix.await("324=s 20109=1000 20113=N");
            ok(order(maker, "side=BUY&price=985&quantity=4"));
            moveIndex(989);
            fix.await("11=c 39=2 32=4 31=985");
        }
    }

    @Test
    void shouldKeepTheSubscriptionToPositionsIfItsEndIsRejected() throws Exception {
        final String others = " 724=0 1=own 581=1 715=20270101 60=20270101-00:00:00";
        try (RawFixClient fix = new RawFixClient(gateway.fixPort(), user, 1)) {
            fix.logOn("141=Y");
            fix.sendTogether("AN", "710=begin 263=1" + others, "710=end 263=2" + others);
            assertTrue(FixClient.text(fix.await("35=j 372=AN"), 58).startsWith("BUSY"));
            fix.await("710=begin 727=0");
            ok(order(user, "side=BUY&price=1000&quantity=4"));
            fix.await("710=begin 58=TRADE");
        }
    }

    @Test
    void shouldServeTheBinaryProtocol() {
        final int id = MARKETS.get();
        final Set<String> told = new HashSet<>();
        try (PolledClient polled = new PolledClient(user, gateway.binaryPort()) {
            @Override
            public void onPosition(final PositionDecoder it) {
                told.add(it.quantity() + " with " + it.isolatedBalance() * 100 / it.cost() + " %");
            }

            @Override
            public void onMarkPrice(final MarkPriceDecoder it) {
                told.add(it.instrumentId() + " at " + it.markPrice());
            }
        }) {
            polled.awaitResponses();
            polled.client.query(Query.PERPETUALS);
            polled.await(() -> told.contains(id + " at 1000"));
            polled.client.changeMargin().instrumentId(id).action(MarginAction.USE_ISOLATED);
            polled.client.send();
            polled.client.changeMargin().instrumentId(id).action(MarginAction.SET_LEVERAGE).value(5);
            polled.client.send();
            polled.client.newOrder().instrumentId(id).side(io.bourse.trading.Side.BUY).price(1_000).quantity(2);
            polled.client.send();
            polled.awaitResponses();
            polled.client.query(Query.POSITIONS);
            polled.await(() -> told.contains("2 with 20 %"));
        }
    }

    @Test
    void shouldCountTheTransfersOfAllProtocolsTogether(@TempDir final Path folder) throws Exception {
        final Set<Integer> refusals = new HashSet<>();
        try (PolledClient polled = new PolledClient(user, gateway.binaryPort()) {
            @Override
            public void onRequestNotExecuted(final long request, final int code, final int retryAfterMs) {
                refusals.add(code);
            }
        }) {
            polled.awaitResponses();
            for (int i = 0; i < 201; i++) {
                polled.client.changeMargin().instrumentId(MARKETS.get()).action(MarginAction.TRANSFER).value(-1);
                polled.client.send();
            }
            polled.await(() -> refusals.contains(SessionCode.THROTTLED.value()));
        }
        try (FixClient fix = FixClient.withDictionary(gateway.fixPort(), user, folder)) {
            fix.send("UM", "11=a 55=" + market + " 20103=TRANSFER 20104=-1");
            assertTrue(fix.await("372=UM").getString(58).contains("200 transfers"));
            fix.send("UM", "11=b 55=" + market + " 20103=SET_LEVERAGE 20104=2");
            fix.await("11=b");
        }
        final RestClient same = user.at("http://127.0.0.1:" + gateway.port());
        post(same, "futures/transfer?asset=Q&amount=-1&idempotency_key=late").refused(429);
        ok(post(same, "futures/transfer?asset=Q&amount=1&idempotency_key=top-up"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"REST", "binary", "FIX"})
    void shouldProtectWhatAnEntryHasFilledWithItsExit(final String protocol, @TempDir final Path folder) throws Exception {
        switch (protocol) {
            case "REST" -> ok(user.post("/api/v1/order/list", Map.of("market", market, "list_type", "OTO", "orders", List.of(
                Map.of("side", "BUY", "price", "990", "quantity", "6"), Map.of("side", "SELL", "type", "STOP_LOSS",
                    "stop_price", "970", "quantity", "6", "reduce_only", true, "trigger_on_mark", true)))));
            case "binary" -> enterBinaryList();
            default -> enterFixList(folder);
        }
        ok(order(maker, "side=SELL&price=990&quantity=4"));
        ok(order(maker, "side=BUY&price=965&quantity=10"));
        assertEquals("4", get(user, "futures/account").at("/positions/0/position_quantity").asString());

        moveIndex(968);

        assertEquals("900", values(get(user, "futures/account"), "wallet_balance"));
        assertEquals(List.of("EXPIRED", "FILLED"),
            fapi(user, "allOrders", "").findValuesAsString("status").stream().sorted().toList());
    }

    @Test
    void shouldTellOneStatusOfAnOrderThatMeetsItsOwnersExit() {
        ok(order(user, "side=BUY&price=1000&quantity=5"));
        ok(order(user, "side=SELL&price=999&quantity=5&reduce_only=true"));

        final RestClient.Response response = ok(order(user, "side=BUY&price=999&quantity=1"));

        assertEquals("EXPIRED_IN_MATCH", response.text("order_status"));
        assertEquals(response.text("order_status"),
            fapi(user, "order", "&orderId=" + response.text("order_id")).path("status").asString());
    }

    private void enterBinaryList() throws Exception {
        assertTrue(ok(TestExchange.client(gateway.port()).get("/sbe/bourse-trading.xml")).body().contains("NewOrderList"));
        try (PolledClient polled = new PolledClient(user, gateway.binaryPort())) {
            polled.awaitResponses();
            final NewOrderListEncoder.OrdersEncoder orders =
                polled.client.newOrderList().instrumentId(MARKETS.get()).listType(OrderListType.OTO).ordersCount(2);
            orders.next().side(Side.BUY).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC).price(990).quantity(6);
            orders.next().side(Side.SELL).orderType(OrderType.STOP_LOSS).timeInForce(TimeInForce.GTC).stopPrice(970).quantity(6)
                .flags((short) (OrderFlags.REDUCE_ONLY | OrderFlags.TRIGGER_ON_MARK));
            polled.client.send();
            polled.awaitResponses();
        }
    }

    private void enterFixList(final Path folder) throws Exception {
        try (FixClient fix = FixClient.withDictionary(gateway.fixPort(), user, folder)) {
            fix.send("E", "66=list 68=2 69=OTO 394=3 11=a 67=1 55=" + market + " 54=1 38=6 40=2 44=990 " +
                "11=b 67=2 55=" + market + " 54=2 38=6 40=3 99=970 18=E 20101=Y");
            fix.await("35=N 66=list 431=3");
        }
    }

    @Test
    void shouldReportAStopThatRestsAndFollowsTheMark(@TempDir final Path folder) throws Exception {
        ok(order(user, "side=BUY&price=1000&quantity=4"));
        ok(order(maker, "side=BUY&price=930&quantity=4"));
        try (FixClient fix = FixClient.withDictionary(gateway.fixPort(), user, folder)) {
            fix.send("D", "11=c 55=" + market + " 54=2 40=3 99=990 20100=Y 20101=Y");
            final String id = fix.await("11=c 150=0").getString(37);
            moveIndex(989);
            fix.await("11=c 44=940 151=4");
            assertEquals("940 4", values(get(user, "order?order_id=" + id), "price", "quantity"));
            moveIndex(970);
            fix.await("11=c 39=2 32=4 31=930");
            assertEquals("922 4", values(get(user, "order?order_id=" + id), "price", "executed_quantity"));
        }
    }

    @Test
    void shouldAddARestingClosePositionStopToTheBookWithoutLoadingItAgain() throws Exception {
        final List<String> told = new ArrayList<>();
        ok(order(user, "side=BUY&price=1000&quantity=10"));
        try (PolledClient reader = new PolledClient(maker, gateway.binaryPort()) {
            @Override
            public void onBookBegin(final BookBeginDecoder book) {
                told.add("snapshot");
            }

            @Override
            public void onBookOrder(final BookOrderDecoder order) {
                told.add(order.quantity() + " at " + order.price());
            }
        }) {
            reader.awaitResponses();
            reader.client.subscribe(MARKETS.get(), BookDepth.ORDERS);
            reader.await(() -> !told.isEmpty());
            ok(order(user, "side=SELL&type=STOP_LOSS&stop_price=990&close_position=true&trigger_on_mark=true"));
            moveIndex(989);
            reader.await(() -> told.size() > 1);
            assertEquals(List.of("snapshot", "10 at 989"), told);
        }
    }

    @Test
    void shouldBindASourceToAKeyAndKeepItsHistory() throws Exception {
        final RestClient other = newFeeder();
        assertEquals("INVALID_SETTING", admin("terms?source_keys=" + user.apiKey()).text("code"));
        ok(admin("terms?source_keys=" + feeder.apiKey()));
        ok(admin("terms?resume_ms=0"));
        report(other, 990).refused(403);
        ok(report(feeder, 3));
        TestExchange.await(() -> "3".equals(values(get(exchange.operator(), "admin/perpetuals/" + market + "/sources?source=1"),
            "low")));
        assertEquals("1000", values(perpetual(), "index_price"));
        assertTrue(values(perpetual(), "source_keys").startsWith("id:"));
    }

    @Test
    void shouldPredictTheLossOfAMove() throws Exception {
        ok(admin("terms?index_jump_bps=0"));
        ok(admin("fund?amount=700&idempotency_key=1&other_user_id=" + maker.userId()));
        ok(order(user, "side=BUY&price=1000&quantity=10"));
        assertEquals("0 0 0 0", stress("move_percent=-5"));
        assertEquals("1 0 0 0", stress("move_percent=-6"));
        assertEquals("1 0 0 0", stress("brackets=0:5:110000"));
        assertEquals("1 1 700 300", stress("move_percent=-20"));
        assertEquals("1 1 500 0", stress("move_percent=-15"));
        exchange.operator().get("/api/v1/admin/perpetuals/stress?move_percent=-100").refused(400);
        moveIndex(850);
        TestExchange.await(() -> "200".equals(values(perpetual(), "fund_equity")));
        assertEquals("0 0 170 0", stress("move_percent=-2"));
    }

    @Test
    void shouldBoundOnlyAggressiveLimitsByTheProposedBand() {
        assertEquals("PRICE_OUTSIDE_BAND", order(user, "side=BUY&price=1101&quantity=1").text("code"));
        assertEquals("NOTIONAL_BELOW_MINIMUM", order(user, "side=BUY&price=4&quantity=1").text("code"));
        ok(order(user, "side=SELL&price=2000&quantity=1"));
    }

    @Test
    void shouldAskForConsentToWhatCanMoveMoney() throws Exception {
        final RestClient second = exchange.newOperator(exchange.port());
        final long laterMs = System.currentTimeMillis() + 3_600_000;
        ok(order(user, "side=BUY&price=1000&quantity=10"));
        ok(order(maker, "side=BUY&price=1000&quantity=4"));
        final Consumer<String> agreed = request -> {
            final String target = "admin/" + request.replace("*", market);
            assertEquals("APPROVAL_NEEDED", post(exchange.operator(), target).text("code"), target);
            ok(post(second, target));
        };
        ok(post(second, "admin/controls?is_strict=true"));
        try {
            assertEquals("APPROVAL_NEEDED", admin("close-position?customer_id=" + user.userId()).text("code"));
            assertEquals(user.userId() + " 10",
                values(get(second, "admin/proposals").findPath("affected_position"), "user_id", "position_quantity"));
            Stream.of("markets/*/rules?price_range_bps=1", "perpetuals/*/close-position?customer_id=" + user.userId(),
                "perpetuals/*/position-limit?notional_limit=1&customer_id=" + user.userId(),
                "perpetuals/*/terms?isolated_only=true&effective_time=" + laterMs, "perpetuals/*/reduce-only?is_reduce_only=true",
                "perpetuals/*/delisting?settlement_price=990&effective_time=" + laterMs).forEach(agreed);
            assertEquals("true 990 true " + laterMs, values(perpetual().findPath("restrictions"), "is_reduce_only",
                "settlement_price", "isolated_only", "delisting_time"));
            ok(post(second, "admin/markets/" + market + "/state?state=HALT"));
            agreed.accept("markets/*/state?state=DELISTED");
            assertEquals("-6 990", values(get(user, "futures/ledger?cause=SETTLEMENT"), "quantity_change", "price"));
        } finally {
            agreed.accept("controls?is_strict=false");
        }
        assertEquals("APPROVAL_NEEDED", admin("share-deficit").text("code"));
        assertEquals(List.of("0"), get(second, "admin/proposals").findValuesAsString("deficit"));
        assertEquals("INVALID_STATE", post(second, "admin/perpetuals/" + market + "/share-deficit").text("code"));
    }

    @Test
    void shouldMailAMarginCallAndALiquidation() throws Exception {
        final GreenMail server = new GreenMail(new ServerSetup(FreePorts.tcp(), "127.0.0.1", ServerSetup.PROTOCOL_SMTP));
        server.start();
        try (Gateway mailing = exchange.launchGateway(3, "--mail-url", "smtp://127.0.0.1:" + server.getSmtp().getPort(),
            "--mail-from", "mail@example.org")) {
            final RestClient session = exchange.session().at("http://127.0.0.1:" + mailing.port());
            TestExchange.await(() -> session.get("/api/v1/ready").isOk());
            ok(session.post("/api/v1/user/mail", Map.of("mail_address", "ada@example.org", "password", "correct horse")));
            assertTrue(server.waitForIncomingEmail(30_000, 1));
            final String code = Pattern.compile("(?m)^\\S{37,}").matcher(server.getReceivedMessages()[0].getContent().toString())
                .results().findFirst().orElseThrow().group();
            ok(session.post("/api/v1/user/mail/confirm", Map.of("mail_code", code)));
            ok(post(session, "futures/transfer?asset=Q&amount=1000&idempotency_key=1"));
            ok(order(session, "side=BUY&price=1000&quantity=10"));
            ok(order(maker, "side=BUY&price=940&quantity=10&reduce_only=true"));

            moveIndex(950);
            TestExchange.await(() -> hasMail(server, "Your position in " + market + " is close to liquidation"));
            moveIndex(940);
            TestExchange.await(() -> hasMail(server, "closed all or a part of your position in " + market));
        } finally {
            server.stop();
        }
    }

    /** The fills outside the book of this market, each with the cause of its order. */
    private List<String> fillsInFeed() throws InterruptedException {
        final List<JsonNode> events = new EventFeedClient(List.of(exchange.newViewer()), List.of("order", "fill"),
            Duration.ofSeconds(30)).read(null, Duration.ZERO).events();
        final Map<JsonNode, String> causes = events.stream().filter(it -> it.has("forced_by"))
            .collect(Collectors.toMap(it -> it.get("order_id"), it -> it.get("forced_by").asString()));
        return events.stream().filter(it -> values(it, "event_type", "market").equals("FILL " + market))
            .map(it -> causes.get(it.get("order_id")) + " " + values(it, "side", "quantity", "price")).toList();
    }

    private static boolean hasMail(final GreenMail server, final String text) throws Exception {
        for (final var letter : server.getReceivedMessages()) {
            if (letter.getContent().toString().replaceAll("\\s+", " ").contains(text)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void shouldHandALiquidationToABackstopMaker() throws Exception {
        final RestClient backstop = exchange.trader("Q");
        final String offer = "futures/backstop?market=" + market;
        ok(admin("terms?fund_max_quantity=0&liquidation_wait_ms=0"));
        ok(post(backstop, "futures/transfer?asset=Q&amount=5000&idempotency_key=1"));
        ok(post(backstop, offer + "&backstop_notional=20000"));
        assertEquals("INVALID_AMOUNT", post(backstop, offer + "&backstop_notional=-1").text("code"));
        assertEquals("INVALID_AMOUNT", post(backstop, offer + "&backstop_notional=900000000").text("code"));
        assertEquals("20000", values(get(backstop, offer), "backstop_notional"));
        assertEquals("0", values(get(user, offer), "backstop_notional"));
        ok(order(user, "side=BUY&price=1000&quantity=10"));

        moveIndex(940);

        assertEquals(List.of("TAKEOVER SELL 10 938", "BACKSTOP BUY 10 938"), fillsInFeed());
        assertEquals("10 938", values(get(backstop, "futures/ledger?cause=INSURANCE"), "quantity_change", "price"));
        assertEquals("-10", values(get(maker, "futures/account"), "position_quantity"));
        ok(post(backstop, offer + "&backstop_notional=0"));
        assertEquals("0", values(get(backstop, offer), "backstop_notional"));
    }

    @Test
    void shouldAuditTheFirstPriceAJumpAndARefusal() throws Exception {
        final RestClient other = newFeeder();
        ok(admin("terms?source_keys=" + feeder.apiKey()));
        moveIndex(1_001);
        moveIndex(920);
        report(other, 500).refused(403);
        report(other, 501).refused(403);

        assertEquals(List.of(other.apiKey() + " 500 NOT_AUTHORISED", feeder.apiKey() + " 920 OK", feeder.apiKey() + " 1000 OK"),
            get(exchange.operator(), "admin/audit?subject=" + market).valueStream()
                .filter(it -> values(it, "action").endsWith("/index")).map(it -> values(it, "api_key", "price", "outcome"))
                .toList());
    }

    @Test
    void shouldMoveTheStopOfAnOpenEntryInTheListAndTheHistory() throws Exception {
        ok(user.post("/api/v1/order/list", Map.of("market", market, "list_type", "OTO", "orders", List.of(
            Map.of("side", "BUY", "price", "990", "quantity", "5"), Map.of("side", "SELL", "type", "STOP_LOSS",
                "stop_price", "970", "quantity", "5", "reduce_only", true, "trigger_on_mark", true)))));
        ok(order(maker, "side=SELL&price=990&quantity=2"));
        assertEquals("970 2 ALL_FOR_NOW", values(get(user, "futures/exits"), "stop_price", "covered_quantity", "coverage"));
        ok(order(user, "side=BUY&price=1000&quantity=4"));
        assertEquals("970 5 PART", values(get(user, "futures/exits"), "stop_price", "covered_quantity", "coverage"));
        final String exits = "futures/exits?market=" + market + "&stop_loss_price=960";
        assertEquals("TERMS_CHANGED 6", values(post(user, exits + "&position_quantity=2").refused(409).json(), "code",
            "position_quantity"));
        post(user, exits + "&take_profit_price=999").refused(422);
        post(user, exits + "&take_profit_price=-1").refused(400);

        ok(post(user, exits + "&position_quantity=6"));

        assertEquals(List.of("960 5 PART", "960 6 POSITION"), get(user, "futures/exits").valueStream()
            .map(it -> values(it, "stop_price", "covered_quantity", "coverage")).toList());
        assertEquals(List.of("960", "960"), get(user, "orders?status=all").findValuesAsString("stop_price"));
        assertEquals(List.of(), exchange.tablesThatARebuildChanges());
    }

    @Test
    void shouldCloseAndMoveMarginOnlyAsSeen() {
        ok(post(user, "futures/margin-mode?margin_mode=ISOLATED&market=" + market));
        assertEquals("9 500", values(get(user, "futures/preview?side=BUY&quantity=5&market=" + market), "max_quantity", "cost"));
        assertEquals("INSUFFICIENT_MARGIN", values(get(user, "futures/preview?side=BUY&quantity=11&market=" + market), "code"));
        ok(order(user, "side=BUY&price=1000&quantity=5"));
        ok(order(maker, "side=BUY&price=999&quantity=5"));
        final String margin = "futures/margin?amount=20&market=" + market;
        final String once = margin + "&first_sent=" + System.currentTimeMillis();
        ok(post(user, once));
        assertEquals("ALREADY_RECEIVED", post(user, once).refused(409).text("code"));
        assertEquals("520", post(user, margin + "&isolated_balance=500").refused(409).text("isolated_balance"));
        ok(post(user, margin + "&isolated_balance=520.0"));

        final String close = "order/close?market=" + market;
        assertEquals("5", post(user, close + "&position_quantity=-5").refused(409).text("position_quantity"));
        assertEquals("FILLED", ok(post(user, close + "&position_quantity=5")).text("order_status"));
        assertEquals("REDUCE_ONLY_REJECTED", post(user, close).refused(409).text("code"));
    }

    @Test
    void shouldShowAndCloseThePositionOfACustomer() {
        final String positions = "admin/perpetuals/positions?customer_id=";
        ok(order(user, "side=BUY&price=1000&quantity=10"));
        ok(order(maker, "side=BUY&price=1000&quantity=4"));
        assertEquals("10 1000", values(get(exchange.operator(), positions + user.userId()), "position_quantity", "equity"));
        ok(admin("close-position?customer_id=" + user.userId()));
        assertEquals("6", values(get(exchange.operator(), positions + user.userId()), "position_quantity"));
        maker.get("/api/v1/" + positions + user.userId()).refused(403);
        exchange.operator().get("/api/v1/" + positions + UUID.randomUUID()).refused(404);
    }

    private static RestClient newFeeder() {
        final Users.NewKey key = exchange.withUsers(users -> {
            final UUID id = UUID.randomUUID();
            users.create(id, null, null, Users.Role.OPERATOR);
            return users.apiKeys().createKey(id, new Users.KeyTerms("feeder", EnumSet.of(Users.Scope.INDEX), null), null);
        });
        return exchange.operator().signedBy(key.apiKey(), key.apiSecret());
    }

    private RestClient.Response admin(final String target) {
        return post(exchange.operator(), "admin/perpetuals/" + market + "/" + target);
    }

    private JsonNode fapi(final RestClient client, final String route, final String fields) {
        final String query = "symbol=" + base + "Q" + fields + "&timestamp=" + System.currentTimeMillis();
        final String target = "/fapi/v1/" + route + "?" + query + "&signature=" + RestClient.sign(client.apiSecret(), query);
        return ok(client.sendWith("GET", target, "", Map.of("X-MBX-APIKEY", client.apiKey()))).json();
    }

    private JsonNode perpetual() {
        return get(user, "perpetuals?symbol=" + market);
    }

    private String stress(final String fields) {
        final JsonNode row = get(exchange.operator(), "admin/perpetuals/stress?market=" + market + "&" + fields).valueStream()
            .filter(it -> market.equals(it.path("market").asString())).findFirst().orElseThrow();
        return values(row, "liquidated_count", "bankrupt_count", "fund_loss", "uncovered_loss");
    }

    private void moveIndex(final int price) throws Exception {
        ok(report(feeder, price));
        TestExchange.await(() ->
            get(exchange.operator(), "perpetuals?symbol=" + market).at("/0/mark_price").asDecimal().intValue() == price);
    }

    private RestClient.Response report(final RestClient client, final int price) {
        return post(client, "admin/index?source=1&market=" + market + "&price=" + price + "&timestamp=" +
            (System.currentTimeMillis() - 5));
    }

    private RestClient.Response order(final RestClient client, final String fields) {
        return post(client, "order?market=" + market + "&" + fields);
    }

    private static RestClient.Response post(final RestClient client, final String target) {
        return client.post("/api/v1/" + target, Map.of());
    }

    private static JsonNode get(final RestClient client, final String target) {
        return ok(client.get("/api/v1/" + target)).json();
    }

    private static String values(final JsonNode tree, final String... names) {
        return Stream.of(names).map(name -> tree.findPath(name).asString()).collect(Collectors.joining(" "));
    }
}
