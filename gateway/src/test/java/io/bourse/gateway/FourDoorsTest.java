package io.bourse.gateway;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.gateway.testing.BinaryClient;
import io.bourse.gateway.testing.FixClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.testing.WebSocketClient;
import io.bourse.testing.Seeds;
import io.bourse.trading.AmendOrderEncoder;
import io.bourse.trading.CancelOrderEncoder;
import io.bourse.trading.NewOrderEncoder;
import io.bourse.trading.OrderType;
import io.bourse.trading.SelfTradePrevention;
import io.bourse.trading.Side;
import io.bourse.trading.TimeInForce;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import quickfix.Message;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

import static io.bourse.gateway.testing.FixClient.text;
import static io.bourse.gateway.testing.TestExchange.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * One account trades with itself through /api/v1, /api/v3, FIX and the binary protocol at once, and each cancels and amends the
 * orders of all. The four streams of reports must be equal, agree with PostgreSQL, and contain the state of every response.
 */
@Timeout(120)
@Tag("gate")
class FourDoorsTest {
    private static final String MARKET = "ALL_QUO";
    private static final int REQUESTS_OF_DOOR = 120;
    private static final long LOTS_OF_UNIT = 1_000;
    private static final long TICKS_OF_UNIT = 100;

    private final List<Order> orders = new CopyOnWriteArrayList<>();
    private final AtomicLong names = new AtomicLong();
    private RestClient user;

    private record Order(long orderId, Side side, long price) {
    }

    /** An order after a report or in a response, in whole units. */
    private record State(long orderId, long executed, long remaining, boolean isCancelled) {
    }

    /** Each request returns the state in its response, or null if it is refused. */
    private interface Door {
        State enter(Side side, long price, long quantity, long name) throws Exception;

        State amend(Order order, long quantity, long name) throws Exception;

        State cancel(Order order, long name) throws Exception;

        /** Waits for at least one more message, and adds it to the reports if it is one. */
        void read() throws Exception;

        List<State> reports();
    }

    @Test
    void shouldTellTheSameThroughEveryDoor(@TempDir final Path store) throws Exception {
        try (TestExchange exchange = TestExchange.start()) {
            exchange.defineAssets("ALL", "QUO");
            exchange.defineMarket("ALL", "QUO");
            final Gateway gateway = exchange.gateway(2, "--fix-port", "0", "--binary-port", "0");
            user = exchange.trader("ALL", "QUO");
            try (WebSocketClient own = new WebSocketClient(exchange.port());
                WebSocketClient compatible = new WebSocketClient(exchange.port(), "/ws-api/v3");
                FixClient fix = new FixClient(gateway.fixPort(), user, 7, store, FixClient.noReports());
                BinaryClient binary = new BinaryClient(gateway.binaryPort()).logOn(user, 1, 0, it -> it.heartbeatMs(30_000));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                final List<Door> doors = List.of(new V1(own), new V3(compatible), new Fix(fix), new Binary(binary));
                final Random seeds = new Random(Seeds.seed());
                final List<State> responses = new ArrayList<>();
                final List<State> cancels = new CopyOnWriteArrayList<>();
                for (final Future<List<State>> each : threads.invokeAll(
                    doors.stream().map(door -> play(door, new Random(seeds.nextLong()), cancels)).toList())) {
                    responses.addAll(each.get());
                }
                final long last = doors.getFirst().enter(Side.BUY, 1, 1, names.incrementAndGet()).orderId;
                for (final Door door : doors) {
                    while (door.reports().isEmpty() || door.reports().getLast().orderId != last) {
                        door.read();
                    }
                    assertEquals(doors.getFirst().reports(), door.reports(), door.getClass().getSimpleName());
                }
                check(doors.getFirst().reports(), responses, cancels);
            }
        }
    }

    /** Each order has its client order id as strategy id, and 7 as strategy type. */
    private static void checkLabels(final long clientOrderId, final long strategyId, final long strategyType) {
        assertEquals(List.of(clientOrderId, 7L), List.of(strategyId, strategyType));
    }

