package io.bourse.node;

import io.aeron.cluster.RecordingLog;
import io.bourse.node.exit.MemberExit;
import io.bourse.node.recording.KeptSnapshots;
import io.bourse.node.snapshot.SnapshotProgress;
import io.bourse.node.snapshot.SnapshotWriter;
import io.bourse.schema.Side;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import static io.bourse.testing.Signals.signal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Real members whose snapshots are written by real writer processes, which fail or are interrupted at each step. */
@Timeout(300)
@Tag("members")
class BackgroundSnapshotTest {
    private static final String BACKGROUND = "--background-snapshots-from=0";
    private static final String[] PURGING = {
        BACKGROUND, "--snapshot-log-length=0", "--segment-length=4", "--log-history=0", "--housekeeping-interval=1"};

    @TempDir
    Path folder;

    @Test
    void shouldWriteTheSameBytesAsAMemberThatPausesAndStartFromThem() {
        try (TestCluster cluster = new TestCluster(folder, 3, "power"); TestGateway gateway = cluster.gateway(1)) {
            cluster.start(0);
            cluster.with(BACKGROUND).start(1);
            cluster.start(2);
            final TestTrader trader = setUp(gateway);
            for (int round = 0; round < 2; round++) {
                trader.limit(TestTrader.SELLER, Side.SELL, 100 + round, 0);
                final long position = request(cluster.node(cluster.awaitLeader()));
                gateway.depositSurely(1, 1);
                IntStream.range(0, 3).forEach(member -> awaitComplete(gateway, cluster.node(member), position));
            }
            final long hash = gateway.stateHash();
            cluster.stopAll();
            assertEquals(4, cluster.assertAudited().stream().filter(line -> line.matches("snapshots .* are equal.*")).count());
            cluster.start(1);
            cluster.start(2);
            cluster.awaitLeader();
            assertEquals(0, cluster.node(1).snapshotCount(), "it has replayed no request for a snapshot");
            gateway.session();
            assertEquals(hash, gateway.stateHash());
        }
    }

