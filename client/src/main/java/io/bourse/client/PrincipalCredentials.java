package io.bourse.client;

import io.aeron.security.CredentialsSupplier;
import io.bourse.config.PrincipalKey;

/** Credentials of this process for the ingress and the archives of the members. */
public record PrincipalCredentials(PrincipalKey key) implements CredentialsSupplier {
    /**
     * The same with the types of release 0.4.0.
     *
     * @deprecated use the types of {@code io.bourse.config}
     */
    @Deprecated(since = "0.8.0")
    public PrincipalCredentials(final io.bourse.wire.PrincipalKey key) {
        this(key.current());
    }

    @Override
    public byte[] encodedCredentials() {
        return key.encodedName();
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        return key.answer(encodedChallenge);
    }
}
