package io.bourse.persistence;

import io.bourse.client.AeronConnection;
import io.bourse.client.ClusterEventSource;
import io.bourse.config.Principal;
import io.bourse.config.PrincipalKey;
import io.bourse.media.EmbeddedDriver.Waiting;
import io.bourse.media.Waiter;
import io.bourse.persistence.database.Layout;
import io.bourse.persistence.database.Migrations;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.write.PersistenceAgent;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CountDownLatch;

/** The persistence role: writes the event stream of the cluster to PostgreSQL. */
public final class Persistence implements AutoCloseable {
    /** Application name of the connection in PostgreSQL. */
    public static final String APPLICATION_NAME = "bourse-persistence";

    private static final Logger LOGGER = LoggerFactory.getLogger(Persistence.class);
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_USAGE = 2;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final AeronConnection aeron;
    private final AgentRunner runner;
    private volatile Throwable failure;
    private volatile boolean isLost;

    private Persistence(final PersistenceOptions options, final Postgres postgres, final PrincipalKey key) {
        aeron = AeronConnection.connect(options.aeronDir(), options.endpoints(), Waiting.BATCHING);
        aeron.onLost(() -> {
            isLost = true;
            ended.countDown();
        });
        final PersistenceAgent agent = new PersistenceAgent(
            () -> Migrations.openMigrated(postgres, APPLICATION_NAME),
            ClusterEventSource.opener(aeron.aeron(), options.endpoints(), key),
            SystemNanoClock.INSTANCE, options.batchEvents(), options.commitIntervalNs(), Layout.LOCK_KEY);
        final Waiter waiter = aeron.batchingWaiter();
        agent.afterEachWrite(waiter::wake);
        runner = new AgentRunner(waiter, this::onError, null, agent);
        AgentRunner.startOnThread(runner, task -> new Thread(task, "persistence"));
    }

    /**
     * Migrates the tables to the version of this program and starts writing. If the cluster or the database becomes
     * unavailable later, the role waits and reconnects.
     *
     * @throws IllegalArgumentException if the principal's key file cannot be used; the message says why
     * @throws IllegalStateException if the database has a newer version or cannot be reached within half a minute
     * @throws UncheckedIOException  if the password file is missing or readable by others; the message says which
     * @throws io.aeron.exceptions.AeronException if the media driver of {@code --aeron-dir} does not answer
     */
    public static Persistence launch(final PersistenceOptions options) {
        final PrincipalKey key = PrincipalKey.read(options.principalKeyFile(), Principal.PERSISTENCE.prefix());
        final Postgres postgres;
        try {
            postgres = Postgres.of(options.postgresUrl(), options.postgresUser(), options.postgresPasswordFile());
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable.getMessage(), unreadable);
        }
        Migrations.run(postgres);
        return new Persistence(options, postgres, key);
    }

    /**
     * Runs until the process is stopped. Exit codes: 0 stopped, 1 events cannot be stored or the start failed, 2 invalid
     * options, 3 connection to the cluster lost.
     */
    public static void main(final String[] arguments) throws InterruptedException {
        final Persistence persistence;
        try {
            final PersistenceOptions options = PersistenceOptions.parse(arguments);
            if (options.isHelp()) {
                return;
            }
            persistence = launch(options);
        } catch (final IllegalArgumentException wrong) {
            System.err.println("persistence: " + wrong.getMessage());
            System.exit(EXIT_USAGE);
            return;
        } catch (final RuntimeException refused) {
            System.err.println("persistence: " + refused.getMessage());
            System.exit(EXIT_FAILED);
            return;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(persistence::close, "persistence-stop"));
        final Throwable failure = persistence.awaitEnd();
        if (persistence.isLost) {
            // No cleanup is needed: uncommitted events are read again at the next start.
            Runtime.getRuntime().halt(AeronConnection.EXIT_LOST);
        }
        if (failure != null) {
            System.exit(EXIT_FAILED);
        }
    }

    /** Waits until the role ends. Returns the cause if it ended by itself, null if it was closed. */
    public Throwable awaitEnd() throws InterruptedException {
        ended.await();
        return failure;
    }

    /** Stops the role. Uncommitted events are read again at the next start. */
    @Override
    public void close() {
        CloseHelper.closeAll(onCloseError -> LOGGER.warn("closing", onCloseError), runner, aeron);
        ended.countDown();
    }

    private void onError(final Throwable error) {
        if (error instanceof AgentTerminationException) {
            failure = error.getCause() == null ? error : error.getCause();
            ended.countDown();
        } else {
            LOGGER.error("unexpected", error);
        }
    }
}
