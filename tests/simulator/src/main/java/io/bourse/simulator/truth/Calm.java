package io.bourse.simulator.truth;

import io.bourse.simulator.host.Scheduler;

import java.util.concurrent.TimeUnit;

/**
 * Knows when the exchange has no excuse for being slow: no member, gateway or connection has a fault, and none has had one for a
 * while. A store that lags or fails is no excuse.
 */
public final class Calm {
    /** The time after the end of a fault in which its effects may still delay things. */
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(12);

    private final Scheduler scheduler;
    private int faultCount;
    private long sinceNs;
    private boolean isPlanned;

    /** Begins calm. */
    public Calm(final Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** A fault has begun that may delay responses. */
    public void disturb() {
        faultCount++;
    }

    /** Such a fault has ended. */
    public void restore() {
        faultCount--;
        sinceNs = scheduler.nowNs() + SETTLE_NS;
    }

    /** Begins or ends a time whose only faults are drains and elections. */
    public void plan(final boolean isOn) {
        isPlanned = isOn;
    }

    /** Whether drains and elections are the only faults, so that a drain has no excuse for breaking its promises. */
    public boolean isPlanned() {
        return isPlanned;
    }

    /** For how long something that has been due since a virtual time is late without an excuse. */
    public long unexcusedNs(final long dueNs) {
        return faultCount > 0 ? 0 : Math.max(0, scheduler.nowNs() - Math.max(dueNs, sinceNs));
    }
}
