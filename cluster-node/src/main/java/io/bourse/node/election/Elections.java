package io.bourse.node.election;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import io.bourse.media.EmbeddedDriver;
import io.bourse.schema.members.Activity;

import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Ends each wait of an election as soon as the other members report that it has served its purpose. Aeron reads these settings
 * at every step. A wrong or missing report can only make a ballot fail, which Aeron then repeats.
 */
final class Elections {
    /** How often a member repeats its log position while it looks for a majority. */
    private static final long STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /** The turns that a member passes if most members run an earlier release. */
    private static final int NEWER_RELEASE_TURNS = 6;
    /** The longest wait for a leader, which is also the highest value of {@code --leader-timeout}. */
    private static final long LEADER_WAIT_NS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final ConsensusModule.Context module;
    private final Peers peers;
    private final EmbeddedDriver driver;
    private final long electionTimeoutNs;
    private final long leaderTimeoutNs;
    private long leaderWaitNs;
    private boolean hasBeenSettled;
    private boolean hasStood;
    private boolean hasAnnouncedLog;

    /** @param status of this member at the time of the call */
    Elections(
        final ConsensusModule.Context module, final Peers peers, final EmbeddedDriver driver,
        final Supplier<MemberStatus> status) {
        this.module = module;
        this.peers = peers;
        this.driver = driver;
        electionTimeoutNs = module.electionTimeoutNs();
        leaderTimeoutNs = module.leaderHeartbeatTimeoutNs();
        leaderWaitNs = leaderTimeoutNs;
        module.random(new Random(ThreadLocalRandom.current().nextLong()) {
            /** Aeron waits for this multiple of half an election timeout before the member stands. */
            @Override
            public double nextDouble() {
                final int turn = turn(status.get(), peers.present());
                final double multiple = hasStood ? turn + super.nextDouble() : turn;
                hasStood = true;
                return multiple;
            }
        });
    }

    /** The election is over. */
    void onSettled() {
        hasBeenSettled = true;
        hasStood = false;
        hasAnnouncedLog = false;
        leaderWaitNs = leaderTimeoutNs;
        // Not at the start, where Aeron would look up a missing host with each status.
        module.electionStatusIntervalNs(STATUS_INTERVAL_NS);
        module.electionTimeoutNs(electionTimeoutNs).leaderHeartbeatTimeoutNs(leaderTimeoutNs);
    }

    /**
     * The member has tried to join the leader for this long, and is back at the start of the election. Aeron allows one leader
     * timeout for all the round trips that set up a copy of the log, and then repeats them. That would never end on a slow host
     * or network, so an attempt that has used most of its time doubles the time of the next.
     */
    void onAttemptEnded(final long durationNs) {
        if (durationNs > leaderWaitNs / 2) {
            leaderWaitNs = Math.min(2 * leaderWaitNs, LEADER_WAIT_NS_MAX);
        }
    }

    /** Prepares the next step of an election. */
    void onElecting(final MemberStatus own) {
        final List<MemberStatus> others = peers.present();
        // Aeron would wait for the votes of absent members too.
        module.electionTimeoutNs(isCandidate() && isMajority(others, Activity.VOTED) ? 0 : electionTimeoutNs);
        // While a member is absent, Aeron would wait for a leader that is known to have resigned.
        final boolean isResigned = successorId(own) != MemberStatus.NOBODY && own.activity() == Activity.ELECTING;
        module.leaderHeartbeatTimeoutNs(isResigned && others.size() < peers.memberCount() - 1 ? 0 : leaderWaitNs);
        if (own.activity() == Activity.ELECTED && !hasAnnouncedLog && areAwaitingLog(others)) {
            hasAnnouncedLog = true;
            driver.announceStreams();
        }
    }

    /**
     * Members stand one after the other, so that the first usually wins at once: the successor, the others by their ids, and
     * last those that resign or leave. An upgraded member lets the others go first while its victory would stop a majority.
     */
    private int turn(final MemberStatus own, final List<MemberStatus> others) {
        final int successorId = successorId(own);
        final Comparator<MemberStatus> order = Comparator.comparing((MemberStatus member) -> member.memberId() != successorId)
            .thenComparing(member -> member.isLeaving() || member.successorId() != MemberStatus.NOBODY)
            .thenComparingInt(MemberStatus::memberId);
        // A follower has not noticed the election yet, whereas a leader that has not noticed it has failed.
        final long earlierCount = others.stream().filter(other -> other.activity() != Activity.LEADING)
            .filter(other -> order.compare(other, own) < 0).count();
        final boolean canLead = peers.isMajority(1 + others.stream().filter(other -> other.canFollow(own)).count());
        return (int) earlierCount + (hasBeenSettled && !canLead ? NEWER_RELEASE_TURNS : 0);
    }

    private int successorId(final MemberStatus own) {
        return own.successorId() == MemberStatus.NOBODY ? peers.successorId() : own.successorId();
    }

    private boolean isCandidate() {
        return module.clusterNodeRoleCounter().getPlain() == Cluster.Role.CANDIDATE.code();
    }

    /** A follower that subscribes after the log has begun must catch up from the archive, so the leader waits for all voters. */
    private boolean areAwaitingLog(final List<MemberStatus> others) {
        return isMajority(others, Activity.AWAITING_LOG) &&
            others.stream().allMatch(other -> other.isSettled() || other.activity() == Activity.AWAITING_LOG);
    }

    private boolean isMajority(final List<MemberStatus> others, final Activity activity) {
        return peers.isMajority(1 + others.stream().filter(other -> other.activity() == activity).count());
    }
}
