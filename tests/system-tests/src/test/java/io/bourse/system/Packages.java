package io.bourse.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What {@code ./bourse package} makes of this build. It runs once for all tests. */
final class Packages {
    static final Build BUILD = new Build("target/package", "BOURSE_SKIP_BUILD=1 bash bourse package");

    private Packages() {
    }

    /** The packages of a release's source tree. This builds it again, because its usual build has no bill of materials. */
    static Build of(final Path tree) {
        return new Build(tree.resolve("target/package").toString(), "bash \"${1%/target/package}/bourse\" package");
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