    @Test
    void shouldTradeAndKeepTheLogUntilASlowSnapshotIsComplete() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 1).with(PURGING).startAll();
            TestGateway gateway = cluster.gateway(1)) {
            final ClusterNode member = cluster.node(0);
            setUp(gateway);
            fillSegment(gateway);
            final long first = request(member);
            awaitComplete(gateway, member, first);

            request(member);
            final ProcessHandle writer = awaitWriter();
            signal("STOP", writer);
            final long stoppedMs = System.currentTimeMillis();
            request(member);
            final long newest = request(member);
            TestCluster.await("three rounds of housekeeping", () -> {
                gateway.depositSurely(1, 1);
                return System.currentTimeMillis() - stoppedMs > 3_000;
            });
            assertEquals(first, KeptSnapshots.read(cluster.dataDir(0).resolve("cluster")).newestPosition());
            assertEquals(0, cluster.logRecording(0).startPosition());
            assertTrue(member.snapshotProgress().dueMs(System.currentTimeMillis()) >= 3_000);

            signal("CONT", writer);
            awaitComplete(gateway, member, newest);
            assertEquals(new SnapshotProgress(newest, SnapshotProgress.NONE, SnapshotProgress.NONE), member.snapshotProgress());
            gateway.awaitWithKeepAlives("the purge of all but two snapshots",
                () -> cluster.logRecording(0).startPosition() > 0 && snapshotRecordingCount(cluster) == 4);
            assertRestarts(cluster, gateway);
        }
    }

    /** A crash can leave either entry of a placeholder in the recording log, or both. */
    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "0 -1"})
    void shouldStartFromThePreviousSnapshotAndWriteTheInterruptedOneAgain(final String listedServiceIds) throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 1).with(BACKGROUND).startAll();
            TestGateway gateway = cluster.gateway(1)) {
            setUp(gateway);
            awaitComplete(gateway, cluster.node(0), request(cluster.node(0)));
            gateway.depositSurely(1, 1);
            final long position = request(cluster.node(0));
            final ProcessHandle writer = awaitWriter();
            signal("STOP", writer);
            cluster.stop(0);
            TestCluster.await("the end of the writer", () -> !writer.isAlive());
            try (RecordingLog log = new RecordingLog(cluster.dataDir(0).resolve("cluster").toFile(), false)) {
                final List<RecordingLog.Entry> withdrawn = log.entries().stream().filter(entry -> !entry.isValid).toList();
                assertEquals(2, withdrawn.size());
                withdrawn.stream().filter(it -> List.of(listedServiceIds.split(" ")).contains("" + it.serviceId))
                    .forEach(it -> log.appendSnapshot(
                        it.recordingId, it.leadershipTermId, it.termBaseLogPosition, it.logPosition, it.timestamp, it.serviceId));
            }

            cluster.start(0);
            gateway.connectAndLogon();
            awaitComplete(gateway, cluster.node(0), position);
            assertRestarts(cluster, gateway);
        }
    }

    @Test
    void shouldPauseForOneSnapshotIfItsWriterIsKilledAgainAndAgain() {
        try (TestCluster cluster = new TestCluster(folder, 1).with(BACKGROUND).startAll();
            TestGateway gateway = cluster.gateway(1)) {
            final ClusterNode member = cluster.node(0);
            setUp(gateway);
            request(member);
            gateway.awaitWithKeepAlives("the member to give up", () -> {
                writer().ifPresent(ProcessHandle::destroyForcibly);
                return member.snapshotProgress().pendingPosition() == SnapshotProgress.NONE;
            });
            assertEquals(SnapshotProgress.NONE, member.snapshotProgress().completePosition());
            assertNotEquals(SnapshotProgress.NONE, member.snapshotProgress().dueSinceMs());

            final long direct = request(member);
            assertEquals(new SnapshotProgress(direct, SnapshotProgress.NONE, SnapshotProgress.NONE), member.snapshotProgress());
            final long next = request(member);
            assertEquals(next, member.snapshotProgress().pendingPosition());
            awaitComplete(gateway, member, next);
            assertRestarts(cluster, gateway);
        }
    }

    /** Only the live state is wrong, as after a flipped bit. Events and snapshots, which come from the log, are right. */
    @Test
    void shouldStopAMemberWhoseLiveStateDiffers() throws Exception {
        final Path bent = PatchedClasses.compile(folder, "io/bourse/engine/Transfers.java", "asset.depositsTotal += amount;",
            "asset.depositsTotal += amount + (Thread.currentThread().getName().equals(\"main\") ? 0 : 1);");
        try (TestCluster cluster = new TestCluster(folder, 3).with(BACKGROUND); TestGateway gateway = cluster.gateway(1)) {
            cluster.start(0);
            cluster.start(1);
            setUp(gateway);
            final Process third = cluster.startProcess(2, bent);
            try {
                request(cluster.node(cluster.awaitLeader()));
                gateway.awaitWithKeepAlives("the end of the member", () -> !third.isAlive());
                final String output = Files.readString(cluster.output(2));
                assertEquals(MemberExit.DIVERGED.code(), third.exitValue(), output);
                assertTrue(output.contains("samples of the state at log position="), output);
                gateway.depositSurely(1, 1);
            } finally {
                third.destroyForcibly().waitFor();
            }
        }
    }

    /** Returns the log position of the snapshot, which may still be pending. */
    static long request(final ClusterNode leader) {
        final long before = newestPosition(leader);
        TestCluster.await("the request of a snapshot", leader::snapshot);
        TestCluster.await("its position", () -> newestPosition(leader) > before);
        return newestPosition(leader);
    }

    static void awaitComplete(final TestGateway gateway, final ClusterNode member, final long position) {
        gateway.awaitWithKeepAlives("the snapshot at " + position,
            () -> member.snapshotProgress().completePosition() == position);
    }

    static long snapshotRecordingCount(final TestCluster cluster) {
        return cluster.recordings(0).stream().filter(each -> each.channel().contains("alias=snapshot")).count();
    }

    private static long newestPosition(final ClusterNode member) {
        final SnapshotProgress progress = member.snapshotProgress();
        return Math.max(progress.completePosition(), progress.pendingPosition());
    }

    private static TestTrader setUp(final TestGateway gateway) {
        gateway.connectAndLogon();
        final TestTrader trader = new TestTrader(gateway);
        trader.setUp();
        return trader;
    }

    private static void fillSegment(final TestGateway gateway) {
        final UnsafeBuffer garbage = new UnsafeBuffer(new byte[1_024]);
        for (int i = 0; i < 4_200; i++) {
            gateway.offer(garbage, garbage.capacity());
        }
        gateway.depositSurely(1, 1);
    }

    private static void assertRestarts(final TestCluster cluster, final TestGateway gateway) {
        final long hash = gateway.stateHash();
        cluster.stop(0);
        cluster.assertAudited();
        cluster.startAll();
        gateway.session();
        assertEquals(hash, gateway.stateHash());
    }

    private Optional<ProcessHandle> writer() {
        return ProcessHandle.current().children().filter(child -> child.info().commandLine()
            .filter(line -> line.contains(SnapshotWriter.class.getName() + " " + folder)).isPresent()).findFirst();
    }

    private ProcessHandle awaitWriter() {
        final AtomicReference<ProcessHandle> found = new AtomicReference<>();
        TestCluster.await("a writer", () -> {
            writer().ifPresent(found::set);
            return found.get() != null;
        });
        return found.get();
    }
}
