package io.bourse.node;

import io.bourse.client.AeronConnection;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.PrincipalKey;

import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/** A single-member cluster that produces events for consumer tests. */
public final class ClusterOfOne implements AutoCloseable {
    private final TestCluster cluster;
    private final TestGateway gateway;

    /** Starts the member and logs a gateway on. */
    public ClusterOfOne(final Path folder) {
        cluster = new TestCluster(folder, 1).startAll();
        gateway = cluster.gateway(1);
        gateway.connectAndLogon();
    }

    /** Produces at least {@code count} events. */
    public void produce(final int count) {
        for (int i = 0; i < count; i++) {
            gateway.depositSurely(1, 1);
        }
    }

    /** Waits, with a deadline. */
    public void await(final BooleanSupplier condition) {
        TestCluster.await("events", condition);
    }

    /** Returns the key of an event consumer. */
    public PrincipalKey key() {
        return cluster.key("md-1");
    }

    /** Returns a connection to a media driver other than the member's. */
    public AeronConnection connection() {
        return cluster.connection;
    }

    public ClusterEndpoints endpoints() {
        return cluster.endpoints;
    }

    @Override
    public void close() {
        gateway.close();
        cluster.close();
    }
}
