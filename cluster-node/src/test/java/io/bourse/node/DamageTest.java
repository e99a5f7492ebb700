package io.bourse.node;

import io.aeron.cluster.ConsensusModule;
import io.bourse.node.exit.MemberExit;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.RecordedFiles;
import io.bourse.wire.EventFrame;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests how a member handles corrupt files. */
@Timeout(180)
@Tag("members")
class DamageTest {
    private static final int LOG = ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT;
    private static final int EVENTS_PER_DEPOSIT = 3;
    private static final int EVENTS_OF_SETUP = 5;
    private static final int THIRD = 2;

    @TempDir
    Path folder;

    @Test
    @Tag("gate")
    void shouldRefuseAFlippedBitAndRepairATornTailAndComeBackEmpty() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 3); TestGateway gateway = cluster.gateway(1)) {
            cluster.start(0);
            cluster.start(1);
            Process third = cluster.startProcess(THIRD);
            try {
                setUp(gateway);
                deposit(gateway, 30);
                awaitEvents(cluster, gateway, 30);
                kill(third);
                // In an election the member may have ended its recording, and a torn frame in that is damage.
                RecordedFiles.reopen(cluster.dataDir(THIRD), LOG);
                RecordedFiles.tearTail(cluster.dataDir(THIRD), LOG);
                RecordedFiles.tearTail(cluster.dataDir(THIRD), EventFrame.STREAM_ID);
                third = cluster.startProcess(THIRD);
                deposit(gateway, 10);
                awaitEvents(cluster, gateway, 40);
                assertEquals(2, Files.readString(cluster.output(THIRD)).split("cut off an incomplete frame").length - 1);

                for (final int streamId : new int[]{LOG, EventFrame.STREAM_ID}) {
                    kill(third);
                    RecordedFiles.flipBit(cluster.dataDir(THIRD), streamId, 30);
                    third = cluster.startProcess(THIRD);
                    assertTrue(third.waitFor(20, TimeUnit.SECONDS));
                    assertEquals(MemberExit.DAMAGED.code(), third.exitValue());
                    final String said = Files.readString(cluster.output(THIRD));
                    assertTrue(said.contains("cluster-node: archive ") && said.contains("./bourse cluster replace N"), said);
                    Files.move(cluster.dataDir(THIRD), folder.resolve("aside-" + streamId));
                    third = cluster.startProcess(THIRD);
                    deposit(gateway, 5);
                    awaitEvents(cluster, gateway, streamId == LOG ? 45 : 50);
                }
            } catch (final AssertionError failure) {
                throw new AssertionError(failure.getMessage() + "\n" + Files.readString(cluster.output(THIRD)), failure);
            } finally {
                kill(third);
            }
        }
    }

    /** A clean shutdown leaves no torn tail, so any invalid frame is corruption. */
    @Test
    void shouldLookAtEverythingAlsoAfterAnOrderlyStop() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 1); TestGateway gateway = cluster.gateway(1)) {
            cluster.startAll();
            setUp(gateway);
            deposit(gateway, 10);
            assertTrue(cluster.node(0).snapshot());
            TestCluster.await("snapshot", () -> cluster.node(0).snapshotCount() == 1);
            cluster.stop(0);
            // Corrupt a frame before the snapshot, which recovery would not read.
            final long flipped = RecordedFiles.flipBit(cluster.dataDir(0), LOG, 4);
            assertEquals(MemberExit.DAMAGED, assertThrows(NodeException.class, () -> cluster.start(0)).exit());
            RecordedFiles.flipBitAt(cluster.dataDir(0), LOG, flipped);
            cluster.startAll();
            cluster.stop(0);
            RecordedFiles.tearTail(cluster.dataDir(0), LOG);
            assertEquals(MemberExit.DAMAGED, assertThrows(NodeException.class, () -> cluster.start(0)).exit());
        }
    }

    @Test
    void shouldSayWhyAFileCannotBeOpened() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 1).startAll()) {
            cluster.stop(0);
            final Path markFile = cluster.dataDir(0).resolve("archive/archive-mark.dat");
            Files.delete(markFile);
            Files.createDirectory(markFile);
            final String message = assertThrows(NodeException.class, () -> cluster.start(0)).getMessage();
            assertTrue(message.contains("Is a directory"), message);
        }
    }

    @Test
    void shouldNameAFullDiskThatOnlyTheCauseKnows() {
        assertEquals("java.io.UncheckedIOException: failed to create new mark file: No space left on device", ClusterNode.reason(
            new UncheckedIOException("failed to create new mark file", new IOException("No space left on device"))));
    }

    /** The member that replicates the corrupt data also sees the error, but must keep running. */
    @Test
    void shouldStopAMemberWhoseDamageAppearsWhileItRuns() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 3); TestGateway gateway = cluster.gateway(1)) {
            cluster.startAll();
            setUp(gateway);
            deposit(gateway, 20);
            final int leader = cluster.awaitLeader();
            final int wiped = (leader + 1) % 3;
            cluster.stop(wiped);
            IoUtil.delete(cluster.dataDir(wiped).toFile(), false);
            RecordedFiles.flipBit(cluster.dataDir(leader), LOG, 10);
            cluster.start(wiped);
            final NodeException damage = assertInstanceOf(NodeException.class, cluster.node(leader).awaitEnd());
            assertEquals(MemberExit.DAMAGED, damage.exit());
            cluster.stop(leader);
            deposit(gateway, 10);
            cluster.awaitLeader();
            assertTrue(cluster.node(wiped).isRunning());
            try (EventLog log = cluster.eventsOf(wiped)) {
                log.awaitCount(EVENTS_OF_SETUP + 30 * EVENTS_PER_DEPOSIT + gateway.logonCount - 1);
            }
            assertEquals(MemberExit.DAMAGED, assertThrows(NodeException.class, () -> cluster.start(leader)).exit());
        }
    }

    private static void awaitEvents(final TestCluster cluster, final TestGateway gateway, final int deposits) {
        cluster.assertSameEvents(EVENTS_OF_SETUP + deposits * EVENTS_PER_DEPOSIT + gateway.logonCount - 1);
    }

    private static void setUp(final TestGateway gateway) {
        gateway.connectAndLogon();
        gateway.defineAsset(65, 6);
        gateway.createAccount(1);
    }

    private static void deposit(final TestGateway gateway, final int count) {
        for (int i = 0; i < count; i++) {
            gateway.depositSurely(1, 1_000 + i);
        }
    }

    private static void kill(final Process process) throws InterruptedException {
        process.destroyForcibly();
        assertTrue(process.waitFor(20, TimeUnit.SECONDS));
    }
}
