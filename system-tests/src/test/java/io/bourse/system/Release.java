package io.bourse.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The earlier releases, built from the history of this repository. */
enum Release {
    V0_4_0("0.4.0", "449f5015"),
    V0_8_0("0.8.0", "ba5921f4");

    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "..")).toAbsolutePath().normalize();
    private static final Path FOLDER = ROOT.resolve("target/releases");
    private static final long BUILD_LIMIT_MINUTES = 10;

    private final String version;
    private final String commit;

    Release(final String version, final String commit) {
        this.version = version;
        this.commit = commit;
    }

    String version() {
        return version;
    }

    /**
     * The built source tree, with its script {@code bourse} and the jars in {@code deploy/target/lib}. It is built once and
     * kept. Without the history the test is skipped.
     */
    synchronized Path tree() {
        final Path tree = FOLDER.resolve(version);
        if (!Files.exists(tree.resolve("deploy/target/bourse.stamp"))) {
            assumeTrue(shell("git cat-file -e \"$1\"", tree) == 0, () -> "needs a full clone, with commit " + commit);
            // Any command of the script builds it.
            assertEquals(0, shell("rm -rf \"$2\" && mkdir \"$2\" && git archive \"$1\" | tar -xC \"$2\" && \"$2/bourse\" help up",
                tree), () -> "release " + version + " was not built: see " + log());
        }
        return tree;
    }

    private Path log() {
        return FOLDER.resolve(version + ".log");
    }

    private int shell(final String script, final Path tree) {
        final ProcessBuilder builder = new ProcessBuilder("bash", "-o", "pipefail", "-c", script, "-", commit, tree.toString())
            .directory(ROOT.toFile()).redirectErrorStream(true).redirectOutput(log().toFile());
        builder.environment().remove("BOURSE_SKIP_BUILD");
        builder.environment().put("MAVEN_OPTS", QuickStarts.FIRST_COMPILER_ONLY + " -XX:ReservedCodeCacheSize=240m");
        builder.environment().put("BOURSE_JAVA_HOME", System.getProperty("java.home"));
        try {
            Files.createDirectories(FOLDER);
            final Process process = builder.start();
            final boolean hasEnded = process.waitFor(BUILD_LIMIT_MINUTES, TimeUnit.MINUTES);
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            assertTrue(hasEnded, () -> "the build of release " + version + " hangs: see " + log());
            return process.exitValue();
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (final InterruptedException failure) {
            Thread.currentThread().interrupt();
            throw new AssertionError(failure);
        }
    }

    @Override
    public String toString() {
        return version;
    }
}
