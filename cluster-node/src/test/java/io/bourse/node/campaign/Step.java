package io.bourse.node.campaign;

/** A moment in the life of a member at which a fault can strike. Most are the states of Aeron's election, with the same names. */
enum Step {
    /** The member was killed, and its new process has not begun an election yet. That fault lasts until then. */
    KILLED,
    /** Any duty cycle of a leader outside of an election. */
    LEADING,
    /** Any duty cycle of a follower outside of an election. */
    FOLLOWING,
    INIT, CANVASS, NOMINATE, CANDIDATE_BALLOT, FOLLOWER_BALLOT,
    LEADER_LOG_REPLICATION, LEADER_REPLAY, LEADER_INIT, LEADER_READY,
    FOLLOWER_LOG_REPLICATION, FOLLOWER_REPLAY, FOLLOWER_CATCHUP_INIT, FOLLOWER_CATCHUP_AWAIT, FOLLOWER_CATCHUP,
    FOLLOWER_LOG_INIT, FOLLOWER_LOG_AWAIT, FOLLOWER_READY, CLOSED,
    ON_CANVASS_POSITION, ON_REQUEST_VOTE, ON_VOTE, ON_NEW_LEADERSHIP_TERM, ON_APPEND_POSITION, ON_COMMIT_POSITION,
    ON_TRUNCATE_LOG_ENTRY;

    /** Whether only the candidate of an election passes this step. */
    boolean isOfCandidate() {
        return this == NOMINATE || this == CANDIDATE_BALLOT || this == ON_VOTE || name().startsWith("LEADER_");
    }
}
