package io.bourse.node;

import io.aeron.CommonContext;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterTool;
import io.bourse.client.AeronConnection;
import io.bourse.client.PrincipalCredentials;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.config.PrincipalKey;
import io.bourse.node.recording.ClusterAudit;
import io.bourse.testing.FreePorts;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Assertions;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Members in this JVM, on free ports, with data in a temporary folder. */
public final class TestCluster implements AutoCloseable {
    private static final int AUDIT_INTERVAL = 20;

    final ClusterEndpoints endpoints;
    final AeronConnection connection;
    final ClusterKey clusterKey;
    private final Path folder;
    private final String durability;
    private final ClusterNode[] nodes;
    private final List<String> options = new ArrayList<>();
    /** Aeron directories in shared memory, unique to this cluster. */
    private final String aeronDirs = CommonContext.generateRandomDirName();

    TestCluster(final Path folder, final int memberCount) {
        this(folder, memberCount, "process");
    }

    TestCluster(final Path folder, final int memberCount, final String durability) {
        this.durability = durability;
        this.folder = folder;
        this.nodes = new ClusterNode[memberCount];
        this.endpoints = new ClusterEndpoints(Collections.nCopies(memberCount, "localhost"), FreePorts.clusterBlock(memberCount));
        this.clusterKey = newKey(keyFile());
        this.connection = AeronConnection.connect(null, endpoints);
    }

    /** More options for members that are started from now on. */
    TestCluster with(final String... more) {
        options.addAll(List.of(more));
        return this;
    }

    TestCluster startAll() {
        for (int i = 0; i < nodes.length; i++) {
            start(i);
        }
        awaitLeader();
        return this;
    }

    ClusterNode start(final int memberId) {
        nodes[memberId] = ClusterNode.launch(options(memberId));
        return nodes[memberId];
    }

    NodeOptions options(final int memberId) {
        return ClusterNode.parse(arguments(memberId));
    }

    String[] arguments(final int memberId) {
        final List<String> arguments = new ArrayList<>(List.of(
            "--member-id", "" + memberId, "--cluster-hosts", String.join(",", endpoints.hosts()),
            "--cluster-port-base", "" + endpoints.portBase(), "--data-dir", dataDir(memberId).toString(),
            "--aeron-dir", aeronDir(memberId), "--cluster-key-file", keyFile().toString(),
            "--durability", durability, "--leader-timeout", "2000",
            "--audit-interval", "" + AUDIT_INTERVAL));
        arguments.addAll(options);
        return arguments.toArray(String[]::new);
    }

    Path keyFile() {
        return folder.resolve("cluster-key");
    }

    PrincipalKey key(final String principal) {
        return clusterKey.principal(principal);
    }

    TestGateway gateway(final int gatewayId) {
        return new TestGateway(connection, endpoints, key("gw-" + gatewayId), gatewayId);
    }

    EventLog eventLog() {
        return new EventLog(connection, endpoints, key("md-1"));
    }

