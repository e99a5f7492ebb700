package io.bourse.node.campaign;

import io.bourse.client.cluster.MemberProcesses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/** Two members win an election each, and fail before anyone has joined them. {@link ProbedCluster} checks the logs. */
@Timeout(180)
@Tag("gate")
final class OverlappingElectionsTest {
    private static final long UNTIL_HEALED_MS = 120_000;
    private static final int SUM_OF_IDS = 3;

    @Test
    void shouldKeepWhatWasAcknowledgedBetweenTheReturnsOfBothWinners(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder)
        throws IOException {
        try (ProbedCluster cluster = new ProbedCluster(folder, 3, MemberProcesses.classPath())) {
            cluster.start();
            final Board board = cluster.board;
            final Trap pause = Trap.of(Step.LEADER_LOG_REPLICATION, Fault.PAUSE, UNTIL_HEALED_MS);
            board.arm(List.of(pause, pause));
            cluster.handOver(OptionalInt.empty());
            cluster.await("two winners", () -> board.struckCount() == 2);
            final int voter = SUM_OF_IDS - board.victim(0) - board.victim(1);
            cluster.await("the end of the voter's ballot", () -> board.state(voter) == Step.CANVASS);

            board.heal(board.victim(0));
            cluster.awaitTrade();
            board.heal(board.victim(1));

            cluster.awaitRecovery();
        }
    }
}
