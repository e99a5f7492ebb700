package io.bourse.deploy.warmup;

import io.bourse.deploy.process.Processes;
import io.bourse.load.MixedLoad;
import io.micrometer.core.instrument.Metrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Sends orders through a {@link ScratchExchange}, so that the JVM has loaded and compiled their path before the real role starts.
 * The role opens its ports only afterwards. So whoever waits for the role also waits for its warm-up, and the two never run at
 * the same time. The metrics of the process must also start afterwards.
 */
public final class WarmUp {
    /**
     * Requests per flow in each pass. The JVM compiles a method after 200 calls, but demands more while its compilers are busy.
     * So the first pass loads the classes and compiles the libraries, the second one most of the path, and the third one
     * what the compilers have passed over.
     */
    private static final List<Integer> PASSES = List.of(300, 500, 500);
    /** After this time, no further request is sent. */
    private static final Duration TIME_MAX = Duration.ofSeconds(20);
    /** The role waits so much longer for the scratch exchange to close. */
    private static final Duration CLOSE_TIME_MAX = Duration.ofSeconds(10);
    /** Each look at the other processes opens a connection to them. */
    private static final long LOOK_INTERVAL_MS = 500;
    /** The compilers count as idle if they finish no method in this time. */
    private static final long QUIET_MS = 100;
    /** The first compiler is done in this many of those intervals. The optimising one would take many seconds. */
    private static final int COMPILER_LOOKS_MAX = 10;
    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);

    private final long beginNs = System.nanoTime();
    private final StartingRole role;
    private final BooleanSupplier isWanted;
    private volatile boolean isStopped;

    private WarmUp(final StartingRole role, final BooleanSupplier isWanted) {
        this.role = role;
        this.isWanted = isWanted;
    }

    /**
     * Warms up this process if the {@link WarmUpMode} says so. A failure is only logged, because a cold role still serves.
     *
     * @throws IllegalArgumentException if the mode is unknown
     */
    public static void before(final StartingRole role) {
        before(role, SpareTime::isEnough);
    }

    static void before(final StartingRole role, final BooleanSupplier hasSpareTime) {
        final WarmUpMode mode = WarmUpMode.ofThisProcess();
        final BooleanSupplier isWanted = mode.condition(role.isCovered());
        if (!isWanted.getAsBoolean()) {
            return;
        }
        if (mode == WarmUpMode.AUTO && !hasSpareTime.getAsBoolean()) {
            LOG.info("the role starts without a warm-up, because the machine cannot spare half a core for it");
            return;
        }
        new WarmUp(role, isWanted).run();
    }

    private void run() {
        LOG.info("the order path is warmed up on a scratch exchange for at most {} s", TIME_MAX.toSeconds());
        final FutureTask<Long> task = new FutureTask<>(this::exercise);
        try (LogSilence _ = new LogSilence(LOG)) {
            Thread.ofPlatform().daemon().name("warm-up").start(task);
            final long requestCount = await(task);
            // Otherwise the remains of the scratch exchange would cause a long collection while the role serves.
            System.gc();
            // Another thread reports that collection, which must not count as a pause of the role.
            Processes.pause(QUIET_MS);
            LOG.info("the warm-up has ended after {} requests and {} ms", requestCount, elapsed().toMillis());
        } catch (final ExecutionException failure) {
            LOG.warn("the warm-up has failed, so the first requests will be slower", failure.getCause());
        } catch (final TimeoutException stuck) {
            task.cancel(true);
            LOG.warn("the warm-up has not ended within {} s, and the role starts without it", elapsed().toSeconds());
        } catch (final InterruptedException interrupted) {
            task.cancel(true);
            Thread.currentThread().interrupt();
        } finally {
            // A meter of the scratch gateway would take the place of the real one with the same name.
            Metrics.globalRegistry.clear();
        }
    }

    /** Stops the task when its time is up or the exchange needs this role, and waits for its end. */
    private long await(final FutureTask<Long> task) throws ExecutionException, InterruptedException, TimeoutException {
        while (!task.isDone() && !isStopped) {
            isStopped = elapsed().compareTo(TIME_MAX) >= 0 || !isWanted.getAsBoolean();
            Processes.await(task::isDone, LOOK_INTERVAL_MS);
        }
        return task.get(CLOSE_TIME_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns the number of responses. */
    private long exercise() throws IOException {
        long answeredCount = 0;
        try (ScratchExchange exchange = ScratchExchange.launch(role.cluster())) {
            for (final int requestsPerFlow : PASSES) {
                if (!isStopped) {
                    answeredCount += send(exchange, requestsPerFlow);
                    awaitCompilers();
                }
            }
        }
        return answeredCount;
    }

    private long send(final ScratchExchange exchange, final int requestsPerFlow) throws IOException {
        try (MixedLoad load =
            new MixedLoad(exchange.ports(), ScratchMarket.INSTRUMENT, exchange::newUser, role.flows(), requestsPerFlow)) {
            while (!load.isComplete() && !isStopped) {
                load.sendRound();
            }
            return load.answeredCount();
        }
    }

    private void awaitCompilers() {
        final CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
        if (compilers == null) {
            return;
        }
        for (int i = 0; i < COMPILER_LOOKS_MAX && !isStopped; i++) {
            final long knownMs = compilers.getTotalCompilationTime();
            Processes.pause(QUIET_MS);
            if (compilers.getTotalCompilationTime() == knownMs) {
                return;
            }
        }
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beginNs);
    }
}
