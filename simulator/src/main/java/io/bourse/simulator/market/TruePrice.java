package io.bourse.simulator.market;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;

/** What the asset of a market is really worth, and what its sources say. */
final class TruePrice {
    /** A source counts for 10 seconds, and the index outlasts a dispute by 3. */
    private static final int LAG_SECONDS = 16;
    /** The tolerance between sources and the clamp of the mark price. */
    private static final double ERROR_MAX = 0.007;

    long ticks = 10_000;
    double driftPerSecond;
    /** The factor by which the first source is wrong, and whether its key also tries to report the others. */
    double falsehood = 1;
    boolean isKeyStolen;
    int workingSources = Venue.SOURCES;

    private final Deque<Long> recentTicks = new ArrayDeque<>();

    void move(final double part) {
        ticks = Math.clamp(Math.round(ticks * (1 + part)), 2_000, 50_000);
    }

    /** Lets it drift for a second, and has the feeders report it. */
    void feed(final Venue venue, final int market) {
        move(driftPerSecond);
        recentTicks.add(ticks);
        if (recentTicks.size() > LAG_SECONDS) {
            recentTicks.remove();
        }
        for (int source = 0; source < workingSources; source++) {
            if (source == 0 || isKeyStolen) {
                report(venue, market, source, Venue.keyOf(0), Math.round(ticks * falsehood));
            }
            if (source != 0) {
                report(venue, market, source, Venue.keyOf(source), ticks);
            }
        }
    }

    boolean wasNear(final long markTicks) {
        return markTicks >= Collections.min(recentTicks) * (1 - ERROR_MAX) &&
            markTicks <= Collections.max(recentTicks) * (1 + ERROR_MAX);
    }

    private static void report(final Venue venue, final int market, final int source, final long keyId, final long priceTicks) {
        venue.run(0, it -> venue.perpetuals.observe(it, market, source, keyId, priceTicks, it.timestampNs));
    }
}
