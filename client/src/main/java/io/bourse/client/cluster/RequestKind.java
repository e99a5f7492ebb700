package io.bourse.client.cluster;

/** What may happen to a request that gets no response in time. */
enum RequestKind {
    /** It changes nothing, so it is repeated. */
    QUERY,
    /** The members reject it once its sender has stopped waiting. */
    COMMAND,
    /** It only reduces risk, so it is executed however late, unless the client has required a deadline. */
    CANCEL
}
