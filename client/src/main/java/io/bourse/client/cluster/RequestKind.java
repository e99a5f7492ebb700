package io.bourse.client.cluster;

/** What may happen to a request that gets no response in time. */
enum RequestKind {
    /** It changes nothing, so it is repeated. */
    QUERY,
    /** The members reject it once its sender has stopped waiting. */
    COMMAND,
    /** A command that a leader of release 0.9 would drop, which would block all later ones. It is not sent to such a leader. */
    COMMAND_SINCE_0_10,
    /** It only reduces risk, so it is executed however late, unless the client has required a deadline. */
    CANCEL
}
