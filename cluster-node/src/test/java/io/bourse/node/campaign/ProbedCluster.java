package io.bourse.node.campaign;

import io.bourse.client.cluster.MemberProcesses;
import io.bourse.node.ClusterNode;
import io.bourse.node.election.HandoverOutcome;
import io.bourse.node.exit.MemberExit;
import org.agrona.CloseHelper;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Members in processes of their own, with the default timeouts and a {@link Saboteur} in each. While a caller waits, it trades,
 * restarts members as a supervisor would, and checks every newly committed entry.
 */
final class ProbedCluster implements AutoCloseable {
    static final Duration RECOVERY_MAX = Duration.ofSeconds(10);

    private static final Duration WAIT_MAX = Duration.ofSeconds(60);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long CHECK_INTERVAL_MS = 100;

    final Board board;
    private final MemberProcesses members;
    private final int memberCount;
    private final Trader trader;
    private final CommittedLog log = new CommittedLog();
    private final long[] checkedPositions;
    private long checkedMs;
    private long longestRecoveryMs;
    private int ownRestartCount;

    /** @param classPath of the members, whose release may be an earlier one */
    ProbedCluster(final Path folder, final int memberCount, final String classPath) throws IOException {
        this.memberCount = memberCount;
        checkedPositions = new long[memberCount];
        board = new Board(folder.resolve("board"));
        ids().forEach(id -> board.state(id, Step.INIT));
        members = new MemberProcesses(folder, Saboteur.hosts(memberCount), List.of(
            "-D" + Saboteur.BOARD_PROPERTY + "=" + folder.resolve("board"),
            "-cp", Probes.write(folder.resolve("probes")) + File.pathSeparator + classPath,
            Saboteur.class.getName(), "--segment-length", "" + CommittedLog.SEGMENT_MEGABYTES));
        trader = new Trader(members);
    }

    void start() {
        members.startAll();
        trader.openMarket();
        await("all members to join", this::isSettled);
    }

    /** Asks the leader to hand over, while the caller waits for something else. */
    CompletableFuture<HandoverOutcome> handOver(final OptionalInt successorId) {
        final int leaderId = leaderId();
        return CompletableFuture.supplyAsync(() -> members.handOver(leaderId, successorId), Thread::startVirtualThread);
    }

    /** Asks the leader for a snapshot without waiting for it. A fault may defeat the request. */
    void snapshot() {
        final Path dataDir = members.dataDir(leaderId());
        CompletableFuture.runAsync(() -> ClusterNode.snapshot(dataDir), Thread::startVirtualThread);
    }

    /** Leaves this many sessions behind, or as many as the cluster allows. Returns their number. */
    int abandonSessions(final String principal, final int count) {
        final int leaderId = leaderId();
        try (Crowd crowd = new Crowd(members, principal, count)) {
            await("the sessions to open", () -> crowd.poll(leaderId));
            return crowd.sessionCount();
        }
    }

    int leaderId() {
        await("a leader", () -> ids().anyMatch(id -> board.state(id) == Step.LEADING));
        return ids().filter(id -> board.state(id) == Step.LEADING).findFirst().orElseGet(this::leaderId);
    }

    /** Waits for the response to an order that is sent from now on. */
    void awaitTrade() {
        final long nowMs = System.currentTimeMillis();
        await("an order to be acknowledged", () -> trader.hasTradedSince(nowMs));
    }

    /**
     * Waits until the faults have ended and all members have the whole log, and removes the traps that have not struck.
     *
     * @return the number of traps that have struck
     * @throws AssertionError if trading does not resume within {@link #RECOVERY_MAX} of the last fault
     */
    int awaitRecovery() {
        board.extendFaults(System.currentTimeMillis());
        await("trading to resume and all members to join", () -> isTradingAfterFaults() && isSettled());
        final int struckCount = board.struckCount();
        board.arm(List.of());
        final long end = log.end();
        await("all members to have the whole log",
            () -> isTradingAfterFaults() && isSettled() && ids().allMatch(id -> board.commitPosition(id) >= end));
        checkWholeLogs();
        return struckCount;
    }

    void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + WAIT_MAX.toNanos();
        try {
            while (!condition.getAsBoolean()) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new AssertionError("waited in vain for " + what);
                }
                LockSupport.parkNanos(POLL_NS);
                poll();
            }
        } catch (final AssertionError failure) {
            // A lost entry explains every other failure.
            checkWholeLogs();
            throw new AssertionError(
                failure.getMessage() + "; the members are in the states " + ids().mapToObj(board::state).toList(), failure);
        }
    }

    long acknowledgedCount() {
        return trader.acknowledgedCount();
    }

    long longestRecoveryMs() {
        return longestRecoveryMs;
    }

    /** How often a member has ended because only a restart lets it join. */
    int ownRestartCount() {
        return ownRestartCount;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(members, trader);
    }

    private boolean isTradingAfterFaults() {
        if (ids().anyMatch(id -> board.state(id) == Step.KILLED)) {
            return false;
        }
        final long faultEndMs = board.faultEndMs();
        if (trader.hasTradedSince(faultEndMs)) {
            return true;
        }
        longestRecoveryMs = Math.max(longestRecoveryMs, System.currentTimeMillis() - faultEndMs);
        if (longestRecoveryMs > RECOVERY_MAX.toMillis()) {
            throw new AssertionError("trading has not resumed " + RECOVERY_MAX.toSeconds() + " s after the last fault");
        }
        return false;
    }

    private boolean isSettled() {
        return ids().filter(id -> board.state(id) == Step.LEADING).count() == 1 &&
            ids().filter(id -> board.state(id) == Step.FOLLOWING).count() == memberCount - 1;
    }

    private void poll() {
        ids().forEach(id -> members.exitCode(id).ifPresent(code -> restart(id, code)));
        trader.poll();
        if (System.currentTimeMillis() - checkedMs >= CHECK_INTERVAL_MS) {
            checkedMs = System.currentTimeMillis();
            ids().forEach(id -> checkLog(id, checkedPositions[id]));
        }
    }

    private void restart(final int memberId, final int exitCode) {
        if (exitCode == MemberExit.STUCK.code()) {
            ownRestartCount++;
            board.state(memberId, Step.INIT);
        } else if (exitCode != Saboteur.EXIT_KILLED) {
            throw new AssertionError("member " + memberId + " has ended with the exit code " + exitCode);
        }
        members.start(memberId);
    }

    private void checkWholeLogs() {
        ids().forEach(id -> checkLog(id, 0));
    }

    private void checkLog(final int memberId, final long from) {
        checkedPositions[memberId] = board.commitPosition(memberId);
        log.check(members.dataDir(memberId), from, checkedPositions[memberId]);
    }

    private IntStream ids() {
        return IntStream.range(0, memberCount);
    }
}
