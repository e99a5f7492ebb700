package io.bourse.node;

import io.aeron.cluster.client.AeronCluster;
import io.bourse.client.PrincipalCredentials;
import io.bourse.media.EgressStreams;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Timeout(60)
@Tag("gate")
final class AbandonedSessionsTest {
    @Test
    void shouldCloseOnlyTheEarlierSessionOfTheSameProgram(@TempDir final Path folder) {
        final String program = EgressStreams.newProgramAlias();
        try (TestCluster cluster = new TestCluster(folder, 1).startAll();
            AeronCluster ofOtherPrincipal = open(cluster, "md-1", program);
            AeronCluster ofOtherProgram = open(cluster, "gw-1", EgressStreams.newProgramAlias());
            AeronCluster unnamed = open(cluster, "gw-1", "");
            AeronCluster earlier = open(cluster, "gw-1", program);
            AeronCluster later = open(cluster, "gw-1", program)) {
            final List<AeronCluster> sessions = List.of(ofOtherPrincipal, ofOtherProgram, unnamed, later, earlier);

            TestCluster.await("the end of the earlier session", () -> {
                sessions.forEach(AeronCluster::pollEgress);
                sessions.forEach(AeronCluster::sendKeepAlive);
                return earlier.isClosed();
            });

            assertEquals(List.of(earlier), sessions.stream().filter(AeronCluster::isClosed).toList());
        }
    }

    private static AeronCluster open(final TestCluster cluster, final String principal, final String alias) {
        return AeronCluster.connect(new AeronCluster.Context()
            .aeron(cluster.connection.aeron())
            .ingressChannel("aeron:udp?term-length=64k")
            .ingressEndpoints(cluster.endpoints.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=localhost:0" + alias)
            .egressStreamId(EgressStreams.newId())
            .credentialsSupplier(new PrincipalCredentials(cluster.key(principal))));
    }
}
