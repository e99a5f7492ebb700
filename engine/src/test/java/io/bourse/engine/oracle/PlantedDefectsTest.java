package io.bourse.engine.oracle;

import io.bourse.Figures;
import io.bourse.testing.MutantCompiler;
import io.bourse.testing.MutantLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks that the fuzzer finds every planted defect within seconds and reports none in the unmodified engine. */
@Tag("fuzzing")
class PlantedDefectsTest {
    private static final long BUDGET_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long LIMIT_MINUTES = 15;
    private static final int DEFECTS_MIN = 24;

    /** The search has a JVM without the optimising compiler, which would compile the engine anew for each defect. */
    @Test
    void shouldFindEveryPlantedDefect(@TempDir final Path folder) throws IOException, InterruptedException {
        assertTrue(Defect.ALL.size() >= DEFECTS_MIN);
        final Path log = folder.resolve("log");
        final Process search = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@../jvm.options", "-ea", "-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m",
            "-cp", System.getProperty("java.class.path"), PlantedDefectsTest.class.getName())
            .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        // A defect may cause an endless loop.
        search.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES);
        search.destroyForcibly();
        final String said = Files.readString(log);
        System.out.print(said);
        final List<String> missed =
            Defect.ALL.stream().map(Defect::name).filter(name -> !said.contains(" ms  " + name + ": seed ")).toList();
        Figures.note("planted defects: " + (Defect.ALL.size() - missed.size()) + " of " + Defect.ALL.size() + " found");
        assertEquals(List.of(), missed, said);
        assertEquals(0, search.waitFor(), said);
    }

    @Test
    void shouldFindNothingInTheEngineAsItIs() throws ReflectiveOperationException {
        assertNull(probe(Map.of()).apply(BUDGET_NS / 10));
    }

    /** Prints a line for each defect. */
    static void main() throws IOException, ReflectiveOperationException {
        for (final Defect defect : Defect.ALL) {
            final Map<String, byte[]> classes = MutantCompiler.compile(
                Path.of("src/main/java/io/bourse/engine", defect.file() + ".java"), defect.original(), defect.replacement());
            final long begunNs = System.nanoTime();
            final String found = probe(classes).apply(BUDGET_NS);
            System.out.printf("%6d ms  %s: %s%n",
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNs), defect.name(), found == null ? "NOT FOUND" : found);
        }
    }

    @SuppressWarnings("unchecked")
    private static LongFunction<String> probe(final Map<String, byte[]> classes) throws ReflectiveOperationException {
        return (LongFunction<String>) new MutantLoader("io.bourse.engine.", classes).loadClass(FuzzProbe.class.getName())
            .getDeclaredConstructor().newInstance();
    }
}
