package io.bourse.gateway;

import ch.qos.logback.classic.Level;
import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.Query;
import io.bourse.gateway.business.users.Users;
import io.bourse.gateway.business.users.WrongMasterKeyException;
import io.bourse.gateway.testing.LogRecorder;
import io.bourse.gateway.testing.PolledClient;
import io.bourse.gateway.testing.RawClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.schema.ResultCode;
import io.bourse.testing.FreePorts;
import io.bourse.trading.BookBeginDecoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.BookLevelDecoder;
import io.bourse.trading.QueryDoneDecoder;
import io.bourse.trading.SessionCode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A gateway that has just started never calls an existing market unknown. Redis has the first market, but not the second. */
@Timeout(120)
@Tag("protocols")
class StartingGatewayTest {
    private static final int SECOND_MARKET = 2;
    private static final String NO_LEADER = "keeps its ports closed until it is ready: This gateway has no connection";

    private static TestExchange exchange;
    private static RestClient user;

    @BeforeAll
    static void start() throws Exception {
        exchange = TestExchange.start();
        exchange.defineAssets("OLD", "NEW", "Q");
        exchange.defineMarket("OLD", "Q");
        user = exchange.trader("NEW", "Q");
        TestExchange.await(() -> user.get("/api/v1/depth?symbol=OLD_Q").isOk());
        exchange.stopConsumers();
        exchange.defineMarket("NEW", "Q");
        ok(user.post("/api/v1/order",
            Map.of("market", "NEW_Q", "side", "BUY", "price", "7", "quantity", "1", "client_order_id", "bid")));
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @Test
    void shouldGiveTheJavaClientItsBookAgainAfterARestart() throws Exception {
        final Gateway first = exchange.launchGateway(2, "--binary-port", "0");
        final int port = first.binaryPort();
        try (Subscriber subscriber = new Subscriber(port)) {
            try (first) {
                subscriber.client.subscribe(SECOND_MARKET, BookDepth.LEVELS);
                subscriber.await(() -> subscriber.prices.size() == 1);
            }
            ok(user.send("PUT", "/api/v1/order", "{\"client_order_id\":\"bid\",\"price\":\"8\"}"));
            try (Gateway second = exchange.launchGateway(2, "--binary-port", Integer.toString(port))) {
                subscriber.await(() -> subscriber.prices.size() == 2);
                assertEquals(List.of(700L, 800L), subscriber.prices);
                assertEquals(List.of(), subscriber.refusals.stream().filter(code -> code != SessionCode.BUSY.value()).toList());

                subscriber.client.subscribe(SECOND_MARKET + 1, BookDepth.LEVELS);
                subscriber.await(() -> subscriber.refusals.contains(ResultCode.UNKNOWN_INSTRUMENT.value()));
                assertEquals(port, second.binaryPort());
            }
        }
    }

    @Test
    void shouldListAllInstrumentsInItsFirstResponse() throws Exception {
        try (Gateway gateway = exchange.launchGateway(3, "--binary-port", "0");
            Subscriber subscriber = new Subscriber(gateway.binaryPort())) {
            subscriber.client.query(Query.INSTRUMENTS);
            subscriber.await(() -> !subscriber.counts.isEmpty());

            assertEquals(List.of(2), subscriber.counts);
        }
    }

    @Test
    void shouldSayThatItIsNotReadyUntilItHasReachedTheCluster() throws Exception {
        exchange.stopMember();
        try (Gateway gateway = exchange.launchGateway(4)) {
            final RestClient anybody = TestExchange.client(gateway.port());
            try (WebSocketClient socket = new WebSocketClient(gateway.port())) {
                assertEquals("MARKET_DATA_UNAVAILABLE", anybody.get("/api/v1/depth?symbol=NEW_Q").refused(503).text("code"));
                assertEquals("-1001", anybody.get("/api/v3/depth?symbol=NEWQ").text("code"));
                socket.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"depth.NEW_Q\"],\"id\":1}");
                assertEquals("MARKET_DATA_UNAVAILABLE", socket.awaitReply().at("/error/code").asString());
                for (final String target : List.of("/stream?streams=oldq@depth/newq@depth", "/ws/depth.NEW_Q")) {
                    try (WebSocketClient byUrl = new WebSocketClient(gateway.port(), target)) {
                        assertEquals(1012, byUrl.awaitClose(), target);
                    }
                }
            } finally {
                exchange.startMember();
            }

            TestExchange.await(() -> anybody.get("/api/v1/ready").isOk());
            assertEquals(List.of("OLD_Q", "NEW_Q"), ok(anybody.get("/api/v1/markets")).json().findValuesAsString("symbol"));
            assertEquals("UNKNOWN_SYMBOL", anybody.get("/api/v1/depth?symbol=NONE_Q").text("code"));
            TestExchange.await(() -> user.get("/api/v1/ready").isOk());
        }
    }

