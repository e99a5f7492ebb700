package io.bourse.deploy.config;

import io.bourse.config.ClusterEndpoints;
import io.bourse.deploy.process.StartupException;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;

/** Finds free ports on this machine. */
public final class Ports {
    /** Maximum number of gateways on one machine; they use consecutive ports. */
    public static final int GATEWAYS_MAX = 9;
    /** Default for the first port of the cluster. */
    static final int CLUSTER_PORT_BASE = 9000;

    private static final String METRICS_VARIABLE = "BOURSE_METRICS_PORT";
    private static final int METRICS_PORT_MAX = 65_400;
    private static final int CLUSTER_PORT_BASE_STEP = 1000;
    private static final int CLUSTER_PORT_BASE_ATTEMPTS = 20;
    private static final int TCP_PORT_ATTEMPTS = 20;
    private static final int BINARY_PORT_OFFSET = 1000;
    /** Distance from the binary protocol port of a gateway to its FIX port. It leaves room for all gateways. */
    static final int FIX_PORT_OFFSET = 10;
    /** Distance from the binary protocol port of a gateway to the port of its operator's page. */
    static final int OPERATOR_PORT_OFFSET = -10;
    /** Lowest port of the binary protocol that leaves room for the operator's page. */
    static final int BINARY_PORT_MIN = 1 - OPERATOR_PORT_OFFSET;
    /** Highest port of the binary protocol that leaves room for the ports of all gateways. */
    static final int BINARY_PORT_MAX = 65_535 - FIX_PORT_OFFSET - GATEWAYS_MAX;
    private static final int CONNECT_TIMEOUT_MS = 500;
    private static final int PORTS_USED_PER_MEMBER = 5;
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private Ports() {
    }

    /**
     * Checks that the HTTP port of the gateway is free.
     *
     * @throws StartupException if the port is in use
     */
    public static void requireFreeHttpPort(final int port) {
        if (!isFreeTcp(port)) {
            throw new StartupException("port " + port + " on 127.0.0.1 is in use by another program; stop that program, or " +
                "choose another port with --http-port PORT");
        }
    }

    /** Checks the ranges of the options. The last two may be 0. */
    public static void requireValid(final int httpPort, final int binaryPort, final int clusterPortBase) {
        if (httpPort < 1 || httpPort > 65_535) {
            throw new StartupException("--http-port must be 1 to 65535, not " + httpPort);
        }
        if (binaryPort != 0 && binaryPort < BINARY_PORT_MIN || binaryPort > BINARY_PORT_MAX) {
            throw new StartupException(
                "--binary-port must be " + BINARY_PORT_MIN + " to " + BINARY_PORT_MAX + ", not " + binaryPort);
        }
        if (clusterPortBase != 0 && (clusterPortBase < 1024 || clusterPortBase > 65_000)) {
            throw new StartupException("--cluster-port-base must be 1024 to 65000, not " + clusterPortBase);
        }
    }

    /**
     * First port of the cluster: the requested one, or that of the first free block.
     *
     * @param asked requested port; 0 to choose one
     * @throws StartupException if a port of the requested block is in use
     */
    public static int clusterPortBase(final int asked, final int members) {
        if (asked != 0) {
            final int taken = firstTakenClusterPort(asked, members);
            if (taken != 0) {
                throw new StartupException("cluster port " + taken + " (UDP, 127.0.0.1) is in use by another program; stop " +
                    "that program, or choose other ports with --cluster-port-base PORT");
            }
            PortClaims.tryClaim(asked, _ -> true);
            return asked;
        }
        for (int i = 0; i < CLUSTER_PORT_BASE_ATTEMPTS; i++) {
            final int base = CLUSTER_PORT_BASE + i * CLUSTER_PORT_BASE_STEP;
            if (PortClaims.tryClaim(base, first -> firstTakenClusterPort(first, members) == 0)) {
                return base;
            }
        }
        throw new StartupException("no free cluster ports: tried " + CLUSTER_PORT_BASE_ATTEMPTS + " blocks from "
            + CLUSTER_PORT_BASE + "; name the first of " + members * ClusterEndpoints.PORTS_PER_MEMBER
            + " free UDP ports with --cluster-port-base PORT");
    }

