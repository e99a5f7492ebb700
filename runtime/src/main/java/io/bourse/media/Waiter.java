package io.bourse.media;

import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The idle strategy of an agent of an {@link AgentGroup}. It wakes the media driver after work, and sleeps until the agent has
 * input. It never yields: on a busy Linux host a thread that yields waits for a whole time slice of another thread, while a
 * thread that is woken usually runs at once.
 */
public final class Waiter implements WakeableIdleStrategy {
    /** Shortest sleep, in ns. Also the resolution of a selector. */
    static final long SLEEP_NS_MIN = TimeUnit.MILLISECONDS.toNanos(1);

    final Inputs inputs;
    private final Runnable driverWake;
    private final LongSupplier sleepLimitNs;
    private final Core core;
    private final long sleepNsMax;
    private final int backlogBytes;
    private BooleanSupplier isBatching = () -> false;
    private long pauseNs;
    private boolean isPauseDue;
    private long sleepNs = SLEEP_NS_MIN;
    private boolean hasOutput;
    private volatile boolean isWoken;
    private volatile Thread sleeper;
    private volatile Thread pauser;
    private volatile long inputPosition;
    private volatile long pauseEndPosition;

    Waiter(
        final Inputs inputs, final Runnable driverWake, final long sleepNsMax, final int backlogBytes,
        final LongSupplier sleepLimitNs, final Core core) {
        this.inputs = inputs;
        this.driverWake = driverWake;
        this.sleepNsMax = sleepNsMax;
        this.backlogBytes = backlogBytes;
        this.sleepLimitNs = sleepLimitNs;
        this.core = core;
    }

    /**
     * Makes the agent pause after its work while a condition holds, so that it finds a batch. A backlog ends the pause, and a
     * spinning agent makes none.
     */
    public Waiter batchingWhile(final BooleanSupplier condition, final long lengthNs) {
        pauseNs = lengthNs;
        isBatching = condition;
        return this;
    }

    @Override
    public void wake() {
        // The agent must see its input if it has just reset the flag. A write would take the cache line from a busy one.
        VarHandle.fullFence();
        if (!isWoken) {
            isWoken = true;
            LockSupport.unpark(sleeper);
        }
    }

    /** Wakes the agent. Only a backlog or control traffic ends its pause. Called by the thread of the driver. */
    void onInput(final boolean hasControlTraffic) {
        inputPosition = inputs.position();
        wake();
        if (hasControlTraffic || inputPosition >= pauseEndPosition) {
            LockSupport.unpark(pauser);
        }
    }

    @Override
    public void idle(final int workCount) {
        if (workCount > 0) {
            sleepNs = sleepNsMax;
            isPauseDue = isBatching.getAsBoolean();
            if (isPauseDue) {
                pauseEndPosition = inputPosition + backlogBytes;
            }
            driverWake.run();
        } else {
            idle();
        }
    }

    /** An agent that was woken and has found no work looks again soon: Aeron polls some streams only once a millisecond. */
    @Override
    public void idle() {
        if (hasOutput) {
            hasOutput = false;
            driverWake.run();
        }
        if (core.spin()) {
            return;
        }
        if (isPauseDue) {
            isPauseDue = false;
            pauser = Thread.currentThread();
            if (inputPosition < pauseEndPosition) {
                LockSupport.parkNanos(pauseNs);
            }
            pauser = null;
        }
        final boolean hasWorked = sleepNs == sleepNsMax && isWoken;
        sleeper = Thread.currentThread();
        if (!isWoken) {
            LockSupport.parkNanos(Math.min(sleepNs, sleepLimitNs.getAsLong()));
        }
        sleeper = null;
        if (isWoken) {
            isWoken = false;
            sleepNs = hasWorked ? sleepNsMax : SLEEP_NS_MIN;
        } else {
            sleepNs = Math.min(2 * sleepNs, sleepNsMax);
        }
    }

    /** Begins a wait within a duty cycle, for the response to what the agent sends now. */
    @Override
    public void reset() {
        sleepNs = SLEEP_NS_MIN;
        isPauseDue = false;
        hasOutput = true;
    }
}
