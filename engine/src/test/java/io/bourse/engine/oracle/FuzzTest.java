package io.bourse.engine.oracle;

import io.bourse.Figures;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Runs random commands on engine and oracle. Events are compared after each command and state periodically, with snapshots
 * and replays in between. {@code -Dfuzz.seeds=} sets the number of seeds.
 */
class FuzzTest {
    /** So many reach every command, reason and event. */
    private static final int COVERING_SEEDS = 5_100;
    private static final int SEEDS = Integer.getInteger("fuzz.seeds", 500);
    private static final int COMMANDS_PER_SEED = Integer.getInteger("fuzz.commands", 2_000);
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(20);

    @Test
    void shouldDoWhatTheOracleDoes() {
        compare(Seeds.seed(), SEEDS);
    }

    @Test
    @Tag("fuzzing")
    void shouldReachEveryCommandReasonAndEvent() {
        final Coverage coverage = compare(Seeds.seed() + SEEDS, COVERING_SEEDS);
        assertEquals(List.of(), coverage.missing(), "never occurred");
        assertTrue(coverage.of(EventKind.TRADE) * 100 > 3 * coverage.commands, "trades: " + coverage);
        assertTrue(coverage.of(EventKind.TRIGGERED) * 1_000 > 3 * coverage.commands, "triggered stops: " + coverage);
        assertTrue(coverage.of(EventKind.PREVENTED) * 1_000 > 2 * coverage.commands, "prevented matches: " + coverage);
    }

    private static Coverage compare(final long firstSeed, final int seeds) {
        final long begunNs = System.nanoTime();
        final FuzzRunner runner = new FuzzRunner(firstSeed, seeds, COMMANDS_PER_SEED, TIMEOUT_NS);
        final FuzzCase.Failure failure = runner.run(Runtime.getRuntime().availableProcessors());
        final Coverage coverage = runner.coverage();
        Figures.note("fuzz: engine and oracle on " + coverage.commands + " commands of " + runner.doneSeeds() + " seeds from " +
            firstSeed + " in " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begunNs) + " s");
        System.out.println(coverage);
        if (failure != null) {
            throw new AssertionError(Fuzz.describe(failure));
        }
        assertEquals(seeds, runner.doneSeeds(), "seeds within the time");
        return coverage;
    }
}
