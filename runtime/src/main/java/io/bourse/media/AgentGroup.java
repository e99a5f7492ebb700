package io.bourse.media;

import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.status.CountersReader;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The threads of this process that use one media driver.
 *
 * <p>Agents exchange messages through shared memory, which has no notifications. Frequent polling costs processor time,
 * infrequent polling costs latency. Therefore an agent that has done work wakes the driver, and the driver wakes the agents for
 * which it has {@link Inputs}.
 */
public final class AgentGroup {
    /** Longest sleep of an agent, in ns. Work without a notification, such as a timeout, is delayed by up to this time. */
    static final long SLEEP_NS_MAX = TimeUnit.MILLISECONDS.toNanos(50);

    private final Runnable driverWake;
    private final long sleepNsMax;
    /** Input that ends the pause of an agent, long before flow control would stop its sender. */
    private final int backlogBytes;
    private volatile Waiter[] waiters = {};
    /** Used by the thread of the driver. */
    private int knownCount;

    /** @param windowLength bytes that a stream may be ahead of its slowest reader */
    AgentGroup(final Runnable driverWake, final long sleepNsMax, final int windowLength) {
        backlogBytes = windowLength / 4;
        this.driverWake = driverWake;
        this.sleepNsMax = sleepNsMax;
    }

    /** A group for a media driver in another process, which cannot notify this one. Its agents poll once a millisecond. */
    public static AgentGroup polling() {
        return new AgentGroup(() -> { }, Waiter.SLEEP_NS_MIN, 0);
    }

    /** Adds an agent that sleeps. */
    public Waiter waiter(final Inputs inputs) {
        return waiter(inputs, Core.SHARED);
    }

    /** Adds an agent that spins if the core is its own. */
    public Waiter waiter(final Inputs inputs, final Core core) {
        return add(new Waiter(inputs, driverWake, sleepNsMax, backlogBytes, () -> Long.MAX_VALUE, core));
    }

    /**
     * Adds an agent with scheduled work.
     *
     * @param sleepLimitNs returns the longest time that the agent may sleep, in ns; called before each sleep
     */
    public Waiter waiter(final Inputs inputs, final LongSupplier sleepLimitNs) {
        return add(new Waiter(inputs, driverWake, sleepNsMax, backlogBytes, sleepLimitNs, Core.SHARED));
    }

    /** The bytes of input at which an agent, or the driver, counts as behind. */
    int backlogBytes() {
        return backlogBytes;
    }

    /** Wakes the driver and all agents. May be called from any thread. */
    public void signal() {
        driverWake.run();
        for (final Waiter waiter : waiters) {
            waiter.wake();
        }
    }

    /**
     * Wakes the agents that have new input. Called by the thread of the driver after its duty cycle.
     *
     * @param hasControlTraffic whether a client has sent a command or has been sent a notice; both may concern every agent
     */
    void dispatch(final CountersReader counters, final boolean hasControlTraffic) {
        final Waiter[] all = waiters;
        for (int i = 0; i < all.length; i++) {
            final boolean hasChanged = hasControlTraffic || i >= knownCount;
            if (hasChanged) {
                all[i].inputs.find(counters);
            }
            if (all[i].inputs.haveArrived(counters) || hasChanged) {
                all[i].onInput(hasChanged);
            }
        }
        knownCount = all.length;
    }

    private synchronized Waiter add(final Waiter waiter) {
        waiters = ArrayUtil.add(waiters, waiter);
        return waiter;
    }
}
