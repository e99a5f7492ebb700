package io.bourse.benchmarks;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/** Measures what an embedding program gets from each interface, with accounts and balances. */
@Command(name = "embedded", mixinStandardHelpOptions = true,
    description = "Sends the same orders and cancels through the engine's two interfaces and through the API of exchange-core.")
final class EmbeddedCommand implements Callable<Integer> {
    private static final int WARM_UPS = 2;

    @Option(names = "--messages", defaultValue = "1000000", description = "Messages of a run. Default: ${DEFAULT-VALUE}.")
    private int messageCount;

    @Option(names = "--runs", defaultValue = "5", description = "Measured runs, which take turns. Default: ${DEFAULT-VALUE}.")
    private int runCount;

    @Override
    public Integer call() {
        if (messageCount < 1 || runCount < 1) {
            throw new BenchException("--messages and --runs must be 1 or more");
        }
        final List<EmbeddedApi.Message> flow = EmbeddedApi.flow(messageCount);
        final Map<EmbeddedApi, double[]> rates = new EnumMap<>(EmbeddedApi.class);
        final Set<Long> tradedLots = new HashSet<>();
        for (int run = -WARM_UPS; run < runCount; run++) {
            for (final EmbeddedApi api : EmbeddedApi.values()) {
                final EmbeddedApi.Played played = api.play(flow);
                tradedLots.add(played.tradedLots());
                rates.computeIfAbsent(api, _ -> new double[runCount])[Math.max(0, run)] = messageCount * 1e9 / played.elapsedNs();
            }
            System.err.println(run < 0 ? "warming up" : "run " + (run + 1) + " of " + runCount);
        }
        if (tradedLots.size() > 1) {
            throw new BenchException("the interfaces have traded different quantities: " + tradedLots);
        }
        final double reference = median(rates.get(EmbeddedApi.EXCHANGE_CORE));
        rates.forEach((api, each) -> System.out.printf(Locale.ROOT, "%-28s %,12.0f messages/s, %5.2f of exchange-core%n",
            api.title, median(each), median(each) / reference));
        return 0;
    }

    private static double median(final double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
