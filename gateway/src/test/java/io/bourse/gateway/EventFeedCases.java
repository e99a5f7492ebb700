package io.bourse.gateway;

import io.bourse.client.rest.EventFeedClient;
import io.bourse.client.rest.RestClient;
import io.bourse.gateway.testing.TestExchange;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A reporting job reads the event feed with a key that can only read. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class EventFeedCases {
    private static final String FEED = "/api/v1/admin/events";

    private TestExchange exchange;
    private RestClient viewer;

    @BeforeAll
    void defineMarket() throws Exception {
        exchange = ProtocolsTest.exchange();
        exchange.defineAssets("FEA", "FEQ");
        exchange.defineMarket("FEA", "FEQ");
        viewer = exchange.newViewer();
    }

    @AfterAll
    void closeGateways() {
        exchange.closeOtherGateways();
    }

    @Test
    void shouldShowOrdersTradesLedgerAndPaymentsWithSymbolsAndDecimals() throws Exception {
        final String cursor = now();
        final RestClient seller = exchange.trader("FEA");
        final RestClient buyer = exchange.trader("FEQ");
        final String orderId = order(seller, "SELL", "3", "7.5").text("order_id");
        order(buyer, "BUY", "2", "8");
        ok(seller.delete("/api/v1/order?order_id=" + orderId));

        final List<JsonNode> events = readAll(viewer, cursor, 1_000);
        final JsonNode account = ofType(events, "ACCOUNT").getFirst();
        assertEquals(seller.userId(), account.path("user_id").asString());
        assertEquals(List.of("ACCEPTED FEA_FEQ SELL 7.5 3", "ACCEPTED FEA_FEQ BUY 8 2", "CANCELLED FEA_FEQ SELL 7.5 1"),
            texts(ofType(events, "ORDER"), "/order_change", "/market", "/side", "/price", "/remaining_quantity"));
        assertEquals(List.of("7.5 2 15 " + account.path("account_id") + " " + orderId + " SELL 1 BUY"),
            texts(ofType(events, "TRADE"), "/price", "/quantity", "/quote_quantity", "/maker/account_id", "/maker/order_id",
                "/maker/side", "/maker/remaining_quantity", "/taker/side"));
        // A trader also gets the assets that other cases have defined on this exchange.
        assertEquals(List.of("DEPOSIT FEA", "DEPOSIT FEQ"), texts(ofType(events, "PAYMENT"), "/payment_step", "/asset").stream()
            .filter(payment -> payment.contains(" FE")).distinct().toList());
        for (final JsonNode balance : ok(seller.get("/api/v1/user/balances")).json()) {
            final BigDecimal sum = ofType(events, "LEDGER").stream()
                .filter(it -> it.get("account_id").equals(account.get("account_id")))
                .filter(it -> it.get("asset").equals(balance.get("asset")))
                .map(it -> new BigDecimal(it.path("available_change").asString())).reduce(BigDecimal.ZERO, BigDecimal::add);
            assertEquals(0, sum.compareTo(new BigDecimal(balance.path("available").asString())), balance::toString);
        }
    }

    @Test
    @Tag("protocols")
    void shouldContinueAfterAnyEventAtAnyGateway() throws Exception {
        final String cursor = now();
        exchange.trade("FEA", "FEQ", "7");
        final List<JsonNode> events = readAll(viewer, cursor, 1_000);
        final RestClient other = viewer.at("http://127.0.0.1:" + exchange.gateway(2).port());
        TestExchange.await(() -> other.get("/api/v1/markets").body().contains("FEA_FEQ"));

        assertEquals(events, readAll(other, cursor, 1));
        for (int i = 0; i < events.size(); i++) {
            assertEquals(events.subList(i + 1, events.size()), readAll(other, events.get(i).path("cursor").asString(), 5));
        }
        assertEquals(ofType(events, "TRADE"), new EventFeedClient(List.of(viewer), List.of("trade"), Duration.ofSeconds(20))
            .read(cursor, Duration.ZERO).events());
    }

    /** After a full page, the gateway has read further events with the same limit and types. */
    @ParameterizedTest
    @CsvSource({"limit=2, 2", "limit=3, 3", "limit=1000, 1000", "limit=2&event_types=trade, 2"})
    void shouldReturnTheSamePageWhateverWasReadAhead(final String fields, final int limit) throws Exception {
        final String first = now();
        exchange.trade("FEA", "FEQ", "7");
        final String cursor = ok(viewer.get(FEED + "?limit=2&wait_ms=10000&cursor=" + first)).text("cursor");

        final JsonNode page = ok(viewer.get(FEED + "?" + fields + "&cursor=" + cursor)).json();

        final List<JsonNode> all = readAll(viewer, cursor, 1_000);
        final List<JsonNode> wanted = fields.contains("trade") ? ofType(all, "TRADE") : all;
        assertFalse(wanted.isEmpty());
        assertEquals(wanted.stream().limit(limit).toList(), page.path("events").valueStream().toList());
    }

    @Test
    void shouldEndAWaitWithTheNextEvent() throws Exception {
        final RestClient seller = exchange.trader("FEA");
        final String target = FEED + "?event_types=order&wait_ms=10000&cursor=" + now();
        final CompletableFuture<RestClient.Response> page = CompletableFuture.supplyAsync(() -> viewer.get(target));
        final String orderId = order(seller, "SELL", "1", "900").text("order_id");

        assertEquals(orderId, ok(page.get(8, TimeUnit.SECONDS)).json().at("/events/0/order_id").asString());
    }

    @Test
    void shouldShowNoSecretFromTheFirstEventOn() throws Exception {
        final String name = "feed" + System.nanoTime();
        final RestClient.Response user = ok(TestExchange.client(exchange.port()).post("/api/v1/users",
            Map.of("username", name, "password", "a long and unusual password")));

        final String all = readAll(viewer, "0.0.0.0.0", 10_000).toString();
        assertTrue(all.contains(user.text("user_id")));
        for (final String secret : List.of(name, "argon2", user.text("api_key"), user.text("api_secret"))) {
            assertFalse(all.contains(secret), secret);
        }
    }

    @Test
    void shouldNeedAnOperatorsKeyThatCanChangeNothing() throws Exception {
        assertEquals("OPERATOR_ONLY", exchange.trader().get(FEED).refused(403).text("code"));
        TestExchange.client(exchange.port()).get(FEED).refused(401);
        assertEquals("SCOPE_MISSING",
            viewer.post("/api/v1/admin/assets", Map.of("symbol", "FEX", "decimals", 2)).refused(403).text("code"));
    }

    @ParameterizedTest
    @CsvSource({"cursor=5, 400, BAD_CURSOR", "cursor=1.2.3.4.99999999999999999999, 400, BAD_CURSOR",
        "cursor=1.2.-32.64.5, 400, BAD_CURSOR", "cursor=1.2.32.64.5, 409, CURSOR_UNKNOWN", "limit=10001, 400, OUT_OF_RANGE",
        "wait_ms=10001, 400, OUT_OF_RANGE", "event_types=users, 400, OUT_OF_RANGE"})
    void shouldRejectBadFields(final String query, final int status, final String code) {
        assertEquals(code, viewer.get(FEED + "?" + query).refused(status).text("code"));
    }

    @Test
    @Tag("protocols")
    void shouldLetOneKeyHoldOnlyItsShareOfTheReaders() {
        final RestClient greedy = exchange.newViewer();
        final String target = FEED + "?event_types=position&wait_ms=2000&cursor=" + now();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            final List<CompletableFuture<Integer>> statuses = IntStream.range(0, 10)
                .mapToObj(_ -> CompletableFuture.supplyAsync(() -> greedy.get(target).status(), threads)).toList();
            assertEquals(429, CompletableFuture.anyOf(statuses.toArray(CompletableFuture[]::new)).join());
            ok(viewer.get(FEED + "?cursor=now"));
            assertEquals(Set.of(200, 429), statuses.stream().map(CompletableFuture::join).collect(Collectors.toSet()));
        }
    }

    private String now() {
        final RestClient.Response page = ok(viewer.get(FEED + "?cursor=now"));
        return page.text("cursor");
    }

    private static RestClient.Response order(
        final RestClient trader, final String side, final String quantity, final String price) {
        return ok(trader.post("/api/v1/order", Map.of("market", "FEA_FEQ", "side", side, "quantity", quantity, "price", price)));
    }

    private static List<JsonNode> readAll(final RestClient reader, final String first, final int limit) {
        final List<JsonNode> events = new ArrayList<>();
        JsonNode page = RestClient.JSON.createObjectNode().put("cursor", first);
        while (!page.path("is_current").asBoolean()) {
            page = ok(reader.get(FEED + "?limit=" + limit + "&cursor=" + page.path("cursor").asString())).json();
            assertTrue(page.path("events").size() <= limit);
            page.path("events").forEach(events::add);
        }
        return events;
    }

    private static List<JsonNode> ofType(final List<JsonNode> events, final String type) {
        return events.stream().filter(it -> it.path("event_type").asString().equals(type)).toList();
    }

    private static List<String> texts(final List<JsonNode> events, final String... pointers) {
        return events.stream()
            .map(event -> Stream.of(pointers).map(it -> event.at(it).asString()).collect(Collectors.joining(" "))).toList();
    }
}
