package io.bourse.node;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.cluster.service.ClusterCounters;
import io.bourse.node.ScriptedPeers.Appended;
import io.bourse.node.ScriptedPeers.Canvass;
import io.bourse.node.ScriptedPeers.Committed;
import io.bourse.node.ScriptedPeers.Vote;
import io.bourse.node.ScriptedPeers.VoteRequest;
import io.bourse.node.exit.MemberExit;
import io.bourse.node.exit.NodeException;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import static io.bourse.node.ScriptedPeers.FIRST;
import static io.bourse.node.ScriptedPeers.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** One test for each rule of the consensus guard, on a real member with a log. Aeron 1.51.0 alone fails each of them. */
@Timeout(120)
@Tag("gate")
final class RaftRulesTest {
    @TempDir
    private static Path earlierRun;
    /** The end of an entry in the middle of the log. */
    private static long middle;

    private TestCluster cluster;
    private ScriptedPeers peers;
    private ClusterNode member;
    private Canvass log;
    /** A term that the member has not heard of. */
    private long term;

    @BeforeAll
    static void writeLog() {
        try (TestCluster writers = new TestCluster(earlierRun, 3).startAll(); TestGateway gateway = writers.gateway(1)) {
            gateway.connectAndLogon();
            middle = writers.node(writers.awaitLeader()).commitPosition();
            gateway.depositSurely(1, 1);
            writers.awaitInStep();
            writers.stop(0);
        }
    }

    @BeforeEach
    void copyMember(@TempDir final Path folder) throws IOException {
        cluster = new TestCluster(folder, 3);
        peers = new ScriptedPeers(cluster.connection.aeron(), cluster.endpoints);
        try (Stream<Path> files = Files.walk(earlierRun.resolve("member-0"))) {
            for (final Path file : files.toList()) {
                Files.copy(file, folder.resolve(earlierRun.relativize(file)));
            }
        }
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(peers, cluster);
    }

    @Test
    void shouldTellALeaderThatIsOlderThanItsVoteInsteadOfFollowingIt() {
        start();
        peers.requestVote(term + 1, log);
        peers.await(new Vote(term + 1, true));
        peers.await(log);

        peers.lead(term, log, log.logEnd());

        peers.await(new VoteRequest(term + 1));
        assertEquals(log, peers.await(Canvass.class));
    }

    @Test
    void shouldStepDownWhenItHearsOfALaterTermBeforeAnyoneHasJoinedIt() throws IOException {
        startUncommitted();
        final long wonTerm = win(log);

        peers.requestVote(wonTerm + 1, new Canvass(-1, 0));

        assertEquals(new Canvass(wonTerm, log.logEnd()), peers.await(Canvass.class));
        assertFalse(member.isLeader());
    }

    @Test
    void shouldCountOnlyMembersThatHaveJoinedItsTerm() throws IOException {
        startUncommitted();
        final Canvass longerButOlder = new Canvass(log.logTermId() - 1, 2 * log.logEnd());
        final long wonTerm = win(longerButOlder);
        peers.canvass(FIRST, longerButOlder);
        peers.append(log.logTermId(), log.logEnd());
        for (int i = 0; i < 3; i++) {
            assertEquals(new Committed(wonTerm, 0), peers.await(Committed.class));
        }

        peers.append(wonTerm, log.logEnd());

        peers.await(new Committed(wonTerm, log.logEnd()));
    }

    /** Otherwise this candidate could overwrite what the leader has committed on the strength of the acknowledgement. */
    @Test
    void shouldRememberTheTermInWhichItHasAcknowledgedALog() throws IOException {
        startUncommitted();
        peers.lead(term + 1, log, 0);
        peers.await(new Appended(term + 1, log.logEnd()));
        cluster.stop(0);
        assertEquals(new Canvass(term + 1, log.logEnd()), startAgain());

        peers.requestVote(term + 2, new Canvass(term, middle));

        assertEquals(new Vote(term + 2, false), peers.await(Vote.class));
    }

    @Test
    void shouldExecuteNothingOfALogThatNoMajorityHasAndGiveUpOnItsSilentLeader() throws IOException {
        startUncommitted();
        peers.lead(term, log, middle);
        peers.commit(term, middle);
        peers.commit(term - 1, log.logEnd());
        peers.await(new Appended(term, log.logEnd()));

        peers.await(Canvass.class);

        assertEquals(0, member.commitPosition());
    }

    @Test
    void shouldReportTheLastTermOfItsLogAfterReplayingEarlierOnes() {
        start();
        peers.lead(term, log, log.logEnd());
        TestCluster.await("the replay", () -> member.commitPosition() == log.logEnd());

        peers.await(new Canvass(term, log.logEnd()));
    }

    @Test
    void shouldForgetAnEmptyTermThatALaterLeaderCutsOff() throws IOException {
        startUncommitted();
        peers.lead(term, log, 0);
        peers.await(new Canvass(term, log.logEnd()));

        peers.lead(term + 1, new Canvass(term, middle), 0);

        peers.await(new Canvass(log.logTermId(), middle));
    }

    /** Aeron skips a snapshot in its log unless it takes that entry's term for the present one. */
    @Test
    void shouldReturnToTheTermOfItsLastEntryAfterLeadingInVain() {
        start();
        final long wonTerm = win(log);
        try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(member.aeronDirectoryName()))) {
            final CountersReader counters = aeron.countersReader();
            final int termId =
                ClusterCounters.find(counters, AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID, MemberContexts.CLUSTER_ID);
            TestCluster.await("the new term", () -> counters.getCounterValue(termId) == wonTerm);

            peers.requestVote(wonTerm + 1, new Canvass(-1, 0));
            peers.await(Canvass.class);

            assertEquals(log.logTermId(), counters.getCounterValue(termId));
        }
    }

    @Test
    void shouldStopInsteadOfCuttingWhatItHasCommittedBeforeARestart() throws IOException {
        start();
        peers.lead(term, new Canvass(log.logTermId(), middle), middle);

        assertEquals(MemberExit.CONFLICT, assertInstanceOf(NodeException.class, member.awaitEnd()).exit());
        assertThrows(NodeException.class, () -> cluster.start(0));
        Files.delete(cluster.dataDir(0).resolve("refused"));
        assertEquals(log, startAgain());
    }

    private void start() {
        member = cluster.start(0);
        log = peers.await(Canvass.class);
        term = log.logTermId() + 10;
    }

    /** Returns the log that the member reports. Its new process would miss messages on the streams of the old one. */
    private Canvass startAgain() {
        peers.close();
        peers = new ScriptedPeers(cluster.connection.aeron(), cluster.endpoints);
        cluster.start(0);
        return peers.await(Canvass.class);
    }

    /** The member does not know that any of its log is committed. */
    private void startUncommitted() throws IOException {
        Files.delete(cluster.dataDir(0).resolve("commit-position"));
        start();
    }

    private long win(final Canvass logOfVoters) {
        peers.canvass(FIRST, logOfVoters);
        peers.canvass(SECOND, logOfVoters);
        final long termId = peers.await(VoteRequest.class).termId();
        peers.vote(FIRST, termId, logOfVoters);
        peers.vote(SECOND, termId, logOfVoters);
        peers.await(Committed.class);
        return termId;
    }
}
