package io.bourse.node.election;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.bourse.config.ClusterEndpoints;
import io.bourse.media.EmbeddedDriver;
import io.bourse.node.consensus.Ballot;
import io.bourse.schema.members.Activity;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Tells the {@link Peers} what this member does, and drives its {@link Elections} and its {@link Handover}. */
public final class Leadership {
    private static final Logger LOGGER = LoggerFactory.getLogger(Leadership.class);
    private static final long STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** A leader that hands over waits for the commit positions of its followers. */
    private static final long HANDOVER_STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** How long a leader that is told to stop waits for a follower that is catching up. */
    private static final long LEAVING_NS_MAX = TimeUnit.SECONDS.toNanos(8);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /** For so long after a change of activity, the thread sleeps only briefly, because Aeron polls some steps on a timer. */
    private static final long ALERT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ConsensusModule.Context module;
    private final Path aeronDirectory;
    private final IdleStrategy idleStrategy;
    private final Peers peers;
    private final Elections elections;
    private final Handover handover;
    private long publishedNs;
    private long changedNs;
    private volatile MemberStatus own;
    private volatile boolean isLeaving;
    private volatile boolean isHandingOver;

    /**
     * @param module        settings of a consensus module that has not been launched yet
     * @param beginElection makes that module begin the election of a handover, on its own thread
     */
    public Leadership(
        final ConsensusModule.Context module, final ClusterEndpoints endpoints, final EmbeddedDriver driver,
        final Runnable beginElection) {
        this.module = module;
        aeronDirectory = Path.of(driver.aeronDirectoryName());
        idleStrategy = driver.idleStrategy();
        peers = new Peers(module.aeron(), endpoints, module.clusterMemberId());
        elections = new Elections(module, driver::announceStreams);
        handover = new Handover(module, peers, driver, beginElection);
    }

    /** The thread of the consensus module calls this between two of its duty cycles. */
    public void poll(final Ballot ballot, final long nowNs) {
        final Activity activity = activity();
        final boolean hasChanged = own == null || own.activity() != activity;
        if (activity == Activity.ELECTING && wasJoining()) {
            elections.onAttemptEnded(nowNs - changedNs);
        }
        if (hasChanged || isStatusDue(nowNs)) {
            publish(activity, nowNs);
        }
        peers.poll(nowNs);
        if (hasChanged) {
            changedNs = nowNs;
            LOGGER.debug("member {} is {} in term {}", own.memberId(), activity, own.leadershipTermId());
        }
        if (!own.isSettled()) {
            elections.onElecting(own, ballot, peers.present(), nowNs);
        } else if (hasChanged) {
            elections.onSettled();
        }
        if (handover.hasWork()) {
            handover.poll(status(activity), nowNs);
        }
        final MemberStatus resigned = peers.takeResignation();
        if (resigned != null) {
            handover.onResignation(status(activity()), resigned, nowNs);
        }
        final boolean hasHandover = handover.hasWork() || peers.successorId() != MemberStatus.NOBODY;
        if (hasHandover != isHandingOver) {
            isHandingOver = hasHandover;
        }
        if (hasHandover || nowNs - changedNs < ALERT_NS) {
            idleStrategy.reset();
        }
    }

    /** Whether this member or its leader is handing over. Any thread may call this. */
    public boolean isHandingOver() {
        return isHandingOver;
    }

    /**
     * Tells the others that this member is about to stop, and hands over if it leads. Another thread calls this.
     *
     * @param isRunning whether the member still runs
     */
    public void prepareToLeave(final BooleanSupplier isRunning) {
        isLeaving = true;
        if (!hasLeadership()) {
            return;
        }
        final long startNs = System.nanoTime();
        HandoverOutcome outcome = HandoverToggle.request(aeronDirectory, OptionalInt.empty(), isRunning);
        while (outcome.isTemporary() && System.nanoTime() - startNs < LEAVING_NS_MAX) {
            LockSupport.parkNanos(RETRY_NS);
            outcome = HandoverToggle.request(aeronDirectory, OptionalInt.empty(), isRunning);
        }
        if (outcome != HandoverOutcome.DONE && outcome != HandoverOutcome.NOT_LEADER) {
            LOGGER.info("member {} stops without a handover: {}", module.clusterMemberId(), outcome);
        }
    }

    /** The thread of a follower may not respond for long, for example while the service loads a snapshot. */
    private boolean hasLeadership() {
        final MemberStatus status = own;
        return status != null && (status.activity() == Activity.LEADING || status.successorId() != MemberStatus.NOBODY);
    }

    private boolean wasJoining() {
        return own != null && (own.activity() == Activity.CATCHING_UP || own.activity() == Activity.AWAITING_LOG);
    }

    private boolean isStatusDue(final long nowNs) {
        final long intervalNs = peers.successorId() == MemberStatus.NOBODY ? STATUS_INTERVAL_NS : HANDOVER_STATUS_INTERVAL_NS;
        return own.successorId() != handover.successorId() || own.isLeaving() != isLeaving || nowNs - publishedNs >= intervalNs;
    }

    private void publish(final Activity activity, final long nowNs) {
        own = status(activity);
        publishedNs = nowNs;
        peers.publish(own);
    }

    private MemberStatus status(final Activity activity) {
        return new MemberStatus(module.clusterMemberId(), module.appVersion(), module.leadershipTermIdCounter().getPlain(),
            module.commitPositionCounter().getPlain(), activity, handover.successorId(), isLeaving);
    }

    private Activity activity() {
        final boolean isLeader = module.clusterNodeRoleCounter().getPlain() == Cluster.Role.LEADER.code();
        return switch (ElectionState.get(module.electionStateCounter().getPlain())) {
            case CLOSED -> isLeader ? Activity.LEADING : Activity.FOLLOWING;
            case INIT, CANVASS, NOMINATE, CANDIDATE_BALLOT -> Activity.ELECTING;
            case FOLLOWER_BALLOT -> Activity.VOTED;
            case LEADER_LOG_REPLICATION, LEADER_REPLAY, LEADER_INIT, LEADER_READY -> Activity.ELECTED;
            case FOLLOWER_LOG_AWAIT -> Activity.AWAITING_LOG;
            default -> Activity.CATCHING_UP;
        };
    }
}
