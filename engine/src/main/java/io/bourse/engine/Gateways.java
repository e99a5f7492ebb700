package io.bourse.engine;

import java.util.Arrays;

/**
 * The position of each gateway in its sequence of commands. Sorted by gateway id and searched linearly, because there are few.
 */
final class Gateways {
    static final long NEVER_LOGGED_ON = -1;
    /** Instead of a time: no client has to reconnect. */
    static final long NO_ORPHANS = 0;

    private final Limits limits;
    private final Alarm alarm;
    private int[] gatewayIds = {};
    private long[] epochs = {};
    private long[] lastInSequences = {};
    /** When clients that have not reconnected are treated as disconnected, see {@link ClientSessions}. */
    private long[] orphansDueNs = {};
    /** The gateway has no connection with the cluster. */
    private boolean[] closed = {};
    private int count;
    /** Derived, because every command asks for them: the earliest of orphansDueNs, and the index that was found last. */
    private long firstOrphansDueNs = Long.MAX_VALUE;
    private int lastIndex;

    Gateways(final Limits limits, final Alarm alarm) {
        this.limits = limits;
        this.alarm = alarm;
    }

    int count() {
        return count;
    }

    int gatewayId(final int index) {
        return gatewayIds[index];
    }

    long epoch(final int index) {
        return epochs[index];
    }

    long lastInSequence(final int index) {
        return lastInSequences[index];
    }

    long orphansDueNs(final int index) {
        return orphansDueNs[index];
    }

    void orphansDueNs(final int index, final long dueNs) {
        orphansDueNs[index] = dueNs;
        firstOrphansDueNs = Long.MAX_VALUE;
        for (final long eachNs : orphansDueNs) {
            firstOrphansDueNs = eachNs == NO_ORPHANS ? firstOrphansDueNs : Math.min(firstOrphansDueNs, eachNs);
        }
        alarm.include(firstOrphansDueNs);
    }

    /** When clients of gateways that are gone are treated as disconnected, ns; Long.MAX_VALUE: never. */
    long firstOrphansDueNs() {
        return firstOrphansDueNs;
    }

    boolean isClosed(final int index) {
        return closed[index];
    }

    void closed(final int index, final boolean isClosed) {
        closed[index] = isClosed;
    }

    /** Index of a gateway, or -1. */
    int indexOf(final int gatewayId) {
        if (lastIndex < count && gatewayIds[lastIndex] == gatewayId) {
            return lastIndex;
        }
        for (int i = 0; i < count; i++) {
            if (gatewayIds[i] == gatewayId) {
                lastIndex = i;
                return i;
            }
        }
        return -1;
    }

    /** Returns false, without a change, if a newer process has logged on or the table is full. */
    boolean logon(final int gatewayId, final long epoch) {
        final int index = indexOf(gatewayId);
        if (index < 0) {
            return insert(gatewayId, epoch, 0);
        }
        if (epoch < epochs[index]) {
            return false;
        }
        closed[index] = false;
        if (epoch > epochs[index]) {
            epochs[index] = epoch;
            lastInSequences[index] = 0;
        }
        return true;
    }

    /** Advances the sequence of a gateway. The caller must have checked the number: any other is a broken invariant. */
    void advance(final int gatewayId, final long inSequence) {
        final int index = indexOf(gatewayId);
        if (index < 0 || inSequence != lastInSequences[index] + 1) {
            throw new IllegalStateException("command out of sequence: gatewayId=" + gatewayId + " inSequence=" + inSequence +
                " lastInSequence=" + (index < 0 ? NEVER_LOGGED_ON : lastInSequences[index]));
        }
        lastInSequences[index] = inSequence;
    }

    /** Adds a gateway in order of id; false if the table is full. */
    boolean insert(final int gatewayId, final long epoch, final long lastInSequence) {
        if (count >= limits.of(Limit.GATEWAYS)) {
            return false;
        }
        int index = count++;
        gatewayIds = Arrays.copyOf(gatewayIds, count);
        epochs = Arrays.copyOf(epochs, count);
        lastInSequences = Arrays.copyOf(lastInSequences, count);
        orphansDueNs = Arrays.copyOf(orphansDueNs, count);
        closed = Arrays.copyOf(closed, count);
        while (index > 0 && gatewayIds[index - 1] > gatewayId) {
            gatewayIds[index] = gatewayIds[index - 1];
            epochs[index] = epochs[index - 1];
            lastInSequences[index] = lastInSequences[index - 1];
            orphansDueNs[index] = orphansDueNs[index - 1];
            closed[index] = closed[index - 1];
            index--;
        }
        gatewayIds[index] = gatewayId;
        epochs[index] = epoch;
        lastInSequences[index] = lastInSequence;
        orphansDueNs[index] = NO_ORPHANS;
        closed[index] = false;
        return true;
    }
}
