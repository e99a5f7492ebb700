package io.bourse.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The version of this release, which the build takes from the pom. */
public final class Version {
    /** Three numbers, such as {@code 0.9.0}. */
    public static final String TEXT = read();

    private Version() {
    }

    private static String read() {
        try (InputStream text = Version.class.getResourceAsStream("version.txt")) {
            return new String(text.readAllBytes(), StandardCharsets.US_ASCII).trim();
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
