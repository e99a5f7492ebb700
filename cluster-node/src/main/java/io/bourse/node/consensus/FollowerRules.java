package io.bourse.node.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.bourse.node.consensus.ModuleInternals.Variable;

import java.util.function.Consumer;

/** Decides which leader a member may follow, and what it may cut, acknowledge and execute until it has joined that leader. */
final class FollowerRules {
    private final NewLeadershipTermEncoder termEditor = new NewLeadershipTermEncoder();
    private final CommitPositionEncoder commitEditor = new CommitPositionEncoder();
    private final ConsensusModule.Context module;
    private final ModuleInternals internals;
    private final Terms terms;
    private final CommitMark committed;
    private final Outbox outbox;
    private final Consumer<String> onConflict;
    private final long leaderTimeoutNs;
    private long followedTermId = Aeron.NULL_VALUE;
    private long followedTermBase;
    private long leaderHeardNs;
    private long executedPosition = Aeron.NULL_VALUE;
    private long executedTermId;

    FollowerRules(
        final ConsensusModule.Context module, final ModuleInternals internals, final CommitMark committed, final Outbox outbox,
        final Consumer<String> onConflict) {
        this.module = module;
        this.internals = internals;
        this.committed = committed;
        this.outbox = outbox;
        this.onConflict = onConflict;
        terms = new Terms(module);
        leaderTimeoutNs = module.leaderHeartbeatTimeoutNs();
    }

    /** Returns whether Aeron may see the announcement of a leader, which this method may edit. */
    boolean admit(final ElectionState state, final NewLeadershipTermDecoder announcement) {
        final long termId = announcement.leadershipTermId();
        final long newestTermId = internals.get(Variable.NEWEST_TERM_ID);
        if (state == ElectionState.CANVASS && termId < newestTermId) {
            outbox.announceTerm(announcement.leaderMemberId(), newestTermId);
            return false;
        }
        final boolean isAwaited = state == ElectionState.CANVASS ||
            termId == newestTermId && (state == ElectionState.FOLLOWER_BALLOT || state == ElectionState.CANDIDATE_BALLOT);
        if (isAwaited && announcement.logLeadershipTermId() == internals.get(Variable.LOG_TERM_ID)) {
            return follow(announcement);
        }
        onHeard(termId);
        return true;
    }

    /** A member executes nothing of a new leader's log until a majority has all of it. Until then a later leader may cut it. */
    void edit(final CommitPositionDecoder commit) {
        onHeard(commit.leadershipTermId());
        if (commit.leadershipTermId() != followedTermId || commit.logPosition() < followedTermBase) {
            commitEditor.wrap(ConsensusGuard.editable(commit.buffer()), commit.offset()).logPosition(0);
        }
    }

    /** Corrects the election before its next step. */
    void align(final ElectionState state) {
        alignExecutedTerm(state);
        if (state == ElectionState.CANVASS) {
            // A replay makes Aeron forget the later terms of the log, and the member would vote as if it lacked them.
            terms.endAt(internals.get(Variable.LOG_END));
            if (terms.lastId() != Aeron.NULL_VALUE) {
                internals.set(Variable.LOG_TERM_ID, terms.lastId());
            }
            internals.members()[module.clusterMemberId()].leadershipTermId(internals.get(Variable.LOG_TERM_ID));
            internals.set(Variable.NOTIFIED_COMMIT_POSITION, 0);
        } else if (state == ElectionState.FOLLOWER_LOG_REPLICATION) {
            // A member that copies earlier terms has not joined the new one. It reports under its own term, so that the leader
            // does not count it, and therefore must not wait for a commit. It executes nothing in this state.
            internals.set(Variable.LEADER_TERM_ID, internals.get(Variable.LOG_TERM_ID));
            internals.set(Variable.NOTIFIED_COMMIT_POSITION, Long.MAX_VALUE);
        }
    }

    /** Aeron would wait for ever for the first commit position of a leader that has failed. */
    void checkLeader(final ElectionState state, final long nowNs) {
        if (state == ElectionState.FOLLOWER_REPLAY && internals.get(Variable.NOTIFIED_COMMIT_POSITION) == 0 &&
            nowNs - leaderHeardNs > leaderTimeoutNs) {
            internals.restartElection(nowNs, "leader heartbeat timeout while awaiting its commit position");
        }
    }

    /**
     * A member that has joined a term, but has executed nothing of it, may get further entries of the term before. Aeron would
     * skip a snapshot among those while the service takes it, and the two would never join a log again.
     */
    private void alignExecutedTerm(final ElectionState state) {
        final long position = module.commitPositionCounter().getPlain();
        final long termId = module.leadershipTermIdCounter().getPlain();
        if (position != executedPosition) {
            executedPosition = position;
            executedTermId = termId;
        } else if (state == ElectionState.CANVASS && termId != executedTermId) {
            internals.executedTermId(executedTermId);
        }
    }

    private boolean follow(final NewLeadershipTermDecoder announcement) {
        final long logEnd = internals.get(Variable.LOG_END);
        final long commonEnd = announcement.nextTermBaseLogPosition() == Aeron.NULL_VALUE ? logEnd :
            Math.min(logEnd, announcement.nextTermBaseLogPosition());
        if (commonEnd < committed.position()) {
            onConflict.accept(("member %d leads term %d with a log that lacks the entries from position %d to %d, which this " +
                "member has committed").formatted(
                    announcement.leaderMemberId(), announcement.leadershipTermId(), commonEnd, committed.position()));
            return false;
        }
        followedTermId = announcement.leadershipTermId();
        followedTermBase = announcement.termBaseLogPosition();
        onHeard(followedTermId);
        module.nodeStateFile().proposeMaxCandidateTermId(followedTermId, logEnd, module.epochClock().time());
        internals.set(Variable.NEWEST_TERM_ID, followedTermId);
        if (commonEnd == logEnd && logEnd == followedTermBase) {
            // The member has the leader's whole log. It records the term before it says so, and from then on votes only for a
            // candidate that has this log too.
            terms.begin(followedTermId, logEnd);
        }
        if (announcement.commitPosition() < followedTermBase) {
            termEditor.wrap(ConsensusGuard.editable(announcement.buffer()), announcement.offset()).commitPosition(0);
        }
        return true;
    }

    private void onHeard(final long termId) {
        if (termId == followedTermId) {
            leaderHeardNs = module.clusterClock().timeNanos();
        }
    }
}
