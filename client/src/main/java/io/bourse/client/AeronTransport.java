package io.bourse.client;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.PrincipalKey;
import io.bourse.media.BackgroundResolver;
import io.bourse.media.Core;
import io.bourse.media.EgressStreams;
import io.bourse.media.EmbeddedDriver;
import io.bourse.media.GuestSockets;
import io.bourse.media.ShortSlices;
import io.bourse.media.WakeableIdleStrategy;
import org.agrona.concurrent.BackoffIdleStrategy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Reaches the members through Aeron Cluster and Aeron Archive. */
public final class AeronTransport implements ClusterTransport {
    /** The agent's own watchdog reacts faster; this timeout only limits the lifetime of the sessions that it abandons. */
    private static final long NEW_LEADER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);
    private static final String INGRESS_CHANNEL = "aeron:udp?term-length=256k";

    private final AeronConnection connection;
    private final ClusterEndpoints endpoints;
    private final PrincipalKey key;
    private final String programAlias = EgressStreams.newProgramAlias();
    /** Null if the agent has a thread of its own. */
    private EmbeddedDriver.SharedThread sharedThread;

    /** Creates a transport that authenticates itself with the key. The caller closes the connection afterwards. */
    public AeronTransport(final AeronConnection connection, final ClusterEndpoints endpoints, final PrincipalKey key) {
        this.connection = connection;
        this.endpoints = endpoints;
        this.key = key;
    }

    /** Puts the one agent of this transport on a thread with further sockets and the connection's own media driver. */
    public void shareThread(final GuestSockets sockets) {
        sharedThread = connection.ownDriver().orElseThrow().share(sockets);
    }

    @Override
    public int memberCount() {
        return endpoints.memberCount();
    }

    @Override
    public MemberEvents events(final int memberId, final long wantedPosition) {
        return new ArchiveEvents(connection.aeron(), endpoints, key, memberId, wantedPosition);
    }

    @Override
    public LogSession connect(final EgressListener listener, final long timeoutNs) {
        return new AeronLogSession(new AeronCluster.Context()
            .aeron(connection.aeron())
            .ownsAeronClient(false)
            .ingressChannel(INGRESS_CHANNEL)
            .ingressEndpoints(endpoints.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=" + localAddress() + ":0|term-length=1m" + programAlias)
            .egressStreamId(EgressStreams.newId())
            .egressListener(listener)
            .idleStrategy(sharedThread == null ? new BackoffIdleStrategy() : sharedThread)
            .credentialsSupplier(new PrincipalCredentials(key))
            .messageTimeoutNs(timeoutNs)
            .newLeaderTimeoutNs(NEW_LEADER_TIMEOUT_NS));
    }

    @Override
    public WakeableIdleStrategy idleStrategy(final Core core) {
        return sharedThread == null ? connection.waiter(core) : sharedThread;
    }

    @Override
    public ThreadFactory threadFactory() {
        return ShortSlices.of(sharedThread == null ? ClusterTransport.super.threadFactory() : sharedThread);
    }

    @Override
    public void signal() {
        connection.signal();
    }

    /** The local address to which the members can respond: the source address of packets to them. Sends nothing. */
    private String localAddress() {
        IOException failure = null;
        for (final String host : endpoints.hosts()) {
            try (DatagramSocket socket = new DatagramSocket()) {
                final InetAddress member = BackgroundResolver.SHARED.address(host);
                if (member == null) {
                    throw new UnknownHostException(host);
                }
                socket.connect(new InetSocketAddress(member, endpoints.portBase()));
                final InetAddress address = socket.getLocalAddress();
                return address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
            } catch (final IOException noWay) {
                failure = noWay;
            }
        }
        throw new UncheckedIOException("cannot reach any of the cluster hosts " + endpoints.hosts(), failure);
    }
}
