package io.bourse.system;

import io.bourse.Figures;
import io.bourse.config.Version;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Shortens the start of the JVMs that {@code ./bourse} runs. The tests start hundreds, and few live for a minute. */
final class QuickStarts {
    static final String FIRST_COMPILER_ONLY = "-XX:TieredStopAtLevel=1";
    /**
     * Also trusts the classes, maps the AOT cache at its own address, which saves rewriting all of its pages, compiles only
     * what the process itself runs often, and inlines the steps of the password hash.
     */
    static final String OPTIONS =
        FIRST_COMPILER_ONLY + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:ArchiveRelocationMode=0"
            + " -XX:-AOTReplayTraining -XX:CompileCommand=quiet -XX:CompileCommand=inline,com.password4j.Argon2Function::*";

    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "../..")).toAbsolutePath().normalize();
    private static final Path BUILD = ROOT.resolve("deploy/target");
    private static final Path CACHE = BUILD.resolve("bourse.aot");
    private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static boolean isCacheMade;

    private QuickStarts() {
    }

    /** Sets the environment of {@code ./bourse}. */
    static void configure(final Map<String, String> environment) {
        // A test is part of a build: the script must use the existing artifacts and not start another build.
        environment.put("BOURSE_SKIP_BUILD", "1");
        environment.merge("BOURSE_JAVA_OPTS", OPTIONS, (chosen, ours) -> ours + " " + chosen);
    }

    /**
     * Makes the AOT cache that a user has after the first start, unless it is there. This takes as long as the cache saves in
     * three starts of a cluster, so only tests with many processes ask for it.
     */
    static synchronized void makeCache() {
        if (isCacheMade) {
            return;
        }
        try (Stream<Path> built = Files.list(BUILD); Stream<Path> libraries = Files.list(BUILD.resolve("lib"))) {
            if (Stream.concat(built, libraries).filter(file -> file.toString().endsWith(".jar"))
                .anyMatch(jar -> jar.toFile().lastModified() >= CACHE.toFile().lastModified())) {
                record();
            }
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        isCacheMade = true;
    }

    private static void record() throws IOException {
        final long startNs = System.nanoTime();
        final Path unfinished = Path.of(CACHE + ".test");
        final String classPath = BUILD + "/bourse-deploy-" + Version.TEXT + ".jar:" + BUILD + "/lib/*";
        Shell.run(JAVA, "@" + ROOT.resolve("jvm.options"), "-XX:+UseSerialGC", "-Xmx1g", FIRST_COMPILER_ONLY,
            "-XX:AOTCacheOutput=" + unfinished, "-Xlog:aot=off", "-Xlog:cds=off",
            "-Dlogback.configurationFile=bourse-quiet-logback.xml", "-cp", classPath,
            "io.bourse.deploy.local.StartCache", Files.createTempDirectory("bourse-cache").resolve("data").toString(), "1");
        Files.move(unfinished, CACHE, StandardCopyOption.ATOMIC_MOVE);
        // It has no profiles for the optimising compiler, and ./bourse up would keep it instead of making its own.
        CACHE.toFile().deleteOnExit();
        Figures.note("AOT cache for the tests: " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs) + " s");
    }
}
