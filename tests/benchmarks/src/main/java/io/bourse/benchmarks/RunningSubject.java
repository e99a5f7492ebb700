package io.bourse.benchmarks;

import io.bourse.client.AeronConnection;
import io.bourse.client.ClusterOperator;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.cluster.OperatorRequests.InstrumentDefinition;
import io.bourse.client.cluster.OperatorRequests.PriceBand;
import io.bourse.config.ClusterKey;
import io.bourse.config.PrincipalKey;
import io.bourse.load.BinaryLoadClient;
import io.bourse.load.ClusterLoadClient;
import io.bourse.load.LoadAccounts;
import io.bourse.load.LoadClient;
import io.bourse.load.LoadException;
import io.bourse.load.LoadGenerator;
import io.bourse.load.LoadMarket;
import io.bourse.load.MakerMix;
import io.bourse.load.OrderMix;
import io.bourse.load.RequestMix;
import io.bourse.schema.InstrumentState;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** A subject of {@code bench cluster} with its markets, its accounts and the client that sends the load. */
final class RunningSubject implements AutoCloseable {
    private static final int SETUP_GATEWAY_ID = 901;
    private static final int LOAD_GATEWAY_ID = 902;
    private static final String SYMBOL = "LOADBASE_QUOTE";
    private static final long MIDDLE_TICKS = 10_000;
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_INTERVAL_MS = 200;

    private final ClusterSubject subject;
    private ClusterProcesses processes;
    private AeronConnection aeron;
    private LoadClient client;

    RunningSubject(final ClusterSubject subject) {
        this.subject = subject;
    }

    ClusterSubject subject() {
        return subject;
    }

    /** Takes over processes that have just started, and prepares them for the load. */
    LoadGenerator connect(final ClusterProcesses started) throws IOException, InterruptedException {
        processes = started;
        aeron = AeronConnection.connect(null, processes.endpoints());
        final ClusterKey key = ClusterKey.readOrCreate(processes.keyFile());
        final Market market = subject.isEcho() ? new Market(new int[0], new long[subject.accountCount()]) : openMarkets(key);
        if (subject.isBinary()) {
            final LoadMarket traded = awaitMarket();
            client = new BinaryLoadClient(traded, traded.newUsers(subject.accountCount()));
        } else {
            client = new ClusterLoadClient(aeron, processes.endpoints(), LOAD_GATEWAY_ID,
                key.principal("gw-" + LOAD_GATEWAY_ID), market.instrumentIds(), market.accountIds());
        }
        return new LoadGenerator(client, mix(subject.accountCount()));
    }

    /** The bytes of events that a member has recorded. */
    long eventBytes() throws IOException {
        final PrincipalKey key = ClusterKey.readOrCreate(processes.keyFile()).principal("gw-" + SETUP_GATEWAY_ID);
        return ClusterOperator.members(aeron, processes.endpoints(), key).stream()
            .mapToLong(ClusterOperator.MemberResponse::eventPosition).max().orElseThrow();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, aeron, processes);
    }

    private RequestMix mix(final int accountCount) {
        if (subject == ClusterSubject.MAKERS || subject == ClusterSubject.TEN_MAKERS) {
            return new MakerMix(accountCount, MIDDLE_TICKS, 1, accountCount);
        }
        return new OrderMix(50, subject == ClusterSubject.PASSIVE ? 1 : 10, accountCount, MIDDLE_TICKS, 1, accountCount);
    }

    private Market openMarkets(final ClusterKey key) {
        try (ClusterAgent agent = new ClusterAgent(new ClusterAgentConfiguration(SETUP_GATEWAY_ID,
            key.principal("gw-" + SETUP_GATEWAY_ID), processes.endpoints(), aeron, CONNECT_TIMEOUT_NS))) {
            agent.start();
            final ClusterRequests requests = agent.requests();
            final int base = (int) LoadAccounts.require(requests.operator().defineAsset("LOADBASE", 8)).subjectId();
            final int quote = (int) LoadAccounts.require(requests.operator().defineAsset("LOADQUOTE", 8)).subjectId();
            final int[] instrumentIds = new int[subject.marketCount()];
            for (int i = 0; i < instrumentIds.length; i++) {
                instrumentIds[i] = (int) LoadAccounts.require(requests.operator().defineInstrument(new InstrumentDefinition(
                    i == 0 ? SYMBOL : "LOAD" + i + "_QUOTE", base, quote, 100, 100_000_000, 1, 1_000_000, 1_000_000, 1,
                    Long.MAX_VALUE / 4, 200, 500, 0, InstrumentState.TRADING, PriceBand.NONE))).subjectId();
            }
            return new Market(instrumentIds, LoadAccounts.open(requests, subject.accountCount(), base, quote));
        }
    }

    /** A new market reaches Redis some time after the members have acknowledged it. */
    private LoadMarket awaitMarket() throws IOException, InterruptedException {
        final long deadlineNs = System.nanoTime() + CONNECT_TIMEOUT_NS;
        while (true) {
            try {
                return LoadMarket.of(processes.data(), SYMBOL);
            } catch (final LoadException missing) {
                if (System.nanoTime() - deadlineNs >= 0) {
                    throw missing;
                }
                Thread.sleep(POLL_INTERVAL_MS);
            }
        }
    }

    private record Market(int[] instrumentIds, long[] accountIds) {
    }
}
