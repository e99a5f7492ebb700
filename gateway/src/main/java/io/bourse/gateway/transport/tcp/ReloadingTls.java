package io.bourse.gateway.transport.tcp;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;

/**
 * A server's TLS context that follows its PEM files, so that a certificate can be renewed without a restart. Open connections
 * continue. The previous certificate stays in use while the files are unreadable or do not belong together.
 */
public final class ReloadingTls extends SslContext implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingTls.class);
    private static final long CHECK_MS = 1_000;

    private final ScheduledExecutorService executor =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("gateway-tls").factory());
    private final Path chainFile;
    private final Path keyFile;
    private final UnaryOperator<SslContextBuilder> settings;
    private volatile SslContext current;
    private byte[] currentChain;
    private boolean isFailing;

    /**
     * Reads the files, and from then on checks them every second.
     *
     * @param keyFile  in PKCS #8, not encrypted
     * @param settings applied to the context of every certificate
     */
    public ReloadingTls(final Path chainFile, final Path keyFile, final UnaryOperator<SslContextBuilder> settings)
        throws IOException, GeneralSecurityException {
        this.chainFile = chainFile;
        this.keyFile = keyFile;
        this.settings = settings;
        load(Files.readAllBytes(chainFile));
        executor.scheduleWithFixedDelay(this::reload, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS);
    }

    /** Takes the files again if they have changed. */
    public synchronized void reload() {
        try {
            final byte[] chain = Files.readAllBytes(chainFile);
            if (!Arrays.equals(chain, currentChain)) {
                load(chain);
                LOG.info("loaded the new certificate in {}", chainFile);
            }
            isFailing = false;
        } catch (final IOException | GeneralSecurityException | RuntimeException failure) {
            if (!isFailing) {
                LOG.warn("cannot load {}; the previous certificate stays in use: {}", chainFile, failure.toString());
            }
            isFailing = true;
        }
    }

    private void load(final byte[] chain) throws IOException, GeneralSecurityException {
        final X509Certificate[] certificates = toX509Certificates(new ByteArrayInputStream(chain));
        final PrivateKey key = toPrivateKey(keyFile.toFile(), null);
        // A renewal replaces one file after the other. The builder would accept the mixed pair.
        final Signature signature = Signature.getInstance(switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> key.getAlgorithm();
        });
        signature.initSign(key);
        final byte[] proof = signature.sign();
        signature.initVerify(certificates[0].getPublicKey());
        if (!signature.verify(proof)) {
            throw new GeneralSecurityException("the private key does not belong to the certificate");
        }
        current = settings.apply(SslContextBuilder.forServer(key, certificates)).build();
        currentChain = chain;
    }

    @Override
    public boolean isClient() {
        return false;
    }

    @Override
    public List<String> cipherSuites() {
        return current.cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation")
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return current.applicationProtocolNegotiator();
    }

    @Override
    public SSLEngine newEngine(final ByteBufAllocator allocator) {
        return current.newEngine(allocator);
    }

    @Override
    public SSLEngine newEngine(final ByteBufAllocator allocator, final String peerHost, final int peerPort) {
        return current.newEngine(allocator, peerHost, peerPort);
    }

    @Override
    public SSLSessionContext sessionContext() {
        return current.sessionContext();
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
