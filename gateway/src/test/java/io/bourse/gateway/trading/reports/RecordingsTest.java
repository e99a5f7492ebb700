package io.bourse.gateway.trading.reports;

import io.bourse.client.AeronConnection;
import io.bourse.client.AeronTransport;
import io.bourse.client.ClusterOperator.Leader;
import io.bourse.client.ClusterTransport;
import io.bourse.client.MemberEvents;
import io.bourse.client.cluster.ClusterAgent;
import io.bourse.client.cluster.ClusterAgentConfiguration;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.ClusterKey;
import io.bourse.config.PrincipalKey;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.feed.EventFeed;
import io.bourse.gateway.transport.request.Json;
import io.bourse.node.ClusterNode;
import io.bourse.testing.FreePorts;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
class RecordingsTest {
    private static final int MEMBERS = 3;
    /** A choice among all members would miss the leader this often only once in 3,000 runs. */
    private static final int REPLAYS = 20;

    private final ClusterEndpoints endpoints =
        new ClusterEndpoints(Collections.nCopies(MEMBERS, "localhost"), FreePorts.clusterBlock(MEMBERS));
    private final List<ClusterNode> members = new ArrayList<>();
    private final List<Integer> askedMemberIds = new ArrayList<>();
    private final List<MemberEvents> attempts = new ArrayList<>();

    @AfterEach
    void stopMembers() {
        CloseHelper.closeAll(members);
    }

    @Test
    void shouldReadOldEventsFromTheFollowers(@TempDir final Path folder) throws Exception {
        final PrincipalKey key = startMembers(folder).principal("gw-1");
        try (AeronConnection aeron = AeronConnection.connect(null, endpoints)) {
            final Optional<Leader> leader;
            try (ClusterAgent agent = agent(aeron, key)) {
                leader = causeEvents(agent);
            }
            final ClusterTransport transport = notingMembers(new AeronTransport(aeron, endpoints, key));

            try (Recordings recordings = new Recordings(transport, () -> leader)) {
                for (int i = 0; i < REPLAYS; i++) {
                    assertTrue(recordings.read(Recordings.ALL, (buffer, offset, length, checkpoint) -> { }, count -> count > 0));
                }
            }

            assertEquals(REPLAYS, askedMemberIds.size());
            assertFalse(askedMemberIds.contains(leader.orElseThrow().memberId()), () -> askedMemberIds + " under " + leader);
        }
    }

    /** An attempt that was abandoned in time has not failed, so the test needs no clock. */
    @Test
    @Tag("protocols")
    void shouldNotLetTheFeedWaitForTheTimeoutOfAStoppedFollower(@TempDir final Path folder) throws Exception {
        final PrincipalKey key = startMembers(folder).principal("gw-1");
        try (AeronConnection aeron = AeronConnection.connect(null, endpoints); ClusterAgent agent = agent(aeron, key);
            EventFeed feed = new EventFeed(notingMembers(new AeronTransport(aeron, endpoints, key)), agent::leader,
                new Catalogue(null, null))) {
            agent.addEventListener(feed);
            causeEvents(agent);
            final String cursor = page(feed, "kept", null).cursor();
            final int stoppedId = askedMemberIds.getLast();
            final MemberEvents kept = attempts.getLast();
            askedMemberIds.clear();
            attempts.clear();

            CloseHelper.close(members.set(stoppedId, null));
            agent.requests().operator().defineAsset("LATER", 8).join();
            assertNotEquals(cursor, page(feed, "kept", cursor).cursor());
            for (int i = 0; i < REPLAYS; i++) {
                page(feed, "new", null);
            }

            assertFalse(kept.failure().contains("timed out"), kept.failure());
            assertEquals(List.of(), attempts.stream().map(MemberEvents::failure).filter(text -> !text.isEmpty()).toList());
            assertTrue(Collections.frequency(askedMemberIds, stoppedId) <= REPLAYS / 4, askedMemberIds + " without " + stoppedId);
        }
    }

    private static EventFeed.Page page(final EventFeed feed, final String owner, final String cursor) {
        final EventFeed.Page page = Json.read(new String(
            feed.read(new EventFeed.Query(owner, cursor, Set.of(), 1, 0)).join(), StandardCharsets.UTF_8), EventFeed.Page.class);
        assertTrue(page.isCurrent());
        return page;
    }

    private ClusterKey startMembers(final Path folder) throws IOException {
        final Path keyFile = folder.resolve("cluster-key");
        final ClusterKey key = ClusterKey.readOrCreate(keyFile);
        for (int id = 0; id < MEMBERS; id++) {
            members.add(ClusterNode.launch(ClusterNode.parse("--member-id", "" + id, "--cluster-key-file", keyFile.toString(),
                "--cluster-hosts", String.join(",", endpoints.hosts()), "--cluster-port-base", "" + endpoints.portBase(),
                "--data-dir", folder.resolve("member-" + id).toString(), "--durability", "process", "--leader-timeout", "2000")));
        }
        return key;
    }

    private ClusterAgent agent(final AeronConnection aeron, final PrincipalKey key) {
        return new ClusterAgent(new ClusterAgentConfiguration(1, key, endpoints, aeron, TimeUnit.SECONDS.toNanos(60)));
    }

    /** Returns the leader when every member has events. */
    private static Optional<Leader> causeEvents(final ClusterAgent agent) throws Exception {
        agent.start();
        agent.requests().operator().defineAsset("BASE", 8).join();
        TestExchange.await(() -> agent.members().stream().allMatch(member -> member.eventPosition() > 0));
        return agent.leader();
    }

    private ClusterTransport notingMembers(final ClusterTransport real) {
        return (ClusterTransport) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ClusterTransport.class}, (proxy, method, arguments) -> {
                final Object result = method.invoke(real, arguments);
                if (result instanceof final MemberEvents attempt) {
                    askedMemberIds.add((Integer) arguments[0]);
                    attempts.add(attempt);
                }
                return result;
            });
    }
}
