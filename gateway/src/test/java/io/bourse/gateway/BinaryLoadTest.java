package io.bourse.gateway;

import com.sun.management.ThreadMXBean;
import io.bourse.gateway.testing.PolledClient;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.trading.BestPricesDecoder;
import io.bourse.trading.BookDepth;
import io.bourse.trading.Side;
import io.netty.channel.epoll.Epoll;
import io.netty.util.ResourceLeakDetector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Measures the cost of messages, sessions and subscribers. The test prints its figures and asserts no times. A long run takes
 * {@code -Dbinary.sessions=1000 -Dbinary.rounds=5 -Dbinary.orders=2000 -Dsbe.enable.precedence.checks=false}.
 */
@Timeout(400)
@Tag("protocols")
class BinaryLoadTest {
    private static final int SESSIONS = Integer.getInteger("binary.sessions", 100);
    private static final int ROUNDS = Integer.getInteger("binary.rounds", 1);
    private static final int ORDERS = Integer.getInteger("binary.orders", 500);
    private static final int BATCH = 100;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final ResourceLeakDetector.Level LEAK_DETECTION = ResourceLeakDetector.getLevel();
    private static TestExchange exchange;

    @BeforeAll
    static void start() throws Exception {
        // Leak detection allocates for each buffer.
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.DISABLED);
        exchange = TestExchange.start();
        exchange.defineAssets("BIN", "QUO");
        exchange.defineMarket("BIN", "QUO");
    }

    @AfterAll
    static void stop() {
        exchange.close();
        ResourceLeakDetector.setLevel(LEAK_DETECTION);
    }

    /** The smallest object has 16 bytes. Without epoll, the JDK allocates for each read and write of a socket. */
    @Test
    void shouldAllocateNothingPerMessage() throws Exception {
        final Set<Thread> others = Thread.getAllStackTraces().keySet();
        try (Gateway gateway = exchange.gateway(2, "--binary-port", "0", "--binary-requests-per-second", "1000000");
            PolledClient trader = new PolledClient(exchange.trader(), gateway.binaryPort())) {
            trader.client.subscribe(1, BookDepth.ORDERS);
            quote(trader, 100 * ROUNDS);
            final List<Thread> threads = threads(others);
            final int requests = 2 * BATCH * 100 * ROUNDS;
            final Map<String, Double> bytes =
                cost(THREADS::getThreadAllocatedBytes, threads, requests, () -> quote(trader, 100 * ROUNDS));
            System.out.println("figure: bytes per request: " + bytes);
            assertEquals(2L * requests, trader.executedCount());
            assertTrue(bytes.size() >= 4, bytes::toString);
            bytes.values().forEach(each -> assertTrue(each < (Epoll.isAvailable() ? 16 : 128), bytes::toString));
        }
    }

    /**
     * Aeron's media driver allocates in every duty cycle, which would hide an object per read or write. This gateway uses the
     * member's driver, so that its threads run only its own code.
     */
    @Test
    void shouldAllocateNothingPerSystemCall() throws Exception {
        assumeTrue(Epoll.isAvailable(), "without epoll, the JDK allocates for each read and write");
        final Set<Thread> others = Thread.getAllStackTraces().keySet();
        try (Gateway gateway = exchange.gateway(5, "--binary-port", "0", "--aeron-dir", exchange.aeronFolder());
            PolledClient trader = new PolledClient(exchange.trader(), gateway.binaryPort())) {
            trader.client.subscribe(1, BookDepth.ORDERS);
            trader.exchangeOrders(ORDERS, 1);
            final List<Thread> threads =
                threads(others).stream().filter(thread -> thread.getName().startsWith("gateway-http")).toList();
            final Map<String, Double> cpuNs =
                cost(THREADS::getThreadCpuTime, threads, ORDERS, () -> trader.exchangeOrders(ORDERS, 1));
            assertTrue(cpuNs.values().stream().anyMatch(each -> each > 1_000), () -> "other threads serve: " + cpuNs);
            // A median, because one buffer that grows once would count as much as an object for each of so few requests.
            final List<Map<String, Double>> series = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                series.add(cost(THREADS::getThreadAllocatedBytes, threads, ORDERS, () -> trader.exchangeOrders(ORDERS, 1)));
            }
            final Map<String, Double> single = series.getFirst().keySet().stream().collect(Collectors.toMap(
                thread -> thread, thread -> series.stream().map(each -> each.get(thread)).sorted().toList().get(1)));
            System.out.println("figure: bytes per request with a system call for each: " + single);
            single.values().forEach(each -> assertTrue(each < 16, single::toString));
        }
    }

    @Test
    void shouldSendEveryUpdateToAHundredSubscribers() throws Exception {
        final Set<Thread> others = Thread.getAllStackTraces().keySet();
        final List<Subscriber> subscribers = new ArrayList<>();
        try (Gateway gateway = exchange.gateway(4, "--binary-port", "0", "--binary-requests-per-second", "1000000");
            PolledClient trader = new PolledClient(exchange.trader(), gateway.binaryPort())) {
            // The first round is the warm-up.
            for (final int count : new int[] {1, 1, 100}) {
                while (subscribers.size() < count) {
                    subscribers.add(new Subscriber(gateway.binaryPort()));
                }
                subscribers.forEach(each -> each.await(() -> each.updateId >= Math.max(0, subscribers.getFirst().updateId)));
                final int requests = 2 * BATCH * 10 * ROUNDS;
                final long last = subscribers.getFirst().updateId + requests;
                System.out.println("figure: ns of processor time per request with " + count + " subscribers: " +
                    cost(THREADS::getThreadCpuTime, threads(others), requests, () -> {
                        quote(trader, 10 * ROUNDS);
                        subscribers.forEach(each -> each.await(() -> each.updateId == last));
                    }));
            }
        } finally {
            subscribers.forEach(PolledClient::close);
        }
    }

    private static final class Subscriber extends PolledClient {
        private long updateId = -1;

        Subscriber(final int port) throws Exception {
            super(exchange.trader(), port);
            client.subscribe(1, BookDepth.ORDERS);
        }

        @Override
        public void onBestPrices(final BestPricesDecoder best) {
            assertTrue(updateId < 0 || best.previousUpdateId() == updateId);
            updateId = best.updateId();
        }
    }

    @Test
    void shouldServeAllSessionsBesideANoisyNeighbour() throws Exception {
        final List<PolledClient> sessions = new ArrayList<>();
        try (Gateway gateway = exchange.gateway(
            3, "--binary-port", "0", "--connections-per-address", "5000", "--binary-requests-per-second", "1000");
            PolledClient noisy = new PolledClient(exchange.trader(), gateway.binaryPort())) {
            for (int i = 0; i < SESSIONS; i++) {
                sessions.add(new PolledClient(exchange.trader(), gateway.binaryPort()));
            }
            sessions.forEach(session -> session.exchangeOrders(1, 10));
            for (int round = 0; round < ROUNDS; round++) {
                final String alone = latency(sessions);
                final AtomicBoolean isOver = new AtomicBoolean();
                final CountDownLatch isThrottled = new CountDownLatch(1);
                final CompletableFuture<Void> noise = CompletableFuture.runAsync(() -> {
                    noisy.exchangeOrders(5, 1_000);
                    isThrottled.countDown();
                    while (!isOver.get()) {
                        noisy.exchangeOrders(1, 1_000);
                    }
                });
                assertTrue(isThrottled.await(1, TimeUnit.MINUTES));
                System.out.println("figure: " + SESSIONS + " sessions " + alone + ", beside a noisy one " + latency(sessions));
                isOver.set(true);
                noise.get();
            }
            assertTrue(noisy.refusedCount() > 0);
            assertEquals(10L * SESSIONS + 2L * ROUNDS * ORDERS, sessions.stream().mapToLong(PolledClient::executedCount).sum());
            sessions.forEach(session -> assertEquals(List.of(), session.disconnects));
        } finally {
            sessions.forEach(PolledClient::close);
        }
    }

    /** The threads of the client, of the member's service, and of a gateway that was started after the other threads. */
    private static List<Thread> threads(final Set<Thread> others) {
        return Thread.getAllStackTraces().keySet().stream().filter(thread ->
            thread == Thread.currentThread() || thread.getName().endsWith("-service") ||
            !others.contains(thread) && thread.getName().matches("gateway-http.*|cluster-agent")).toList();
    }

    /** Returns the increase per request of a per-thread counter. */
    private static Map<String, Double> cost(
        final UnaryOperator<long[]> counters, final List<Thread> threads, final int requests, final Runnable work) {
        final long[] ids = threads.stream().mapToLong(Thread::threadId).toArray();
        final long[] before = counters.apply(ids);
        work.run();
        final long[] after = counters.apply(ids);
        final Map<String, Double> costs = new TreeMap<>();
        for (int i = 0; i < ids.length; i++) {
            costs.put(threads.get(i).getName(), (double) (after[i] - before[i]) / requests);
        }
        return costs;
    }

    /** Enters and cancels resting orders. */
    private static void quote(final PolledClient trader, final int batchCount) {
        trader.awaitResponses();
        for (int batch = 0; batch < batchCount; batch++) {
            for (int id = 1; id <= BATCH; id++) {
                trader.client.newOrder().instrumentId(1).clientOrderId(id).side(Side.BUY).price(100 + id).quantity(1);
                trader.client.send();
                trader.client.cancelOrder().clientOrderId(id);
                trader.client.send();
            }
            trader.awaitResponses();
        }
    }

    /** The sessions take turns, with one order at a time and at most one per ms. */
    private static String latency(final List<PolledClient> sessions) {
        final long[] timesNs = new long[ORDERS];
        for (int i = 0; i < ORDERS; i++) {
            final long startNs = System.nanoTime();
            sessions.get(i % SESSIONS).exchangeOrders(1, 1);
            timesNs[i] = System.nanoTime() - startNs;
            LockSupport.parkNanos(1_000_000 - timesNs[i]);
        }
        Arrays.sort(timesNs);
        return "p50 " + timesNs[ORDERS / 2] / 1_000 + " us, p99 " + timesNs[ORDERS * 99 / 100] / 1_000 + " us";
    }
}
