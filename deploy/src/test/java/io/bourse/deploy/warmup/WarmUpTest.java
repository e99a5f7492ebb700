package io.bourse.deploy.warmup;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.bourse.config.ClusterEndpoints;
import io.bourse.load.MixedLoad.Flow;
import io.bourse.testing.FreePorts;
import io.micrometer.core.instrument.Metrics;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A warm-up affects the loggers and meters of the whole process. WarmUpSystemTest checks what it compiles. */
@Isolated
@Tag("tools")
final class WarmUpTest {
    private static final String TEMPORARY = "java.io.tmpdir";
    private static final String MODE = "bourse.warm-up";
    private static final String HOST = "127.0.0.1";
    /** So many that even the compilers and the measuring thread together get less than half a core. */
    private static final int RIVALS_PER_CORE = 12;

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Level formerLevel = root.getLevel();
    private final String formerTemporary = System.getProperty(TEMPORARY);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final ClusterEndpoints realCluster = new ClusterEndpoints(List.of(HOST), FreePorts.clusterBlock(1));
    @TempDir
    private Path temporary;

    @BeforeEach
    void watchTheLogAndTheTemporaryFolder() {
        log.start();
        root.addAppender(log);
        root.setLevel(Level.INFO);
        System.setProperty(TEMPORARY, temporary.toString());
    }

    @AfterEach
    void restoreTheProcess() {
        System.setProperty(TEMPORARY, formerTemporary);
        System.clearProperty(MODE);
        root.setLevel(formerLevel);
        root.detachAppender(log);
    }

    @Test
    void shouldLeaveNothingAtTheRealClusterInTheLogInTheMetricsOrOnDisk() throws IOException {
        final List<DatagramChannel> realPorts = new ArrayList<>();
        try {
            for (int offset = 1; offset <= 5; offset++) {
                realPorts.add(DatagramChannel.open().bind(new InetSocketAddress(HOST, realCluster.portBase() + offset)));
                realPorts.getLast().configureBlocking(false);
            }

            warmUp(() -> true);

            for (final DatagramChannel port : realPorts) {
                assertNull(port.receive(ByteBuffer.allocate(1)), "a packet has reached " + port.getLocalAddress());
            }
        } finally {
            CloseHelper.closeAll(realPorts);
        }
        assertEquals(2, lines().size(), lines().toString());
        assertTrue(lines().getLast().matches("INFO the warm-up has ended after [1-9]\\d* requests.*"), lines().toString());
        assertEquals(List.of(), Metrics.globalRegistry.getMeters());
        assertEquals(List.of(), List.of(temporary.toFile().list((_, name) -> name.startsWith("bourse-warm-up"))));
        assertTrue(LoggerFactory.getLogger(WarmUpTest.class).isInfoEnabled(), "the other loggers are heard again");
    }

    @Test
    void shouldEndEarlyWhenNoOtherProcessServesAnyMore() {
        final Iterator<Boolean> isCovered = List.of(true).iterator();

        warmUp(() -> isCovered.hasNext() && isCovered.next());

        assertTrue(lines().getLast().startsWith("INFO the warm-up has ended after 0 requests"), lines().toString());
    }

    @Test
    void shouldOnlyWarnIfItFails() {
        System.setProperty(TEMPORARY, temporary.resolve("missing").toString());

        warmUp(() -> true);

        assertTrue(lines().getLast().startsWith("WARN the warm-up has failed"), lines().toString());
        assertTrue(LoggerFactory.getLogger(WarmUpTest.class).isInfoEnabled(), "the other loggers are heard again");
    }

    @Test
    void shouldNotBeginWithoutAnotherProcessOrIfTurnedOff() {
        warmUp(() -> false);
        System.setProperty(MODE, "never");
        warmUp(() -> true);

        assertEquals(List.of(), lines());
    }

    @Test
    void shouldNotBeginOnABusyMachine() throws IOException {
        final List<Process> rivals = new ArrayList<>();
        try {
            for (int i = 0; i < RIVALS_PER_CORE * Runtime.getRuntime().availableProcessors(); i++) {
                rivals.add(new ProcessBuilder("sh", "-c", "ulimit -t 5; while :; do :; done").start());
            }
            WarmUp.before(new StartingRole(realCluster, List.of(Flow.values()), () -> true));
        } finally {
            rivals.forEach(Process::destroyForcibly);
        }

        assertEquals(List.of("INFO the role starts without a warm-up, because the machine cannot spare half a core for it"),
            lines());
    }

    @Test
    void shouldNeedNoOtherProcessIfAlwaysWanted() {
        System.setProperty(MODE, "always");

        assertTrue(WarmUpMode.ofThisProcess().condition(() -> false).getAsBoolean());
    }

    @Test
    void shouldRejectAnUnknownMode() {
        System.setProperty(MODE, "off");

        assertEquals("-Dbourse.warm-up must be auto, always or never, not off",
            assertThrows(IllegalArgumentException.class, () -> warmUp(() -> true)).getMessage());
    }

    @Test
    void shouldRemoveOnlyTheFoldersOfWarmUpsThatEndedLongAgo() throws IOException {
        final Path abandoned = ScratchDirectory.createIn(temporary).path();
        final Path inUse = ScratchDirectory.createIn(temporary).path();
        final Path foreign = Files.createDirectory(temporary.resolve("bourse-other"));
        Files.setLastModifiedTime(abandoned, FileTime.from(Instant.EPOCH));
        Files.setLastModifiedTime(foreign, FileTime.from(Instant.EPOCH));

        ScratchDirectory.createIn(temporary).close();

        assertFalse(Files.exists(abandoned));
        assertTrue(Files.exists(inUse));
        assertTrue(Files.exists(foreign));
    }

    private void warmUp(final BooleanSupplier isCovered) {
        WarmUp.before(new StartingRole(realCluster, List.of(Flow.values()), isCovered), () -> true);
    }

    private List<String> lines() {
        return log.list.stream().map(event -> event.getLevel() + " " + event.getFormattedMessage()).toList();
    }
}
