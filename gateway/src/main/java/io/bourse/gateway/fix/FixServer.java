package io.bourse.gateway.fix;

import io.bourse.gateway.core.Services;
import io.bourse.gateway.session.ClientSessions;
import io.bourse.gateway.tcp.EventLoops;
import io.bourse.gateway.tcp.ListeningPort;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;

import java.net.InetSocketAddress;

/** Listens for FIX clients and holds the shared state of their connections. */
public final class FixServer implements AutoCloseable {
    private final ClientSessions clients;
    private final Services services;
    private final int requestsPerSecond;
    private final boolean isEncrypted;
    private final ListeningPort port;

    /**
     * Starts to listen.
     *
     * @param requestsPerSecond        messages that are read from one connection in a second; the others wait
     * @param address                  port 0 for any
     * @param connectionsPerAddressMax per client address
     * @param tls                      null for none
     * @throws ListeningPort.PortInUseException if the port is in use
     */
    public FixServer(
        final ClientSessions clients, final EventLoops loops, final Services services, final int requestsPerSecond,
            final InetSocketAddress address,
        final int connectionsPerAddressMax, final SslContext tls) {
        this.clients = clients;
        this.services = services;
        this.requestsPerSecond = requestsPerSecond;
        isEncrypted = tls != null;
        // Takes half a second, which the first client should not have to wait for.
        services.workers().submit(() -> {
            QuickFixSessions.readDictionary();
            return null;
        });
        port = clients.listen(loops, address, "--fix-port", connectionsPerAddressMax, tls, this::addHandlers);
    }

    private void addHandlers(final Channel child) {
        child.pipeline().addLast(new FixFrameDecoder()).addLast(new FixConnection(this));
    }

    /** TCP port of the server. */
    public int port() {
        return port.number();
    }

    @Override
    public void close() {
        port.close();
    }

    ClientSessions clients() {
        return clients;
    }

    Services services() {
        return services;
    }

    int requestsPerSecond() {
        return requestsPerSecond;
    }

    /** Whether connections use TLS. */
    boolean isEncrypted() {
        return isEncrypted;
    }
}
