package io.bourse.node.election;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.bourse.node.consensus.Ballot;
import io.bourse.schema.members.Activity;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Decides who stands for election, and ends each wait of an election as soon as the other members report that it has served its
 * purpose. Aeron reads these settings at every step. A wrong or missing report can only delay a ballot or make it fail.
 */
final class Elections {
    /** The election timeouts for which a member lets the others go first if it resigns or leaves. */
    private static final int LEAVING_TIMEOUTS = 3;
    /** The same if most members run an earlier release, and would stop under it. */
    private static final int NEWER_RELEASE_TIMEOUTS = 6;
    /** The longest wait for a leader, which is also the highest value of {@code --leader-timeout}. */
    private static final long LEADER_WAIT_NS_MAX = TimeUnit.SECONDS.toNanos(10);
    /** A member does not stand while another one is appointed, and no member has this id. */
    private static final int ABSTAIN = Integer.MAX_VALUE;

    private final ConsensusModule.Context module;
    private final Runnable announceLog;
    private final int memberCount;
    private final long electionTimeoutNs;
    private final long leaderTimeoutNs;
    private long leaderWaitNs;
    private long openSinceNs;
    private boolean isOpen;
    private boolean hasBeenSettled;
    private boolean hasAnnouncedLog;

    /** @param announceLog tells the followers at once that the stream of a new leader's log has begun */
    Elections(final ConsensusModule.Context module, final Runnable announceLog) {
        this.module = module;
        this.announceLog = announceLog;
        memberCount = ClusterMember.parse(module.clusterMembers()).length;
        electionTimeoutNs = module.electionTimeoutNs();
        leaderTimeoutNs = module.leaderHeartbeatTimeoutNs();
        leaderWaitNs = leaderTimeoutNs;
    }

    /** The election is over. */
    void onSettled() {
        hasBeenSettled = true;
        isOpen = false;
        hasAnnouncedLog = false;
        leaderWaitNs = leaderTimeoutNs;
        module.electionTimeoutNs(electionTimeoutNs).leaderHeartbeatTimeoutNs(leaderTimeoutNs);
        // The first step of the next election comes before this class hears of it.
        module.appointedLeaderId(ABSTAIN);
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

    /**
     * Prepares the next step of an election.
     *
     * @param others the members that are present
     */
    void onElecting(final MemberStatus own, final Ballot ballot, final List<MemberStatus> others, final long nowNs) {
        final int successorId = successorId(own, others);
        if (!isOpen || successorId != MemberStatus.NOBODY) {
            isOpen = true;
            openSinceNs = nowNs;
        }
        final boolean isSuccessor = successorId == own.memberId();
        final boolean stands = successorId == MemberStatus.NOBODY ? nowNs - openSinceNs >= restraintNs(own, others) : isSuccessor;
        module.appointedLeaderId(stands ? MemberStatus.NOBODY : ABSTAIN);

        // A successor has no rival, so it waits neither for the leader that has resigned, nor for a random time.
        final boolean isHurrying = isSuccessor && own.activity() == Activity.ELECTING && ballot == Ballot.NONE;
        module.leaderHeartbeatTimeoutNs(isHurrying ? 0 : leaderWaitNs);
        // Aeron would wait for the votes of absent members too.
        module.electionTimeoutNs(isHurrying || ballot == Ballot.WON ? 0 : electionTimeoutNs);
        if (own.activity() == Activity.ELECTED && !hasAnnouncedLog && areAwaitingLog(others)) {
            hasAnnouncedLog = true;
            announceLog.run();
        }
    }

    /** The member to which a leader hands over, unless that member has fallen silent. */
    private static int successorId(final MemberStatus own, final List<MemberStatus> others) {
        final List<MemberStatus> all = Stream.concat(Stream.of(own), others.stream()).toList();
        return all.stream().mapToInt(MemberStatus::successorId)
            .filter(id -> all.stream().anyMatch(member -> member.memberId() == id)).findFirst().orElse(MemberStatus.NOBODY);
    }

    /** How long the member lets the others go first. It stands afterwards, because it may be the only one that can win. */
    private long restraintNs(final MemberStatus own, final List<MemberStatus> others) {
        if (hasBeenSettled && !isMajority(1 + others.stream().filter(other -> other.canFollow(own)).count())) {
            return NEWER_RELEASE_TIMEOUTS * electionTimeoutNs;
        }
        return own.isLeaving() || own.successorId() != MemberStatus.NOBODY ? LEAVING_TIMEOUTS * electionTimeoutNs : 0;
    }

    /** A follower that subscribes after the log has begun must catch up from the archive, so the leader waits for all voters. */
    private boolean areAwaitingLog(final List<MemberStatus> others) {
        return isMajority(1 + others.stream().filter(other -> other.activity() == Activity.AWAITING_LOG).count()) &&
            others.stream().allMatch(other -> other.isSettled() || other.activity() == Activity.AWAITING_LOG);
    }

    private boolean isMajority(final long count) {
        return count > memberCount / 2;
    }
}
