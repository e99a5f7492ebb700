package io.bourse.simulator.host;

import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.simulator.loader.Replaces;
import io.netty.channel.ChannelFuture;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The simulator's stand-ins for time, randomness and threads. The loader calls them in place of the methods of the JDK. Waits
 * without a timeout need no stand-in, because they already block only the calling virtual thread.
 */
public final class JdkCalls {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static Scheduler scheduler;

    private JdkCalls() {
    }

    /** Directs all later calls to the scheduler of a run. */
    public static void use(final Scheduler ofRun) {
        scheduler = ofRun;
    }

    /** The process that is calling. */
    public static Host caller() {
        return scheduler.running();
    }

    // ---- time

    @Replaces(System.class)
    public static long nanoTime() {
        return scheduler.nowNs();
    }

    @Replaces(System.class)
    public static long currentTimeMillis() {
        return caller().timeMs();
    }

    @Replaces(Instant.class)
    public static Instant now() {
        return Instant.ofEpochSecond(0, caller().timeNs());
    }

    @Replaces(LocalDateTime.class)
    public static LocalDateTime now(final ZoneId zone) {
        return LocalDateTime.ofInstant(now(), zone);
    }

    @Replaces(LocalDateTime.class)
    public static LocalDateTime now(final Clock clock) {
        return now(clock.getZone());
    }

    @Replaces(Clock.class)
    public static long millis(final Clock clock) {
        return currentTimeMillis();
    }

    @Replaces(Clock.class)
    public static Instant instant(final Clock clock) {
        return now();
    }

    @Replaces(InstantSource.class)
    public static InstantSource system() {
        return JdkCalls::now;
    }

    // ---- randomness

    @Replaces(SecureRandom.class)
    public static void nextBytes(final SecureRandom source, final byte[] bytes) {
        scheduler.random().nextBytes(bytes);
    }

    @Replaces(SecureRandom.class)
    public static int nextInt(final SecureRandom source, final int bound) {
        return scheduler.random().nextInt(bound);
    }

    @Replaces(SecureRandom.class)
    public static long nextLong(final SecureRandom source, final long bound) {
        return scheduler.random().nextLong(bound);
    }

    @Replaces(ThreadLocalRandom.class)
    public static int nextInt(final ThreadLocalRandom source, final int bound) {
        return scheduler.random().nextInt(bound);
    }

    @Replaces(ThreadLocalRandom.class)
    public static int nextInt(final ThreadLocalRandom source, final int origin, final int bound) {
        return scheduler.random().nextInt(origin, bound);
    }

    @Replaces(ThreadLocalRandom.class)
    public static long nextLong(final ThreadLocalRandom source) {
        return scheduler.random().nextLong();
    }

    @Replaces(ThreadLocalRandom.class)
    public static long nextLong(final ThreadLocalRandom source, final long bound) {
        return scheduler.random().nextLong(bound);
    }

    @Replaces(UUID.class)
    public static UUID randomUUID() {
        return new UUID(scheduler.random().nextLong(), scheduler.random().nextLong());
    }

    // ---- threads

    @Replaces(Thread.class)
    public static Thread.Builder.OfVirtual ofVirtual() {
        return caller().threads();
    }

    @Replaces(Thread.Builder.OfPlatform.class)
    public static ThreadFactory factory(final Thread.Builder.OfPlatform builder) {
        return caller().threads().factory();
    }

    @Replaces(Executors.class)
    public static ExecutorService newThreadPerTaskExecutor(final ThreadFactory threads) {
        return new ThreadPerTask(threads);
    }

    @Replaces(Executors.class)
    public static ScheduledExecutorService newSingleThreadScheduledExecutor(final ThreadFactory threads) {
        return new VirtualTimer(caller());
    }

    @Replaces(Executors.class)
    public static ScheduledExecutorService newScheduledThreadPool(final int count, final ThreadFactory threads) {
        return new VirtualTimer(caller());
    }

    // ---- waits with a timeout

