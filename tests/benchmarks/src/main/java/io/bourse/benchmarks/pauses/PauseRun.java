package io.bourse.benchmarks.pauses;

import io.bourse.client.rest.RestClient;
import io.bourse.client.trading.TradingClient;
import io.bourse.client.trading.TradingClientConfiguration;
import io.bourse.client.trading.TradingListener;
import io.bourse.deploy.config.DataFolder;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.process.Progress;
import io.bourse.load.BinaryLoadClient;
import io.bourse.load.LoadException;
import io.bourse.load.LoadGenerator;
import io.bourse.load.LoadMarket;
import io.bourse.load.OrderMix;
import io.bourse.trading.BestPricesDecoder;
import io.bourse.trading.BookDepth;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps a steady load on an exchange, and lets events happen to it. */
final class PauseRun implements AutoCloseable {
    static final int RATE = 1_000;
    private static final int CONNECTIONS = 10;
    /** The other requests are cancels. No order trades, so every rejection is a failure. */
    private static final int NEW_ORDER_PERCENT = 60;
    private static final long QUIET_MS = 10_000;
    /** An event includes this time after its end, in which its effects may still arrive. */
    private static final long AFTERMATH_MS = 2_000;

    private final ScheduledExecutorService background =
        Executors.newScheduledThreadPool(3, Thread.ofPlatform().daemon().factory());
    private final AtomicLong peakMemoryBytes = new AtomicLong();
    private final MeasuredExchange exchange;
    private final Progress progress;
    private final long warmUpMs;
    private final LoadMarket crowded;
    private final RestClient subscriber;
    private final Population population;
    private final Timeline timeline;
    private final BinaryLoadClient client;
    private final LoadGenerator generator;
    private final Future<?> load;
    private String killedMember;

    /** One occurrence of an event, with its slots in the timeline and the processor time of all members per request. */
    record Sample(PauseEvent event, int accounts, int fromSlot, int toSlot, long elections, double membersUs) {
    }

    PauseRun(final MeasuredExchange exchange, final int accounts, final long warmUpMs, final Progress progress)
        throws IOException, InterruptedException {
        this.exchange = exchange;
        this.warmUpMs = warmUpMs;
        this.progress = progress;
        final Path data = exchange.folder().root();
        population = Population.of(exchange, background, progress);
        background.scheduleWithFixedDelay(
            () -> peakMemoryBytes.accumulateAndGet(exchange.memberMemoryBytes(), Math::max), 0, 1, TimeUnit.SECONDS);

        crowded = LoadMarket.of(data, Population.MARKET.symbol());
        subscriber = crowded.newUsers(1)[0];
        final LoadMarket timed = LoadMarket.of(data, DemoMarket.all().getFirst().symbol());
        final RestClient[] users = timed.newUsers(CONNECTIONS);
        population.growTo(accounts);

        client = new BinaryLoadClient(timed, users);
        timeline = new Timeline(System.nanoTime());
        final OrderMix mix = new OrderMix(NEW_ORDER_PERCENT, 0, CONNECTIONS, timed.middleTicks(), 1, 1);
        generator = new LoadGenerator(client, mix, timeline);
        load = background.submit(() -> generator.atRate(RATE, Timeline.DURATION_NS_MAX));
        Thread.sleep(2 * warmUpMs);
    }

    Timeline timeline() {
        return timeline;
    }

    long peakMemoryBytes() {
        return peakMemoryBytes.get();
    }

    /** Lets an event happen to an exchange that has this many accounts, or that grows to them. */
    Sample measure(final PauseEvent event, final int accounts) throws IOException, InterruptedException {
        exchange.prepare();
        final long termId = exchange.leadershipTermId();
        final long processorNs = exchange.processorTimeNs();
        final long answeredCount = timeline.answeredCount();
        final int fromSlot = timeline.slot(System.nanoTime());
        cause(event, accounts);
        Thread.sleep(AFTERMATH_MS);
        final int toSlot = timeline.slot(System.nanoTime());
        MeasuredExchange.await("the requests have their responses", () -> hasResponses(toSlot));
        final Sample sample = new Sample(event, accounts, fromSlot, toSlot, exchange.leadershipTermId() - termId,
            (exchange.processorTimeNs() - processorNs) / 1e3 / (timeline.answeredCount() - answeredCount));
        progress.step(String.format(Locale.ROOT, "%s with %,d accounts took %d s: slowest request %,.0f ms, %,d failed",
            event.text(), accounts, (toSlot - fromSlot) / Timeline.SLOTS_PER_SECOND, timeline.slowestMs(fromSlot, toSlot),
            timeline.failedCount(fromSlot, toSlot)));
        undo(event);
        return sample;
    }

    @Override
    public void close() {
        generator.stop();
        background.close();
        client.close();
    }

    private boolean hasResponses(final int slot) {
        if (load.state() == Future.State.FAILED) {
            throw new LoadException("the load has ended: " + load.exceptionNow().getMessage());
        }
        return timeline.slowestMs(slot, slot + 1) > 0;
    }

    private void cause(final PauseEvent event, final int accounts) throws IOException, InterruptedException {
        switch (event) {
            case GROWTH -> {
                population.growTo(accounts);
                exchange.awaitSettled();
            }
            case SNAPSHOT -> exchange.run("snapshot");
            case BACKUP -> exchange.run("cluster", "backup", "--once", "--to=" + exchange.backupFolder());
            case REDIS -> exchange.run("rebuild", "redis");
            case RECONCILE -> exchange.run("check", "stores");
            case SUBSCRIPTION -> subscribe();
            case FAILOVER -> killedMember = exchange.killLeader();
            default -> Thread.sleep(QUIET_MS);
        }
    }

    /** Makes the next occurrence of an event equal to this one. */
    private void undo(final PauseEvent event) throws InterruptedException {
        switch (event) {
            case BACKUP -> DataFolder.deleteTree(exchange.backupFolder());
            case SUBSCRIPTION -> {
                exchange.run("cluster", "kill", "gateway");
                startAndWarmUp("gateway");
            }
            case FAILOVER -> startAndWarmUp(killedMember);
            default -> {
                // The other events leave nothing behind.
            }
        }
    }

    private void startAndWarmUp(final String role) throws InterruptedException {
        exchange.run("cluster", "start", role);
        exchange.awaitSettled();
        Thread.sleep(warmUpMs);
    }

    private void subscribe() {
        final AtomicBoolean hasBook = new AtomicBoolean();
        final TradingListener listener = new TradingListener() {
            @Override
            public void onBestPrices(final BestPricesDecoder best) {
                hasBook.set(true);
            }
        };
        try (TradingClient reader = new TradingClient(new TradingClientConfiguration(
            List.of(crowded.exchange().binaryAddress()), subscriber.apiKey(), subscriber.apiSecret(), 1, 0))) {
            reader.subscribe(crowded.instrument().instrumentId(), BookDepth.LEVELS);
            MeasuredExchange.await("the subscriber has its book", () -> {
                int work;
                do {
                    work = reader.poll(listener);
                } while (work > 0);
                return hasBook.get();
            });
        }
    }
}
