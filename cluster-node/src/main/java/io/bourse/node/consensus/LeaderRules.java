package io.bourse.node.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.CatchupPositionDecoder;
import io.bourse.node.consensus.ModuleInternals.Variable;

import java.util.Arrays;

/**
 * Lets a leader count towards a commit only the members that have joined its term. Aeron counts the length of any member's log,
 * although that may end with entries of another leader, and although the member may still vote for a log without these entries.
 */
final class LeaderRules {
    private final CanvassPositionEncoder canvassEditor = new CanvassPositionEncoder();
    private final AppendPositionEncoder appendEditor = new AppendPositionEncoder();
    private final ConsensusModule.Context module;
    private final ModuleInternals internals;
    private final CommitMark committed;
    /** By member id. A member that catches up has joined, but names the term of the entry that it is executing. */
    private final long[] catchUpTermIds;
    private long termId = Aeron.NULL_VALUE;

    LeaderRules(final ConsensusModule.Context module, final ModuleInternals internals, final CommitMark committed) {
        this.module = module;
        this.internals = internals;
        this.committed = committed;
        catchUpTermIds = new long[internals.members().length];
    }

    /** The term that this member has won last. */
    long termId() {
        return termId;
    }

    /** Begins a term that the member has just won, before Aeron counts anything in it. */
    void align(final ElectionState state) {
        if (state != ElectionState.LEADER_LOG_REPLICATION || internals.get(Variable.LEADER_TERM_ID) == termId) {
            return;
        }
        termId = internals.get(Variable.LEADER_TERM_ID);
        new Terms(module).begin(termId, internals.get(Variable.LOG_END));
        Arrays.fill(catchUpTermIds, Aeron.NULL_VALUE);
        for (final ClusterMember member : internals.members()) {
            member.logPosition(ofOutsider(member.logPosition()));
        }
    }

    void edit(final CanvassPositionDecoder canvass) {
        if (canvass.logLeadershipTermId() != termId) {
            canvassEditor.wrap(ConsensusGuard.editable(canvass.buffer()), canvass.offset())
                .logPosition(ofOutsider(canvass.logPosition()));
        }
    }

    void edit(final AppendPositionDecoder append) {
        final int memberId = append.followerMemberId();
        if (append.leadershipTermId() != termId && !(isMember(memberId) && catchUpTermIds[memberId] == termId)) {
            appendEditor.wrap(ConsensusGuard.editable(append.buffer()), append.offset())
                .logPosition(ofOutsider(append.logPosition()));
        }
    }

    void note(final CatchupPositionDecoder request) {
        if (isMember(request.followerMemberId())) {
            catchUpTermIds[request.followerMemberId()] = request.leadershipTermId();
        }
    }

    /** A member that has not joined may confirm only what is committed anyway. */
    private long ofOutsider(final long logPosition) {
        return Math.min(logPosition, committed.position());
    }

    private boolean isMember(final int memberId) {
        return memberId >= 0 && memberId < catchUpTermIds.length;
    }
}
