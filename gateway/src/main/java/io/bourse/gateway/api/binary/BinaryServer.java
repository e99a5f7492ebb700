package io.bourse.gateway.api.binary;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.limits.TransferLimit;
import io.bourse.gateway.transport.tcp.ListeningPort;
import io.bourse.gateway.transport.tcp.PlainText;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.FastThreadLocal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** Listens for clients of the binary protocol and holds the shared state of their connections. */
public final class BinaryServer implements AutoCloseable {
    /** Where a gateway with a binary port serves the schema of its protocol. */
    public static final String SCHEMA_PATH = "/sbe/bourse-trading.xml";

    private static final long TIMESTAMP_REACH_NS = TimeUnit.SECONDS.toNanos(5);

    private final FastThreadLocal<RequestAdapter> adapters;
    private final ClientSessions clients;
    private final ClusterRequests requests;
    private final Authenticator authenticator;
    private final Catalogue catalogue;
    private final int requestsPerSecond;
    private final PlainText plainText;
    private final ListeningPort port;

    /**
     * Starts to listen.
     *
     * @param requestsPerSecond        per connection; cancels have a separate limit of twice the size
     * @param address                  port 0 for any
     * @param connectionsPerAddressMax per client address
     * @param tls                      null for none
     * @throws ListeningPort.PortInUseException if the port is in use
     */
    public BinaryServer(
        final ClientSessions clients, final EventLoopGroup loops, final ClusterRequests requests,
        final Authenticator authenticator, final Catalogue catalogue, final TransferLimit transfers, final int requestsPerSecond,
            final InetSocketAddress address,
        final int connectionsPerAddressMax, final SslContext tls, final PlainText plainText) {
        this.plainText = plainText;
        this.clients = clients;
        this.requests = requests;
        this.authenticator = authenticator;
        this.catalogue = catalogue;
        this.requestsPerSecond = requestsPerSecond;
        adapters = new FastThreadLocal<>() {
            @Override
            protected RequestAdapter initialValue() {
                return new RequestAdapter(requests, catalogue, transfers);
            }
        };
        port = clients.listen(loops, address, "--binary-port", connectionsPerAddressMax, tls,
            child -> child.pipeline().addLast(new BinarySession(this, adapters.get())));
    }

    /** The schema from which clients in other languages generate their codecs. */
    public static byte[] schema() {
        try (InputStream xml = BinaryServer.class.getResourceAsStream("/bourse-trading.xml")) {
            return xml.readAllBytes();
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    PlainText plainText() {
        return plainText;
    }

    /** TCP port of the server. */
    public ListeningPort port() {
        return port;
    }

    @Override
    public void close() {
        port.close();
    }

    ClientSessions clients() {
        return clients;
    }

    ClusterRequests requests() {
        return requests;
    }

    Authenticator authenticator() {
        return authenticator;
    }

    Catalogue catalogue() {
        return catalogue;
    }

    int requestsPerSecond() {
        return requestsPerSecond;
    }

    /** Whether a client's timestamp is close enough to the gateway's clock. */
    static boolean isNow(final long timestampNs) {
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        return timestampNs > 0 && Math.abs(timestampNs - nowNs) <= TIMESTAMP_REACH_NS;
    }
}
