package io.bourse.deploy.process;

import java.util.concurrent.TimeUnit;

/**
 * Exponential backoff for restarts. The pause doubles after each end and is reset after a run of at least
 * {@link #RAN_WELL_MS}.
 */
public final class RestartPause {
    /** First pause, in ms. */
    public static final long FIRST_MS = 500;
    /** Longest pause, in ms. */
    public static final long LONGEST_MS = TimeUnit.SECONDS.toMillis(30);
    /** Minimum duration of a successful run, in ms. */
    public static final long RAN_WELL_MS = TimeUnit.MINUTES.toMillis(1);

    private int ends;

    /**
     * Records the end of a run.
     *
     * @param ranMs duration of the run, in ms
     * @return pause before the next start, in ms
     */
    public long after(final long ranMs) {
        ends = ranMs >= RAN_WELL_MS ? 1 : ends + 1;
        return Math.min(LONGEST_MS, FIRST_MS << Math.min(ends - 1, Integer.SIZE));
    }

    /** Number of consecutive ends without a successful run in between. */
    public int ends() {
        return ends;
    }
}
