package io.bourse.load;

import org.HdrHistogram.Histogram;

import java.util.List;

/**
 * Measurements of one run of the load generator.
 *
 * @param wantedRate target rate in requests per second; 0 for the maximum throughput
 * @param sent       number of requests sent
 * @param answered   number of requests answered
 * @param accepted   number of requests accepted
 * @param seconds    time from the first request to the last response
 * @param latencyNs  latency from the scheduled time of a request to its response, in ns
 * @param windowsNs  the same for each tenth of the schedule; empty without a target rate
 */
public record LoadResult(
    int wantedRate, long sent, long answered, long accepted, double seconds, Histogram latencyNs, List<Histogram> windowsNs) {
    /** Minimum ratio of the measured to the target rate. */
    private static final double REACHED = 0.98;

    /** Answers per second. */
    public double rate() {
        return answered / seconds;
    }

    /** False if the exchange could not sustain the target rate. The latencies then mostly measure the growing queue. */
    public boolean isRateReached() {
        return rate() >= REACHED * wantedRate;
    }

    /** Percentile of the latencies, in us. */
    public double percentileUs(final double percentile) {
        return latencyNs.getValueAtPercentile(percentile) / 1_000.0;
    }
}
