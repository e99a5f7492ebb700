package io.bourse.simulator.loader;

import java.util.List;
import java.util.Map;

/**
 * The result of one seed.
 *
 * @param faults      the number of faults that were injected, which is lower than requested after a violation
 * @param simulatedMs the virtual duration
 * @param recoveryMs  the longest time from the end of the last fault of a round until every client was right again
 * @param traceHash   a hash of all bytes that were sent or stored, and of their times
 * @param counts      how often each fault, request and outcome occurred
 */
public record Run(
    long seed, int faults, long simulatedMs, long recoveryMs, String traceHash, List<Violation> violations,
    Map<String, Long> counts) {
}
