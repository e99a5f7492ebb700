package io.bourse.system;

import io.bourse.Figures;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Shortens the start of the JVMs that {@code ./bourse} runs. The tests start hundreds, and few live for a minute. */
final class QuickStarts {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "..")).toAbsolutePath().normalize();
    private static final Path BUILD = ROOT.resolve("deploy/target");
    private static final String FIRST_COMPILER_ONLY = "-XX:TieredStopAtLevel=1";

    private static boolean isCacheMade;

    private QuickStarts() {
    }

    /** Sets the environment of {@code ./bourse}. */
    static void configure(final Map<String, String> environment) {
        // A test is part of a build: the script must use the existing artifacts and not start another build.
        environment.put("BOURSE_SKIP_BUILD", "1");
        environment.merge("BOURSE_JAVA_OPTS", FIRST_COMPILER_ONLY, (chosen, ours) -> ours + " " + chosen);
    }

    /**
     * Makes the AOT cache that a user has after the first start, unless it is there. This takes as long as the cache saves in
     * three starts of a cluster, so only tests with many processes ask for it.
     */
    static synchronized void makeCache() {
        if (isCacheMade) {
            return;
        }
        final Path cache = BUILD.resolve("bourse.aot");
        try (Stream<Path> built = Files.list(BUILD); Stream<Path> libraries = Files.list(BUILD.resolve("lib"))) {
            final List<Path> jars = Stream.concat(built, libraries).filter(file -> file.toString().endsWith(".jar")).toList();
            if (jars.stream().anyMatch(jar -> jar.toFile().lastModified() >= cache.toFile().lastModified())) {
                record(jars.getFirst(), cache);
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        isCacheMade = true;
    }

    private static void record(final Path launcherJar, final Path cache) throws IOException {
        final long startNs = System.nanoTime();
        final Path unfinished = Path.of(cache + ".test");
        Shell.run(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "@" + ROOT.resolve("jvm.options"),
            "-XX:+UseSerialGC", "-Xmx1g", FIRST_COMPILER_ONLY, "-XX:AOTCacheOutput=" + unfinished, "-Xlog:aot=off",
            "-Xlog:cds=off", "-Dlogback.configurationFile=bourse-quiet-logback.xml", "-cp", launcherJar + ":" + BUILD + "/lib/*",
            "io.bourse.deploy.local.StartCache", Files.createTempDirectory("bourse-cache").resolve("data").toString());
        Files.move(unfinished, cache, StandardCopyOption.ATOMIC_MOVE);
        Figures.note("AOT cache for the tests: " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs) + " s");
    }
}