    private Callable<List<State>> play(final Door door, final Random random, final List<State> cancels) {
        return () -> {
            final List<State> responses = new ArrayList<>();
            for (int i = 0; i < REQUESTS_OF_DOOR; i++) {
                final int count = orders.size();
                final Order recent = count < 4 ? null : orders.get(count - 1 - random.nextInt(4));
                final int kind = recent == null ? 0 : random.nextInt(4);
                final long name = names.incrementAndGet();
                final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
                final long price = 9 + random.nextInt(3);
                final State response = kind < 2 ? door.enter(side, price, 2 + random.nextInt(5), name)
                    : kind == 2 ? door.amend(recent, 1 + random.nextInt(3), name) : door.cancel(recent, name);
                if (kind < 2) {
                    orders.add(new Order(response.orderId, side, price));
                }
                if (response != null) {
                    (response.isCancelled ? cancels : responses).add(response);
                }
            }
            return responses;
        };
    }

    private void check(final List<State> reports, final List<State> responses, final List<State> cancels) {
        responses.forEach(response -> assertTrue(reports.contains(response), () -> response + " is not in " + reports));
        assertEquals(reports.stream().filter(State::isCancelled).map(State::toString).sorted().toList(),
            cancels.stream().map(State::toString).sorted().toList(), "each cancel has exactly one answer");
        assertTrue(cancels.size() > 10 && reports.stream().filter(it -> it.executed > 0).count() > 50, reports::toString);
        final Map<Long, State> ends = new HashMap<>();
        reports.forEach(report -> ends.put(report.orderId, report));
        final Map<Long, State> stored = new HashMap<>();
        ok(user.get("/api/v1/orders?status=all&limit=1000")).json()
            .forEach(order -> stored.put(order.path("order_id").asLong(), V1.state(order)));
        assertEquals(ends, stored);
        // The engine and PostgreSQL agree on the open orders, also in their labels and the time of their last change.
        final Map<String, JsonNode> rows = new HashMap<>();
        ok(user.get("/api/v1/orders?status=all&limit=1000")).json()
            .forEach(row -> rows.put(row.path("order_id").asString(), row));
        rows.values().forEach(row -> assertTrue(row.path("strategy_id").asLong() > 0 && row.path("strategy_type").asInt() == 7));
        ok(user.get("/api/v1/orders")).json().forEach(open -> assertEquals(rows.get(open.path("order_id").asString()), open));
    }

    private static long units(final String text) {
        return new BigDecimal(text).longValueExact();
    }

    private static State state(final long orderId, final long executed, final long remaining, final boolean isCancelled) {
        return new State(orderId, executed, isCancelled ? 0 : remaining, isCancelled);
    }

    /** Doors whose fills do not say how much is executed. */
    private abstract static class Counting implements Door {
        private final List<State> reports = new ArrayList<>();
        private final Map<Long, Long> executed = new HashMap<>();

        void add(final long orderId, final long traded, final long remaining, final boolean isCancelled) {
            reports.add(state(orderId, executed.merge(orderId, traded, Long::sum), remaining, isCancelled));
        }

        @Override
        public List<State> reports() {
            return reports;
        }
    }

    private final class V1 extends Counting {
        private final WebSocketClient socket;
        private final Map<Long, String> clientOrderIds = new HashMap<>();

        V1(final WebSocketClient socket) throws Exception {
            this.socket = socket;
            socket.send("{\"method\":\"AUTH\",\"params\":{\"user_id\":\"" + user.userId() + "\"},\"id\":1}");
            socket.send("{\"method\":\"SUBSCRIBE\",\"params\":[\"user\"],\"id\":2}");
            assertTrue(socket.awaitReply().has("result") && socket.awaitReply().has("result"));
        }

        static State state(final JsonNode order) {
            return FourDoorsTest.state(order.path("order_id").asLong(), units(order.path("executed_quantity").asString()),
                units(order.path("remaining_quantity").asString("0")),
                "CANCELLED".equals(order.path("order_status").asString("CANCELLED")));
        }

        private static State response(final Response response) {
            assertTrue(response.status() < 500, response::body);
            return response.status() == 200 ? state(response.json()) : null;
        }

