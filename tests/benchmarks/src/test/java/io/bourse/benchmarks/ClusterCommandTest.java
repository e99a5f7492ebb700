package io.bourse.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A smoke test of {@code ./bourse bench cluster}. The build prints the figures but sets no thresholds. */
@Timeout(300)
@Tag("benchmarks")
final class ClusterCommandTest {
    @Test
    void shouldMeasureABareClusterAndTheMembersOfTheExchange() throws IOException {
        final StringWriter out = new StringWriter();
        final int exitCode = new CommandLine(new Bench()).setCaseInsensitiveEnumValuesAllowed(true).setOut(new PrintWriter(out))
            .execute("cluster", "--runs", "1", "--seconds", "1", "--warm-up", "2", "--subjects", "echo,members", "--json",
                "--no-cache");
        assertEquals(0, exitCode);
        final JsonNode report = new ObjectMapper().readTree(out.toString());
        final StringBuilder figures = new StringBuilder("three members, short run without warm JVMs:");
        for (final String subject : new String[]{"echo", "members"}) {
            final JsonNode measured = report.path(subject);
            assertTrue(measured.path("messagesPerSecond").asLong() > 0, report::toString);
            assertTrue(measured.path("p99Us").asLong() >= measured.path("p50Us").asLong(), report::toString);
            assertTrue(measured.path("cpuUsPerMessage").asDouble() > 0, report::toString);
            assertTrue(measured.path("worstWindowP99Us").asLong() >= measured.path("p50Us").asLong(), report::toString);
            for (final String role : new String[]{"members", "load generator"}) {
                assertTrue(measured.at("/cpuPerMessageByRole/" + role + "/busiestUs").asDouble() > 0, report::toString);
            }
            // Only the cancels of orders that have traded are rejected.
            assertTrue(measured.get("rejectedPercent").asDouble() < 20, report::toString);
            figures.append(' ').append(subject).append(' ').append(measured);
        }
        Files.writeString(Path.of("target/figures.txt"), figures.append('\n').toString());
    }
}
