package io.bourse.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** What {@code ./bourse package} makes of this build. It runs once for all tests. */
final class Packages {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "..")).toAbsolutePath().normalize();
    private static final Path TARGET = Path.of(System.getProperty("bourse.target", "target")).toAbsolutePath().normalize();

    private static boolean areMade;
    private static Map<String, String> quickStarts;

    private Packages() {
    }

    static synchronized Path folder() {
        if (!areMade) {
            Shell.run("env", "BOURSE_SKIP_BUILD=1", "bash", ROOT.resolve("bourse").toString(), "package");
            areMade = true;
        }
        return ROOT.resolve("target/package");
    }

    /** The environment with which the scripts of simulated hosts start the JVMs of a package quickly. */
    static synchronized Map<String, String> quickStarts() throws IOException {
        if (quickStarts == null) {
            final String unpacked = Files.createTempDirectory(TARGET, "unpacked").toString();
            final String archiver = TARGET.resolve("test-classes/archive-classes.sh").toString();
            final String list = QuickStarts.classList().toString();
            final String classes = TARGET.resolve("package.jsa").toString();
            Shell.run("tar", "-xzf", file(".tar.gz").toString(), "--strip-components=1", "-C", unpacked);
            Shell.run("bash", archiver, unpacked, list, classes);
            Shell.run("rm", "-r", unpacked);
            quickStarts =
                Map.of("ARCHIVER", archiver, "CLASS_LIST", list, "CLASSES", classes, "QUICK_OPTIONS", QuickStarts.OPTIONS);
        }
        return quickStarts;
    }

    /** The file whose name has this ending. */
    static Path file(final String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder())) {
            return files.filter(file -> file.toString().endsWith(ending)).findFirst().orElseThrow();
        }
    }
}
