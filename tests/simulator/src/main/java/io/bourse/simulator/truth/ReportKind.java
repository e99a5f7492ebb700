package io.bourse.simulator.truth;

/** What a numbered report of an account is about. */
public enum ReportKind {
    ACCEPTED, FILL, AMENDED, TRIGGERED, PREVENTED, CLOSED,
    /** The result of a request of a session, or a rejected quote. It changes no order. */
    RESULT
}
