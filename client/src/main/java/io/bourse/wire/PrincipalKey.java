package io.bourse.wire;

import java.io.IOException;
import java.nio.file.Path;

/**
 * What programs of release 0.4.0 pass to the client library.
 *
 * @deprecated use {@link io.bourse.config.PrincipalKey}, which documents every member
 */
@Deprecated(since = "0.8.0")
public final class PrincipalKey {
    public static final int CHALLENGE_LENGTH = io.bourse.config.PrincipalKey.CHALLENGE_LENGTH;
    public static final int CLUSTER_ID = io.bourse.config.PrincipalKey.CLUSTER_ID;

    private final io.bourse.config.PrincipalKey current;

    private PrincipalKey(final io.bourse.config.PrincipalKey current) {
        this.current = current;
    }

    public static PrincipalKey read(final Path file, final String expected) {
        return new PrincipalKey(io.bourse.config.PrincipalKey.read(file, expected));
    }

    /** The same key in its present type. */
    public io.bourse.config.PrincipalKey current() {
        return current;
    }

    public String name() {
        return current().name();
    }

    public byte[] encodedName() {
        return current().encodedName();
    }

    public byte[] answer(final byte[] challenge) {
        return current().answer(challenge);
    }

    public void write(final Path file) throws IOException {
        current().write(file);
    }

    @Override
    public String toString() {
        return current().toString();
    }
}
