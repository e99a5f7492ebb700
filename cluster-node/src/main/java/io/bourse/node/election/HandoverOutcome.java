package io.bourse.node.election;

/** How a handover has ended. Other processes read the ordinals, so new values go at the end. */
public enum HandoverOutcome {
    DONE(Advice.NONE, "the successor leads"),
    NOT_LEADER(Advice.NONE, "it does not lead any more; run the command again"),
    NO_FOLLOWER(Advice.NONE, "it keeps leading, because the successor does not run or cannot be reached; start it, or choose " +
        "another member"),
    NO_MAJORITY(Advice.NONE, "it keeps leading, because the members that stay are no majority"),
    NEWER_RELEASE(Advice.NONE, "it keeps leading, because the successor runs a newer release, under which the older members " +
        "would stop; upgrade them"),
    BEHIND(Advice.REPEAT, "it keeps leading, because the successor has not caught up with the log; try again when it follows"),
    SNAPSHOT(Advice.REPEAT, "it keeps leading, because the members are beginning a snapshot; try again in a moment"),
    IN_PROGRESS(Advice.REPEAT, "another handover is in progress"),
    OTHER_LEADS(Advice.REPEAT, "it has resigned and trading has resumed, but not under the successor; see bourse status"),
    NO_LEADER(Advice.NONE, "it has resigned, and trading pauses because the election has not ended; see bourse status"),
    NO_RESPONSE(Advice.NONE, "it does not respond; see bourse status");

    private enum Advice { NONE, REPEAT }

    private final Advice advice;
    private final String text;

    HandoverOutcome(final Advice advice, final String text) {
        this.advice = advice;
        this.text = text;
    }

    /** What has happened and what to do, as a sentence about the leader. */
    public String text() {
        return text;
    }

    /** Whether another attempt may succeed without an operator. */
    boolean isTemporary() {
        return advice == Advice.REPEAT;
    }
}
