package io.bourse.benchmarks.makers;

import io.bourse.benchmarks.Median;
import io.bourse.benchmarks.pauses.MeasuredExchange;
import io.bourse.client.rest.RestClient;
import io.bourse.config.ClusterOptions;
import io.bourse.deploy.config.Settings;
import io.bourse.deploy.demo.DemoMarket;
import io.bourse.deploy.process.Progress;
import io.bourse.load.LoadMarket;
import io.bourse.trading.Side;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/** {@code ./bourse bench makers}. */
@Command(
    name = "makers", mixinStandardHelpOptions = true,
    description = "Compares an old and large account with a new one on three members. It times the way from a logon to the " +
        "first missed report in each protocol, and each way of cancelling one quote.")
public final class MakersCommand implements Callable<Integer> {
    private static final int RUNS_MAX = 99;
    private static final int ORDERS_MAX = 90_000;
    private static final int REPORTS_MAX = 100_000_000;
    private static final int WARM_UP_RUNS = 3;

    @Spec
    private CommandSpec spec;

    @Option(names = "--script", defaultValue = "${sys:bourse.root:-.}/bourse", hidden = true)
    private Path script;

    @Option(names = "--reports", paramLabel = "N", defaultValue = "4000000",
        description = "The reports of the old account. Default: ${DEFAULT-VALUE}")
    private int reportCount;

    @Option(names = "--orders", paramLabel = "N", defaultValue = "30000",
        description = "Its open orders. Default: ${DEFAULT-VALUE}")
    private int orderCount;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "5",
        description = "How often each step is timed. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(names = "--json", description = "Prints one JSON object instead of the table.")
    private boolean isJson;

    /** The times of one account, in ms. */
    private static final class Times {
        private final Map<Step, List<Double>> byStep = new EnumMap<>(Step.class);

        void add(final Step step, final double timeMs) {
            byStep.computeIfAbsent(step, _ -> new ArrayList<>()).add(timeMs);
        }

        double medianMs(final Step step) {
            return Median.of(byStep.get(step).stream().skip(WARM_UP_RUNS).mapToDouble(Double::doubleValue));
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        validate();
        final Progress progress = new Progress(System.err);
        final Times ofOld = new Times();
        final Times ofNew = new Times();
        try (MeasuredExchange exchange = new MeasuredExchange(script, null)) {
            progress.step("starting an exchange in " + exchange.folder().root());
            exchange.start(1);
            exchange.awaitSettled();
            final Settings settings = Settings.ofRunningCluster(exchange.folder());
            final LoadMarket resting = market(exchange, DemoMarket.all().getFirst());
            final LoadMarket quoted = market(exchange, DemoMarket.all().getLast());
            final RestClient taker = resting.newUsers(1)[0];
            final Maker old = new Maker(settings, resting, quoted, Side.SELL);
            progress.step(String.format(Locale.ROOT, "giving an account %,d orders and %,d reports, at about 20,000 a second",
                orderCount, reportCount));
            old.grow(orderCount, reportCount);
            final Maker fresh = new Maker(settings, resting, quoted, Side.BUY);
            old.beginFixSession();
            fresh.beginFixSession();
            exchange.awaitSettled();
            for (int run = 1; run <= WARM_UP_RUNS + runs; run++) {
                progress.step("run " + run + " of " + (WARM_UP_RUNS + runs) + (run > WARM_UP_RUNS ? "" : ", not counted"));
                old.measure(taker, ofOld::add);
                fresh.measure(taker, ofNew::add);
            }
        }
        print(ofOld, ofNew, spec.commandLine().getOut());
        return 0;
    }

    private static LoadMarket market(final MeasuredExchange exchange, final DemoMarket demo) throws IOException {
        final LoadMarket empty = LoadMarket.of(exchange.folder().root(), demo.symbol());
        return new LoadMarket(empty.exchange(), empty.instrument(), demo.startTicks(), false);
    }

    private void print(final Times ofOld, final Times ofNew, final PrintWriter out) {
        final ObjectNode json = RestClient.JSON.createObjectNode();
        final StringBuilder table = new StringBuilder(String.format("%-48s %9s %9s %7s%n", "", "old, ms", "new, ms", "ratio"));
        for (final Step step : Step.values()) {
            final double oldMs = ofOld.medianMs(step);
            final double newMs = ofNew.medianMs(step);
            json.putObject(step.name().toLowerCase(Locale.ROOT)).put("oldMs", oldMs).put("newMs", newMs)
                .put("ratio", oldMs / newMs);
            table.append(String.format(Locale.ROOT, "%-48s %,9.1f %,9.1f %7.2f%n", step.text, oldMs, newMs, oldMs / newMs));
        }
        out.println(isJson ? json.toPrettyString() : table.toString().stripTrailing());
        out.flush();
    }

    private void validate() {
        try {
            ClusterOptions.requireRange("--runs", runs, 1, RUNS_MAX, "");
            ClusterOptions.requireRange("--orders", orderCount, 0, ORDERS_MAX, "");
            ClusterOptions.requireRange("--reports", reportCount, 0, REPORTS_MAX, "");
        } catch (final IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), wrong.getMessage());
        }
    }
}
