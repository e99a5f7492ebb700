package io.bourse.system;

import io.bourse.node.ClusterNode;
import io.bourse.system.ExchangeProcess.CommandResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Members on a host whose memory is too small. */
@Timeout(300)
@Tag("operations")
final class MemberMemorySystemTest {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final String BACKGROUND = "--background-snapshots-from=0";
    private static final long LIMIT_MEGABYTES = 190;

    /** A container that runs out of memory loses all its processes. */
    @Test
    void shouldStopRiskingAWriterThatKillsItsMember() {
        try (ExchangeProcess exchange = ExchangeProcess.patientCluster("writer-deaths", "--no-demo", "--members=1", BACKGROUND)) {
            exchange.up();
            final MemberFiles member = new MemberFiles(exchange, 0);
            final Set<ProcessHandle> killed = new HashSet<>();
            assertTrue(ClusterNode.snapshot(exchange.data().resolve(member.name())));

            awaitSnapshot(member, () -> member.writer().ifPresent(writer -> {
                killed.add(writer);
                member.process().ifPresent(ProcessHandle::destroyForcibly);
                writer.destroyForcibly();
            }));

            assertEquals(2, killed.size());
            assertTrue(member.log().contains("it has died twice while its snapshot writer ran"));
            exchange.awaitReady();
        }
    }

    @Test
    void shouldStartNoWriterThatItsControlGroupCannotHold() throws IOException {
        final Optional<Path> parent = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
            .filter(line -> line.contains(":memory:")).map(line -> Path.of("/sys/fs/cgroup/memory" + line.split(":", 3)[2]))
            .filter(Files::isWritable).findFirst();
        assumeTrue(parent.isPresent(), "SKIPPED: this process cannot create a control group for memory");
        final Path group = Files.createDirectory(parent.get().resolve("bourse-test-" + ProcessHandle.current().pid()));
        try (ExchangeProcess exchange = ExchangeProcess.patientCluster(
            "control-group", "--no-demo", "--members=1", "--housekeeping-interval=1", BACKGROUND)) {
            exchange.up();
            final MemberFiles member = new MemberFiles(exchange, 0);
            final ProcessHandle process = member.process().orElseThrow();
            Files.writeString(group.resolve("memory.limit_in_bytes"), Long.toString(LIMIT_MEGABYTES << 20));
            Files.writeString(group.resolve("cgroup.procs"), Long.toString(process.pid()));
            Await.until("the warning", PATIENCE, () -> member.log().contains("too little for a snapshot writer"));

            exchange.command("snapshot").ok();

            assertTrue(process.isAlive());
            assertFalse(member.log().contains("in the background"));
            final String said = exchange.bourse("check", "setup", "--data=" + exchange.data()).ok().output();
            assertTrue(said.matches("(?s).*WARNING +memory +member-0 may use " + LIMIT_MEGABYTES + " MB.*"), said);
        } finally {
            Await.until("the removal of the group", PATIENCE, () -> Files.deleteIfExists(group));
        }
    }

    @Test
    void shouldWarnAndThenExitWhenItsHeapIsExhausted() {
        try (ExchangeProcess exchange = ExchangeProcess.patientCluster(
            "small-heap", "--members=1", "--heap=96m", "--no-restart", "--housekeeping-interval=1")) {
            exchange.up();
            final MemberFiles member = new MemberFiles(exchange, 0);
            Thread.ofVirtual().start(() -> exchange.bourse("load", "fill", "--accounts=200000", "--data=" + exchange.data()));

            Await.until("the end of the member", PATIENCE.multipliedBy(2), () -> member.process().isEmpty());

            assertTrue(member.log().contains("Raise the heap of all members"));
            Await.until("the reason in the status", PATIENCE, () -> {
                final CommandResult status = exchange.command("status");
                return status.exitCode() == 1 && status.output().contains("its heap is exhausted");
            });
        }
    }

    /** A writer of a small state lives for less than a second, so this looks often. */
    private static void awaitSnapshot(final MemberFiles member, final Runnable meanwhile) {
        final Thread watcher = Thread.ofPlatform().start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                meanwhile.run();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        });
        try {
            Await.until("a snapshot", PATIENCE, member::hasSnapshot);
        } finally {
            watcher.interrupt();
        }
    }
}
