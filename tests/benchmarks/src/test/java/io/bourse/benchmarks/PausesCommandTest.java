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
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs {@code ./bourse bench pauses} on an exchange that is just large enough for background snapshots. */
@Timeout(600)
final class PausesCommandTest {
    private final StringWriter out = new StringWriter();

    @Test
    @Tag("benchmarks")
    void shouldMeasureBothSizes(@TempDir final Path folder) throws IOException {
        final Path plot = folder.resolve("pauses.svg");
        final Path prepared = folder.resolve("prepared");
        assertEquals(0, run("pauses", "--accounts=5000", "--runs=1", "--warm-up=0", "--events=snapshot,failover", "--json",
            "--script=../../bourse", "--plot=" + plot, "--prepare=echo >> " + prepared), out::toString);
        assertEquals(5, Files.readAllLines(prepared).size(), "two events at each size, and the growth");

        final JsonNode events = new ObjectMapper().readTree(out.toString()).path("events");
        assertEquals(List.of("growth", "snapshot", "failover"), events.propertyStream().map(Map.Entry::getKey).toList());
        assertEquals(events.at("/snapshot/empty"), events.at("/growth/empty"));
        assertTrue(events.at("/snapshot/large/slowestMs").asDouble() > 0, events::toString);
        // The members wait for the leader's timeout of 600 ms, so the benchmark must see that pause.
        assertTrue(events.at("/failover/large/slowestMs").asDouble() > 540, events::toString);
        assertTrue(events.at("/failover/large/elections").asInt() >= 1, events::toString);
        assertTrue(Files.readString(plot).contains("with 5,000 accounts"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--accounts=0", "--accounts=1000000", "--runs=0", "--warm-up=-1", "--events=x", "--plot=missing/a"})
    void shouldNameAWrongOptionBeforeItStartsAnything(final String option) {
        assertEquals(2, run("pauses", option));
        assertTrue(out.toString().lines().findFirst().orElseThrow().contains(option.split("=")[0]), out::toString);
    }

    private int run(final String... arguments) {
        return new CommandLine(new Bench()).setCaseInsensitiveEnumValuesAllowed(true).setOut(new PrintWriter(out))
            .setErr(new PrintWriter(out)).execute(arguments);
    }
}
