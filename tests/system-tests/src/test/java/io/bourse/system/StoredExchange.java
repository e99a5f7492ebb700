package io.bourse.system;

import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Fills an exchange of an earlier release through its REST interface, and checks the same data in the present release. */
final class StoredExchange {
    private static final String API = "/api/v1";
    private static final Map<String, String> LOG_IN = Map.of("username", "carol", "password", "a long password");
    private static final Map<String, String> DEPOSIT = Map.of("asset", "USDC", "quantity", "777", "idempotency_key", "once");
    private static final Map<String, String> PAYMENT = Map.of("asset", "USDC", "quantity", "5", "reference", "bank-1");
    /** What follows from events, in the columns that all releases have. */
    private static final List<String> HISTORY = List.of(
        "select (instrument_id, trade_id, price_ticks, quantity_lots, maker_order_id, taker_order_id, maker_fee, taker_fee, " +
            "timestamp_ns)::text from trades order by instrument_id, trade_id",
        "select (order_id, account_id, client_order_id, status, quantity_lots, executed_lots)::text from orders " +
            "order by order_id",
        "select (withdrawal_id, account_id, amount, status)::text from transfers where withdrawal_id > 0 order by withdrawal_id");
    private static final String AMENDMENTS = "select (order_id, event_sequence, price_ticks, quantity_lots)::text " +
        "from order_amendments order by order_id, event_sequence";

    private final Release release;
    private final RestClient operator;
    private final RestClient alice;
    private final RestClient bob;
    private final RestClient carol;
    private final RestClient revoked;
    private final List<String> withdrawals = new ArrayList<>();
    private final List<String> queue = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private String stopId;
    private String addressId;
    private String heldId;

    /** What only later releases can store. */
    interface Part {
        /** Adds data. It is called before the snapshot, and again after it. */
        void trade(ExchangeProcess exchange);

        /** Names the users and paths whose responses must stay the same. */
        void read(BiConsumer<RestClient, String> ask);

        /** Checks that the earlier release has stored the data in the form that the part is meant to cover. */
        default void assertStored(final ExchangeProcess exchange) {
            // Most data has only one form.
        }

        void assertGoesOn(ExchangeProcess exchange);
    }

    /** Answers and rows at one moment. */
    record State(Map<Request, JsonNode> responses, List<List<String>> history) {
    }

    private record Request(RestClient client, String path) {
    }

    /** Stores users, keys, trades, orders of every type, lists and pending withdrawals. The gateway must not settle them. */
    StoredExchange(final Release release, final ExchangeProcess exchange) {
        this.release = release;
        operator = exchange.operator();
        alice = exchange.client(exchange.credentials().path("alice"));
        bob = exchange.client(exchange.credentials().path("bob"));
        final RestClient anonymous = RestClient.anonymous(exchange.url());
        carol = exchange.client(anonymous.post(API + "/users", LOG_IN).ok().json());
        final RestClient session = anonymous.withToken(anonymous.post(API + "/session", LOG_IN).ok().text("token"));
        revoked = exchange.client(session.post(API + "/keys", Map.of()).ok().json());
        session.delete(API + "/keys/" + revoked.apiKey()).ok();
        carol.post(API + "/user/deposit", DEPOSIT).ok();
        alice.post(API + "/user/transfer",
            Map.of("to_user_id", carol.userId(), "asset", "SOL", "quantity", "50", "idempotency_key", "gift")).ok();
        for (final String key : List.of("first", "second")) {
            withdrawals.add(bob.post(API + "/user/withdraw", Map.of("asset", "USDC", "quantity", "12.5", "idempotency_key", key))
                .ok().text("withdrawal_id"));
        }
        if (release != Release.V0_4_0) {
            holdWithdrawal(session);
        }
        if (release.compareTo(Release.V0_10_0) >= 0) {
            parts.add(new StoredPerpetual(release, exchange));
            parts.add(new StoredBank(operator, carol, session));
        }
        if (release.compareTo(Release.V0_11_0) >= 0) {
            parts.add(new StoredBlocks(exchange));
            parts.add(new StoredBookings(operator, carol));
            parts.add(new StoredBackstop(exchange));
        }
        trade(exchange);
        rest();
    }

    /** Stores what the release kept only in PostgreSQL: an address, limits, a reference, and half of an approval. */
    private void holdWithdrawal(final RestClient session) {
        operator.post(API + "/admin/assets/USDC/withdrawal-limit", Map.of("per_day", "300", "approval_above", "100")).ok();
        operator.post(API + "/admin/users/" + carol.userId() + "/deposit", PAYMENT).ok();
        addressId = session.post(API + "/user/addresses", Map.of("asset", "USDC", "address", "bank")).ok().text("address_id");
        heldId = withdraw(carol, "held").ok().text("withdrawal_id");
        Await.until("an approval", Duration.ofSeconds(30),
            () -> operator.post(API + "/admin/approvals/" + heldId, Map.of()).status() == 200);
    }

