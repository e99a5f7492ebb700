package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.bourse.client.rest.RestClient.JSON;

/**
 * Executes the steps of a recording, with users and a market of its own, and returns each answer as JSON.
 * <pre>
 * WHO METHOD TARGET [BODY]      REST, as anybody, operator, session (with ${token}) or a user
 * ws NAME open|send|await TEXT  a WebSocket; await takes the first message that contains a regular expression
 * fix send|await TEXT           see {@link FixProgram}
 * binary send|await TEXT        see {@link BinaryProgram}
 * index MARKET PRICE            makes a price the mark price of a perpetual, for ten seconds
 * disconnect                    closes all connections
 * sql QUERY, file NAME, status, options
 * </pre>
 * After " | " may follow: {@code user NAME} and {@code let NAME POINTER}, which keep a part of the response as {@code ${NAME}};
 * {@code only POINTER}; {@code by FIELD}, which turns a list into an object; {@code types}, if no value is deterministic.
 */
final class Program implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([\\w.]+)}");
    /** Variables that answers contain. A longer value comes before its parts. */
    private static final List<String> NAMES = List.of("M", "S", "s", "B", "Q", "alice", "bob");

    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, RestClient> clients = new HashMap<>();
    private final Map<String, Socket> sockets = new HashMap<>();
    private final ExchangeProcess exchange;
    private final Path tree;
    private final Release release;
    private FixProgram fix;
    private BinaryProgram binary;
    private long nowMs;
    private boolean hasChanged;

    /** The exchange was started from the tree. Each program on it needs another number. */
    Program(final ExchangeProcess exchange, final Path tree, final Release release, final int number) {
        this.exchange = exchange;
        this.tree = tree;
        this.release = release;
        final String base = "BASE" + number;
        final String quote = "QUOTE" + number;
        variables.putAll(Map.of("B", base, "Q", quote, "M", base + "_" + quote, "S", base + quote,
            "s", (base + quote).toLowerCase(Locale.ROOT), "b", base.toLowerCase(Locale.ROOT), "time", "20260101-00:00:00"));
        clients.put("anybody", RestClient.anonymous(exchange.url()));
        clients.put("operator", exchange.operator());
    }

    JsonNode run(final String step) throws Exception {
        final String[] parts = step.split(" \\| ");
        JsonNode response = execute(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            response = follow(parts[i].split(" "), response);
        }
        String text = JSON.writeValueAsString(response);
        for (final String name : NAMES.stream().filter(variables::containsKey).toList()) {
            text = text.replace(variables.get(name), "${" + name + "}");
        }
        return withoutOtherMarkets(JSON.readTree(text));
    }

    private JsonNode execute(final String step) throws Exception {
        if (step.startsWith("sql ") || step.contains(" GET ")) {
            awaitConsumers();
            if (step.contains("/ticker")) {
                awaitTickers();
            }
        } else {
            hasChanged = true;
        }
        final String[] words = resolve(step).split(" ", 2);
        return switch (words[0]) {
            case "options" -> CommandOptions.of(tree);
            case "file" -> JSON.readTree(exchange.data().resolve(words[1]).toFile());
            case "status" -> JSON.readTree(exchange.run(List.of("bash", tree.resolve("bourse").toString(), "status", "--json",
                "--data", exchange.data().toString())).ok().output());
            case "sql" -> JSON.readTree(
                exchange.database().texts("select coalesce(json_agg(r), '[]') from (" + words[1] + ") r").getFirst());
            case "index" -> {
                final String[] terms = words[1].split(" ");
                StoredPerpetual.awaitMark(exchange, terms[0], Integer.parseInt(terms[1]));
                yield JSON.nullNode();
            }
            case "disconnect" -> {
                close();
                fix = null;
                binary = null;
                yield JSON.nullNode();
            }
            case "ws" -> webSocket(words[1].split(" ", 3));
            case "fix" -> (fix = fix == null ? new FixProgram(port("fixAddress")) : fix).run(words[1]);
            case "binary" -> (binary = binary == null ?
                new BinaryProgram(port("binaryAddress"), RecordedProgramsTest.layoutFile(release)) : binary).run(words[1]);
            default -> rest(words[0], words[1].split(" ", 3));
        };
    }

    private JsonNode follow(final String[] words, final JsonNode response) {
        final JsonNode body = response.has("http") ? response.path("body") : response;
        switch (words[0]) {
            case "let" -> variables.put(words[1], body.at(words[2]).asString());
            case "user" -> {
                final RestClient user = exchange.client(body);
                clients.put(words[1], user);
                variables.putAll(
                    Map.of(words[1], user.userId(), words[1] + ".key", user.apiKey(), words[1] + ".secret", user.apiSecret()));
            }
            case "only" -> {
                return body.at(words[1]);
            }
            case "by" -> {
                final ObjectNode object = JSON.createObjectNode();
                body.forEach(each -> object.set(each.path(words[1]).asString(), each));
                return object;
            }
            case "types" -> {
                return response;
            }
            default -> throw new IllegalArgumentException("unknown step: " + words[0]);
        }
        return response;
    }

    private String resolve(final String step) {
        nowMs = Math.max(nowMs + 1, System.currentTimeMillis());
        variables.put("now", Long.toString(nowMs));
        if (clients.containsKey("alice")) {
            variables.put("alice.ws", clients.get("alice").signatureHeaders("GET", "/ws", "", nowMs).get("X-SIGNATURE"));
        }
        return VARIABLE.matcher(step).replaceAll(name -> Matcher.quoteReplacement(variables.get(name.group(1))));
    }

    private JsonNode rest(final String who, final String[] words) {
        final RestClient client =
            "session".equals(who) ? clients.get("anybody").withToken(variables.get("token")) : clients.get(who);
        final Response response;
        if (words[1].startsWith("/api/v1/") || client.apiKey().isEmpty()) {
            response = client.send(words[0], words[1], words.length > 2 ? words[2] : "");
        } else {
            final String target = words[1] + (words[1].contains("?") ? "&" : "?") + "recvWindow=60000&timestamp=" + nowMs;
            final String signature = RestClient.sign(client.apiSecret(), target.substring(target.indexOf('?') + 1));
            response = client.sendWith(words[0], target + "&signature=" + signature, "", Map.of("X-MBX-APIKEY", client.apiKey()));
        }
        return JSON.createObjectNode().put("http", response.status()).set("body", response.json());
    }

    private JsonNode webSocket(final String[] words) throws IOException {
        final Socket socket = sockets.computeIfAbsent(words[0], name -> new Socket());
        switch (words[1]) {
            case "open" -> socket.connection =
                HTTP.newWebSocketBuilder().buildAsync(URI.create(exchange.url().replace("http", "ws") + words[2]), socket).join();
            case "send" -> socket.connection.sendText(words[2], true).join();
            default -> {
                final Pattern pattern = Pattern.compile(words[2]);
                // The patterns have whole numbers without the zeros of /api/v3.
                final Predicate<String> wanted = text -> pattern.matcher(text.replace(".00000000\"", "\"")).find();
                Await.until("a message with " + pattern, PATIENCE,
                    () -> socket.closeReason != null || socket.messages.stream().anyMatch(wanted));
                final String message = socket.messages.stream().filter(wanted).findFirst()
                    .orElseThrow(() -> new AssertionError("closed before a message with " + pattern + ": " + socket.closeReason));
                socket.messages.remove(message);
                return JSON.readTree(message);
            }
        }
        return JSON.nullNode();
    }

    /** Waits until Redis, PostgreSQL and the gateway have the events of all earlier steps. */
    private void awaitConsumers() {
        if (hasChanged) {
            final long sequence = clients.get("operator").get("/api/v1/admin/state").ok().json().path("event_sequence").asLong();
            Await.until("event " + sequence + " in Redis and PostgreSQL", PATIENCE, () -> clients.get("anybody")
                .get("/api/v1/health").ok().json().findValues("event_sequence").stream().allMatch(at -> at.asLong() >= sequence));
            hasChanged = false;
        }
    }

    /** Tickers are written once a second, so they can be behind the other data in Redis. */
    private void awaitTickers() {
        final RestClient anybody = clients.get("anybody");
        final String query = "?symbol=" + variables.get("M");
        final long newest = anybody.get("/api/v1/trades" + query + "&limit=1").ok().json().at("/0/id").asLong();
        Await.until("trade " + newest + " in the ticker", PATIENCE,
            () -> newest == 0 || anybody.get("/api/v1/tickers" + query).ok().json().findValue("lastTradeId").asLong() == newest);
    }

    private int port(final String field) throws IOException {
        return Integer.parseInt(JSON.readTree(exchange.data().resolve("run.json").toFile()).path(field).asString().split(":")[1]);
    }

    /** Of a list of the whole exchange, such as its assets, only the entries of this program remain. */
    private static JsonNode withoutOtherMarkets(final JsonNode node) {
        if (node instanceof final ArrayNode list && list.valueStream().anyMatch(Program::isOwn)) {
            list.removeIf(each -> !isOwn(each));
        }
        node.forEach(Program::withoutOtherMarkets);
        return node;
    }

    private static boolean isOwn(final JsonNode entry) {
        return entry.path("symbol").asString().contains("${") || entry.path("asset").asString().contains("${");
    }

    @Override
    public void close() throws IOException {
        sockets.values().stream().filter(socket -> socket.connection != null).forEach(socket -> socket.connection.abort());
        if (fix != null) {
            fix.close();
        }
        if (binary != null) {
            binary.close();
        }
    }

    private static final class Socket implements WebSocket.Listener {
        private final List<String> messages = new CopyOnWriteArrayList<>();
        private final StringBuilder partial = new StringBuilder();
        private WebSocket connection;
        private volatile String closeReason;

        @Override
        public CompletionStage<?> onClose(final WebSocket webSocket, final int code, final String reason) {
            closeReason = code + " " + reason;
            return null;
        }

        @Override
        public CompletionStage<?> onText(final WebSocket webSocket, final CharSequence data, final boolean isLast) {
            partial.append(data);
            if (isLast) {
                messages.add(partial.toString());
                partial.setLength(0);
            }
            webSocket.request(1);
            return null;
        }
    }
}
