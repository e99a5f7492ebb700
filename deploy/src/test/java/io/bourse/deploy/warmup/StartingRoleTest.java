package io.bourse.deploy.warmup;

import io.bourse.deploy.config.Secrets;
import io.bourse.gateway.GatewayOptions;
import io.bourse.node.ClusterNode;
import io.bourse.node.NodeOptions;
import io.bourse.testing.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class StartingRoleTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    private Path folder;

    @Test
    void shouldCoverAGatewayOnlyWhileAnotherOneListens() throws IOException {
        final String own = "http://" + HOST + ":" + FreePorts.http();
        final StartingRole oneOfTwo;
        try (ServerSocket other = new ServerSocket(0, 10, InetAddress.getByName(HOST))) {
            final String otherUrl = "http://" + HOST + ":" + other.getLocalPort();
            oneOfTwo = gateway(own + "," + otherUrl);
            assertTrue(oneOfTwo.isCovered().getAsBoolean());
            assertFalse(gateway(otherUrl).isCovered().getAsBoolean(), "the only URL is that of the gateway itself");
        }
        assertFalse(oneOfTwo.isCovered().getAsBoolean());
    }

    @Test
    void shouldCoverAMemberOnlyAfterACleanStopAndWhileTheOthersAreAMajority() {
        assertFalse(isCovered(3, Set.of(1, 2)), "it starts for the first time");
        try (ClusterNode _ = ClusterNode.launch(member(1))) {
            assertFalse(isCovered(3, Set.of(1, 2)), "a crash would leave the folder as it is now");
        }
        assertTrue(isCovered(3, Set.of(1, 2)));
        assertFalse(isCovered(3, Set.of(0, 1)));
        assertTrue(isCovered(5, Set.of(1, 2, 4)));
        assertFalse(isCovered(5, Set.of(1, 2)));
        assertFalse(isCovered(1, Set.of(0)));
    }

    private boolean isCovered(final int memberCount, final Set<Integer> running) {
        return StartingRole.member(member(memberCount), (_, id) -> running.contains(id)).isCovered().getAsBoolean();
    }

    private NodeOptions member(final int memberCount) {
        return ClusterNode.parse("--member-id=0", "--cluster-hosts=" + String.join(",", Collections.nCopies(memberCount, HOST)),
            "--cluster-port-base=" + FreePorts.clusterBlock(memberCount), "--data-dir=" + folder.resolve("member"),
            "--aeron-dir=" + folder.resolve("aeron"), "--cluster-key-file=" + new Secrets(folder).clusterKeyFile());
    }

    private static StartingRole gateway(final String urls) {
        return StartingRole.gateway(GatewayOptions.parse(
            "--gateway-urls=" + urls, "--master-key-file=unused", "--principal-key-file=unused", "--postgres-url=unused"));
    }
}
