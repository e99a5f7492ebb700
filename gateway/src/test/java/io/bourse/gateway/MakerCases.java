package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.RawFixClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.trading.BookDepth;
import io.bourse.trading.CancelAllOrdersEncoder;
import io.bourse.trading.LogonEncoder;
import io.bourse.trading.MassQuoteEncoder;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.OpenOrdersRequestEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.ProtectionRequestEncoder;
import io.bourse.trading.ResetProtectionEncoder;
import io.bourse.trading.SessionCode;
import io.bourse.trading.Side;
import io.bourse.trading.SubscribeEncoder;
import io.bourse.trading.TimeInForce;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.Message;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import static io.bourse.gateway.testing.BinaryClient.assertFields;
import static io.bourse.gateway.testing.FixClient.text;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A market maker can cancel its quotes and sees its fills, also beside a bad quote, a rate limit or a large response. */
@Timeout(120)
abstract class MakerCases {
    private static final String PROTECTION = "117=limits 20001=1000 296=1 302=1 304=1 295=1 299=1";
    private static final int REQUESTS_PER_SECOND = 15;
    private static final int ORDERS_AT_ONCE = 500;
    private static final Consumer<LogonEncoder> SELDOM = logon -> logon.heartbeatMs(30_000);

    private static TestExchange exchange;
    private static Gateway gateway;
    private static int instrumentId;

