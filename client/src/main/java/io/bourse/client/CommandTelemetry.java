package io.bourse.client;

import io.bourse.schema.CommandResultDecoder;
import org.agrona.collections.ArrayUtil;

/**
 * Reports the progress of commands to the metrics and traces of this process. Like Micrometer's registry it is global, and does
 * nothing until the launcher adds a listener. So no other module depends on a telemetry library.
 */
public final class CommandTelemetry {
    /** Called on the thread of an agent: must not block or keep the decoder. */
    public interface Listener {
        /** A gateway has the response to a command of any protocol, {@code latencyNs} after it queued the command. */
        void onAnswered(CommandResultDecoder result, long latencyNs);

        /** Persistence has read a command. After a failure it reads commands again. */
        default void onRead(final CommandResultDecoder result) {
            onRead(result.gatewayId(), result.header().eventSequence(), result.header().timestampNs());
        }

        /** The same, also for a command that was read as one compact record. The sequence is that of its result. */
        default void onRead(final int gatewayId, final long eventSequence, final long timestampNs) {
        }

        /** PostgreSQL has committed all events up to a sequence number, in a transaction that took {@code durationNs}. */
        default void onCommitted(final long eventSequence, final long durationNs) {
        }

        /** Persistence has measured its database, in bytes. */
        default void onDatabaseSize(final long bytes) {
        }

        /**
         * Persistence has measured what the server cannot clean up.
         *
         * @param snapshotAge the transactions whose old rows a reader or a replica still needs
         * @param unfrozenAge the transactions since the oldest row that no vacuum has frozen
         * @param slotBytes   the write-ahead log that is kept for the slowest replication slot
         */
        default void onDatabaseBacklog(final long snapshotAge, final long unfrozenAge, final long slotBytes) {
        }
    }

    private static volatile Listener[] listeners = {};

    private CommandTelemetry() {
    }

    /** Adds a listener until the process ends. */
    public static synchronized void add(final Listener listener) {
        listeners = ArrayUtil.add(listeners, listener);
    }

    /** See {@link Listener#onAnswered}; {@code queuedNs} is of {@link System#nanoTime()}. */
    public static void answered(final CommandResultDecoder result, final long queuedNs) {
        for (final Listener listener : listeners) {
            listener.onAnswered(result, System.nanoTime() - queuedNs);
        }
    }

    /** See {@link Listener#onRead}. */
    public static void read(final CommandResultDecoder result) {
        for (final Listener listener : listeners) {
            listener.onRead(result);
        }
    }

    /** See {@link Listener#onRead(int, long, long)}. */
    public static void read(final int gatewayId, final long eventSequence, final long timestampNs) {
        for (final Listener listener : listeners) {
            listener.onRead(gatewayId, eventSequence, timestampNs);
        }
    }

    /** See {@link Listener#onCommitted}; {@code beganNs} is of {@link System#nanoTime()}. */
    public static void committed(final long eventSequence, final long beganNs) {
        for (final Listener listener : listeners) {
            listener.onCommitted(eventSequence, System.nanoTime() - beganNs);
        }
    }

    /** See {@link Listener#onDatabaseSize}. */
    public static void databaseSize(final long bytes) {
        for (final Listener listener : listeners) {
            listener.onDatabaseSize(bytes);
        }
    }

    /** See {@link Listener#onDatabaseBacklog}. */
    public static void databaseBacklog(final long snapshotAge, final long unfrozenAge, final long slotBytes) {
        for (final Listener listener : listeners) {
            listener.onDatabaseBacklog(snapshotAge, unfrozenAge, slotBytes);
        }
    }
}