    private RestClient.Response withdraw(final RestClient user, final String key) {
        return user.post(API + "/user/withdraw",
            Map.of("asset", "USDC", "quantity", "200", "idempotency_key", key, "address_id", addressId));
    }

    private void assertCustodyGoesOn(final RestClient custodian, final RestClient user) {
        assertEquals("DAILY_LIMIT", withdraw(user, "more").text("code"));
        custodian.post(API + "/admin/users/" + bob.userId() + "/deposit", PAYMENT).refused(409);
        assertEquals("APPROVAL_NEEDED",
            custodian.post(API + "/admin/withdrawals/" + heldId, Map.of("outcome", "settle")).text("code"));
        assertEquals(1, custodian.post(API + "/admin/approvals/" + heldId, Map.of()).ok().json().path("approved_by").size());
    }

    /** Adds trades in every way an order can take, and ended orders of every status. */
    void trade(final ExchangeProcess exchange) {
        final RestClient seller = alice.at(exchange.url());
        final RestClient buyer = bob.at(exchange.url());
        order(seller, "SELL price=150 quantity=4");
        order(buyer, "BUY price=150 quantity=0.333");
        order(buyer, "BUY type=MARKET quantity=0.667");
        order(buyer, "BUY type=MARKET quote_quantity=150");
        order(buyer, "BUY price=150 quantity=9 time_in_force=FOK");
        order(seller, "BUY price=150 quantity=1 stp_mode=EXPIRE_TAKER");
        order(buyer, "BUY price=150 quantity=3 time_in_force=IOC");
        buyer.delete(API + "/order?order_id=" + order(buyer, "BUY price=100 quantity=1")).ok();
        parts.forEach(part -> part.trade(exchange));
    }

    private void rest() {
        final String amended = order(alice, "SELL price=151 quantity=1");
        queue.add(order(carol, "SELL price=151 quantity=1"));
        queue.add(order(alice, "SELL price=151 quantity=1 client_order_id=kept"));
        alice.send("PUT", API + "/order", "{\"order_id\":\"" + amended + "\",\"quantity\":\"2\"}").ok();
        queue.add(amended);
        order(alice, "SELL price=152 quantity=10 display_quantity=1");
        order(alice, "SELL price=153 quantity=1 type=LIMIT_MAKER");
        order(bob, "BUY price=140 quantity=1 time_in_force=DAY");
        order(bob, "BUY price=141 quantity=1 time_in_force=GTD expire_time=" + (System.currentTimeMillis() + 86_400_000));
        order(bob, "BUY price=142 quantity=2");
        stopId = order(carol, "BUY type=STOP_LOSS_LIMIT stop_price=151 price=152 quantity=0.5");
        order(alice, "SELL type=STOP_LOSS stop_price=120 quantity=1");
        order(alice, "SELL type=TAKE_PROFIT stop_price=170 quantity=1");
        order(bob, "BUY type=TAKE_PROFIT_LIMIT stop_price=130 price=130 quantity=1");
        order(alice, "SELL type=STOP_LOSS trailing_delta=2000 quantity=1");
        if (release != Release.V0_4_0) {
            alice.send("POST", API + "/order/list", """
                {"market":"SOL_USDC","list_type":"OTOCO","orders":[{"side":"BUY","price":"110","quantity":"1"},
                {"side":"SELL","type":"LIMIT_MAKER","price":"165","quantity":"1"},
                {"side":"SELL","type":"STOP_LOSS","stop_price":"100","quantity":"1"}]}""").ok();
            alice.send("POST", API + "/order/list", """
                {"market":"SOL_USDC","list_type":"OCO","orders":[
                {"side":"SELL","type":"LIMIT_MAKER","price":"166","quantity":"1"},
                {"side":"SELL","type":"STOP_LOSS","stop_price":"101","quantity":"1"}]}""").ok();
        }
    }

    /** Reads everything that users and the operator can see. */
    State read(final ExchangeProcess exchange) {
        awaitStored(exchange);
        final Map<Request, JsonNode> responses = new LinkedHashMap<>();
        final BiConsumer<RestClient, String> ask = (client, path) ->
            responses.put(new Request(client, path), client.at(exchange.url()).get(API + path).ok().json());
        for (final RestClient user : List.of(alice, bob, carol)) {
            Stream.of("/user/balances", "/orders", "/orders?status=all&limit=500").forEach(path -> ask.accept(user, path));
        }
        Stream.of("/assets", "/markets", "/depth?symbol=SOL_USDC", "/trades?symbol=SOL_USDC",
            "/klines?symbol=SOL_USDC&interval=1min&endTime=" + System.currentTimeMillis(), "/admin/totals?asset=USDC",
            "/admin/totals?asset=SOL").forEach(path -> ask.accept(operator, path));
        if (release != Release.V0_4_0) {
            ask.accept(carol, "/user/addresses");
            Stream.of("/admin/approvals", "/admin/withdrawals", "/admin/withdrawal-limits", "/admin/audit?before=8")
                .forEach(path -> ask.accept(operator, path));
        }
        parts.forEach(part -> part.assertStored(exchange));
        parts.forEach(part -> part.read(ask));
        return new State(responses, history(exchange));
    }

