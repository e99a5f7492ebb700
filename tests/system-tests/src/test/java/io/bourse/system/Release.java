package io.bourse.system;

import java.nio.file.Path;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The earlier releases, built from the history of this repository. */
enum Release {
    V0_4_0("0.4.0", "449f5015"),
    V0_8_0("0.8.0", "ba5921f4"),
    V0_9_0("0.9.0", "0c8e2484"),
    V0_10_0("0.10.0", "d038e9a8"),
    V0_11_0("0.11.0", "128a2eb8"),
    V0_12_0("0.12.0", "7430c1c5");

    private final String version;
    private final String commit;
    private final Build build;

    Release(final String version, final String commit) {
        this.version = version;
        this.commit = commit;
        build = new Build("target/releases/" + version, "bash scripts/build-releases.sh " + version);
    }

    /** The release before this build. */
    static Release previous() {
        return values()[values().length - 1];
    }

    String version() {
        return version;
    }

    /**
     * The built source tree, with its script {@code bourse} and the jars in {@code deploy/target/lib}. It is built once and
     * kept. Without the history the test is skipped.
     */
    Path tree() {
        assumeTrue(Shell.attempt("git", "cat-file", "-e", commit).exitCode() == 0,
            () -> "needs a full clone, with commit " + commit);
        return build.folder();
    }

    @Override
    public String toString() {
        return version;
    }
}