    @Test
    void shouldListenBesideAnotherGatewayOnlyWhenItIsReady() throws Exception {
        final int port = FreePorts.tcp();
        final int binaryPort = FreePorts.tcp();
        final FutureTask<Gateway> start = new FutureTask<>(() -> exchange.launchGateway(5, "--http-port", "" + port,
            "--binary-port", "" + binaryPort, "--gateway-urls", urls(exchange.port(), port)));
        exchange.stopMember();
        try (LogRecorder log = new LogRecorder(Level.INFO)) {
            Thread.ofPlatform().start(start);
            TestExchange.await(() -> log.text().contains(NO_LEADER));
            assertThrows(ConnectException.class, () -> new RawClient(port));
            assertThrows(ConnectException.class, () -> new RawClient(binaryPort));
        } finally {
            exchange.startMember();
        }
        try (Gateway _ = start.get()) {
            ok(TestExchange.client(port).get("/api/v1/ready"));
        }
        TestExchange.await(() -> user.get("/api/v1/ready").isOk());
    }

    @Test
    void shouldEndTheWaitAtSigtermAndWhenNoOtherGatewayListens(@TempDir final Path folder) throws Exception {
        final int port = FreePorts.tcp();
        final Path otherKey = folder.resolve("master-key");
        final Path log = folder.resolve("log");
        Users.createMasterKey(otherKey);
        final FutureTask<Gateway> start;
        try (Gateway other = exchange.launchGateway(6)) {
            final String[] options = {"--gateway-id", "7", "--principal-key-file", exchange.keyFile("gw-7"), "--http-port",
                "" + port, "--gateway-urls", urls(other.port(), port), "--master-key-file", otherKey.toString()};
            final Process process = exchange.gatewayProcess(options).redirectOutput(log.toFile()).start();
            try {
                TestExchange.await(() -> Files.readString(log).contains("until it is ready: " + WrongMasterKeyException.CAUSE));
                process.destroy();
                assertTrue(process.waitFor(30, TimeUnit.SECONDS));
                assertFalse(Files.readString(log).contains("listens at"));
            } finally {
                process.destroyForcibly();
            }
            start = new FutureTask<>(() -> exchange.launchGateway(7, options));
            Thread.ofPlatform().start(start);
            assertThrows(TimeoutException.class, () -> start.get(2, TimeUnit.SECONDS));
        }
        try (Gateway _ = start.get()) {
            assertEquals(503, TestExchange.client(port).get("/api/v1/ready").status());
        }
    }

    private static String urls(final int otherPort, final int ownPort) {
        return "http://127.0.0.1:" + otherPort + ",http://127.0.0.1:" + ownPort;
    }

    private static final class Subscriber extends PolledClient {
        private final List<Long> prices = new ArrayList<>();
        private final List<Integer> refusals = new ArrayList<>();
        private final List<Integer> counts = new ArrayList<>();

        private Subscriber(final int port) {
            super(user, port);
        }

        @Override
        public void onBookBegin(final BookBeginDecoder begin) {
            if (begin.code() != 0) {
                refusals.add(begin.code());
            }
        }

        @Override
        public void onBookLevel(final BookLevelDecoder level) {
            prices.add(level.price());
        }

        @Override
        public void onQueryDone(final Query query, final QueryDoneDecoder response) {
            counts.add(response.count());
        }
    }
}
