package io.bourse.deploy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/** Runs scripts/lint.sh on source trees with planted defects. The trees have no .git. */
@Tag("tools")
class LintTest {
    private static final Path SCRIPT = Path.of("..", "scripts", "lint.sh").toAbsolutePath().normalize();
    private static final String PAGES = "gateway/src/main/resources/web/";
    private static final String UNDEFINED_NAME = "export const value = missing;\n";
    private static final String MISTYPED = "/** @type {number} */\nexport const price = 'high';\n";
    private static final String UNQUOTED = "#!/bin/sh\nls $1\n";
    private static final long TIMEOUT_S = 120;

    /** The exit code and combined stdout and stderr of a run. */
    private record Run(int exitCode, String text) {
    }

    @TempDir
    private Path tree;

    @TempDir
    private Path temporary;

    @Test
    void shouldAcceptCleanFilesAndIgnoreExemptOnes() throws Exception {
        write("scripts/lint/exempt.txt", PAGES + "old.js\nold.sh\n");
        write(PAGES + "old.js", UNDEFINED_NAME + MISTYPED);
        write("old.sh", UNQUOTED);
        write("target/generated.sh", UNQUOTED);
        write(PAGES + "new.js", "import { price } from './old.js';\n\ndocument.title = price.toFixed(2);\n");
        write("gateway/src/test/web/untyped.js", MISTYPED);
        write("with blank.sh", "#!/bin/sh\nls \"$1\"\n");
        final Run run = lint();
        assertEquals(0, run.exitCode, run.text);
        assertEquals("shellcheck: 1 files\nESLint: 2 files; tsc: 1 files\n", run.text);
    }

    @Test
    void shouldRefuseAnUndefinedNameInATest() throws Exception {
        write("gateway/src/test/web/bad.js", UNDEFINED_NAME);
        assertRefused(lint(), "bad.js", "no-undef");
    }

    @Test
    void shouldRefuseAWrongTypeBesideAnExemptOne() throws Exception {
        write("scripts/lint/exempt.txt", PAGES + "old.js\n");
        write(PAGES + "old.js", MISTYPED);
        write(PAGES + "mistyped.js", "import './old.js';\n" + MISTYPED);
        final Run run = lint();
        assertRefused(run, "mistyped.js", "TS2322");
        assertFalse(run.text.contains("old.js"), run.text);
    }

    @Test
    void shouldRefuseShellFilesByExtensionAndByShebang() throws Exception {
        write("bad.sh", "# shellcheck shell=sh\nls $1\n");
        write("launcher", UNQUOTED);
        assertRefused(lint(), "bad.sh", "launcher", "SC2086");
    }

    @Test
    void shouldSkipMissingToolsLoudlyExceptInCi() throws Exception {
        // This copy has no node_modules beside it.
        Files.createDirectory(temporary.resolve("lint"));
        final Path script = Files.copy(SCRIPT, temporary.resolve("lint.sh"));
        final Run run = run(script, false);
        assertEquals(0, run.exitCode, run.text);
        assertTrue(run.text.contains("SKIPPED ESLint and tsc") && run.text.contains("--install"), run.text);
        assertRefused(run(script, true), "CI=true requires ESLint and tsc");
    }

    private static void assertRefused(final Run run, final String... texts) {
        assertEquals(1, run.exitCode, run.text);
        for (final String text : texts) {
            assertTrue(run.text.contains(text), run.text);
        }
    }

    private void write(final String name, final String text) throws IOException {
        final Path file = tree.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Skips the test if a tool is missing. */
    private Run lint() throws IOException, InterruptedException {
        final Run run = run(SCRIPT, false);
        assumeFalse(run.text.contains("SKIPPED"), run.text);
        return run;
    }

    private Run run(final Path script, final boolean isCi) throws IOException, InterruptedException {
        final Path output = temporary.resolve("output.txt");
        final ProcessBuilder builder = new ProcessBuilder("bash", script.toString(), tree.toString())
            .redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("CI", Boolean.toString(isCi));
        final Process process = builder.start();
        try {
            assertTrue(process.waitFor(TIMEOUT_S, TimeUnit.SECONDS), "lint.sh did not end");
        } finally {
            process.destroyForcibly();
        }
        return new Run(process.exitValue(), Files.readString(output));
    }
}
