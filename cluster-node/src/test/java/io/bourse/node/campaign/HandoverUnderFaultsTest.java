package io.bourse.node.campaign;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.bourse.client.cluster.MemberProcesses;
import io.bourse.node.election.HandoverOutcome;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A handover is one election, which the successor wins. */
@Timeout(240)
@Tag("elections")
final class HandoverUnderFaultsTest {
    private static final int SUM_OF_IDS = 3;

    private ProbedCluster cluster;
    private Board board;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder) throws IOException {
        cluster = new ProbedCluster(folder, 3, MemberProcesses.classPath());
        board = cluster.board;
        cluster.start();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void shouldChooseAndElectTheFollowerThatRunsWhenTheOtherHasJustStopped() {
        for (int i = 0; i < 4; i++) {
            final int leader = cluster.leaderId();
            board.arm(List.of(Trap.of(Step.FOLLOWING, Fault.PAUSE, 60_000)));
            cluster.await("the pause", () -> board.struckCount() == 1);

            assertOneElection(OptionalInt.empty());

            assertEquals(SUM_OF_IDS - leader - board.victim(0), cluster.leaderId());
            board.heal(board.victim(0));
            cluster.awaitRecovery();
        }
    }

    @Test
    void shouldWaitForASlowSuccessor() {
        final int successor = (cluster.leaderId() + 1) % 3;
        board.arm(List.of(Trap.of(Step.NOMINATE, Fault.PAUSE, 600)));

        assertOneElection(OptionalInt.of(successor));

        assertEquals(successor, board.victim(0));
        assertEquals(successor, cluster.leaderId());
    }

    /** The pause outlasts the follower's streams to the trader, who refuses a stream for good once it has timed out. */
    @Test
    void shouldReachASessionFromASuccessorThatWasSilentForLong() {
        awaitStreams();
        board.arm(List.of(Trap.of(Step.FOLLOWING, Fault.PAUSE, 7_000)));
        cluster.await("the pause", () -> board.struckCount() == 1);
        final int paused = board.victim(0);
        cluster.awaitRecovery();
        awaitStreams();
        final ListAppender<ILoggingEvent> log = new ListAppender<>();
        final Logger session = (Logger) LoggerFactory.getLogger("io.bourse.client.cluster.SessionAgent");
        log.start();
        session.addAppender(log);
        try {
            assertOneElection(OptionalInt.of(paused));
        } finally {
            session.detachAppender(log);
        }

        assertEquals(List.of("new leader=" + paused),
            log.list.stream().map(line -> line.getFormattedMessage().replaceAll(" term=.*", "")).toList());
    }

    @Test
    void shouldHandOverWithAsManySessionsAsTheClusterAllows() {
        final int sessionCount = cluster.abandonSessions("gw-2", 300);
        assertTrue(sessionCount > 56 && sessionCount < 64, sessionCount + " sessions");

        assertOneElection(OptionalInt.empty());
    }

    @Test
    void shouldEndElectionsOnASaturatedHostWithAsManySessionsAsTheClusterAllows() {
        for (int i = 0; i < 3; i++) {
            cluster.abandonSessions("gw-2", 300);
            final long before = board.electionCount();
            try (BusyCores _ = new BusyCores(6)) {
                board.arm(List.of(Trap.of(Step.LEADING, Fault.PAUSE, 2_000)));
                cluster.await("an election", () -> board.electionCount() > before);

                cluster.awaitRecovery();
            }
        }
    }

    @Test
    void shouldLeaveRoomForGatewaysWhenOtherProgramsTakeAllSessions() {
        final int sessionCount = cluster.abandonSessions("admin-1", 300);
        assertTrue(sessionCount > 24 && sessionCount <= 48, sessionCount + " sessions");

        assertEquals(12, cluster.abandonSessions("gw-2", 12));
    }

    /** A follower looks at its streams once a second, and nothing shows that from outside. */
    private void awaitStreams() {
        final long endMs = System.currentTimeMillis() + 4_000;
        cluster.await("the followers to open their streams", () -> System.currentTimeMillis() > endMs);
    }

    private void assertOneElection(final OptionalInt successorId) {
        final long before = board.electionCount();
        final CompletableFuture<HandoverOutcome> outcome = cluster.handOver(successorId);
        cluster.await("the end of the handover", outcome::isDone);
        cluster.awaitTrade();
        assertEquals(HandoverOutcome.DONE, outcome.join());
        assertEquals(before + 1, board.electionCount());
    }
}
