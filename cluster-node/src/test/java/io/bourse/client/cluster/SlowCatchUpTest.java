package io.bourse.client.cluster;

import io.bourse.client.AeronConnection;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Two members run in turns, as on an overloaded host. Each round trip takes a fifth of the leader timeout, but a member that has
 * missed an election needs many of them before it can copy the log.
 */
@Timeout(240)
@Tag("elections")
final class SlowCatchUpTest {
    private static final int LEADER_TIMEOUT_MS = 1_000;
    private static final Duration TURN = Duration.ofMillis(100);
    private static final long REQUEST_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);
    private static final int LOST = 0;
    private static final int SURVIVOR = 1;
    private static final int LATE = 2;

    private MemberProcesses cluster;
    private AeronConnection aeron;
    private ClusterAgent agent;
    private TestMarket market;

    @BeforeEach
    void start(@TempDir final Path folder) {
        cluster = new MemberProcesses(folder, 3, LEADER_TIMEOUT_MS);
        aeron = AeronConnection.connect(null, cluster.endpoints());
        agent = new ClusterAgent(
            new ClusterAgentConfiguration(1, cluster.key(1), cluster.endpoints(), aeron, REQUEST_TIMEOUT_NS));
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
    void shouldTradeAgainWhenAMemberThatIsBehindReturns() throws IOException, InterruptedException {
        cluster.kill(LATE);
        TestMarket.ok(market.buy(10, 1, "missed"));
        cluster.kill(LOST);
        final CompletableFuture<Outcome> waiting = market.buy(10, 1, "waiting");
        MemberProcesses.await("the end of the term", () -> cluster.leader() == -1);

        cluster.start(LATE);
        while (!waiting.isDone()) {
            cluster.giveTurn(LATE, SURVIVOR, TURN);
            cluster.giveTurn(SURVIVOR, LATE, TURN);
        }
        cluster.signal(LATE, "CONT");

        TestMarket.ok(waiting);
        assertEquals(List.of("missed", "waiting"), market.openOrders(market.buyer));
    }
}
