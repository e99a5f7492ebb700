package io.bourse.contract;

import io.bourse.client.AeronConnection;
import io.bourse.client.AeronTransport;
import io.bourse.client.ClusterTransport;
import io.bourse.config.ClusterEndpoints;
import io.bourse.config.PrincipalKey;
import io.bourse.gateway.testing.TestExchange;
import io.bourse.gateway.transport.tcp.EventLoops;
import io.bourse.marketdata.MarketDataReader;
import io.bourse.marketdata.MarketDataView;
import io.bourse.persistence.query.History;
import io.bourse.persistence.query.StoredOrders;
import io.bourse.testing.FreePorts;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.List;

/** Aeron Cluster and Archive, the sockets of the operating system, PostgreSQL and Redis. */
final class RealRig implements Rig {
    private final TestExchange exchange;
    private final AeronConnection aeron;
    private final ClusterTransport transport;
    private final History history;
    private final MarketDataReader reader;

    RealRig() throws Exception {
        exchange = TestExchange.startAs("signed");
        final ClusterEndpoints endpoints =
            new ClusterEndpoints(List.of("localhost"), Integer.parseInt(exchange.option("--cluster-port-base")));
        final String principal = "gw-" + GATEWAY_ID;
        aeron = AeronConnection.connect(null, endpoints);
        transport = new AeronTransport(aeron, endpoints, PrincipalKey.read(Path.of(exchange.keyFile(principal)), principal));
        history = History.connect(exchange.option("--postgres-url"), "postgres", null);
        reader = MarketDataReader.connect(exchange.option("--redis-url"));
    }

    @Override
    public ClusterTransport transport() {
        return transport;
    }

    @Override
    public EventLoops eventLoops() {
        return EventLoops.create(1, "contract");
    }

    @Override
    public int freePort() {
        return FreePorts.tcp();
    }

    @Override
    public StoredOrders orders() {
        return history.orders();
    }

    @Override
    public MarketDataView marketData() {
        return reader;
    }

    @Override
    public void snapshot() {
        exchange.snapshot();
    }

    @Override
    public void stopMembers() {
        exchange.stopMember();
    }

    @Override
    public void startMembers() throws Exception {
        exchange.startMember();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(reader, history, aeron, exchange);
    }
}
