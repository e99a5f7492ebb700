package io.bourse.client.cluster;

/** The outcome of a request is unknown to this gateway: it was never sent, or was not answered in time. */
public final class ClusterUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reason why there is no outcome. */
    public enum Reason {
        /** The request queue is full; nothing was sent. */
        BUSY,
        /** No leader has taken the request in time. It was not executed and never will be. */
        NO_LEADER,
        /** The request was sent, but not answered in time. It may have been executed. */
        OUTCOME_UNKNOWN
    }

    private final Reason reason;
    private final long deadlineNs;

    public ClusterUnavailableException(final Reason reason) {
        this(reason, RequestDeadline.NONE);
    }

    /** Creates the failure of a command that was sent with a deadline. */
    public ClusterUnavailableException(final Reason reason, final long deadlineNs) {
        super(reason.name(), null, false, false);
        this.reason = reason;
        this.deadlineNs = deadlineNs;
    }

    /**
     * The engine time after which the command is no longer executed, in ns since the epoch; {@link RequestDeadline#NONE} if there
     * is none. A lookup with a later {@link ClusterRequests.OrderPage#timestampNs} shows the final outcome.
     */
    public long deadlineNs() {
        return deadlineNs;
    }

    /** The reason why there is no outcome. */
    public Reason reason() {
        return reason;
    }
}
