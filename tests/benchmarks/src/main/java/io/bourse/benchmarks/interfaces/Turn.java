package io.bourse.benchmarks.interfaces;

/**
 * One measurement of a call in one build. A figure that the call does not have is NaN.
 *
 * @param p50Us     the median latency at 1,000 requests per second
 * @param gatewayUs the gateway's processor time for each unit of the rate
 */
record Turn(double perSecond, double p50Us, double gatewayUs) {
    static Turn ofRate(final double perSecond) {
        return new Turn(perSecond, Double.NaN, Double.NaN);
    }
}
