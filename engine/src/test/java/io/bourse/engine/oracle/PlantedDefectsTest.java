package io.bourse.engine.oracle;

import io.bourse.Figures;
import io.bourse.testing.MutantCompiler;
import io.bourse.testing.MutantLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks that the fuzzer finds every planted defect within seconds and reports none in the unmodified engine. */
@Tag("slow")
class PlantedDefectsTest {
    private static final long BUDGET_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int DEFECTS_MIN = 24;

    /** A defect may cause an endless loop, which only a time limit on another thread ends. */
    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldFindEveryPlantedDefect() throws ReflectiveOperationException, java.io.IOException {
        assertTrue(Defect.ALL.size() >= DEFECTS_MIN);
        final List<String> missed = new ArrayList<>();
        for (final Defect defect : Defect.ALL) {
            final Map<String, byte[]> classes = MutantCompiler.compile(
                Path.of("src/main/java/io/bourse/engine", defect.file() + ".java"), defect.original(), defect.replacement());
            final long begunNs = System.nanoTime();
            final String found = probe(classes).apply(BUDGET_NS);
            System.out.printf("%6d ms  %s: %s%n",
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNs), defect.name(), found == null ? "NOT FOUND" : found);
            if (found == null) {
                missed.add(defect.name());
            }
        }
        Figures.note("planted defects: " + (Defect.ALL.size() - missed.size()) + " of " + Defect.ALL.size() + " found");
        assertEquals(List.of(), missed);
    }

    @Test
    void shouldFindNothingInTheEngineAsItIs() throws ReflectiveOperationException {
        assertNull(probe(Map.of()).apply(BUDGET_NS / 10));
    }

    @SuppressWarnings("unchecked")
    private static LongFunction<String> probe(final Map<String, byte[]> classes) throws ReflectiveOperationException {
        return (LongFunction<String>) new MutantLoader("io.bourse.engine.", classes).loadClass(FuzzProbe.class.getName())
            .getDeclaredConstructor().newInstance();
    }
}
