package io.bourse.deploy.admin.doctor;

import io.bourse.config.ClusterEndpoints;
import io.bourse.deploy.config.ConfigOption;
import io.bourse.deploy.config.HostFile;
import io.bourse.deploy.config.HostNames;
import io.bourse.deploy.config.OperatorOptions;
import io.bourse.media.MediaDriverSettings;
import jdk.net.ExtendedSocketOptions;

import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.Socket;
import java.net.SocketTimeoutException;

import static io.bourse.deploy.admin.doctor.Report.Level.FAILURE;
import static io.bourse.deploy.admin.doctor.Report.Level.WARNING;

/** The names of an installation, and the way from this host to its members. */
final class NetworkChecks {
    private static final int RESPONSE_MS_MAX = 2_000;
    /** A host sends another host about one "port unreachable" per second, for which streams to ended commands compete. */
    private static final int UDP_ATTEMPTS = 400;
    private static final int UDP_INTERVAL_MS = 10;
    /** Distance from the control port to a UDP port of the cluster that no process uses. */
    private static final int UNUSED_PORT_OFFSET = 1;

    private final HostFile host;
    private final Report report;
    private boolean hasReachedMember;

    NetworkChecks(final HostFile host, final Report report) {
        this.host = host;
        this.report = report;
    }

    void run() {
        final OperatorOptions options = ConfigOption.operator(host);
        checkNames(options.host());
        final ClusterEndpoints endpoints = options.endpoints();
        for (int member = 0; member < endpoints.memberCount(); member++) {
            final InetSocketAddress control = endpoints.controlAddress(member);
            if (!control.isUnresolved()) {
                checkTcp(control);
                checkUdp(new InetSocketAddress(control.getAddress(), control.getPort() + UNUSED_PORT_OFFSET), endpoints);
            }
        }
    }

    /** Whether {@link #run} has found a member that runs. */
    boolean hasReachedMember() {
        return hasReachedMember;
    }

    private void checkNames(final String own) {
        HostNames.requireOneNetwork(host);
        for (final String name : HostNames.of(host)) {
            report.check(HostNames.resolve(name).isPresent(), FAILURE, "name", name,
                "it does not resolve; see DNS or /etc/hosts");
        }
        boolean isOwn = true;
        try {
            new DatagramSocket(new InetSocketAddress(own, 0)).close();
        } catch (final IOException foreign) {
            isOwn = false;
        }
        report.check(isOwn, FAILURE, "address", "this host is " + own,
            "no interface has that address; is this the folder of another host, or is the tunnel down?");
    }

    /** A refusal comes from the host, so the way is open. A firewall that drops packets leaves silence. */
    private void checkTcp(final InetSocketAddress control) {
        String failure = null;
        try (Socket socket = new Socket()) {
            socket.connect(control, RESPONSE_MS_MAX);
            hasReachedMember = true;
        } catch (final IOException e) {
            failure = e instanceof ConnectException && e.getMessage().contains("refused") ? null : e.getMessage();
        }
        report.check(failure == null, FAILURE, "ports", "TCP to " + control.getHostString() + ":" + control.getPort(),
            failure + "; start that host, or open the port in its firewall");
    }

    private void checkUdp(final InetSocketAddress unused, final ClusterEndpoints endpoints) {
        final byte[] longest = new byte[MediaDriverSettings.NETWORK_MTU_LENGTH];
        final String fact = "UDP to " + unused.getHostString() + " with " + longest.length + " bytes";
        String failure;
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setOption(ExtendedSocketOptions.IP_DONTFRAGMENT, true).connect(unused);
            socket.setSoTimeout(UDP_INTERVAL_MS);
            boolean hasArrived = false;
            for (int i = 0; i < UDP_ATTEMPTS && !hasArrived; i++) {
                hasArrived = arrives(socket, longest);
            }
            failure = hasArrived ? null : "no response; unless ICMP is filtered, open the UDP ports " + endpoints.portBase()
                + " to " + endpoints.responsePorts().getLast() + " between all hosts";
        } catch (final IOException e) {
            failure = e.getMessage() + "; packets are fragmented unless the MTU is at least 1404, with IPv6 1424";
        }
        report.check(failure == null, WARNING, "ports, MTU", fact, failure);
    }

    /** Sends a packet, and returns whether it or an earlier one has been responded to. */
    private static boolean arrives(final DatagramSocket socket, final byte[] packet) throws IOException {
        try {
            socket.send(new DatagramPacket(packet, packet.length));
            socket.receive(new DatagramPacket(packet, packet.length));
            return true;
        } catch (final PortUnreachableException arrived) {
            return true;
        } catch (final SocketTimeoutException silence) {
            return false;
        }
    }
}
