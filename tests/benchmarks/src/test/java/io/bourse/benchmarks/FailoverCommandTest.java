package io.bourse.benchmarks;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs {@code ./bourse bench failover} with one occurrence of each event. */
@Timeout(600)
final class FailoverCommandTest {
    private final StringWriter out = new StringWriter();

    /**
     * Its exchange is under load for minutes, and six roles warm up meanwhile. Beside the simulator, neither of them would end
     * in time.
     */
    @Test
    @Timeout(1200)
    @Tag("benchmarks")
    void shouldSeeTheTimeoutOfACrashAndNoLossInPlannedEvents(@TempDir final Path folder) throws IOException {
        final Path plot = folder.resolve("failover.svg");
        assertEquals(0, run("failover", "--runs=1", "--json", "--script=../../bourse", "--plot=" + plot), out::toString);

        final JsonNode report = new ObjectMapper().readTree(out.toString());
        assertTrue(report.at("/orders/acknowledged").asInt() > 1_000, report::toString);
        final JsonNode events = report.path("events");
        for (final String crash : new String[] {"kill", "silence"}) {
            assertTrue(events.path(crash).at("/current/slowestMs").asDouble() > 540, events::toString);
        }
        for (final String planned : new String[] {"stop", "restart"}) {
            final JsonNode figures = events.path(planned).path("current");
            assertTrue(figures.path("elections").asInt() >= 1, events::toString);
            assertEquals(0, figures.path("failed").asInt(-1), events::toString);
            assertEquals(0, figures.path("cancelledQuotes").asInt(-1), events::toString);
        }
        assertTrue(Files.readString(plot).contains("silence"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--runs=0", "--rate=0", "--warm-up=-1", "--events=x", "--plot=missing/a", "--release=missing"})
    void shouldNameAWrongOptionBeforeItStartsAnything(final String option) {
        assertEquals(2, run("failover", option));
        assertTrue(out.toString().lines().findFirst().orElseThrow().contains(option.split("=")[0]), out::toString);
    }

    private int run(final String... arguments) {
        return new CommandLine(new Bench()).setCaseInsensitiveEnumValuesAllowed(true).setOut(new PrintWriter(out))
            .setErr(new PrintWriter(out)).execute(arguments);
    }
}
