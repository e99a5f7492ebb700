package io.bourse.deploy.local;

import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.process.JvmCommand;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.process.Progress;
import io.bourse.deploy.servers.Servers;
import io.bourse.deploy.status.StatusCommand;
import io.bourse.load.LoadCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Creates the cache of loaded classes and method profiles (JEP 483, 514, 515) that makes later JVMs start faster and compile the
 * path of an order at once. The first exchange that runs after a build creates it once it is ready: a process of lowest priority
 * briefly sends orders through another exchange in a temporary folder. It ends at the latest with the exchange that started it.
 */
public final class StartCache implements AutoCloseable {
    /** System property with the path of the cache. The start script sets it if no cache matches the jars. */
    private static final String PROPERTY = "bourse.cache";
    private static final Logger LOGGER = LoggerFactory.getLogger(StartCache.class);
    /** Options of {@code load run}: single orders, batches, and signed requests. */
    private static final List<String> LOADS =
        List.of("--protocol=binary --rate=1000", "--protocol=binary --pending=256", "--protocol=rest --signed --pending=8");
    private static final String LOAD_SECONDS = "7";
    private static final int MEMBERS = 3;
    /** The search for free ports begins here, below those that the kernel gives to outgoing connections. */
    private static final int HTTP_PORT = 31_080;

    private final DataFolder folder;
    private final Process process;
    private final CompletableFuture<Void> finished;

    private StartCache(final DataFolder folder, final Process process, final CompletableFuture<Void> finished) {
        this.folder = folder;
        this.process = process;
        this.finished = finished;
    }

    /** Starts creating the cache if it is missing. Failures are only logged, since the cache affects nothing but speed. */
    static AutoCloseable begin() {
        final String file = System.getProperty(PROPERTY);
        if (file == null || Files.exists(Path.of(file)) || !Processes.onPath("nice")) {
            return () -> { };
        }
        try {
            return begin(Path.of(file), List.of("nice", "-n", "19"), Redirect.DISCARD);
        } catch (final IOException e) {
            LOGGER.warn("no cache for faster starts: {}", e.toString());
            return () -> { };
        }
    }

    /**
     * Creates a cache for the class path of this process, and waits for it. A failure leaves no file, and is told on stderr.
     * This uses the usual priority, because at the lowest one the exchange misses its timeouts on a busy machine.
     */
    public static void make(final Path cache) throws IOException {
        try (StartCache making = begin(cache, List.of(), Redirect.INHERIT)) {
            making.finished.join();
        }
    }

    private static StartCache begin(final Path cache, final List<String> commandPrefix, final Redirect errors)
        throws IOException {
        final Path unfinished = Path.of(cache + "." + ProcessHandle.current().pid());
        final FileTime begin = FileTime.fromMillis(System.currentTimeMillis());
        final DataFolder folder = DataFolder.at(Files.createTempDirectory("bourse-cache").resolve("data"));
        final List<String> command = new ArrayList<>(commandPrefix);
        command.addAll(JvmCommand.common());
        // Cached adapters are machine code for this processor, and JDK 25 would crash on one that lacks its instructions.
        command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching"));
        command.addAll(List.of("-XX:+UseSerialGC", "-Xmx1g", "-XX:AOTCacheOutput=" + unfinished, "-Xlog:aot=off",
            "-Xlog:cds=off", "-Dlogback.configurationFile=bourse-quiet-logback.xml", StartCache.class.getName(),
            folder.root().toString(), LOAD_SECONDS));
        final Process process = new ProcessBuilder(command).redirectOutput(Redirect.DISCARD).redirectError(errors).start();
        return new StartCache(
            folder, process, process.onExit().thenAccept(ended -> finish(ended.exitValue(), unfinished, cache, begin)));
    }

    private static void finish(final int exitCode, final Path unfinished, final Path cache, final FileTime begin) {
        try {
            if (exitCode == 0 && Files.exists(unfinished)) {
                // Jars built in the meantime must be newer than the cache.
                Files.setLastModifiedTime(unfinished, begin);
                Files.move(unfinished, cache, StandardCopyOption.ATOMIC_MOVE);
                LOGGER.info("made {}: the next start is faster", cache);
            } else {
                Files.deleteIfExists(unfinished);
                Files.deleteIfExists(Path.of(unfinished + ".config"));
            }
        } catch (final IOException e) {
            LOGGER.warn("no cache for faster starts: {}", e.toString());
        }
    }

    /** Ends the process, whether it has finished or not. */
    @Override
    public void close() {
        process.descendants().filter(child -> child.info().command().filter(name -> name.endsWith("java")).isPresent())
            .forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        Processes.await(() -> !process.isAlive(), Processes.KILL_TIMEOUT_MS);
        clean(folder);
    }

    private static void clean(final DataFolder folder) {
        Servers.endOrphans(folder);
        folder.removeAeron();
        DataFolder.deleteTree(folder.root().getParent());
    }

    /** Takes a data folder and the seconds of each load, and runs the exchange. The JVM writes the cache on exit. */
    public static void main(final String[] arguments) {
        final DataFolder folder = DataFolder.at(Path.of(arguments[0]));
        folder.prepare(MEMBERS);
        final Progress nobody = new Progress(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        final Settings settings =
            new Settings(folder, MEMBERS, Ports.freeTcpPort(HTTP_PORT), Ports.binaryPort(0, HTTP_PORT),
                Ports.clusterPortBase(0, MEMBERS), true);
        try (AllInOne exchange = new AllInOne(settings, nobody)) {
            exchange.start();
            StatusCommand.show(folder);
            for (final String load : LOADS) {
                new CommandLine(new LoadCommand()).setCaseInsensitiveEnumValuesAllowed(true).execute(Stream.concat(
                    Stream.of("run", "--data=" + folder.root(), "--accounts=20", "--warm-up=0", "--duration=" + arguments[1]),
                    Stream.of(load.split(" "))).toArray(String[]::new));
            }
        }
        clean(folder);
        System.exit(0);
    }
}
