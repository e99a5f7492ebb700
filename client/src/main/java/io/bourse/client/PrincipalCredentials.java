package io.bourse.client;

import io.aeron.security.CredentialsSupplier;
import io.bourse.config.PrincipalKey;

/** Credentials of this process for the ingress and the archives of the members. */
public record PrincipalCredentials(PrincipalKey key) implements CredentialsSupplier {
    @Override
    public byte[] encodedCredentials() {
        return key.encodedName();
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        return key.answer(encodedChallenge);
    }
}
