package io.bourse.simulator.host;

import io.bourse.simulator.loader.Run;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Runs all tasks of a simulation on one thread, in the order of their virtual time. It owns the only source of randomness, so
 * that a seed decides the whole run.
 */
public final class Scheduler {
    /** The wall clock at the start of every run, in ns since 1970. It is two minutes before a midnight. */
    public static final long EPOCH_NS = Instant.parse("2027-03-01T23:58:00Z").toEpochMilli() * 1_000_000;

    private static final int TASKS_PER_SECOND_MAX = 50_000;
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final BufferPoolMXBean DIRECT_MEMORY = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
        .filter(pool -> pool.getName().equals("direct")).findFirst().orElseThrow();
    private static final long DIRECT_GROWTH_MAX = 512 << 20;

    private static long leastDirectBytes;

    private final PriorityQueue<Task> queue = new PriorityQueue<>();
    private final RandomGenerator random;
    private final Trace trace = new Trace(this);
    private final Thread carrier = Thread.currentThread();
    private final Host outside = new Host(this, "simulator");
    private Host running = outside;
    private long epochNs = EPOCH_NS;
    private long nowNs;
    private long taskCount;
    private long checkedNs;

    /** Creates a scheduler that belongs to the calling thread. */
    public Scheduler(final long seed) {
        random = new SplittableRandom(seed);
    }

    /** The virtual time since the start of the run. */
    public long nowNs() {
        return nowNs;
    }

    /** The time since 1970 that a right clock shows. */
    long timeNs() {
        return epochNs + nowNs;
    }

    /** Moves the wall clocks of all processes, so that a day need not be simulated. */
    public void stepAllClocks(final long stepNs) {
        epochNs += stepNs;
    }

    /** The source of all random decisions. */
    public RandomGenerator random() {
        return random;
    }

    /** Returns true with the given probability. */
    public boolean chance(final double probability) {
        return random.nextDouble() < probability;
    }

    /** Returns a random element. */
    public <T> T pick(final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns a time in ns between two bounds in ms, where every order of magnitude is equally likely. */
    public long durationNs(final double fromMs, final double toMs) {
        return (long) (1e6 * fromMs * StrictMath.pow(toMs / fromMs, random.nextDouble()));
    }

    /** The record of the run. */
    public Trace trace() {
        return trace;
    }

    /** The process whose task is running. */
    public Host running() {
        return running;
    }

    /** Runs a task that belongs to no process, so that no pause or kill affects it. */
    public Task after(final long delayNs, final Runnable action) {
        return outside.after(delayNs, action);
    }

    /** Runs a task that belongs to no process again and again. */
    public void every(final long intervalNs, final Runnable action) {
        after(intervalNs, () -> {
            action.run();
            every(intervalNs, action);
        });
    }

    /** Runs the tasks that are due within a time. It returns early after a violation. */
    public void runFor(final long durationNs) {
        freeDirectMemory();
        final long endNs = nowNs + durationNs;
        while (!queue.isEmpty() && queue.peek().dueNs <= endNs && !trace.hasViolations()) {
            final Task task = queue.poll();
            nowNs = task.dueNs;
            running = task.host;
            try {
                task.host.run(task);
            } catch (final RuntimeException failure) {
                trace.onFailure(failure);
            }
        }
        running = outside;
        nowNs = trace.hasViolations() ? nowNs : endNs;
    }

    /** Runs tasks until a condition holds or there is a violation. Returns whether there is none. */
    public boolean runUntil(final BooleanSupplier condition, final long limitNs, final Runnable onTimeout) {
        final long endNs = nowNs + limitNs;
        while (!trace.hasViolations() && !condition.getAsBoolean()) {
            if (nowNs >= endNs) {
                onTimeout.run();
            }
            runFor(CHECK_INTERVAL_NS);
        }
        return !trace.hasViolations();
    }

    /** The result of the run so far. */
    public Run result(final long seed, final int faultCount, final long longestRecoveryNs) {
        return new Run(seed, faultCount, TimeUnit.NANOSECONDS.toMillis(nowNs), TimeUnit.NANOSECONDS.toMillis(longestRecoveryNs),
            HexFormat.of().toHexDigits(trace.hash()), trace.violations(), trace.counts());
    }

    /** Killed processes leave their buffers to the collector, and jvm.options has lifted the limit that would start it. */
    private static void freeDirectMemory() {
        leastDirectBytes = Math.min(leastDirectBytes, DIRECT_MEMORY.getMemoryUsed());
        if (DIRECT_MEMORY.getMemoryUsed() > leastDirectBytes + DIRECT_GROWTH_MAX) {
            System.gc();
            leastDirectBytes = DIRECT_MEMORY.getMemoryUsed();
        }
    }

    Task add(final Host host, final long delayNs, final Runnable action) {
        final Thread caller = Thread.currentThread();
        if (caller != carrier && !caller.isVirtual()) {
            trace.violation("", "The real thread " + caller.getName() + " has woken a simulated one, so the run cannot be " +
                "repeated. Add the call that waited in real time to JdkCalls.");
            return new Task(host, nowNs, 0, action);
        }
        taskCount++;
        checkProgress();
        final Task task = new Task(host, nowNs + Math.clamp(delayNs, 0, Long.MAX_VALUE / 2), taskCount, action);
        queue.add(task);
        return task;
    }

    /** A thread that polls without sleeping would keep a run from ending. */
    private void checkProgress() {
        if (taskCount % TASKS_PER_SECOND_MAX != 0) {
            return;
        }
        if (nowNs - checkedNs < TimeUnit.SECONDS.toNanos(1)) {
            throw new IllegalStateException("a thread does not sleep while it waits");
        }
        checkedNs = nowNs;
    }

    /** An action that is due at a virtual time. */
    public static final class Task implements Comparable<Task> {
        private final Host host;
        private final long dueNs;
        private final long order;
        private Runnable action;

        private Task(final Host host, final long dueNs, final long order, final Runnable action) {
            this.host = host;
            this.dueNs = dueNs;
            this.order = order;
            this.action = action;
        }

        /** Prevents the action, unless it has run. */
        public void cancel() {
            action = null;
        }

        void run() {
            if (action != null) {
                action.run();
            }
        }

        @Override
        public int compareTo(final Task other) {
            return dueNs == other.dueNs ? Long.compare(order, other.order) : Long.compare(dueNs, other.dueNs);
        }
    }
}
