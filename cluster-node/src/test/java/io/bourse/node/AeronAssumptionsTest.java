package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ClusterControl.ToggleState;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.bourse.node.ScriptedPeers.Canvass;
import io.bourse.node.ScriptedPeers.Vote;
import io.bourse.node.ScriptedPeers.VoteRequest;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableInteger;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static io.bourse.node.ScriptedPeers.FIRST;
import static io.bourse.node.ScriptedPeers.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The behaviours that Bourse relies on although Aeron does not promise them. docs/reference/aeron.md says what needs each. */
@Timeout(120)
@Tag("gate")
final class AeronAssumptionsTest {
    private static final long NEVER_NS = TimeUnit.DAYS.toNanos(1_000);
    private static final Canvass EMPTY = new Canvass(Aeron.NULL_VALUE, 0);
    private static final int STREAM_ID = 999;
    /** Enough for Aeron to take any step that it is free to take. */
    private static final int CYCLES = 20;

    @TempDir
    private Path folder;
    private TestCluster cluster;
    private ScriptedPeers peers;
    private BareMember member;

    @AfterEach
    void stop() {
        CloseHelper.closeAll(member, peers, cluster);
    }

    @Test
    void shouldRereadItsTimeoutsDuringAnElection() {
        startAmongPeers(module -> module.electionTimeoutNs(NEVER_NS));
        // An election timeout of zero ends the random wait before a ballot, and a ballot that fails.
        member.once(module -> module.electionTimeoutNs(0).leaderHeartbeatTimeoutNs(100 * NEVER_NS));
        canvassUnanimously();
        member.repeat("a ballot", module -> module.nodeStateFile().candidateTerm().candidateTermId() == 0 &&
            state(module) == ElectionState.CANVASS);
        member.once(module -> module.electionTimeoutNs(NEVER_NS));

        peers.canvass(FIRST, EMPTY);
        assertStaysIn(ElectionState.CANVASS);
        member.repeat("a ballot without the third member", module -> {
            final boolean isCandidate = state(module) == ElectionState.CANDIDATE_BALLOT;
            module.leaderHeartbeatTimeoutNs(0).electionTimeoutNs(isCandidate ? NEVER_NS : 0);
            return isCandidate;
        });

        final long termId = member.module.nodeStateFile().candidateTerm().candidateTermId();
        peers.await(new VoteRequest(termId));
        peers.vote(FIRST, termId, EMPTY);
        // This request follows the vote in one stream, so its refusal shows that the vote has arrived.
        peers.requestVote(termId, EMPTY);
        peers.await(new Vote(termId, false));
        assertStaysIn(ElectionState.CANDIDATE_BALLOT);
        member.once(module -> module.electionTimeoutNs(0));
        member.repeat("the victory", module -> state(module).name().startsWith("LEADER"));
    }

    @Test
    void shouldNotStandWhileAnUnknownMemberIsAppointed() {
        startAmongPeers(module -> module.appointedLeaderId(Integer.MAX_VALUE));
        canvassUnanimously();
        assertStaysIn(ElectionState.CANVASS);

        member.once(module -> module.appointedLeaderId(Aeron.NULL_VALUE));

        assertEquals(new VoteRequest(0), peers.await(VoteRequest.class));
    }

    @Test
    void shouldBeginNoSnapshotWhileItsToggleIsInactive() {
        startAlone();
        member.once(module -> ToggleState.deactivate(module.controlToggleCounter()));
        assertStaysIn(ElectionState.CLOSED);
        assertFalse(ToggleState.SNAPSHOT.toggle(member.module.controlToggleCounter()));

        member.once(module -> ToggleState.activate(module.controlToggleCounter()));

        assertTrue(ToggleState.SNAPSHOT.toggle(member.module.controlToggleCounter()));
        member.repeat("the snapshot", module -> module.snapshotCounter().get() == 1);
    }

