package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.FixClient;
import io.bourse.gateway.testing.RawFixClient;
import io.bourse.gateway.testing.TestExchange;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.Message;

import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.gateway.testing.FixClient.text;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests FIX on two gateways of one exchange, with an unmodified QuickFIX/J initiator and with raw messages. */
@Timeout(120)
abstract class FixCases {
    private static final String MARKET = "FIX_QUO";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss");
    private static TestExchange exchange;
    private static Gateway first;
    private static Gateway second;
    private static RestClient shared;

    private static FixClient client;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void start() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("FIX", "QUO");
        exchange.defineMarket("FIX", "QUO");
        exchange.defineMarket("QUO", "FIX");
        first = exchange.gateway(2, "--fix-port", "0");
        second = exchange.gateway(3, "--fix-port", "0");
        shared = exchange.trader("FIX", "QUO");
        client = client(first, shared, "shared", FixClient.noReports());
        client.send("D", limit("known", 1, "1", "5"));
        client.await("35=8 150=0 11=known");
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        exchange.closeOtherGateways();
    }

    private static FixClient client(
        final Gateway gateway, final RestClient user, final String store, final Map<Long, String> reports) throws Exception {
        return new FixClient(gateway.fixPort(), user, 7, folder.resolve(store), reports);
    }

    private static String limit(final String id, final int side, final String quantity, final String price) {
        return "11=" + id + " 55=" + MARKET + " 54=" + side + " 38=" + quantity + " 40=2 44=" + price + " 59=1";
    }

    private static void assertFields(final String expected, final Message message) {
        assertTrue(FixClient.hasAll(message, expected),
            () -> "not " + expected + " but " + message.toString().replace('\u0001', ' '));
    }

    @Test
    void shouldReportWhatBecomesOfOrdersAndRequests() throws Exception {
        final RestClient user = exchange.trader("FIX", "QUO");
        final RestClient other = exchange.trader("FIX", "QUO");
        try (FixClient maker = client(first, user, "maker", FixClient.noReports());
            FixClient taker = client(second, other, "taker", FixClient.noReports())) {
            maker.send("D", limit("m-1", 2, "10", "150.00"));
            final Message entered = maker.await("35=8 150=0 39=0 11=m-1 55=FIX_QUO 54=2 38=10 44=150 151=10 14=0 6=0");
            final String orderId = text(entered, 37);
            taker.send("D", limit("t-1", 1, "4", "150.00"));
            taker.await("35=8 150=0 11=t-1");
            taker.await("35=8 150=F 39=2 11=t-1 31=150 32=4 14=4 151=0 6=150 851=2 479=FIX");
            maker.await("35=8 150=F 39=1 11=m-1 31=150 32=4 14=4 151=6 6=150 851=1 479=QUO 37=" + orderId);

            // The quantity of a replace includes the executed quantity. The order keeps its OrderID.
            maker.send("G", "41=m-1 " + limit("m-2", 2, "8", "151.00"));
            maker.await("35=8 150=5 39=1 11=m-2 41=m-1 38=8 44=151 14=4 151=4 37=" + orderId);
            maker.send("H", "11=m-2 55=FIX_QUO 54=2");
            maker.await("35=8 150=I 39=1 11=m-2 14=4 151=4 37=" + orderId);
            maker.send("F", "11=m-3 41=m-2 55=FIX_QUO 54=2 38=8");
            maker.await("35=8 150=4 39=4 11=m-3 41=m-2 14=4 151=0 37=" + orderId);
            maker.send("F", "11=m-4 41=m-2 55=FIX_QUO 54=2 38=8");
            maker.await("35=9 11=m-4 41=m-2 102=0 434=1 39=4 37=" + orderId);
            maker.send("H", "11=m-1 55=FIX_QUO 54=2");
            maker.await("35=8 150=I 39=4 14=4 151=0 37=" + orderId);

            maker.send("D", limit("m-5", 1, "1", "10"));
            maker.send("D", limit("m-6", 1, "1", "11"));
            maker.await("150=0 11=m-6");
            // An order entered over REST is also reported.
            ok(user.post("/api/v1/order", Map.of("market", MARKET, "side", "Buy", "type", "Limit", "price", "1.23",
                "quantity", "1")));
            maker.await("150=0 44=1.23 11=");
            maker.send("q", "11=m-7 530=7");
            maker.await("150=4 11=m-5");
            maker.await("150=4 11=m-6");
            maker.await("150=4 44=1.23");
            maker.await("35=r 11=m-7 531=7 533=3");
            taker.send("D", "11=t-2 55=FIX_QUO 54=1 38=1 40=1");
            taker.await("150=0 11=t-2 40=1 59=3");
            taker.await("150=C 39=C 11=t-2 151=0");
        }
    }

    /** Reconnects to either gateway, with and without a message store. No report is lost and no order is duplicated. */
    @Test
    @Tag("protocols")
    void shouldGoOnAtAnyGatewayWithAndWithoutStore() throws Exception {
        final RestClient user = exchange.trader("FIX", "QUO");
        final RestClient other = exchange.trader("FIX", "QUO");
        final Map<Long, String> reports = FixClient.noReports();
        final List<String> expected = new ArrayList<>();
        int round = 0;
        try (FixClient taker = client(first, other, "taker", FixClient.noReports())) {
            for (final String place : List.of("1 kept", "2 kept", "1 lost")) {
                final Gateway gateway = place.startsWith("1") ? first : second;
                try (FixClient desk = client(gateway, user, place.substring(2), reports)) {
                    final String resting = "rest-" + round;
                    desk.send("D", limit(resting, 2, "1", "100"));
                    desk.await("150=0 11=" + resting);
                    expected.add(resting + " 0 ");
                    desk.cut();
                    // Send an order and cause reports while the client is disconnected.
                    desk.send("D", limit("cut-" + round, 1, "1", "5"));
                    expected.add("cut-" + round + " 0 ");
                    desk.awaitLogon();
                    desk.await("150=0 11=cut-" + round);
                }
                taker.send("D", limit("take-" + round, 1, "1", "100"));
                taker.await("150=F 11=take-" + round);
                expected.add("rest-" + round + " F 1");
                round++;
            }
            try (FixClient last = client(second, user, "last", reports)) {
                last.await("150=F 11=rest-" + (round - 1));
            }
        }
        assertEquals(expected.stream().sorted().toList(), new TreeMap<>(reports).values().stream().sorted().toList());
        assertEquals(round, ok(user.get("/api/v1/orders")).json().size(), "open orders");
    }

    /** Unacknowledged orders may or may not have been executed. Each must be entered exactly once. */
    @Test
    @Tag("protocols")
    void shouldEnterEachOrderOnceWhenTheGatewayStops() throws Exception {
        final RestClient user = exchange.trader("FIX", "QUO");
        final Map<Long, String> reports = FixClient.noReports();
        final int count = 100;
        final List<String> expected = new ArrayList<>();
        final Gateway third = exchange.gateway(4, "--fix-port", "0");
        try (FixClient desk = client(third, user, "stopped", reports)) {
            for (int i = 0; i < count; i++) {
                desk.send("D", limit("s-" + i, 1, "1", "5"));
                expected.add("s-" + i + " 0 ");
            }
            desk.await("150=0 11=s-9");
            third.close();
            // This one is only in the store, however fast the others were.
            desk.send("D", limit("stored", 1, "1", "5"));
            expected.add("stored 0 ");
        } finally {
            third.close();
        }
        try (FixClient desk = client(second, user, "stopped", reports)) {
            desk.send("D", limit("last", 1, "1", "5"));
            expected.add("last 0 ");
            TestExchange.await(() -> reports.containsValue("last 0 "));
        }
        assertEquals(expected.stream().sorted().toList(), reports.values().stream().sorted().toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D | 11=x 55=NO_SUCH 54=1 38=1 40=2 44=5             | 35=8 150=8 39=8 11=x 103=1
        D | 11=x 55=FIX_QUO 54=1 38=1 40=2                  | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=1 40=2 44=5.001         | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=0 40=2 44=5             | 35=8 150=8 11=x 103=13
        D | 11=x 55=FIX_QUO 54=5 38=1 40=2 44=5             | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=1 40=P 44=5             | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=1 40=K 44=5             | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=1 40=2 44=5 59=7        | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=90000 40=2 44=5000      | 35=8 150=8 11=x 103=3
        D | 11=0123456789012345678901234567890123456 55=FIX_QUO 54=1 38=1 40=2 44=5 | 35=8 150=8 103=99
        D | 11=known 55=FIX_QUO 54=1 38=1 40=2 44=6 59=1    | 35=8 150=8 11=known 103=6
        D | 11=known 55=FIX_QUO 54=1 38=1 40=2 44=5 59=1    | 35=8 150=I 39=0 11=known
        F | 11=x 41=nobody 55=FIX_QUO 54=1 38=1             | 35=9 11=x 41=nobody 39=8 102=1 434=1
        F | 11=x 41=known 55=FIX_QUO 54=2 38=1              | 35=9 11=x 41=known 39=0 102=99 434=1
        F | 11=x 41=known 55=QUO_FIX 54=1 38=1              | 35=9 11=x 41=known 39=0 102=99 434=1
        G | 11=x 41=nobody 55=FIX_QUO 54=1 38=1 40=2 44=5   | 35=9 11=x 41=nobody 102=1 434=2
        G | 11=x 41=known 55=FIX_QUO 54=1 38=90000 40=2 44=5000 | 35=9 41=known 39=0 102=99
        G | 11=x 41=known 55=FIX_QUO 54=1 38=1 40=2 44=6 18=6   | 35=9 41=known 39=0 102=99
        G | 11=x 41=known 55=FIX_QUO 54=1 38=1 40=2 44=6 59=3   | 35=9 41=known 39=0 102=99
        G | 11=x 41=known 55=FIX_QUO 54=1 38=1 40=2 44=6 432=20991231 | 35=9 41=known 39=0 102=99
        G | 11=x 41=known 55=FIX_QUO 54=1 38=2 40=2 44=6 111=1  | 35=9 41=known 39=0 102=99
        D | 11=x 55=FIX_QUO 54=1 38=5 40=2 44=5 18=G        | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=1 40=1 18=6             | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=1 40=2 44=5 18=R        | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=5 40=2 44=5 210=1       | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=1 40=2 44=5 59=6 432=soon | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=.5 40=2 44=1. 59=3 1=A 21=1 | 35=8 150=C 11=x 38=0.5 44=1
        G | 11=x 41=known 55=FIX_QUO 54=2 38=1 40=2 44=5    | 35=9 11=x 41=known 102=99 434=2
        G | 11=x 41=known 55=FIX_QUO 54=1 38=1 40=2 44=.001 | 35=9 11=x 41=known 102=99 434=2
        H | 11=nobody 55=FIX_QUO 54=1                       | 35=8 150=I 39=8 11=nobody 103=5
        q | 11=x 530=3                                      | 35=r 11=x 531=0 532=0
        q | 11=x 530=1 55=NO_SUCH                           | 35=r 11=x 531=0 532=1
        D | 11=x 55=FIX_QUO 54=1 38=1 40=2 44=5 18=6 0      | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=1 40=3 18=a 211=5 836=2 | 35=8 150=8 11=x 103=99
        D | 11=x 55=FIX_QUO 54=1 38=1 40=2 44=5 20001=1     | 35=3 371=20001
        E | 66=a 68=1 69=OCO 394=3 11=x 67=1 55=FIX_QUO 54=1 38=1 40=1 | 35=N 66=a 431=7
        E | 66=b 68=1 69=ANY 394=3 11=x 67=1 55=FIX_QUO 54=1 38=1 40=1 | 35=N 66=b 431=7
        E | 66=c 68=2 394=3 11=x 67=1 55=FIX_QUO 54=1 38=1 40=1        | 35=N 66=c 431=7
        K | 66=nobody                                       | 35=j 372=K 379=nobody 380=1
        M | 66=nobody                                       | 35=j 372=M 379=nobody 380=1
        i | 117=a 302=1 304=1 299=1 55=FIX_QUO 132=1        | 35=b 117=a 297=5
        i | 117=b 20001=0 302=1 304=1 299=1                 | 35=b 117=b 297=5
        i | 117=c 20001=1 302=4294967297 304=1 299=1        | 35=b 117=c 297=5
        i | 117=d 20001=1 302=1 304=1 299=1 55=FIX_QUO      | 35=b 117=d 297=5
        g | 335=x 263=0                                     | 35=j 372=g 380=3
        D | 11=x 55=FIX_QUO 54=1 38=1 44=5                  | 35=3 371=40 372=D
        """)
    void shouldAnswerARequestThatIsNotPossible(final String type, final String fields, final String response) throws Exception {
        client.send(type, fields);
        client.await(response);
    }

    /** Each row has the fields to change in a valid Logon and the expected response. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        553=0123456789012345678901 | Username (553) or Password (554) is wrong
        554=wrong                  | Username (553) or Password (554) is wrong
        554=                       | Username (553) must be an API key and Password (554) its secret
        49=A,B                     | SenderCompID (49) must have 1 to 64 letters, digits or one of _.:/-
        56=OTHER                   | TargetCompID (56) must be BOURSE
        108=0                      | HeartBtInt (108) must be a number from 1 to 300
        20005=300001               | DisconnectGraceMs (20005) must be a number from 0 to 300000
        34=5 789=1 141=Y           | With ResetSeqNumFlag (141) MsgSeqNum (34) must be 1
        """)
    void shouldSayWhyALogonIsRefused(final String changes, final String reason) throws Exception {
        final Map<String, String> fields = logon(9);
        for (final String change : changes.split(" ")) {
            final String[] field = change.split("=", 2);
            fields.remove(field[0]);
            if (!field[1].isEmpty()) {
                fields.put(field[0], field[1]);
            }
        }
        assertEquals(List.of("5 " + reason), responses(message("A", fields)));
    }

    private static Map<String, String> logon(final int sessionId) {
        return new LinkedHashMap<>(Map.of("34", "1", "49", Integer.toString(sessionId), "56", "BOURSE", "98", "0",
            "108", "30", "553", shared.apiKey(), "554", shared.apiSecret()));
    }

    /** Each case is sent as the first message after a valid Logon. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        34=1 | MsgSeqNum too low, expecting 2 but received 1
        49=8 | CompID problem
        34=4294967298 | field 34 is not a number, or is too large
        """)
    @Tag("protocols")
    void shouldEndASessionThatBreaksTheRules(final String change, final String reason) throws Exception {
        final Map<String, String> fields = new LinkedHashMap<>(Map.of("34", "2", "49", "10", "56", "BOURSE"));
        fields.put(change.split("=")[0], change.split("=")[1]);
        final List<String> responses = responses(message("A", logon(10)), message("0", fields));
        assertTrue(responses.stream().anyMatch(each -> each.startsWith("5 ") && each.contains(reason)), responses.toString());
    }

    @Test
    void shouldExecuteRequestsAfterAResetWithinTheSession() throws Exception {
        final RestClient user = exchange.trader("FIX", "QUO");
        try (RawFixClient desk = new RawFixClient(first.fixPort(), user, 1)) {
            desk.logOn("");
            for (int i = 0; i < 5; i++) {
                desk.send("D", limit("r-" + i, 1, "1", "2"));
            }
            desk.await("150=0 11=r-4");

            desk.continueWith(1);
            assertEquals(1, desk.logOn("141=Y").getHeader().getInt(34));
            desk.send("q", "11=all 530=7");

            desk.await("35=r 11=all 533=5");
        }
        try (RawFixClient desk = new RawFixClient(second.fixPort(), user, 3)) {
            assertFields("789=4", desk.logOn("789=100"));
        }
    }

    /** The orders were entered and confirmed on an earlier connection. One of them trades and ends while the client is away. */
    @Test
    @Tag("protocols")
    void shouldReportEarlierOrdersWithoutPostgres() throws Exception {
        exchange.defineAssets("OLD");
        exchange.defineMarket("OLD", "QUO");
        final RestClient user = exchange.trader("OLD", "QUO");
        final RestClient other = exchange.trader("OLD", "QUO");
        final Map<String, String> buy = Map.of("market", "OLD_QUO", "side", "BUY", "price", "12", "quantity", "1");
        final String sell = " 55=OLD_QUO 54=2 40=2 59=1 ";
        try (RawFixClient desk = new RawFixClient(first.fixPort(), user, 1)) {
            desk.logOn("");
            desk.send("D", "11=away" + sell + "38=4 44=10 848=strategy_id:5");
            desk.send("D", "11=resting" + sell + "38=1 44=50");
            desk.await("150=0 11=resting");
            ok(other.post("/api/v1/order", buy));
            desk.send("G", "11=moved 41=away" + sell + "38=4 44=12");
            for (int i = 0; i < 40; i++) {
                desk.send("D", "11=filler-" + i + " 55=OLD_QUO 54=1 40=2 59=3 38=1 44=1");
            }
            desk.confirmAndLogOut(desk.await("150=C 11=filler-39"));
        }
        exchange.stopConsumers();
        try {
            ok(other.post("/api/v1/order", buy));
            ok(other.post("/api/v1/order", buy));
            ok(user.delete("/api/v1/order?client_order_id=moved"));
            try (RawFixClient desk = new RawFixClient(second.fixPort(), user, 1)) {
                desk.logOn("141=Y");
                desk.send("F", "11=none 41=unknown 55=OLD_QUO 54=2");
                desk.send("F", "11=cancel 41=resting 55=OLD_QUO 54=2");
                desk.send("D", "11=new" + sell + "38=1 44=51");

                desk.await("150=F 39=1 11=moved 40=2 59=1 38=4 44=12 14=2 151=2 6=11 848=strategy_id:5");
                desk.await("150=F 39=1 11=moved 14=3 151=1 6=11.33333333");
                desk.await("150=4 39=4 11=moved 38=4 14=3 151=0 6=11.33333333");
                desk.await("150=4 39=4 11=cancel 41=resting 38=1 44=50 14=0 151=0");
                desk.await("150=0 11=new");
                // Only PostgreSQL could know this order, so its reject has let the reports pass.
                desk.await("35=9 11=none 102=1");
            }
        } finally {
            exchange.startConsumers();
        }
    }

    @Test
    void shouldCallAnOrderByAmountFilledOnlyAtItsLastFill() throws Exception {
        exchange.defineAssets("SUM");
        exchange.defineMarket("SUM", "QUO");
        final RestClient seller = exchange.trader("SUM");
        for (final String price : List.of("10", "20", "30", "40")) {
            ok(seller.post("/api/v1/order", Map.of("market", "SUM_QUO", "side", "SELL", "price", price, "quantity", "1")));
        }
        final RestClient user = exchange.trader("QUO");
        try (RawFixClient desk = new RawFixClient(first.fixPort(), user, 1)) {
            desk.logOn("");
            desk.send("D", "11=two 55=SUM_QUO 54=1 40=1 152=30");
            desk.await("150=F 39=1 14=1 6=10");
            desk.await("150=F 39=2 14=2 6=15");

            // No report follows the fill of an order from REST.
            ok(user.post("/api/v1/order", Map.of("market", "SUM_QUO", "side", "BUY", "type", "MARKET", "quote_quantity", "30")));
            desk.await("150=F 39=2 14=1 6=30");

            desk.send("D", "11=more 55=SUM_QUO 54=1 40=1 152=100");
            desk.await("150=F 39=1 14=1 6=40");
            desk.await("150=C 39=C 14=1 6=40");
        }
    }

    @Test
    void shouldCallAnOrderByAmountFilledIfItEndsWithAPreventedTrade() throws Exception {
        exchange.defineAssets("END");
        exchange.defineMarket("END", "QUO");
        final RestClient seller = exchange.trader("END");
        for (final String price : List.of("10", "30")) {
            ok(seller.post("/api/v1/order", Map.of("market", "END_QUO", "side", "SELL", "price", price, "quantity", "1")));
        }
        try (RawFixClient desk = new RawFixClient(first.fixPort(), exchange.trader("END", "QUO"), 1)) {
            desk.logOn("");
            desk.send("D", "11=own 55=END_QUO 54=2 40=2 44=20 38=1");
            desk.send("D", "11=sum 55=END_QUO 54=1 40=1 152=10.001 20004=EXPIRE_MAKER");

            desk.await("150=F 39=1 11=sum");
            desk.await("150=D 39=2 11=sum");
        }
    }

    /** Each of these fills is held back for a moment, and together they fill the connection's buffer several times. */
    @Test
    @Tag("protocols")
    void shouldSendABacklogOfFillsByAmountOnceAndInOrder() throws Exception {
        final int fills = 900;
        exchange.defineAssets("LAG");
        exchange.defineMarket("LAG", "QUO");
        final RestClient user = exchange.trader("QUO");
        ok(exchange.trader("LAG").post("/api/v1/order",
            Map.of("market", "LAG_QUO", "side", "SELL", "price", "10", "quantity", Integer.toString(fills))));
        try (RawFixClient desk = new RawFixClient(first.fixPort(), user, 1)) {
            desk.logOn("");
            desk.send("D", "11=first 55=LAG_QUO 54=1 40=1 152=10");
            desk.await("150=F 11=first");
        }
        for (int i = 1; i < fills; i++) {
            ok(user.post("/api/v1/order", Map.of("market", "LAG_QUO", "side", "BUY", "type", "MARKET", "quote_quantity", "10",
                "client_order_id", "lag-" + i)));
        }

        try (RawFixClient desk = new RawFixClient(first.fixPort(), user, 1)) {
            desk.logOn("141=Y");
            desk.await("150=F 39=2 11=lag-1");
            for (int i = 2; i < fills; i++) {
                assertFields("39=2 11=lag-" + i, desk.await("150=F"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"FIX.4.1", "FIXT.1.1"})
    void shouldLogOutAClientThatChangesItsVersion(final String version) throws Exception {
        final RestClient user = exchange.trader("QUO");
        try (RawFixClient desk = new RawFixClient(first.fixPort(), user, 1)) {
            desk.logOn("");
            desk.send("0", "5000=unknown");
            desk.await("35=3 45=2 371=5000");

            desk.send(version, RawFixClient.time(0), "D", limit("other", 1, "1", "2"));

            assertTrue(text(desk.await("35=5"), 58).startsWith("Incorrect BeginString"));
        }
        assertEquals(0, ok(user.get("/api/v1/orders")).json().size());
    }

    @Test
    void shouldNotKeepAnEarlyRequestAcrossAReset() throws Exception {
        try (RawFixClient desk = new RawFixClient(first.fixPort(), exchange.trader("QUO"), 1)) {
            desk.logOn("");
            desk.continueWith(3);
            desk.send("D", limit("early", 1, "1", "2"));

            desk.continueWith(1);
            desk.send("A", "98=0 108=30 141=Y");

            assertTrue(text(desk.await("35=5"), 58).startsWith("Messages are missing"));
        }
    }

    @Test
    void shouldAskForMessagesThatAreMissing() throws Exception {
        final List<String> responses = responses(message("A", logon(11)),
            message("0", Map.of("34", "9", "49", "11", "56", "BOURSE")),
            message("5", Map.of("34", "10", "49", "11", "56", "BOURSE")));
        assertTrue(responses.contains("2 "), responses.toString());
    }

    @Test
    @Tag("protocols")
    void shouldLimitEarlyMessagesAlsoIfOthersAreInSequence() throws Exception {
        final StringBuilder messages = new StringBuilder(message("A", logon(13)));
        for (int i = 0; i < 1_001; i++) {
            messages.append(message("0", Map.of("34", Integer.toString(2 + i), "49", "13", "56", "BOURSE")))
                .append(message("0", Map.of("34", Integer.toString(1_000_000 + i), "49", "13", "56", "BOURSE")));
        }
        assertEquals("5 Messages from 1003 on are missing", responses(messages.toString()).getLast());
    }

    @Test
    @Tag("protocols")
    void shouldDisconnectAClientThatAsksWithoutReading() throws Exception {
        try (Socket socket = new Socket("127.0.0.1", first.fixPort())) {
            socket.getOutputStream().write(message("A", logon(14)).getBytes(StandardCharsets.ISO_8859_1));
            final String id = "x".repeat(15_000);
            assertThrows(SocketException.class, () -> {
                for (int i = 2; i < 2_000; i++) {
                    socket.getOutputStream().write(message("1", Map.of("34", Integer.toString(i), "49", "14", "56", "BOURSE",
                        "112", id)).getBytes(StandardCharsets.ISO_8859_1));
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(i < 1_000 ? 0 : 20));
                }
            });
        }
    }

    /** Sends one byte at a time, because a message may span any number of reads. */
    @Test
    void shouldTakeMessagesInPieces() throws Exception {
        final String messages = message("A", logon(12)) + message("5", Map.of("34", "2", "49", "12", "56", "BOURSE"));
        assertEquals(List.of("A ", "5 "), responses(messages.split("")));
    }

    /** The orders exceed both one read and the limit on requests in flight. */
    @Test
    void shouldAnswerManyOrdersAtOnce() throws Exception {
        final int count = 1_200;
        final RestClient user = exchange.trader("FIX", "QUO");
        try (FixClient desk = client(first, user, "many", FixClient.noReports())) {
            for (int i = 0; i < count; i++) {
                desk.send("D", "11=" + i + " 55=" + MARKET + " 54=1 38=0.001 40=2 44=0.01 59=3");
            }
            for (int i = 0; i < count; i++) {
                desk.await("150=C 11=" + i);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"GET / HTTP/1.1", "8=FIX.4.2|9=5|35=0|10=163|", "8=FIX.4.4|9=|", "8=FIX.4.4|9=99999|", "8=FIX.4.4|9=000000000",
        "8=FIX.4.4|9=5|35=0|11=163|", "8=FIX.4.4|9=5|35=0|10=000|"})
    void shouldCloseAConnectionThatBringsGarbage(final String bytes) throws Exception {
        assertEquals(List.of(), responses(bytes.replace('|', '\u0001')));
    }

    @Test
    @Tag("protocols")
    void shouldHonourTheInstructionsOfAnOrder() throws Exception {
        final RestClient user = exchange.trader("FIX", "QUO");
        try (FixClient desk = client(first, user, "instructed", FixClient.noReports())) {
            desk.send("D", "11=dated 55=FIX_QUO 54=1 38=1 40=2 44=20 59=6 432=20991230");
            desk.await("150=0 11=dated 59=6");
            assertEquals(Instant.parse("2099-12-31T00:00:00Z").toEpochMilli(),
                ok(user.get("/api/v1/order?client_order_id=dated")).json().path("expire_time").asLong());
            desk.send("D", limit("own", 2, "1", "20") + " 20004=EXPIRE_TAKER");
            desk.await("150=C 11=own 14=0 58=SELF_TRADE_PREVENTION");
            desk.send("D", "11=cash 55=FIX_QUO 54=2 152=10 40=1");
            desk.await("150=F 11=cash 39=2 32=0.5 31=20");
            desk.send("F", "11=end 41=dated 55=FIX_QUO 54=1 38=1");
            desk.send("D", limit("tied", 1, "1", "2") + " 18=Q");
            desk.await("150=0 11=tied");
            desk.cut();
            desk.await("150=4 11=tied 58=DISCONNECT");
        }
    }

    @Test
    void shouldCancelOnDisconnectOnlyAfterTheGracePeriod() throws Exception {
        final RestClient user = exchange.trader("QUO");
        try (RawFixClient desk = new RawFixClient(first.fixPort(), user, 1)) {
            desk.logOn("20005=300000");
            desk.send("D", limit("tied", 1, "1", "2") + " 18=Q");
            desk.confirmAndLogOut(desk.await("150=0 11=tied"));
        }
        final long leftNs;
        try (RawFixClient desk = new RawFixClient(second.fixPort(), user, 1)) {
            desk.logOn("141=Y 20005=300");
            desk.send("H", "11=tied 55=FIX_QUO 54=1");
            desk.await("150=I 39=0 11=tied");
            leftNs = System.nanoTime();
        }
        TestExchange.await(() -> ok(user.get("/api/v1/orders")).json().isEmpty());
        assertTrue(System.nanoTime() - leftNs >= TimeUnit.MILLISECONDS.toNanos(300));
    }

    @Test
    void shouldEchoTheReferencesOfAnOrder() throws Exception {
        exchange.defineAssets("REF");
        exchange.defineMarket("REF", "QUO");
        try (FixClient desk = client(first, exchange.trader("REF", "QUO"), "references", FixClient.noReports())) {
            final String ask = " 55=REF_QUO 54=2 38=2 40=2 59=1 ";
            desk.send("D", "11=a" + ask + "44=10 1=north 526=second");
            desk.await("150=0 11=a 1=north 526=second");
            desk.send("E", "66=each 68=1 394=3 11=b 67=1 1=south 55=REF_QUO 54=1 38=1 40=1");
            desk.await("150=F 11=a 1=north");
            desk.await("150=F 11=b 1=south");
            desk.send("G", "11=c 41=a" + ask + "44=11 1=west");
            desk.await("150=5 11=c 1=west 526=second");
            desk.send("H", "11=c 55=REF_QUO 54=2 790=status");
            desk.await("150=I 1=west 790=status");
            desk.send("F", "11=d 41=c 55=REF_QUO 54=2");
            desk.await("150=4 11=d 1=west");
            desk.send("F", "11=e 41=c 55=REF_QUO 54=2 1=east");
            desk.await("35=9 11=e 1=east");
            desk.send("D", "11=f" + ask + "44=0.001 1=north");
            desk.await("150=8 11=f 1=north");
        }
    }

    @Test
    void shouldRejectARequestAfterItsDeadline() throws Exception {
        final RestClient user = exchange.trader("FIX", "QUO");
        final String past = " 20006=" + RawFixClient.time(-1_000);
        try (RawFixClient desk = new RawFixClient(first.fixPort(), user, 1)) {
            desk.logOn("20007=30000");
            desk.send("D", limit("early", 1, "1", "2") + " 20006=" + RawFixClient.time(60_000));
            desk.await("150=0 11=early");
            desk.send("D", limit("late", 1, "1", "2") + past);
            assertTrue(text(desk.await("150=8 103=8 11=late"), 58).startsWith("DEADLINE_EXCEEDED"));
            desk.send("D", limit("unclear", 1, "1", "2") + " 20006=soon");
            assertTrue(text(desk.await("150=8 11=unclear"), 58).startsWith("BAD_NUMBER"));
            desk.send("E", "66=each 394=3 68=2 73=2 11=one 67=1 55=FIX_QUO 54=1 38=1 40=1 11=two 67=2 55=FIX_QUO 54=1 38=1 40=1" +
                past);
            desk.await("150=8 103=8 11=one");
            desk.await("150=8 103=8 11=two");
            desk.send("G", "41=early " + limit("moved", 1, "1", "3") + past);
            desk.await("35=9 11=moved 39=0");
            desk.send("F", "11=kept 41=early 55=FIX_QUO 54=1" + past);
            desk.await("35=9 11=kept 39=0");
            desk.send("q", "11=all 530=7" + past);
            desk.await("35=r 11=all 531=0");

            // The timeout of the Logon counts from the first sending, and does not apply to a cancel.
            final String resent = "43=Y 122=" + RawFixClient.time(-31_000) + " ";
            desk.send("D", resent + limit("resent", 1, "1", "2"));
            desk.await("150=8 103=8 11=resent");
            desk.send("F", resent + "11=end 41=early 55=FIX_QUO 54=1");
            desk.await("150=4 11=end 44=2");
        }
        assertEquals(1, ok(user.get("/api/v1/orders?status=all")).json().size());
    }

    @Test
    void shouldCancelTheNewestOrderWithAClOrdIdThatIsUsedAgain() throws Exception {
        final RestClient user = exchange.trader("QUO");
        try (RawFixClient desk = new RawFixClient(first.fixPort(), user, 1)) {
            desk.logOn("");
            for (int i = 1; i <= 20; i++) {
                desk.send("D", limit("reused", 1, Integer.toString(i), "0.5"));
                desk.send("F", "11=end-" + i + " 41=reused 55=FIX_QUO 54=1");
            }
            for (int i = 1; i <= 20; i++) {
                desk.await("150=4 41=reused 11=end-" + i + " 38=" + i);
            }
        }
    }

    @Test
    void shouldReplaceTheNewestOrderWithAClOrdIdThatIsUsedAgain() throws Exception {
        try (RawFixClient desk = new RawFixClient(first.fixPort(), exchange.trader("QUO"), 1)) {
            desk.logOn("");
            desk.send("D", limit("reused", 1, "1", "0.5"));
            final String endedId = text(desk.await("150=0 11=reused"), 37);

            desk.send("F", "11=end 41=reused 55=FIX_QUO 54=1");
            desk.send("D", limit("reused", 1, "2", "0.5"));
            desk.send("G", "41=reused " + limit("larger", 1, "3", "0.5"));

            desk.await("150=5 11=larger 41=reused 38=3 37=" + text(desk.await("150=0 11=reused 38=2"), 37));
            desk.send("G", "41=reused 37=" + endedId + " " + limit("late", 1, "4", "0.5"));
            desk.send("F", "11=later 41=reused 55=FIX_QUO 54=1 37=" + endedId);
            desk.await("35=9 11=late 434=2 102=0 39=4 37=" + endedId);
            desk.await("35=9 11=later 434=1 102=0 39=4 37=" + endedId);
        }
    }

    /** They need several turns of the connection's thread. */
    @Test
    void shouldExecuteAllOrdersThatComeJustBeforeTheEndOfAConnection() throws Exception {
        final int count = 400;
        final RestClient user = exchange.trader("QUO");
        try (FixClient watcher = new FixClient(second.fixPort(), user, 8, folder.resolve("watcher"), FixClient.noReports());
            RawFixClient desk = new RawFixClient(first.fixPort(), user, 1)) {
            desk.logOn("");
            desk.send("D", limit("first", 1, "0.001", "0.01"));
            desk.await("150=0 11=first");

            desk.sendTogether("D",
                IntStream.range(0, count).mapToObj(i -> limit("last-" + i, 1, "0.001", "0.01")).toArray(String[]::new));
            desk.endOutput();

            watcher.await("150=0 11=last-" + (count - 1));
        }
    }

    @Test
    void shouldGiveAReplacedOrderItsOrderQtyAfterSelfTradePrevention() throws Exception {
        exchange.defineAssets("LESS");
        exchange.defineMarket("LESS", "QUO");
        try (RawFixClient desk = new RawFixClient(first.fixPort(), exchange.trader("LESS", "QUO"), 1)) {
            desk.logOn("");
            desk.send("D", "11=a 55=LESS_QUO 54=1 38=10 40=2 44=5");
            desk.send("D", "11=own 55=LESS_QUO 54=2 38=3 40=2 44=5 20004=DECREMENT");
            desk.await("150=D 11=a 38=7 151=7");

            desk.send("G", "11=b 41=a 55=LESS_QUO 54=1 38=6 40=2 44=5");

            desk.await("150=5 11=b 38=6 151=6 14=0");
        }
    }

    /** The first cancel ends both orders, so the second comes too late. */
    @Test
    void shouldAnswerTheCancelsOfBothOrdersOfAList() throws Exception {
        try (FixClient desk = client(first, exchange.trader("FIX", "QUO"), "pair", FixClient.noReports())) {
            desk.send("E", "66=pair 68=2 69=OTO 394=3 11=a 67=1 55=FIX_QUO 54=1 38=1 40=2 44=0.5 " +
                "11=b 67=2 55=FIX_QUO 54=2 38=1 40=2 44=900");
            desk.await("35=N 66=pair 431=3");

            desk.send("F", "11=end-a 41=a 55=FIX_QUO 54=1");
            desk.send("F", "11=end-b 41=b 55=FIX_QUO 54=2");

            desk.await("150=4 11=end-a 41=a");
            desk.await("150=4 11=b 41=");
            desk.await("35=9 11=end-b 41=b 39=4 102=0");
        }
    }

    @Test
    void shouldTakeTheSameTermsInListsAndReplaces() throws Exception {
        exchange.defineAssets("TERM");
        exchange.defineMarket("TERM", "QUO");
        try (FixClient desk = client(first, exchange.trader("TERM", "QUO"), "terms", FixClient.noReports())) {
            final String bid = " 55=TERM_QUO 54=1 38=1 40=2 59=1 18=6 9 ";
            desk.send("D", "11=a" + bid + "44=10 20004=EXPIRE_TAKER");
            desk.send("G", "11=b 41=a" + bid + "44=11 20004=EXPIRE_TAKER");
            desk.await("150=5 11=b 44=11");
            desk.send("G", "11=c 41=b" + bid + "44=12 20004=EXPIRE_MAKER");
            assertTrue(text(desk.await("35=9 11=c 39=0"), 58).startsWith("INVALID_REPLACE"));

            final String ask = " 55=TERM_QUO 54=2 38=1 40=2 59=1 ";
            desk.send("E", "66=each 68=2 394=3 11=d 67=1" + ask + "44=11 20004=EXPIRE_TAKER 11=e 67=2" + ask + "44=50");
            desk.await("150=C 11=d 58=SELF_TRADE_PREVENTION");
            desk.await("150=0 11=e");
            desk.send("E", "66=all 68=2 69=OTO 394=3 20004=EXPIRE_TAKER 11=f 67=1" + ask + "44=11 11=g 67=2" + ask + "44=60");
            desk.await("150=C 11=f 58=SELF_TRADE_PREVENTION");
        }
    }

    /** The engine does not send NextExpectedMsgSeqNum. */
    @ParameterizedTest
    @CsvSource({"DESK", "7"})
    @Tag("protocols")
    void shouldRecoverByResendRequestsAtAnyGateway(final String compId) throws Exception {
        final RestClient user = exchange.trader("FIX", "QUO");
        final Map<Long, String> reports = FixClient.noReports();
        final List<String> expected = new ArrayList<>();
        for (final Gateway gateway : List.of(first, second)) {
            try (FixClient desk = FixClient.withDefaults(gateway.fixPort(), user, compId, folder.resolve(compId), reports)) {
                final String id = "stored-" + expected.size();
                desk.stayAway();
                desk.send("D", limit(id, 1, "1", "3"));
                desk.comeBack();
                desk.await("150=0 11=" + id);
                expected.add(id + " 0 ");
            }
        }
        assertEquals(expected, List.copyOf(reports.values()));
        assertEquals(2, ok(user.delete("/api/v1/orders")).json().path("count").asInt());
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    @Tag("protocols")
    void shouldSendConfirmedFillsAgain(final boolean hasDefaults) throws Exception {
        final RestClient user = exchange.trader("FIX", "QUO");
        final Path store = folder.resolve("standby" + hasDefaults);
        try (FixClient desk = hasDefaults ? FixClient.withDefaults(first.fixPort(), user, "DESK", store, FixClient.noReports())
            : new FixClient(first.fixPort(), user, 7, store, FixClient.noReports())) {
            desk.send("D", limit("resting", 2, "1", "21"));
            final int accepted = desk.await("150=0 11=resting").getHeader().getInt(34);
            final int[] older = desk.numbers();
            ok(exchange.trader("FIX", "QUO").post("/api/v1/order",
                Map.of("market", MARKET, "side", "BUY", "price", "21", "quantity", "1")));
            final Message fill = desk.await("150=F 11=resting");
            // The gateway's TestRequest follows the fill, and the client's response confirms it.
            TestExchange.await(() -> desk.numbers()[1] > fill.getHeader().getInt(34) + 1);

            desk.forgetFrom(accepted + 1);
            final Message again = desk.await("150=F 17=" + text(fill, 17));
            assertEquals(fill.getHeader().getInt(34), again.getHeader().getInt(34));
            assertTrue(again.getHeader().getBoolean(43));

            desk.stayAway();
            desk.comeBackWith(older);
            assertTrue(desk.await("150=F 14=1 17=" + text(fill, 17)).getHeader().getBoolean(43));
        }
    }

    @Test
    @Tag("protocols")
    void shouldNotEnterAnEndedOrderAgainThatHasPossResend() throws Exception {
        final RestClient user = exchange.trader("FIX", "QUO");
        final String order = "11=again 55=FIX_QUO 54=1 38=1 40=2 44=1 59=3 97=Y";
        final String orderId;
        try (FixClient desk = client(first, user, "again", FixClient.noReports())) {
            desk.send("D", order);
            orderId = text(desk.await("150=C 11=again"), 37);
            desk.send("D", order);
            desk.await("150=I 39=C 37=" + orderId);
        }
        try (FixClient desk = new FixClient(second.fixPort(), user, 8, folder.resolve("elsewhere"), FixClient.noReports())) {
            desk.send("D", order);
            desk.await("150=I 39=C 37=" + orderId);
            desk.send("F", "11=late 41=again 55=FIX_QUO 54=1 38=1");
            desk.await("35=9 39=C 102=0 37=" + orderId);
        }
        assertEquals(1, ok(user.get("/api/v1/orders?status=all")).json().size());
    }

    @Test
    @Tag("protocols")
    void shouldNotAskAgainForAnOrderThatWasRejectedAsLate() throws Exception {
        final String late = TIME.format(LocalDateTime.now(ZoneOffset.UTC).minusSeconds(125));
        final Map<String, String> order = new LinkedHashMap<>(Map.of("34", "2", "49", "10", "56", "BOURSE", "52", late));
        order.putAll(Map.of("11", "late", "55", MARKET, "54", "1", "38", "1", "40", "2", "44", "5", "60", late));
        final List<String> responses = responses(message("A", logon(10)), message("D", order));
        assertEquals(List.of("3 SendingTime accuracy problem", "5 SendingTime accuracy problem"),
            responses.stream().filter(each -> each.contains("accuracy")).toList());

        final Map<String, String> again = logon(10);
        again.putAll(Map.of("34", "3", "789", "9"));
        final String response = received(message("A", again), message("5", Map.of("34", "4", "49", "10", "56", "BOURSE")));
        assertEquals("4", field(response, "789"), response);
        assertEquals(404, shared.get("/api/v1/order?client_order_id=late").status());
    }

    @Test
    void shouldAskForAGapThatFollowsAGapFill() throws Exception {
        try (RawFixClient client = new RawFixClient(first.fixPort(), exchange.trader("FIX", "QUO"), 1)) {
            client.logOn("");
            client.continueWith(5);
            client.send("1", "112=first");
            client.await("35=2 7=2 16=0");
            client.continueWith(2);
            client.send("4", "123=Y 36=6");
            client.continueWith(7);
            client.send("1", "112=second");

            client.await("35=2 7=6 16=0");
            client.continueWith(6);
            client.send("4", "123=Y 36=7");
            client.await("35=0 112=second");
        }
    }

    @Test
    void shouldIgnoreGarbledMessagesAndTakeAPaddedLength() throws Exception {
        final String logout = message("5", Map.of("34", "2", "49", "12", "56", "BOURSE"));
        final String test = message("1", Map.of("34", "2", "49", "12", "56", "BOURSE", "112", "x"));
        final String logon = message("A", logon(12));
        assertEquals(List.of("A ", "5 "), responses(summed(logon.substring(0, logon.length() - 7).replaceFirst("9=", "9=0000")),
            test.replace("112=x", "112=y"), test.replace("112=x", "112="), "noise", logout).stream()
            .filter(each -> !each.startsWith("1 ") && !each.startsWith("8 ")).toList());
    }

    @Test
    @Timeout(10)
    void shouldSkipToAHighNumberAtOnce() throws Exception {
        final List<String> responses = responses(message("A", logon(11)),
            message("4", Map.of("34", "2", "49", "11", "56", "BOURSE", "123", "Y", "36", "2000000000")),
            message("5", Map.of("34", "2000000000", "49", "11", "56", "BOURSE")));
        assertEquals("5 ", responses.getLast());
    }

    @Test
    void shouldAddressARefusalToItsSender() throws Exception {
        final Map<String, String> fields = logon(17);
        fields.putAll(Map.of("49", "DESK", "108", "0"));
        assertEquals("DESK", field(received(message("A", fields)), "56"));
    }

    private static String message(final String type, final Map<String, String> fields) {
        final StringBuilder body = new StringBuilder("35=" + type + "\u000152=" +
            fields.getOrDefault("52", TIME.format(LocalDateTime.now(ZoneOffset.UTC))) + "\u0001");
        for (final String header : List.of("34", "49", "56")) {
            body.append(header).append('=').append(fields.get(header)).append('\u0001');
        }
        fields.forEach((tag, value) -> body.append(
            List.of("34", "49", "52", "56").contains(tag) ? "" : tag + "=" + value + "\u0001"));
        return summed("8=FIX.4.4\u00019=" + body.length() + "\u0001" + body);
    }

    private static String summed(final String text) {
        return text + "10=%03d\u0001".formatted(text.chars().sum() % 256);
    }

    /** MsgType and Text of everything that comes until the gateway closes the connection. */
    private static List<String> responses(final String... messages) throws Exception {
        return Stream.of(received(messages).split("(?=8=FIX\\.4\\.4\u0001)")).filter(message -> !message.isEmpty())
            .map(message -> field(message, "35") + " " + field(message, "58")).toList();
    }

    private static String received(final String... messages) throws Exception {
        try (Socket socket = new Socket("127.0.0.1", first.fixPort())) {
            socket.setSoTimeout(15_000);
            socket.setTcpNoDelay(true);
            for (final String message : messages) {
                socket.getOutputStream().write(message.getBytes(StandardCharsets.ISO_8859_1));
            }
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private static String field(final String message, final String tag) {
        final int begin = message.indexOf("\u0001" + tag + "=");
        return begin < 0 ? "" : message.substring(begin + tag.length() + 2, message.indexOf('\u0001', begin + 1));
    }
}
