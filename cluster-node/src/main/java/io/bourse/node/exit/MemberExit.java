package io.bourse.node.exit;

/** Exit codes of a member process. */
public enum MemberExit {
    /** Stopped on request. */
    STOPPED(0),
    /** Failed; a restart may help. */
    FAILED(1),
    /** Invalid options, or a leader that is too old for a rolling upgrade. */
    WRONG_OPTIONS(2),
    /** The data on disk is damaged: {@code ./bourse cluster replace}. */
    DAMAGED(3),
    /** State or events differ from those of the other members: {@code ./bourse cluster replace}. */
    DIVERGED(4),
    /** Cannot join the leader's log any more; a restart helps. */
    STUCK(5),
    /** All other members have removed log that this one lacks: {@code ./bourse cluster replace}. */
    LEFT_BEHIND(6),
    /** An operator has requested a restart, which the supervisor of the process performs. */
    RESTART(7),
    /** The leader's log lacks entries that this member has committed. It has kept them: {@code ./bourse cluster resolve}. */
    CONFLICT(8);

    private final int code;

    MemberExit(final int code) {
        this.code = code;
    }

    /** Whether a process that ended with this code would fail in the same way until an operator intervenes. */
    public static boolean needsOperator(final int code) {
        return code == WRONG_OPTIONS.code || code == DAMAGED.code || code == DIVERGED.code || code == LEFT_BEHIND.code ||
            code == CONFLICT.code;
    }

    /** Exit code of the process. */
    public int code() {
        return code;
    }
}
