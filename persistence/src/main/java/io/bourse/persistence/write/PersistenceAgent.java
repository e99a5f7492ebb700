package io.bourse.persistence.write;

import io.bourse.client.CommandTelemetry;
import io.bourse.client.EventCheckpoint;
import io.bourse.client.EventSource;
import io.bourse.client.EventStreamDivergedException;
import io.bourse.client.EventsRemovedException;
import io.bourse.client.RecordHandler;
import io.bourse.persistence.database.CheckpointTable;
import io.bourse.persistence.database.Postgres;
import io.bourse.persistence.jooq.Routines;
import io.bourse.schema.OrderRecordDecoder;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.NanoClock;
import org.jooq.DSLContext;
import org.jooq.Record4;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Writes the event stream to PostgreSQL in batches of complete commands. Each batch is one transaction that also moves
 * the checkpoint. The effect is exactly once: after any failure the state in memory is discarded and the stream is read
 * again from the checkpoint in PostgreSQL.
 *
 * <p>A separate thread writes one batch while the agent fills the next one, so under load batches grow and the cost per
 * transaction becomes negligible. A batch and the connection belong to the writer thread from {@link #beginWrite} until
 * its result is read, and to the agent thread otherwise.
 *
 * <p>Of several instances, the one that holds an advisory lock writes; the others stand by. Correctness does not depend
 * on the lock but on the checkpoint, which a writer can only move from the value it expects.
 *
 * <p>If PostgreSQL is unavailable, the agent retries forever with an increasing delay. If PostgreSQL rejects rows or an
 * event is invalid, the agent stops before it: everything earlier is committed, and nothing is skipped.
 */
public final class PersistenceAgent implements Agent {
    static final long RETRY_NS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
    static final long RETRY_NS_MAX = TimeUnit.SECONDS.toNanos(3);
    static final long STANDBY_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** Age at which a batch is committed although the rest of its last command has not arrived. */
    static final long INCOMPLETE_COMMAND_NS_MAX = TimeUnit.SECONDS.toNanos(2);
    /** Maximum size of a batch, at which it is committed even if its last command is incomplete. */
    public static final int BATCH_EVENTS_MAX = 256 * 1024;
    static final int POLL_EVENTS_MAX = 256;
    /** Interval at which {@code complete_until_ns} is moved while there are no events. */
    static final long QUIET_WRITE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** Maximum time to wait for a running write when the agent stops; then the connection is closed. */
    static final long LAST_WRITE_NS_MAX = TimeUnit.SECONDS.toNanos(2);

    private static final long SIZE_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    /** Makes the server end the session, and so release the lock, when this host has been silent for 3 s. */
    private static final String RELEASE_SOON = "set tcp_keepalives_idle = 1; set tcp_keepalives_interval = 1;" +
        " set tcp_keepalives_count = 2; set tcp_user_timeout = 3000";
    private static final Logger LOGGER = LoggerFactory.getLogger(PersistenceAgent.class);

    /** Opens connections. Tests supply ones that fail. */
    @FunctionalInterface
    public interface Connector {
        Connection open() throws SQLException;
    }

    private enum State { DISCONNECTED, STANDBY, WRITING }

    private final Connector connector;
    private final EventSource.Opener opener;
    private final NanoClock clock;
    private final int batchEvents;
    private final long lockKey;
    private final CommitPacer pacer;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(task -> new Thread(task, "persistence-writer"));

    private final Custody custody = new Custody();
    private final FailureLog failures = new FailureLog();
    /** The batch that is being filled. */
    private EventBatch batch = new EventBatch(custody);
    /** The batch that is being written, or spare. */
    private EventBatch otherBatch = new EventBatch(custody);
    /** Result of the current write: whether the checkpoint had the expected value. Null if no write is running. */
    private Future<Boolean> write;
    private Runnable onWritten = () -> { };
    private State state = State.DISCONNECTED;
    private String announced = "";
    private Connection connection;
    private DSLContext dsl;
    private BlockStore blocks;
    private EventSource source;
    private long retryAtNs;
    private long retryPauseNs = RETRY_NS_MIN;
    private long batchBeganNs;
    private long writeBeganNs;
    private long sizeDueNs;
    /** Batches that start before this event contain one command each, to find the command that PostgreSQL rejects. */
    private long carefulThroughSequence;

    /**
     * @param batchEvents      number of events at which a batch is committed, at the end of a command
     * @param commitIntervalNs age at which a smaller batch is committed, once the previous write has finished
     * @param lockKey          key of the advisory lock, the same for all instances that write to the same tables
     */
    public PersistenceAgent(
        final Connector connector, final EventSource.Opener opener, final NanoClock clock, final int batchEvents,
        final long commitIntervalNs, final long lockKey) {
        this.connector = connector;
        this.opener = opener;
        this.clock = clock;
        this.batchEvents = batchEvents;
        this.lockKey = lockKey;
        pacer = new CommitPacer(commitIntervalNs, clock.nanoTime());
        retryAtNs = clock.nanoTime();
        writeBeganNs = retryAtNs;
        sizeDueNs = retryAtNs;
    }

    /** Sets what the writer thread runs when a write has ended. It lets an agent with a full batch go on at once. */
    public void afterEachWrite(final Runnable action) {
        onWritten = action;
    }

    /** Whether the events up to this one are committed, and no write is running. For the thread of the agent. */
    public boolean hasCommitted(final long eventSequence) {
        return state == State.WRITING && write == null && batch.from().eventSequence() >= eventSequence;
    }

    @Override
    public String roleName() {
        return "persistence";
    }

    @Override
    public int doWork() {
        final long nowNs = clock.nanoTime();
        try {
            return switch (state) {
                case DISCONNECTED -> nowNs - retryAtNs < 0 ? 0 : connect(nowNs);
                case STANDBY -> nowNs - retryAtNs < 0 ? 0 : takeOver(nowNs);
                case WRITING -> follow(nowNs);
            };
        } catch (final SQLException failure) {
            onDatabaseFailure(failure, failure.getSQLState());
        } catch (final DataAccessException failure) {
            onDatabaseFailure(failure, failure.sqlState());
        } catch (final InconsistentEventsException failure) {
            onRefused(failure);
        } catch (final EventsRemovedException failure) {
            LOGGER.error("stopped behind {}: the members have removed the events after it, which PostgreSQL lacks; restore a " +
                "backup of it that is younger, or provide an empty database and run ./bourse rebuild postgres --from-state",
                    batch.from(), failure);
            disconnect();
            throw new AgentTerminationException(failure);
        } catch (final EventStreamDivergedException failure) {
            LOGGER.error("stopped behind {}: no member has this event, so the database is of another exchange or ahead of this " +
                "one; check --postgres-url, or restore members and PostgreSQL to the same point in time", batch.from(), failure);
            disconnect();
            throw new AgentTerminationException(failure);
        } catch (final RuntimeException failure) {
            // For example, the media driver has stopped. There is no safe way to continue.
            LOGGER.error("stopped behind {}", batch.from(), failure);
            disconnect();
            throw new AgentTerminationException(failure);
        }
        return 0;
    }

    @Override
    public void onClose() {
        disconnect();
        writer.shutdown();
    }

    private int connect(final long nowNs) throws SQLException {
        connection = connector.open();
        connection.setAutoCommit(true);
        dsl = Postgres.dsl(connection);
        dsl.execute(RELEASE_SOON);
        state = State.STANDBY;
        return takeOver(nowNs);
    }

    private int takeOver(final long nowNs) throws SQLException {
        final boolean locked = dsl
            .select(DSL.function(DSL.name("pg_try_advisory_lock"), SQLDataType.BOOLEAN, DSL.val(lockKey)))
            .fetchSingle()
            .value1();
        if (!locked) {
            failures.onSuccess();
            announce("standing by: another instance writes to this database");
            retryAtNs = nowNs + STANDBY_RETRY_NS;
            return 0;
        }
        final EventCheckpoint checkpoint = CheckpointTable.read(dsl);
        custody.load(dsl);
        blocks = new BlockStore();
        connection.setAutoCommit(false);
        batch.begin(checkpoint);
        source = opener.open(checkpoint, new RecordHandler() {
            @Override
            public void onEvent(final DirectBuffer buffer, final int offset, final int length, final EventCheckpoint place) {
                batch.onEvent(buffer, offset, length, place);
            }

            @Override
            public void onOrder(final OrderRecordDecoder order, final long timestampNs, final EventCheckpoint place) {
                batch.onOrder(order, timestampNs, place);
            }
        });
        source.confirm(checkpoint.nextPosition());
        state = State.WRITING;
        announce("writing to PostgreSQL after " + checkpoint);
        return 1;
    }

    private int follow(final long nowNs) throws SQLException {
        int workCount = 0;
        if (write != null && write.isDone()) {
            pacer.onWrite(writeBeganNs, nowNs);
            endWrite();
            if (state != State.WRITING) {
                return 1;
            }
            workCount++;
        }
        final int targetEvents = batch.from().eventSequence() < carefulThroughSequence ? 1 : batchEvents;
        final boolean wasEmpty = batch.size() == 0;
        final int events = source.poll(pollLimit(targetEvents, nowNs));
        workCount += events;
        if (events > 0) {
            pacer.onEvents(nowNs);
        }
        if (wasEmpty) {
            batchBeganNs = nowNs;
        }
        if (write == null) {
            if (batch.failure() != null) {
                throw batch.failure();
            }
            if (batch.size() > 0 ? isComplete(targetEvents, events == 0, nowNs) : isQuiet(nowNs)) {
                beginWrite(nowNs);
                workCount++;
            }
        }
        return workCount;
    }

    private int pollLimit(final int targetEvents, final long nowNs) {
        final int size = batch.size();
        final boolean isDue = write == null && size > 0 && pacer.isDue(batchBeganNs, nowNs);
        if (size < targetEvents && !isDue) {
            return Math.min(POLL_EVENTS_MAX, targetEvents - size);
        }
        // Poll single events, so that the batch ends at the end of a command.
        return batch.endsCommand() || size >= BATCH_EVENTS_MAX && !batch.isWithinRow() ? 0 : 1;
    }

    private boolean isComplete(final int targetEvents, final boolean isSourceEmpty, final long nowNs) {
        final boolean isStuck = isSourceEmpty && nowNs - batchBeganNs >= INCOMPLETE_COMMAND_NS_MAX;
        return batch.endsCommand() ?
            batch.size() >= targetEvents || pacer.isDue(batchBeganNs, nowNs) :
            !batch.isWithinRow() && (batch.size() >= BATCH_EVENTS_MAX || isStuck);
    }

    /** Whether an empty batch is due, which only records that there have been no events. */
    private boolean isQuiet(final long nowNs) {
        if (nowNs - writeBeganNs < QUIET_WRITE_INTERVAL_NS) {
            return false;
        }
        batch.completeUntilNs(source.quietUntilNs());
        return batch.completeUntilNs() > 0;
    }

    private void beginWrite(final long nowNs) {
        writeBeganNs = nowNs;
        final EventBatch full = batch;
        write = writer.submit(() -> {
            final boolean isMoved = CheckpointTable.move(dsl, full.from(), full.to(), full.completeUntilNs());
            if (isMoved) {
                full.write(connection, dsl, blocks);
                noteSize(nowNs);
                connection.commit();
            }
            return isMoved;
        });
        writer.execute(onWritten);
        changeBatches();
        batch.begin(full.to());
    }

    private void noteSize(final long nowNs) {
        if (nowNs - sizeDueNs >= 0) {
            sizeDueNs = nowNs + SIZE_INTERVAL_NS;
            final Record4<Long, Integer, Integer, Long> health = dsl.select(Routines.noteDatabaseSize(),
                Routines.oldestSnapshotAge(), Routines.unfrozenAge(), Routines.slotBacklogBytes()).fetchSingle();
            CommandTelemetry.databaseSize(health.value1());
            CommandTelemetry.databaseBacklog(health.value2(), health.value3(), health.value4());
        }
    }

    private void endWrite() throws SQLException {
        final Future<Boolean> ended = write;
        write = null;
        if (ended.state() == Future.State.FAILED) {
            // The failure concerns the batch that was not written.
            changeBatches();
            LangUtil.rethrowUnchecked(ended.exceptionNow());
        }
        final boolean isMoved = ended.resultNow();
        if (!isMoved) {
            LOGGER.warn("another instance has written past {}: giving way to it", otherBatch.from());
            disconnect();
            retryAtNs = clock.nanoTime() + STANDBY_RETRY_NS;
            return;
        }
        CommandTelemetry.committed(otherBatch.to().eventSequence(), writeBeganNs);
        source.confirm(otherBatch.to().nextPosition());
        retryPauseNs = RETRY_NS_MIN;
        failures.onSuccess();
    }

    private void changeBatches() {
        final EventBatch other = otherBatch;
        otherBatch = batch;
        batch = other;
    }

    private void onDatabaseFailure(final Exception failure, final String sqlState) {
        if (isRefusal(sqlState) && state == State.WRITING) {
            onRefused(new InconsistentEventsException("PostgreSQL rejected the rows: " + failure.getMessage(), failure));
            return;
        }
        disconnect();
        failures.onFailure(firstLine(failure), sqlState, clock.nanoTime());
        announced = "";
        retryAtNs = clock.nanoTime() + retryPauseNs;
        retryPauseNs = Math.min(2 * retryPauseNs, RETRY_NS_MAX);
    }

    /**
     * Returns to the checkpoint and continues one command at a time. If a single command is rejected, the agent stops
     * before it.
     */
    private void onRefused(final InconsistentEventsException failure) {
        final long throughSequence = batch.to().eventSequence() + 1;
        final boolean wasCareful = batch.from().eventSequence() < carefulThroughSequence;
        disconnect();
        if (wasCareful) {
            LOGGER.error(
                "stopped behind {}: the next command cannot be stored; nothing is skipped. Start the version that the members " +
                    "run; if the versions match, run ./bourse rebuild postgres", batch.from(), failure);
            throw new AgentTerminationException(failure);
        }
        LOGGER.warn("events after {} were refused, trying them one command at a time: {}", batch.from(), firstLine(failure));
        carefulThroughSequence = throughSequence;
        retryAtNs = clock.nanoTime();
    }

    private void disconnect() {
        state = State.DISCONNECTED;
        CloseHelper.quietClose(source);
        if (write != null) {
            awaitLastWrite();
        }
        CloseHelper.quietClose(connection);
        source = null;
        connection = null;
        dsl = null;
    }

    private void awaitLastWrite() {
        try {
            write.get(LAST_WRITE_NS_MAX, TimeUnit.NANOSECONDS);
        } catch (final ExecutionException | TimeoutException failure) {
            LOGGER.info("the last batch may not have been written; if so, it will be read again: {}", failure.toString());
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        write = null;
    }

    /** Logs one line per change of state, not per attempt. */
    private void announce(final String text) {
        final String kind = text.substring(0, text.indexOf(' '));
        if (!kind.equals(announced)) {
            announced = kind;
            LOGGER.info(text);
        }
    }

    /**
     * Whether PostgreSQL has rejected the rows, as opposed to being unavailable. Classes of SQLSTATE: data exception
     * (22), constraint violation (23), feature not supported (0A), cardinality violation (21), syntax error or access
     * rule violation (42).
     */
    private static boolean isRefusal(final String sqlState) {
        return sqlState != null && (sqlState.startsWith("22") || sqlState.startsWith("23") || sqlState.startsWith("0A") ||
            sqlState.startsWith("21") || sqlState.startsWith("42"));
    }

    private static String firstLine(final Throwable failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    }
}
