package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.FixClient;
import io.bourse.gateway.testing.RawFixClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.trading.MassCancelEncoder;
import io.bourse.trading.OpenOrdersRequestEncoder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.DataDictionary;
import quickfix.Message;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.bourse.gateway.testing.FixClient.text;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a desk needs of FIX beside orders. QuickFIX/J validates every message against the standard dictionary. */
@Timeout(120)
@Tag("protocols")
class FixDeskTest {
    private static final long READING_PAUSE_MS = 500;

    private static TestExchange exchange;
    private static Gateway gateway;
    private static FixClient shared;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        exchange.defineAssets("BOOK", "DESK", "LIST", "QUO");
        for (final String base : List.of("BOOK", "DESK", "LIST")) {
            exchange.defineMarket(base, "QUO");
        }
        gateway = exchange.gateway(2, "--fix-port", "0", "--binary-port", "0");
        shared = client(exchange.trader());
    }

    @AfterAll
    static void stop() {
        shared.close();
        exchange.close();
    }

    private static FixClient client(final RestClient user) throws Exception {
        return new FixClient(gateway.fixPort(), user, 7, folder.resolve(UUID.randomUUID().toString()), FixClient.noReports());
    }

    private static String order(
        final RestClient user, final String market, final String side, final String quantity, final String price) {
        return ok(user.post("/api/v1/order", Map.of("market", market, "side", side, "quantity", quantity, "price", price)))
            .text("order_id");
    }

    /** The fields of each entry of a group. */
    private static List<String> entries(final Message message, final int countTag, final int... tags) {
        return message.getGroups(countTag).stream().map(entry -> IntStream.of(tags)
            .mapToObj(tag -> entry.getOptionalString(tag).orElse("-")).collect(Collectors.joining(" "))).toList();
    }

    private static List<String> snapshot(final FixClient client, final String id) throws Exception {
        return entries(client.await("35=W 262=" + id), 268, 269, 270, 271);
    }

    private static List<String> changes(final FixClient client, final String id) throws Exception {
        return entries(client.await("35=X 262=" + id), 268, 279, 269, 270, 271);
    }

    @Test
    void shouldSendBooksAndTrades() throws Exception {
        final RestClient user = exchange.trader("BOOK", "QUO");
        order(user, "BOOK_QUO", "BUY", "1", "9");
        final String best = order(user, "BOOK_QUO", "BUY", "2", "10");
        order(user, "BOOK_QUO", "SELL", "3", "12");
        try (FixClient all = client(exchange.trader()); FixClient top = client(exchange.trader());
            FixClient whole = client(exchange.trader())) {
            all.send("V", "262=all 263=1 264=0 265=1 269=0 269=1 55=BOOK_QUO");
            assertEquals(List.of("0 10 2", "0 9 1", "1 12 3"), snapshot(all, "all"));
            top.send("V", "262=top 263=1 264=1 265=1 269=0 55=BOOK_QUO");
            assertEquals(List.of("0 10 2"), snapshot(top, "top"));
            whole.send("V", "262=whole 263=1 264=5 265=0 269=0 269=1 55=BOOK_QUO");
            assertEquals(3, snapshot(whole, "whole").size());

            ok(user.delete("/api/v1/order?order_id=" + best));
            assertEquals(List.of("2 0 10 0"), changes(all, "all"));
            assertEquals(List.of("2 0 10 0", "0 0 9 1"), changes(top, "top"));
            assertEquals(List.of("0 9 1", "1 12 3"), snapshot(whole, "whole"));

            top.send("V", "262=top 263=2 264=1 269=0 55=BOOK_QUO");
            top.send("V", "262=trades 263=1 264=0 269=2 55=BOOK_QUO");
            assertEquals(List.of(), snapshot(top, "trades"));
            order(user, "BOOK_QUO", "SELL", "0.25", "9");
            assertEquals(List.of("1 0 9 0.75"), changes(all, "all"));
            final Message trade = top.await("35=X");
            assertEquals("trades [2 1 9 0.25 SELL]", text(trade, 262) + " " + entries(trade, 268, 269, 278, 270, 271, 58));

            shared.send("V", "262=once 263=0 264=0 269=0 269=1 55=BOOK_QUO");
            assertEquals(List.of("0 9 0.75", "1 12 3"), snapshot(shared, "once"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        V  | 262=a 263=1 264=0 269=0 55=NO_SUCH        | 35=Y 262=a 281=0
        V  | 262=b 263=1 264=0 269=7 55=BOOK_QUO       | 35=Y 262=b
        V  | 262=c 263=1 264=101 269=0 55=BOOK_QUO     | 35=Y 262=c
        V  | 262=d 263=1 264=0 265=0 269=0 55=BOOK_QUO | 35=Y 262=d
        V  | 262=e 263=1 264=0 266=N 269=0 55=BOOK_QUO | 35=Y 262=e
        V  | 262=f 263=1 264=0 547=Y 269=0 55=BOOK_QUO | 35=Y 262=f
        V  | 262=g 263=2 264=0 269=0 55=BOOK_QUO       | 35=Y 262=g
        x  | 320=h 559=2                               | 35=j 372=x 379=h
        x  | 320=i 559=4 263=1                         | 35=j 372=x 379=i
        e  | 324=j 55=NO_SUCH 263=0                    | 35=f 324=j 326=20
        AF | 584=k 585=3                               | 35=j 372=AF 379=k
        AF | 584=l 585=7                               | 35=8 584=l 911=0 912=Y
        AD | 568=m 569=2                               | 35=AQ 568=m 750=2 749=99
        AD | 568=n 569=1 55=NO_SUCH                    | 35=AQ 568=n 750=2 749=1
        AD | 568=o 569=1 11=x                          | 35=AQ 568=o 750=2
        AD | 568=p 569=1 75=soon                       | 35=AQ 568=p 750=2
        Z  | 117=q 298=4                               | 35=b 117=q 297=9
        Z  | 117=r 298=2                               | 35=b 117=r 297=5
        Z  | 117=s 298=1                               | 35=b 117=s 297=5
        """)
    void shouldAnswerWhatIsNotPossible(final String type, final String fields, final String response) throws Exception {
        shared.send(type, fields);
        shared.await(response);
    }

    @Test
    void shouldListMarketsAndTellTheirStates() throws Exception {
        shared.send("x", "320=all 559=4");
        assertEquals("BOOK_QUO QUO 0.001 0.001 tick_size 0.01",
            entries(shared.await("35=y 320=all 560=0 393=3 893=Y"), 146, 55, 15, 561, 562, 58).getFirst());
        shared.send("e", "324=state 55=LIST_QUO 263=1");
        shared.await("35=f 324=state 55=LIST_QUO 326=17");

        ok(exchange.operator().post("/api/v1/admin/markets/LIST_QUO/state", Map.of("state", "HALT")));

        shared.await("35=f 324=state 326=2 58=HALT");
    }

    /** More orders and trades than a page of either has. */
    @Test
    void shouldSendAllOpenOrdersAndTrades() throws Exception {
        final RestClient user = exchange.trader("DESK", "QUO");
        try (FixClient desk = client(user)) {
            for (int i = 1; i <= 300; i++) {
                desk.send("D", "11=o-" + i + " 55=DESK_QUO 54=2 38=1 40=2 44=50");
            }
            desk.send("AF", "584=open 585=1 55=DESK_QUO");
            for (int i = 1; i <= 300; i++) {
                assertEquals("o-" + i + (i == 300 ? "Y" : ""), joined(desk.await("35=8 150=I 584=open"), 11, 912));
            }
            desk.send("D", "11=taker 55=DESK_QUO 54=1 38=300 40=2 44=50");
            desk.send("AD", "568=day 569=1 75=20200101 75=22220101");
            desk.await("35=AQ 568=day 750=0");
            final Set<String> ids = new HashSet<>();
            for (int i = 0; i < 600; i++) {
                assertTrue(ids.add(text(desk.await("35=AE 568=day 55=DESK_QUO 31=50 32=1"), 571)));
            }
            desk.await("35=AQ 568=day 750=1 748=600");
            desk.send("AD", "568=past 569=1 75=20200101 75=20200102");
            desk.await("35=AQ 568=past 750=1 748=0");
        }
    }

    /** The long id of the request makes the response so large that the gateway has to wait for the client in the middle of it. */
    @Test
    void shouldNotReportAnOrderAsOpenAfterItsCancel() throws Exception {
        final RestClient user = exchange.trader("DESK", "QUO");
        try (RawFixClient slow = new RawFixClient(gateway.fixPort(), user, 1)) {
            slow.logOn("141=Y");
            for (int i = 1; i <= 600; i++) {
                slow.send("D", "11=o-" + i + " 55=DESK_QUO 54=2 38=1 40=2 44=50");
                slow.await("150=0 11=o-" + i);
            }
            slow.send("AF", "585=7 584=" + "x".repeat(15_000));
            slow.await("150=I");
            // These pauses are the slow reader: the gateway fills the socket in the first, and gets the cancels in the second.
            // A client cannot observe either without reading, which would let the response continue.
            Thread.sleep(READING_PAUSE_MS);
            ok(user.delete("/api/v1/orders"));
            Thread.sleep(READING_PAUSE_MS);

            slow.await("150=4 11=o-600");
            assertEquals("4", text(slow.await("150=I 912=Y"), 39));
        }
    }

    private static String joined(final Message message, final int... tags) {
        return IntStream.of(tags).mapToObj(tag -> text(message, tag)).collect(Collectors.joining());
    }

    @Test
    void shouldNameAndCancelQuotesAndLeaveOrders() throws Exception {
        final RestClient user = exchange.trader("DESK", "BOOK", "QUO");
        try (FixClient maker = client(user); BinaryClient reader = new BinaryClient(gateway.binaryPort()).logOn(user, 1, 0)) {
            reader.await("LogonAck");
            maker.send("D", "11=stays 55=DESK_QUO 54=1 38=2 40=2 44=1 111=1");
            for (int set = 1; set <= 2; set++) {
                maker.send("i", "117=limits 20001=1000 302=" + set + " 304=1 299=1");
                maker.send("i", "117=q-" + set + " 302=" + set + " 304=1 299=1 55=DESK_QUO 132=2 133=900 134=1 135=1");
                maker.await("35=8 150=0 526=q-" + set);
                maker.await("35=b 297=0 117=q-" + set);
            }
            reader.send(new OpenOrdersRequestEncoder(), request -> request.queryId(1));
            BinaryClient.assertFields("displayQuantity=1000 quoteSetId=0", reader.await("OpenOrder"));
            BinaryClient.assertFields("displayQuantity=0 quoteSetId=1", reader.await("OpenOrder"));

            final String rename = "symbol=DESKQUO&newQty=0.5&newClientOrderId=named&timestamp=" + System.currentTimeMillis() +
                "&orderId=" + ok(user.get("/api/v1/orders")).json().at("/2/order_id").asString();
            assertEquals("-1106", user.send(user.request("PUT", "/api/v3/order/amend/keepPriority?" + rename + "&signature=" +
                RestClient.sign(user.apiSecret(), rename), "").header("X-MBX-APIKEY", user.apiKey())).text("code"));

            maker.send("Z", "117=other 298=1 55=BOOK_QUO");
            maker.await("35=b 117=other 297=9");
            maker.send("Z", "117=end 298=4");
            maker.await("35=8 150=4 526=q-2");
            maker.await("35=b 117=end 297=4");

            assertEquals(List.of("stays"), ok(user.get("/api/v1/orders")).json().findValuesAsString("client_order_id"));
        }
    }

    @Test
    void shouldGiveADropCopyToAKeyThatCannotHarmTheTrader() throws Exception {
        final RestClient session = exchange.session();
        final RestClient readOnly = exchange.key(session, "READ");
        ok(session.post("/api/v1/user/deposit", Map.of("asset", "QUO", "quantity", "100", "idempotency_key", "q")));
        try (FixClient trader = client(exchange.key(session, "TRADE")); FixClient copy = client(readOnly);
            BinaryClient binary = new BinaryClient(gateway.binaryPort()).logOn(readOnly, 7, 0)) {
            binary.await("LogonAck");
            trader.send("D", "11=seen 55=DESK_QUO 54=1 38=1 40=2 44=1 18=Q");
            copy.await("35=8 150=0 11=seen");
            binary.await("OrderAccepted");

            copy.send("q", "11=no 530=7");
            assertTrue(text(copy.await("35=r 11=no 531=0"), 58).startsWith("SCOPE_MISSING"));
            binary.send(new MassCancelEncoder(), cancel -> cancel.request(1));
            BinaryClient.assertFields("request=1 code=1006", binary.await("RequestRefused"));

            trader.send("H", "11=seen 55=DESK_QUO 54=1");
            trader.await("35=8 150=I 39=0 11=seen");
            assertEquals("", trader.logoutText());
        }
    }

    @Test
    void shouldKnowTheClOrdIdOfAReplacementOnEveryConnection() throws Exception {
        final RestClient user = exchange.trader("DESK", "QUO");
        try (FixClient first = client(user)) {
            first.send("D", "11=A 55=DESK_QUO 54=1 38=1 40=2 44=1");
            first.send("D", "11=other 55=DESK_QUO 54=1 38=1 40=2 44=1");
            first.send("G", "11=B 41=A 55=DESK_QUO 54=1 38=1 40=2 44=1.5");
            first.await("35=8 150=5 11=B 41=A");
            first.send("G", "11=other 41=B 55=DESK_QUO 54=1 38=1 40=2 44=1.6");
            first.await("35=9 11=other 41=B 39=0");
            first.send("F", "11=c 41=other 55=DESK_QUO 54=1");
            first.await("35=8 150=4 11=c 41=other 44=1");
        }
        try (FixClient second = client(user)) {
            second.send("F", "11=C 41=B 55=DESK_QUO 54=1");
            second.await("35=8 150=4 11=C 41=B 44=1.5");
        }
        for (final String id : List.of("A", "B")) {
            final RestClient.Response order = ok(user.get("/api/v1/order?client_order_id=" + id));
            assertEquals("B CANCELLED", order.text("client_order_id") + " " + order.text("order_status"));
        }
    }

    @Test
    void shouldServeADictionaryWithItsOwnFields() throws Exception {
        final String xml = ok(TestExchange.client(gateway.port()).get("/fix/FIX44.xml")).body();

        final DataDictionary dictionary = new DataDictionary(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));

        assertTrue(dictionary.isMsgField("D", 20_004) && dictionary.isMsgField("i", 20_001) && dictionary.isMsgField("D", 11));
        assertTrue(dictionary.isMsgField("G", 20_004) && dictionary.getGroup("E", 73).getDataDictionary().isField(20_004));
    }

    @Test
    void shouldHonourOrRejectEveryInstructionOfQuotesListsAndMassCancels() throws Exception {
        final RestClient user = exchange.trader("DESK", "QUO");
        final String quote = " 296=1 302=1 304=1 295=1 299=1 55=DESK_QUO 132=1";
        try (RawFixClient desk = new RawFixClient(gateway.fixPort(), user, 1)) {
            desk.logOn("");
            desk.send("i", "117=limits 20001=1000 20003=10 296=1 302=1 304=1 295=1 299=1");
            desk.send("i", "117=expiring" + quote + " 134=5 62=" + RawFixClient.time(2_000));
            assertEquals("UNEXPECTED_FIELD: The field 62 is not supported.", text(desk.await("117=expiring 297=5"), 58));
            desk.send("i", "117=indicative 537=0" + quote + " 134=5");
            desk.await("117=indicative 297=5");
            desk.send("E", "66=later 394=3 433=2 68=1 73=1 11=a 67=1 55=DESK_QUO 54=1 38=5 40=2 44=1");
            desk.await("66=later 431=7");
            desk.send("i", "117=default 293=7" + quote + " 631=2");
            assertEquals("7", text(desk.await("150=0"), 38));
            desk.send("q", "11=evening 530=7 336=EVENING");
            desk.await("11=evening 531=0");
            desk.send("q", "11=all 530=7");
            desk.await("11=all 533=1");
        }
    }

    @Test
    void shouldNameTheRejectedMessageOnALaterConnection() throws Exception {
        final RestClient user = exchange.trader();
        try (RawFixClient first = new RawFixClient(gateway.fixPort(), user, 1);
            RawFixClient second = new RawFixClient(gateway.fixPort(), user, 5)) {
            first.logOn("");
            first.send("UM", "11=a 55=DESK_QUO 20103=USE_CROSS");
            first.send("q", "11=b 530=1 55=NONE");
            first.send("Z", "117=c 298=4");
            first.await("117=c");
            second.logOn("");
            for (final String rejection : List.of("45=2 372=UM", "45=3 372=q", "45=4 372=Z")) {
                second.await("35=j " + rejection);
            }
        }
    }

    @Test
    void shouldAskAgainForAConfirmationThatAGapFillHasReplaced() throws Exception {
        final RestClient user = exchange.trader();
        try (RawFixClient desk = new RawFixClient(gateway.fixPort(), user, 1)) {
            desk.logOn("");
            desk.send("D", "11=unfunded 55=DESK_QUO 54=1 38=5 40=2 44=1");
            desk.await("35=1");
            desk.send("4", "123=Y 36=4");
            final String number = desk.await("35=1").getHeader().getString(34);
            desk.send("2", "7=" + number + " 16=0");
            desk.await("35=4");
            desk.await("35=1");
        }
    }
}
