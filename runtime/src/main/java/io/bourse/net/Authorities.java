package io.bourse.net;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The certificate authorities that a connection trusts. Nothing here changes what the JVM trusts. All methods throw
 * {@link IllegalArgumentException} if a file cannot be read or is not PEM.
 */
public final class Authorities {
    private Authorities() {
    }

    /** The certificates of a file, at least one. */
    public static List<X509Certificate> read(final Path file) {
        try (InputStream input = Files.newInputStream(file)) {
            final List<X509Certificate> certificates = CertificateFactory.getInstance("X.509").generateCertificates(input)
                .stream().map(X509Certificate.class::cast).toList();
            if (certificates.isEmpty()) {
                throw new IllegalArgumentException(file + " has no certificate in it; it must be PEM");
            }
            return certificates;
        } catch (final IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("cannot read the certificates in " + file + ": " + e, e);
        }
    }

    /** Trusts only the authorities of a file. */
    public static TrustManagerFactory only(final Path file) {
        return trusting(read(file));
    }

    /** Trusts the authorities of Java, and those of a file unless it is null. */
    public static TrustManagerFactory ofJavaAnd(final Path file) {
        final TrustManagerFactory java = trusting(List.of());
        if (file == null) {
            return java;
        }
        final List<X509Certificate> all = new ArrayList<>(read(file));
        all.addAll(List.of(((X509TrustManager) java.getTrustManagers()[0]).getAcceptedIssuers()));
        return trusting(all);
    }

    /** For a client that has no certificate of its own. */
    public static SSLContext context(final TrustManagerFactory trust) {
        try {
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no TLS", e);
        }
    }

    /** Without certificates it trusts those of Java. */
    private static TrustManagerFactory trusting(final List<X509Certificate> certificates) {
        try {
            final KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (final X509Certificate certificate : certificates) {
                store.setCertificateEntry("ca-" + store.size(), certificate);
            }
            final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(certificates.isEmpty() ? null : store);
            return trust;
        } catch (final IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("cannot use the certificates: " + e, e);
        }
    }
}
