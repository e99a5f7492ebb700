package io.bourse.simulator.host;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** A scheduled executor on the virtual clock. Each task has a thread of its own. */
final class VirtualTimer extends AbstractExecutorService implements ScheduledExecutorService {
    private final Host host;
    private boolean isShutdown;

    VirtualTimer(final Host host) {
        this.host = host;
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        final Runnable action, final long firstDelay, final long delay, final TimeUnit unit) {
        return start(new Job<>(Executors.callable(action), unit.toNanos(firstDelay), unit.toNanos(delay)));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(
        final Runnable action, final long firstDelay, final long period, final TimeUnit unit) {
        throw new UnsupportedOperationException("the simulator has no fixed rates yet");
    }

    @Override
    public ScheduledFuture<?> schedule(final Runnable action, final long delay, final TimeUnit unit) {
        return schedule(Executors.callable(action), delay, unit);
    }

    @Override
    public <V> ScheduledFuture<V> schedule(final Callable<V> action, final long delay, final TimeUnit unit) {
        return start(new Job<>(action, unit.toNanos(delay), 0));
    }

    @Override
    public void execute(final Runnable action) {
        schedule(action, 0, TimeUnit.NANOSECONDS);
    }

    @Override
    public void shutdown() {
        isShutdown = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown;
    }

    @Override
    public boolean awaitTermination(final long timeout, final TimeUnit unit) {
        return isShutdown;
    }

    private <V> Job<V> start(final Job<V> job) {
        host.threads().start(job::loop);
        return job;
    }

    private final class Job<V> extends FutureTask<V> implements ScheduledFuture<V> {
        /** 0 for a job that runs once. */
        private final long intervalNs;
        private long dueNs;

        Job(final Callable<V> action, final long delayNs, final long intervalNs) {
            super(action);
            this.intervalNs = intervalNs;
            dueNs = host.scheduler().nowNs() + delayNs;
        }

        void loop() {
            host.sleep(getDelay(TimeUnit.NANOSECONDS));
            while (!isShutdown && !isDone()) {
                if (intervalNs == 0) {
                    run();
                } else {
                    runAndReset();
                }
                dueNs = host.scheduler().nowNs() + intervalNs;
                host.sleep(intervalNs);
            }
        }

        @Override
        public long getDelay(final TimeUnit unit) {
            return unit.convert(dueNs - host.scheduler().nowNs(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(final Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }
}
