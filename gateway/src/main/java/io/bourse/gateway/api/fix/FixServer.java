package io.bourse.gateway.api.fix;

import io.bourse.client.cluster.ClusterRequests;
import io.bourse.gateway.trading.ClientSessions;
import io.bourse.gateway.trading.catalogue.Catalogue;
import io.bourse.gateway.trading.orders.ReadYourWrites;
import io.bourse.gateway.transport.identity.Authenticator;
import io.bourse.gateway.transport.limits.TransferLimit;
import io.bourse.gateway.transport.limits.Workers;
import io.bourse.gateway.transport.tcp.ListeningPort;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.StoredOrders;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;

import java.net.InetSocketAddress;
import java.util.concurrent.Executor;

/** Listens for FIX clients and holds the shared state of their connections. */
public final class FixServer implements AutoCloseable {
    private final ClientSessions clients;
    private final TransferLimit transfers;
    private final ClusterRequests cluster;
    private final Catalogue catalogue;
    private final StoredOrders storedOrders;
    private final History history;
    private final Workers workers;
    private final Authenticator authenticator;
    private final ReadYourWrites readYourWrites;
    private final int requestsPerSecond;
    private boolean isEncrypted;
    private ListeningPort port;

    /** @param requestsPerSecond messages that are read from one connection in a second; the others wait */
    public FixServer(
        final ClusterRequests cluster, final Catalogue catalogue, final StoredOrders storedOrders, final History history,
        final Workers workers, final Authenticator authenticator, final ReadYourWrites readYourWrites,
        final ClientSessions clients, final TransferLimit transfers, final int requestsPerSecond) {
        this.cluster = cluster;
        this.catalogue = catalogue;
        this.storedOrders = storedOrders;
        this.history = history;
        this.workers = workers;
        this.authenticator = authenticator;
        this.readYourWrites = readYourWrites;
        this.clients = clients;
        this.transfers = transfers;
        this.requestsPerSecond = requestsPerSecond;
    }

    /**
     * Starts to listen.
     *
     * @param address port 0 for any
     * @param tls     null for none
     * @throws ListeningPort.PortInUseException if the port is in use
     */
    public FixServer listen(
        final EventLoopGroup loops, final InetSocketAddress address, final int connectionsPerAddressMax, final SslContext tls) {
        isEncrypted = tls != null;
        // It takes half a second, for which a logon would hold up the thread of the cluster agent.
        QuickFixSessions.readDictionary();
        port = clients.listen(loops, address, "--fix-port", connectionsPerAddressMax, tls, this::addHandlers);
        return this;
    }

    private void addHandlers(final Channel child) {
        child.pipeline().addLast(new FixFrameDecoder()).addLast(new FixConnection(this));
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

    ClusterRequests cluster() {
        return cluster;
    }

    Catalogue catalogue() {
        return catalogue;
    }

    Authenticator authenticator() {
        return authenticator;
    }

    TransferLimit transfers() {
        return transfers;
    }

    Orders newOrders(final long accountId, final Executor executor) {
        return new Orders(cluster, catalogue, storedOrders, workers, accountId, executor);
    }

    Queries newQueries(final FixSession session, final long accountId, final MarketData subscriptions, final Orders orders) {
        return new Queries(session, cluster, catalogue, history, workers, readYourWrites, accountId, subscriptions, orders);
    }

    int requestsPerSecond() {
        return requestsPerSecond;
    }

    /** Whether connections use TLS. */
    boolean isEncrypted() {
        return isEncrypted;
    }
}
