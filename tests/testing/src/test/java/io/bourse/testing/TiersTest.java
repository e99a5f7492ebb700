package io.bourse.testing;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every test of the project runs in exactly one tier or stage. */
final class TiersTest {
    private static final Path ROOT = Path.of("../..");

    @Test
    void shouldHaveAPlaceForEveryTestAndATestInEveryPlace() throws IOException {
        final Set<String> stages = stages();
        final List<String> problems = new ArrayList<>();
        final Set<String> places = new TreeSet<>();
        for (final String module : Pattern.compile("<module>(.*)</module>").matcher(Files.readString(ROOT.resolve("pom.xml")))
            .results().map(found -> found.group(1)).toList()) {
            final Placements placements = new Placements(ROOT.resolve(module).resolve("src/test/java"), stages);
            problems.addAll(placements.problems());
            places.addAll(placements.places());
            assertTrue(placements.places().contains("quick"), () -> "./bourse test has no test of " + module);
        }

        assertEquals(List.of(), problems);
        stages.addAll(List.of("quick", "gate"));
        assertEquals(stages, places);
    }

    @Test
    void shouldDescribeEveryStage() throws IOException {
        final String manual = Files.readString(ROOT.resolve("docs/contribute/testing.md"));

        assertEquals(List.of(), stages().stream().filter(stage -> !manual.contains("`" + stage + "`")).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        class ATest { @Test void a() {} } | quick
        @Tag("one") class ATest { @Test void a() {} } | one
        @Tag("one") class ATest { @Test @Tag("gate") void a() {} } | gate
        class ATest { @Nested @Tag("two") class B extends Cases {} } abstract class Cases { @Test void a() {} } | two
        @Tag("slow") class ATest { @Test void a() {} } | ATest#a has [slow]
        class ATest { @Test @Disabled void a() {} } | ATest#a has [@Disabled]
        @Tag("one") class ATest { @Test @Tag("two") void a() {} } | ATest#a is in the stages [one, two]
        @Tag("gate") class ATest { @Test @Tag("two") void a() {} } | ATest#a stays in the gate
        class Checks { @Test void a() {} } | Checks#a never runs
        abstract class ATest { @Test void a() {} } | ATest#a never runs
        class ATest { class Inner { @Test void a() {} } } | Inner#a never runs
        """)
    void shouldPlaceATestOrSayWhyItHasNoPlace(final String source, final String expected, @TempDir final Path folder)
        throws IOException {
        Files.writeString(folder.resolve("ATest.java"), source);
        final Placements placements = new Placements(folder, Set.of("one", "two"));

        final List<String> said = new ArrayList<>(placements.places());
        said.addAll(placements.problems());
        assertTrue(said.size() == 1 && said.getFirst().startsWith(expected), said::toString);
    }

    private static Set<String> stages() throws IOException {
        return new TreeSet<>(Files.readAllLines(ROOT.resolve(".ci/stages.txt")).stream().filter(line -> !line.startsWith("#"))
            .map(line -> line.split(" ")[0]).toList());
    }
}
