package io.bourse.simulator.store;

import io.bourse.simulator.host.Scheduler;
import io.bourse.simulator.net.Network;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The condition of a store: its consumer can stop writing, and its server can stop responding. */
public final class Store {
    private static final long WRITE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** The timeout of the gateway's clients of both stores. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    private final Scheduler scheduler;
    private int lagCount;
    private int outageCount;

    /** @param write brings the store up to date; it is called regularly while that is possible */
    Store(final Scheduler scheduler, final Runnable write) {
        this.scheduler = scheduler;
        scheduler.every(WRITE_INTERVAL_NS, () -> {
            if (lagCount == 0 && isUp()) {
                write.run();
            }
        });
    }

    /** Stops the consumer. Returns the action that ends this. */
    public Runnable lag() {
        lagCount++;
        return () -> lagCount--;
    }

    /** Stops the server. Returns the action that ends this. */
    public Runnable fail() {
        outageCount++;
        return () -> outageCount--;
    }

    boolean isUp() {
        return outageCount == 0;
    }

    /** Blocks the calling thread for a round trip. A server that is down refuses at once, or does not respond at all. */
    void call(final Supplier<RuntimeException> failure) {
        final boolean isRefused = !isUp() && scheduler.chance(0.5);
        scheduler.running().sleep(isUp() || isRefused ? 2 * Network.latencyNs(scheduler) : TIMEOUT_NS);
        if (!isUp()) {
            throw failure.get();
        }
    }
}
