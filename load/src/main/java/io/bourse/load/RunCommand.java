package io.bourse.load;

import io.bourse.client.AeronConnection;
import io.bourse.client.Instrument;
import io.bourse.client.rest.RestClient;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static io.bourse.config.ClusterOptions.requireRange;

/** {@code ./bourse load run}. */
@Command(
    name = "run",
    description = "Send generated orders at a steady rate, and measure latency from each request's scheduled send time.")
final class RunCommand extends ExchangeCommand {
    /** Interfaces of the exchange. */
    private enum ClientKind { REST, BINANCE, WEBSOCKET, BINARY, FIX, CLUSTER }

    private static final int RATE_MAX = 1_000_000;
    private static final int ACCOUNTS_MAX = 10_000;
    private static final int CONNECTIONS = 256;
    private static final int PENDING_MAX = 8_192;
    private static final double US_PER_MS = 1_000.0;

    @Option(names = "--protocol", paramLabel = "rest|binance|websocket|binary|fix|cluster", defaultValue = "cluster",
        description = "rest, binance, websocket: /api/v1, /api/v3 or /ws-api/v3 of the first gateway; binary, fix: its binary "
            + "protocol or FIX, a connection for each account; cluster: messages straight to the leader. "
            + "Default: ${DEFAULT-VALUE}")
    private ClientKind protocol;

