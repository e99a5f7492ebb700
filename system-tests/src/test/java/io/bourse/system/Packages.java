package io.bourse.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What {@code ./bourse package} makes of this build. It runs once for all tests. */
final class Packages {
    static final Build BUILD = of(Hosts.ROOT);

    private Packages() {
    }

    /** The packages of a source tree that is built. */
    static Build of(final Path tree) {
        return new Build(
            tree.resolve("target/package").toString(), "BOURSE_SKIP_BUILD=1 bash \"${1%/target/package}/bourse\" package");
    }

    /** The file whose name has this ending. */
    static Path file(final String ending) throws IOException {
        return file(BUILD, ending);
    }

    static Path file(final Build packages, final String ending) throws IOException {
        try (Stream<Path> files = Files.list(packages.folder())) {
            return files.filter(file -> file.toString().endsWith(ending)).findFirst().orElseThrow();
        }
    }
}