    private RestClient user;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("MKA", "MKB", "MKC", "MKQ");
        instrumentId = exchange.defineMarket("MKA", "MKQ");
        exchange.defineMarket("MKB", "MKQ");
        gateway = exchange.gateway(3, "--binary-port", "0", "--fix-port", "0", "--binary-requests-per-second", "100000");
    }

    @AfterAll
    static void stop() {
        exchange.closeOtherGateways();
    }

    @BeforeEach
    void createUser() throws Exception {
        user = exchange.trader("MKA", "MKB", "MKC", "MKQ");
    }

    @ParameterizedTest
    @CsvSource({"90.005, 1, INVALID_PRICE", "0, 1, INVALID_PRICE", "-90, 1, INVALID_PRICE", "90, 1.0005, INVALID_QUANTITY"})
    void shouldRejectOnlyTheBadSideOfAFixQuote(final String price, final String quantity, final String code) throws Exception {
        try (RawFixClient maker = new RawFixClient(gateway.fixPort(), user, 1)) {
            maker.logOn("");
            maker.send("i", PROTECTION);
            maker.send("i", fixQuotes("old", "99", "1", "99", "101"));
            maker.send("i", fixQuotes("new", price, quantity, "90", "92"));

            final Message rejected = maker.await("35=8 150=8 526=new 55=MKA_MKQ 54=1");
            assertTrue(text(rejected, 58).startsWith(code), rejected::toString);
            maker.await("35=b 117=new 297=0");
            assertEquals(List.of("90", "92", "92"), openPrices());
        } finally {
            ok(user.delete("/api/v1/orders"));
        }
    }

    @ParameterizedTest
    @CsvSource({"90.005, 1, INVALID_PRICE", "0, 1, INVALID_PRICE", "90, 1.0005, INVALID_QUANTITY", "90, 0, ''"})
    void shouldRejectOnlyTheBadSideOfARestQuote(final String price, final String quantity, final String code) {
        ok(user.send("POST", "/api/v1/quotes/protection", "{\"window_ms\":1000}"));
        restQuotes("99", "1", "99", "101");

        final JsonNode rejected = restQuotes(price, quantity, "90", "92").path("rejected");
        assertEquals(code, String.join(" ", rejected.findValuesAsString("code")));
        assertEquals(List.of("90", "92", "92"), openPrices());
        ok(user.delete("/api/v1/orders"));
    }

    @Test
    void shouldCancelBinaryQuotesBeyondTheLimitOfRequests() throws Exception {
        final Gateway strict =
            exchange.gateway(4, "--binary-port", "0", "--binary-requests-per-second", "" + REQUESTS_PER_SECOND);
        try (BinaryClient maker = new BinaryClient(strict.binaryPort()).logOn(user, 1, 0)) {
            maker.await("LogonAck");
            maker.send(new ResetProtectionEncoder(), reset -> reset.request(1).quoteSetId(1).windowNs(1_000_000_000));
            maker.send(new MassQuoteEncoder(), binaryQuotes(2, 1, 1));
            assertFields("request=2 code=0", maker.await(each -> each.name().equals("RequestDone") && each.number("request") == 2,
                "the response to the quote"));

            // Each of these needs the budget of a whole second, so the second of them finds none.
            maker.send(new MassQuoteEncoder(), binaryQuotes(3, REQUESTS_PER_SECOND, 1));
            maker.send(new MassQuoteEncoder(), binaryQuotes(4, REQUESTS_PER_SECOND, 1));
            maker.send(new MassQuoteEncoder(), binaryQuotes(5, REQUESTS_PER_SECOND, 0));

            assertFields("code=" + SessionCode.THROTTLED.value(), maker.await("RequestRefused"));
            assertFields("request=5 code=0", maker.await(each -> each.fields().containsKey("request") &&
                each.number("request") == 5, "the response to the cancel"));
            assertEquals(List.of(), openPrices());
        }
    }

    @Test
    void shouldResetTheFixNumbersOfAConnectionThatBeganWithAGapFill() throws Exception {
        try (RawFixClient maker = new RawFixClient(gateway.fixPort(), user, 5)) {
            maker.logOn("");
            maker.continueWith(Integer.parseInt(text(maker.await("35=2"), 7)));
            maker.send("4", "123=Y 36=6");
            maker.continueWith(6);
            maker.send("i", PROTECTION);
            maker.send("i", fixQuotes("before", "99", "1", "99", "101"));
            maker.await("35=b 117=before 297=0");

            maker.continueWith(1);
            maker.logOn("141=Y");
            maker.send("i", fixQuotes("after", "90", "1", "90", "92"));

            maker.await("35=b 117=after 297=0");
            assertEquals(List.of("90", "90", "92", "92"), openPrices());
        } finally {
            ok(user.delete("/api/v1/orders"));
        }
    }

    @Test
    void shouldSendEveryFillAfterTheHandshakeOfAUserStream() throws Exception {
        rest(5_000, instrumentId);
        ok(user.post("/api/v1/order", Map.of("market", "MKB_MKQ", "side", "BUY", "price", "50", "quantity", "1")));
        final RestClient taker = exchange.trader("MKB");
        final String listenKey = user.send(user.request("POST", "/api/v3/userDataStream", "")
            .header("X-MBX-APIKEY", user.apiKey())).text("listenKey");

        try (WebSocketClient stream = new WebSocketClient(gateway.port(), "/stream?streams=" + listenKey)) {
            ok(taker.post("/api/v1/order", Map.of("market", "MKB_MKQ", "side", "SELL", "price", "50", "quantity", "1")));

            final JsonNode fill = stream.awaitStream(listenKey);
            assertEquals("TRADE FILLED", fill.findPath("x").asString() + " " + fill.findPath("X").asString());
        } finally {
            ok(user.delete("/api/v1/orders"));
        }
    }

    /** Both responses are larger than what may wait for a client that does not read, together with the buffers of the socket. */
    @Test
    @Tag("protocols")
    void shouldKeepASessionThatSendsWhileALargeResponseWaits() throws Exception {
        final int orderCount = 60_000;
        final int market = exchange.defineMarket("MKC", "MKQ");
        rest(orderCount, market);
        try (BinaryClient binary = new BinaryClient(gateway.binaryPort()).logOn(user, 2, 0, SELDOM);
            RawFixClient fix = new RawFixClient(gateway.fixPort(), user, 1)) {
            binary.await("LogonAck");
            binary.send(new OpenOrdersRequestEncoder(), request -> request.queryId(1));
            fix.logOn("");
            for (int view = 1; view <= 4; view++) {
                fix.send("V", "262=book" + view + " 263=0 264=0 267=1 269=0 146=1 55=MKC_MKQ");
            }
            // The list of another session passes through the same log, so both responses have begun when it is complete.
            assertEquals(orderCount, listedCount(3));

            binary.send(new ResetProtectionEncoder(), reset -> reset.request(1).quoteSetId(2).windowNs(1_000_000_000));
            fix.send("i", PROTECTION);

            fix.await("35=b 117=limits 297=0");
            assertFields("count=" + orderCount + " code=0", binary.await("QueryDone"));
        } finally {
            ok(user.delete("/api/v1/orders"));
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 17", "-1, 1, 17", "9000, -1, 18"})
    void shouldRejectOnlyTheImpossibleSideOfABinaryQuote(final long price, final long lots, final int code) throws Exception {
        try (BinaryClient maker = new BinaryClient(gateway.binaryPort()).logOn(user, 1, 0)) {
            maker.await("LogonAck");
            maker.send(new ResetProtectionEncoder(), reset -> reset.request(1).quoteSetId(1).windowNs(1_000_000_000));
            maker.send(new MassQuoteEncoder(), binaryQuotes(2, 1, 1));
            maker.send(new MassQuoteEncoder(), quote -> quote.request(3).quoteSetId(1).quotesCount(1).next()
                .instrumentId(instrumentId).bidPrice(price).bidQuantity(lots).askPrice(9_200).askQuantity(1));

            assertFields("side=BUY code=" + code, maker.await("QuoteRejected"));
            assertFields("request=3 code=0 count=1", maker.await("RequestDone"));
            assertEquals(List.of("92"), openPrices());
            maker.send(new CancelAllOrdersEncoder(), cancel -> cancel.request(4));
            assertFields("request=4 code=0 count=1", maker.await("RequestDone"));
        }
    }

    /** The last fill leaves no quote to cancel, so no other report tells of the protection. */
    @Test
    void shouldTellEveryProtocolThatTheProtectionIsTriggered() throws Exception {
        final RestClient taker = exchange.trader("MKA", "MKQ");
        try (BinaryClient binary = new BinaryClient(gateway.binaryPort()).logOn(user, 2, 0);
            RawFixClient fix = new RawFixClient(gateway.fixPort(), user, 1)) {
            binary.await("LogonAck");
            fix.logOn("");
            fix.send("i", "117=limits 20001=60000 20003=2 296=1 302=7 304=1 295=1 299=1");
            fix.send("i", "117=q 296=1 302=7 304=1 295=1 299=1 55=MKA_MKQ 132=99 133=101 134=1 135=1");
            fix.await("35=b 117=q 297=0");
            take(taker, "SELL", "99", "1");
            take(taker, "BUY", "101", "1");

            assertFields("side=BUY quoteSetId=7 triggersProtection=0", binary.await("Fill"));
            assertFields("side=SELL quoteSetId=7 triggersProtection=1", binary.await("Fill"));
            assertFields("quoteSetId=7", binary.await("ProtectionTriggered"));
            assertTrue(fix.await("35=b 297=6").toString().contains("\u0001302=7\u0001"));
            binary.send(new ProtectionRequestEncoder(), request -> request.queryId(1));
            assertFields("quoteSetId=7 isTriggered=1 maxFills=2 fills=2 netQuantity=0", binary.await("ProtectionStatus"));
            fix.send("a", "649=status 55=[N/A]");
            assertTrue(fix.await("35=b 131=status 297=8").toString().contains("\u000120009=Y\u0001"));
        }
    }

    @Test
    void shouldTriggerTheProtectionByTheNetChangeOfPosition() throws Exception {
        final RestClient taker = exchange.trader("MKA", "MKQ");
        ok(user.send("POST", "/api/v1/quotes/protection", "{\"window_ms\":60000,\"max_net_lots\":600}"));
        restQuotes("99", "1", "99", "101");
        take(taker, "SELL", "99", "0.5");
        take(taker, "BUY", "101", "0.4");
        assertEquals("false 900 100", protection());

        take(taker, "SELL", "99", "0.5");
        assertEquals("true 1400 600", protection());
        assertEquals(List.of(), openPrices());
    }

    @Test
    void shouldReportAnOldOrderWholeAfterAFixReconnect() throws Exception {
        final RestClient taker = exchange.trader("MKA");
        try (RawFixClient maker = new RawFixClient(gateway.fixPort(), user, 1)) {
            maker.logOn("141=Y");
            maker.send("D", "11=first 55=MKA_MKQ 54=1 40=2 44=99 38=2");
            maker.await("35=8 150=0");
            take(taker, "SELL", "99", "1");
            maker.await("35=8 150=F");
            maker.send("G", "11=second 41=first 55=MKA_MKQ 54=1 40=2 44=98 38=3");
            maker.await("35=8 150=5");
        }
        take(taker, "SELL", "98", "2");

        try (RawFixClient maker = new RawFixClient(gateway.fixPort(), user, 1)) {
            maker.logOn("141=Y");
            maker.await("35=8 150=F 11=first 39=1 38=2 14=1 6=99");
            maker.await("35=8 150=5 11=second 41=first 38=3 14=1");
            maker.await("35=8 150=F 11=second 39=2 40=2 59=0 44=98 38=3 14=3 6=98.33333333");
        }
    }

    @Test
    void shouldBeginABookWithAnOrderThatWasJustAcknowledged() throws Exception {
        try (BinaryClient maker = new BinaryClient(gateway.binaryPort()).logOn(user, 1, 0);
            RawFixClient fix = new RawFixClient(gateway.fixPort(), user, 1)) {
            maker.await("LogonAck");
            for (int price = 60; price < 65; price++) {
                // Another gateway may acknowledge an order a moment before this one learns of it.
                take(user.at("http://127.0.0.1:" + gateway.port()), "BUY", "" + price, "1");
                maker.send(new SubscribeEncoder(), request -> request.instrumentId(instrumentId).depth(BookDepth.LEVELS));
                maker.await("BookBegin");
                final BinaryClient.Message first = maker.await("BestPrices");
                assertFields("bidPrice=" + 100 * price, first);
                assertFields("updateId=" + first.number("updateId"), maker.await("BookCurrent"));
            }
            fix.logOn("");
            fix.send("V", "262=book 263=1 264=1 265=1 267=1 269=0 146=1 55=MKA_MKQ");
            assertTrue(hasTime(fix.await("35=W")));
            take(user, "BUY", "65", "1");
            assertTrue(hasTime(fix.await("35=X")));
        } finally {
            ok(user.delete("/api/v1/orders"));
        }
    }

    private static boolean hasTime(final Message marketData) {
        return marketData.toString().matches("(?s).*\u0001272=\\d{8}\u0001273=\\d\\d:\\d\\d:\\d\\d\\.\\d{3}\u0001.*");
    }

    private static void take(final RestClient taker, final String side, final String price, final String quantity) {
        ok(taker.post("/api/v1/order", Map.of("market", "MKA_MKQ", "side", side, "price", price, "quantity", quantity)));
    }

    private String protection() {
        final JsonNode set = ok(user.get("/api/v1/quotes/protection")).json().get(0);
        return set.path("is_triggered") + " " + set.path("window_lots") + " " + set.path("window_net_lots");
    }

    private long listedCount(final int sessionId) throws Exception {
        try (BinaryClient reader = new BinaryClient(gateway.binaryPort()).logOn(user, sessionId, 0, SELDOM)) {
            reader.await("LogonAck");
            reader.send(new OpenOrdersRequestEncoder(), request -> request.queryId(1));
            return reader.await("QueryDone").number("count");
        }
    }

    /** Enters bids of one lot, each at a price of its own. */
    private void rest(final int count, final int market) throws Exception {
        try (BinaryClient client = new BinaryClient(gateway.binaryPort()).logOn(user, 1, 0, SELDOM)) {
            client.await("LogonAck");
            for (int i = 1; i <= count; i++) {
                final long request = i;
                client.send(new NewOrderEncoder(), order -> order.request(request).instrumentId(market).side(Side.BUY)
                    .orderType(OrderType.LIMIT).timeInForce(TimeInForce.GTC).price(request).quantity(1));
                if (i % ORDERS_AT_ONCE == 0) {
                    assertFields("code=0", client.await(each -> each.fields().containsKey("request") &&
                        each.number("request") == request, "the response to " + request));
                }
            }
        }
    }

    private static Consumer<MassQuoteEncoder> binaryQuotes(final long request, final int count, final long lots) {
        return message -> {
            final MassQuoteEncoder.QuotesEncoder quotes = message.request(request).quoteSetId(1).quotesCount(count);
            for (int i = 0; i < count; i++) {
                quotes.next().instrumentId(instrumentId).bidPrice(9_900).bidQuantity(lots).askPrice(10_100).askQuantity(lots);
            }
        };
    }

    /** Quotes two markets, of which the first has a bid of its own. */
    private static String fixQuotes(
        final String quoteId, final String firstBid, final String firstQuantity, final String bid, final String ask) {
        return "117=" + quoteId + " 296=1 302=1 304=2 295=2 299=1 55=MKA_MKQ 132=" + firstBid + " 133=" + ask + " 134=" +
            firstQuantity + " 135=1 299=2 55=MKB_MKQ 132=" + bid + " 133=" + ask + " 134=1 135=1";
    }

    private JsonNode restQuotes(final String firstBid, final String firstQuantity, final String bid, final String ask) {
        final String quote = "{'market':'%s','bid_price':'%s','bid_quantity':'%s','ask_price':'%s','ask_quantity':'1'}";
        return ok(user.send("POST", "/api/v1/quotes", ("{'quotes':[" + quote.formatted("MKA_MKQ", firstBid, firstQuantity, ask) +
            "," + quote.formatted("MKB_MKQ", bid, "1", ask) + "]}").replace('\'', '"'))).json();
    }

    private List<String> openPrices() {
        return ok(user.get("/api/v1/orders")).json().findValuesAsString("price").stream()
            .map(price -> price.replaceAll("\\.0+$", "")).sorted().toList();
    }
}
