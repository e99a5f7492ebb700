package io.bourse.system;

import io.bourse.client.rest.RestClient;
import io.bourse.system.ExchangeProcess.CommandResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The leader crashes at each stage of a rolling upgrade from the previous release, and hands over where it can. */
@Timeout(600)
@Tag("elections")
final class MixedReleasesSystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @Test
    void shouldElectALeaderThatTheMajorityCanFollow() {
        try (ExchangeProcess exchange = ExchangeProcess.cluster("mixed-releases")) {
            // A busy machine must cause no election of its own.
            exchange.run(List.of("bash", Release.previous().tree().resolve("bourse").toString(), "cluster", "up", "--no-demo",
                "--durability=process", "--leader-timeout=3000", "--data=" + exchange.data(),
                "--http-port=" + exchange.httpPort(), "--cluster-port-base=" + exchange.clusterPortBase())).ok();
            final int earlier = leader(exchange);
            final int upgraded = (earlier + 1) % 3;
            final int first = (earlier + 2) % 3;
            cluster(exchange, "kill", upgraded).ok();
            startUpgraded(exchange, upgraded);
            // A member that has just started is shown as a follower before its leader has heard of it.
            Await.until("the leader to reach member " + upgraded, PATIENCE,
                () -> !cluster(exchange, "handover", "--to=" + upgraded).output().contains("cannot be reached"));
            assertRefused("newer release", cluster(exchange, "handover", "--to=" + upgraded));
            cluster(exchange, "handover", "--to=" + first).ok();
            assertEquals(first, leader(exchange), "the earlier release hands over beside an upgraded follower");

            cluster(exchange, "kill", first).ok();
            assertEquals(earlier, leader(exchange), "the member of the earlier release would stop under the upgraded one");
            startUpgraded(exchange, first);

            cluster(exchange, "kill", earlier).ok();
            final int third = leader(exchange);
            assertRefused("does not run", cluster(exchange, "handover", "--to=" + earlier));
            startUpgraded(exchange, earlier);

            assertRefused("there is no member 3", cluster(exchange, "handover", "--to=3"));
            assertTrue(cluster(exchange, "handover", "--to=" + third).ok().output().contains("leads already"));
            cluster(exchange, "handover", "--to=" + earlier).ok();
            assertEquals(earlier, leader(exchange));
        }
    }

    private static void startUpgraded(final ExchangeProcess exchange, final int member) {
        cluster(exchange, "start", member).ok();
        Await.until("member " + member + " to follow", PATIENCE,
            () -> ClusterStatus.members(exchange, "role").get(member).equalsIgnoreCase("follower"));
    }

    /** The leader, once it has executed a command. */
    private static int leader(final ExchangeProcess exchange) {
        ClusterStatus.leader(exchange);
        exchange.awaitReady();
        RestClient.anonymous(exchange.url()).newUser();
        return Integer.parseInt(ClusterStatus.leader(exchange).substring("member-".length()));
    }

    private static CommandResult cluster(final ExchangeProcess exchange, final String command, final Object argument) {
        return exchange.bourse("cluster", command, argument.toString(), "--data=" + exchange.data());
    }

    private static void assertRefused(final String reason, final CommandResult result) {
        assertNotEquals(0, result.exitCode(), result::output);
        assertTrue(result.output().contains(reason), result::output);
    }
}