        @Override
        public State enter(final Side side, final long price, final long quantity, final long name) {
            return response(user.post("/api/v1/order", Map.of("market", MARKET, "side", side.name(), "price", "" + price,
                "quantity", "" + quantity, "client_order_id", "" + name, "strategy_id", "" + name, "strategy_type", "7")));
        }

        @Override
        public State amend(final Order order, final long quantity, final long name) {
            return response(user.send("PUT", "/api/v1/order",
                "{\"order_id\":\"" + order.orderId + "\",\"quantity\":\"" + quantity + "\"}"));
        }

        @Override
        public State cancel(final Order order, final long name) {
            return response(user.delete("/api/v1/order?order_id=" + order.orderId));
        }

        @Override
        public void read() throws Exception {
            final JsonNode report = socket.awaitStream("user");
            final long orderId = report.path("order_id").asLong();
            final boolean isFill = "fill".equals(report.path("e").asString());
            if (orderId != 0) {
                final String name = report.path("client_order_id").asString();
                if ("NEW".equals(report.path("order_status").asString())) {
                    checkLabels(Long.parseLong(name), report.path("strategy_id").asLong(), report.path("strategy_type").asLong());
                }
                final String before = clientOrderIds.put(orderId, name);
                assertEquals(isFill ? before : name, name, report::toString);
                final long quantity = units(report.path("quantity").asString("0"));
                add(orderId, isFill ? quantity : 0, units(report.path("remaining_quantity").asString("" + quantity)),
                    "CANCELLED".equals(report.path("order_status").asString()));
            }
        }
    }

    private final class V3 implements Door {
        private final List<State> reports = new ArrayList<>();
        private final WebSocketClient socket;

        V3(final WebSocketClient socket) throws Exception {
            this.socket = socket;
            final long nowMs = System.currentTimeMillis();
            socket.send("{\"id\":1,\"method\":\"userDataStream.subscribe.signature\",\"params\":{\"apiKey\":\"" +
                user.apiKey() + "\",\"timestamp\":" + nowMs + ",\"signature\":\"" +
                RestClient.sign(user.apiSecret(), "apiKey=" + user.apiKey() + "&timestamp=" + nowMs) + "\"}}");
            assertEquals(200, socket.awaitReply().path("status").asInt());
        }

        private State send(final String method, final String path, final String parameters, final long name) {
            final String query =
                "symbol=ALLQUO&newClientOrderId=" + name + "&" + parameters + "&timestamp=" + System.currentTimeMillis();
            final Response response = user.send(user.request(method, "/api/v3/" + path + "?" + query + "&signature=" +
                RestClient.sign(user.apiSecret(), query), "").header("X-MBX-APIKEY", user.apiKey()));
            assertTrue(response.status() < 500, response::body);
            final JsonNode order = response.json().has("amendedOrder") ? response.json().path("amendedOrder") : response.json();
            return response.status() != 200 ? null
                : of(order, "orderId", order.has("qty") ? "qty" : "origQty", "executedQty", "status");
        }

        private static State of(
            final JsonNode order, final String id, final String total, final String done, final String status) {
            final long executed = units(order.path(done).asString());
            return state(order.path(id).asLong(), executed, units(order.path(total).asString()) - executed,
                "CANCELED".equals(order.path(status).asString()));
        }

        @Override
        public State enter(final Side side, final long price, final long quantity, final long name) {
            return send("POST", "order", "type=LIMIT&timeInForce=GTC&side=" + side + "&price=" + price + "&quantity=" + quantity +
                "&strategyType=7&strategyId=" + name, name);
        }

        @Override
        public State amend(final Order order, final long quantity, final long name) {
            return send("PUT", "order/amend/keepPriority", "orderId=" + order.orderId + "&newQty=" + quantity, name);
        }

        @Override
        public State cancel(final Order order, final long name) {
            return send("DELETE", "order", "orderId=" + order.orderId, name);
        }

        @Override
        public void read() throws Exception {
            final JsonNode event = socket.awaitReply().path("event");
            if ("executionReport".equals(event.path("e").asString())) {
                if ("NEW".equals(event.path("x").asString())) {
                    checkLabels(event.path("c").asLong(), event.path("j").asLong(), event.path("J").asLong());
                }
                reports.add(of(event, "i", "q", "z", "X"));
            }
        }

