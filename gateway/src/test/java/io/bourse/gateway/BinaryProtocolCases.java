package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.BinaryClient.Message;
import io.bourse.gateway.testing.LeakWatch;
import io.bourse.gateway.testing.RawFixClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.trading.AmendOrderEncoder;
import io.bourse.trading.BalancesRequestEncoder;
import io.bourse.trading.CancelOrderEncoder;
import io.bourse.trading.InstrumentsRequestEncoder;
import io.bourse.trading.LogonEncoder;
import io.bourse.trading.MassCancelEncoder;
import io.bourse.trading.MassQuoteEncoder;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.OpenOrdersRequestEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.ReplaceOrderEncoder;
import io.bourse.trading.ResetProtectionEncoder;
import io.bourse.trading.RetransmitRequestEncoder;
import io.bourse.trading.SelfTradePrevention;
import io.bourse.trading.SessionCode;
import io.bourse.trading.Side;
import io.bourse.trading.SubscribeEncoder;
import io.bourse.trading.TimeInForce;
import io.bourse.trading.UnsubscribeEncoder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import static io.bourse.gateway.testing.BinaryClient.assertFields;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the binary protocol on two gateways of one exchange, including all kinds of disconnect. */
@Timeout(120)
@ExtendWith(LeakWatch.class)
abstract class BinaryProtocolCases {
    private static final String MARKET = "BIN_QUO";
    private static final Consumer<LogonEncoder> SELDOM = logon -> logon.heartbeatMs(30_000);
    private static TestExchange exchange;
    private static Gateway first;
    private static Gateway second;
    private static int instrumentId;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("BIN", "QUO", "MMB", "MMQ");
        exchange.defineMarket("BIN", "QUO");
        exchange.defineMarket("MMB", "MMQ");
        first = exchange.gateway(2, "--binary-port", "0", "--report-memory", "64");
        second = exchange.gateway(
            3, "--binary-port", "0", "--fix-port", "0", "--report-memory", "1", "--binary-requests-per-second", "200");
        try (BinaryClient client = new BinaryClient(first.binaryPort()).logOn(exchange.trader("BIN", "QUO"), 1, 0)) {
            client.await("LogonAck");
            client.send(new InstrumentsRequestEncoder(), request -> request.queryId(9));
            instrumentId = (int) client.await(each -> MARKET.equals(each.text("symbol")), MARKET).number("instrumentId");
        }
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    private static Consumer<NewOrderEncoder> limit(final long request, final Side side, final long quantity, final long price) {
        return order -> order.request(request).sendTimeNs(77 + request).clientOrderId(1_000 + request).price(price)
            .quantity(quantity).instrumentId(instrumentId).side(side).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC)
            .selfTradePrevention(SelfTradePrevention.NONE);
    }

    @Test
    void shouldReportWhatBecomesOfOrdersAndRequests() throws Exception {
        final RestClient user = exchange.trader("BIN", "QUO");
        final RestClient other = exchange.trader("BIN", "QUO");
        try (BinaryClient maker = new BinaryClient(first.binaryPort()).logOn(user, 5, 0);
            BinaryClient taker = new BinaryClient(second.binaryPort()).logOn(other, 5, 0)) {
            assertFields("lastRequest=0 nextReport=1 newestReport=0 requestsPerSecond=10000", maker.await("LogonAck"));
            assertFields("requestsPerSecond=200", taker.await("LogonAck"));
            maker.send(new NewOrderEncoder(), limit(1, Side.SELL, 10, 15_000));
            final Message accepted = maker.await("OrderAccepted");
            assertFields("report=1 clientOrderId=1001 price=15000 quantity=10 side=SELL orderType=LIMIT timeInForce=GTC",
                accepted);
            final Message done = maker.await("RequestDone");
            assertFields("report=2 request=1 code=0 status=NEW remaining=10 sendTimeNs=78 sessionId=5", done);
            assertTrue(done.number("receivedTimeNs") > 0 && done.number("sentTimeNs") >= done.number("receivedTimeNs"),
                done.toString());

            taker.send(new NewOrderEncoder(), limit(1, Side.BUY, 4, 15_000));
            assertFields("tradeId=1 quantity=4 price=15000 remaining=0 isMaker=0 side=BUY", taker.await("Fill"));
            assertFields("status=FILLED executed=4", taker.await("RequestDone"));
            assertFields("report=3 quantity=4 remaining=6 isMaker=1 side=SELL orderId=" + accepted.text("orderId"),
                maker.await("Fill"));

            maker.send(new AmendOrderEncoder(), amend -> amend.request(2).clientOrderId(1_001).price(15_000).quantity(8));
            assertFields("report=4 quantity=8 remaining=4 executed=4 keepsPriority=1", maker.await("OrderAmended"));
            maker.send(new ReplaceOrderEncoder(), replace -> replace.request(3).originalClientOrderId(1_001).clientOrderId(7)
                .price(15_100).quantity(3).orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC));
            assertFields("status=CANCELLED reason=3 remaining=4 executed=4", maker.await("OrderClosed"));
            assertFields("clientOrderId=7 price=15100 quantity=3", maker.await("OrderAccepted"));
            maker.send(new CancelOrderEncoder(), cancel -> cancel.request(4).clientOrderId(7));
            assertFields("clientOrderId=7 status=CANCELLED reason=1 remaining=3", maker.await("OrderClosed"));
            assertFields("request=4 status=CANCELLED", maker.await("RequestDone"));
            maker.send(new CancelOrderEncoder(), cancel -> cancel.request(5).clientOrderId(7));
            assertFields("request=5 code=27 status=NULL_VAL", maker.await("RequestDone"));

            // An order entered over REST produces the same reports. REST carries the client order id as a string.
            ok(user.post("/api/v1/order", Map.of("market", MARKET, "side", "Buy", "type", "Limit", "price", "1.23",
                "quantity", "1", "client_order_id", "4711")));
            assertFields("clientOrderId=4711 price=123 quantity=1000", maker.await("OrderAccepted"));
            maker.send(new MassCancelEncoder(), cancel -> cancel.request(6).side(Side.NULL_VAL).onlySession((short) 1));
            assertFields("request=6 count=0", maker.await("RequestDone"));
            maker.send(new MassCancelEncoder(), cancel -> cancel.request(7).side(Side.NULL_VAL));
            assertFields("clientOrderId=4711 reason=2", maker.await("OrderClosed"));
            assertFields("request=7 count=1", maker.await("RequestDone"));
        }
    }

    /** Rejected sides are reported, and the fill that triggers the protection cancels all quotes. */
    @Test
    void shouldReplaceQuotesUntilTheyHaveTradedTooMuch() throws Exception {
        final RestClient user = exchange.trader("MMB", "MMQ");
        final RestClient other = exchange.trader("MMB", "MMQ");
        try (BinaryClient maker = new BinaryClient(first.binaryPort()).logOn(user, 5, 0);
            BinaryClient taker = new BinaryClient(second.binaryPort()).logOn(other, 5, 0)) {
            maker.await("LogonAck");
            taker.await("LogonAck");
            maker.send(new InstrumentsRequestEncoder(), request -> request.queryId(9));
            final int market = (int) maker.await(each -> "MMB_MMQ".equals(each.text("symbol")), "MMB_MMQ").number("instrumentId");
            maker.send(new MassQuoteEncoder(), quotes(market, 1, 20_000, 20_100));
            assertFields("request=1 code=65 count=0", maker.await("RequestDone"));
            maker.send(new ResetProtectionEncoder(), reset -> reset.request(2).quoteSetId(3).windowNs(1_000_000_000).maxFills(1));
            assertFields("request=2 code=0 orderId=0", maker.await("RequestDone"));
            maker.send(new MassQuoteEncoder(), quotes(market, 3, 20_000, 20_100));
            assertFields("side=BUY price=20000 quantity=10 orderType=LIMIT_MAKER quoteSetId=3 cancelOnDisconnect=1",
                maker.await("OrderAccepted"));
            assertFields("side=SELL price=20100 quoteSetId=3", maker.await("OrderAccepted"));
            assertFields("request=3 code=0 count=0 orderId=0", maker.await("RequestDone"));

            taker.send(new NewOrderEncoder(), limit(1, Side.BUY, 1, 20_050).andThen(order -> order.instrumentId(market)));
            taker.await("RequestDone");
            maker.send(new MassQuoteEncoder(), quotes(market, 4, 20_010, 20_050));
            assertFields("side=BUY price=20010 keepsPriority=0", maker.await("OrderAmended"));
            assertFields("side=SELL reason=1", maker.await("OrderClosed"));
            assertFields("side=SELL code=54 quoteSetId=3 instrumentId=" + market, maker.await("QuoteRejected"));
            assertFields("request=4 code=0 count=1", maker.await("RequestDone"));

            maker.send(new MassQuoteEncoder(), quotes(market, 5, 20_010, 20_100));
            maker.await("RequestDone");
            taker.send(new MassCancelEncoder(), cancel -> cancel.request(2).side(Side.NULL_VAL));
            taker.send(new NewOrderEncoder(), limit(3, Side.SELL, 4, 20_010).andThen(order -> order.instrumentId(market)));
            assertFields("side=BUY quantity=4 remaining=6", maker.await("Fill"));
            assertFields("side=BUY reason=19 remaining=6", maker.await("OrderClosed"));
            assertFields("side=SELL reason=19 remaining=10", maker.await("OrderClosed"));
            maker.send(new MassQuoteEncoder(), quotes(market, 6, 20_010, 20_100));
            assertFields("request=6 code=65", maker.await("RequestDone"));
        }
    }

    private static Consumer<MassQuoteEncoder> quotes(
        final int market, final long request, final long bid, final long ask) {
        return quotes -> quotes.request(request).quoteSetId(3).quotesCount(1).next().instrumentId(market)
            .bidPrice(bid).bidQuantity(10).askPrice(ask).askQuantity(10);
    }

    /** The connection is cut with reports unread. Another gateway delivers each report exactly once. */
    @Test
    void shouldGoOnAtAnyGatewayWithoutLossOrRepetition() throws Exception {
        final RestClient user = exchange.trader("BIN", "QUO");
        try (BinaryClient client = new BinaryClient(first.binaryPort()).logOn(user, 1, 0)) {
            client.await("LogonAck");
            for (int request = 1; request <= 50; request++) {
                client.send(new NewOrderEncoder(), limit(request, Side.BUY, 1, 100 + request));
            }
            client.await(each -> "RequestDone".equals(each.name()) && each.number("request") == 10, "answer 10");
        }
        long lastRequest = 0;
        for (final Gateway gateway : List.of(second, first, second)) {
            try (BinaryClient client = new BinaryClient(gateway.binaryPort()).logOn(user, 1, 1)) {
                final Message ack = client.await("LogonAck");
                // Earlier requests may still be in flight. A resent request is executed only once.
                for (long request = ack.number("lastRequest") + 1; request <= 50; request++) {
                    client.send(new NewOrderEncoder(), limit(request, Side.BUY, 1, 100 + request));
                }
                for (long request = 1; request <= 50; request++) {
                    assertFields("report=" + (2 * request - 1) + " clientOrderId=" + (1_000 + request),
                        client.await("OrderAccepted"));
                    assertFields("report=" + 2 * request + " request=" + request + " code=0", client.await("RequestDone"));
                }
                lastRequest = ack.number("lastRequest");
            }
        }
        assertEquals(50, lastRequest);
        assertEquals(50, ok(user.get("/api/v1/orders")).json().size(), "open orders");
    }

    @Test
    void shouldFindReportsFromBeforeTheGatewayWasStarted() throws Exception {
        final RestClient user = exchange.trader("BIN", "QUO");
        try (BinaryClient client = new BinaryClient(first.binaryPort()).logOn(user, 1, 0)) {
            client.await("LogonAck");
            client.send(new NewOrderEncoder(), limit(1, Side.BUY, 1, 100));
            client.await("RequestDone");
        }
        try (Gateway third = exchange.gateway(4, "--binary-port", "0");
            BinaryClient client = new BinaryClient(third.binaryPort()).logOn(user, 1, 1)) {
            assertFields("lastRequest=1 nextReport=1 newestReport=2", client.await("LogonAck"));
            assertFields("report=1 clientOrderId=1001", client.await("OrderAccepted"));
            assertFields("report=2 request=1", client.await("RequestDone"));
        }
    }

    @Test
    void shouldCancelOnDisconnectUnlessTheClientIsBackInTime() throws Exception {
        final RestClient user = exchange.trader("BIN", "QUO");
        final Consumer<NewOrderEncoder> flagged =
            limit(1, Side.BUY, 1, 100).andThen(order -> order.cancelOnDisconnect((short) 1));
        try (BinaryClient watching = new BinaryClient(first.binaryPort()).logOn(user, 2, 0)) {
            watching.await("LogonAck");
            final BinaryClient client = new BinaryClient(first.binaryPort())
                .logOn(user, 1, 0, logon -> logon.disconnectGraceMs(300));
            client.await("LogonAck");
            client.send(new NewOrderEncoder(), flagged);
            client.send(new NewOrderEncoder(), limit(2, Side.BUY, 1, 101));
            client.await(each -> each.fields().containsKey("request") && each.number("request") == 2, "answer 2");
            // Its session is taken over at another gateway: nothing is cancelled.
            try (BinaryClient elsewhere = new BinaryClient(second.binaryPort()).logOn(user, 1, 0)) {
                elsewhere.await("LogonAck");
                assertFields("code=SESSION_MOVED", client.await("Logout"));
                assertTrue(client.read().isEmpty());
                elsewhere.send(new NewOrderEncoder(), limit(3, Side.BUY, 1, 102));
                watching.await(each -> each.fields().containsKey("request") && each.number("request") == 3, "answer 3");
            }
            // This time the client does not reconnect.
            assertFields("clientOrderId=1001 status=CANCELLED reason=12", watching.await("OrderClosed"));
            watching.send(new OpenOrdersRequestEncoder(), request -> request.queryId(5));
            assertEquals("1002", watching.await("OpenOrder").text("clientOrderId"));
            assertEquals("1003", watching.await("OpenOrder").text("clientOrderId"));
            assertFields("queryId=5 count=2 code=0 newestReport=" + watching.lastReport(), watching.await("QueryDone"));
        }
    }

    @Test
    void shouldCountTheGracePeriodFromTheLatestDisconnect() throws Exception {
        final RestClient user = exchange.trader("BIN", "QUO");
        try (BinaryClient watching = new BinaryClient(first.binaryPort()).logOn(user, 2, 0, SELDOM)) {
            watching.await("LogonAck");
            long leftMs = 0;
            for (final int graceMs : new int[] {1_000, 2_000}) {
                try (BinaryClient client = new BinaryClient(first.binaryPort())) {
                    client.logOn(user, 1, 0, logon -> logon.disconnectGraceMs(graceMs)).await("LogonAck");
                    client.send(new NewOrderEncoder(),
                        limit(graceMs, Side.BUY, 1, 100).andThen(order -> order.cancelOnDisconnect((short) 1)));
                    client.await("RequestDone");
                    leftMs = System.currentTimeMillis();
                }
            }
            watching.await(each -> "OrderClosed".equals(each.name()) && each.number("clientOrderId") == 3_000, "the cancel");
            final long waitedMs = System.currentTimeMillis() - leftMs;
            assertTrue(waitedMs >= 2_000, "cancelled after " + waitedMs + " ms");
        }
    }

    @Test
    void shouldAnswerQueriesAndTellOfMarketsThatChange() throws Exception {
        final RestClient user = exchange.trader("BIN", "QUO");
        try (BinaryClient client = new BinaryClient(first.binaryPort()).logOn(user, 1, 0)) {
            client.await("LogonAck");
            client.send(new BalancesRequestEncoder(), request -> request.queryId(3));
            assertFields("queryId=3 available=110000000000 locked=0 decimals=6",
                client.await(each -> "BIN".equals(each.text("symbol")), "the balance of BIN"));
            assertFields("count=" + ok(user.get("/api/v1/user/balances")).json().size(), client.await("QueryDone"));
            client.send(new InstrumentsRequestEncoder(), request -> request.queryId(4));
            assertFields("tickSize=10000 lotSize=1000 baseDecimals=6 quoteDecimals=6 state=TRADING",
                client.await(each -> MARKET.equals(each.text("symbol")), MARKET));
            ok(exchange.operator().post("/api/v1/admin/markets/" + MARKET + "/state", Map.of("state", "HALT")));
            assertFields("state=HALT instrumentId=" + instrumentId, client.await("InstrumentStatus"));
            client.send(new NewOrderEncoder(), limit(1, Side.BUY, 1, 100));
            assertFields("request=1 code=11 status=REJECTED", client.await("RequestDone"));
            ok(exchange.operator().post("/api/v1/admin/markets/" + MARKET + "/state", Map.of("state", "TRADING")));
            assertFields("state=TRADING", client.await("InstrumentStatus"));
        }
    }

    /** Two readers follow the book of a dedicated market. The second subscribes midway. */
    @Test
    void shouldTellBooksAndTradesWithoutAGap() throws Exception {
        exchange.defineMarket("QUO", "BIN");
        try (BinaryClient trader = new BinaryClient(first.binaryPort()).logOn(exchange.trader("BIN", "QUO"), 1, 0);
            BinaryClient early = new BinaryClient(first.binaryPort()).logOn(exchange.trader("BIN", "QUO"), 1, 0);
            BinaryClient late = new BinaryClient(second.binaryPort()).logOn(exchange.trader("BIN", "QUO"), 1, 0)) {
            for (final BinaryClient each : List.of(trader, early, late)) {
                each.await("LogonAck");
            }
            early.send(new InstrumentsRequestEncoder(), request -> request.queryId(1));
            final int market = (int) early.await(each -> "QUO_BIN".equals(each.text("symbol")), "QUO_BIN").number("instrumentId");
            early.send(new SubscribeEncoder(), subscribe -> subscribe.instrumentId(99));
            assertFields("instrumentId=99 code=10", early.await("BookBegin"));
            early.send(new SubscribeEncoder(), subscribe -> subscribe.instrumentId(market).nextTrade(1));
            assertFields("code=0 levelCount=0 updateId=0", early.await("BookBegin"));
            for (int i = 1; i <= 20; i++) {
                final int price = 100 + i;
                trader.send(new NewOrderEncoder(), limit(i, Side.BUY, i, price).andThen(order -> order.instrumentId(market)));
            }
            trader.send(new NewOrderEncoder(), limit(21, Side.SELL, 30, 119).andThen(order -> order.instrumentId(market)));
            // The first reader sees 20 levels added, one removed and one changed.
            final TreeMap<Long, Long> seen = new TreeMap<>();
            for (int updateId = 1; updateId <= 22; updateId++) {
                final Message change = early.await("BookChange");
                assertFields("updateId=" + updateId + " side=BUY", change);
                seen.put(change.number("price"), change.number("quantity"));
            }
            seen.values().removeIf(quantity -> quantity == 0);
            assertEquals(19, seen.size());
            assertEquals(9, seen.get(119L));
            // If that gateway lags, the snapshot is older and the missing changes follow.
            late.send(new SubscribeEncoder(), subscribe -> subscribe.instrumentId(market));
            final Message begin = late.await("BookBegin");
            final TreeMap<Long, Long> told = new TreeMap<>();
            for (long level = 0; level < begin.number("levelCount"); level++) {
                final Message each = late.await("BookLevel");
                told.put(each.number("price"), each.number("quantity"));
            }
            for (long updateId = begin.number("updateId") + 1; updateId <= 22; updateId++) {
                final Message change = late.await("BookChange");
                assertFields("updateId=" + updateId, change);
                told.put(change.number("price"), change.number("quantity"));
            }
            told.values().removeIf(quantity -> quantity == 0);
            assertEquals(seen, told);
            late.await("BestPrices");
            late.send(new SubscribeEncoder(), subscribe -> subscribe.instrumentId(market).nextTrade(1));
            assertFields("tradeId=1 price=120 quantity=20 takerSide=SELL", late.await("PublicTrade"));
            assertFields("tradeId=2 price=119 quantity=10", late.await("PublicTrade"));
            late.send(new UnsubscribeEncoder(), unsubscribe -> unsubscribe.instrumentId(market));
        }
    }

    @Test
    void shouldRefuseRequestsOutOfOrderAndTooMany() throws Exception {
        try (BinaryClient client = new BinaryClient(second.binaryPort()).logOn(exchange.trader("BIN", "QUO"), 1, 0)) {
            client.await("LogonAck");
            client.send(new NewOrderEncoder(), limit(5, Side.BUY, 1, 100));
            client.send(new NewOrderEncoder(), limit(5, Side.BUY, 1, 100));
            assertFields("request=5 sendTimeNs=82 code=" + SessionCode.NUMBER_TOO_LOW.value(), client.await("RequestRefused"));
            for (int request = 6; request < 500; request++) {
                client.send(new NewOrderEncoder(), limit(request, Side.BUY, 0, 100));
            }
            final Message refused = client.await("RequestRefused");
            assertEquals(SessionCode.THROTTLED.value(), refused.number("code"), refused.toString());
            assertTrue(refused.number("retryAfterMs") > 0, refused.toString());
            // Cancels have a separate rate limit.
            client.send(new CancelOrderEncoder(), cancel -> cancel.request(1_000).clientOrderId(1_005));
            assertFields("code=0", client.await(each ->
                "RequestDone".equals(each.name()) && each.number("request") == 1_000, "the answer to a cancel"));
        }
    }

    /** The gateway buffers 1 MB of reports. A slow reader is disconnected and recovers the rest from the recordings. */
    @Test
    @Tag("protocols")
    void shouldDisconnectAReaderThatIsTooSlowAndLoseNothing() throws Exception {
        final RestClient user = exchange.trader("BIN", "QUO");
        final int orders = 8_000;
        final RestClient desk = exchange.trader("BIN", "QUO");
        try (RawFixClient fix = new RawFixClient(second.fixPort(), desk, 1)) {
            fix.logOn("");
            fix.send("D", "11=early 55=BIN_QUO 54=1 38=3 40=2 44=0.5 59=1");
            fix.confirmAndLogOut(fix.await("150=0 11=early"));
        }
        ok(desk.post("/api/v1/order", Map.of("market", MARKET, "side", "Buy", "price", "0.5", "quantity", "1",
            "client_order_id", "missed")));
        try (BinaryClient slow = new BinaryClient(second.binaryPort()).logOn(user, 1, 0, SELDOM);
            BinaryClient client = new BinaryClient(first.binaryPort()).logOn(user, 2, 0, SELDOM)) {
            slow.await("LogonAck");
            client.await("LogonAck");
            final Thread reader = Thread.ofVirtual().start(() -> {
                try {
                    client.await(each -> each.fields().containsKey("request") && each.number("request") == orders, "the last");
                } catch (final Exception failure) {
                    throw new AssertionError(failure);
                }
            });
            for (int request = 1; request <= orders; request++) {
                client.send(new NewOrderEncoder(), limit(request, Side.BUY, 1, 100).andThen(
                    order -> order.timeInForce(TimeInForce.IOC)));
                if (request % 500 == 0) {
                    Thread.sleep(60);
                }
            }
            reader.join();
            Message last = slow.read().orElseThrow();
            while (!"Logout".equals(last.name())) {
                last = slow.read().orElse(new Message("Logout", Map.of("code", "TOO_SLOW")));
            }
            assertFields("code=TOO_SLOW", last);
            try (BinaryClient again = new BinaryClient(second.binaryPort()).logOn(user, 1, 1, SELDOM)) {
                final long retainedSinceNs = again.await("LogonAck").number("retainedSinceNs");
                final Message oldest = again.await("OrderAccepted");
                assertFields("report=1 clientOrderId=1001", oldest);
                assertTrue(retainedSinceNs > 0 && retainedSinceNs <= oldest.number("timeNs"));
                again.await(each -> "RequestDone".equals(each.name()) && each.number("request") == orders, "the last answer");
                again.send(new CancelOrderEncoder(), cancel -> cancel.request(1).clientOrderId(1));
                assertFields("sessionId=1 report=" + (3 * orders + 1), again.await("RequestDone"));
                // One range from the recordings, one from memory.
                for (final long report : new long[] {4, 3 * orders - 2}) {
                    again.expectAfter(report - 1);
                    again.send(new RetransmitRequestEncoder(), request -> request.queryId(8).firstReport(report).count(3));
                    assertFields("queryId=8 count=3 code=0", again.await("QueryDone"));
                    assertEquals(report + 2, again.lastReport());
                }
            }
            assertFixReportsFromRecordings(desk);
            try (BinaryClient again = new BinaryClient(first.binaryPort()).logOn(user, 1, slow.lastReport() + 1)) {
                again.await(each -> "RequestDone".equals(each.name()) && each.number("request") == orders, "the last answer");
            }
        }
    }

    /** Only the recordings have the first ClOrdID of the early order as the one that the amend has replaced. */
    private static void assertFixReportsFromRecordings(final RestClient desk) throws Exception {
        final String rename = "symbol=BINQUO&origClientOrderId=early&newClientOrderId=renamed&newQty=2&timestamp=" +
            System.currentTimeMillis();
        ok(desk.send(desk.request("PUT", "/api/v3/order/amend/keepPriority?" + rename + "&signature=" +
            RestClient.sign(desk.apiSecret(), rename), "").header("X-MBX-APIKEY", desk.apiKey())));
        try (RawFixClient fix = new RawFixClient(second.fixPort(), desk, 1)) {
            fix.logOn("141=Y");
            fix.await("150=0 11=missed");
            fix.await("150=5 11=renamed 41=early 38=2");
        }
    }
}
