package io.bourse.system;

import io.bourse.deploy.config.DataFolder;
import io.bourse.system.ExchangeProcess.CommandResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Maintenance goes on while one member cannot write its snapshot, and changes nothing if too many cannot. */
@Timeout(400)
@Tag("operations")
final class LateMemberSystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void shouldReplaceRestartCheckAndStopWithAMajority() throws IOException {
        try (ExchangeProcess exchange = ExchangeProcess.patientCluster("late-member", "--background-snapshots-from=0")) {
            exchange.up();
            final String data = "--data=" + exchange.data();
            final List<MemberFiles> members = IntStream.range(0, 3).mapToObj(id -> new MemberFiles(exchange, id)).toList();
            failSnapshots(members.get(2));

            final String replaced = exchange.command("replace", "1").ok().output();
            assertTrue(replaced.indexOf("has taken a snapshot") < replaced.indexOf("member-1 stopped"), replaced);
            assertTrue(replaced.contains("member-1 takes part"), replaced);

            final ProcessHandle before = members.getFirst().process().orElseThrow();
            exchange.command("restart", "0").ok();
            assertNotEquals(before, members.getFirst().process().orElseThrow());
            exchange.awaitReady();

            final String checked = exchange.bourse("check", "--thorough", data).ok().output();
            assertTrue(checked.matches("(?s).*setup +passed\nstores +passed\nmembers +passed\nhistory +passed\nbackups +skip.*"),
                checked);

            // Member 2 has failed, and writes one snapshot itself before it tries a writer again.
            exchange.command("snapshot").ok();
            failSnapshots(members.get(1));
            final CommandResult refused = exchange.bourse("down", "--snapshot", data);
            assertTrue(refused.exitCode() == 1 && refused.output().contains("Nothing was stopped"), refused.output());
            exchange.awaitReady();

            // After their failures, members 1 and 2 write the next snapshot themselves.
            exchange.command("snapshot").ok();
            DataFolder.deleteTree(exchange.data().resolve("member-1/writer-deaths"));
            assertTrue(exchange.bourse("down", "--snapshot", data).ok().output().contains("but [2] have taken a snapshot"));
            Await.until("the end of all processes", PATIENCE, () -> exchange.processes().alive().isEmpty());
        }
    }

    /** The member cannot note its next attempts, as on a full disk. */
    private static void failSnapshots(final MemberFiles member) throws IOException {
        Files.createDirectories(member.exchange().data().resolve(member.name()).resolve("writer-deaths/obstacle"));
    }
}
