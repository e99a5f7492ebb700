package io.bourse.benchmarks;

import java.util.stream.DoubleStream;

/** The median, as all benchmarks report it. */
public final class Median {
    private Median() {
    }

    /** The middle value, or the mean of the two in the middle; NaN if there are no values. */
    public static double of(final DoubleStream values) {
        final double[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? Double.NaN : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
