package io.bourse.testing;

import io.bourse.Figures;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The seed of all random tests: the property {@code seed}, or else the beginning of the commit's hash. So every commit tries
 * other values, and running the tests again cannot hide a defect that they have found.
 */
public final class Seeds {
    private static final int HEX_DIGITS = 12;
    private static final long WITHOUT_COMMIT = 1;

    private static Long seed;

    private Seeds() {
    }

    /** The seed of this run. The first call reports it. */
    public static synchronized long seed() {
        if (seed == null) {
            final String chosen = System.getProperty("seed");
            seed = chosen == null ? ofCommit() : parse(chosen);
            Figures.note("seed of the random tests: repeat them with -Dseed=" + seed);
        }
        return seed;
    }

    private static long parse(final String text) {
        try {
            return Long.parseLong(text);
        } catch (final NumberFormatException failure) {
            throw new IllegalArgumentException("-Dseed must be a whole number, not '" + text + "'", failure);
        }
    }

    private static long ofCommit() {
        try {
            final Process git = new ProcessBuilder("git", "rev-parse", "HEAD").redirectErrorStream(true).start();
            final String commit = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
            return commit.matches("\\p{XDigit}{40,}") ? Long.parseLong(commit.substring(0, HEX_DIGITS), 16) : WITHOUT_COMMIT;
        } catch (final IOException noGit) {
            return WITHOUT_COMMIT;
        }
    }
}
