package io.bourse.wire;

import java.util.List;

/**
 * What programs of release 0.4.0 pass to the client library.
 *
 * @deprecated use {@link io.bourse.config.ClusterEndpoints}, which documents every member
 */
@Deprecated(since = "0.8.0")
public record ClusterEndpoints(List<String> hosts, int portBase) {
    public static final int PORTS_PER_MEMBER = io.bourse.config.ClusterEndpoints.PORTS_PER_MEMBER;
    public static final int MAX_MEMBERS = io.bourse.config.ClusterEndpoints.MAX_MEMBERS;

    public ClusterEndpoints {
        hosts = new io.bourse.config.ClusterEndpoints(hosts, portBase).hosts();
    }

    /** The same endpoints in their present type. */
    public io.bourse.config.ClusterEndpoints current() {
        return new io.bourse.config.ClusterEndpoints(hosts, portBase);
    }

    public int memberCount() {
        return current().memberCount();
    }

    public String ingressEndpoints() {
        return current().ingressEndpoints();
    }

    public String clusterMembers() {
        return current().clusterMembers();
    }

    public String consensusEndpoints() {
        return current().consensusEndpoints();
    }

    public String archiveControlChannel(final int memberId) {
        return current().archiveControlChannel(memberId);
    }

    public String host(final int memberId) {
        return current().host(memberId);
    }
}
