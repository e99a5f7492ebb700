package io.bourse.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A shell script that fills a folder for the tests. It runs once, for the first test that needs it. */
final class Build {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../..")).toAbsolutePath().normalize();
    private static final long LIMIT_MINUTES = 14;

    private final FutureTask<Path> task;

    /**
     * Describes a build.
     *
     * @param folder relative to the source tree
     * @param script runs in the source tree, and gets the folder as {@code $1}
     */
    Build(final String folder, final String script) {
        task = new FutureTask<>(() -> run(ROOT.resolve(folder), script));
    }

    /** A copy of a folder of the test resources, with its npm packages. */
    static Build npm(final String name) {
        return new Build("tests/system-tests/target/npm/" + name, "bash scripts/install-npm.sh " + name);
    }

    /** The folder, when it is complete. */
    Path folder() {
        task.run();
        try {
            return task.get();
        } catch (final ExecutionException failure) {
            throw new AssertionError(failure.getCause().getMessage(), failure);
        } catch (final InterruptedException failure) {
            Thread.currentThread().interrupt();
            throw new AssertionError(failure);
        }
    }

    private static Path run(final Path folder, final String script) throws IOException, InterruptedException {
        final Path log = Files.createDirectories(folder.getParent()).resolve(folder.getFileName() + ".log");
        final ProcessBuilder builder = new ProcessBuilder("bash", "-e", "-o", "pipefail", "-c", script, "-", folder.toString())
            .directory(ROOT.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().remove("BOURSE_SKIP_BUILD");
        builder.environment().put("MAVEN_OPTS", QuickStarts.OPTIONS + " -XX:ReservedCodeCacheSize=240m");
        builder.environment().put("BOURSE_JAVA_HOME", System.getProperty("java.home"));
        final Process process = builder.start();
        final boolean hasEnded = process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES);
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        assertTrue(hasEnded, () -> "a build hangs: see " + log);
        assertEquals(0, process.exitValue(), () -> "a build failed: see " + log);
        return folder;
    }
}