        @Override
        public List<State> reports() {
            return reports;
        }
    }

    private static final class Fix implements Door {
        private final List<State> reports = new ArrayList<>();
        private final FixClient client;
        private Message last;

        Fix(final FixClient client) {
            this.client = client;
        }

        private State send(final String type, final long name, final Side side, final String fields) throws Exception {
            client.send(type, "11=" + name + " 55=" + MARKET + " 54=" + (side == Side.BUY ? 1 : 2) + " " + fields);
            do {
                read();
            } while (!text(last, 11).equals("" + name));
            return "8".equals(FixClient.type(last)) ? reports.getLast() : null;
        }

        @Override
        public State enter(final Side side, final long price, final long quantity, final long name) throws Exception {
            return send("D", name, side,
                "40=2 59=1 44=" + price + " 38=" + quantity + " 848=strategy_id:" + name + " strategy_type:7");
        }

        @Override
        public State amend(final Order order, final long quantity, final long name) throws Exception {
            return send("G", name, order.side, "41=any 37=" + order.orderId + " 40=2 44=" + order.price + " 38=" + quantity);
        }

        @Override
        public State cancel(final Order order, final long name) throws Exception {
            return send("F", name, order.side, "41=any 37=" + order.orderId);
        }

        @Override
        public void read() throws Exception {
            last = client.await(any -> true, "a message");
            if ("8".equals(FixClient.type(last))) {
                if ("0".equals(text(last, 150))) {
                    assertEquals("strategy_id:" + text(last, 11) + " strategy_type:7", text(last, 848));
                }
                reports.add(
                    state(units(text(last, 37)), units(text(last, 14)), units(text(last, 151)), "4".equals(text(last, 39))));
            }
        }

        @Override
        public List<State> reports() {
            return reports;
        }
    }

    private static final class Binary extends Counting {
        private final BinaryClient client;
        private BinaryClient.Message last;

        Binary(final BinaryClient client) throws Exception {
            this.client = client;
            client.await("LogonAck");
        }

        private State respond(final long request) throws Exception {
            do {
                read();
            } while (!"RequestDone".equals(last.name()) || last.number("request") != request);
            return last.number("code") != 0 ? null : state(last.number("orderId"), last.number("executed") / LOTS_OF_UNIT,
                last.number("remaining") / LOTS_OF_UNIT, "CANCELLED".equals(last.text("status")));
        }

        @Override
        public State enter(final Side side, final long price, final long quantity, final long name) throws Exception {
            client.send(new NewOrderEncoder(), it -> it.request(name).clientOrderId(name).price(price * TICKS_OF_UNIT)
                .quantity(quantity * LOTS_OF_UNIT).instrumentId(1).side(side).orderType(OrderType.LIMIT)
                .timeInForce(TimeInForce.GTC).selfTradePrevention(SelfTradePrevention.NONE).strategyId(name).strategyType(7));
            return respond(name);
        }

        @Override
        public State amend(final Order order, final long quantity, final long name) throws Exception {
            client.send(new AmendOrderEncoder(), it -> it.request(name).orderId(order.orderId)
                .price(order.price * TICKS_OF_UNIT).quantity(quantity * LOTS_OF_UNIT));
            return respond(name);
        }

        @Override
        public State cancel(final Order order, final long name) throws Exception {
            client.send(new CancelOrderEncoder(), it -> it.request(name).orderId(order.orderId));
            return respond(name);
        }

        @Override
        public void read() throws Exception {
            last = client.read().orElseThrow();
            if ("OrderAccepted".equals(last.name())) {
                checkLabels(last.number("clientOrderId"), last.number("strategyId"), last.number("strategyType"));
            }
            if (!"RequestDone".equals(last.name())) {
                add(last.number("orderId"), "Fill".equals(last.name()) ? last.number("quantity") / LOTS_OF_UNIT : 0,
                    last.number("OrderAccepted".equals(last.name()) ? "quantity" : "remaining") / LOTS_OF_UNIT,
                    "OrderClosed".equals(last.name()));
            }
        }
    }
}