    @Option(names = "--signed", description = "Sign the requests of --protocol rest, instead of naming demo users.")
    private boolean isSigned;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "1000",
        description = "Requests per second, 1 to " + RATE_MAX + ". Default: ${DEFAULT-VALUE}")
    private int rate;

    @Option(names = "--pending", paramLabel = "N", defaultValue = "0",
        description = "Keep this many requests in flight, up to " + PENDING_MAX + ", instead of sending at a rate. "
            + "REST has a connection for each.")
    private int pending;

    @Option(names = "--duration", paramLabel = "SECONDS", defaultValue = "30",
        description = "Length of the measurement. Default: ${DEFAULT-VALUE}")
    private int durationSeconds;

    @Option(names = "--warm-up", paramLabel = "SECONDS", defaultValue = "10",
        description = "Duration of the unmeasured warm-up, at the same rate. Default: ${DEFAULT-VALUE}")
    private int warmUpSeconds;

    @Option(names = "--accounts", paramLabel = "N", defaultValue = "100",
        description = "Number of new accounts, used in rotation, 1 to " + ACCOUNTS_MAX + ". Default: ${DEFAULT-VALUE}")
    private int accounts;

    @Option(names = "--market", paramLabel = "SYMBOL", defaultValue = "SOL_USDC",
        description = "Market that gets the orders. Default: ${DEFAULT-VALUE}")
    private String market;

    @Option(names = "--mix", split = ",", paramLabel = "KIND=PERCENT", defaultValue = "rest=50,take=10",
        description = "Percentages of resting and marketable orders; the remainder are cancels. Default: ${DEFAULT-VALUE}")
    private Map<String, Integer> mix;

    @Option(names = "--makers", description = "Send the flow of market makers instead of --mix: amends and quotes, and one "
        + "trade in 100 requests. It needs --protocol binary.")
    private boolean isMakers;

    @Spec
    private CommandSpec spec;

    @Option(names = "--json", description = "Print one JSON object on standard output.")
    private boolean isJson;

    @Override
    void run() throws IOException, InterruptedException {
        requireSane();
        final LoadMarket traded = LoadMarket.of(dataFolder, market);
        final RequestMix orders = isMakers ? new MakerMix(accounts, traded.middleTicks(), traded.unitLots(), System.nanoTime()) :
            new OrderMix(mix.getOrDefault("rest", 0), mix.getOrDefault("take", 0), accounts,
                traded.middleTicks(), traded.unitLots(), System.nanoTime());
        print(switch (protocol) {
            case REST -> measure(isSigned ? OrderProtocol.SIGNED_REST : OrderProtocol.UNSIGNED_REST, traded, orders);
            case BINANCE, WEBSOCKET, BINARY, FIX -> measure(OrderProtocol.valueOf(protocol.name()), traded, orders);
            case CLUSTER -> measureMembers(traded.exchange(), traded.instrument(), orders);
        });
    }

    private void requireSane() {
        requireRange("--rate", rate, 1, RATE_MAX, "");
        requireRange("--pending", pending, 0, PENDING_MAX, "");
        requireRange("--duration", durationSeconds, 1, TimeUnit.DAYS.toSeconds(1), " seconds");
        requireRange("--accounts", accounts, 1, ACCOUNTS_MAX, "");
        if (warmUpSeconds < 0) {
            throw new LoadException("--warm-up must be 0 or more, not " + warmUpSeconds);
        }
        if (isMakers && protocol != ClientKind.BINARY) {
            throw new LoadException("--makers needs --protocol binary");
        }
        if (isMakers && spec.commandLine().getParseResult().hasMatchedOption("--mix")) {
            throw new LoadException("--makers has its own mix; leave out --mix");
        }
        if (!mix.keySet().stream().allMatch(kind -> kind.equals("rest") || kind.equals("take"))) {
            throw new LoadException("--mix accepts rest and take, not " + mix.keySet());
        }
    }

    private LoadResult measureMembers(final ExchangeAddress exchange, final Instrument instrument, final RequestMix orders)
        throws IOException, InterruptedException {
        final long[] accountIds = exchange.asGateway(GATEWAY_ID,
            requests -> LoadAccounts.open(requests, accounts, instrument.base().assetId(), instrument.quote().assetId()));
        try (AeronConnection aeron = AeronConnection.connect(null, exchange.cluster())) {
            return measure(new ClusterLoadClient(aeron, exchange.cluster(), GATEWAY_ID, exchange.key(GATEWAY_ID),
                new int[] {instrument.instrumentId()}, accountIds), orders);
        }
    }

    private LoadResult measure(final OrderProtocol gateway, final LoadMarket traded, final RequestMix orders)
        throws IOException, InterruptedException {
        return measure(gateway.connect(traded, traded.newUsers(accounts), Math.max(CONNECTIONS, pending)), orders);
    }

    private LoadResult measure(final LoadClient client, final RequestMix orders) {
        try (client) {
            final LoadGenerator load = new LoadGenerator(client, orders);
            if (warmUpSeconds > 0) {
                run(load, TimeUnit.SECONDS.toNanos(warmUpSeconds));
            }
            return run(load, TimeUnit.SECONDS.toNanos(durationSeconds));
        }
    }

    private LoadResult run(final LoadGenerator load, final long durationNs) {
        return pending == 0 ? load.atRate(rate, durationNs) : load.withWindow(pending, durationNs);
    }

    private void print(final LoadResult result) throws IOException {
        final Histogram latency = result.latencyNs();
        final String name = "run-" + protocol.name().toLowerCase(Locale.ROOT) + "-" + rate + "-" + System.currentTimeMillis();
        final Path folder = Files.createDirectories(dataFolder.resolve("load"));
        final Path distribution = folder.resolve(name + ".hgrm");
        try (PrintStream file = new PrintStream(distribution.toFile())) {
            latency.outputPercentileDistribution(file, US_PER_MS);
        }
        final Path plot = folder.resolve(name + ".svg");
        Files.writeString(plot, PercentilePlot.svg(String.format(Locale.ROOT, "Responses to %,d requests/s",
            Math.round(result.rate())), Map.of(protocol.name().toLowerCase(Locale.ROOT), latency)));
        if (isJson) {
            final ObjectNode json = RestClient.JSON.createObjectNode().put("sent", result.sent()).put("answered",
                result.answered())
                .put("accepted", result.accepted()).put("rate", Math.round(result.rate()))
                .put("p50Us", Math.round(result.percentileUs(50))).put("p99Us", Math.round(result.percentileUs(99)))
                .put("maxUs", Math.round(result.percentileUs(100)));
            System.out.println(json);
        } else {
            System.out.printf(Locale.ROOT, "%,d requests, %,d answered, %,d accepted: %,.0f per second%n", result.sent(),
                result.answered(), result.accepted(), result.rate());
            System.out.printf(Locale.ROOT,
                "answer after  p50 %,.0f us  p90 %,.0f us  p99 %,.0f us  p99.9 %,.0f us  max %,.0f us%n",
                result.percentileUs(50), result.percentileUs(90), result.percentileUs(99), result.percentileUs(99.9),
                result.percentileUs(100));
            System.out.println("percentiles: " + distribution + ", " + plot);
        }
        if (result.accepted() == 0) {
            System.err.println("bourse: no request was accepted. If the market has a price band, place a bid and an ask first.");
        }
        if (!result.isRateReached()) {
            System.err.printf(Locale.ROOT, "bourse: the rate was not reached, %,.0f of %,d per second: the " +
                "latencies include a growing queueing delay%n", result.rate(), rate);
        }
    }
}
