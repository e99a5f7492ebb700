package io.bourse.gateway.fix;

/** Counts the messages that QuickFIX/J keeps because one before them is missing. It has no limit of its own. */
final class EarlyMessages {
    private static final int COUNT_MAX = 1_000;

    private int count;
    /** Those that a SequenceReset has passed, which stay in its queue. */
    private int skippedCount;
    private int highestNumber;
    private int newestNumber;
    /** The MsgSeqNum from which messages were last asked for. */
    private int requestedNumber;

    /** @param expected the MsgSeqNum that the session expects */
    void onReceived(final int msgSeqNum, final int expected) {
        newestNumber = msgSeqNum;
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

    void onRequested(final int expected) {
        requestedNumber = expected;
    }

    /** Whether the newest message was early, and the gap before it was not asked for. */
    boolean isUnrequested(final int expected) {
        return newestNumber > expected && requestedNumber != expected;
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
