package io.bourse.wallet;

import io.bourse.client.rest.RestClient;
import io.bourse.config.ClusterOptions;
import io.bourse.wallet.NetworkAgent.Round;
import io.bourse.wallet.chain.ChainSettings;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Metrics;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** The wallet role: a thread for each network, so that a problem stops one network and nothing else. */
public final class Wallet implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Wallet.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final List<Thread> threads = new ArrayList<>();

    private Wallet() {
    }

    /** Runs until the process is told to stop. */
    public static void main(final String[] arguments) {
        try {
            final WalletOptions options = ClusterOptions.read(new WalletOptions(), arguments);
            if (!options.isHelp()) {
                try (ShutdownSignalBarrier barrier = new ShutdownSignalBarrier();
                    Wallet _ = launch(options.folder(), options.exchange())) {
                    barrier.await();
                }
            }
        } catch (final IllegalArgumentException | IllegalStateException wrong) {
            System.err.println("wallet: " + wrong.getMessage());
            System.exit(wrong instanceof IllegalArgumentException ? CommandLine.ExitCode.USAGE : CommandLine.ExitCode.SOFTWARE);
        }
    }

    /**
     * Starts all networks.
     *
     * @param exchange signs with a key of the scope CUSTODY
     * @throws IllegalArgumentException if the settings or the keys cannot be used
     * @throws IllegalStateException    if the records cannot
     */
    public static Wallet launch(final WalletFolder folder, final RestClient exchange) {
        final Map<String, ChainSettings> chains = folder.chains();
        chains.forEach(folder::requireColdAddress);
        final Wallet wallet = new Wallet();
        try {
            chains.forEach((network, settings) -> {
                if (folder.sharesPassphrase(network, settings)) {
                    LOGGER.warn("{}: the node receives the passphrase of keys.json: run bourse wallet encrypt {}", network,
                        network);
                }
                final NetworkAgent agent = new NetworkAgent(folder, network, settings, exchange);
                wallet.threads.add(Thread.ofPlatform().name("wallet-" + network).daemon()
                    .start(() -> run(network, settings, agent)));
            });
        } catch (final IllegalArgumentException | IllegalStateException failure) {
            wallet.close();
            throw failure;
        }
        return wallet;
    }

    private static void run(final String network, final ChainSettings settings, final NetworkAgent agent) {
        final AtomicReference<Round> last = new AtomicReference<>(new Round(List.of(), true, 0, Map.of(), Map.of()));
        Gauge.builder("bourse.wallet.problems", () -> last.get().problems().size()).tag("network", network)
            .description("Problems that stop deposits or withdrawals on a network").register(Metrics.globalRegistry);
        Gauge.builder("bourse.wallet.height", () -> last.get().height()).tag("network", network)
            .description("Newest block that the wallet has scanned").register(Metrics.globalRegistry);
        settings.assets().keySet().forEach(asset ->
            Gauge.builder("bourse.wallet.difference", () -> last.get().differences().getOrDefault(asset, BigDecimal.ZERO))
                .description("Difference between the coins on the chain and those that the ledger expects")
                .tag("network", network).tag("asset", asset).register(Metrics.globalRegistry));
        LOGGER.info("{} starts", network);
        try (agent) {
            while (true) {
                final Round round = agent.round();
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                log(network, last.getAndSet(round), round);
                Thread.sleep(round.isCatchingUp() ? 0 : settings.pollMs());
            }
        } catch (final InterruptedException stop) {
            LOGGER.info("{} stops", network);
        }
    }

    private static void log(final String network, final Round before, final Round now) {
        now.problems().stream().filter(each -> !before.problems().contains(each))
            .forEach(each -> LOGGER.warn("{}: {}", network, each));
        if (now.problems().isEmpty() && (now.isCatchingUp() || before.isCatchingUp() || !before.problems().isEmpty())) {
            LOGGER.info("{} {} at block {}", network, now.isCatchingUp() ? "catches up" : "works", now.height());
        }
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        try {
            for (final Thread thread : threads) {
                thread.join(CLOSE_TIMEOUT);
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }
}