    /**
     * First port of a short-lived cluster of one member. It keeps clear of another cluster, whose members may send to ports that
     * are free at the moment.
     */
    public static int clusterPortBaseBeside(final ClusterEndpoints other) {
        final int otherEnd = other.portBase() + other.memberCount() * ClusterEndpoints.PORTS_PER_MEMBER;
        for (int i = 0; i < CLUSTER_PORT_BASE_ATTEMPTS; i++) {
            final int base = ephemeralPort();
            final int end = base + ClusterEndpoints.PORTS_PER_MEMBER;
            final boolean isClear = end <= other.portBase() || base >= otherEnd;
            if (isClear && end <= 65_535 && firstTakenClusterPort(base, 1) == 0) {
                return base;
            }
        }
        throw new StartupException("no free UDP ports on the loopback address in " + CLUSTER_PORT_BASE_ATTEMPTS + " attempts");
    }

    /**
     * Binary protocol port of the first gateway: the requested one, or the first with enough free ports around it for the
     * operator's page, the binary protocol and FIX of all gateways.
     */
    public static int binaryPort(final int asked, final int httpPort) {
        if (asked != 0) {
            return asked;
        }
        int port = httpPort + BINARY_PORT_OFFSET + OPERATOR_PORT_OFFSET;
        for (int free = 0; free < FIX_PORT_OFFSET - OPERATOR_PORT_OFFSET + GATEWAYS_MAX; free++) {
            if (port + free > 65_535) {
                port = BINARY_PORT_OFFSET;
                free = -1;
            } else if (!PortClaims.tryClaim(port + free, Ports::isFreeTcp)) {
                port += free + 1;
                free = -1;
            }
        }
        return port - OPERATOR_PORT_OFFSET;
    }

    /** Returns a free TCP port on the loopback address, preferably the requested one. */
    public static int freeTcpPort(final int wished) {
        int port = wished == 0 ? ephemeralPort() : wished;
        for (int i = 0; i < TCP_PORT_ATTEMPTS; i++) {
            if (PortClaims.tryClaim(port, Ports::isFreeTcp)) {
                return port;
            }
            port = ephemeralPort();
        }
        throw new StartupException("no free TCP port on the loopback address in " + TCP_PORT_ATTEMPTS + " attempts");
    }

    private static int ephemeralPort() {
        try (ServerSocket socket = new ServerSocket(0, 1, LOOPBACK)) {
            return socket.getLocalPort();
        } catch (final IOException e) {
            throw new StartupException("no free TCP port on the loopback address: " + e, e);
        }
    }

    /** Whether a TCP port on the loopback address accepts connections. */
    public static boolean isListening(final int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(LOOPBACK, port), CONNECT_TIMEOUT_MS);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    private static int firstTakenClusterPort(final int base, final int members) {
        for (int member = 0; member < members; member++) {
            for (int offset = 1; offset <= PORTS_USED_PER_MEMBER; offset++) {
                final int port = base + member * ClusterEndpoints.PORTS_PER_MEMBER + offset;
                if (!isFreeUdp(port)) {
                    return port;
                }
            }
        }
        return 0;
    }

    private static boolean isFreeTcp(final int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // As servers do: closed connections in TIME_WAIT do not block the port.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(LOOPBACK, port), 1);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    private static boolean isFreeUdp(final int port) {
        try (DatagramSocket socket = new DatagramSocket(null)) {
            socket.setReuseAddress(false);
            socket.bind(new InetSocketAddress(LOOPBACK, port));
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    /** The first metrics port, if the environment names one. Throws {@link StartupException} if it is invalid. */
    public static Optional<Integer> metricsPort() {
        return Optional.ofNullable(System.getenv(METRICS_VARIABLE)).map(text -> {
            if (!text.matches("[1-9]\\d{0,4}") || Integer.parseInt(text) > METRICS_PORT_MAX) {
                throw new StartupException(METRICS_VARIABLE + " must be 1 to " + METRICS_PORT_MAX + ", not " + text);
            }
            return Integer.parseInt(text);
        });
    }
}