    @Replaces(LockSupport.class)
    public static void parkNanos(final long durationNs) {
        caller().park(durationNs);
    }

    @Replaces(LockSupport.class)
    public static void parkNanos(final Object blocker, final long durationNs) {
        caller().park(durationNs);
    }

    @Replaces(Thread.class)
    public static void sleep(final long durationMs) throws InterruptedException {
        caller().sleep(TimeUnit.MILLISECONDS.toNanos(durationMs));
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    @Replaces(Thread.class)
    public static void join(final Thread thread, final long timeoutMs) {
        poll(() -> !thread.isAlive(), timeoutMs == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    @Replaces(Semaphore.class)
    public static boolean tryAcquire(final Semaphore semaphore, final long timeout, final TimeUnit unit) {
        return poll(semaphore::tryAcquire, unit.toNanos(timeout));
    }

    @Replaces(CompletableFuture.class)
    public static <T> CompletableFuture<T> orTimeout(final CompletableFuture<T> future, final long timeout, final TimeUnit unit) {
        return unlessDone(future, unit.toNanos(timeout), () -> future.completeExceptionally(new TimeoutException()));
    }

    @Replaces(CompletableFuture.class)
    public static <T> CompletableFuture<T> completeOnTimeout(
        final CompletableFuture<T> future, final T value, final long timeout, final TimeUnit unit) {
        return unlessDone(future, unit.toNanos(timeout), () -> future.complete(value));
    }

    @Replaces(CompletableFuture.class)
    public static <T> T get(final CompletableFuture<T> future, final long timeout, final TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException {
        completeOnTimeout(future.handle((value, failure) -> null), null, timeout, unit).join();
        if (!future.isDone()) {
            throw new TimeoutException();
        }
        return future.get();
    }

    // ---- Netty waits on a monitor, from which a real thread of the JVM would wake the caller

    @Replaces(ChannelFuture.class)
    public static ChannelFuture awaitUninterruptibly(final ChannelFuture future) {
        poll(future::isDone, Long.MAX_VALUE);
        return future;
    }

    @Replaces(Future.class)
    public static <T> Future<T> awaitUninterruptibly(final Future<T> future) {
        poll(future::isDone, Long.MAX_VALUE);
        return future;
    }

    @Replaces(ChannelFuture.class)
    public static boolean awaitUninterruptibly(final ChannelFuture future, final long timeout, final TimeUnit unit) {
        return poll(future::isDone, unit.toNanos(timeout));
    }

    @Replaces(Future.class)
    public static boolean awaitUninterruptibly(final Future<?> future, final long timeout, final TimeUnit unit) {
        return poll(future::isDone, unit.toNanos(timeout));
    }

    /**
     * A group listens to this future of each loop. A real thread would notify it, and could then hold a lock for which a
     * simulated thread waits. The group therefore gets a future that never completes.
     */
    @Replaces(EventExecutor.class)
    public static Future<?> terminationFuture(final EventExecutor loop) {
        return loop.newPromise();
    }

    /** The future of the group never completes, so this returns the future of its only loop. */
    @Replaces(EventLoops.class)
    public static Future<?> shutdownGracefully(
        final EventLoops loops, final long quietPeriod, final long timeout, final TimeUnit unit) {
        return loops.next().shutdownGracefully(quietPeriod, timeout, unit);
    }

    static boolean poll(final BooleanSupplier condition, final long timeoutNs) {
        final long beginNs = nanoTime();
        while (!condition.getAsBoolean()) {
            if (nanoTime() - beginNs >= timeoutNs) {
                return false;
            }
            caller().sleep(POLL_NS);
        }
        return true;
    }

    private static <T> CompletableFuture<T> unlessDone(
        final CompletableFuture<T> future, final long timeoutNs, final Runnable onTimeout) {
        final Host host = caller();
        final Scheduler.Task timeout = host.after(timeoutNs, () -> host.threads().start(onTimeout));
        future.whenComplete((value, failure) -> timeout.cancel());
        return future;
    }
}
