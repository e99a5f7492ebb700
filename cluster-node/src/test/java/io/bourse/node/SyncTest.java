package io.bourse.node;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Which files a member syncs with {@code --durability power}, as the JVM records it. */
@Timeout(120)
class SyncTest {
    private static final int COMMANDS = 100;
    private static final String EVENTS = "0-0.rec";
    private static final String LOG = "1-0.rec";

    @TempDir
    private Path folder;

    @Test
    void shouldSyncTheLogForEachCommandAndTheEventsForASnapshot() throws IOException {
        try (TestCluster cluster = new TestCluster(folder, 1, "power").startAll(); TestGateway gateway = cluster.gateway(1)) {
            gateway.connectAndLogon();
            gateway.defineAsset(65, 6);
            gateway.createAccount(1);

            final List<String> ofCommands = syncsDuring(() -> {
                for (int i = 0; i < COMMANDS; i++) {
                    gateway.depositSurely(1, 1_000 + i);
                }
            });
            assertTrue(ofCommands.stream().filter(sync -> sync.endsWith(LOG)).count() >= COMMANDS, ofCommands::toString);
            assertEquals(List.of(),
                ofCommands.stream().filter(sync -> sync.endsWith(EVENTS) && !sync.contains("event-sync")).toList());

            final List<String> ofSnapshot = syncsDuring(() -> {
                TestCluster.await("a snapshot to begin", cluster.node(0)::snapshot);
                TestCluster.await("its end", () -> cluster.node(0).snapshotCount() == 1);
            });
            assertTrue(ofSnapshot.stream().anyMatch(sync -> sync.endsWith(EVENTS) && sync.contains("service")),
                ofSnapshot::toString);
        }
    }

    /** Thread and file of each sync. */
    private List<String> syncsDuring(final Runnable work) throws IOException {
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            recording.start();
            work.run();
            recording.dump(folder.resolve("syncs.jfr"));
        }
        return RecordingFile.readAllEvents(folder.resolve("syncs.jfr")).stream()
            .map(event -> event.getThread().getJavaName() + " " + event.getString("path")).toList();
    }
}
