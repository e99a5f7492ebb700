package io.bourse.node.election;

import io.bourse.schema.members.Activity;
import org.agrona.SemanticVersion;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

import static io.bourse.node.election.MemberStatus.NOBODY;
import static org.junit.jupiter.api.Assertions.assertEquals;

final class SuccessorTest {
    private static final int RELEASE = SemanticVersion.compose(0, 12, 0);
    private static final int NEXT_RELEASE = SemanticVersion.compose(0, 13, 0);
    private static final long TERM = 7;
    private static final long END = 100_000_000;
    private static final MemberStatus LEADER = new MemberStatus(0, RELEASE, TERM, END, Activity.LEADING, NOBODY, false);
    private static final MemberStatus LEAVING_LEADER = new MemberStatus(0, RELEASE, TERM, END, Activity.LEADING, NOBODY, true);

    @Test
    void shouldChooseTheFollowerThatIsFurthestAheadUnlessOneIsNamed() {
        final List<MemberStatus> followers = List.of(follower(1, RELEASE, END - 64), follower(2, RELEASE, END));
        assertEquals(2, Successor.of(LEADER, followers, 3, NOBODY).memberId());
        assertEquals(1, Successor.of(LEADER, followers, 3, 1).memberId());
    }

    @Test
    void shouldPassOverAFollowerThatDoesNotConfirmTheEndOfTheLog() {
        final List<MemberStatus> followers = List.of(follower(1, RELEASE, END), follower(2, RELEASE, END));
        assertEquals(2, Successor.of(LEADER, followers, 3, NOBODY, member -> member.memberId() == 2).memberId());
        assertRefused(HandoverOutcome.BEHIND, Successor.of(LEADER, followers, 3, 1, member -> member.memberId() == 2));
    }

    @Test
    void shouldLeaveOnlyIfTheOthersAreAMajority() {
        final List<MemberStatus> one = List.of(follower(1, RELEASE, END));
        assertEquals(1, Successor.of(LEADER, one, 3, NOBODY).memberId());
        assertRefused(HandoverOutcome.NO_MAJORITY, Successor.of(LEAVING_LEADER, one, 3, NOBODY));
        assertRefused(HandoverOutcome.NO_MAJORITY, Successor.of(LEADER, one, 5, NOBODY));
    }

    @Test
    void shouldNotChooseAMemberThatIsAbsentOrLeaves() {
        final MemberStatus leaving = new MemberStatus(2, RELEASE, TERM, END, Activity.FOLLOWING, NOBODY, true);
        assertRefused(HandoverOutcome.NO_FOLLOWER, Successor.of(LEADER, List.of(follower(1, RELEASE, END)), 3, 2));
        assertRefused(HandoverOutcome.NO_FOLLOWER, Successor.of(LEADER, List.of(leaving), 3, NOBODY));
    }

    @Test
    void shouldWaitForAFollowerThatCatchesUp() {
        final MemberStatus ready = follower(1, RELEASE, END);
        for (final MemberStatus late : List.of(follower(2, RELEASE, 0),
            new MemberStatus(2, RELEASE, TERM, END, Activity.CATCHING_UP, NOBODY, false),
            new MemberStatus(2, RELEASE, TERM - 1, END, Activity.FOLLOWING, NOBODY, false))) {
            assertRefused(HandoverOutcome.BEHIND, Successor.of(LEADER, List.of(ready, late), 3, 2));
            assertRefused(HandoverOutcome.BEHIND, Successor.of(LEAVING_LEADER, List.of(ready, late), 3, NOBODY));
            assertEquals(1, Successor.of(LEADER, List.of(ready, late), 3, NOBODY).memberId());
        }
    }

    @Test
    void shouldStopNoMemberOfAnEarlierRelease() {
        final MemberStatus upgraded = follower(1, NEXT_RELEASE, END);
        final List<MemberStatus> mixed = List.of(upgraded, follower(2, RELEASE, END - 64));
        assertEquals(2, Successor.of(LEAVING_LEADER, mixed, 3, NOBODY).memberId());
        assertRefused(HandoverOutcome.NEWER_RELEASE, Successor.of(LEADER, mixed, 3, 1));

        final List<MemberStatus> bothUpgraded = List.of(upgraded, follower(2, NEXT_RELEASE + 1, END - 64));
        assertRefused(HandoverOutcome.NEWER_RELEASE, Successor.of(LEADER, bothUpgraded, 3, NOBODY));
        assertEquals(1, Successor.of(LEAVING_LEADER, bothUpgraded, 3, NOBODY).memberId());
    }

    private static MemberStatus follower(final int memberId, final int version, final long commitPosition) {
        return new MemberStatus(memberId, version, TERM, commitPosition, Activity.FOLLOWING, NOBODY, false);
    }

    private static void assertRefused(final HandoverOutcome reason, final Successor successor) {
        assertEquals(new Successor(NOBODY, Optional.of(reason)), successor);
    }
}
