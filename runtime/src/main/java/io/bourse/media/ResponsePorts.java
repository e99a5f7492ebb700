package io.bourse.media;

import io.aeron.driver.media.PortManager;
import io.aeron.driver.media.UdpChannel;
import io.bourse.config.ClusterEndpoints;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Chooses the ports that Aeron would leave to the kernel from those of the cluster, so that a firewall needs no others. Aeron's
 * own port range assumes a single driver on a host.
 */
public record ResponsePorts(ClusterEndpoints endpoints) implements PortManager {
    /** A UDP port that is free now. If all of the cluster are taken, any other. */
    public int free() throws BindException {
        final List<Integer> ports = new ArrayList<>(endpoints.responsePorts());
        // At random, because other processes choose at the same time, and packets for a closed port may still arrive.
        Collections.shuffle(ports);
        ports.add(0);
        IOException failure = null;
        for (final int port : ports) {
            try (DatagramSocket probe = new DatagramSocket(port)) {
                return probe.getLocalPort();
            } catch (final IOException taken) {
                failure = taken;
            }
        }
        throw new BindException("no free UDP port: " + failure);
    }

    @Override
    public InetSocketAddress getManagedPort(final UdpChannel channel, final InetSocketAddress address) throws BindException {
        return address.getPort() == 0 ? new InetSocketAddress(address.getAddress(), free()) : address;
    }

    @Override
    public void freeManagedPort(final InetSocketAddress address) {
        // The kernel knows which ports are taken.
    }
}
