package io.bourse.gateway.business.users;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Compares the master key with the log until it is right. It reads a replaced key file by itself. */
public final class MasterKeyWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MasterKeyWatch.class);
    private static final long POLL_MS = 100;

    private final ScheduledExecutorService executor =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("master-key").factory());
    private final Registry registry;
    private final SecretBox secrets;

    MasterKeyWatch(final Registry registry, final SecretBox secrets) {
        this.registry = registry;
        this.secrets = secrets;
        executor.scheduleWithFixedDelay(this::poll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    private void poll() {
        if (secrets.problem().isEmpty() || !registry.isKnownToBeOpen()) {
            return;
        }
        try {
            secrets.readFileAgain();
            secrets.requireExpected();
        } catch (final IOException | RuntimeException failure) {
            LOG.debug("the master key is not confirmed, and is compared again", failure);
        }
    }
}
