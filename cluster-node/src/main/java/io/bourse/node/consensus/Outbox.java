package io.bourse.node.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import org.agrona.ExpandableArrayBuffer;

/** Sends messages of Aeron's own protocol in a member's name. Each is repeated while it matters, so a lost one does no harm. */
final class Outbox {
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ClusterMember[] members;
    private final int ownId;

    Outbox(final ClusterMember[] members, final int ownId) {
        this.members = members;
        this.ownId = ownId;
    }

    /** Asks for a vote with an empty log. The receiver refuses, but learns the term, and steps down if it leads an older one. */
    void announceTerm(final int memberId, final long termId) {
        send(members[memberId], new RequestVoteEncoder().wrapAndApplyHeader(message, 0, header)
            .logLeadershipTermId(Aeron.NULL_VALUE).logPosition(0).candidateTermId(termId).candidateMemberId(ownId)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION).limit());
    }

    void heartbeat(final long termId, final long commitPosition) {
        final int length = new CommitPositionEncoder().wrapAndApplyHeader(message, 0, header)
            .leadershipTermId(termId).logPosition(commitPosition).leaderMemberId(ownId).limit();
        for (final ClusterMember member : members) {
            send(member, length);
        }
    }

    /** A member has no publication to itself, nor to a host whose name is unknown. */
    private void send(final ClusterMember member, final int length) {
        if (member.publication() != null) {
            member.publication().offer(message, 0, length);
        }
    }
}
