package io.bourse.benchmarks;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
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

/** A short run of {@code ./bourse bench cluster}, whose figures must agree with each other and with the machine. */
@Timeout(300)
@Tag("benchmarks")
final class ClusterCommandTest {
    private static final int WINDOW = 512;
    private static final int PACED_RATE = 1_000;

    @Test
    void shouldMeasureABareClusterAndTheMembersOfTheExchange() throws IOException {
        final StringWriter out = new StringWriter();
        final int exitCode = new CommandLine(new Bench()).setCaseInsensitiveEnumValuesAllowed(true).setOut(new PrintWriter(out))
            .execute("cluster", "--runs", "1", "--seconds", "1", "--warm-up", "2", "--subjects", "echo,members", "--json",
                "--no-cache", "--window=" + WINDOW);
        assertEquals(0, exitCode);
        final JsonNode report = new ObjectMapper().readTree(out.toString());
        final StringBuilder figures = new StringBuilder("three members, short run without warm JVMs:");
        for (final String subject : new String[]{"echo", "members"}) {
            final JsonNode measured = report.path(subject);
            final double rate = measured.path("messagesPerSecond").asDouble();
            assertTrue(rate >= PACED_RATE, () -> "it cannot take the load at which its latency is measured: " + report);
            // By Little's law, rate times mean latency is the number in flight, and a median is at most twice the mean.
            assertTrue(rate * measured.get("highestP50Us").asDouble() / 1e6 <= 2 * WINDOW, report::toString);
            assertTrue(measured.path("p99Us").asLong() >= measured.path("p50Us").asLong(), report::toString);
            final double busyCores = rate * measured.path("cpuUsPerMessage").asDouble() / 1e6;
            assertTrue(busyCores > 0.1 && busyCores < 1.5 * Runtime.getRuntime().availableProcessors(), report::toString);
            assertTrue(measured.path("worstWindowP99Us").asLong() >= measured.path("p50Us").asLong(), report::toString);
            for (final String role : new String[]{"members", "load generator"}) {
                final JsonNode cpu = measured.at("/cpuPerMessageByRole/" + role);
                final double busiestUs = cpu.path("busiestUs").asDouble();
                assertTrue(busiestUs > 0 && busiestUs <= cpu.path("totalUs").asDouble(), report::toString);
            }
            // Only the cancels of orders that have traded are rejected.
            assertTrue(measured.get("rejectedPercent").asDouble() < 20, report::toString);
            figures.append(' ').append(subject).append(' ').append(measured);
        }
        Files.writeString(Path.of("target/figures.txt"), figures.append('\n').toString());
    }
}
