package io.bourse.gateway.fix;

/** Counts the messages that QuickFIX/J keeps because one before them is missing. It has no limit of its own. */
final class EarlyMessages {
    private static final int COUNT_MAX = 1_000;

    private int count;
    /** Those that a SequenceReset has passed, which stay in its queue. */
    private int skippedCount;
    private int highestNumber;

    /** @param expected the MsgSeqNum that the session expects */
    void onReceived(final int msgSeqNum, final int expected) {
        if (expected > highestNumber) {
            count = 0;
        }
        if (msgSeqNum > expected) {
            count++;
            highestNumber = Math.max(highestNumber, msgSeqNum);
        }
    }

    void onSkipped() {
        skippedCount += count;
        count = 0;
    }

    void onNumbersRestarted() {
        highestNumber = 0;
    }

    boolean areTooMany() {
        return count + skippedCount > COUNT_MAX;
    }

    /** Whether the queue has any. */
    boolean areKept(final int expected) {
        return skippedCount > 0 || highestNumber >= expected;
    }
}
