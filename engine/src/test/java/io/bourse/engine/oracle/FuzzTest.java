package io.bourse.engine.oracle;

import io.bourse.Figures;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Runs ten million commands on engine and oracle. Events are compared after each command and state periodically, with snapshots
 * and replays in between. The first seed depends on the commit. {@code -Dseed=} overrides it, and {@code -Dfuzz.seeds=} sets the
 * number of seeds.
 */
class FuzzTest {
    private static final int SEEDS = Integer.getInteger("fuzz.seeds", 5_100);
    private static final int COMMANDS_PER_SEED = Integer.getInteger("fuzz.commands", 2_000);
    private static final int SEEDS_FOR_COVERAGE = 1_000;
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(20);

    @Test
    void shouldDoWhatTheOracleDoes() {
        final long begunNs = System.nanoTime();
        final long firstSeed = Long.getLong("seed", seedOfCommit());
        final FuzzRunner runner = new FuzzRunner(firstSeed, SEEDS, COMMANDS_PER_SEED, TIMEOUT_NS);
        final FuzzCase.Failure failure = runner.run(Runtime.getRuntime().availableProcessors());
        final Coverage coverage = runner.coverage();
        Figures.note("fuzz: engine and oracle on " + coverage.commands + " commands of " + runner.doneSeeds() + " seeds from " +
            firstSeed + " in " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begunNs) + " s");
        System.out.println(coverage);
        if (failure != null) {
            throw new AssertionError(Fuzz.describe(failure));
        }
        assertEquals(SEEDS, runner.doneSeeds(), "seeds within the time");
        if (SEEDS >= SEEDS_FOR_COVERAGE) {
            requireVariety(coverage);
        }
    }

    private static void requireVariety(final Coverage coverage) {
        assertEquals(List.of(), coverage.missing(), "never occurred");
        assertTrue(coverage.of(EventKind.TRADE) * 100 > 3 * coverage.commands, "trades: " + coverage);
        assertTrue(coverage.of(EventKind.TRIGGERED) * 1_000 > 3 * coverage.commands, "triggered stops: " + coverage);
        assertTrue(coverage.of(EventKind.PREVENTED) * 1_000 > 2 * coverage.commands, "prevented matches: " + coverage);
    }

    /** Derives a reproducible seed from the commit hash. */
    private static long seedOfCommit() {
        String commit = System.getenv("GITHUB_SHA");
        try {
            if (commit == null) {
                final Process git = new ProcessBuilder("git", "rev-parse", "HEAD").redirectErrorStream(true).start();
                commit = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
            }
            return Long.parseLong(commit.substring(0, 12), 16);
        } catch (final IOException | NumberFormatException | StringIndexOutOfBoundsException noRepository) {
            return 1;
        }
    }
}
