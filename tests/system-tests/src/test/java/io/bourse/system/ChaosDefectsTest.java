package io.bourse.system;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Verifies that a campaign detects defects. Each defect is planted in one class of a running exchange. The class is compiled
 * from modified source and precedes the original on the class path of the process, so the exchange itself needs no switch
 * for it.
 */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Tag("planted-chaos")
final class ChaosDefectsTest {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../..")).toAbsolutePath().normalize();
    private static final List<String> MEMBERS = List.of("m0", "m1", "m2");
    /**
     * Messages that report lost data: from a member without any data or, if members have lost only a part, from a process
     * that has seen more.
     */
    private static final Pattern LOSS_IS_TOLD =
        Pattern.compile("--durability process|history was reset|no member can continue after");

    @TempDir
    private Path classes;

    /** Neither defect causes the violation of the other, so they share a campaign. */
    @Test
    void shouldFindAConsumerThatDropsOneEventAndAnEngineThatDoesNotLookForDuplicates()
        throws IOException, InterruptedException {
        plant("persistence", "io/bourse/persistence/write/EventBatch.java", "trades.onTrade(trade, eventSequence, timestampNs);",
            "if (trade.tradeId() == 3) { break; } trades.onTrade(trade, eventSequence, timestampNs);");
        plant("engine", "io/bourse/engine/OrderCommands.java",
            "final Order open = orders.get(account, request.clientOrderId);", "final Order open = null;");
        plant("engine", "io/bourse/engine/Retries.java", "it.requestKey == key", "false");
        final ChaosRun run = run("defects-of-orders", List.of("ps", "m0", "m1", "m2"), "--faults", "1", "--kinds", "redis-flush");
        assertFound(run, "are not dense");
        assertFound(run, "stored 2 times");
    }

    /** The first fault usually shows it. The others are for a member that is killed before its snapshot is complete. */
    @Test
    void shouldFindASnapshotWithoutTheSequencesOfGateways() throws IOException, InterruptedException {
        plant("engine", "io/bourse/engine/SessionRecords.java",
            "visitor.field(\"lastInSequence\", gateways.lastInSequence(index));", "visitor.field(\"lastInSequence\", 0);");
        assertFound(run("defect-lost-sequence", MEMBERS, "--faults", "6", "--kinds", "kill-after-snapshot"),
            "hash to \\p{XDigit}+ on member");
    }

    /**
     * All members behave identically, and money and quantities add up. Only a replay with an independent engine finds the
     * defect.
     */
    @Test
    void shouldFindABookThatServesTheLastOfALevelFirst() throws IOException, InterruptedException {
        plant("engine", "io/bourse/engine/book/OrderBook.java", "levels.first(orders.best())",
            "java.util.stream.IntStream.iterate(levels.first(orders.best()), slot -> slot != OrderSlots.NONE, " +
                "slots::next).reduce((before, behind) -> behind).getAsInt()");
        assertFound(run("defect-last-first", MEMBERS, "--faults", "1", "--kinds", "redis-flush"), "leads to another event");
    }

    /** Verifies that unsynced data is really lost: an unsynced log does not survive the power loss, and a process reports it. */
    @Test
    void shouldFindThatALogThatIsNotSyncedIsLostWithThePower() throws IOException, InterruptedException {
        final ChaosRun run = run("power-loss-process", List.of(), "--faults", "1", "--kinds", "power-loss",
            "--durability", "process");
        // A violation has only the beginning of a log line.
        assertFound(run, "archive .* is damaged|no member can continue after|the cluster executed up to inSequence");
        final StringBuilder said = new StringBuilder();
        try (Stream<Path> logs = Files.list(ChaosRun.folder("power-loss-process").resolve("log"))) {
            for (final Path log : logs.filter(path -> path.toString().endsWith(".log")).toList()) {
                said.append(Files.readString(log, StandardCharsets.ISO_8859_1));
            }
        }
        assertTrue(LOSS_IS_TOLD.matcher(said).find(), run::progress);
    }

    private void plant(final String module, final String source, final String words, final String others) throws IOException {
        final String text = Files.readString(ROOT.resolve(module).resolve("src/main/java").resolve(source));
        assertTrue(text.contains(words), () -> source + " does not say any more: " + words);
        final Path changed = classes.resolve("source").resolve(source);
        Files.createDirectories(changed.getParent());
        Files.writeString(changed, text.replace(words, others));
        final String classPath;
        try (Stream<Path> jars = Files.list(ROOT.resolve("deploy/target/lib"))) {
            classPath = jars.map(Path::toString).collect(Collectors.joining(":"));
        }
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(
            null, null, null, "-d", classes.toString(), "-cp", classPath, "-nowarn", changed.toString()));
    }

    private ChaosRun run(final String name, final List<String> hosts, final String... options)
        throws IOException, InterruptedException {
        final List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of("--seed", "1", "--fail-fast", "--rate", "100", "--traders", "4", "--binary-rate", "20"));
        hosts.forEach(host -> all.addAll(List.of("--patch", host + "=" + classes)));
        return ChaosRun.of(name, 8, all.toArray(String[]::new));
    }

    private static void assertFound(final ChaosRun run, final String pattern) {
        assertEquals(1, run.exitCode(), () -> "the campaign sees nothing wrong: " + run.progress());
        assertTrue(run.violations().stream().anyMatch(Pattern.compile(pattern).asPredicate()),
            () -> pattern + " is not in " + run.violations());
    }
}
