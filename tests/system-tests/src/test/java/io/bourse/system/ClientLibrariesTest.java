package io.bourse.system;

import io.bourse.Figures;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.demo.LiquidityBot;
import io.bourse.deploy.demo.SimulatedBars;
import io.bourse.deploy.servers.PostgresServer;
import io.bourse.deploy.servers.RunFile;
import io.bourse.system.ExchangeProcess.CommandResult;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Tests a running exchange with clients that share no code with it. Published libraries are unmodified and pinned; only the
 * host names in their URLs are changed. Each has a program in {@code clients} that calls every method for spot trading and
 * market data, or states why it does not.
 */
@Timeout(value = 400, unit = TimeUnit.SECONDS)
@Tag("clients")
final class ClientLibrariesTest {
    private static final Path RESOURCES = Path.of("src/test/resources/clients").toAbsolutePath();
    private static final Build NODE_PACKAGES = Build.npm("clients");
    private static final String COUNT = "METHODS ";

    private static final int BINARY_PORT = FreePorts.tcp();

    private static ExchangeProcess exchange;
    private static LiquidityBot bot;
    private static Path folder;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        exchange = ExchangeProcess.patientCluster(
            "clients", "--identity", "signed", "--binary-port", Integer.toString(BINARY_PORT));
        folder = Files.createDirectories(exchange.data().resolveSibling("clients"));
        try (Stream<Path> files = Files.list(RESOURCES)) {
            for (final Path file : files.toList()) {
                Files.copy(file, folder.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        exchange.up();
        final DemoSetup setup = exchange.furnish();
        SimulatedBars.store(DemoMarket.all(), RunFile.require(DataFolder.at(exchange.data())).path("postgresUrl").asString(),
            PostgresServer.USER, exchange.data().resolve("secrets/postgres-password"));
        bot = new LiquidityBot(setup).start();
        Await.until("trades of the bot in every market", Duration.ofSeconds(60), () ->
            exchange.database().number("select count(distinct symbol) from trades_view") == DemoMarket.all().size());
    }

    @AfterAll
    static void stop() {
        if (bot != null) {
            bot.close();
        }
        exchange.close();
    }

    @ParameterizedTest
    @CsvSource({"ccxt, 70", "binance, 70", "spot, 80", "connector, 70", "binance-api-node, 40"})
    void shouldServeClientsOfNode(final String library, final int methodCount) {
        assumeNodePackages(library);
        serve(library, methodCount, "node", folder.resolve(library + ".js").toString());
    }

    /** Prism is an independent proxy that compares the running exchange with its own OpenAPI document. */
    @Test
    void shouldAnswerAsItsOpenApiDocumentSays() {
        assumeNodePackages("prism");
        final JsonNode operator = exchange.credentials().path("operator");
        serve("prism", 50, "node", folder.resolve("prism.js").toString(), operator.path("api_key").asString(),
            operator.path("api_secret").asString());
    }

    /** In this rule set of Redocly every warning is an error. */
    @Test
    void shouldPassAnOpenApiLinter() {
        assumeNodePackages("redocly");
        final CommandResult result = exchange.run(List.of("env", "REDOCLY_TELEMETRY=off", "REDOCLY_SUPPRESS_UPDATE_NOTICE=true",
            folder.resolve("node_modules/.bin/redocly").toString(), "lint", "--extends=recommended-strict", "--format=stylish",
            exchange.url() + "/openapi.json"));
        assertEquals(0, result.exitCode(), result.output());
    }

    /** The program continues after network errors, receives every update and builds the correct book. */
    @Test
    void shouldKeepStreamsOfCcxtWholeWhenTheLeaderAndTheGatewayDie() throws Exception {
        assumeNodePackages("ccxt");
        final JsonNode alice = exchange.credentials().path("alice");
        final CompletableFuture<CommandResult> program = CompletableFuture.supplyAsync(() -> exchange.run(List.of("node",
            folder.resolve("ccxt-faults.js").toString(), exchange.url(), alice.path("api_key").asString(),
            alice.path("api_secret").asString())));
        awaitOrders(program);
        exchange.kill(ClusterStatus.leader(exchange));
        awaitOrders(program);
        exchange.kill("gateway");
        awaitOrders(program);
        Files.createFile(folder.resolve("faults-are-over"));
        final CommandResult result = program.get();
        assertEquals(0, result.exitCode(), result.output());
        Figures.note("ccxt through the death of the leader and the gateway: " + result.output().trim());
    }

    /** Waits until the program has placed more orders. */
    private static void awaitOrders(final CompletableFuture<CommandResult> program) {
        final String count = "select count(*) from orders_view where price = 37.77";
        final long goal = exchange.database().number(count) + 20;
        Await.until("orders of the program", Duration.ofSeconds(60), () -> {
            assertFalse(program.isDone(), () -> program.join().output());
            return exchange.database().number(count) >= goal;
        });
    }

    private static void assumeNodePackages(final String library) {
        assumeThere(isOnPath("node") && isOnPath("npm"), library, "node or npm is not there");
        Shell.run("ln", "-sf", NODE_PACKAGES.folder().resolve("node_modules").toString(), folder.toString());
    }

    @ParameterizedTest
    @CsvSource({"XChange, 30", "BinanceConnectorJava, 70"})
    void shouldServeClientsOfJava(final String library, final int methodCount) {
        assumeThere(isOnPath("mvn"), library, "mvn is not there");
        final Path jars = folder.resolve("jars");
        if (!Files.exists(jars)) {
            final CommandResult installation = exchange.run(List.of("mvn", "-q", "-f", folder.resolve("pom.xml").toString(),
                "dependency:copy-dependencies", "-DoutputDirectory=" + jars));
            assumeThere(installation.exitCode() == 0, library, "Maven cannot fetch it: " + installation.output());
        }
        serve(library, methodCount, Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            QuickStarts.FIRST_COMPILER_ONLY, "-cp", jars + "/*", folder.resolve(library + ".java").toString());
    }

    @Test
    void shouldTradeWithTheExampleOfTheTradingClient() throws IOException {
        assumeThere(isOnPath("mvn"), "trading-client", "mvn is not there");
        final ReadmeProject project = new ReadmeProject("trading-client", 17, folder.resolve("trading-example"));
        assertEquals(List.of("agrona", "bourse-sbe-schema", "bourse-trading-client"),
            project.jars().stream().map(jar -> jar.getFileName().toString().replaceAll("-[0-9.]+jar", "")).toList());
        for (final Path file : project.jars()) {
            try (ZipFile jar = new ZipFile(file.toFile())) {
                final ZipEntry type = jar.stream().filter(entry -> entry.getName().endsWith(".class")).findFirst().orElseThrow();
                final int version = ClassFile.of().parse(jar.getInputStream(type).readAllBytes()).majorVersion();
                assertTrue(version <= ClassFile.JAVA_17_VERSION, file + " has class files of version " + version);
            }
        }
        final JsonNode bob = exchange.credentials().path("bob");
        final String[] arguments =
            {"127.0.0.1:" + BINARY_PORT, bob.path("api_key").asString(), bob.path("api_secret").asString()};
        final List<String> option = List.of("--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED");
        final String output = exchange.run(project.command(option, arguments)).output();
        assertTrue(output.contains("done with code OK"), output);
        final String without = exchange.run(project.command(List.of(), arguments)).output();
        assertTrue(without.contains("start the JVM with " + String.join(" ", option)), without);
    }

    @Test
    void shouldMatchWithTheExampleOfTheEngine() throws IOException {
        assumeThere(isOnPath("mvn"), "engine", "mvn is not there");
        final ReadmeProject project = new ReadmeProject("engine", 21, folder.resolve("engine-example"));
        assertEquals("0.3 BTC at 60000\n[Level[price=60000, quantity=0.2]]", run(project, "Example"));
        assertEquals("3 lots at 100 ticks", run(project, "Plain"));
        assertEquals("1 at 98\norder 3 is triggered\n2 at 95\norder 1 has expired: EXPIRY_TIME\n0 open orders",
            run(project, "Stops"));

        final Path data = folder.resolve("journal");
        run(project, "Recovery", data.toString(), "alice sell 5 100", "alice sell 1 100.001", "bob buy 2 100");
        Files.writeString(data.resolve("journal"), "bob buy 3 1", StandardOpenOption.APPEND);
        assertEquals("FILLED\nDepth[bids=[], asks=[Level[price=100, quantity=2]]]",
            run(project, "Recovery", data.toString(), "bob buy 1 100"));
    }

    private static String run(final ReadmeProject project, final String program, final String... arguments) {
        return Shell.run(project.command(program, List.of(), arguments).toArray(String[]::new));
    }

    /** This client was written from docs/clients/binary-protocol.md alone, which shows that the document is sufficient. */
    @Test
    void shouldServeAClientOfTheBinaryProtocolWithoutAnyLibrary() {
        assumeThere(isOnPath("python3"), "trader.py", "python3 is not there");
        final JsonNode bob = exchange.credentials().path("bob");
        final CommandResult result = exchange.run(List.of("python3", folder.resolve("trader.py").toString(),
            "127.0.0.1:" + BINARY_PORT, bob.path("api_key").asString(), bob.path("api_secret").asString()));
        assertEquals(0, result.exitCode(), result.output());
        assertEquals(5, result.output().lines().filter(line -> line.startsWith("ok ")).count(), result.output());
        Figures.note("trader.py: " + result.output().lines().toList().getLast());
    }

    private static void serve(final String library, final int methodCount, final String... program) {
        final JsonNode alice = exchange.credentials().path("alice");
        final CommandResult result = exchange.run(Stream.concat(Stream.of(program), Stream.of(
            exchange.url(), alice.path("api_key").asString(), alice.path("api_secret").asString())).toList());
        assertEquals(0, result.exitCode(), result.output());
        final int count = result.output().lines().filter(line -> line.startsWith(COUNT)).findFirst()
            .map(line -> Integer.parseInt(line.substring(COUNT.length()))).orElseThrow();
        assertTrue(count >= methodCount, result.output());
        Figures.note(library + ": " + count + " methods work");
    }

    /** Skips the test with a message if a library is missing. */
    private static void assumeThere(final boolean isThere, final String library, final String otherwise) {
        if (!isThere) {
            Figures.note("SKIPPED: not tested with " + library + ", " + otherwise.lines().findFirst().orElse(""));
        }
        Assumptions.assumeTrue(isThere, otherwise);
    }

    private static boolean isOnPath(final String program) {
        return List.of(System.getenv("PATH").split(":")).stream()
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }
}
