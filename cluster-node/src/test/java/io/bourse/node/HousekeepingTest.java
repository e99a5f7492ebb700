package io.bourse.node;

import io.aeron.cluster.ConsensusModule;
import io.bourse.client.ConsumerSession;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.EventStreamReader;
import io.bourse.client.EventsRemovedException;
import io.bourse.node.exit.MemberExit;
import io.bourse.node.exit.NodeException;
import io.bourse.node.recording.KeptHistory;
import io.bourse.node.recording.RecordedFiles;
import io.bourse.node.recording.RestoreMark;
import io.bourse.schema.DepositAppliedDecoder;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.ResultCode;
import io.bourse.schema.Side;
import io.bourse.wire.EventFrame;
import io.bourse.wire.EventPacketReader;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks that a member's disk usage stays bounded and that no data is purged while it is needed. */
@Timeout(180)
@Tag("members")
class HousekeepingTest {
    private static final long MEGABYTE = 1024 * 1024;
    private static final String[] SMALL = {
        "--snapshot-log-length", "2", "--segment-length", "4", "--log-history", "0", "--event-history", "0",
        "--housekeeping-interval", "1"};
    private static final int GARBAGE_LENGTH = 1_024;

    @TempDir
    Path folder;

    @Test
    @Tag("gate")
    void shouldTakeSnapshotsAsTheLogGrowsAndKeepTwoAndTheLogBehindThem() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 3).with(SMALL).startAll();
            TestGateway gateway = cluster.gateway(1)) {
            setUp(gateway);
            // Write about 30 MB of log, all of which would remain without housekeeping.
            for (int i = 0; i < 15; i++) {
                grow(gateway, 2 * MEGABYTE);
                gateway.depositSurely(1, 1);
                cluster.awaitInStep();
            }
            // The log grew faster than snapshots were taken. Further snapshots shorten the part that must be retained.
            for (int i = 0; i < 3; i++) {
                final long before = cluster.node(0).snapshotCount();
                grow(gateway, 2 * MEGABYTE + MEGABYTE / 2);
                TestCluster.await("a snapshot", () -> cluster.node(0).snapshotCount() > before);
                cluster.awaitInStep();
            }
            for (int member = 0; member < 3; member++) {
                final int id = member;
                TestCluster.await("member " + id + " to keep two snapshots", () -> snapshotRecordings(cluster, id) == 4);
                TestCluster.await("member " + id + " to remove log", () -> logLength(cluster, id) <= 12 * MEGABYTE);
                assertTrue(cluster.node(id).snapshotCount() >= 4, () -> "snapshots " + cluster.node(id).snapshotCount());
                assertEquals(2, validSnapshots(cluster, id));
            }
            final long hash = gateway.stateHash();

            // The log that a stopped member needs is kept, regardless of the retention setting.
            final int down = (cluster.awaitLeader() + 1) % 3;
            final int other = 3 - down - cluster.awaitLeader();
            cluster.stop(down);
            for (int i = 0; i < 5; i++) {
                final long before = cluster.node(other).snapshotCount();
                grow(gateway, 3 * MEGABYTE);
                TestCluster.await("a snapshot", () -> cluster.node(other).snapshotCount() > before);
            }
            cluster.start(down);
            TestCluster.await("the member that was down", () -> cluster.node(down).isActive());
            TestCluster.await("the log to go", () -> logLength(cluster, other) <= 12 * MEGABYTE);

            // The retained data is sufficient to restart one member or all of them.
            final int follower = (cluster.awaitLeader() + 1) % 3;
            cluster.assertAudited();
            // Write events after the snapshot. Only those can be regenerated if a kill truncates the recording.
            gateway.depositSurely(1, 1);
            cluster.assertSameEvents((int) eventCount(cluster));
            cluster.stop(follower);
            gateway.depositSurely(1, 1);
            for (final int streamId : new int[]{ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT, EventFrame.STREAM_ID}) {
                RecordedFiles.reopen(cluster.dataDir(follower), streamId);
                RecordedFiles.tearTail(cluster.dataDir(follower), streamId);
            }
            cluster.start(follower);
            cluster.awaitLeader();
            cluster.stopAll();
            cluster.startAll();
            gateway.connectAndLogon();
            gateway.depositSurely(1, 1);
            assertFalse(hash == gateway.stateHash());
            cluster.assertSameEvents((int) eventCount(cluster));
            cluster.assertAudited();
            cluster.stop(follower);
            RecordedFiles.flipBit(cluster.dataDir(follower), ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT, 10);
            assertEquals(MemberExit.DAMAGED, assertThrows(NodeException.class, () -> cluster.start(follower)).exit());
        }
    }

    @Test
    void shouldEndAMemberThatLacksLogThatNobodyHasAnyMore() {
        try (TestCluster cluster = new TestCluster(folder, 3).with(SMALL).with("--log-history-max", "4").startAll();
            TestGateway gateway = cluster.gateway(1)) {
            setUp(gateway);
            final int down = (cluster.awaitLeader() + 1) % 3;
            cluster.stop(down);
            for (int member = 0; member < 3; member++) {
                final int id = member;
                while (id != down && logStart(cluster, id) == 0) {
                    final long before = cluster.node(id).snapshotCount();
                    grow(gateway, 3 * MEGABYTE);
                    TestCluster.await("a snapshot", () -> cluster.node(id).snapshotCount() > before);
                }
            }
            final NodeException reason = (NodeException) cluster.start(down).awaitEnd();
            assertEquals(MemberExit.LEFT_BEHIND, reason.exit());
            assertTrue(reason.getMessage().contains("./bourse cluster replace " + down), reason.getMessage());
            gateway.depositSurely(1, 1);
        }
    }

    @Test
    void shouldCompareHistoriesWhoseFirstLogIsGone() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 1).with(SMALL).startAll(); TestGateway gateway = cluster.gateway(1)) {
            setUp(gateway);
            while (logStart(cluster, 0) == 0) {
                final long before = cluster.node(0).snapshotCount();
                gateway.depositSurely(1, 1);
                grow(gateway, 3 * MEGABYTE);
                TestCluster.await("a snapshot", () -> cluster.node(0).snapshotCount() > before);
            }
            cluster.stop(0);
            BackupNode.copyStopped(cluster.dataDir(0), folder.resolve("outdated"));
            cluster.start(0);
            gateway.connectAndLogon();
            gateway.depositSurely(1, 77);
            cluster.stop(0);
            final List<Path> members = List.of(folder.resolve("outdated"), cluster.dataDir(0), cluster.dataDir(0));

            assertEquals(List.of(77L), depositsGivenUp(members, 0));
            assertEquals(List.of(), depositsGivenUp(members, 1));
        }
    }

    @Test
    void shouldFallBackOnTheOlderSnapshot() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 1).with(SMALL).startAll();
            TestGateway gateway = cluster.gateway(1)) {
            setUp(gateway);
            for (int i = 0; i < 8; i++) {
                grow(gateway, 2 * MEGABYTE);
                gateway.depositSurely(1, 1);
            }
            TestCluster.await("two snapshots", () -> snapshotRecordings(cluster, 0) == 4);
            final long hash = gateway.stateHash();
            cluster.stop(0);
            try (io.aeron.cluster.RecordingLog log =
                new io.aeron.cluster.RecordingLog(cluster.dataDir(0).resolve("cluster").toFile(), false)) {
                assertTrue(log.invalidateLatestSnapshot());
            }
            cluster.startAll();
            gateway.session();
            assertEquals(hash, gateway.stateHash());
        }
    }

    @Test
    void shouldRemoveEventsThatBothKindsOfConsumersHaveConfirmed() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 1).with(SMALL).startAll();
            TestGateway gateway = cluster.gateway(1);
            EventLog away = cluster.eventLog();
            ConsumerSession marketData = session(cluster, "md-1");
            ConsumerSession persistence = session(cluster, "persist-1")) {
            setUp(gateway);
            away.awaitCount(2);
            final EventCheckpoint early = away.checkpoint;
            deposits(gateway, 61_600);
            away.awaitCount(184_808);
            final long confirmed = away.checkpoint.nextPosition();
            assertTrue(confirmed > 8 * MEGABYTE, () -> "position " + confirmed);

            marketData.confirm(confirmed);
            pollFor(4, marketData);
            assertEquals(0, eventStart(cluster), "persistence has not confirmed");

            persistence.confirm(5 * MEGABYTE);
            TestCluster.await("a segment to go", () -> marketData.poll() + persistence.poll() >= 0 &&
                eventStart(cluster) == 4 * MEGABYTE);
            persistence.confirm(confirmed);
            TestCluster.await("all segments but the last to go", () -> marketData.poll() + persistence.poll() >= 0 &&
                eventStart(cluster) == confirmed / (4 * MEGABYTE) * 4 * MEGABYTE);

            // A consumer that kept up resumes. One that fell behind gets an error.
            away.reopen();
            gateway.depositSurely(1, 7);
            away.awaitCount(184_808 + 3);
            final EventStreamReader late = EventStreamReader.impatient(
                cluster.connection.aeron(), cluster.endpoints, cluster.key("md-2"), early, (buffer, offset, length, at) -> { });
            final String sentence = assertThrows(EventsRemovedException.class,
                () -> TestCluster.await("a refusal", () -> late.poll(10) < 0)).getMessage();
            assertTrue(sentence.contains("the members have removed the events after") &&
                sentence.contains("its history begins at position="), sentence);

            // The member restarts from the retained data.
            final long hash = gateway.stateHash();
            cluster.stop(0);
            cluster.startAll();
            gateway.session();
            assertEquals(hash, gateway.stateHash());
            cluster.assertAudited();
        }
    }

    /** The restored stores are older than the confirmations that the log holds. */
    @Test
    void shouldKeepAllEventsAfterARestoreUntilTheConsumersConfirmAgain() throws IOException {
        final Path backup = folder.resolve("backup");
        final Path key = folder.resolve("admin-key");
        final long confirmed;
        try (TestCluster cluster = new TestCluster(folder, 1).with("--segment-length", "4").startAll();
            TestGateway gateway = cluster.gateway(1);
            EventLog log = cluster.eventLog();
            ConsumerSession marketData = session(cluster, "md-1");
            ConsumerSession persistence = session(cluster, "persist-1")) {
            setUp(gateway);
            deposits(gateway, 28_000);
            log.awaitCount(84_008);
            confirmed = log.checkpoint.nextPosition();
            TestCluster.await("a snapshot", () -> cluster.node(0).snapshot());
            TestCluster.await("the snapshot", () -> cluster.node(0).snapshotCount() == 1);
            marketData.confirm(confirmed);
            persistence.confirm(confirmed);
            pollFor(4, marketData, persistence);
            cluster.key("admin-1").write(key);
            try (BackupNode node = BackupNode.launch(BackupNode.parse("--cluster-hosts", cluster.endpoints.hosts().getFirst(),
                "--cluster-port-base", "" + cluster.endpoints.portBase(), "--principal-key-file", key.toString(), "--data-dir",
                backup.toString(), "--once"))) {
                assertNull(node.awaitEnd());
            }
        }
        try (TestCluster restored = new TestCluster(Files.createDirectory(folder.resolve("restored")), 1).with(SMALL)) {
            BackupNode.restore(backup, restored.dataDir(0));
            RestoreMark.append(restored.dataDir(0), Instant.now());
            restored.startAll();
            try (ConsumerSession marketData = session(restored, "md-1");
                ConsumerSession persistence = session(restored, "persist-1")) {
                pollFor(4, marketData, persistence);
                assertEquals(0, eventStart(restored));
                marketData.confirm(confirmed);
                persistence.confirm(confirmed);
                TestCluster.await("events to go", () -> marketData.poll() + persistence.poll() >= 0 && eventStart(restored) > 0);
            }
        }
    }

    private static void pollFor(final int seconds, final ConsumerSession... sessions) {
        final long endNs = System.nanoTime() + seconds * 1_000_000_000L;
        while (System.nanoTime() < endNs) {
            List.of(sessions).forEach(ConsumerSession::poll);
            java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void shouldStopOrdersInsteadOfRemovingEventsThatPersistenceLacks() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 1).with(SMALL).with("--event-history-max", "5").startAll();
            TestGateway gateway = cluster.gateway(1);
            EventLog log = cluster.eventLog()) {
            gateway.connectAndLogon();
            final TestTrader trader = new TestTrader(gateway);
            trader.setUp();
            trader.limit(TestTrader.SELLER, Side.SELL, 100, 0);
            deposits(gateway, 88_000);
            TestCluster.await("orders to stop", () -> trader.tryLimit(TestTrader.SELLER, Side.SELL, 2_000_000) ==
                ResultCode.STORAGE_LOW);
            trader.cancelAll(TestTrader.SELLER);
            log.awaitCount(264_000);
            try (ConsumerSession persistence = session(cluster, "persist-1")) {
                pollFor(2, persistence);
                assertEquals(0, eventStart(cluster));

                // Market-data has confirmed nothing, but it can do without old events.
                persistence.confirm(log.checkpoint.nextPosition());
                TestCluster.await("old events to go", () -> persistence.poll() >= 0 && eventStart(cluster) >= 4 * MEGABYTE);
                assertTrue(eventLength(cluster) <= 12 * MEGABYTE);
                TestCluster.await("orders to go on", () -> trader.tryLimit(TestTrader.SELLER, Side.SELL, 101) == ResultCode.OK);
            }
        }
    }

    @Test
    void shouldRefuseWrongOptions() {
        for (final String[] wrong : List.of(
            new String[]{"--snapshot-log-length", "-1"}, new String[]{"--housekeeping-interval", "0"},
            new String[]{"--log-history", "-1"}, new String[]{"--event-history", "-1"},
            new String[]{"--event-history", "8", "--event-history-max", "7"},
            new String[]{"--log-history", "8", "--log-history-max", "7"}, new String[]{"--segment-length", "6"},
            new String[]{"--segment-length", "2"})) {
            try (TestCluster cluster = new TestCluster(folder, 1).with(wrong)) {
                final String message = assertThrows(
                    IllegalArgumentException.class, () -> ClusterNode.launch(cluster.options(0))).getMessage();
                assertTrue(message.startsWith(wrong[wrong.length - 2]), message);
            }
        }
    }

    private static ConsumerSession session(final TestCluster cluster, final String name) {
        return new ConsumerSession(cluster.connection.aeron(), cluster.endpoints, cluster.key(name));
    }

    private static List<Long> depositsGivenUp(final List<Path> members, final int keptId) {
        final List<Long> amounts = new ArrayList<>();
        final EventPacketReader packet = new EventPacketReader();
        final KeptHistory.Result result = KeptHistory.compare(members, keptId, new KeptHistory.Listener() {
            @Override
            public void onKept(final DirectBuffer buffer, final int length) {
                assertTrue(packet.wrap(buffer, 0, length));
            }

            @Override
            public void onGivenUp(
                final DirectBuffer buffer, final int offset, final int length, final long begin, final long end) {
                assertTrue(packet.wrap(buffer, offset, length));
                while (packet.next()) {
                    if (EventFrame.templateId(packet.frame(), 0) == DepositAppliedDecoder.TEMPLATE_ID) {
                        amounts.add(new DepositAppliedDecoder()
                            .wrapAndApplyHeader(packet.frame(), 0, new MessageHeaderDecoder()).amount());
                    }
                }
            }
        });
        assertEquals(List.of(), result.uncomparedIds());
        return amounts;
    }

    private static void setUp(final TestGateway gateway) {
        gateway.connectAndLogon();
        gateway.defineAsset(65, 6);
        gateway.createAccount(1);
    }

    /** Grows the log with unknown messages, which produce no events. */
    private static void grow(final TestGateway gateway, final long bytes) {
        final UnsafeBuffer garbage = new UnsafeBuffer(new byte[GARBAGE_LENGTH]);
        for (long sent = 0; sent < bytes; sent += GARBAGE_LENGTH) {
            gateway.offer(garbage, GARBAGE_LENGTH);
        }
    }

    private static void deposits(final TestGateway gateway, final int count) {
        for (int i = 0; i < count; i++) {
            gateway.deposit(1, 1);
            gateway.poll();
        }
        gateway.depositSurely(1, 1);
    }

    private static long eventCount(final TestCluster cluster) {
        try (EventLog log = cluster.eventLog()) {
            log.awaitCount(1);
            TestCluster.await("the end", () -> log.reader.poll(1_000) == 0 && log.reader.isFollowing());
            return log.frames.size();
        }
    }

    private static int snapshotRecordings(final TestCluster cluster, final int memberId) {
        return (int) cluster.recordings(memberId).stream().filter(each -> each.channel().contains("alias=snapshot")).count();
    }

    private static long logLength(final TestCluster cluster, final int memberId) {
        return length(cluster, memberId, cluster.logRecording(memberId).recordingId());
    }

    private static long logStart(final TestCluster cluster, final int memberId) {
        return cluster.logRecording(memberId).startPosition();
    }

    private static long eventLength(final TestCluster cluster) {
        return length(cluster, 0, events(cluster).recordingId());
    }

    private static long eventStart(final TestCluster cluster) {
        return events(cluster).startPosition();
    }

    private static TestCluster.Recording events(final TestCluster cluster) {
        return cluster.recordings(0).stream().filter(each -> each.channel().contains("bourse-events")).findFirst()
            .orElseThrow();
    }

    private static long validSnapshots(final TestCluster cluster, final int memberId) {
        try (io.aeron.cluster.RecordingLog log =
            new io.aeron.cluster.RecordingLog(cluster.dataDir(memberId).resolve("cluster").toFile(), false)) {
            return log.entries().stream().filter(entry -> entry.isValid &&
                entry.type == io.aeron.cluster.RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.serviceId == -1).count();
        }
    }

    /** Returns the total size of a recording's files. */
    private static long length(final TestCluster cluster, final int memberId, final long recordingId) {
        try (Stream<Path> files = Files.list(cluster.dataDir(memberId).resolve("archive"))) {
            return files.filter(file -> file.getFileName().toString().startsWith(recordingId + "-"))
                .mapToLong(file -> file.toFile().length()).sum();
        } catch (final IOException failure) {
            throw new java.io.UncheckedIOException(failure);
        }
    }
}