    @Test
    void shouldSendHeartbeatsAtOnceWhenTheClockOfItsDriverAdvances() {
        startAmongPeers(module -> module.electionStatusIntervalNs(TimeUnit.SECONDS.toNanos(1)));
        final CountersReader counters = member.module.aeron().countersReader();
        member.once(_ -> {
            for (int i = 0; i < CYCLES; i++) {
                final long before = counters.getCounterValue(SystemCounterDescriptor.HEARTBEATS_SENT.id());
                member.driver.announceStreams();
                member.driver.idleStrategy().idle(1);
                member.driver.idleStrategy().idle(1);
                assertTrue(i == 0 || counters.getCounterValue(SystemCounterDescriptor.HEARTBEATS_SENT.id()) > before);
            }
        });
    }

    @Test
    void shouldDeliverWhatWasDroppedWhileAStreamWasPaused() {
        startAlone();
        final String channel = cluster.endpoints.consensusChannel(0);
        final List<Integer> received = new ArrayList<>();
        final Subscription[] subscription = new Subscription[1];
        member.once(module -> subscription[0] = module.aeron().addSubscription(channel, STREAM_ID));
        try (Publication publication = cluster.connection.aeron().addPublication(channel, STREAM_ID)) {
            member.repeat("the stream", _ -> subscription[0].isConnected());
            member.once(_ -> member.driver.pause(STREAM_ID));
            for (final int length : List.of(1, 2, 3)) {
                TestCluster.await("room", () -> publication.offer(new UnsafeBuffer(new byte[length])) > 0);
            }
            assertStaysIn(ElectionState.CLOSED);
            member.once(_ -> assertEquals(0, subscription[0].poll((_, _, _, _) -> { }, 1)));

            member.once(_ -> member.driver.resume());

            member.repeat("the messages", _ -> {
                subscription[0].poll((_, _, length, _) -> received.add(length), 1);
                return received.size() == 3;
            });
            assertEquals(List.of(1, 2, 3), received);
        }
    }

    /** The archive runs between duty cycles, so each cycle sees one position of the recording. */
    @Test
    void shouldCommitInTheSecondDutyCycleAfterItsOwnRecordingCompletesTheQuorum() {
        startAlone();
        final CountersReader counters = member.module.aeron().countersReader();
        final int recorded =
            RecordingPos.findCounterIdByRecording(counters, member.module.recordingLog().findLastTermRecordingId(), 0);
        member.repeat("the first commit", module -> module.commitPositionCounter().get() > 0);
        final MutableLong committed = new MutableLong(member.module.commitPositionCounter().get());
        final MutableInteger cyclesBehind = new MutableInteger();

        member.repeat("the commit of an entry", module -> {
            ToggleState.SUSPEND.toggle(module.controlToggleCounter());
            final boolean isCommitted = module.commitPositionCounter().get() > committed.get();
            cyclesBehind.addAndGet(!isCommitted && counters.getCounterValue(recorded) > committed.get() ? 1 : 0);
            return isCommitted;
        });

        assertEquals(2, cyclesBehind.get());
    }

    private void startAlone() {
        cluster = new TestCluster(folder, 1);
        member = new BareMember(cluster.options(0), _ -> { });
        member.repeat("the first term", module -> state(module) == ElectionState.CLOSED);
    }

    private void startAmongPeers(final Consumer<ConsensusModule.Context> settings) {
        cluster = new TestCluster(folder, 3);
        peers = new ScriptedPeers(cluster.connection.aeron(), cluster.endpoints);
        member = new BareMember(cluster.options(0), settings);
        peers.await(EMPTY);
    }

    private void canvassUnanimously() {
        peers.canvass(FIRST, EMPTY);
        peers.canvass(SECOND, EMPTY);
    }

    private void assertStaysIn(final ElectionState expected) {
        final MutableInteger count = new MutableInteger();
        member.repeat(CYCLES + " duty cycles", module -> {
            assertEquals(expected, state(module));
            return count.incrementAndGet() == CYCLES;
        });
    }

    private static ElectionState state(final ConsensusModule.Context module) {
        return ElectionState.get(module.electionStateCounter());
    }
}
