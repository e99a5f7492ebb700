package io.bourse.node.election;

import io.aeron.cluster.ConsensusModule;
import io.bourse.config.ClusterEndpoints;
import io.bourse.node.consensus.Ballot;
import io.bourse.schema.members.Activity;
import org.agrona.SemanticVersion;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import static io.bourse.node.election.MemberStatus.NOBODY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The settings that member 0 of three gives to Aeron, for what the others report. */
final class ElectionsTest {
    private static final int RELEASE = SemanticVersion.compose(0, 13, 0);
    private static final long ELECTION_NS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long LEADER_NS = 2 * ELECTION_NS;
    private static final MemberStatus OWN = member(0, Activity.ELECTING, NOBODY);

    private final ConsensusModule.Context module = new ConsensusModule.Context().electionTimeoutNs(ELECTION_NS)
        .leaderHeartbeatTimeoutNs(LEADER_NS)
        .clusterMembers(new ClusterEndpoints(Collections.nCopies(3, "localhost"), 9_000).clusterMembers());
    private final AtomicInteger announcements = new AtomicInteger();
    private final Elections elections = new Elections(module, announcements::incrementAndGet);

    @Test
    void shouldLetASuccessorStandAtOnceEvenIfTheThirdMemberStillFollows() {
        assertTrue(stands(OWN, 0, member(1, Activity.ELECTING, 0), member(2, Activity.FOLLOWING, NOBODY)));
        assertEquals(0, module.leaderHeartbeatTimeoutNs());
        assertEquals(0, module.electionTimeoutNs());
    }

    @Test
    void shouldWaitForASlowSuccessorAsLongAsItIsPresent() {
        final MemberStatus resigned = member(1, Activity.ELECTING, 2);
        assertFalse(stands(OWN, 0, resigned, member(2, Activity.FOLLOWING, NOBODY)));
        assertFalse(stands(OWN, 10 * ELECTION_NS, resigned, member(2, Activity.FOLLOWING, NOBODY)));
        assertTrue(stands(OWN, 10 * ELECTION_NS, resigned));
    }

    @Test
    void shouldLetALeaderThatHasResignedStandLast() {
        final MemberStatus resigned = member(0, Activity.ELECTING, 2);
        final MemberStatus third = member(1, Activity.ELECTING, NOBODY);
        assertFalse(stands(resigned, 10 * ELECTION_NS, third, member(2, Activity.FOLLOWING, NOBODY)));
        assertFalse(stands(resigned, 12 * ELECTION_NS, third));
        assertTrue(stands(resigned, 13 * ELECTION_NS, third));
    }

    @Test
    void shouldLetAMemberOfAnEarlierReleaseGoFirstIfItIsNeededForAMajority() {
        final MemberStatus earlier =
            new MemberStatus(1, SemanticVersion.compose(0, 12, 0), 7, 0, Activity.ELECTING, NOBODY, false);
        elections.onSettled();
        assertFalse(stands(OWN, 0, earlier));
        assertTrue(stands(OWN, 0, earlier, member(2, Activity.ELECTING, NOBODY)));
        assertTrue(stands(OWN, 6 * ELECTION_NS, earlier));
    }

    @Test
    void shouldEndABallotWhenAMajorityHasVotedForIt() {
        elections.onElecting(OWN, Ballot.OPEN, List.of(member(1, Activity.VOTED, NOBODY)), 0);
        assertEquals(ELECTION_NS, module.electionTimeoutNs());
        elections.onElecting(OWN, Ballot.WON, List.of(member(1, Activity.VOTED, NOBODY)), 0);
        assertEquals(0, module.electionTimeoutNs());
        elections.onSettled();
        assertEquals(ELECTION_NS, module.electionTimeoutNs());
    }

    @Test
    void shouldAnnounceTheLogOnceWhenAllVotersAwaitIt() {
        final MemberStatus elected = member(0, Activity.ELECTED, NOBODY);
        final MemberStatus waiting = member(1, Activity.AWAITING_LOG, NOBODY);
        elections.onElecting(elected, Ballot.NONE, List.of(waiting, member(2, Activity.VOTED, NOBODY)), 0);
        assertEquals(0, announcements.get());
        elections.onElecting(elected, Ballot.NONE, List.of(waiting), 0);
        elections.onElecting(elected, Ballot.NONE, List.of(waiting), 0);
        assertEquals(1, announcements.get());
    }

    @Test
    void shouldDoubleTheTimeForJoiningAfterAnAttemptThatUsedMostOfIt() {
        elections.onAttemptEnded(LEADER_NS / 4);
        elections.onAttemptEnded(LEADER_NS);
        stands(OWN, 0);
        assertEquals(2 * LEADER_NS, module.leaderHeartbeatTimeoutNs());
    }

    private boolean stands(final MemberStatus own, final long nowNs, final MemberStatus... others) {
        elections.onElecting(own, Ballot.NONE, List.of(others), nowNs);
        return module.appointedLeaderId() == NOBODY;
    }

    private static MemberStatus member(final int memberId, final Activity activity, final int successorId) {
        return new MemberStatus(memberId, RELEASE, 7, 0, activity, successorId, false);
    }
}
