package io.bourse.load;

import io.bourse.client.Instrument;
import io.bourse.client.cluster.ClusterRequests;
import io.bourse.client.orderflow.OrderFlow;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** {@code ./bourse load replay}. */
@Command(
    name = "replay",
    description = "Send FILE, message by message in order, to one market of the running exchange.")
final class ReplayCommand extends ExchangeCommand {
    private static final int WINDOW_MAX = 4_096;
    private static final double US = 1_000.0;

    @Parameters(paramLabel = "FILE", description = "Order flow, .bin or .bin.gz.")
    private Path file;

    @Option(names = "--market", paramLabel = "SYMBOL", required = true, description = "Market symbol, such as SOL_USDC.")
    private String market;

    @Option(names = "--window", paramLabel = "N", defaultValue = "512",
        description = "Maximum messages in flight, 1 to " + WINDOW_MAX + ". Default: ${DEFAULT-VALUE}")
    private int window;

    @Option(names = "--gateway-id", paramLabel = "N", defaultValue = "900",
        description = "Id under which the tool is known to the cluster; no other process may use it. Default: ${DEFAULT-VALUE}")
    private int gatewayId;

    @Option(names = "--force", description = "Replay even if the book is not empty; verify will then find different trades.")
    private boolean force;

    @Option(names = "--keep-orders", description = "Leave resting orders in the book after the replay.")
    private boolean keepOrders;

    @Override
    void run() throws IOException, InterruptedException {
        if (window < 1 || window > WINDOW_MAX) {
            throw new LoadException("--window must be 1 to " + WINDOW_MAX + ", not " + window);
        }
        final OrderFlow flow = OrderFlow.read(file);
        final LoadMarket traded = LoadMarket.of(dataFolder, market);
        if (traded.hasOrders() && !force) {
            throw new LoadException("there are orders in the book of " + market + ", which would trade with those of the " +
                "file; use another market, or reset the exchange with ./bourse up --no-demo --reset, or use --force");
        }
        requireExpected(traded.exchange().asGateway(gatewayId, requests -> replay(flow, traded.instrument(), requests)));
    }

    private RunRecord replay(final OrderFlow flow, final Instrument instrument, final ClusterRequests requests)
        throws IOException, InterruptedException {
        final Instant startedAt = Instant.now();
        final ClientOrderIds ids = ClientOrderIds.newRun(startedAt);
        final Replay replay = new Replay(flow, instrument, requests, ids, window);
        replay.requireFits();
        replay.openAccounts();
        System.out.printf("run %s: %,d messages of %s to %s, window %d%n", ids.run(), flow.count(), flow.name(), market, window);
        replay.run(sent -> System.out.printf("  %,d of %,d%n", sent, flow.count()));
        final RunRecord run = record(ids, flow, instrument, startedAt, replay);
        print(run);
        if (!keepOrders) {
            System.out.printf("cancelled what rested at the end: %,d orders%n", replay.cancelRemaining());
        }
        System.out.println("record: " + run.write(dataFolder));
        System.out.println("check the trades with: ./bourse load verify " + file + " --data " + dataFolder);
        return run;
    }

    private RunRecord record(
        final ClientOrderIds ids, final OrderFlow flow, final Instrument instrument, final Instant startedAt,
        final Replay replay) {
        final Histogram latency = replay.latencyNs();
        final Map<String, Double> latencyUs = new LinkedHashMap<>();
        latencyUs.put("p50", latency.getValueAtPercentile(50) / US);
        latencyUs.put("p90", latency.getValueAtPercentile(90) / US);
        latencyUs.put("p99", latency.getValueAtPercentile(99) / US);
        latencyUs.put("p99.9", latency.getValueAtPercentile(99.9) / US);
        latencyUs.put("max", latency.getMaxValue() / US);
        final double seconds = replay.elapsedNs() / 1e9;
        return new RunRecord(ids.run(), file.toString(), flow.sha256(), market, instrument.instrumentId(),
            startedAt.toString(), flow.count(), window, seconds, flow.count() / seconds, latencyUs, replay.results(),
            replay.buyAccountId(), replay.sellAccountId(), replay.firstEventSequence(), replay.lastEventSequence());
    }

    private static void print(final RunRecord run) {
        System.out.printf(Locale.ROOT, "%,d messages in %.2f s: %,.0f per second%n",
            run.messages(), run.seconds(), run.messagesPerSecond());
        System.out.print("message to outcome:");
        run.latencyUs().forEach((name, us) -> System.out.printf(Locale.ROOT, "  %s %,.0f us", name, us));
        System.out.println();
        run.results().forEach((result, count) -> System.out.printf("  %-28s %,9d%n", result, count));
    }

    /** Checks the result codes. Only cancels and modifies of orders that are no longer open may be rejected. */
    private static void requireExpected(final RunRecord run) {
        for (final String result : run.results().keySet()) {
            final boolean isExpected =
                result.endsWith(" OK") || result.equals("CANCEL UNKNOWN_ORDER") || result.equals("MODIFY UNKNOWN_ORDER");
            if (!isExpected) {
                throw new LoadException("the exchange should not have answered " + result);
            }
        }
    }
}
