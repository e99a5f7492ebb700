package io.bourse.system;

/**
 * A fault that was injected into the exchange.
 *
 * @param number    number in the campaign, from 1
 * @param kind      kind of fault
 * @param text      description of the fault and its target
 * @param beganNs   time of the injection, by the clock of this process
 * @param healingNs time of the healing; equal to {@code beganNs} for faults that need none
 * @param wellNs    time at which the exchange had recovered
 * @param gapMs     longest time without an acknowledgement, from the injection to the healing, or to the recovery if no
 *                  healing was needed
 * @param healGapMs longest time without an acknowledgement from the healing to the recovery; 0 if no healing was needed
 * @param servedMs  time from the injection until every trader had an order acknowledged again; 0 if one had none
 * @param coldStart times of the cold start if all members were stopped; otherwise null
 */
record FaultRecord(
    int number, FaultKind kind, String text, long beganNs, long healingNs, long wellNs, long gapMs, long healGapMs,
    long servedMs, ColdStart coldStart) {

    /**
     * A simultaneous start of all members.
     *
     * @param leaderMs   time from the start of the last member to the election of a leader
     * @param gatewaysMs time from the election until all gateways served requests
     */
    record ColdStart(long leaderMs, long gatewaysMs) {
    }

    /** Time from the healing to the recovery. */
    long wellAfterMs() {
        return (wellNs - healingNs) / 1_000_000L;
    }
}
