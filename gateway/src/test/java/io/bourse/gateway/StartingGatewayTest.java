package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.Query;
import io.bourse.gateway.testing.PolledClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.schema.ResultCode;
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

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A gateway that has just started never calls an existing market unknown. Redis has the first market, but not the second. */
@Timeout(120)
@Tag("protocols")
class StartingGatewayTest {
    private static final int SECOND_MARKET = 2;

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
                assertEquals("MARKET_DATA_UNAVAILABLE", socket.awaitReply().at("/error/code").asText());
                for (final String target : List.of("/stream?streams=oldq@depth/newq@depth", "/ws/depth.NEW_Q")) {
                    try (WebSocketClient byUrl = new WebSocketClient(gateway.port(), target)) {
                        assertEquals(1012, byUrl.awaitClose(), target);
                    }
                }
            } finally {
                exchange.startMember();
            }

            TestExchange.await(() -> anybody.get("/api/v1/ready").isOk());
            assertEquals(List.of("OLD_Q", "NEW_Q"), ok(anybody.get("/api/v1/markets")).json().findValuesAsText("symbol"));
            assertEquals("UNKNOWN_SYMBOL", anybody.get("/api/v1/depth?symbol=NONE_Q").text("code"));
            TestExchange.await(() -> user.get("/api/v1/ready").isOk());
        }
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
        public void onQueryDone(final Query query, final QueryDoneDecoder answer) {
            counts.add(answer.count());
        }
    }
}