    static ClusterKey newKey(final Path file) {
        try {
            return ClusterKey.readOrCreate(file);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private String aeronDir(final int memberId) {
        return aeronDirs + "-member-" + memberId;
    }

    Path dataDir(final int memberId) {
        return folder.resolve("member-" + memberId);
    }

    void stop(final int memberId) {
        CloseHelper.close(nodes[memberId]);
        nodes[memberId] = null;
    }

    /** Runs a member in a process of its own, which can be killed. */
    Process startProcess(final int memberId) throws IOException {
        return startProcess(memberId, null);
    }

    /** Runs a member in its own process with {@code classes} first on the class path. */
    Process startProcess(final int memberId, final Path classes) throws IOException {
        final List<String> command = new ArrayList<>(List.of(
            ProcessHandle.current().info().command().orElseThrow(), "-Xmx256m",
            "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens", "java.base/java.util.zip=ALL-UNNAMED",
            "-cp", (classes == null ? "" : classes + File.pathSeparator) +
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
            ClusterNode.class.getName()));
        command.addAll(List.of(arguments(memberId)));
        return new ProcessBuilder(command)
            .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(output(memberId).toFile())).start();
    }

    /** Returns the file with a member's console output. */
    Path output(final int memberId) {
        return folder.resolve("member-" + memberId + ".out");
    }

    void stopAll() {
        for (int i = 0; i < nodes.length; i++) {
            stop(i);
        }
    }

    /** Every event that a member has recorded. */
    EventLog eventsOf(final int memberId) {
        return new EventLog(connection, new ClusterEndpoints(
            List.of("localhost"), endpoints.portBase() + ClusterEndpoints.PORTS_PER_MEMBER * memberId), key("md-1"));
    }

    /** Asserts that all members have recorded at least {@code count} events, with identical frames and positions. */
    void assertSameEvents(final int count) {
        final List<EventLog> logs = new ArrayList<>();
        try {
            int most = count;
            for (int i = 0; i < nodes.length; i++) {
                logs.add(eventsOf(i));
                logs.getLast().awaitCount(most);
                most = logs.getLast().frames.size();
            }
            for (final EventLog log : logs) {
                log.awaitCount(most);
                Assertions.assertTrue(log.isContiguous());
                Assertions.assertEquals(logs.getFirst().describe(), log.describe());
            }
        } finally {
            CloseHelper.closeAll(logs);
        }
    }

    /** Waits until all members reach the leader's commit position. A member that lags during a purge cannot catch up. */
    void awaitInStep() {
        final long position = node(awaitLeader()).commitPosition();
        await("all members in step", () -> {
            for (final ClusterNode node : nodes) {
                if (node != null && node.commitPosition() < position) {
                    return false;
                }
            }
            return true;
        });
    }

    /** Asserts that replaying the log reproduces the recordings of all members, running or stopped. */
    List<String> assertAudited() {
        final List<Path> folders = IntStream.range(0, nodes.length).mapToObj(this::dataDir).toList();
        final List<String> said = new ArrayList<>();
        Assertions.assertEquals(List.of(), ClusterAudit.run(folders, AUDIT_INTERVAL, false, said::add), said::toString);
        return said;
    }

    /** An entry in a member's archive catalog. */
    record Recording(long recordingId, long startPosition, String channel) {
    }

    /** Lists the recordings in a member's archive. */
    List<Recording> recordings(final int memberId) {
        final List<Recording> recordings = new ArrayList<>();
        try (AeronArchive archive = AeronArchive.connect(new AeronArchive.Context()
            .aeron(connection.aeron())
            .ownsAeronClient(false)
            .controlRequestChannel(endpoints.archiveControlChannel(memberId))
            .controlResponseChannel("aeron:udp?endpoint=localhost:0")
            .credentialsSupplier(new PrincipalCredentials(key("admin-1"))))) {
            archive.listRecordings(0, 1_000, (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp,
                startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId,
                strippedChannel, originalChannel, sourceIdentity) ->
                recordings.add(new Recording(recordingId, startPosition, originalChannel)));
        }
        return recordings;
    }

    /** The recording of a member's Raft log. */
    Recording logRecording(final int memberId) {
        return recordings(memberId).stream().filter(each -> !each.channel().contains("alias=snapshot") &&
            !each.channel().contains("bourse-events")).findFirst().orElseThrow();
    }

    ClusterNode node(final int memberId) {
        return nodes[memberId];
    }

    /** The member that leads, once all running members agree on one. */
    int awaitLeader() {
        final int[] leader = {-1};
        await("leader", () -> {
            leader[0] = -1;
            for (final ClusterNode node : nodes) {
                if (node != null && !node.isActive()) {
                    return false;
                }
                if (node != null && node.isLeader()) {
                    leader[0] = node.memberId();
                }
            }
            return leader[0] >= 0;
        });
        return leader[0];
    }

    public static void await(final String what, final BooleanSupplier condition) {
        await(what, Duration.ofSeconds(40), condition);
    }

    static void await(final String what, final Duration timeout, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadlineNs) {
                throw new AssertionError("waited in vain for " + what);
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Override
    public void close() {
        stopAll();
        connection.close();
        // Killed members leave their Aeron directories behind.
        for (int i = 0; i < nodes.length; i++) {
            IoUtil.delete(new File(aeronDir(i)), true);
        }
    }

    /** Whether the member that runs on a data folder, in any process, is the leader. */
    public static boolean isLeader(final Path dataDir) {
        return 0 == ClusterTool.isLeader(new PrintStream(OutputStream.nullOutputStream()), dataDir.resolve("cluster").toFile());
    }
}
