package io.bourse.benchmarks;

import io.bourse.gateway.transport.tcp.ConnectionLimiter;
import io.bourse.gateway.transport.tcp.EventLoops;
import org.HdrHistogram.Histogram;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** {@code ./bourse bench websocket}. */
@Command(name = "websocket", mixinStandardHelpOptions = true,
    description = "Compares the gateway's fan-out to many readers of one market with a bare Netty broadcast of the same bytes.")
final class WebSocketCommand implements Callable<Integer> {
    /** A run must end before the gateway pings its readers. */
    private static final int SECONDS_MAX = 10;
    private static final int EVENT_LOOPS = 2;

    @Option(names = "--readers", paramLabel = "N", defaultValue = "2000", description = "Default: ${DEFAULT-VALUE}")
    private int readerCount;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "1000",
        description = "Updates per second at which the latency is measured. Default: ${DEFAULT-VALUE}")
    private int rate;

    @Option(names = "--seconds", paramLabel = "S", defaultValue = "4",
        description = "Duration of each measurement, 1 to " + SECONDS_MAX + ". Default: ${DEFAULT-VALUE}")
    private int seconds;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "3",
        description = "Runs of each server; the first includes the warm-up. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Spec
    private CommandLine.Model.CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        if (readerCount < 1 || readerCount > ConnectionLimiter.CONNECTIONS_MAX || rate < 1 || runs < 1 || seconds < 1 ||
            seconds > SECONDS_MAX) {
            throw new BenchException(
                "--readers must be 1 to " + ConnectionLimiter.CONNECTIONS_MAX + ", --seconds 1 to " + SECONDS_MAX +
                ", --rate and --runs at least 1");
        }
        print("%-8s %12s %8s %8s %s", "server", "messages/s", "p50 ms", "p99 ms", " heap per reader, both ends");
        for (int run = 1; run <= runs; run++) {
            final double bare = measure("bare", Broadcast::bare);
            print("run %d: the gateway reaches %.0f %% of bare Netty", run, 100 * measure("gateway", Broadcast::gateway) / bare);
        }
        return 0;
    }

    private double measure(final String name, final Function<EventLoops, Broadcast> starter) throws IOException {
        final EventLoops loops = EventLoops.create(EVENT_LOOPS, "bench-http");
        final Broadcast server = starter.apply(loops);
        final long bytesBefore = Bench.usedHeapBytes();
        try (BroadcastReaders readers = new BroadcastReaders(server, readerCount)) {
            // The subscription is a task that follows the handshake.
            loops.forEach(loop -> loop.submit(() -> loop.submit(() -> { })).syncUninterruptibly().getNow().syncUninterruptibly());
            final long bytesPerReader = (Bench.usedHeapBytes() - bytesBefore) / readerCount;
            final double highestRate = readers.highestRate(seconds);
            final Histogram latenciesNs = readers.latencies(rate, seconds);
            print("%-8s %,12.0f %8.1f %8.1f %,7d bytes", name, highestRate,
                latenciesNs.getValueAtPercentile(50) / 1e6, latenciesNs.getValueAtPercentile(99) / 1e6, bytesPerReader);
            return highestRate;
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }

    private void print(final String format, final Object... values) {
        spec.commandLine().getOut().printf(Locale.ROOT, format + "%n", values).flush();
    }
}
