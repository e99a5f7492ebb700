package io.bourse.node;

import io.bourse.config.Version;
import io.bourse.node.exit.MemberExit;
import io.bourse.node.exit.NodeException;
import io.bourse.service.ApplicationVersion;
import org.agrona.SemanticVersion;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the rolling upgrade of docs/operate/upgrade.md under continuous order flow. The leader is upgraded last. */
@Timeout(240)
@Tag("elections")
class UpgradeTest {
    private static final long ACCOUNT = 1;
    private static final int DEPOSITS = 20;
    private static final int MAJOR = SemanticVersion.major(ApplicationVersion.CURRENT);
    private static final int MINOR = SemanticVersion.minor(ApplicationVersion.CURRENT);
    private static final String OLDER = MAJOR + "." + (MINOR - 1) + ".0";

    @TempDir
    Path folder;
    private final Map<Integer, Process> older = new HashMap<>();

    @Test
    void shouldLoseAndDoubleNothingAndEndAnOlderMemberThatMeetsANewerLeader() throws Exception {
        final Path olderClasses = classesOf(OLDER);
        try (TestCluster cluster = new TestCluster(folder, 3); TestGateway gateway = cluster.gateway(1)) {
            for (int member = 0; member < 3; member++) {
                older.put(member, cluster.startProcess(member, olderClasses));
            }
            gateway.connectAndLogon();
            gateway.defineAsset(65, 6);
            gateway.createAccount(ACCOUNT);
            final int leader = gateway.leaderMemberId();
            TestCluster.await("snapshot", () -> ClusterNode.snapshot(cluster.dataDir(leader)));
            upgrade(cluster, gateway, (leader + 1) % 3);
            TestCluster.await("snapshot of both versions", () -> ClusterNode.snapshot(cluster.dataDir(leader)));
            upgrade(cluster, gateway, (leader + 2) % 3);
            assertEquals(leader, gateway.leaderMemberId(), "nothing happened to it");
            upgrade(cluster, gateway, leader);

            final int follower = (cluster.awaitLeader() + 1) % 3;
            cluster.stop(follower);
            older.put(follower, cluster.startProcess(follower, olderClasses));
            assertTrue(older.get(follower).waitFor(60, TimeUnit.SECONDS), "it executes what it does not know");
            assertNotEquals(0, older.get(follower).exitValue());
            assertTrue(Files.readString(cluster.output(follower)).contains(
                "is of version " + Version.TEXT + ", this member of " + OLDER));
            cluster.start(follower);
            cluster.awaitLeader();
            deposit(gateway);

            assertAllDeposits(cluster, gateway);
            cluster.stopAll();
            final List<String> steps = cluster.assertAudited();
            assertTrue(steps.toString().contains("from its beginning"), () -> "the older log was not replayed: " + steps);
        }
    }

    @Test
    void shouldStopUnderALeaderBeforeThePreviousReleaseAndOpenItsDataAfterAStop() throws Exception {
        final String outdated = MAJOR + "." + (MINOR - 2) + ".0";
        final Path outdatedClasses = classesOf(outdated);
        try (TestCluster cluster = new TestCluster(folder, 3); TestGateway gateway = cluster.gateway(1)) {
            for (int member = 0; member < 3; member++) {
                older.put(member, cluster.startProcess(member, outdatedClasses));
            }
            gateway.connectAndLogon();
            gateway.defineAsset(65, 6);
            gateway.createAccount(ACCOUNT);
            final int follower = (gateway.leaderMemberId() + 1) % 3;
            older.get(follower).destroyForcibly().waitFor();

            final NodeException reason = (NodeException) cluster.start(follower).awaitEnd();
            assertEquals(MemberExit.WRONG_OPTIONS, reason.exit());
            assertTrue(reason.getMessage().matches("its leader runs version " + outdated + ".*Stop all roles.*"),
                reason.getMessage());
            deposit(gateway);

            endOlderMembers();
            cluster.stop(follower);
            cluster.startAll();
            gateway.connectAndLogon();
            deposit(gateway);
            assertAllDeposits(cluster, gateway);
            cluster.stopAll();
            cluster.assertAudited();
        }
    }

    @AfterEach
    void endOlderMembers() throws InterruptedException {
        for (final Process process : older.values()) {
            process.destroyForcibly().waitFor();
        }
    }

    /** A folder that gives this build another version when it comes first in the class path. */
    private Path classesOf(final String version) throws IOException {
        final Path classes = folder.resolve("classes");
        Files.writeString(Files.createDirectories(classes.resolve("io/bourse/config")).resolve("version.txt"), version);
        return classes;
    }

    private static void assertAllDeposits(final TestCluster cluster, final TestGateway gateway) {
        final List<Long> expected = LongStream.rangeClosed(3, gateway.inSequence).boxed().toList();
        try (EventLog log = cluster.eventLog()) {
            TestCluster.await("all deposits", () -> {
                log.reader.poll(1_000);
                return log.depositIds().size() >= expected.size();
            });
            assertEquals(expected, log.depositIds());
            cluster.assertSameEvents(log.frames.size());
        }
    }

    private void upgrade(final TestCluster cluster, final TestGateway gateway, final int member) throws InterruptedException {
        deposit(gateway);
        older.get(member).destroy();
        assertTrue(older.get(member).waitFor(30, TimeUnit.SECONDS));
        deposit(gateway);
        final ClusterNode newer = cluster.start(member);
        TestCluster.await("member " + member, newer::isActive);
        deposit(gateway);
    }

    private static void deposit(final TestGateway gateway) {
        for (int i = 0; i < DEPOSITS; i++) {
            gateway.depositSurely(ACCOUNT, 1);
        }
    }
}
