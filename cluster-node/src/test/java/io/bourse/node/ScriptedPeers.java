package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.bourse.config.ClusterEndpoints;
import io.bourse.service.ApplicationVersion;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Predicate;

/** Plays the members 1 and 2 towards a real member 0, one message of Aeron's protocol at a time. It reads what member 1 gets. */
final class ScriptedPeers implements AutoCloseable {
    static final int FIRST = 1;
    static final int SECOND = 2;

    private static final int STREAM_ID = ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT;
    private static final int VERSION = ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Queue<Message> inbox = new ArrayDeque<>();
    private final Subscription subscription;
    private final Publication publication;

    sealed interface Message {
    }

    /** The last term of a log, and its end. */
    record Canvass(long logTermId, long logEnd) implements Message {
    }

    record VoteRequest(long termId) implements Message {
    }

    record Vote(long termId, boolean isGranted) implements Message {
    }

    record Appended(long termId, long position) implements Message {
    }

    record Committed(long termId, long position) implements Message {
    }

    ScriptedPeers(final Aeron aeron, final ClusterEndpoints endpoints) {
        subscription = aeron.addSubscription(endpoints.consensusChannel(FIRST), STREAM_ID);
        publication = aeron.addExclusivePublication(endpoints.consensusChannel(0), STREAM_ID);
    }

    /** Skips messages up to the next one of this type. */
    <T extends Message> T await(final Class<T> type) {
        return type.cast(await(type.getSimpleName(), type::isInstance));
    }

    /** Skips messages up to this one. */
    void await(final Message expected) {
        await(expected.toString(), expected::equals);
    }

    Message await(final String what, final Predicate<Message> isWanted) {
        TestCluster.await(what, () -> {
            subscription.poll((message, offset, _, _) -> receive(message, offset), Integer.MAX_VALUE);
            while (!inbox.isEmpty() && !isWanted.test(inbox.peek())) {
                inbox.remove();
            }
            return !inbox.isEmpty();
        });
        return inbox.remove();
    }

    void canvass(final int memberId, final Canvass log) {
        send(new CanvassPositionEncoder().wrapAndApplyHeader(buffer, 0, header).logLeadershipTermId(log.logTermId)
            .logPosition(log.logEnd).leadershipTermId(log.logTermId).followerMemberId(memberId).protocolVersion(VERSION).limit());
    }

    void requestVote(final long termId, final Canvass log) {
        send(new RequestVoteEncoder().wrapAndApplyHeader(buffer, 0, header).logLeadershipTermId(log.logTermId)
            .logPosition(log.logEnd).candidateTermId(termId).candidateMemberId(FIRST).protocolVersion(VERSION).limit());
    }

    void vote(final int memberId, final long termId, final Canvass log) {
        send(new VoteEncoder().wrapAndApplyHeader(buffer, 0, header).candidateTermId(termId).logLeadershipTermId(log.logTermId)
            .logPosition(log.logEnd).candidateMemberId(0).followerMemberId(memberId).vote(BooleanType.TRUE).limit());
    }

    /** Member 1 leads a term that directly follows this log. */
    void lead(final long termId, final Canvass log, final long commitPosition) {
        send(new NewLeadershipTermEncoder().wrapAndApplyHeader(buffer, 0, header).logLeadershipTermId(log.logTermId)
            .nextLeadershipTermId(termId).nextTermBaseLogPosition(log.logEnd).nextLogPosition(Aeron.NULL_VALUE)
            .leadershipTermId(termId).termBaseLogPosition(log.logEnd).logPosition(log.logEnd).commitPosition(commitPosition)
            .leaderRecordingId(0).timestamp(0).leaderMemberId(FIRST).logSessionId(1).appVersion(ApplicationVersion.CURRENT)
            .isStartup(BooleanType.FALSE).limit());
    }

    void append(final long termId, final long position) {
        send(new AppendPositionEncoder().wrapAndApplyHeader(buffer, 0, header).leadershipTermId(termId).logPosition(position)
            .followerMemberId(FIRST).flags((short) 0).limit());
    }

    void commit(final long termId, final long position) {
        send(new CommitPositionEncoder().wrapAndApplyHeader(buffer, 0, header).leadershipTermId(termId).logPosition(position)
            .leaderMemberId(FIRST).limit());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(subscription, publication);
    }

    private void send(final int length) {
        TestCluster.await("member 0 to listen", () -> publication.offer(buffer, 0, length) > 0);
    }

    private void receive(final DirectBuffer message, final int offset) {
        final MessageHeaderDecoder kind = new MessageHeaderDecoder().wrap(message, offset);
        switch (kind.templateId()) {
            case CanvassPositionDecoder.TEMPLATE_ID -> {
                final CanvassPositionDecoder it = new CanvassPositionDecoder().wrapAndApplyHeader(message, offset, kind);
                inbox.add(new Canvass(it.logLeadershipTermId(), it.logPosition()));
            }
            case RequestVoteDecoder.TEMPLATE_ID ->
                inbox.add(new VoteRequest(new RequestVoteDecoder().wrapAndApplyHeader(message, offset, kind).candidateTermId()));
            case VoteDecoder.TEMPLATE_ID -> {
                final VoteDecoder it = new VoteDecoder().wrapAndApplyHeader(message, offset, kind);
                inbox.add(new Vote(it.candidateTermId(), it.vote() == BooleanType.TRUE));
            }
            case AppendPositionDecoder.TEMPLATE_ID -> {
                final AppendPositionDecoder it = new AppendPositionDecoder().wrapAndApplyHeader(message, offset, kind);
                inbox.add(new Appended(it.leadershipTermId(), it.logPosition()));
            }
            case CommitPositionDecoder.TEMPLATE_ID -> {
                final CommitPositionDecoder it = new CommitPositionDecoder().wrapAndApplyHeader(message, offset, kind);
                inbox.add(new Committed(it.leadershipTermId(), it.logPosition()));
            }
            default -> { }
        }
    }
}
