package io.bourse.system;

import io.bourse.Figures;
import io.bourse.client.rest.RestClient;
import io.bourse.client.rest.RestClient.Response;
import io.bourse.deploy.demo.DemoCredentials;
import io.bourse.deploy.demo.DemoSetup;
import io.bourse.deploy.demo.TwoOperators;
import io.bourse.testing.FreePorts;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * An exchange started with {@code ./bourse}, as a user does, with its own ports and its own folder below
 * {@code tests/system-tests/target}. {@link #close} always ends all processes and keeps the logs.
 */
final class ExchangeProcess implements AutoCloseable {
    /** Exit code, output and duration of a launcher command. */
    record CommandResult(int exitCode, String output, long elapsedMs) {
        CommandResult ok() {
            assertEquals(0, exitCode, output);
            return this;
        }
    }

    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../..")).toAbsolutePath().normalize();
    private static final Path TARGET = Path.of(System.getProperty("bourse.target", "target")).toAbsolutePath().normalize();
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(300);
    private static final Duration READY_LIMIT = Duration.ofSeconds(90);
    /** Longer than the usual timeouts of Aeron, connection pools and clients, which are 10 to 30 s. */
    private static final Duration PAUSE = Duration.ofSeconds(32);
    private static final Duration END_LIMIT = Duration.ofSeconds(60);

    private final Map<String, String> environment = new HashMap<>();
    private final String mark = UUID.randomUUID().toString();
    private final Path folder;
    private final Path data;
    private final int httpPort = FreePorts.http();
    private final int clusterPortBase;
    private final boolean isCluster;
    private final List<String> options;
    private final OwnProcesses processes;
    private JsonNode secondKey;
    private int commandCount;

    private ExchangeProcess(final String name, final boolean isCluster, final int members, final List<String> options) {
        folder = TARGET.resolve(name);
        data = folder.resolve("data");
        clusterPortBase = FreePorts.clusterBlock(members);
        this.isCluster = isCluster;
        this.options = options;
        processes = new OwnProcesses(mark, data);
        deleteTree(folder);
        createFolder();
        Runtime.getRuntime().addShutdownHook(new Thread(processes::killAll));
    }

    /**
     * A cluster of three members and all other roles, with one process each and default options. Call {@link #up} to start
     * it.
     */
    static ExchangeProcess cluster(final String name, final String... options) {
        return new ExchangeProcess(name, true, 3, List.of(options));
    }

    /**
     * Like {@link #cluster}, for tests that need neither power loss durability nor fast elections: the ten processes share
     * the processors of the build machine.
     */
    static ExchangeProcess patientCluster(final String name, final String... options) {
        final List<String> all = new ArrayList<>(List.of("--durability", "process", "--leader-timeout", "2000"));
        all.addAll(List.of(options));
        return new ExchangeProcess(name, true, 3, all);
    }

    /** An exchange in one JVM, plus PostgreSQL and Redis. Call {@link #up} to start it. */
    static ExchangeProcess allInOne(final String name, final String... options) {
        return new ExchangeProcess(name, false, 3, Arrays.asList(options));
    }

    /** Sets a variable for all later commands. */
    void environment(final String variable, final String value) {
        environment.put(variable, value);
    }

    /** Starts the exchange and waits until it is ready. Returns the duration in ms. */
    long up() {
        final long startNs = System.nanoTime();
        launch().ok();
        awaitReady();
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }

    /** Runs the start command and returns its result. */
    CommandResult launch(final String... moreOptions) {
        if (isCluster) {
            QuickStarts.makeCache();
        }
        final List<String> arguments = new ArrayList<>(isCluster ? List.of("cluster", "up") : List.of("up", "--detach"));
        arguments.addAll(List.of("--data", data.toString(), "--http-port", Integer.toString(httpPort),
            "--cluster-port-base", Integer.toString(clusterPortBase)));
        arguments.addAll(options);
        arguments.addAll(List.of(moreOptions));
        return bourse(arguments.toArray(String[]::new));
    }

    /** Runs a launcher command for this exchange, such as {@code status}. A cluster also takes those of {@code cluster}. */
    CommandResult command(final String... words) {
        final List<String> arguments = new ArrayList<>(List.of(words));
        if (isCluster && !words[0].matches("status|top|snapshot|down|check")) {
            arguments.addFirst("cluster");
        }
        arguments.addAll(List.of("--data", data.toString()));
        return bourse(arguments.toArray(String[]::new));
    }

    /** Stops the exchange gracefully and checks that no process remains. Returns the duration in ms. */
    long down() {
        final long elapsedMs = command("down").ok().elapsedMs();
        Await.until("the end of " + processes.descriptions(), END_LIMIT, () -> processes.alive().isEmpty());
        return elapsedMs;
    }

    /** Runs {@code bash ./bourse arguments} in the root of the project. */
    CommandResult bourse(final String... arguments) {
        final List<String> command = new ArrayList<>(List.of("bash", "./bourse"));
        command.addAll(List.of(arguments));
        return run(command);
    }

    /** Runs any command in the root of the project. */
    CommandResult run(final List<String> command) {
        commandCount++;
        final Path output = folder.resolve(String.format("command-%02d.log", commandCount));
        final ProcessBuilder builder = new ProcessBuilder(command).directory(ROOT.toFile()).redirectErrorStream(true)
            .redirectInput(Path.of("/dev/null").toFile()).redirectOutput(output.toFile());
        builder.environment().put(OwnProcesses.MARK_NAME, mark);
        QuickStarts.configure(builder.environment());
        builder.environment().putAll(environment);
        final long startNs = System.nanoTime();
        try {
            final Process process = builder.start();
            if (!process.waitFor(COMMAND_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(command + " did not end within " + COMMAND_LIMIT + ":\n" + Files.readString(output));
            }
            return new CommandResult(process.exitValue(), Files.readString(output),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted in " + command, ex);
        }
    }

    /** Waits until the gateway reports that all components are well. */
    void awaitReady() {
        final RestClient client = RestClient.anonymous(url());
        final Response[] last = new Response[1];
        try {
            Await.until("GET /api/v1/health to be 200", READY_LIMIT, () -> {
                last[0] = client.get("/api/v1/health");
                return last[0].status() == 200;
            });
        } catch (final AssertionError ex) {
            throw new AssertionError("last health: " + last[0] + "; logs in " + folder + "; alive: " +
                String.join("\n", processes.descriptions()), ex);
        }
    }

    /** The process of a role such as {@code member-0} or {@code gateway}, if it is running. */
    Optional<ProcessHandle> process(final String role) {
        try {
            final String pid = Files.readString(data.resolve("run/" + role + ".pid")).trim().split("\\s+")[0];
            return ProcessHandle.of(Long.parseLong(pid)).filter(ProcessHandle::isAlive);
        } catch (final IOException ex) {
            return Optional.empty();
        }
    }

    /** Sends SIGKILL to a role and waits for the end of its process. */
    void kill(final String role) {
        final ProcessHandle process =
            process(role).orElseThrow(() -> new AssertionError("no process " + role + " in " + data.resolve("run")));
        process.destroyForcibly();
        Await.until("the end of " + role, END_LIMIT, () -> !process.isAlive());
    }

    /** Sends SIGKILL to all processes at once: members, gateway, consumers, PostgreSQL and Redis. */
    void killAll() {
        processes.killAll();
        Await.until("the end of all processes", END_LIMIT, () -> {
            processes.killAll();
            return processes.alive().isEmpty();
        });
    }

    /**
     * Pauses all processes, as when a laptop sleeps, and checks that an order is accepted, stored and shown soon after they
     * continue. Returns the longest time in ms until one of them served again.
     */
    static long assertServeAfterPause(final ExchangeProcess... exchanges) {
        final Map<ExchangeProcess, long[]> paused = new LinkedHashMap<>();
        for (final ExchangeProcess exchange : exchanges) {
            paused.put(exchange, exchange.processes.alive().stream().mapToLong(ProcessHandle::pid).toArray());
            exchange.signal("STOP", paused.get(exchange));
        }
        Await.pause(PAUSE.toNanos());
        return paused.entrySet().stream().mapToLong(each -> each.getKey().assertContinues(each.getValue())).max().orElseThrow();
    }

    private long assertContinues(final long[] pids) {
        final RestClient user = client(credentials().path("alice"));
        final Map<String, String> order = Map.of("market", "SOL_USDC", "side", "BUY", "price", "42.01", "quantity", "0.1",
            "client_order_id", "after-pause");
        signal("CONT", pids);
        final long startNs = System.nanoTime();
        Await.until("an order after a pause", READY_LIMIT, () -> user.post("/api/v1/order", order).status() == 200);
        Await.until("that order in PostgreSQL and in the depth", READY_LIMIT, () ->
            1 == database().number("select count(*) from orders where client_order_id = 'after-pause'")
                && user.get("/api/v1/depth?symbol=SOL_USDC&limit=1000").ok().json().toString().contains("\"42.01\""));
        awaitReady();
        final long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        Figures.note("all processes stopped for " + PAUSE.toSeconds() + " s: serves " + elapsedMs + " ms after");
        assertEquals(pids.length, processes.alive().stream().filter(
            process -> LongStream.of(pids).anyMatch(pid -> pid == process.pid())).count(), "all live on");
        return elapsedMs;
    }

    /** Sends a signal such as STOP to the processes of some roles. */
    void signal(final String name, final String... roles) {
        signal(name, Stream.of(roles).mapToLong(role -> process(role).orElseThrow().pid()).toArray());
    }

    private void signal(final String name, final long[] pids) {
        final List<String> command = new ArrayList<>(List.of("kill", "-" + name));
        LongStream.of(pids).mapToObj(Long::toString).forEach(command::add);
        run(command).ok();
    }

    /** Gives a real exchange, which starts empty, the markets and funded users of the demo. */
    DemoSetup furnish() throws IOException, InterruptedException {
        final DemoSetup setup = new DemoSetup(RestClient.anonymous(url()), DemoCredentials.open(credentialsFile()));
        setup.runWith(operators().second());
        return setup;
    }

    /** The operator of this instance, with the credentials that the launcher wrote. */
    RestClient operator() {
        return client(credentials().path("operator"));
    }

    /** That operator and a second one, who is added at the first call. */
    TwoOperators operators() {
        if (secondKey == null) {
            final String name = "second-" + System.nanoTime();
            final Path file = data().resolveSibling(name + ".json");
            command("operator", "add", name, "--out", file.toString()).ok();
            secondKey = RestClient.JSON.readTree(file.toFile());
        }
        return new TwoOperators(operator(), client(secondKey));
    }

    /** Ends the pause that follows a restore. A restore may have undone the second operator, so a new one is added. */
    void endWithdrawalPause() {
        final String path = "/api/v1/admin/withdrawal-pause";
        operator().delete(path).refused(409);
        secondKey = null;
        operators().second().delete(path).ok();
    }

    /** A user with credentials that the launcher wrote. */
    RestClient client(final JsonNode credentials) {
        return RestClient.signed(url(), credentials.path("user_id").asString(), credentials.path("api_key").asString(),
            credentials.path("api_secret").asString());
    }

    JsonNode credentials() {
        return RestClient.JSON.readTree(credentialsFile().toFile());
    }

    Path credentialsFile() {
        return data.resolve("demo-credentials.json");
    }

    String url() {
        return "http://127.0.0.1:" + httpPort;
    }

    int httpPort() {
        return httpPort;
    }

    int clusterPortBase() {
        return clusterPortBase;
    }

    Path data() {
        return data;
    }

    OwnProcesses processes() {
        return processes;
    }

    Database database() {
        return Database.of(data);
    }

    ExchangeObserver observer() {
        return new ExchangeObserver(operator(), database());
    }

    @Override
    public void close() {
        processes.killAll();
        Await.until("the end of all processes", END_LIMIT, () -> {
            processes.killAll();
            return processes.alive().isEmpty();
        });
        removeSharedMemory();
        Figures.note("logs of " + folder.getFileName() + ": " + folder + " and " + data.resolve("log"));
    }

    /** Removes the shared memory of killed media drivers. A running driver removes its own. */
    private void removeSharedMemory() {
        final Path shared = Path.of("/dev/shm");
        if (!Files.isDirectory(shared)) {
            return;
        }
        final String name = Integer.toHexString(data.toString().hashCode());
        try (Stream<Path> entries = Files.list(shared)) {
            entries.filter(path -> path.getFileName().toString().contains(name)).toList().forEach(ExchangeProcess::deleteTree);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private void createFolder() {
        try {
            Files.createDirectories(folder);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    private static void deleteTree(final Path path) {
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (Stream<Path> all = Files.walk(path)) {
            for (final Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(each);
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