    /** Checks that every answer has all that it had, and that the same keys and passwords are valid. */
    void assertWhole(final ExchangeProcess exchange, final State before) {
        // A restore pauses withdrawals.
        operator.at(exchange.url()).delete(API + "/admin/withdrawal-pause").ok();
        assertHistory(exchange, before);
        before.responses.forEach((request, response) -> assertContains(
            request.path, response, request.client.at(exchange.url()).get(API + request.path).ok().json()));
        revoked.at(exchange.url()).get(API + "/user/balances").refused(401);
        assertEquals(carol.userId(), RestClient.anonymous(exchange.url()).post(API + "/session", LOG_IN).ok().text("user_id"));
    }

    /** Leaves out the lists of open withdrawals, for which a gateway says that the members must be upgraded first. */
    State withoutClearances(final ExchangeProcess exchange, final State state) {
        final Map<Request, JsonNode> responses = new LinkedHashMap<>(state.responses);
        responses.keySet().removeIf(request -> request.path.matches("/admin/.*(withdrawals|approvals|bank-batches).*") &&
            request.client.at(exchange.url()).get(API + request.path).body().contains("Upgrade the members first"));
        return new State(responses, state.history);
    }

    /** Checks the rows of orders, trades and withdrawals. */
    void assertHistory(final ExchangeProcess exchange, final State before) {
        awaitStored(exchange);
        assertEquals(before.history, history(exchange));
    }

    /** Checks that orders kept their priority, stops trigger, nothing is credited twice and withdrawals can be finished. */
    void assertTradesOn(final ExchangeProcess exchange) {
        final RestClient depositor = carol.at(exchange.url());
        final JsonNode balances = depositor.get(API + "/user/balances").ok().json();
        depositor.post(API + "/user/deposit", DEPOSIT).ok();
        assertEquals(balances, depositor.get(API + "/user/balances").ok().json());

        final String takerId = order(bob.at(exchange.url()), "BUY price=151 quantity=4");
        final RestClient custodian = operator.at(exchange.url());
        if (heldId != null) {
            assertCustodyGoesOn(custodian, depositor);
        }
        custodian.post(API + "/admin/withdrawals/" + withdrawals.get(0), Map.of("outcome", "settle")).ok();
        custodian.post(API + "/admin/withdrawals/" + withdrawals.get(1), Map.of("outcome", "reject")).ok();
        awaitStored(exchange);
        final Database database = exchange.database();
        assertEquals(queue,
            database.texts("select maker_order_id::text from trades where taker_order_id = " + takerId + " order by trade_id"));
        assertEquals("FILLED", depositor.get(API + "/order?order_id=" + stopId).ok().text("order_status"));
        assertEquals(List.of("SETTLED", "REJECTED"),
            database.texts("select status::text from transfers where withdrawal_id in (1, 2) order by withdrawal_id"));
        parts.forEach(part -> part.assertGoesOn(exchange));
        exchange.bourse("check", "stores", "--data", exchange.data().toString()).ok();
    }

    private List<List<String>> history(final ExchangeProcess exchange) {
        final List<String> queries = new ArrayList<>(HISTORY);
        if (release.compareTo(Release.V0_11_0) >= 0) {
            queries.add(AMENDMENTS);
        }
        return queries.stream().map(exchange.database()::texts).toList();
    }

    static void awaitStored(final ExchangeProcess exchange) {
        final long newest = exchange.operator().get(API + "/admin/state").ok().json().path("event_sequence").asLong();
        Await.until("event " + newest + " in PostgreSQL and Redis", Duration.ofSeconds(60), () -> exchange.operator()
            .get(API + "/health").ok().json().findValues("event_sequence").stream().allMatch(at -> at.asLong() >= newest));
    }

    private static void assertContains(final String path, final JsonNode before, final JsonNode now) {
        if (before.isObject()) {
            before.propertyStream().filter(field -> !field.getKey().equals("event_sequence")).forEach(field -> {
                assertTrue(now.has(field.getKey()), () -> path + " has lost " + field.getKey() + ": " + now);
                assertContains(path + " " + field.getKey(), field.getValue(), now.get(field.getKey()));
            });
        } else if (before.isArray()) {
            assertEquals(before.size(), now.size(), () -> path + " was " + before + " and is " + now);
            for (int i = 0; i < before.size(); i++) {
                assertContains(path + " " + i, before.get(i), now.get(i));
            }
        } else {
            assertEquals(before, now, path);
        }
    }

    /** Sends an order such as {@code BUY price=1 quantity=2} and returns its id. */
    static String order(final RestClient user, final String terms) {
        final Map<String, Object> fields = new HashMap<>(Map.of("market", "SOL_USDC"));
        Stream.of(("side=" + terms).split(" ")).map(term -> term.split("="))
            .forEach(term -> fields.put(term[0], "true".equals(term[1]) ? Boolean.TRUE : term[1]));
        return user.post(API + "/order", fields).ok().text("order_id");
    }
}
