package io.bourse.derivatives;

/** The progress of the liquidation of one margin. It is kept for the next time when the margin recovers. */
final class Distress {
    static final long NO_REPRIEVE = Long.MAX_VALUE;

    boolean isActive;
    /** Whether the equity was negative at the last review. */
    boolean isBankrupt;
    /** The time of the first step; 0 before it. */
    long firstStepNs;
    /** The end of the second of the last step, the notional closed in it, and whether the next step waits for that end. */
    long secondEndNs;
    long closedAmount;
    boolean isWaiting;
    /** The equity down to which a shield from before an upgrade still holds. Only {@link EarlierRules} grants one. */
    long reprieveEquity;

    void begin() {
        isActive = true;
        reprieveEquity = NO_REPRIEVE;
        firstStepNs = 0;
        secondEndNs = 0;
        closedAmount = 0;
        isWaiting = false;
    }

    void onStep(final long nowNs) {
        if (firstStepNs == 0) {
            firstStepNs = nowNs;
        }
        if (nowNs >= secondEndNs) {
            secondEndNs = PerpetualWork.tickAfter(nowNs);
            closedAmount = 0;
            isWaiting = false;
        }
    }

    boolean waitsAt(final long nowNs) {
        return isActive && isWaiting && nowNs < secondEndNs;
    }
}
