package io.bourse.deploy.config;

import io.bourse.deploy.process.StartupException;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;

/** The certificate authorities that this process trusts for TLS connections to PostgreSQL and Redis. */
final class TrustStore {
    private static final String PROPERTY = "javax.net.ssl.trustStore";

    private TrustStore() {
    }

    /**
     * Trusts only the certificates in a file. Must be called before the first connection.
     *
     * @param file PEM, one or more certificates
     * @throws IllegalArgumentException if the file contains no certificate
     */
    static void trust(final Path file) {
        try (InputStream input = Files.newInputStream(file)) {
            final KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            for (final Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(input)) {
                store.setCertificateEntry("ca-" + store.size(), each);
            }
            if (store.size() == 0) {
                throw new IllegalArgumentException(file + " has no certificate in it; it must be PEM");
            }
            System.setProperty(PROPERTY, write(store).toString());
        } catch (final IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("cannot read the certificates in " + file + ": " + e, e);
        }
    }

    private static Path write(final KeyStore store) throws GeneralSecurityException {
        try {
            final Path copy = Files.createTempFile("bourse-ca", ".jks");
            copy.toFile().deleteOnExit();
            try (OutputStream output = Files.newOutputStream(copy)) {
                // The store contains no secrets, and Java reads it without the password.
                store.store(output, "certificates".toCharArray());
            }
            return copy;
        } catch (final IOException e) {
            // Not an error of the configuration, so a supervisor should try again.
            throw new StartupException("cannot write to " + System.getProperty("java.io.tmpdir") + ": " + e, e);
        }
    }
}
