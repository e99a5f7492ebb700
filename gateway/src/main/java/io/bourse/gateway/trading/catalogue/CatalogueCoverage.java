package io.bourse.gateway.trading.catalogue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks whether the {@link Catalogue} has every asset and instrument. A gateway joins the event stream at its end, so the
 * catalogue is complete only when Redis or the engine has supplied everything before that point. Thread-safe.
 */
final class CatalogueCoverage {
    private static final long NO_EVENT = -1;

    /** Only the cluster agent's thread writes it. */
    private final AtomicLong lastSequence = new AtomicLong(NO_EVENT);
    /** The newest event whose effect the catalogue may lack. */
    private long missedSequence = Long.MAX_VALUE;
    private volatile boolean hasReadRedis;
    private volatile CompletableFuture<Void> complete = new CompletableFuture<>();

    /** Returns true if events are missing before this one: at the start, or after the stream was lost. */
    boolean onEvent(final long sequence) {
        final boolean isFirst = !followsEvents();
        final long expectedSequence = isFirst ? 1 : lastSequence.get() + 1;
        lastSequence.setRelease(sequence);
        if (sequence > expectedSequence) {
            onMissed(sequence - 1);
            return true;
        }
        if (isFirst) {
            onComplete();
        }
        return false;
    }

    /** An event about assets or instruments has arrived. An incomplete catalogue may be unable to apply it. */
    synchronized void onDefinition(final long sequence) {
        if (!isComplete()) {
            missedSequence = sequence;
        }
    }

    /** The catalogue has taken over the contents of Redis, which had the events up to this one. */
    synchronized void onRedisRead(final long appliedSequence) {
        hasReadRedis |= appliedSequence > 0;
        if (appliedSequence >= missedSequence) {
            onComplete();
        }
    }

    /** From now on the events alone keep the catalogue complete. */
    synchronized void onComplete() {
        complete.complete(null);
    }

    boolean isComplete() {
        return complete.isDone();
    }

    /** Whether the gateway has received any event, and so can tell that Redis is behind. */
    boolean followsEvents() {
        return lastSequence.get() != NO_EVENT;
    }

    /** Whether the catalogue may be listed. A gateway that has never reached the cluster lists what Redis has. */
    boolean mayBeListed() {
        return isComplete() || hasReadRedis && !followsEvents();
    }

    /** A future of the caller's own, which is done when the catalogue is complete. */
    CompletableFuture<Void> completion() {
        return complete.copy();
    }

    private synchronized void onMissed(final long sequence) {
        missedSequence = sequence;
        if (isComplete()) {
            complete = new CompletableFuture<>();
        }
    }
}
