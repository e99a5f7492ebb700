package io.bourse.simulator;

import io.bourse.simulator.loader.Subject;
import io.bourse.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Two starts of {@code ./bourse simulate} with the same seed give the same run, also on different machines. */
@Tag("simulation")
final class RepeatabilityTest {
    /** A run needs about a minute of one core, and gets a small share of it while the benchmarks are tested beside it. */
    private static final long RUN_MINUTES_MAX = 20;
    private static final List<String> ONE_MACHINE = List.of("-XX:ActiveProcessorCount=2");
    /** Two JVMs often hand out the same identity hashes, unless one of them computes them in another way. */
    private static final List<String> ANOTHER_MACHINE = List.of("-XX:ActiveProcessorCount=12", "-Duser.timezone=Asia/Tokyo",
        "-Duser.language=de", "-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=3");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(Subject.class)
    void shouldRepeatAWholeDefaultRunInAnotherProcess(final Subject subject) throws IOException, InterruptedException {
        final ObjectNode first = simulate(subject, ONE_MACHINE);
        final ObjectNode second = simulate(subject, ANOTHER_MACHINE);

        assertNotEquals("0000000000000000", first.required("trace_hash").asString(), "the hash covers nothing");
        assertEquals(first.required("trace_hash"), second.required("trace_hash"),
            () -> "the runs differ; compare two outputs of ./bourse simulate --trace " + String.join(" ", arguments(subject)));
        assertEquals(first.without("real_seconds").toString(), second.without("real_seconds").toString());
    }

    private ObjectNode simulate(final Subject subject, final List<String> machine) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(ProcessHandle.current().info().command().orElseThrow(),
            "@../../jvm.options", "@jvm.options", "-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m", "-XX:+UseSerialGC",
            "-Xmx3g", "-cp", System.getProperty("java.class.path")));
        command.addAll(machine);
        command.addAll(List.of(SimulateCommand.class.getName(), "--json"));
        command.addAll(arguments(subject));
        final Path output = folder.resolve("result.json");
        final Process process =
            new ProcessBuilder(command).redirectOutput(output.toFile()).redirectError(Redirect.INHERIT).start();
        try {
            final boolean hasEnded = process.waitFor(RUN_MINUTES_MAX, TimeUnit.MINUTES);
            assertTrue(hasEnded,
                () -> "the simulation does not end; its processor time is " + process.info().totalCpuDuration());
        } finally {
            process.destroyForcibly();
        }
        final String result = Files.readString(output);
        assertEquals(0, process.exitValue(), result);
        return new ObjectMapper().readValue(result, ObjectNode.class);
    }

    private static List<String> arguments(final Subject subject) {
        final String seed = "--seed=" + Seeds.seed();
        return switch (subject) {
            case PROTOCOLS -> List.of(seed);
            case WALLET -> List.of(seed, "--wallet");
            case MARKET -> List.of(seed, "--market");
        };
    }
}
