package io.bourse.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What {@code ./bourse package} makes of this build. It runs once for all tests. */
final class Packages {
    static final Build BUILD = new Build("target/package", "BOURSE_SKIP_BUILD=1 bash ./bourse package");

    private Packages() {
    }

    /** The file whose name has this ending. */
    static Path file(final String ending) throws IOException {
        try (Stream<Path> files = Files.list(BUILD.folder())) {
            return files.filter(file -> file.toString().endsWith(ending)).findFirst().orElseThrow();
        }
    }
}
