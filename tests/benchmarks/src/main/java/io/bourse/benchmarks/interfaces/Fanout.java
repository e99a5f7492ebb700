package io.bourse.benchmarks.interfaces;

import io.bourse.gateway.transport.tcp.EventLoops;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Times a {@link Broadcast}. It runs in this process, so another build cannot take part. */
final class Fanout {
    static final int READERS = 2_000;
    private static final int EVENT_LOOPS = 2;
    /** A run must end before the gateway pings its readers. */
    private static final long DURATION_NS_MAX = TimeUnit.SECONDS.toNanos(10);

    private Fanout() {
    }

    static Turn measure(final Function<EventLoops, Broadcast> starter, final long durationNs) throws IOException {
        final EventLoops loops = EventLoops.create(EVENT_LOOPS, "bench-http");
        try (BroadcastReaders readers = new BroadcastReaders(starter.apply(loops), READERS)) {
            // The subscription is a task that follows the handshake.
            loops.forEach(loop -> loop.submit(() -> loop.submit(() -> { })).syncUninterruptibly().getNow().syncUninterruptibly());
            final long timedNs = Math.min(durationNs, DURATION_NS_MAX);
            return new Turn(readers.highestRate(timedNs),
                readers.latencies(Traders.STEADY_RATE, timedNs).getValueAtPercentile(50) / 1e3, Double.NaN);
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }
}
