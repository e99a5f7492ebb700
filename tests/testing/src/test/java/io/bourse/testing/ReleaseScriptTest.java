package io.bourse.testing;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs {@code .ci/release} in a project of three stages, of which one fails if the file {@code broken-STAGE} exists. */
@Timeout(60)
final class ReleaseScriptTest {
    @TempDir
    private Path project;
    private String output;

    @BeforeEach
    void createProject() throws Exception {
        final Path scripts = Files.createDirectory(project.resolve(".ci"));
        Files.copy(Path.of("../../.ci/release"), scripts.resolve("release"));
        Files.writeString(scripts.resolve("tools.sh"), "install_stage_tools() { [ ! -e \"uninstallable-$1\" ]; }\n");
        Files.writeString(scripts.resolve("stages.txt"), "# A comment.\n# stage version\none -\ntwo -\nthree -\n");
        Files.writeString(project.resolve("bourse"), "#!/bin/sh\necho \"$*\" >> calls\n[ ! -e \"broken-$3\" ]\n");
        setVersion("1.0.0");
        assertEquals(0, run("chmod +x bourse && git init -q && git add . && "
            + "git -c user.name=test -c user.email=test@example.org -c commit.gpgsign=false commit -qm first"), output);
    }

    @Test
    void shouldGoOnAfterAFailureAndThenRunOnlyTheFailedStageWithItsSeed() throws Exception {
        assertEquals(1, run("touch broken-two && bash .ci/release"), output);
        assertTrue(output.contains("These stages have failed: two."), output);
        final List<String> first = takeCalls();
        assertEquals(List.of("one", "two", "three"), first.stream().map(call -> call.split(" ")[2]).toList());
        assertEquals(List.of("one 1.0.0", "two -", "three 1.0.0"), passes());

        assertEquals(0, run("rm broken-two && echo '# A fix.' >> bourse && bash .ci/release"), output);
        assertEquals(List.of(first.get(1)), takeCalls());
        assertEquals(0, run("bash .ci/release --list"), output);
        assertTrue(output.matches("(?s).*\ntwo +1.0.0 +\\p{XDigit}{8}\\+ .*\n0 stages have not passed for 1.0.0\n"), output);
    }

    @Test
    void shouldReplaceThePassOfAnEarlierVersionWithOneOfAnotherSeed() throws Exception {
        assertEquals(0, run("bash .ci/release"), output);
        final List<String> first = takeCalls();
        setVersion("1.1.0");

        assertEquals(0, run("bash .ci/release two"), output);
        assertNotEquals(first.get(1), takeCalls().getFirst());
        assertEquals(List.of("one 1.0.0", "two 1.1.0", "three 1.0.0"), passes());
    }

    @Test
    void shouldRecordNothingUnlessAWholeStageHasPassed() throws Exception {
        assertEquals(0, run("bash .ci/release one -Dtest=ATest"), output);
        assertTrue(takeCalls().getFirst().matches("test --stage one -Dseed=\\d+ -Dtest=ATest"));

        assertEquals(1, run("touch uninstallable-one && bash .ci/release one"), output);
        assertEquals(2, run("bash .ci/release four"), output);
        assertTrue(output.contains("There is no stage 'four'"), output);
        assertFalse(Files.exists(project.resolve("calls")));
        assertEquals(List.of("one -", "two -", "three -"), passes());
    }

    private void setVersion(final String version) throws IOException {
        Files.writeString(project.resolve("pom.xml"), "  <version>" + version + "</version>\n");
    }

    private List<String> passes() throws IOException {
        return Files.readAllLines(project.resolve(".ci/stages.txt")).stream().filter(line -> !line.startsWith("#"))
            .map(line -> line.replaceFirst("(\\S+) +(\\S+).*", "$1 $2")).toList();
    }

    private List<String> takeCalls() throws IOException {
        final List<String> calls = Files.readAllLines(project.resolve("calls"));
        Files.delete(project.resolve("calls"));
        return calls;
    }

    private int run(final String commands) throws IOException, InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder("bash", "-c", commands).directory(project.toFile());
        // In a hook, these would name the repository of the source tree.
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        final Process process = builder.redirectErrorStream(true).start();
        output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor();
    }
}
