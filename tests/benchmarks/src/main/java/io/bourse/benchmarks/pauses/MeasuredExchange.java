package io.bourse.benchmarks.pauses;

import io.aeron.cluster.service.Cluster;
import io.bourse.config.Principal;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.config.Ports;
import io.bourse.deploy.metrics.MemberCounters;
import io.bourse.deploy.process.HealthCheck;
import io.bourse.deploy.process.LogTail;
import io.bourse.deploy.process.Processes;
import io.bourse.deploy.roles.RoleProcess;
import io.bourse.load.LoadException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An exchange of three members in a temporary folder, which is operated through the script of a release. */
public final class MeasuredExchange implements AutoCloseable {
    private static final int MEMBERS = 3;
    private static final long TIMEOUT_MS = TimeUnit.HOURS.toMillis(1);
    private static final long POLL_MS = 100;
    private static final int LAST_LINES = 8;
    /** Below the ports of outgoing connections, which could take that of a gateway while it restarts. */
    private static final int HTTP_PORT = 18_080;

    /** Ctrl-C does not reach the processes of {@code cluster up}. */
    private final Thread stopAtExit = new Thread(this::stop, "bench-stop");
    private final int httpPort = Ports.freeTcpPort(HTTP_PORT);
    private final Path script;
    private final String preparation;
    private final Path root;
    private final DataFolder folder;

    /** @param preparation the shell command that runs before each event, or null */
    public MeasuredExchange(final Path script, final String preparation) throws IOException {
        this.script = script;
        this.preparation = preparation;
        root = Files.createTempDirectory("bourse-pauses-");
        folder = DataFolder.at(root.resolve("data"));
        Runtime.getRuntime().addShutdownHook(stopAtExit);
    }

    /** Throws {@link IllegalArgumentException} unless the options --release and --plot are null or can be used. */
    public static void requireUsable(final Path release, final Path plot) {
        if (release != null && !Files.isDirectory(release.resolve("deploy/target/lib"))) {
            throw new IllegalArgumentException("--release " + release + " is not a built source tree; "
                + "scripts/build-releases.sh VERSION builds one as target/releases/VERSION");
        }
        if (plot != null && !Files.isWritable(plot.toAbsolutePath().getParent())) {
            throw new IllegalArgumentException("the folder of --plot " + plot + " is missing or not writable");
        }
    }

    public void start(final int gateways) {
        run("cluster", "up", "--no-demo", "--http-port=" + httpPort, "--gateways=" + gateways);
    }

    /** The name and version that the script reports. */
    public String version() {
        return execute("--version", List.of("bash", script.toString(), "--version"));
    }

    public DataFolder folder() {
        return folder;
    }

    Path backupFolder() {
        return root.resolve("backup");
    }

    public String httpUrl() {
        return "http://127.0.0.1:" + httpPort;
    }

    /** Runs a command of the script, and fails with its last output unless it succeeds. */
    public void run(final String... words) {
        final List<String> command = new ArrayList<>(Processes.ownSession());
        command.addAll(List.of("bash", script.toString()));
        command.addAll(List.of(words));
        command.add("--data=" + folder.root());
        execute(String.join(" ", words), command);
    }

    /** Waits until the next event may begin. */
    void prepare() {
        awaitSettled();
        if (preparation != null) {
            execute("--prepare", List.of("sh", "-c", preparation));
        }
    }

    /** Returns the last output. */
    private String execute(final String name, final List<String> command) {
        final Path log = root.resolve("command.log");
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("BOURSE_SKIP_BUILD", "1");
        try {
            final Process process = builder.start();
            Processes.await(() -> !process.isAlive(), TIMEOUT_MS);
            final int exitCode = process.destroyForcibly().onExit().join().exitValue();
            if (exitCode != 0) {
                throw new LoadException(name + " has failed: " + LogTail.of(log, LAST_LINES));
            }
            return LogTail.of(log, 1).strip();
        } catch (final IOException e) {
            throw new LoadException("cannot run " + name + ": " + e.getMessage(), e);
        }
    }

    public long leadershipTermId() {
        return members().flatMap(member -> counters(member).stream()).mapToLong(MemberCounters::leadershipTermId).max().orElse(0);
    }

    public RoleProcess leader() {
        return members().filter(member -> counters(member).filter(it -> it.role() == Cluster.Role.LEADER).isPresent())
            .findFirst().orElseThrow(() -> new LoadException("the exchange has no leader"));
    }

    /** Kills the leader, which stays down until it is started by the name that this method returns. */
    String killLeader() {
        final RoleProcess leader = leader();
        leader.dismiss();
        leader.process().ifPresent(ProcessHandle::destroyForcibly);
        return leader.name();
    }

    /** Waits until all members and both stores have the events so far, and no snapshot is being written. */
    public void awaitSettled() {
        await("the gateway serves", () -> HealthCheck.of(httpUrl()).isServing());
        final long position =
            members().flatMap(member -> counters(member).stream()).mapToLong(MemberCounters::eventPosition).max().orElse(0);
        await("all members follow the log", () -> members().allMatch(member ->
            counters(member).filter(it -> !it.inElection() && it.eventPosition() >= position).isPresent()));
        final long sequence = HealthCheck.of(httpUrl()).json().path("event_sequence").asLong();
        for (final String store : List.of("persistence", "market_data")) {
            await(store + " has caught up",
                () -> HealthCheck.of(httpUrl()).json().path(store).path("event_sequence").asLong() >= sequence);
        }
        await("the snapshots are complete", () -> processes().flatMap(ProcessHandle::children).findAny().isEmpty());
    }

    /** The processor time of all members so far, without their helpers. */
    long processorTimeNs() {
        return processes().flatMap(process -> process.info().totalCpuDuration().stream()).mapToLong(Duration::toNanos).sum();
    }

    /** The resident memory of the largest member with its helpers. */
    long memberMemoryBytes() {
        return processes().mapToLong(process ->
            residentBytes(process) + process.children().mapToLong(MeasuredExchange::residentBytes).sum()).max().orElse(0);
    }

    /** Also stops the exchange in an interrupted thread, which could not wait for that otherwise. */
    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(stopAtExit);
        final boolean isInterrupted = Thread.interrupted();
        try {
            stop();
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    public static void await(final String what, final BooleanSupplier condition) {
        for (long waitedMs = 0; !condition.getAsBoolean(); waitedMs += POLL_MS) {
            if (waitedMs > TIMEOUT_MS) {
                throw new LoadException("the benchmark has waited in vain until " + what);
            }
            Processes.pause(POLL_MS);
        }
    }

    /** Reading the proportional size instead would lock the page tables of the process that is measured. */
    private static long residentBytes(final ProcessHandle process) {
        return 1024 * Processes.kilobytes(Path.of("/proc/" + process.pid() + "/status"), "VmRSS:");
    }

    private void stop() {
        if (Files.exists(folder.root())) {
            run("down");
        }
        DataFolder.deleteTree(root);
    }

    private Stream<RoleProcess> members() {
        return IntStream.range(0, MEMBERS).mapToObj(id -> new RoleProcess(folder, Principal.MEMBER.named(id)));
    }

    private Stream<ProcessHandle> processes() {
        return members().flatMap(member -> member.process().stream());
    }

    private Optional<MemberCounters> counters(final RoleProcess member) {
        return member.process().flatMap(_ -> MemberCounters.read(folder.aeron(member.name())));
    }
}
