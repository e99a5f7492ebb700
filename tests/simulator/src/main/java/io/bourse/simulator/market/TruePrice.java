package io.bourse.simulator.market;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/** What the asset of a market is really worth, and what its sources say. Honest ones differ and lag, and more so in a crash. */
final class TruePrice {
    /** A source counts for 10 seconds, the index outlasts a dispute by 3, and a source lags by up to 2. */
    private static final int MEMORY_SECONDS = 18;
    /** The tolerance between sources and the clamp of the mark price. */
    private static final double ERROR_MAX = 0.007;
    /** One wrong source of two can hold the index until they are this far apart. */
    private static final double SPLIT_MAX = 0.055;
    private static final double CALM_DISTANCE = 0.000_5;
    private static final double CRASH_DISTANCE = 0.012;

    long ticks = 10_000;
    double driftPerSecond;
    /** The factor by which the first source is wrong, and whether its key also tries to report the others. */
    double falsehood = 1;
    boolean isKeyStolen;
    /** For this many seconds, all sources report the lowest price. */
    int nonsenseSeconds;
    int workingSources = Venue.SOURCES;
    /** For how many seconds at least two honest sources have reported, and for how many no wrong one has had half the votes. */
    int honestSeconds;
    private int undividedSeconds;

    private final List<Long> recentTicks = new ArrayList<>(List.of(ticks));
    private final List<Long> honestReports = new ArrayList<>();
    /** By source: its part of the distance from the true price, and its lag in seconds. */
    private final double[] sides = new double[Venue.SOURCES];
    private final int[] lags = new int[Venue.SOURCES];

    /** Lets the sources differ and lag from now on. */
    void spread(final RandomGenerator random) {
        final int first = random.nextInt(Venue.SOURCES);
        for (int source = 0; source < Venue.SOURCES; source++) {
            sides[source] = ((first + source) % Venue.SOURCES - 1) * random.nextDouble(0.5, 1);
            lags[source] = random.nextInt(3);
        }
    }

    void move(final double part) {
        ticks = Math.clamp(Math.round(ticks * (1 + part)), 2_000, 50_000);
    }

    /** Lets it drift for a second, and has the feeders report it. */
    void feed(final Venue venue, final int market) {
        move(driftPerSecond);
        remember(recentTicks, ticks, MEMORY_SECONDS);
        final boolean isCrash = Collections.max(recentTicks) > 1.02 * Collections.min(recentTicks);
        for (int source = 0; source < Venue.SOURCES; source++) {
            final long laggingTicks = recentTicks.get(Math.max(0, recentTicks.size() - 1 - lags[source]));
            final long honestTicks = Math.round(laggingTicks * (1 + sides[source] * (isCrash ? CRASH_DISTANCE : CALM_DISTANCE)));
            remember(honestReports, honestTicks, MEMORY_SECONDS * Venue.SOURCES);
            if (source < workingSources) {
                report(venue, market, source, nonsenseSeconds > 0 ? 1 : honestTicks);
            }
        }
        final int honestCount = nonsenseSeconds > 0 ? 0 : workingSources - (falsehood == 1 ? 0 : 1);
        honestSeconds = honestCount >= 2 ? honestSeconds + 1 : 0;
        undividedSeconds = falsehood != 1 && workingSources < Venue.SOURCES ? 0 : undividedSeconds + 1;
        nonsenseSeconds = Math.max(0, nonsenseSeconds - 1);
    }

    boolean wasNear(final long markTicks) {
        final double error = undividedSeconds < MEMORY_SECONDS ? SPLIT_MAX : ERROR_MAX;
        return markTicks >= Collections.min(honestReports) * (1 - error) &&
            markTicks <= Collections.max(honestReports) * (1 + error);
    }

    private void report(final Venue venue, final int market, final int source, final long honestTicks) {
        if (source == 0 || isKeyStolen) {
            observe(venue, market, source, Venue.keyOf(0), Math.max(1, Math.round(honestTicks * falsehood)));
        }
        if (source != 0) {
            observe(venue, market, source, Venue.keyOf(source), honestTicks);
        }
    }

    private static void observe(final Venue venue, final int market, final int source, final long keyId, final long priceTicks) {
        venue.run(0, it -> venue.perpetuals.observe(it, market, source, keyId, priceTicks, it.timestampNs));
    }

    private static void remember(final List<Long> recent, final long value, final int countMax) {
        recent.add(value);
        if (recent.size() > countMax) {
            recent.removeFirst();
        }
    }
}
