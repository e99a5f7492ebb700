package io.bourse.client;

/** The events of a consumer: {@link ClusterEventSource}, or events in memory. One thread calls all methods. */
public interface EventSource extends AutoCloseable {
    /** Delivers up to {@code limit} events without blocking and returns their number. 0 only keeps connections alive. */
    int poll(int limit);

    /** Whether the source is connected, so that new events arrive. */
    default boolean isFollowing() {
        return true;
    }

    /** Whether every event older than one second has been delivered. */
    default boolean isCurrent() {
        return false;
    }

    /**
     * Time before which there are no events other than those delivered, in ns since 1970; 0 if it is unknown, or if the newest
     * event tells it.
     */
    default long quietUntilNs() {
        return 0;
    }

    /** Reports that the consumer has stored all events before this stream position, so that members may remove them. */
    default void confirm(final long nextPosition) {
        // Only members remove events.
    }

    /** Sets whether the handler needs the markets. A {@link MarketLoader} gets pieces, and any other a market snapshot. */
    default void wantMarketSnapshot(final boolean isWanted) {
        // Only the engine makes snapshots.
    }

    @Override
    void close();

    /** Opens event sources. */
    @FunctionalInterface
    interface Opener {
        /** Opens a source of the events after {@code from}. With null it begins at any recent event. */
        EventSource open(EventCheckpoint from, EventHandler handler);
    }
}
