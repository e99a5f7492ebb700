package io.bourse.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What {@code ./bourse package} makes of this build. It runs once for all tests. */
final class Packages {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root", "..")).toAbsolutePath().normalize();

    private static boolean areMade;

    private Packages() {
    }

    static synchronized Path folder() {
        if (!areMade) {
            Shell.run("env", "BOURSE_SKIP_BUILD=1", "bash", ROOT.resolve("bourse").toString(), "package");
            areMade = true;
        }
        return ROOT.resolve("target/package");
    }

    /** The file whose name has this ending. */
    static Path file(final String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder())) {
            return files.filter(file -> file.toString().endsWith(ending)).findFirst().orElseThrow();
        }
    }
}
