package io.bourse.node.election;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterControl.ToggleState;
import io.aeron.cluster.ConsensusModule;
import io.bourse.media.EmbeddedDriver;
import io.bourse.schema.members.Activity;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The steps of a leader that hands over. It takes no further commands, and waits until its successor has committed all that it
 * has accepted. It then stops the recording of its log, upon which Aeron makes it resign and ends the log's stream. The followers
 * see that end and hold an election at once, in which only the successor stands. Gateways resend what was not accepted.
 */
final class Handover {
    /** Longest time of a step. */
    static final long STEP_NS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** Well below the time after which a gateway rejects a request for lack of a leader. */
    private static final long FINISHING_NS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final Logger LOGGER = LoggerFactory.getLogger(Handover.class);

    private enum Step { NONE, FINISHING, RESIGNING, ELECTING }

    private final ConsensusModule.Context module;
    private final Peers peers;
    private final EmbeddedDriver driver;
    private final Supplier<AeronArchive> newArchiveClient;
    private final HandoverToggle toggle;
    /** A handover that fails pauses trading no longer than a crash does. */
    private final long finishingNsMax;
    private Step step = Step.NONE;
    private AeronArchive archive;
    private int wantedId;
    private int successorId = MemberStatus.NOBODY;
    private long ownTermId;
    private long startNs;
    private long stepNs;
    private long logEndPosition;

    Handover(
        final ConsensusModule.Context module, final Peers peers, final EmbeddedDriver driver,
        final Supplier<AeronArchive> newArchiveClient) {
        this.module = module;
        this.peers = peers;
        this.driver = driver;
        this.newArchiveClient = newArchiveClient;
        toggle = new HandoverToggle(module.aeron());
        finishingNsMax = Math.min(FINISHING_NS_MAX, module.leaderHeartbeatTimeoutNs());
    }

    /** The member to which this one hands over, or {@link MemberStatus#NOBODY}. */
    int successorId() {
        return successorId;
    }

    boolean hasWork() {
        return step != Step.NONE || toggle.isRequested();
    }

    void poll(final MemberStatus own, final long nowNs) {
        switch (step) {
            case NONE -> begin(own, nowNs);
            case FINISHING -> finish(own, nowNs);
            case RESIGNING -> resign(own, nowNs);
            default -> elect(own, nowNs);
        }
    }

    private void begin(final MemberStatus own, final long nowNs) {
        if (own.activity() != Activity.LEADING) {
            toggle.respond(HandoverOutcome.NOT_LEADER);
            return;
        }
        wantedId = toggle.wantedId();
        final Successor successor = Successor.of(own, peers.present(), peers.memberCount(), wantedId);
        if (successor.refusal().isPresent()) {
            toggle.respond(successor.refusal().get());
            return;
        }
        // During a snapshot, Aeron would miss the end of the recording. None begins while its toggle is inactive.
        final boolean isExclusive = isActive() &&
            module.controlToggleCounter().compareAndSet(ToggleState.NEUTRAL.code(), ToggleState.INACTIVE.code());
        if (!isExclusive) {
            toggle.respond(HandoverOutcome.SNAPSHOT);
            return;
        }
        successorId = successor.memberId();
        ownTermId = own.leadershipTermId();
        startNs = nowNs;
        logEndPosition = 0;
        enter(Step.FINISHING, nowNs);
        archive = newArchiveClient.get();
        driver.pause(module.ingressStreamId());
    }

    private void finish(final MemberStatus own, final long nowNs) {
        if (own.activity() != Activity.LEADING) {
            end(HandoverOutcome.NOT_LEADER, nowNs);
            return;
        }
        final long earlierEndPosition = logEndPosition;
        logEndPosition = Counters.publishedPosition(module.aeron().countersReader(), module.logStreamId());
        final Successor successor = confirmedSuccessor(own);
        if (archive != null && logEndPosition == earlierEndPosition && successor.refusal().isEmpty()) {
            successorId = successor.memberId();
            enter(Step.RESIGNING, nowNs);
            archive.tryStopRecordingByIdentity(module.recordingLog().findLastTermRecordingId());
        } else if (nowNs - stepNs > finishingNsMax) {
            ToggleState.activate(module.controlToggleCounter());
            end(HandoverOutcome.BEHIND, nowNs);
        }
    }

    /** A member may have died since its last status, so only those count that have reported since the beginning. */
    private Successor confirmedSuccessor(final MemberStatus own) {
        final List<MemberStatus> alive = peers.heardSince(startNs);
        return Successor.of(own, peers.present(), peers.memberCount(), wantedId,
            member -> alive.contains(member) && member.commitPosition() >= logEndPosition);
    }

    private void resign(final MemberStatus own, final long nowNs) {
        if (own.activity() != Activity.LEADING) {
            driver.announceStreams();
            driver.resume();
            enter(Step.ELECTING, nowNs);
        } else if (nowNs - stepNs > STEP_NS_MAX) {
            throw new AgentTerminationException("the leader has stopped recording its log, but does not resign: start it again");
        }
    }

    private void elect(final MemberStatus own, final long nowNs) {
        final List<MemberStatus> settled =
            peers.present().stream().filter(member -> member.isSettled() && member.leadershipTermId() > ownTermId).toList();
        final Optional<MemberStatus> leader = settled.stream().filter(it -> it.activity() == Activity.LEADING).findFirst();
        final int ownCount = own.isSettled() && !own.isLeaving() ? 1 : 0;
        if (own.activity() == Activity.LEADING) {
            end(HandoverOutcome.OTHER_LEADS, nowNs);
        } else if (leader.isPresent() && peers.isMajority(settled.size() + ownCount)) {
            end(leader.get().memberId() == successorId ? HandoverOutcome.DONE : HandoverOutcome.OTHER_LEADS, nowNs);
        } else if (nowNs - stepNs > STEP_NS_MAX) {
            end(HandoverOutcome.NO_LEADER, nowNs);
        }
    }

    private boolean isActive() {
        return module.moduleStateCounter().getPlain() == ConsensusModule.State.ACTIVE.code();
    }

    private void enter(final Step next, final long nowNs) {
        step = next;
        stepNs = nowNs;
    }

    private void end(final HandoverOutcome outcome, final long nowNs) {
        LOGGER.info("the handover from member {} to member {} has ended after {} ms: {}", module.clusterMemberId(), successorId,
            TimeUnit.NANOSECONDS.toMillis(nowNs - startNs), outcome.text());
        driver.resume();
        CloseHelper.quietClose(archive);
        archive = null;
        successorId = MemberStatus.NOBODY;
        step = Step.NONE;
        toggle.respond(outcome);
    }
}
