package io.bourse.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.bourse.client.rest.RestClient;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The process beside the hosts of runbooks.sh: a trader at each gateway, a receiver of spans, and SQL for the script. */
final class GuideClients {
    private static final long ORDER_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int OTLP_PORT = 4318;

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
        server.start();
        for (final String host : List.of("10.0.0.11", "10.0.0.12", "10.0.0.13")) {
            final RestClient trader = RestClient.anonymous("http://" + host + ":8080")
                .signedBy(key.path("api_key").asText(), key.path("api_secret").asText());
            Thread.ofPlatform().start(() -> {
                for (int i = 0; !Files.exists(work.resolve("stop")); i++) {
                    order(trader, "load-" + host + "-" + i, acknowledged);
                    LockSupport.parkNanos(ORDER_INTERVAL_NS);
                }
            });
        }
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
        final String url = "jdbc:postgresql://10.0.0.20/" + Path.of(exchange.getRequestURI().getPath()).getFileName();
        try (Connection connection = DriverManager.getConnection(url, "bourse", password);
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
