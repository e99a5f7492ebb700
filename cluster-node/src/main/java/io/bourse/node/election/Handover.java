package io.bourse.node.election;

import io.aeron.cluster.ClusterControl.ToggleState;
import io.aeron.cluster.ConsensusModule;
import io.bourse.media.EmbeddedDriver;
import io.bourse.schema.members.Activity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The steps of a leader that hands over. It takes no further commands, and waits until its successor has committed all that it
 * has accepted. It then tells the others and resigns, and all begin an election at the same time, in which only the successor
 * stands. A follower that misses the message begins when the stream of the log ends. Gateways resend what was not accepted.
 */
final class Handover {
    /** Longest time of a step. */
    static final long STEP_NS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** Well below the time after which a gateway rejects a request for lack of a leader. */
    private static final long FINISHING_NS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final Logger LOGGER = LoggerFactory.getLogger(Handover.class);

    private enum Step { NONE, FINISHING, ELECTING }

    private final ConsensusModule.Context module;
    private final Peers peers;
    private final EmbeddedDriver driver;
    private final Runnable beginElection;
    private final HandoverToggle toggle;
    /** A handover that fails pauses trading no longer than a crash does. */
    private final long finishingNsMax;
    private Step step = Step.NONE;
    private int wantedId;
    private int successorId = MemberStatus.NOBODY;
    private long ownTermId;
    private long startNs;
    private long stepNs;
    private long logEndPosition;

    Handover(
        final ConsensusModule.Context module, final Peers peers, final EmbeddedDriver driver,
        final Runnable beginElection) {
        this.module = module;
        this.peers = peers;
        this.driver = driver;
        this.beginElection = beginElection;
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
            default -> elect(own, nowNs);
        }
    }

    /** A follower that lacks the end of the log waits for it, because it would otherwise have to copy it from an archive. */
    void onResignation(final MemberStatus own, final MemberStatus leader, final long nowNs) {
        if (own.activity() == Activity.FOLLOWING && own.leadershipTermId() == leader.leadershipTermId() &&
            own.commitPosition() >= leader.commitPosition() && isActive()) {
            enterElection(own, own.commitPosition(), nowNs);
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
        // An election must not interrupt a snapshot. None begins while its toggle is inactive.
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
        if (logEndPosition == earlierEndPosition && successor.refusal().isEmpty()) {
            successorId = successor.memberId();
            enter(Step.ELECTING, nowNs);
            enterElection(own, logEndPosition, nowNs);
            driver.announceStreams();
            driver.resume();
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

    /** The others are told first, because closing the log takes some time, in which they must not take this member as settled. */
    private void enterElection(final MemberStatus own, final long position, final long nowNs) {
        peers.publish(new MemberStatus(own.memberId(), own.applicationVersion(), own.leadershipTermId(), position,
            Activity.ELECTING, successorId, own.isLeaving()));
        peers.poll(nowNs);
        beginElection.run();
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
        successorId = MemberStatus.NOBODY;
        step = Step.NONE;
        toggle.respond(outcome);
    }
}
