package io.bourse.client.cluster;

import io.bourse.client.AeronConnection;
import io.bourse.node.election.HandoverOutcome;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Three members in processes of their own change their leader while orders flow. Their timeouts are so long that an order would
 * miss its deadline if they waited for one of them, even on a busy machine.
 */
@Timeout(180)
@Tag("gate")
final class HandoverTest {
    private static final int LEADER_TIMEOUT_MS = 10_000;
    private static final long ORDER_NS_MAX = TimeUnit.SECONDS.toNanos(4);
    private static final long ORDER_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);
    /** A follower that has missed the start of a new log is silent for over a second, while Aeron closes its socket. */
    private static final Set<HandoverOutcome> JOINING = Set.of(HandoverOutcome.BEHIND, HandoverOutcome.NO_FOLLOWER);

    private MemberProcesses cluster;
    private AeronConnection aeron;
    private ClusterAgent agent;
    private TestMarket market;
    private final List<String> sent = new ArrayList<>();

    @BeforeEach
    void start(@TempDir final Path folder) {
        cluster = new MemberProcesses(folder, 3, LEADER_TIMEOUT_MS);
        aeron = AeronConnection.connect(null, cluster.endpoints());
        agent = new ClusterAgent(
            new ClusterAgentConfiguration(1, cluster.key(1), cluster.endpoints(), aeron, TimeUnit.SECONDS.toNanos(60)));
        agent.start();
        cluster.startAll();
        MemberProcesses.await("connection", agent.requests()::isConnected);
        market = new TestMarket(agent.requests());
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(agent, aeron, cluster);
    }

    @Test
    void shouldMoveTheLeadershipWhereItIsWantedAndExecuteEveryOrderOnceAndSoon() {
        final int first = cluster.leader();
        for (final int step : new int[] {2, 1, 0}) {
            final int leader = cluster.leader();
            final int successor = (first + step) % 3;
            assertOrdersFlowDuring(() -> assertEquals(HandoverOutcome.DONE, handOverWhenReady(leader, successor, JOINING)));
            assertEquals(successor, cluster.leader());
        }

        final int follower = (first + 1) % 3;
        assertEquals(HandoverOutcome.NOT_LEADER, cluster.handOver(follower, OptionalInt.empty()));
        assertOrdersFlowDuring(() -> cluster.stop(first));
        assertNotEquals(-1, cluster.leader());
        assertEquals(sent, market.openOrders(market.buyer));
    }

    @Test
    void shouldKeepLeadingIfTheSuccessorIsGoneAndHandOverToTheOther() {
        final int leader = cluster.leader();
        final int dead = (leader + 1) % 3;
        final int other = (leader + 2) % 3;
        cluster.kill(dead);
        // It is not known to be absent at first, and does not confirm the end of the log.
        assertEquals(HandoverOutcome.NO_FOLLOWER, handOverWhenReady(leader, dead, Set.of(HandoverOutcome.BEHIND)));
        assertEquals(leader, cluster.leader());

        assertOrdersFlowDuring(
            () -> assertEquals(HandoverOutcome.DONE, handOverWhenReady(leader, other, Set.of(HandoverOutcome.BEHIND))));
        assertEquals(other, cluster.leader());
        assertEquals(sent, market.openOrders(market.buyer));
    }

    /** A follower may still be joining the term that has just begun. */
    private HandoverOutcome handOverWhenReady(final int leader, final int successor, final Set<HandoverOutcome> notReady) {
        final HandoverOutcome[] outcome = new HandoverOutcome[1];
        MemberProcesses.await("a follower that is not behind", () -> {
            outcome[0] = cluster.handOver(leader, OptionalInt.of(successor));
            return !notReady.contains(outcome[0]);
        });
        return outcome[0];
    }

    private void assertOrdersFlowDuring(final Runnable maintenance) {
        final List<CompletableFuture<Long>> durationsNs = new ArrayList<>(List.of(buy()));
        final CompletableFuture<Void> done = CompletableFuture.runAsync(maintenance, Thread::startVirtualThread);
        while (!done.isDone()) {
            durationsNs.add(buy());
            LockSupport.parkNanos(ORDER_INTERVAL_NS);
        }
        done.join();
        durationsNs.add(buy());
        final long slowestNs = durationsNs.stream().mapToLong(TestMarket::get).max().orElseThrow();
        assertTrue(slowestNs < ORDER_NS_MAX, () -> "the slowest order took " + TimeUnit.NANOSECONDS.toMillis(slowestNs) + " ms");
    }

    private CompletableFuture<Long> buy() {
        final long startNs = System.nanoTime();
        sent.add("order-" + sent.size());
        return market.buy(10, 1, sent.getLast()).thenApply(outcome -> {
            assertTrue(outcome.isOk(), outcome::toString);
            return System.nanoTime() - startNs;
        });
    }
}
