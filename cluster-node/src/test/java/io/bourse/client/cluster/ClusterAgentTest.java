package io.bourse.client.cluster;

import io.bourse.client.AeronConnection;
import io.bourse.client.cluster.ClusterUnavailableException.Reason;
import io.bourse.node.ClusterNode;
import io.bourse.schema.CommandResultDecoder;
import io.bourse.schema.ExchangeKind;
import io.bourse.schema.MessageHeaderDecoder;
import io.bourse.schema.OrderAcceptedDecoder;
import io.bourse.schema.OrderStatus;
import io.bourse.schema.ResultCode;
import io.bourse.schema.TimeInForce;
import io.bourse.wire.EventFrame;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the cluster client against one member in this JVM. */
@Timeout(90)
@Tag("gate")
final class ClusterAgentTest {
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(10);

    private final List<AutoCloseable> resources = new ArrayList<>();

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(resources.reversed());
    }

    private <T extends AutoCloseable> T closed(final T resource) {
        resources.add(resource);
        return resource;
    }

    private ClusterAgent agent(final MemberProcesses cluster, final long deadlineNs) {
        return agent(cluster, 1, deadlineNs);
    }

    private ClusterAgent agent(final MemberProcesses cluster, final int gatewayId, final long deadlineNs) {
        final AeronConnection aeron = closed(AeronConnection.connect(null, cluster.endpoints()));
        return closed(new ClusterAgent(
            new ClusterAgentConfiguration(gatewayId, cluster.key(gatewayId), cluster.endpoints(), aeron, deadlineNs)));
    }

    private ClusterAgent connect(final MemberProcesses cluster) {
        final ClusterAgent agent = agent(cluster, DEADLINE_NS);
        agent.start();
        MemberProcesses.await("connection", agent.requests()::isConnected);
        return agent;
    }

    private MemberProcesses cluster(final Path folder) {
        final MemberProcesses cluster = new MemberProcesses(folder, 1);
        closed(ClusterNode.launch(ClusterNode.parse(cluster.arguments(0))));
        return cluster;
    }

    @Test
    void shouldGiveEachOfManyConcurrentRequestsItsOwnAnswer(@TempDir final Path folder) throws InterruptedException {
        final ClusterRequests requests = connect(cluster(folder)).requests();
        final TestMarket market = new TestMarket(requests);
        final int threadCount = 4;
        final int perThread = 500;
        final List<Thread> threads = new ArrayList<>();
        final AtomicInteger wrong = new AtomicInteger();
        for (int t = 0; t < threadCount; t++) {
            final int thread = t;
            threads.add(Thread.ofPlatform().start(() -> {
                final List<CompletableFuture<Boolean>> responses = new ArrayList<>();
                for (int i = 0; i < perThread; i++) {
                    final String id = thread + "-" + i;
                    final long quantityLots = 1 + thread * perThread + i;
                    responses.add(market.buy(10, quantityLots, id).thenCombine(
                        requests.balances(quantityLots % 2 == 0 ? market.buyer : Long.MAX_VALUE),
                        (outcome, balances) -> outcome.isOk() && outcome.remainingLots() == quantityLots &&
                            (balances.code() == ResultCode.OK) == (quantityLots % 2 == 0)));
                }
                responses.forEach(response -> wrong.addAndGet(TestMarket.get(response) ? 0 : 1));
            }));
        }
        for (final Thread thread : threads) {
            thread.join();
        }
        assertEquals(0, wrong.get());
        assertEquals(threadCount * perThread, market.openOrders(market.buyer).size());
    }

    @Test
    void shouldReadFromARecordingWhatTheLiveFeedHasDropped(@TempDir final Path folder) {
        final MemberProcesses cluster = cluster(folder);
        final TestMarket market = new TestMarket(connect(cluster).requests());
        final ClusterAgent slow = agent(cluster, 2, DEADLINE_NS);
        final CompletableFuture<Void> resumed = new CompletableFuture<>();
        final List<Long> orderIds = Collections.synchronizedList(new ArrayList<>());
        slow.addEventListener((buffer, offset, length) -> {
            if (EventFrame.templateId(buffer, offset) == OrderAcceptedDecoder.TEMPLATE_ID) {
                resumed.join();
                orderIds.add(new OrderAcceptedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).orderId());
            }
        });
        slow.start();
        MemberProcesses.await("connection", slow.requests()::isConnected);

        // The events of these orders are several times as long as the buffers of a session.
        try {
            for (int round = 0; round < 10; round++) {
                IntStream.range(0, 500).mapToObj(i -> List.of(market.sell(10, 1, ""), market.buy(10, 1, "")))
                    .flatMap(List::stream).toList().forEach(TestMarket::ok);
            }
        } finally {
            resumed.complete(null);
        }

        MemberProcesses.await("all orders", () -> orderIds.size() >= 10_000);
        assertEquals(LongStream.rangeClosed(1, 10_000).boxed().toList(), orderIds);
        TestMarket.ok(slow.requests().createAccount(UUID.randomUUID()));
    }

    @Test
    void shouldCollectAnOutcomeFromManyPackets(@TempDir final Path folder) {
        final ClusterAgent agent = agent(cluster(folder), DEADLINE_NS);
        final AtomicInteger results = new AtomicInteger();
        agent.addEventListener((buffer, offset, length) -> {
            if (EventFrame.templateId(buffer, offset) == CommandResultDecoder.TEMPLATE_ID) {
                results.incrementAndGet();
            }
        });
        agent.start();
        final ClusterRequests requests = agent.requests();
        MemberProcesses.await("connection", requests::isConnected);
        final TestMarket market = new TestMarket(requests);
        final int makers = 200;
        for (int i = 0; i < makers; i++) {
            TestMarket.ok(market.sell(100 + i, 1, "maker-" + i));
        }
        final Outcome sweep = TestMarket.ok(market.buy(1_000, makers + 1, "taker"));

        assertEquals(makers, sweep.fills().size());
        assertEquals(makers, sweep.executedLots());
        assertEquals(1, sweep.remainingLots());
        assertEquals(OrderStatus.PARTIALLY_FILLED, sweep.status());
        assertEquals(100 + makers - 1, sweep.fills().get(makers - 1).priceTicks());
        assertEquals(sweep.executedQuote(), sweep.fills().stream().mapToLong(Outcome.Fill::quoteAmount).sum());
        // Expect one result per command: seven for the setup, one per maker and one for the taker.
        MemberProcesses.await("results", () -> results.get() == 7 + makers + 1);
    }

    /** While it reads the past, a gateway does not see that a key is revoked. */
    @Test
    void shouldServeOnlyWhenItHasReadTheRecentEvents(@TempDir final Path folder) {
        final MemberProcesses cluster = cluster(folder);
        final TestMarket market = new TestMarket(connect(cluster).requests());
        final List<CompletableFuture<Outcome>> orders =
            IntStream.range(0, 1_000).mapToObj(i -> market.buy(10, 1, "order-" + i)).toList();
        orders.forEach(TestMarket::ok);
        final long past = TestMarket.get(orders.getLast()).eventSequence();
        final SlowReader reader = new SlowReader();
        final ClusterAgent second = closed(new ClusterAgent(new ClusterAgentConfiguration(
            2, cluster.key(2), cluster.endpoints(), closed(AeronConnection.connect(null, cluster.endpoints())), DEADLINE_NS)));
        second.clientSessionListener(reader, 1 << 20);

        second.start();
        MemberProcesses.await("connection", second.requests()::isConnected);

        final long read = reader.eventSequence;
        assertTrue(read >= past, () -> "connected at event " + read + " of " + past);
    }

    private static final class SlowReader implements ClientSessionListener {
        private volatile long eventSequence;

        @Override
        public void onStreamEvent(final DirectBuffer buffer, final int offset) {
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(200));
            eventSequence = EventFrame.eventSequence(buffer, offset);
        }

        @Override
        public int doWork(final long nowNs) {
            return 0;
        }

        @Override
        public void onEventsLost() {
        }

        @Override
        public void onNotSent(final long accountId, final int clientSessionId, final long request) {
        }
    }

    @Test
    void shouldTellOutcomesAsTheyAre(@TempDir final Path folder) {
        final ClusterRequests requests = connect(cluster(folder)).requests();
        final TestMarket market = new TestMarket(requests);

        final long orderId = TestMarket.ok(market.buy(50, 10, "one")).subjectId();
        assertEquals(ResultCode.DUPLICATE_CLIENT_ORDER_ID, TestMarket.get(market.buy(50, 11, "one")).code());
        final Outcome replaced = TestMarket.ok(requests.replaceOrder(
            market.buyer, 0, "one", ClusterRequests.REPLACE_ATOMIC,
            NewOrder.limit(TimeInForce.GTC, 60, 5, "two")));
        assertTrue(replaced.subjectId() > orderId);
        assertEquals(ResultCode.UNKNOWN_ORDER, TestMarket.get(requests.replaceOrder(
            market.buyer, 0, "one", ClusterRequests.REPLACE_ATOMIC,
            NewOrder.limit(TimeInForce.GTC, 60, 5, "three"))).code());
        assertEquals(List.of("two"), market.openOrders(market.buyer));
        final ClusterRequests.OpenOrder open =
            TestMarket.get(requests.openOrder(market.buyer, 0, "two")).orders().get(0);
        assertEquals(60, open.terms().priceTicks());
        assertEquals(5, open.terms().quantityLots());
        assertEquals(1, TestMarket.ok(requests.cancelAll(market.buyer, 0, null, 0)).count());
        assertEquals(List.of(), TestMarket.get(requests.openOrder(market.buyer, 0, "two")).orders());

        final UUID withdrawal = UUID.randomUUID();
        final Outcome taken = TestMarket.ok(
            requests.requestWithdrawal(market.buyer, market.quoteAssetId, 7, withdrawal, true));
        assertEquals(TestMarket.AMOUNT - 7, taken.available());
        assertEquals(taken.subjectId(), TestMarket.ok(
            requests.requestWithdrawal(market.buyer, market.quoteAssetId, 7, withdrawal, true)).subjectId());
        final ClusterRequests.AssetTotals totals = TestMarket.get(requests.assetTotals(market.quoteAssetId));
        assertEquals(TestMarket.AMOUNT - 7, totals.accountsTotal());
        assertEquals(7, totals.withdrawalsTotal());
        assertEquals(2, TestMarket.get(requests.stateHash()).accountCount());

        assertEquals(ExchangeKind.UNDECIDED, TestMarket.get(requests.exchangeKind()));
        TestMarket.ok(requests.depositPlayMoney(market.buyer, market.quoteAssetId, 7, UUID.randomUUID()));
        TestMarket.ok(requests.operator().declareExchangeKind(ExchangeKind.REAL));
        assertEquals(ExchangeKind.REAL, TestMarket.get(requests.exchangeKind()));
        assertEquals(ResultCode.WRONG_EXCHANGE_KIND,
            TestMarket.get(requests.operator().declareExchangeKind(ExchangeKind.DEMO)).code());
        assertEquals(ResultCode.WRONG_EXCHANGE_KIND,
            TestMarket.get(requests.depositPlayMoney(market.buyer, market.quoteAssetId, 7, UUID.randomUUID())).code());
    }

    @Test
    void shouldSayNoLeaderInTimeAndSendNothingLater(@TempDir final Path folder) {
        final MemberProcesses cluster = new MemberProcesses(folder, 1);
        final ClusterAgent agent = agent(cluster, TimeUnit.MILLISECONDS.toNanos(600));
        agent.start();
        final long startNs = System.nanoTime();
        final UUID externalId = UUID.randomUUID();
        final CompletableFuture<Outcome> command = agent.requests().createAccount(externalId);
        final CompletableFuture<ClusterRequests.StateHash> query = agent.requests().stateHash();
        assertEquals(Reason.NO_LEADER, RequestQueueTest.reason(command));
        assertEquals(Reason.NO_LEADER, RequestQueueTest.reason(query));
        final long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        assertTrue(elapsedMs >= 600 && elapsedMs < 15_000, "after ms " + elapsedMs);
        assertFalse(agent.requests().isConnected());

        closed(ClusterNode.launch(ClusterNode.parse(cluster.arguments(0))));
        final ClusterRequests requests = agent.requests();
        MemberProcesses.await("connection", requests::isConnected);
        MemberProcesses.await("answer", () -> !requests.stateHash().isCompletedExceptionally());
        assertEquals(0, TestMarket.get(connect2(cluster).stateHash()).accountCount());
    }

    /** Connects with longer timeouts than the agent under test. */
    private ClusterRequests connect2(final MemberProcesses cluster) {
        final AeronConnection aeron = closed(AeronConnection.connect(null, cluster.endpoints()));
        final ClusterAgent agent = closed(new ClusterAgent(
            new ClusterAgentConfiguration(2, cluster.key(2), cluster.endpoints(), aeron, DEADLINE_NS)));
        agent.start();
        return agent.requests();
    }

    @Test
    void shouldSaySoWhenClosed(@TempDir final Path folder) {
        final ClusterAgent agent = agent(new MemberProcesses(folder, 1), DEADLINE_NS);
        agent.start();
        final CompletableFuture<Outcome> before = agent.requests().createAccount(UUID.randomUUID());
        agent.close();
        assertEquals(Reason.NO_LEADER, RequestQueueTest.reason(before));
        assertEquals(Reason.NO_LEADER, RequestQueueTest.reason(agent.requests().createAccount(UUID.randomUUID())));
    }
}
