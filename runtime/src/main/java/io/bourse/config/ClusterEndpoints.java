package io.bourse.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The addresses of the cluster members: one host per member, and 100 ports per member from a common base. This is the only
 * class that defines the port layout.
 *
 * @param hosts    of the members, by member id
 * @param portBase first port of member 0; member n begins at {@code portBase + 100 n}
 */
public record ClusterEndpoints(List<String> hosts, int portBase) {
    /** Ports reserved for each member. */
    public static final int PORTS_PER_MEMBER = 100;
    /** Maximum number of members in a cluster. */
    public static final int MAX_MEMBERS = 7;

    private static final int INGRESS = 1;
    private static final int CONSENSUS = 2;
    private static final int LOG = 3;
    private static final int CATCHUP = 4;
    private static final int ARCHIVE = 5;
    private static final int CONTROL = 6;
    private static final int FIRST_RESPONSE = 10;

    /**
     * @throws IllegalArgumentException if there is no host, or more than {@link #MAX_MEMBERS}, or a port falls outside
     *                                  1024 to 65535
     */
    public ClusterEndpoints {
        hosts = List.copyOf(hosts);
        if (hosts.isEmpty() || hosts.size() > MAX_MEMBERS) {
            throw new IllegalArgumentException("members must be 1 to " + MAX_MEMBERS + ", not " + hosts.size());
        }
        if (portBase < 1024 || portBase + PORTS_PER_MEMBER * hosts.size() > 65535) {
            throw new IllegalArgumentException("cluster ports from " + portBase + " fall outside 1024 to 65535");
        }
    }

    /** Number of members. */
    public int memberCount() {
        return hosts.size();
    }

    /** Value for {@code AeronCluster.Context.ingressEndpoints}. */
    public String ingressEndpoints() {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < hosts.size(); i++) {
            text.append(i == 0 ? "" : ",").append(i).append('=').append(endpoint(i, INGRESS));
        }
        return text.toString();
    }

    /** Value for {@code ConsensusModule.Context.clusterMembers}. */
    public String clusterMembers() {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < hosts.size(); i++) {
            text.append(i == 0 ? "" : "|").append(i);
            for (final int offset : new int[]{INGRESS, CONSENSUS, LOG, CATCHUP, ARCHIVE}) {
                text.append(',').append(endpoint(i, offset));
            }
        }
        return text.toString();
    }

    /** Value for {@code ClusterBackup.Context.clusterConsensusEndpoints}. */
    public String consensusEndpoints() {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < hosts.size(); i++) {
            text.append(i == 0 ? "" : ",").append(endpoint(i, CONSENSUS));
        }
        return text.toString();
    }

    /** The channel at which a member receives the messages of the other members. */
    public String consensusChannel(final int memberId) {
        return "aeron:udp?endpoint=" + endpoint(memberId, CONSENSUS);
    }

    /** Archive control channel of a member. Its event recording is listed and replayed through this channel. */
    public String archiveControlChannel(final int memberId) {
        return "aeron:udp?endpoint=" + endpoint(memberId, ARCHIVE);
    }

    /** TCP address at which a member of an installation takes the commands of operators. Each call resolves the host. */
    public InetSocketAddress controlAddress(final int memberId) {
        return new InetSocketAddress(hosts.get(memberId), portBase + PORTS_PER_MEMBER * memberId + CONTROL);
    }

    /** The UDP ports from which processes on any host send, and at which they receive answers. */
    public List<Integer> responsePorts() {
        return IntStream.range(0, PORTS_PER_MEMBER * hosts.size()).filter(offset -> offset % PORTS_PER_MEMBER >= FIRST_RESPONSE)
            .mapToObj(offset -> portBase + offset).toList();
    }

    /** Whether all members listen on loopback addresses, so that no packet between them leaves this host. */
    public boolean isOnLoopback() {
        for (final String host : hosts) {
            try {
                if (!InetAddress.getByName(host).isLoopbackAddress()) {
                    return false;
                }
            } catch (final UnknownHostException unknownNow) {
                return false;
            }
        }
        return true;
    }

    /** Host of a member. */
    public String host(final int memberId) {
        return hosts.get(memberId);
    }

    private String endpoint(final int memberId, final int offset) {
        return hosts.get(memberId) + ":" + (portBase + PORTS_PER_MEMBER * memberId + offset);
    }
}
