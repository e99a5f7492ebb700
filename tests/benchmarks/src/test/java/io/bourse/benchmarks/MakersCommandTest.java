package io.bourse.benchmarks;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs {@code ./bourse bench makers} on a smaller account. The simulator checks the same promises by counting steps. */
@Timeout(600)
final class MakersCommandTest {
    private static final int STEP_COUNT = 14;
    private static final int RATIO_MAX = 3;
    /** What the scheduler of two busy cores can add to the median of a step. */
    private static final int NOISE_MS = 25;

    private final StringWriter out = new StringWriter();

    @Test
    @Tag("benchmarks")
    void shouldServeAnOldAndLargeAccountAboutAsFastAsANewOne() throws IOException {
        assertEquals(0, run("makers", "--runs=5", "--reports=50000", "--orders=2000", "--json", "--script=../../bourse"),
            out::toString);

        final JsonNode steps = new ObjectMapper().readTree(out.toString());
        assertEquals(STEP_COUNT, steps.size(), steps::toString);
        for (final JsonNode step : steps) {
            final double oldMs = step.get("oldMs").asDouble();
            final double newMs = step.get("newMs").asDouble();
            assertEquals(oldMs / newMs, step.get("ratio").asDouble(), 1e-9, steps::toString);
            assertTrue(oldMs <= RATIO_MAX * newMs + NOISE_MS, steps::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--runs=0", "--orders=100001", "--reports=-1"})
    void shouldNameAWrongOptionBeforeItStartsAnything(final String option) {
        assertEquals(2, run("makers", option));
        assertTrue(out.toString().lines().findFirst().orElseThrow().contains(option.split("=")[0]), out::toString);
    }

    private int run(final String... arguments) {
        return new CommandLine(new Bench()).setOut(new PrintWriter(out)).setErr(new PrintWriter(out)).execute(arguments);
    }
}
