package io.bourse.node.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.TimerServiceSupplier;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CatchupPositionDecoder;
import io.aeron.cluster.codecs.CommitPositionDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.bourse.node.consensus.ModuleInternals.Variable;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.IdleStrategy;

import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Stands between the other members and Aeron's consensus module. It sees each message on the module's own thread, directly before
 * Aeron does, and runs between any two duty cycles, so nothing can change between its check and Aeron's action. It enforces the
 * rules in docs/reference/aeron.md:
 * <ul>
 * <li>A member follows no leader that is older than its vote, and that leader steps down.</li>
 * <li>An entry is committed only when a majority has recorded it together with the term of the present leader.</li>
 * <li>A member never cuts an entry that it has committed.</li>
 * <li>A follower does not wait for ever for a failed leader, and a busy leader does not fall silent.</li>
 * </ul>
 */
public final class ConsensusGuard implements AutoCloseable {
    /** Aeron reports the reason of each election as a warning. */
    public static final String HANDOVER_REASON = "the leader hands over";

    private final MutableDirectBuffer message = new ExpandableArrayBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder announcement = new NewLeadershipTermDecoder();
    private final CommitPositionDecoder commit = new CommitPositionDecoder();
    private final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
    private final AppendPositionDecoder append = new AppendPositionDecoder();
    private final CatchupPositionDecoder catchUp = new CatchupPositionDecoder();
    private final RequestVoteDecoder voteRequest = new RequestVoteDecoder();
    private final CommitMark committed;
    private final Consumer<String> onConflict;
    private final IntConsumer onLeaderVersion;
    private ConsensusModule.Context module;
    private ModuleInternals internals;
    private FragmentHandler aeron;
    private Outbox outbox;
    private FollowerRules followerRules;
    private LeaderRules leaderRules;
    private long cycleStartNs;
    private long heartbeatNs;
    private boolean hasConflict;

    /**
     * @param onConflict      must stop the member; it is told which committed entries the leader lacks
     * @param onLeaderVersion is told the application version of each leader that announces itself
     */
    public ConsensusGuard(final Path dataDir, final Consumer<String> onConflict, final IntConsumer onLeaderVersion) {
        this.onConflict = onConflict;
        this.onLeaderVersion = onLeaderVersion;
        committed = new CommitMark(dataDir);
    }

    /** Attaches the guard to a consensus module that has not been launched yet. */
    public void guard(final ConsensusModule.Context context) {
        module = context;
        // Only here does Aeron show its agent, as the handler of timers.
        final TimerServiceSupplier timers = context.timerServiceSupplier();
        context.timerServiceSupplier((timeUnit, agent) -> {
            internals = new ModuleInternals(agent);
            return timers.newInstance(timeUnit, agent);
        });
    }

    /** The thread of the consensus module calls this before each of its duty cycles. */
    public void poll(final long nowNs) {
        if (aeron == null) {
            start();
        }
        if (heartbeatNs != cycleStartNs) {
            // The followers have not been silent. The leader has not listened.
            for (final ClusterMember member : internals.members()) {
                member.timeOfLastAppendPositionNs(member.timeOfLastAppendPositionNs() + nowNs - cycleStartNs);
            }
        }
        cycleStartNs = nowNs;
        heartbeatNs = nowNs;
        align();
        followerRules.checkLeader(state(), nowNs);
    }

    /**
     * Returns the strategy with which the module's client waits for the media driver. A new leader opens a stream to every
     * session within one duty cycle, and its followers would depose it meanwhile if it sent no heartbeats.
     */
    public IdleStrategy withHeartbeats(final IdleStrategy waiting) {
        return new IdleStrategy() {
            @Override
            public void idle(final int workCount) {
                keepLeading();
                waiting.idle(workCount);
            }

            @Override
            public void idle() {
                idle(0);
            }

            @Override
            public void reset() {
                waiting.reset();
            }
        };
    }

    /** The state of this member's own ballot. Only the thread of the consensus module may call this, after {@link #poll}. */
    public Ballot ballot() {
        if (state() != ElectionState.CANDIDATE_BALLOT) {
            return Ballot.NONE;
        }
        final long termId = internals.get(Variable.NEWEST_TERM_ID);
        return ClusterMember.isQuorumLeader(internals.members(), termId) ? Ballot.WON : Ballot.OPEN;
    }

    /** Makes a leader resign, or a follower leave the leader that has resigned. Only the module's thread may call this. */
    public void beginHandoverElection() {
        internals.enterElection(!isLeader(), HANDOVER_REASON);
        align();
    }

