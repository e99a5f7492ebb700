package io.bourse.gateway.transport.limits;

/** Kinds of work. Each has a {@link Budget} of its own, so that a flood of one kind does not delay another. */
public enum Work {
    /** Requests that need no key: market data, sign-up and log-in. */
    PUBLIC,
    /** Queries, money and settings of a user. */
    ACCOUNT,
    /** New orders and changes of orders. */
    ORDER,
    /** Cancels. */
    CANCEL,
    /** Requests of operators and custodians. */
    OPERATOR,
    /** Authentication of WebSocket, FIX and binary connections. */
    LOGON,
    /** Checks of a load balancer, which must not queue behind requests that wait for a store. */
    PROBE,
    /** Reads of the gateway itself, which many clients share. */
    INTERNAL
}
