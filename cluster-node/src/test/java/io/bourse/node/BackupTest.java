package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.KeptSnapshots;
import io.bourse.node.recording.RecordingCut;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks that a backup can replace a member's data folder. */
@Timeout(240)
@Tag("members")
class BackupTest {
    private static final String[] SMALL = {
        "--snapshot-log-length", "2", "--segment-length", "4", "--log-history", "0", "--housekeeping-interval", "1"};
    private static final int EVENTS_OF_SETUP = 5;
    private static final int EVENTS_PER_DEPOSIT = 3;
    private static final int GARBAGE_LENGTH = 1_024;
    /** The older of the two kept snapshots then lies in the second segment. */
    private static final int ROUNDS_TO_PURGE = 4;
    /** Aeron asks the members in a random order, so a single backup may miss the leader by chance. */
    private static final int BACKUPS_TO_MEET_LEADER = 6;

    @TempDir
    Path folder;

    /** The log is purged, so the member cannot replicate it from the others. */
    @ParameterizedTest
    @ValueSource(strings = {"0", "20000"})
    void shouldReplaceAMemberThatIsLostAfterThePurge(final String from) throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 3).with(SMALL).with("--background-snapshots-from", from).startAll();
            TestGateway gateway = cluster.gateway(1)) {
            final int deposits = purgedCluster(cluster, gateway);
            final int lost = (cluster.awaitLeader() + 1) % 3;
            cluster.stop(lost);
            IoUtil.delete(cluster.dataDir(lost).toFile(), false);
            gateway.depositSurely(1, 1);

            backUpOnce(cluster);
            gateway.depositSurely(1, 1);
            BackupNode.restore(backup(), cluster.dataDir(lost));
            cluster.start(lost);
            TestCluster.await("the member to take part", () -> cluster.node(lost).isActive());
            gateway.depositSurely(1, 1);
            cluster.assertSameEvents(EVENTS_OF_SETUP + (deposits + 3) * EVENTS_PER_DEPOSIT + relogons(gateway));

            // Stop the leader, so that the new member is needed for a majority.
            cluster.stop(cluster.awaitLeader());
            gateway.depositSurely(1, 1);
            cluster.stopAll();
            cluster.assertAudited();
        }
    }

    @Test
    void shouldSeedANewClusterFromWhichConsumersGoOn() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 3).with(SMALL).startAll();
            TestGateway gateway = cluster.gateway(1);
            EventLog log = cluster.eventLog()) {
            final int deposits = purgedCluster(cluster, gateway);
            log.awaitCount(EVENTS_OF_SETUP + deposits * EVENTS_PER_DEPOSIT);
            // The backup keeps replicating after its own restart and after its source member stops.
            try (BackupNode backup = launch(cluster)) {
                TestCluster.await("a complete copy", backup::isComplete);
                gateway.depositSurely(1, 1);
                cluster.stop(cluster.awaitLeader());
                gateway.depositSurely(1, 1);
            }
            for (int member = 0; member < 3; member++) {
                if (cluster.node(member) == null) {
                    cluster.start(member);
                }
            }
            cluster.awaitLeader();
            gateway.depositSurely(1, 1);
            final long hash = gateway.stateHash();
            final int count = EVENTS_OF_SETUP + (deposits + 3) * EVENTS_PER_DEPOSIT + relogons(gateway);
            backUpOnce(cluster);

            cluster.stopAll();
            for (int member = 0; member < 3; member++) {
                IoUtil.delete(cluster.dataDir(member).toFile(), false);
                BackupNode.restore(backup(), cluster.dataDir(member));
            }
            cluster.startAll();
            gateway.session();
            assertEquals(hash, gateway.stateHash());
            log.reopen();
            gateway.connectAndLogon();
            gateway.depositSurely(1, 1);
            log.awaitCount(count + EVENTS_PER_DEPOSIT);
            assertTrue(log.isContiguous());
            cluster.assertSameEvents(log.frames.size());
        }
    }

    @Test
    void shouldGoBackToATimeBetweenElectionsAndSnapshots() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 3).with(SMALL).startAll();
            TestGateway gateway = cluster.gateway(1)) {
            purgedCluster(cluster, gateway);
            backUpOnce(cluster);
            changeLeader(cluster, gateway);
            final long hash = gateway.stateHash();
            final Instant until = Instant.now();
            changeLeader(cluster, gateway);
            final long keptFrom = keptFrom(cluster);
            for (int i = 0; i < 2_000; i++) {
                gateway.offer(new UnsafeBuffer(new byte[GARBAGE_LENGTH]), GARBAGE_LENGTH);
            }
            TestCluster.await("a later snapshot", () -> keptFrom(cluster) > keptFrom);
            backUpOnce(cluster);
            cluster.stopAll();

            assertThrows(NodeException.class, () -> RecordingCut.atTime(backup(), until.minusSeconds(3_600), 0));
            RecordingCut.atTime(backup(), until, 0);
            for (int member = 0; member < 3; member++) {
                IoUtil.delete(cluster.dataDir(member).toFile(), false);
                BackupNode.restore(backup(), cluster.dataDir(member));
            }
            cluster.startAll();

            gateway.session();
            assertEquals(hash, gateway.stateHash());
            try (TestGateway other = cluster.gateway(2)) {
                other.connectAndLogon();
                changeLeader(cluster, other);
            }
            cluster.stopAll();
            cluster.assertAudited();
        }
    }

    /** Queries and rejected messages lengthen the log and cause no events. */
    @Test
    void shouldNotBeCompleteBeforeItHasTheWholeLog() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 1).startAll();
            TestGateway gateway = cluster.gateway(1)) {
            gateway.connectAndLogon();
            backUpOnce(cluster);
            for (int i = 0; i < 200_000; i++) {
                gateway.offer(new UnsafeBuffer(new byte[GARBAGE_LENGTH]), GARBAGE_LENGTH);
            }
            gateway.stateHash();
            final long committed = cluster.node(0).commitPosition();

            try (BackupNode backup = launch(cluster, "--once")) {
                assertNull(backup.awaitEnd());
                assertTrue(backup.logPosition() >= committed, () -> backup.logPosition() + " of " + committed);
            }
        }
    }

    @Test
    void shouldReadNothingFromTheLeader() {
        try (TestCluster cluster = new TestCluster(folder, 3).startAll();
            TestGateway gateway = cluster.gateway(1)) {
            gateway.connectAndLogon();
            gateway.defineAsset(65, 6);
            cluster.awaitInStep();
            final ClusterNode leader = cluster.node(cluster.awaitLeader());
            final long replayedLength = replayedLength(leader);

            for (int i = 0; i < BACKUPS_TO_MEET_LEADER; i++) {
                backUpOnce(cluster);
                IoUtil.delete(backup().toFile(), false);
            }

            assertEquals(replayedLength, replayedLength(leader));
        }
    }

    /** The backup looks for the followers at another address of the loopback network. */
    @Test
    void shouldFollowTheLeaderIfNoFollowerCanBeReached() {
        try (TestCluster cluster = new TestCluster(folder, 3).startAll();
            TestGateway gateway = cluster.gateway(1)) {
            gateway.connectAndLogon();
            gateway.defineAsset(65, 6);
            final ClusterNode leader = cluster.node(cluster.awaitLeader());
            final long committed = leader.commitPosition();
            final long replayedLength = replayedLength(leader);
            final List<String> hosts =
                IntStream.range(0, 3).mapToObj(id -> id == leader.memberId() ? "localhost" : "127.0.0.2").toList();

            try (BackupNode backup = launch(cluster, hosts)) {
                TestCluster.await("the log and events", () -> backup.logPosition() >= committed && backup.eventPosition() > 0);
            }

            assertTrue(replayedLength(leader) > replayedLength);
        }
    }

    private static long replayedLength(final ClusterNode member) {
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(member.aeronDirectoryName()))) {
            final CountersReader counters = aeron.countersReader();
            return IntStream.rangeClosed(0, counters.maxCounterId())
                .filter(id -> counters.getCounterTypeId(id) == AeronCounters.ARCHIVE_REPLAYER_TOTAL_READ_BYTES_TYPE_ID)
                .mapToLong(counters::getCounterValue).sum();
        }
    }

    private static long keptFrom(final TestCluster cluster) {
        return assertDoesNotThrow(() -> KeptSnapshots.read(cluster.dataDir(0).resolve("cluster"))).keptFrom();
    }

    private static void changeLeader(final TestCluster cluster, final TestGateway gateway) {
        final int leader = cluster.awaitLeader();
        cluster.stop(leader);
        gateway.depositSurely(1, 1);
        cluster.start(leader);
        TestCluster.await("the member to take part", () -> cluster.node(leader).isActive());
    }

    @Test
    void shouldRefuseAFolderInUseAForeignKeyAndWrongOptions() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 1).startAll()) {
            try (BackupNode backup = launch(cluster)) {
                assertThrows(NodeException.class, () -> launch(cluster));
                assertTrue(backup.logPosition() >= -1);
            }
            assertThrows(NodeException.class, () -> BackupNode.restore(folder, cluster.dataDir(1)));
            cluster.key("gw-1").write(folder.resolve("wrong-key"));
            assertThrows(IllegalArgumentException.class, () -> BackupNode.launch(BackupNode.parse(
                "--principal-key-file", folder.resolve("wrong-key").toString(), "--data-dir", backup().toString())));
            assertThrows(IllegalArgumentException.class, () -> BackupNode.launch(BackupNode.parse(
                "--principal-key-file", folder.resolve("wrong-key").toString(), "--data-dir", backup().toString(),
                "--query-interval", "0")));
        }
    }

    /**
     * Returns the number of deposits made. Each round waits for its snapshot, because a member skips snapshots while its
     * writer is busy. It would then rightly keep the first snapshot, and the first segment with it.
     */
    private int purgedCluster(final TestCluster cluster, final TestGateway gateway) {
        gateway.connectAndLogon();
        gateway.defineAsset(65, 6);
        gateway.createAccount(1);
        for (int round = 0; round < ROUNDS_TO_PURGE; round++) {
            final long begin = cluster.node(cluster.awaitLeader()).commitPosition();
            final UnsafeBuffer garbage = new UnsafeBuffer(new byte[GARBAGE_LENGTH]);
            for (int i = 0; i < 2_000; i++) {
                gateway.offer(garbage, GARBAGE_LENGTH);
            }
            gateway.depositSurely(1, 1);
            gateway.awaitWithKeepAlives("a new snapshot of every member", () -> IntStream.range(0, 3)
                .allMatch(member -> cluster.node(member).snapshotProgress().completePosition() > begin));
        }
        cluster.awaitInStep();
        gateway.awaitWithKeepAlives("the log to be purged", () -> isPurged(cluster));
        return ROUNDS_TO_PURGE;
    }

    private boolean isPurged(final TestCluster cluster) {
        for (int member = 0; member < 3; member++) {
            if (cluster.logRecording(member).startPosition() == 0) {
                return false;
            }
        }
        return true;
    }

    private void backUpOnce(final TestCluster cluster) {
        try (BackupNode backup = launch(cluster, "--once")) {
            assertNull(backup.awaitEnd());
            assertTrue(backup.isComplete());
        }
    }

    private BackupNode launch(final TestCluster cluster, final String... more) {
        return launch(cluster, cluster.endpoints.hosts(), more);
    }

    private BackupNode launch(final TestCluster cluster, final List<String> hosts, final String... more) {
        try {
            cluster.key("admin-1").write(folder.resolve("admin-key"));
        } catch (final IOException failure) {
            throw new java.io.UncheckedIOException(failure);
        }
        final String[] arguments = Stream.concat(Stream.of(
            "--cluster-hosts", String.join(",", hosts), "--cluster-port-base",
            "" + cluster.endpoints.portBase(), "--principal-key-file", folder.resolve("admin-key").toString(),
            "--data-dir", backup().toString()), Stream.of(more)).toArray(String[]::new);
        return BackupNode.launch(BackupNode.parse(arguments));
    }

    private Path backup() {
        return folder.resolve("backup");
    }

    private static int relogons(final TestGateway gateway) {
        return gateway.logonCount - 1;
    }
}
