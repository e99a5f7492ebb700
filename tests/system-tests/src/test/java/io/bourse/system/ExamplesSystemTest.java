package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.system.ExchangeProcess.CommandResult;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs the programs of the folder examples as its README says, against a cluster. */
@Timeout(value = 400, unit = TimeUnit.SECONDS)
@Tag("clients")
final class ExamplesSystemTest {
    private static final Path EXAMPLES = Hosts.ROOT.resolve("examples");
    private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final String EVENT = "{\"event_type\"";
    private static final int BINARY_PORT = FreePorts.tcp();

    private static ExchangeProcess exchange;
    private static RestClient taker;
    private static Path viewerKey;

    private final List<Process> started = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        exchange = ExchangeProcess.patientCluster(
            "examples", "--identity", "signed", "--binary-port", Integer.toString(BINARY_PORT));
        exchange.up();
        exchange.furnish();
        taker = exchange.client(exchange.credentials().path("bob"));
        viewerKey = exchange.data().resolveSibling("reports.json");
        exchange.bourse("operator", "add", "reports", "--role", "viewer", "--out", viewerKey.toString(), "--data",
            exchange.data().toString()).ok();
    }

    @AfterEach
    void endPrograms() {
        started.forEach(process -> process.descendants().forEach(ProcessHandle::destroyForcibly));
        started.forEach(Process::destroyForcibly);
    }

    @AfterAll
    static void stop() {
        exchange.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "cpp", "rust", "python"})
    void shouldQuoteWithoutLosingAFillAndCancelAtTheEnd(final String language) throws Exception {
        assumeProgram(Map.of("java", "mvn", "cpp", "c++", "rust", "cargo", "python", "python3").get(language));
        final JsonNode key = exchange.credentials().path("alice");
        final RestClient maker = exchange.client(key);
        try (BreakableLine line = new BreakableLine(BINARY_PORT)) {
            final Program program = start(language, EXAMPLES, EXAMPLES.resolve("run").toString(), language,
                "127.0.0.1:" + FreePorts.tcp() + "," + line.address(), key.path("api_key").asString(),
                key.path("api_secret").asString(), "SOL_USDC", "150", "5");
            program.awaitLines("quoting", 1);
            assertEquals(List.of("149.85", "150.15"), openPrices(maker));

            line.whileBroken(() -> buy(1));
            program.awaitLines("fill: SELL 100 lots at 15015 ticks", 1);
            program.awaitLines("logged on", 2);
            Await.until("a quote one tick higher", PATIENCE, () -> openPrices(maker).equals(List.of("149.86", "150.16")));

            final long fillCount = 1 + buy(30);
            program.awaitLines("the protection has cancelled the quote", 1);
            program.awaitLines("fill: ", fillCount);
            Await.until("a new quote", PATIENCE, () -> openPrices(maker).size() == 2);

            program.process.destroy();
            assertTrue(program.process.waitFor(30, TimeUnit.SECONDS));
            assertEquals("cancelled all orders", program.lines("").getLast());
            assertEquals(fillCount, program.lines("fill: ").size());
            assertEquals(List.of(), openPrices(maker));
        }
        if ("rust".equals(language)) {
            lint("cargo", "clippy", "--manifest-path", "rust/Cargo.toml", "--target-dir", "target/cargo", "--no-deps", "--",
                "-D", "warnings");
        }
    }

    @Test
    void shouldPassTheLintersOfPythonAndCpp() throws Exception {
        lint("ruff", "check", "--no-cache", "python");
        lint("mypy", "--strict", "--cache-dir", "target/mypy", "python/maker.py");
        lint("cppcheck", "--enable=warning,performance,portability", "--error-exitcode=1", "--quiet", "cpp/maker.cpp");
    }

    @Test
    void shouldBringEachEventIntoKafkaOnceAlthoughTheCopyAndTheExchangeFail() throws Exception {
        assumeProgram("mvn");
        final Path folder = exchange.data().resolveSibling("kafka");
        Shell.run("cp", "-r", EXAMPLES.resolve("kafka").toString(), folder.toString());
        final String broker = startBroker(folder);
        final Program followed = start("follow", Hosts.ROOT, "bash", "./bourse", "events", "--follow", "--url", exchange.url(),
            "--key", viewerKey.toString());
        final Program topic = startJava("topic", folder, Path.of("src/test/resources/KafkaDump.java").toAbsolutePath().toString(),
            broker, "bourse");
        final RestClient seller = exchange.client(exchange.credentials().path("alice"));
        for (final String victim : List.of("", ClusterStatus.leader(exchange), "gateway")) {
            final Program copy = startJava("copy" + victim, folder, "FeedToKafka", exchange.url(), viewerKey.toString(), broker,
                "bourse");
            final int goal = topic.lines(EVENT).size() + 1;
            Await.until("events in the topic", PATIENCE, () -> trade(seller) && topic.lines(EVENT).size() >= goal);
            if (!victim.isEmpty()) {
                exchange.kill(victim);
                exchange.awaitReady();
            }
            Await.until("a trade", PATIENCE, () -> trade(seller));
            assertTrue(copy.process.isAlive(), () -> String.join("\n", copy.lines("")));
            copy.process.destroyForcibly().waitFor();
        }
        startJava("copy-last", folder, "FeedToKafka", exchange.url(), viewerKey.toString(), broker, "bourse");

        final List<String> all = events().output().lines().filter(line -> line.startsWith("{")).toList();
        topic.awaitLines(EVENT, all.size());
        followed.awaitLines(EVENT, all.size());
        assertEquals(all, topic.lines(EVENT));
        assertEquals(all, followed.lines(EVENT));
        Await.until("the trades in the history", PATIENCE, () -> exchange.database().number("select count(*) from trades_view") ==
            all.stream().filter(line -> line.contains("\"event_type\":\"TRADE\"")).count());
    }

    @Test
    void shouldContinueAnExportWithItsCursor() {
        final RestClient seller = exchange.client(exchange.credentials().path("alice"));
        final long before = exchange.database().number("select count(*) from trades_view");
        assertTrue(trade(seller));
        Await.until("the trade in the history", PATIENCE,
            () -> exchange.database().number("select count(*) from trades_view") > before);
        final String said = exchange.bourse("export", "database", "--out", exchange.data().resolveSibling("all.zip").toString(),
            "--data", exchange.data().toString()).ok().output().strip();
        final long exported = exchange.database().number("select count(*) from trades_view");
        assertTrue(trade(seller));

        final String cursor = said.substring(said.lastIndexOf(' ') + 1);
        assertEquals(countTrades(events("--types", "trade")) - exported, countTrades(events("--cursor", cursor)));
    }

    private static long countTrades(final CommandResult events) {
        return events.output().lines().filter(line -> line.contains("\"TRADE\",\"cursor\"")).count();
    }

    private static CommandResult events(final String... options) {
        return exchange.bourse(Stream.concat(Stream.of("events", "--url", exchange.url(), "--key", viewerKey.toString()),
            Stream.of(options)).toArray(String[]::new)).ok();
    }

    private String startBroker(final Path folder) throws Exception {
        final int port = FreePorts.tcp();
        final Path settings = folder.resolve("broker.properties");
        // Kafka deletes the offsets of a group without members. The copy must not need them, so this broker can keep none.
        Files.writeString(settings, Files.readString(settings).replace(":9092", ":" + port)
            .replace("offsets.topic.replication.factor=1", "offsets.topic.replication.factor=3")
            .replace(":9093", ":" + FreePorts.tcp()));
        start("kafka-build", folder, "mvn", "-q", "-Pbroker", "compile", "dependency:copy-dependencies").awaitSuccess();
        startJava("kafka-format", folder, "kafka.tools.StorageTool", "format", "-t", "bourse", "-c", "broker.properties")
            .awaitSuccess();
        startJava("broker", folder, "kafka.Kafka", "broker.properties").awaitLines("Kafka Server started", 1);
        return "127.0.0.1:" + port;
    }

    private static boolean trade(final RestClient seller) {
        final Map<String, String> order = Map.of("market", "SOL_USDC", "price", "150", "quantity", "0.1");
        try {
            return seller.post("/api/v1/order", with(order, "side", "SELL")).isOk() &&
                taker.post("/api/v1/order", with(with(order, "side", "BUY"), "time_in_force", "IOC")).isOk();
        } catch (final UncheckedIOException restarting) {
            return false;
        }
    }

    private static Map<String, String> with(final Map<String, String> fields, final String name, final String value) {
        final Map<String, String> all = new HashMap<>(fields);
        all.put(name, value);
        return all;
    }

    /** Sends a batch of small orders that cross the quote. Returns the number of their fills. */
    private static long buy(final int count) {
        final Map<String, String> order = Map.of("side", "BUY", "price", "151", "quantity", "0.1", "time_in_force", "IOC");
        return taker.post("/api/v1/orders", Map.of("market", "SOL_USDC", "orders", Collections.nCopies(count, order))).ok()
            .json().findValues("trade_id").size();
    }

    private static List<String> openPrices(final RestClient maker) {
        return maker.get("/api/v1/orders?market=SOL_USDC").ok().json().valueStream().map(it -> it.path("price").asString())
            .sorted().toList();
    }

    private void lint(final String... command) throws Exception {
        assumeProgram(command[0]);
        start("lint-" + command[0], EXAMPLES, command).awaitSuccess();
    }

    private static void assumeProgram(final String name) {
        assumeTrue(Shell.attempt("which", name).exitCode() == 0, name + " is not installed");
    }

    private Program startJava(final String name, final Path folder, final String... arguments) throws IOException {
        return start(name, folder, Stream.concat(Stream.of(JAVA, QuickStarts.FIRST_COMPILER_ONLY, "-XX:+UseSerialGC", "-Xmx512m",
            "-cp", "target/classes:target/dependency/*"), Stream.of(arguments)).toArray(String[]::new));
    }

    private Program start(final String name, final Path folder, final String... command) throws IOException {
        final Path log = exchange.data().resolveSibling(name + ".log");
        final ProcessBuilder builder =
            new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
        QuickStarts.configure(builder.environment());
        builder.environment().put("BOURSE_URL", exchange.url());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        started.add(builder.start());
        return new Program(started.getLast(), log);
    }

    private record Program(Process process, Path log) {
        List<String> lines(final String part) {
            try {
                final String text = Files.readString(log);
                return text.substring(0, text.lastIndexOf('\n') + 1).lines().filter(line -> line.contains(part)).toList();
            } catch (final IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        void awaitLines(final String part, final long count) {
            Await.until(count + " lines with " + part + " in " + log, PATIENCE, () -> {
                assertTrue(process.isAlive(), () -> String.join("\n", lines("")));
                return lines(part).size() >= count;
            });
        }

        void awaitSuccess() throws InterruptedException {
            assertEquals(0, process.waitFor(), () -> String.join("\n", lines("")));
        }
    }
}
