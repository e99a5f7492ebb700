package io.bourse.node.election;

import io.bourse.schema.members.Activity;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The follower that takes over from a leader, or the reason why none can.
 *
 * @param memberId {@link MemberStatus#NOBODY} if there is a refusal
 */
record Successor(int memberId, Optional<HandoverOutcome> refusal) {
    /** A follower that is further behind than half a term of the log has dropped out. */
    private static final long LAG_BYTES_MAX = 4 * 1024 * 1024;

    /** @param wantedId the member that an operator has chosen, or {@link MemberStatus#NOBODY} for any */
    static Successor of(final MemberStatus leader, final List<MemberStatus> present, final int memberCount, final int wantedId) {
        return of(leader, present, memberCount, wantedId, _ -> true);
    }

    /** Like the above, but only members that have confirmed the end of the log count as ready. */
    static Successor of(
        final MemberStatus leader, final List<MemberStatus> present, final int memberCount, final int wantedId,
        final Predicate<MemberStatus> hasConfirmed) {
        final List<MemberStatus> staying = present.stream().filter(member -> !member.isLeaving()).toList();
        final int neededCount = memberCount / 2 + (leader.isLeaving() ? 1 : 0);
        final List<MemberStatus> wanted =
            staying.stream().filter(member -> wantedId == MemberStatus.NOBODY || member.memberId() == wantedId).toList();
        if (wanted.isEmpty()) {
            return refused(HandoverOutcome.NO_FOLLOWER);
        }
        if (staying.size() < neededCount) {
            return refused(HandoverOutcome.NO_MAJORITY);
        }
        final List<MemberStatus> followable = wanted.stream().filter(member -> leader.isLeaving() || leader.canFollow(member))
            .filter(member -> staying.stream().allMatch(other -> other.canFollow(member))).toList();
        if (followable.isEmpty()) {
            return refused(HandoverOutcome.NEWER_RELEASE);
        }
        final List<MemberStatus> ready = staying.stream().filter(member -> isReady(member, leader)).filter(hasConfirmed).toList();
        if (ready.size() < neededCount) {
            return refused(HandoverOutcome.BEHIND);
        }
        // Among equals it is the first, which has run longest and so has compiled most of its code.
        return followable.stream().filter(ready::contains).max(Comparator.comparingLong(MemberStatus::commitPosition))
            .map(member -> new Successor(member.memberId(), Optional.empty())).orElse(refused(HandoverOutcome.BEHIND));
    }

    private static boolean isReady(final MemberStatus member, final MemberStatus leader) {
        return member.activity() == Activity.FOLLOWING && member.leadershipTermId() == leader.leadershipTermId() &&
            leader.commitPosition() - member.commitPosition() <= LAG_BYTES_MAX;
    }

    private static Successor refused(final HandoverOutcome reason) {
        return new Successor(MemberStatus.NOBODY, Optional.of(reason));
    }
}
