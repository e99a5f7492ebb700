package io.bourse.gateway.business.users;

import io.bourse.accounts.data.Codec;
import io.bourse.accounts.data.Command;
import io.bourse.accounts.data.Message;
import io.bourse.accounts.data.Refusal;
import io.bourse.accounts.data.Row;
import io.bourse.persistence.query.EarlierAccounts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Brings the users and custody of an earlier release from PostgreSQL into the log, once. A new exchange imports nothing. Every
 * gateway tries, and an attempt that is interrupted can be repeated: nothing changes the rows until one has ended.
 */
public final class UserImport implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UserImport.class);
    /** Bytes of rows in one command. */
    private static final int LENGTH_MAX = Message.LENGTH_MAX - 16;
    private static final long PROGRESS_ROWS = 50_000;
    private static final long POLL_MS = 100;

    private final ScheduledExecutorService executor =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("user-import").factory());
    private final Registry registry;
    private final EarlierAccounts earlier;
    private final LongSupplier appliedEventSequence;
    private final Runnable declareKind;
    private final List<Row> rows = new ArrayList<>();
    /** The newest event when the tables were found frozen; -1 before that. */
    private long neededEventSequence = -1;
    private int length;
    private long count;
    private String lastObstacle = "";

    /**
     * @param appliedEventSequence newest event in PostgreSQL
     * @param declareKind          tells the members whether the exchange is real; a new real one opens with strict controls
     */
    public UserImport(
        final Registry registry, final EarlierAccounts earlier, final LongSupplier appliedEventSequence,
        final Runnable declareKind) {
        this.declareKind = declareKind;
        this.registry = registry;
        this.earlier = earlier;
        this.appliedEventSequence = appliedEventSequence;
    }

    /** Tries on a thread of its own, whenever the cluster is connected, until it is done. */
    public UserImport start(final BooleanSupplier isConnected) {
        executor.scheduleWithFixedDelay(() -> {
            try {
                if (isConnected.getAsBoolean() && attempt()) {
                    executor.shutdown();
                }
            } catch (final RuntimeException failure) {
                onObstacle("PostgreSQL and a leader (" + failure + ")");
            }
        }, 0, POLL_MS, TimeUnit.MILLISECONDS);
        return this;
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    private void onObstacle(final String obstacle) {
        if (!obstacle.equals(lastObstacle) && !executor.isShutdown()) {
            LOG.info("no user is served yet; the import waits for {}", obstacle);
        }
        lastObstacle = obstacle;
    }

    /** Returns false while it has to wait for persistence; throws if a store does not respond. */
    private boolean attempt() {
        if (registry.isOpen()) {
            return true;
        }
        if (neededEventSequence < 0 && earlier.areFrozen()) {
            neededEventSequence = registry.eventSequence();
        }
        if (neededEventSequence < 0 || appliedEventSequence.getAsLong() < neededEventSequence) {
            onObstacle("persistence of this release to migrate the tables and catch up");
            return false;
        }
        declareKind.run();
        rows.clear();
        length = 0;
        count = 0;
        try {
            earlier.read(this::add);
            send();
            registry.execute(new Command.Open());
            LOG.info("users and custody are in the log; {} rows were imported from PostgreSQL", count);
        } catch (final RefusedException refused) {
            if (refused.refusal() != Refusal.NOT_OPEN) {
                throw refused;
            }
            LOG.info("another gateway has imported the users");
        }
        return registry.isOpen();
    }

    private void add(final Row stored) {
        final Row row = AuditLog.shortened(stored);
        final int rowLength = Codec.encode(row).length;
        if (length + rowLength > LENGTH_MAX) {
            send();
        }
        rows.add(row);
        length += rowLength;
        if (++count % PROGRESS_ROWS == 0) {
            LOG.info("{} rows of users and custody are imported so far", count);
        }
    }

    private void send() {
        if (!rows.isEmpty()) {
            registry.execute(new Command.Import(List.copyOf(rows)));
        }
        rows.clear();
        length = 0;
    }
}
