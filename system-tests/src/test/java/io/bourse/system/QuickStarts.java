package io.bourse.system;

import io.bourse.Figures;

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
    /** Also maps an archive of classes at its own address, which saves rewriting all of its pages. */
    static final String OPTIONS = FIRST_COMPILER_ONLY + " -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0";

    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "..")).toAbsolutePath().normalize();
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

    /**
     * Archives the classes of another source tree, which cannot use the AOT cache, and returns the JVM options that use the
     * archive. It halves the work of a start, and takes as long as it saves in one start of a cluster.
     */
    static String archiveClasses(final Path tree) {
        final Path build = tree.resolve("deploy/target");
        final String archive = "-XX:SharedArchiveFile=" + build.resolve("classes.jsa");
        Shell.run(JAVA, "@" + tree.resolve("jvm.options"), "-XX:+UseSerialGC", "-Xshare:dump", "-Xlog:disable", archive,
            "-XX:SharedClassListFile=" + classList(), "-cp", classPath(build));
        return OPTIONS + " " + archive;
    }

    /** A file with the names of the classes that an exchange loads. */
    static Path classList() {
        makeCache();
        final String loaded = Shell.run(JAVA, "@" + ROOT.resolve("jvm.options"), "-XX:+UseSerialGC", "-XX:AOTCache=" + CACHE,
            "-Xlog:class+load::none", "-cp", classPath(BUILD), "-version");
        try {
            return Files.write(BUILD.resolve("classes.txt"), loaded.lines().filter(line -> line.matches("[^/ ]+ source: .*"))
                .map(line -> line.substring(0, line.indexOf(' ')).replace('.', '/')).toList());
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** The class path that {@code ./bourse} uses for the folder {@code deploy/target} of a source tree. */
    private static String classPath(final Path build) {
        return Shell.run("sh", "-c", "echo \"$1\"/bourse-deploy-*.jar", "-", build.toString()) + ":" + build + "/lib/*";
    }

    private static void record() throws IOException {
        final long startNs = System.nanoTime();
        final Path unfinished = Path.of(CACHE + ".test");
        Shell.run(JAVA, "@" + ROOT.resolve("jvm.options"), "-XX:+UseSerialGC", "-Xmx1g", FIRST_COMPILER_ONLY,
            "-XX:AOTCacheOutput=" + unfinished, "-Xlog:aot=off", "-Xlog:cds=off",
            "-Dlogback.configurationFile=bourse-quiet-logback.xml", "-cp", classPath(BUILD),
            "io.bourse.deploy.local.StartCache", Files.createTempDirectory("bourse-cache").resolve("data").toString());
        Files.move(unfinished, CACHE, StandardCopyOption.ATOMIC_MOVE);
        Figures.note("AOT cache for the tests: " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs) + " s");
    }
}
