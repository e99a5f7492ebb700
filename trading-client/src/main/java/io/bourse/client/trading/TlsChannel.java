package io.bourse.client.trading;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/** TLS 1.3 on a non-blocking socket. Reading and writing drive the handshake; until it is complete they transfer no data. */
final class TlsChannel implements ByteChannel {
    private final SocketChannel socket;
    private final SSLEngine engine;
    private final ByteBuffer incoming;
    private final ByteBuffer outgoing;

    TlsChannel(final SocketChannel socket, final SSLEngine engine) {
        this.socket = socket;
        this.engine = engine;
        // Room for a whole record behind the rest of another.
        incoming = ByteBuffer.allocate(2 * engine.getSession().getPacketBufferSize());
        outgoing = ByteBuffer.allocate(incoming.capacity());
    }

    /** Creates an engine that verifies the certificate and the name of a gateway. {@code context} is null for the default. */
    static SSLEngine engine(final SSLContext context, final InetSocketAddress gateway) throws SSLException {
        try {
            final SSLEngine engine =
                (context == null ? SSLContext.getDefault() : context).createSSLEngine(gateway.getHostString(), gateway.getPort());
            engine.setUseClientMode(true);
            final SSLParameters parameters = engine.getSSLParameters();
            parameters.setProtocols(new String[] {"TLSv1.3"});
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
            return engine;
        } catch (final GeneralSecurityException misconfigured) {
            throw new SSLException(misconfigured);
        }
    }

    /** Must also be called without data, to send the rest of a record and the messages of TLS itself. */
    @Override
    public int write(final ByteBuffer data) throws IOException {
        final int begin = data.position();
        boolean isProgressing = true;
        while (isProgressing) {
            isProgressing = (data.hasRemaining() || engine.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NEED_WRAP) &&
                progress(engine.wrap(data, outgoing));
            if (outgoing.position() > 0) {
                socket.write(outgoing.flip());
                outgoing.compact();
            }
        }
        return data.position() - begin;
    }

    @Override
    public int read(final ByteBuffer data) throws IOException {
        final int begin = data.position();
        final boolean isEnd = socket.read(incoming) < 0;
        incoming.flip();
        boolean isProgressing = true;
        while (isProgressing && incoming.hasRemaining()) {
            isProgressing = progress(engine.unwrap(incoming, data));
        }
        incoming.compact();
        final int length = data.position() - begin;
        return length == 0 && isEnd ? -1 : length;
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /** Runs the tasks of the handshake. Returns whether the step has transferred anything. */
    private boolean progress(final SSLEngineResult step) {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        return step.bytesConsumed() + step.bytesProduced() > 0;
    }
}
