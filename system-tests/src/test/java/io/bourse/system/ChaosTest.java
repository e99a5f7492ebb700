package io.bourse.system;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The campaigns that every build runs if possible (root, iproute2): a few short faults that need no additional packages. If
 * campaigns are required, twelve faults of all kinds follow: six with a fixed seed and six with a seed derived from the
 * commit. {@code ./bourse chaos --seed N --faults K} runs more.
 */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
final class ChaosTest {
    private static final int FAULTS = 6;
    private static final long FIXED_SEED = 4;
    private static final int POWER_LOSSES = 2;
    /** This seed draws one power loss of the members alone and one of all hosts. */
    private static final long POWER_SEED = 1;
    private static final String SHORT_KINDS =
        "kill-leader,kill-gateway,kill-in-transaction,torn-tail,redis-flush,kill-in-snapshot";
    /**
     * Violations by campaign. Maven retries a failed test in the same process, which is acceptable for a slow machine
     * but not for a violated invariant.
     */
    private static final Map<String, List<String>> VIOLATIONS = new HashMap<>();

    @Test
    void shouldKeepEveryPromiseUnderAFewFaults() throws IOException, InterruptedException {
        check("short", FIXED_SEED, FAULTS, "--kinds", SHORT_KINDS);
    }

    /** Cuts the power of all members, once alone and once together with all other hosts. Unsynced data is lost. */
    @Test
    void shouldLoseNothingWithAllPower() throws IOException, InterruptedException {
        check("power-loss", POWER_SEED, POWER_LOSSES, "--durability", "power", "--kinds", "power-loss");
    }

    @Test
    void shouldKeepEveryPromiseUnderTheFaultsOfAFixedSeed() throws IOException, InterruptedException {
        ChaosRun.onlyWhenRequired("fixed-seed");
        check("fixed-seed", FIXED_SEED, FAULTS);
    }

    @Test
    void shouldKeepEveryPromiseUnderTheFaultsOfTheSeedOfThisCommit() throws IOException, InterruptedException {
        ChaosRun.onlyWhenRequired("fresh-seed");
        check("fresh-seed", seedOfCommit(), FAULTS);
    }

    private static void check(final String name, final long seed, final int faults, final String... more)
        throws IOException, InterruptedException {
        final List<String> options = new ArrayList<>(List.of("--seed", Long.toString(seed), "--faults",
            Integer.toString(faults), "--rate", "100", "--traders", "6", "--binary-rate", "100"));
        options.addAll(List.of(more));
        // A second run would replace the logs that explain the violation.
        assertEquals(List.of(), VIOLATIONS.getOrDefault(name, List.of()));
        final ChaosRun run = ChaosRun.of(name, 7, options.toArray(String[]::new));
        VIOLATIONS.put(name, run.violations());
        // The summary of a build shows only the first line of a message.
        assertEquals(List.of(), run.violations(), () -> run.violations() + "\n" + run.progress());
        assertEquals(0, run.exitCode(), run::progress);
        assertEquals(faults, run.report().path("faultCount").asInt());
    }

    private static long seedOfCommit() {
        final Shell.Result commit = Shell.attempt("git", "rev-parse", "--short=8", "HEAD");
        return commit.exitCode() == 0 ? Long.parseLong(commit.output(), 16) : System.currentTimeMillis();
    }
}
