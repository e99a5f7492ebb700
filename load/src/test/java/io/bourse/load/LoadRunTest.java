package io.bourse.load;

import io.bourse.client.AeronConnection;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.ClusterRequests.AssetTotals;
import io.bourse.client.cluster.OperatorRequests.InstrumentDefinition;
import io.bourse.client.cluster.OperatorRequests.PriceBand;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.node.ClusterNode;
import io.bourse.schema.InstrumentState;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Generated load against a real member. */
@Timeout(120)
final class LoadRunTest {
    private static final int ACCOUNTS = 10;
    private static final int RATE = 500;
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);

    @Test
    void shouldHaveAnAnswerToEveryRequestAndKeepABook(@TempDir final Path folder) throws IOException {
        final ClusterEndpoints endpoints = new ClusterEndpoints(List.of("localhost"), FreePorts.clusterBlock(1));
        final Path keyFile = folder.resolve("cluster-key");
        final ClusterKey key = ClusterKey.readOrCreate(keyFile);
        try (ClusterNode node = ClusterNode.launch(ClusterNode.parse(
                "--cluster-key-file", keyFile.toString(), "--member-id", "0", "--cluster-hosts", "localhost",
                "--cluster-port-base", "" + endpoints.portBase(), "--data-dir", folder.resolve("member").toString(),
                "--durability", "process"));
            AeronConnection aeron = AeronConnection.connect(null, endpoints);
            ClusterAgent agent = new ClusterAgent(
                new ClusterAgentConfiguration(901, key.principal("gw-901"), endpoints, aeron, DEADLINE_NS))) {
            agent.start();
            final ClusterRequests requests = agent.requests();
            final int base = (int) LoadAccounts.require(requests.operator().defineAsset("BASE", 8)).subjectId();
            final int quote = (int) LoadAccounts.require(requests.operator().defineAsset("QUOTE", 8)).subjectId();
            final int instrumentId = (int) LoadAccounts.require(requests.operator().defineInstrument(new InstrumentDefinition(
                "BASE_QUOTE", base, quote, 100, 100_000_000, 1, 1_000_000, 1_000_000, 1, Long.MAX_VALUE / 4, 200, 500, 0,
                InstrumentState.TRADING, PriceBand.NONE))).subjectId();
            final long[] accountIds = LoadAccounts.open(requests, ACCOUNTS, base, quote);
            try (ClusterLoadClient client = new ClusterLoadClient(
                aeron, endpoints, 902, key.principal("gw-902"), new int[] {instrumentId}, accountIds)) {
                final LoadGenerator load = new LoadGenerator(client, new OrderMix(50, 10, ACCOUNTS, 10_000, 1, 1));
                final LoadResult steady = load.atRate(RATE, TimeUnit.SECONDS.toNanos(2));
                assertEquals(2 * RATE, steady.sent());
                assertEquals(2 * RATE, steady.answered());
                // Only cancels of orders that have traded meanwhile are refused.
                assertTrue(steady.accepted() > steady.sent() * 8 / 10, steady::toString);
                assertEquals(steady.sent(), steady.latencyNs().getTotalCount());
                final LoadResult highest = load.withWindow(64, TimeUnit.SECONDS.toNanos(1));
                assertEquals(highest.sent(), highest.answered());
                assertTrue(highest.rate() > 0, highest::toString);
            }
            assertTrue(requests.stateHash().join().openOrderCount() > 0, "nothing rests");
            final AssetTotals totals = requests.assetTotals(quote).join();
            assertTrue(totals.feesCollected() > 0, "nothing has traded");
            assertTrue(node.isRunning());
        }
    }

    @Test
    void shouldKeepTheBookSmallWithManyRequestsInFlight() {
        final OrderMix mix = new OrderMix(50, 0, 1, 10_000, 1, 1);
        final LoadRequest request = new LoadRequest();
        final Set<Long> open = new HashSet<>();
        long orderId = 0;
        for (int round = 0; round < 20; round++) {
            final long answeredId = orderId;
            for (int i = 0; i < LoadGenerator.IN_FLIGHT_MAX; i++) {
                mix.next(request);
                assertTrue(request.orderId == 0 ? open.add(++orderId) : open.remove(request.orderId));
            }
            LongStream.rangeClosed(answeredId + 1, orderId).forEach(id -> mix.onResting(0, id));
            assertTrue(open.size() <= OrderMix.RESTING_MAX + LoadGenerator.IN_FLIGHT_MAX, open.size() + " orders rest");
        }
    }

    @Test
    void shouldRefuseAMixThatHasNoOrdersOrMoreThanAll() {
        assertThrows(IllegalArgumentException.class, () -> new OrderMix(0, 10, 1, 10_000, 1, 1));
        assertThrows(IllegalArgumentException.class, () -> new OrderMix(50, 51, 1, 10_000, 1, 1));
    }
}
