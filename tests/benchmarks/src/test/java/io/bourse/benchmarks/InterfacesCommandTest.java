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
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A short run of {@code ./bourse bench interfaces}, which fails if the exchange rejects a load or a reader gets wrong bytes. */
final class InterfacesCommandTest {
    private final StringWriter out = new StringWriter();

    @Test
    @Timeout(900)
    @Tag("benchmarks")
    void shouldRankEveryCallByItsRatioToItsReference(@TempDir final Path folder) throws IOException {
        final Path plot = folder.resolve("interfaces.svg");
        assertEquals(0, run("--runs=1", "--seconds=1", "--warm-up=0", "--accounts=100", "--json", "--script=../../bourse",
            "--plot=" + plot), out::toString);

        final JsonNode report = new ObjectMapper().readTree(out.toString());
        for (final JsonNode calls : List.of(report.path("new"), report.path("large"))) {
            final List<Double> ratios = calls.valueStream().map(call -> call.get("toReference").asDouble()).toList();
            assertEquals(15, ratios.size(), report::toString);
            assertEquals(ratios.stream().sorted().toList(), ratios);
            assertEquals(calls.at("/fix/perSecond").asDouble() / calls.at("/binary/perSecond").asDouble(),
                calls.at("/fix/toReference").asDouble(), 1e-9);
            assertFalse(calls.path("fix").has("toRelease"), "no release has taken part");
        }
        assertTrue(Files.readString(plot).contains("candles"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--runs=0", "--seconds=0", "--accounts=-1", "--calls=x", "--plot=missing/a", "--release=missing"})
    void shouldNameAWrongOptionBeforeItStartsAnything(final String option) {
        assertEquals(2, run(option));
        assertTrue(out.toString().lines().findFirst().orElseThrow().contains(option.split("=")[0]), out::toString);
    }

    private int run(final String... options) {
        return new CommandLine(new Bench()).setCaseInsensitiveEnumValuesAllowed(true).setOut(new PrintWriter(out))
            .setErr(new PrintWriter(out))
            .execute(Stream.concat(Stream.of("interfaces"), Stream.of(options)).toArray(String[]::new));
    }
}
