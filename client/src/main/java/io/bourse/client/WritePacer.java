package io.bourse.client;

/**
 * Spaces the writes of a consumer of the event stream, so that they take at most a tenth of the time. A quiet exchange is
 * written at once. Under load, writes take longer and become rarer. Larger batches cost far less per event, because all
 * changes of one order, balance or price level become one. Used by one thread.
 */
public final class WritePacer {
    private static final int INTERVAL_PER_DURATION = 10;

    private final long intervalNsMax;
    private long beganNs;
    private long intervalNs;

    /** @param intervalNsMax longest time from the start of a write to the start of the next one, in ns */
    public WritePacer(final long intervalNsMax) {
        this.intervalNsMax = intervalNsMax;
    }

    /** Records the start and the end of a write, in ns of a monotonic clock. */
    public void onWrite(final long writeBeganNs, final long writeEndedNs) {
        beganNs = writeBeganNs;
        intervalNs = Math.min(INTERVAL_PER_DURATION * (writeEndedNs - writeBeganNs), intervalNsMax);
    }

    /** The ns until the next write is due; 0 or less if it is. */
    public long leftNs(final long nowNs) {
        return intervalNs - (nowNs - beganNs);
    }

    /** Whether the next write may start. A full batch need not wait for this. */
    public boolean isDue(final long nowNs) {
        return intervalNs == 0 || nowNs - beganNs >= intervalNs;
    }
}