    /** Call this after the consensus module has ended. */
    @Override
    public void close() {
        committed.close();
    }

    /** The buffer of a message that the rules are given, which is the guard's own copy. */
    static MutableDirectBuffer editable(final DirectBuffer buffer) {
        return (MutableDirectBuffer) buffer;
    }

    private void start() {
        committed.limitTo(internals.get(Variable.LOG_END));
        outbox = new Outbox(internals.members(), module.clusterMemberId());
        leaderRules = new LeaderRules(module, internals, committed);
        followerRules = new FollowerRules(module, internals, committed, outbox, reason -> {
            hasConflict = true;
            onConflict.accept(reason);
        });
        internals.intercept(handler -> {
            aeron = handler;
            return this::onMessage;
        });
    }

    private void onMessage(final DirectBuffer buffer, final int offset, final int length, final Header frame) {
        if (hasConflict) {
            return;
        }
        message.putBytes(0, buffer, offset, length);
        align();
        final ElectionState state = state();
        final int templateId = header.wrap(message, 0).schemaId() == MessageHeaderDecoder.SCHEMA_ID ? header.templateId() : 0;
        if (templateId == NewLeadershipTermDecoder.TEMPLATE_ID) {
            onLeaderVersion.accept(announcement.wrapAndApplyHeader(message, 0, header).appVersion());
        }
        if (state == ElectionState.INIT || admit(state, templateId)) {
            aeron.onFragment(message, 0, length, frame);
            align();
        }
        // Outside of an election, Aeron only begins one, and forgets the request.
        if (templateId == RequestVoteDecoder.TEMPLATE_ID && state == ElectionState.CLOSED && state() == ElectionState.CANVASS) {
            aeron.onFragment(message, 0, length, frame);
        }
    }

    private boolean admit(final ElectionState state, final int templateId) {
        if (isLeader()) {
            switch (templateId) {
                case AppendPositionDecoder.TEMPLATE_ID -> leaderRules.edit(append.wrapAndApplyHeader(message, 0, header));
                case CanvassPositionDecoder.TEMPLATE_ID -> leaderRules.edit(canvass.wrapAndApplyHeader(message, 0, header));
                case CatchupPositionDecoder.TEMPLATE_ID -> leaderRules.note(catchUp.wrapAndApplyHeader(message, 0, header));
                case RequestVoteDecoder.TEMPLATE_ID ->
                    yieldTo(state, voteRequest.wrapAndApplyHeader(message, 0, header).candidateTermId());
                case NewLeadershipTermDecoder.TEMPLATE_ID ->
                    yieldTo(state, announcement.wrapAndApplyHeader(message, 0, header).leadershipTermId());
                case CommitPositionDecoder.TEMPLATE_ID ->
                    yieldTo(state, commit.wrapAndApplyHeader(message, 0, header).leadershipTermId());
                default -> { }
            }
        } else if (state != ElectionState.CLOSED && templateId == CommitPositionDecoder.TEMPLATE_ID) {
            followerRules.edit(commit.wrapAndApplyHeader(message, 0, header));
        } else if (state != ElectionState.CLOSED && templateId == NewLeadershipTermDecoder.TEMPLATE_ID) {
            return followerRules.admit(state, announcement.wrapAndApplyHeader(message, 0, header));
        }
        return true;
    }

    /** A leader steps down when it hears of a later term. Aeron does so only after the leader's election has ended. */
    private void yieldTo(final ElectionState state, final long termId) {
        if (state != ElectionState.CLOSED && termId > leaderRules.termId()) {
            module.nodeStateFile().proposeMaxCandidateTermId(termId, internals.get(Variable.LOG_END), module.epochClock().time());
            internals.restartElection(module.clusterClock().timeNanos(), "potential new election in progress, in term " + termId);
        }
    }

    private void align() {
        committed.raiseTo(module.commitPositionCounter().getPlain());
        final ElectionState state = state();
        followerRules.align(state);
        leaderRules.align(state);
    }

    private void keepLeading() {
        if (aeron == null || !isLeader()) {
            return;
        }
        final long nowNs = module.clusterClock().timeNanos();
        if (nowNs - heartbeatNs >= module.leaderHeartbeatIntervalNs()) {
            heartbeatNs = nowNs;
            outbox.heartbeat(module.leadershipTermIdCounter().getPlain(), module.commitPositionCounter().getPlain());
        }
    }

    private boolean isLeader() {
        return module.clusterNodeRoleCounter().getPlain() == Cluster.Role.LEADER.code();
    }

    private ElectionState state() {
        return ElectionState.get(module.electionStateCounter().getPlain());
    }
}
