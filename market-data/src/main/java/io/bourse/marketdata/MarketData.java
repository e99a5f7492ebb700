package io.bourse.marketdata;

import io.bourse.client.AeronConnection;
import io.bourse.client.ClusterEventSource;
import io.bourse.client.EventSource;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.media.EmbeddedDriver.Waiting;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

import java.util.function.IntConsumer;

/**
 * The market-data role: one thread that reads the event stream and updates Redis. It has no state of its own to lose: the
 * checkpoint is stored in Redis, and Redis can be rebuilt from the events.
 */
public final class MarketData implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(MarketData.class);

    private final AeronConnection connection;
    private final AgentRunner runner;

    private MarketData(final AeronConnection connection, final AgentRunner runner) {
        this.connection = connection;
        this.runner = runner;
    }

    /**
     * Starts the role in this process. The cluster and Redis may start later.
     *
     * @param onEnd called if the role ends by itself, with the exit code for a process of its own
     * @throws IllegalArgumentException           if the principal's key file cannot be used; the message says why
     * @throws io.aeron.exceptions.AeronException if {@code --aeron-dir} is set and its media driver does not answer
     */
    public static MarketData launch(final MarketDataOptions options, final IntConsumer onEnd) {
        final PrincipalKey key = PrincipalKey.read(options.principalKeyFile(), Principal.MARKET_DATA.prefix());
        final RedisWatch watch = new RedisWatch();
        final RedisStore store = new RedisStore(RedisClient.connect(options.redisUrl(), "bourse-market-data", watch));
        AeronConnection connection = null;
        try {
            connection = AeronConnection.connect(options.aeronDir(), options.endpoints(), Waiting.BATCHING);
            connection.onLost(() -> onEnd.accept(AeronConnection.EXIT_LOST));
            final EventSource.Opener source = ClusterEventSource.impatientOpener(connection.aeron(), options.endpoints(), key);
            final MarketDataAgent agent =
                new MarketDataAgent(source, store, options.pastTrades(), SystemEpochClock.INSTANCE, SystemNanoClock.INSTANCE);
            watch.onConnected(agent::onRedisConnected);
            final AgentRunner runner =
                new AgentRunner(connection.batchingWaiter(), error -> onError(error, onEnd), null, agent);
            AgentRunner.startOnThread(runner);
            return new MarketData(connection, runner);
        } catch (final RuntimeException e) {
            CloseHelper.closeAll(connection, store);
            throw e;
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(runner, connection);
    }

    /**
     * Runs the role until the process is stopped. Exit codes: 0 stopped, 1 failure, 2 invalid options, 3 connection to
     * the cluster lost. After a failure or a lost connection the process halts without shutdown hooks.
     */
    public static void main(final String[] arguments) {
        try {
            final MarketDataOptions options = MarketDataOptions.parse(arguments);
            if (!options.isHelp()) {
                run(options);
            }
        } catch (final IllegalArgumentException wrong) {
            System.err.println("market-data: " + wrong.getMessage());
            System.exit(CommandLine.ExitCode.USAGE);
        }
    }

    private static void run(final MarketDataOptions options) {
        try (ShutdownSignalBarrier barrier = new ShutdownSignalBarrier();
            MarketData marketData = launch(options, exitCode -> Runtime.getRuntime().halt(exitCode))) {
            LOGGER.info("started, {} members from port {}", options.endpoints().memberCount(),
                options.endpoints().portBase());
            barrier.await();
            LOGGER.info("stops {}", marketData.runner.agent().roleName());
        }
    }

    private static void onError(final Throwable error, final IntConsumer onEnd) {
        LOGGER.error("market-data", error);
        if (error instanceof AgentTerminationException) {
            onEnd.accept(CommandLine.ExitCode.SOFTWARE);
        }
    }
}
