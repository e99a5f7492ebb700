package io.bourse.client.cluster;

import io.aeron.CommonContext;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.config.PrincipalKey;
import io.bourse.node.ClusterNode;
import io.bourse.node.TestCluster;
import io.bourse.node.election.HandoverOutcome;
import io.bourse.node.election.HandoverToggle;
import io.bourse.testing.FreePorts;
import io.bourse.testing.Signals;
import org.agrona.IoUtil;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs members as separate processes on free ports, so that tests can kill them. */
public final class MemberProcesses implements AutoCloseable {
    private static final long AWAIT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final Path folder;
    private final ClusterEndpoints endpoints;
    private final Process[] processes;
    private final ClusterKey clusterKey;
    private final List<String> program;
    /** In shared memory, as in production. */
    private final String aeronDirs = CommonContext.generateRandomDirName();

    MemberProcesses(final Path folder, final int memberCount) {
        this(folder, memberCount, 2_000);
    }

    MemberProcesses(final Path folder, final int memberCount, final int leaderTimeoutMs) {
        this(folder, Collections.nCopies(memberCount, "localhost"),
            List.of("-cp", classPath(), ClusterNode.class.getName(), "--leader-timeout", "" + leaderTimeoutMs));
    }

    /** @param program options of Java, a main class that takes the arguments of a member, and its first arguments */
    public MemberProcesses(final Path folder, final List<String> hosts, final List<String> program) {
        this.program = program;
        this.folder = folder;
        try {
            this.clusterKey = ClusterKey.readOrCreate(folder.resolve("cluster-key"));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        this.processes = new Process[hosts.size()];
        this.endpoints = new ClusterEndpoints(hosts, FreePorts.clusterBlock(hosts.size()));
    }

    public static void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + AWAIT_TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new AssertionError("waited in vain for " + what);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
    }

    public PrincipalKey key(final int gatewayId) {
        return key("gw-" + gatewayId);
    }

    public PrincipalKey key(final String principal) {
        return clusterKey.principal(principal);
    }

    public ClusterEndpoints endpoints() {
        return endpoints;
    }

    public void startAll() {
        for (int i = 0; i < processes.length; i++) {
            start(i);
        }
    }

    public void start(final int memberId) {
        final List<String> command = new ArrayList<>(List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m", "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1", "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens", "java.base/java.util.zip=ALL-UNNAMED", "--enable-native-access=ALL-UNNAMED"));
        command.addAll(program);
        command.addAll(List.of(arguments(memberId)));
        try {
            processes[memberId] = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File(folder.toFile(), "member-" + memberId + ".log")))
                .start();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String[] arguments(final int memberId) {
        return new String[] {
            "--member-id", "" + memberId, "--cluster-hosts", String.join(",", endpoints.hosts()),
            "--cluster-port-base", "" + endpoints.portBase(), "--data-dir", dataDir(memberId).toString(),
            "--cluster-key-file", folder.resolve("cluster-key").toString(), "--durability", "process",
            "--snapshot-interval", "0", "--aeron-dir", aeronDir(memberId).toString()};
    }

    /** Returns the member that reports itself as leader, or -1. */
    int leader() {
        for (int i = 0; i < processes.length; i++) {
            if (processes[i] != null && processes[i].isAlive() && TestCluster.isLeader(dataDir(i))) {
                return i;
            }
        }
        return -1;
    }

    public HandoverOutcome handOver(final int leader, final OptionalInt successorId) {
        return HandoverToggle.request(aeronDir(leader), successorId, processes[leader]::isAlive);
    }

    /** The exit code of the member's process, if that has ended. */
    public OptionalInt exitCode(final int memberId) {
        return processes[memberId].isAlive() ? OptionalInt.empty() : OptionalInt.of(processes[memberId].exitValue());
    }

    /** Stops the member with SIGTERM. */
    void stop(final int memberId) {
        processes[memberId].destroy();
        processes[memberId].onExit().join();
    }

    /** Lets one member run for this long while another one is suspended. */
    void giveTurn(final int memberId, final int otherId, final Duration turn) throws IOException, InterruptedException {
        signal(otherId, "STOP");
        signal(memberId, "CONT");
        Thread.sleep(turn);
    }

    void signal(final int memberId, final String name) throws IOException, InterruptedException {
        Signals.signal(name, processes[memberId].toHandle());
    }

    /** Kills the member with SIGKILL. */
    void kill(final int memberId) {
        processes[memberId].destroyForcibly();
        try {
            processes[memberId].waitFor();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        for (int i = 0; i < processes.length; i++) {
            if (processes[i] != null) {
                kill(i);
            }
            IoUtil.delete(aeronDir(i).toFile(), true);
        }
    }

    private Path aeronDir(final int memberId) {
        return Path.of(aeronDirs + "-member-" + memberId);
    }

    public Path dataDir(final int memberId) {
        return folder.resolve("member-" + memberId);
    }

    /** Surefire may have put the class path into the manifest of one jar, which works for other processes as well. */
    public static String classPath() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    }
}
