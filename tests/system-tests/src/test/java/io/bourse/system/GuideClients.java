package io.bourse.system;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.bourse.client.rest.RestClient;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The process beside the hosts of runbooks.sh: traders, a receiver of spans, SQL for the script, and a slow link. */
final class GuideClients {
    private static final long ORDER_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int OTLP_PORT = 4318;
    private static final int BATCH_ORDERS = 100;
    private static final long BATCH_INTERVAL_MS = 100;
    private static final int BATCHES_PER_STEP = 4;
    private static final int BATCHES_PENDING_MAX = 10;
    private static final long LINK_DELAY_MS = 30;
    private static final int WIREGUARD_PORT = 51_820;
    private static final int RELAY_PORT_BASE = 52_000;

    private GuideClients() {
    }

    /** Arguments: the work folder, the key file of the trader, the file for spans. */
    public static void main(final String[] arguments) throws IOException {
        final Path work = Path.of(arguments[0]);
        final JsonNode key = RestClient.JSON.readTree(Path.of(arguments[1]).toFile());
        final PrintStream spans = new PrintStream(arguments[2], StandardCharsets.UTF_8);
        final PrintStream acknowledged = new PrintStream(work.resolve("acknowledged").toFile(), StandardCharsets.UTF_8);
        final String password = Files.readString(work.resolve("given/postgres-password")).strip();
        final HttpServer server = HttpServer.create(new InetSocketAddress("10.0.0.1", OTLP_PORT), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/v1/traces", exchange -> {
            spans.println(HexFormat.of().formatHex(exchange.getRequestBody().readAllBytes()));
            answer(exchange, 200, "");
        });
        server.createContext("/sql/", exchange -> sql(exchange, password));
        final Function<String, RestClient> at =
            url -> RestClient.anonymous(url).signedBy(key.path("api_key").asString(), key.path("api_secret").asString());
        server.createContext("/load", exchange -> {
            load(work, at.apply("http://10.0.0.11:8080"), acknowledged);
            answer(exchange, 200, "");
        });
        server.start();
        for (final String host : List.of("10.0.0.11", "10.0.0.12", "10.0.0.13")) {
            final RestClient trader = at.apply("http://" + host + ":8080");
            repeat(work, i -> order(trader, "load-" + host + "-" + i, acknowledged));
        }
        final PrintStream balanced = new PrintStream(work.resolve("balanced").toFile(), StandardCharsets.UTF_8);
        final RestClient user = at.apply("http://127.0.0.1:8000");
        repeat(work, i -> order(user, "load-balanced-" + i, acknowledged));
        repeat(work, i -> balanced.println(orderAndCancel(user)));
        for (final int host : List.of(11, 12, 13, 20)) {
            relay(host);
        }
    }

    private static void repeat(final Path work, final IntConsumer action) {
        Thread.ofPlatform().start(() -> {
            for (int i = 0; !Files.exists(work.resolve("stop")); i++) {
                action.accept(i);
                LockSupport.parkNanos(ORDER_INTERVAL_NS);
            }
        });
    }

    private static String orderAndCancel(final RestClient user) {
        try {
            final JsonNode order = user.post("/api/v1/order",
                Map.of("market", "SOL_USDC", "side", "BUY", "price", "100", "quantity", "0.01")).ok().json();
            user.delete("/api/v1/order?order_id=" + order.path("order_id").asString()).ok();
            return "ok";
        } catch (final UncheckedIOException | AssertionError refused) {
            return refused.getMessage();
        }
    }

    /** Sends 1,000 orders a second until the file {@code lost} exists. It begins slowly, while all hosts compile their code. */
    private static void load(final Path work, final RestClient trader, final PrintStream acknowledged) {
        final AtomicInteger batchCount = new AtomicInteger();
        final Semaphore room = new Semaphore(BATCHES_PENDING_MAX);
        final Runnable batch = () -> {
            final int number = batchCount.incrementAndGet();
            final List<String> ids = IntStream.range(0, Math.min(BATCH_ORDERS, 1 + number / BATCHES_PER_STEP))
                .mapToObj(i -> "load-site-" + number + "-" + i).toList();
            try {
                final JsonNode orders = trader.post("/api/v1/orders", Map.of("market", "SOL_USDC", "orders", ids.stream()
                    .map(id -> Map.of("side", "BUY", "price", "100", "quantity", "0.01", "time_in_force", "IOC",
                        "client_order_id", id)).toList())).ok().json().path("orders");
                final long nowMs = System.currentTimeMillis();
                IntStream.range(0, ids.size()).filter(i -> !orders.path(i).has("code"))
                    .forEach(i -> acknowledged.println(nowMs + " " + ids.get(i)));
            } catch (final UncheckedIOException | AssertionError notAcknowledged) {
                System.out.println(notAcknowledged.getMessage());
            } finally {
                room.release();
            }
        };
        Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(() -> {
            if (!Files.exists(work.resolve("lost")) && room.tryAcquire()) {
                Thread.startVirtualThread(batch);
            }
        }, 0, BATCH_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Delays the packets of WireGuard between a host and the second site, in each direction. Not every kernel has netem. */
    private static void relay(final int host) throws IOException {
        final DatagramChannel channel = DatagramChannel.open().bind(new InetSocketAddress("192.0.2.1", RELAY_PORT_BASE + host));
        final InetSocketAddress first = new InetSocketAddress("192.0.2." + host, WIREGUARD_PORT);
        final InetSocketAddress second = new InetSocketAddress("192.0.2.21", WIREGUARD_PORT);
        final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor();
        Executors.newSingleThreadExecutor().submit(() -> {
            while (true) {
                final ByteBuffer packet = ByteBuffer.allocate(2_048);
                final InetSocketAddress to = first.equals(channel.receive(packet)) ? second : first;
                later.schedule(() -> channel.send(packet.flip(), to), LINK_DELAY_MS, TimeUnit.MILLISECONDS);
            }
        });
    }

    /** The order ends at once, so the engine would accept its id again if a gateway sent it twice. */
    private static void order(final RestClient trader, final String id, final PrintStream acknowledged) {
        try {
            trader.post("/api/v1/order", Map.of("market", "SOL_USDC", "side", "BUY", "price", "100", "quantity", "0.01",
                "time_in_force", "IOC", "client_order_id", id)).ok();
            acknowledged.println(System.currentTimeMillis() + " " + id);
        } catch (final UncheckedIOException | AssertionError notAcknowledged) {
            System.out.println(id + ": " + notAcknowledged.getMessage());
        }
    }

    private static void sql(final HttpExchange exchange, final String password) throws IOException {
        final String url = "jdbc:postgresql://" + exchange.getRequestURI().getPath().substring("/sql/".length());
        final Map<String, List<String>> headers = exchange.getRequestHeaders();
        final String user = headers.getOrDefault("User", List.of("postgres")).getFirst();
        final String secret = headers.getOrDefault("Password", List.of(password)).getFirst();
        try (Connection connection = DriverManager.getConnection(url, user, secret);
            Statement statement = connection.createStatement()) {
            final StringBuilder text = new StringBuilder();
            if (statement.execute(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8))) {
                final ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    text.append(rows.getString(1)).append('\n');
                }
            }
            answer(exchange, 200, text.toString());
        } catch (final SQLException e) {
            answer(exchange, 500, e.toString());
        }
    }

    private static void answer(final HttpExchange exchange, final int status, final String text) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
