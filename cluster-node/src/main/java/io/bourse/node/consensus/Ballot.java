package io.bourse.node.consensus;

/** How a member's own candidacy stands. */
public enum Ballot {
    /** The member is no candidate. */
    NONE,
    /** It waits for votes. */
    OPEN,
    /** A majority has voted for it, and nobody against it. */
    WON
}
