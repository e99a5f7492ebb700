package io.bourse.simulator.host;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One process from its start until it is killed. Its threads are virtual threads that the {@link Scheduler} resumes one at a
 * time, each after a random delay, so they interleave differently for every seed. A thread runs until it blocks.
 */
public final class Host {
    private static final int WAKE_DELAY_NS_MAX = 40_000;
    /** The share of wake-ups that come milliseconds late, as on a busy machine. */
    private static final double LATE_WAKE_SHARE = 0.01;

    private final List<Scheduler.Task> held = new ArrayList<>();
    private final VirtualThreads threads = new VirtualThreads(task -> after(wakeDelayNs(), task));
    private final Scheduler scheduler;
    private final String name;
    private long clockOffsetNs;
    private int pauseCount;
    private boolean isKilled;

    /** Creates a process without threads. */
    public Host(final Scheduler scheduler, final String name) {
        this.scheduler = scheduler;
        this.name = name;
    }

    /** The name in traces. */
    public String name() {
        return name;
    }

    /** The scheduler that runs this process. */
    public Scheduler scheduler() {
        return scheduler;
    }

    /** The wall clock of this process, in ns since 1970. */
    public long timeNs() {
        return scheduler.timeNs() + clockOffsetNs;
    }

    /** The wall clock of this process, in ms since 1970. */
    public long timeMs() {
        return TimeUnit.NANOSECONDS.toMillis(timeNs());
    }

    /** Moves the wall clock. The monotonic clock is not affected. */
    public void stepClock(final long stepNs) {
        clockOffsetNs += stepNs;
    }

    /** Runs a task of this process. The task must not block. */
    public Scheduler.Task after(final long delayNs, final Runnable action) {
        return scheduler.add(this, delayNs, action);
    }

    /** Returns a builder of threads of this process. An exception that ends one of them is a violation. */
    public Thread.Builder.OfVirtual threads() {
        return threads.builder().uncaughtExceptionHandler((thread, failure) -> scheduler.trace().onFailure(failure));
    }

    /** Blocks the calling thread of this process until it is unparked or the virtual time has passed. */
    public void park(final long durationNs) {
        final Thread thread = Thread.currentThread();
        if (!thread.isVirtual()) {
            throw new IllegalStateException("a task of " + name + " blocks outside of a thread");
        }
        final Scheduler.Task timeout = after(durationNs, () -> LockSupport.unpark(thread));
        if (thread.isInterrupted()) {
            // Its park returns at once, and time must pass all the same.
            Thread.yield();
        }
        LockSupport.park();
        timeout.cancel();
    }

    /** Blocks the calling thread of this process for a virtual time. An interrupt does not end the sleep, and stays set. */
    public void sleep(final long durationNs) {
        final long endNs = scheduler.nowNs() + durationNs;
        boolean wasInterrupted = false;
        while (scheduler.nowNs() < endNs) {
            wasInterrupted |= Thread.interrupted();
            park(endNs - scheduler.nowNs());
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops all threads as SIGSTOP does. Pauses may overlap, and each needs its own {@link #resume}. */
    public void pause() {
        pauseCount++;
    }

    /** Ends one pause. */
    public void resume() {
        pauseCount--;
        if (pauseCount == 0) {
            held.forEach(task -> after(wakeDelayNs(), task::run));
            held.clear();
        }
    }

    /** Stops all threads for good as SIGKILL does. Nothing is closed or flushed. */
    public void kill() {
        isKilled = true;
        held.clear();
    }

    /** Whether the process has been killed. */
    public boolean isKilled() {
        return isKilled;
    }

    void run(final Scheduler.Task task) {
        if (isKilled) {
            return;
        }
        if (pauseCount > 0) {
            held.add(task);
            return;
        }
        task.run();
    }

    private long wakeDelayNs() {
        return scheduler.chance(LATE_WAKE_SHARE) ? scheduler.durationNs(0.1, 5) : scheduler.random().nextInt(WAKE_DELAY_NS_MAX);
    }
}
